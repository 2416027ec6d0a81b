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
			r.Command.Output = nil
			r.state = Ran
			if !s.startJoining(r, *joining) {
				r.end(NotSimulated, cannotJoin(*joining))
			}
			return true
		case clearsMachine().MatchString(r.Text):
			r.end(Skipped, msg.New("This is meant for the new member's machine, which has nothing on it yet"))
			return true
		case needsCluster(words) && s.expectsStarted(r):
			if !s.startJoining(r, *joining) {
				r.note(cannotJoin(*joining))
			}
		}
	}
	if words.Program() == "etcdctl" && !isCondition().MatchString(r.Text) {
		s.avoidDownMember(r, words)
	}
	return false
}

var isCondition = lazy.Regexp(`^(?:if|while|until|!) `)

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

// startJoining starts a member that has been added, and reports whether it has joined.
func (s *Session) startJoining(r *Result, m liveMember) bool {
	s.quietly(fmt.Sprintf("wipe %[1]v; restart %[1]v --initial-cluster-state existing", m.host))
	s.wait(settling, nil)
	if slices.ContainsFunc(s.members(), func(now liveMember) bool { return now.id == m.id && !now.up }) {
		s.doubtful = true
		return false
	}
	r.note(msg.New("The member at %s was started, as the page expects", m.peerURL))
	return true
}

func cannotJoin(m liveMember) msg.Text {
	return msg.New("The member at %s could not be started. The Logs view shows why", m.peerURL)
}

var localEndpoint = lazy.Regexp(`^(?:https?://)?(?:127\.0\.0\.1|localhost):2379$`)

// avoidDownMember sends a request for the shell's own member to another, if that one is down and the page expects an
// answer.
func (s *Session) avoidDownMember(r *Result, words codeblock.Words) {
	vars := s.world().Console().Vars(reader())
	_, hasVariable := vars.Get("ETCDCTL_ENDPOINTS")
	written := words.Flag("--endpoints")
	testsMember := words.Has("endpoint") && !words.Has("--cluster") || strings.Contains(r.Text, "||")
	if hasVariable || written != "" && !localEndpoint().MatchString(written) || !needsCluster(words) || testsMember {
		return
	}

	members := s.members()
	own := slices.IndexFunc(members, func(m liveMember) bool { return m.host == sim.Member(vars.Login()) })
	other := slices.IndexFunc(members, func(m liveMember) bool { return m.up && !m.learner })
	if other < 0 || own >= 0 && (members[own].up || r.expectsError()) {
		return
	}
	endpoint := fmt.Sprintf("%v:2379", members[other].host)
	if written == "" {
		r.Text = r.Text[:words[0].End] + " --endpoints=" + endpoint + r.Text[words[0].End:]
	} else {
		r.Text = strings.Replace(r.Text, written, endpoint, 1)
	}
	r.redirected = true
	r.note(msg.New("The member on this machine is down, so this was sent to %s", members[other].name))
}

func (r *Result) expectsError() bool {
	return showsError().MatchString(strings.Join(r.Command.Output, "\n")) ||
		slices.ContainsFunc(r.Command.Comments, predictsError().MatchString)
}

// addressToLeader rewrites a move-leader that is not sent to the leader, since the author's run had a different one.
// It returns the command's text. Unlike the rules above, it applies to any machines.
func (s *Session) addressToLeader(r *Result) string {
	members := s.members()
	leader := slices.IndexFunc(members, func(m liveMember) bool { return m.leader })
	words := firstWords(r.Text).Bare()
	isAsPublished := r.block.Block >= 0 && r.block.Text == "" && !r.Extra
	if leader < 0 || words.Program() != "etcdctl" || !isAsPublished || r.expectsError() {
		return r.Text
	}

	endpoint := members[leader].clientURL
	text := r.Text[:words[0].Start] + "ETCDCTL_ENDPOINTS=" + endpoint + " " + r.Text[words[0].Start:]
	if written := words.Flag("--endpoints"); written != "" {
		text = strings.Replace(r.Text, written, endpoint, 1)
	}
	if strings.Contains(s.foresee(text).stderr, "Error") {
		return r.Text
	}
	r.Text = text
	r.redirected = true
	r.note(msg.New("move-leader has to go to the leader, so this was sent to %s", members[leader].name))
	return text
}
