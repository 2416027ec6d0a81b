package tutorial

import (
	"errors"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/shell"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial/compare"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial/plan"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Running one step.

func (s *Session) hasHosts() bool { return s.world().Config().Hosts != "" }

func (s *Session) isKubeadm() bool { return s.world().Config().Hosts == config.HostsKubeadm }

// logIn puts the shell of a ready cluster on its first member. Anywhere else, a put would use all members by default,
// whereas a real one uses only 127.0.0.1:2379.
func (s *Session) logIn() {
	if !s.hasHosts() && s.world().Console().Vars(reader()).Login() == 0 {
		s.quietly("ssh n1")
	}
}

// declined is the status of a step that the plan does not run.
var declined = map[plan.Action]Status{plan.Skip: Skipped, plan.NotSimulated: NotSimulated, plan.Reject: Failed}

func (s *Session) execute(r *Result) {
	s.logIn()
	before := s.incarnations()
	switch step := r.Step; {
	case s.checkFlags(r):
	case !step.Runs():
		r.end(declined[step.Action], step.Reason)
		return
	case s.fillBlanks(r):
		s.provide(r)
		r.expiredLease = s.expiredLease(r)
		r.context = s.contextOf(r)
		s.dispatch(r)
	}

	switch {
	case s.world().Broken() != nil:
		r.end(NotSimulated, msg.New("The run has stopped, because the cluster broke one of etcd's guarantees"))
	case r.state == Working && r.commands == nil:
		r.end(Skipped, msg.New("This was not run"))
	case r.state == Working:
		r.state = Stopped
	}
	s.values.learn(r, s.members())
	s.settle(r, before)
	if r.Step.Interrupted {
		s.stopAndWait(r)
	}
}

// settle gives the cluster time to react to a command, and notes if that has started an etcd that did not stay up.
func (s *Session) settle(r *Result, before []uint32) {
	editsPod := s.isKubeadm() && strings.Contains(r.Text, "manifests") && !r.Step.OnlyLooks()
	if slices.Equal(s.incarnations(), before) && !editsPod && !r.Step.StartsUnit() {
		s.wait(betweenCommands, nil)
		return
	}

	s.wait(settling, nil)
	for i, m := range s.world().Members() {
		wasStarted := i >= len(before) || m.Incarnation() != before[i]
		r.serverDied = r.serverDied || r.Step.StartsUnit() && wasStarted && m.Incarnation() > 0 && !m.Up()
	}
	// A ready cluster's member can exit without having started, as a removed one does.
	calls := r.Step.Calls
	startsOne := len(calls) == 1 && calls[0].Has("start") && r.Step.StartsUnit() && r.Step.Method == plan.Shell
	if !s.hasHosts() && startsOne {
		r.serverDied = r.serverDied || !s.succeeds(plan.ReplaceWord(r.Text, "start", "is-active"))
	}
}

// incarnations returns how often each member has been started.
func (s *Session) incarnations() (counts []uint32) {
	for _, m := range s.world().Members() {
		counts = append(counts, m.Incarnation())
	}
	return counts
}

// checkFlags lets etcd read the flags of a configuration that is not run. If it rejects one, that becomes the step's
// result, and checkFlags reports true.
func (s *Session) checkFlags(r *Result) bool {
	for _, flag := range r.Step.Flags {
		command := "etcd " + flag.Word + " --version"
		stderr := s.try(s.world().Clone(), command, sim.Second).stderr
		if strings.Contains(stderr, "flag provided but not defined") || flag.HasValue && misuse().MatchString(stderr) {
			s.runInShell(r, command)
			return true
		}
	}
	return false
}

// contextOf returns what the comparison has to know about the run, as it is before a command.
func (s *Session) contextOf(r *Result) compare.Context {
	isOwn := s.world().Config().Hosts == config.HostsEmpty
	isGuessed := s.values.guessedAddress
	listsAll := slices.ContainsFunc(r.Step.Calls, func(c codeblock.Call) bool { return c.Has("--cluster") })
	context := compare.Context{Calls: r.Step.Calls, AnyPort: isGuessed || listsAll && !isOwn}
	if count := len(s.members()); isOwn || count > 1 { // The author's first kubeadm node may be one of several.
		context.Members = count
	}
	context.OwnData = isOwn && !s.doubtful && s.Plan.Start.Setup == nil && s.values.snapshot != ""
	context.AnyScheme = !s.hasHosts()

	// A ready cluster prints a member's own URL for any endpoint that leads to it, such as the default one.
	endpoints, _ := s.world().Console().Vars(reader()).Get("ETCDCTL_ENDPOINTS")
	listsMembers := false
	for _, c := range r.Step.Calls {
		endpoints += " " + c.Join()
		listsMembers = listsMembers || c.Is("etcdctl", "member")
	}
	page, printsAsTyped := s.Plan, s.hasHosts() || listsAll || listsMembers
	context.IsFixed = func(address string) bool {
		isPages := isOwn || plan.ContainsWord(endpoints, address) || printsAsTyped && page.Mentions(address)
		return isPages && !isGuessed
	}
	return context
}

// dispatch carries out a step by its method.
func (s *Session) dispatch(r *Result) {
	switch r.Step.Method {
	case plan.StartProcfile:
		s.startProcfile(r)
	case plan.ControlServers:
		s.controlServers(r)
	case plan.StartGateway:
		s.startGateway(r)
	case plan.JoinMember:
		s.joinMember(r)
	case plan.OpenWatchPrompt:
		s.openWatchPrompt(r)
	case plan.TypeTransaction:
		if s.askForTransaction(r) {
			s.runInShell(r, r.Text)
		}
	case plan.EditFile:
		s.editFile(r)
	case plan.StartServer:
		s.startServer(r, r.Text)
	default:
		s.runCommand(r)
	}
}

func (s *Session) runCommand(r *Result) {
	_, err := s.world().Console().Vars(reader()).Read(r.Text)
	switch {
	case err != nil:
		r.reject(err)
	case r.Step.Endless:
		s.subscribe(r)
	case slices.Contains(r.Step.Needs, plan.Need{Kind: plan.StoppedServer}):
		s.runWithoutServer(r)
	default:
		s.runInShell(r, r.Text)
	}
}

// reject ends a command that the shell cannot read.
func (r *Result) reject(err error) {
	mistake, fromShell := errors.AsType[*shell.Error](err)
	switch {
	case !fromShell:
		r.end(Failed, msg.Of(err))
	case mistake.NotSimulated && !r.misspellsTool():
		r.end(NotSimulated, mistake.Mistake.Problem())
	default:
		r.end(Failed, mistake.Mistake.Problem())
	}
}

func unfinished(patience sim.Time) msg.Text {
	return msg.New("This should have finished, but was still waiting after %d simulated minutes",
		int(patience/sim.Minute))
}
