package tutorial

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/base/order"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// The run's members, and what a page leaves to its prose about them.

// liveMember is a member of the run.
type liveMember struct {
	name, peerURL, clientURL string
	id                       string
	up, leader, learner      bool
	host                     sim.Host
}

// authority returns the member that knows the cluster best, or nil if none is running.
func (s *Session) authority() *etcd.Member {
	if leader := s.world().Leader(); leader != nil {
		return leader
	}
	all := s.world().Members()
	if i := slices.IndexFunc(all, (*etcd.Member).Up); i >= 0 {
		return all[i]
	}
	return nil
}

func (s *Session) members() (list []liveMember) {
	authority := s.authority()
	if authority == nil {
		return nil
	}
	all := s.world().Members()
	for _, info := range authority.Roster() {
		clientURL, _, _ := strings.Cut(info.ClientURL, ",")
		number := info.Member.Machine()
		m := liveMember{name: info.Name, peerURL: info.PeerURL, clientURL: clientURL, id: fmt.Sprintf("%x", info.ID),
			learner: info.Learner, host: sim.Member(number)}
		if number >= 1 && number <= len(all) {
			m.up, m.leader = all[number-1].Up(), all[number-1].Leads()
		}
		list = append(list, m)
	}
	order.Sort(list, func(a, b liveMember) int { return cmp.Compare(a.host, b.host) })
	return list
}

// unstarted returns a member that has been added and has never run.
func (s *Session) unstarted() (m liveMember, found bool) {
	members := s.members()
	i := slices.IndexFunc(members, func(m liveMember) bool { return m.name == "" && !m.up })
	if i < 0 {
		return m, false
	}
	return members[i], true
}

// joinMember starts a member that has been added, in place of a command that is meant for its machine.
func (s *Session) joinMember(r *Result) {
	m, found := s.unstarted()
	switch {
	case !found:
		s.runInShell(r, r.Text)
	case s.startJoining(r, m):
		r.state = Ran
	default:
		r.end(NotSimulated, cannotJoin(m))
	}
}

// provideJoinedMember starts a member that has been added, before a command that takes that for granted.
func (s *Session) provideJoinedMember(r *Result) {
	m, found := s.unstarted()
	if found && !s.startJoining(r, m) {
		r.guess(cannotJoin(m))
		s.doubtful = true
	}
}

// startJoining reports whether the member has joined.
func (s *Session) startJoining(r *Result, m liveMember) bool {
	s.quietly(fmt.Sprintf("wipe %[1]v; restart %[1]v --initial-cluster-state existing", m.host))
	s.wait(settling, nil)
	if slices.ContainsFunc(s.members(), func(now liveMember) bool { return now.id == m.id && !now.up }) {
		return false
	}
	r.guess(msg.New("The member at %s was started, as the page expects", m.peerURL))
	return true
}

func cannotJoin(m liveMember) msg.Text {
	return msg.New("The member at %s could not be started. The Logs view shows why", m.peerURL)
}

// avoidDownMember sends a request for the shell's own member to another, if that one is down.
func (s *Session) avoidDownMember(r *Result) {
	members, login := s.members(), sim.Member(s.world().Console().Vars(reader()).Login())
	own := slices.IndexFunc(members, func(m liveMember) bool { return m.host == login })
	other := slices.IndexFunc(members, func(m liveMember) bool { return m.up && !m.learner })
	if other >= 0 && (own < 0 || !members[own].up) {
		r.Text = s.withEndpoint(r.Text, fmt.Sprintf("%v:2379", members[other].host))
		r.guess(msg.New("The member on this machine is down, so this was sent to %s", members[other].name))
	}
}

// addressToLeader sends a move-leader to this run's leader, if that is all that it lacks.
func (s *Session) addressToLeader(r *Result) {
	members := s.members()
	leader := slices.IndexFunc(members, func(m liveMember) bool { return m.leader })
	stderr := s.try(s.world().Clone(), r.Text, sim.Minute).stderr
	if leader < 0 || !strings.Contains(stderr, "no leader endpoint given") {
		return
	}
	text := s.withEndpoint(r.Text, members[leader].clientURL)
	if s.succeeds(text) {
		r.Text = text
		r.guess(msg.New("move-leader has to go to the leader, so this was sent to %s", members[leader].name))
	}
}

// withEndpoint returns a command of etcdctl's with another endpoint. The flag and the variable must not both be set.
func (s *Session) withEndpoint(command, endpoint string) string {
	words := codeblock.Parse(command).First().Bare()
	_, hasVariable := s.world().Console().Vars(reader()).Get("ETCDCTL_ENDPOINTS")
	switch written := words.Flag("--endpoints"); {
	case len(words) == 0:
		return command
	case written != "":
		return strings.Replace(command, written, endpoint, 1)
	case hasVariable:
		return command[:words[0].Start] + "ETCDCTL_ENDPOINTS=" + endpoint + " " + command[words[0].Start:]
	}
	return command[:words[0].End] + " --endpoints=" + endpoint + command[words[0].End:]
}
