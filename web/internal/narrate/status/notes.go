package status

import (
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/workload"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

// note points out what keeps somebody from using the cluster, although the picture hardly shows it.
func (s *Status) note() say.Sentence {
	w := s.w
	for i := range w.Members() {
		for k := range w.Members() {
			if a, b := sim.Member(i+1), sim.Member(k+1); w.SeparatedByTLS(a, b) {
				return say.That(claim.Lacks(a, claim.Reaches).For(int64(b)),
					"The TLS handshake between %v and %v fails. The Certificates view shows why.", a, b)
			}
		}
	}
	if h, _ := readings.LockedOut(w); h != 0 {
		return say.That(claim.Denied{Client: h}, "etcd has denied a request from %v. The Access view shows why.", h)
	}

	for _, c := range w.Clients() {
		if readings.IsCutOff(w, c.Host) {
			return say.That(claim.Is(c.Host, claim.MembersReached, 0),
				"%v is cut off, so its programs get no responses and cannot renew their leases.", c.Host)
		}
	}
	if h := s.nextToStart(); h != 0 && s.CanWrite() {
		return say.That(claim.Lacks(h, claim.Up), "Start %v next, with its own etcd command.", h)
	}
	return say.Sentence{}
}

// nextToStart returns a member that the cluster expects and the user has yet to start on its machine, or 0.
func (s *Status) nextToStart() sim.Host {
	for _, id := range s.membership() {
		if h := say.HostOf(id); !s.w.Appeared(h) {
			return h
		}
	}
	return 0
}

// straddler explains why some background writes hang during a partition, and can be committed out of order.
func (s *Status) straddler(minority say.Hosts) say.Sentence {
	for _, c := range s.w.Clients() {
		load := workload.LoadOf(s.w.Console().Workloads(c.Host))
		cutOff := minority.All()[0]
		reachesBoth := !readings.Blocked(s.w, c.Host, s.Leader) && !readings.Blocked(s.w, c.Host, cutOff)
		if load.PerSecond > 0 && load.Endpoint == "" && reachesBoth {
			both := claim.All{claim.Has(c.Host, claim.Loaded), claim.Has(c.Host, claim.Reaches).For(int64(s.Leader)),
				claim.Has(c.Host, claim.Reaches).For(int64(cutOff))}
			return say.That(both, "%v still reaches each side, so some of its writes hang.", c.Host)
		}
	}
	return say.Sentence{}
}

// background describes the load that keeps a cluster busy, if there is one.
func (s *Status) background() say.Sentence {
	load, h := readings.Background(s.w)
	if h == 0 || s.w.Paused(h) {
		return say.Sentence{}
	}
	return say.That(claim.Updates{Client: h, Key: load.Update}, "Client %v keeps writing to the key “%s”.", h,
		tr.Clip(readings.Key(load.Update), 24))
}

// Members describes every member that is not simply following, for a reader who cannot see the picture.
func (s *Status) Members() (all say.Sentence) {
	for i, m := range s.w.Members() {
		switch h := sim.Member(i + 1); {
		case !s.w.Appeared(h), !m.Up() && s.isOutside(h):
		case !m.Up():
			all = all.And(say.That(claim.Lacks(h, claim.Up), "%v is down.", h))
		case m.Paused():
			all = all.And(say.That(claim.Has(h, claim.Paused), "%v is paused.", h))
		case s.Deposed.Has(h):
			all = all.And(say.That(claim.All{claim.Has(h, claim.Leads), claim.Has(h, claim.Outdated)},
				"%v still thinks it is the leader.", h))
		case h == s.Leader:
			commit := m.Node().Commit()
			all = all.And(say.That(claim.All{s.leads(), claim.Is(h, claim.Commit, commit)},
				"%v leads term %d, and has committed the log through entry %d.", h, s.Term, commit))
		}
	}
	return all
}

// Note returns what Line points out besides whether the cluster can write.
func (s *Status) Note() say.Sentence { return s.note().Or(s.sideEffect()) }
