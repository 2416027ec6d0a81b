package status

import (
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

// Diverged returns the members that have committed an entry which the leader does not have. Raft never overwrites such
// an entry, so they cannot follow the leader. It takes the loss of a member's data, or of a rule, to get there.
func (s *Status) Diverged() say.Hosts {
	if s.Leader == 0 || IsSound(s.w) {
		return 0
	}
	leader := s.member(s.Leader)
	return s.among(s.hostsOf(s.w.Members()), func(m *etcd.Member) bool {
		if !m.Up() || m == leader || readings.InOtherCluster(leader, m) || m.Node().Term() > s.Term {
			return false
		}
		commit := m.Node().Commit()
		own, _ := m.Node().TermAt(commit)
		leaders, isKnown := leader.Node().TermAt(commit)
		return isKnown && own != leaders || commit > leader.Node().LastIndex()
	})
}

func (s *Status) haveDiverged(hosts say.Hosts) claim.Claim {
	return claim.Each(hosts.All(), func(h sim.Host) claim.Claim { return claim.Diverged{Member: h, From: s.Leader} })
}

// Divergence names the members whose logs have diverged, if there are any.
func (s *Status) Divergence() say.Sentence {
	hosts := s.Diverged()
	if hosts == 0 {
		return say.Sentence{}
	}
	return say.Plural(s.haveDiverged(hosts), hosts.Len(), "%v has committed entries that the leader, %v, does not have.",
		"%v have committed entries that the leader, %v, does not have.", hosts, s.Leader)
}

// divergedLine is for a leader that has no quorum without the members that have diverged.
func (s *Status) divergedLine() say.Line {
	return s.Divergence().Bad().With(say.That(s.haveDiverged(s.Culprits),
		"Raft never overwrites committed entries, so writes may hang until you restore or replace members."))
}

func (s *Status) repairDiverged(r *repair) {
	hosts := s.Diverged()
	if hosts == 0 {
		return
	}
	r.isManual = true
	r.add(say.Plural(s.haveDiverged(hosts), hosts.Len(), "Remove %v, delete its data, and add it again.",
		"Remove %v, delete their data, and add them again one at a time.", hosts))
}
