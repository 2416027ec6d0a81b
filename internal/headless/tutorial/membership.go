package tutorial

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// A page on changing members moves between machines in its prose: "on a healthy node", "now start the new member". On a
// ready cluster, where the shell stays on the first machine, these rules take the place of that.

// followProse adapts a command to the state of the members, and reports whether nothing is left to run.
func (s *Session) followProse(r *Result) (done bool) {
	if s.hasHosts() || r.block.Block < 0 || r.Extra || r.Host != "" {
		return false
	}
	words := firstWords(r.Text).Bare()
	if joining := s.unstarted(); joining != nil && !s.Tutorial.startsServerAfter(r.block.Block, r.Command.Line) {
		switch {
		case startsService(words), isCompose(words) && words.Has("up"):
			s.startJoining(r, *joining)
			r.Command.Output = nil
			r.state = Ran
			return true
		case clearsMachine().MatchString(r.Text):
			r.end(Skipped, msg.New("This is meant for the new member's machine, which has nothing on it yet"))
			return true
		case needsCluster(words) && s.expectsStarted(r):
			s.startJoining(r, *joining)
		}
	}
	if words.Program() == "etcdctl" {
		s.avoidDownMember(r, words)
	}
	return false
}

var clearsMachine = lazy.Regexp(`^(?:sudo +)?(?:systemctl +stop +etcd|(?:rm|mv) .*etcd|sed .*etcd)`)

// unstarted returns a member that has been added and has never run, or nil.
func (s *Session) unstarted() *liveMember {
	members := s.members()
	if i := slices.IndexFunc(members, func(m liveMember) bool { return m.name == "" && !m.up }); i >= 0 {
		return &members[i]
	}
	return nil
}

// startsServerAfter reports whether the page has an etcd line after a place in it.
func (t *Tutorial) startsServerAfter(block, line int) bool {
	for i, b := range t.Blocks[block:] {
		for _, c := range b.Commands {
			if (i > 0 || c.Line >= line) && slices.ContainsFunc(codeblock.Split(c.Text), startsServer) {
				return true
			}
		}
	}
	return false
}

// expectsStarted reports whether a command comes after the reader would have started a new member.
func (s *Session) expectsStarted(r *Result) bool {
	addedHere := slices.ContainsFunc(r.block.Results, func(other *Result) bool {
		return other != r && strings.Contains(other.Text, "member add")
	})
	shown := strings.Join(r.Command.Output, "\n")
	showsWaiting := strings.Contains(shown, "unstarted") || showsError().MatchString(shown)
	return !addedHere && !showsWaiting && !strings.Contains(r.Text, "member remove")
}

func (s *Session) startJoining(r *Result, m liveMember) {
	s.quietly(fmt.Sprintf("wipe %[1]v; restart %[1]v --initial-cluster-state existing", m.host))
	s.wait(settling, nil)
	r.note(msg.New("The member at %s was started, as the page expects", m.peerURL))
}

var localEndpoint = lazy.Regexp(`^(?:https?://)?(?:127\.0\.0\.1|localhost):2379$`)

// avoidDownMember sends a request for the shell's own member to another, if that one is down and the page expects an
// answer.
func (s *Session) avoidDownMember(r *Result, words codeblock.Words) {
	vars := s.world().Console().Vars(reader())
	_, hasVariable := vars.Get("ETCDCTL_ENDPOINTS")
	written := words.Flag("--endpoints")
	if hasVariable || written != "" && !localEndpoint().MatchString(written) || !needsCluster(words) {
		return
	}

	members := s.members()
	own := slices.IndexFunc(members, func(m liveMember) bool { return m.host == sim.Member(vars.Login()) })
	other := slices.IndexFunc(members, func(m liveMember) bool { return m.up && !m.learner })
	expectsError := showsError().MatchString(strings.Join(r.Command.Output, "\n")) ||
		slices.ContainsFunc(r.Command.Comments, predictsError().MatchString)
	if other < 0 || own >= 0 && (members[own].up || expectsError) {
		return
	}
	endpoint := fmt.Sprintf("%v:2379", members[other].host)
	if written == "" {
		r.Text = r.Text[:words[0].End] + " --endpoints=" + endpoint + r.Text[words[0].End:]
	} else {
		r.Text = strings.Replace(r.Text, written, endpoint, 1)
	}
	r.note(msg.New("The member on this machine is down, so this was sent to %s", members[other].name))
}
