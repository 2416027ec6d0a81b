package audit

import (
	"fmt"
	"slices"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
)

func connected(s subject) int64 { return linked(s, func(*etcd.Member) bool { return true }) }

func working(s subject) int64 {
	return linked(s, func(m *etcd.Member) bool { return !m.Disk().Stalled })
}

// best returns the largest value that a quantity has for any voter.
func best(w *world.World, quantity func(subject) int64) (most int64) {
	for i, m := range w.Members() {
		// One that is started with the flags of a removed member takes itself for a voter.
		isRemoved := slices.ContainsFunc(w.Members(), func(other *etcd.Member) bool { return other.Refuses(m) })
		if slices.Contains(m.Conf().Voters, m.ID()) && !w.Observer().Outside(m) && !isRemoved {
			most = max(most, quantity(subject{Member: m, w: w, host: sim.Member(i + 1)}))
		}
	}
	return most
}

func linked(s subject, counts func(*etcd.Member) bool) (n int64) {
	for _, id := range s.Conf().Voters {
		peer, h := s.w.Members()[id.Machine()-1], hostOf(id)
		isLinked := h == s.host || canSend(s.w, s.host, h) && canSend(s.w, h, s.host)
		n += bit(isActive(s.Member) && isActive(peer) && isPeer(s.Member, peer, id) && isLinked && counts(peer))
	}
	return n
}

func diverged(m *moment, c claim.Diverged) error {
	own, other := m.Members()[c.Member.Number()-1], m.Members()[c.From.Number()-1]
	for i := own.Node().Commit(); i > 0; i-- {
		ours, _ := entryAt(own, i)
		if theirs, has := entryAt(other, i); i > lastIndex(other) || has && theirs.Term != ours.Term {
			return nil
		}
	}
	return fmt.Errorf("%v has all that %v has committed", c.From, c.Member)
}

func (m *moment) subject(h sim.Host) subject {
	return subject{Member: m.Members()[h.Number()-1], w: m.World, host: h}
}

// quorum allows for a cluster whose members have all been wiped, and so know of no voters.
func quorum(m *moment, authority sim.Host) (int64, error) {
	s := m.subject(authority)
	if len(s.Conf().Voters) == 0 {
		return 0, errUndecidable
	}
	return ofMachine[claim.Quorum](s), nil
}

// isMembershipDisputed reports whether running members know of different voters, so that there is no one right count.
func isMembershipDisputed(w *world.World) bool {
	var known []raft.ID
	for _, m := range w.Members() {
		voters := m.Conf().Voters
		if m.Up() && len(voters) == 0 {
			return true
		}
		if !m.Up() || w.Observer().Outside(m) {
			continue
		}
		if known != nil && !slices.Equal(known, voters) {
			return true
		}
		known = voters
	}
	return false
}

func spare(m *moment, c claim.Spare) error {
	needed, err := quorum(m, c.Authority)
	if err != nil {
		return err
	}
	wanted := needed + int64(c.Members)
	isLeaders := c.Leader != 0 && working(m.subject(c.Leader)) == wanted
	most := best(m.World, working)
	if !isLeaders && most != wanted && isMembershipDisputed(m.World) {
		return errUndecidable
	}
	return unless(isLeaders || most == wanted, "%d members can work together", most)
}

func shortfall(m *moment, c claim.Shortfall) error {
	needed, err := quorum(m, c.Authority)
	if err != nil {
		return err
	}
	running := ofMachine[claim.RunningVoters](m.subject(c.Authority))
	return unless(running+int64(c.Members) == needed, "%d voters are running", running)
}

func init() {
	register(diverged)
	register(spare)
	register(shortfall)
}
