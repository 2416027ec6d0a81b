package plan

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// A page on changing members moves between machines in its prose: "on a healthy node", "now start the new member". On a
// ready cluster, where the shell stays on the first machine, these rules take the place of that.

// staysOnFirstMachine reports whether nothing but the prose could move the reader to another machine.
func (p *Planner) staysOnFirstMachine() bool {
	return p.isReady() && strings.TrimSpace(p.plan.Blocks[p.block].On) == ""
}

func (p *Planner) startNewMember(s *Step) {
	g, words := &p.progress, s.words()
	if !g.joining || !p.staysOnFirstMachine() || p.plan.page.startsServerAfter(p.block, s.Command.Line) {
		return
	}
	showsWaiting := slices.ContainsFunc(s.Shown, func(line string) bool { return strings.Contains(line, "unstarted") })
	switch {
	case startsUnit(words), isComposeUp(words):
		s.Method, s.Shown = JoinMember, nil
		g.joining = false
		if g.configures || isComposeUp(words) {
			p.doubtConfiguration(s)
		}
	case clearsMachine(words):
		s.decline(Skip, msg.New("This is meant for the new member's machine, which has nothing on it yet"))
	case g.addedHere, showsWaiting, s.expectsError(), words.Is("etcdctl", "member", "remove"):
	case anyCall(s.Calls, needsCluster):
		s.need(JoinedMember, "")
		g.joining = false
	}
}

func clearsMachine(words codeblock.Words) bool {
	return controlsUnit(words) && words.Has("stop") || isAny(words, "rm", "mv", "sed") && words.Mentions("etcd")
}

var localEndpoint = lazy.Regexp(`^(?:https?://)?(?:127\.0\.0\.1|localhost):2379$`)

// allowOtherMember lets a request go to another member than the shell's own.
func (p *Planner) allowOtherMember(s *Step) {
	words := s.words()
	if !needsCluster(words) || s.expectsError() || s.Syntax.First().Tested {
		return
	}
	if words.Is("etcdctl", "move-leader") && s.Origin == Published { // The author's run had a different leader.
		s.need(LeaderEndpoint, "")
	}

	// Only a page that replaces a member says "on a healthy node". On any other, the request would really fail.
	endpoints := words.Flag("--endpoints")
	isLocal := !p.progress.scope.IsSet("ETCDCTL_ENDPOINTS") && (endpoints == "" || localEndpoint().MatchString(endpoints))
	testsMember := words.Is("etcdctl", "endpoint") && !words.Has("--cluster")
	if isLocal && !testsMember && p.staysOnFirstMachine() && p.plan.page.has(changesMembers) {
		s.need(RunningMember, "")
	}
}
