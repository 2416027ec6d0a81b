package world

import (
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Starting a process: which directory, and what etcd makes of it.

// commandRestart settles which directory a process is started from, and lets it read its disk.
func (w *cluster) commandRestart(c script.Restart) error {
	c = w.withoutRedundantCluster(c)
	return w.toMember(c, c.Member, w.mayStart(c), func(h sim.Host, m *etcd.Member) {
		if m.Up() {
			m.Crash(false, &w.memberOut)
			w.carryOutMember(h)
			w.memberOut.Reset()
		}
		if c.DataDir != "" {
			w.use(h, c.DataDir)
		}
		if restored := m.Directory().TakeSite(); w.table == nil {
			w.relocate(w.sites.With(h, restored))
		} else if d := m.Directory(); !d.Empty() && d.Place() != h {
			d.MoveTo(h)
		}
		if cfg, flags, err := w.flagsOf(h, c.Flags); err == nil && c.Flags != "" {
			w.machine(h).flags = flags
			m.Configure(cfg)
			w.relocate(cfg.Sites)
		}
		w.machine(h).start = c
		at := w.now + m.Directory().RecoveryTime()
		w.machine(h).up = at
		w.queue.Push(at, event{kind: evStart, host: h})
	})
}

func (w *cluster) mayStart(c script.Restart) func(sim.Host, *etcd.Member) error {
	return func(h sim.Host, m *etcd.Member) error {
		switch {
		case m.Up() && c.Flags == "" && c.Force:
			return refuse("%v is already running. First run: stop %v", h, h)
		case m.Up() && c.Flags == "":
			return refuse("%v is already running", h)
		case w.machine(h).up != 0:
			return refuse("%v is already starting", h)
		case m.Directory().Empty() && c.DataDir == "" && h.Number() > w.cfg.Members && !w.belongs(h):
			return refuse("%v is not a member yet. First run: member add %v", h, h)
		case c.Force && c.DataDir == "" && m.Directory().Empty():
			return refuse("%v's data directory is empty, so it cannot force a new cluster", h)
		case c.Flags != "":
			_, _, err := w.flagsOf(h, c.Flags)
			return err
		}
		return nil
	}
}

// belongs reports whether some member knows one on a machine.
func (w *cluster) belongs(h sim.Host) bool {
	for _, m := range w.members {
		if _, ok := m.Newest(h.Number()); ok {
			return true
		}
	}
	return false
}

// replacement returns the member that was added in the place of the one whose directory a machine has.
func (w *cluster) replacement(m *etcd.Member, h sim.Host) (name string, ok bool) {
	if m.Directory().Empty() {
		return "", false
	}
	for _, other := range w.members {
		if id, known := other.Newest(h.Number()); known && other.ClusterID() == m.ClusterID() && id > m.ID() {
			return id.String(), true
		}
	}
	return "", false
}

// boot is the start of a process whose disk has been read.
func (w *cluster) boot(h sim.Host) {
	m := w.member(h)
	w.memberOut.Reset()
	if id, ok := w.replacement(m, h); ok && w.machine(h).start.DataDir == "" {
		w.machine(h).joined = true
		w.use(h, id+".etcd") // whoever adds a member again gives it a new directory
	}
	if why := w.bootstrap(h, m); why != "" {
		w.memberOut.NotStarted(why)
		m.LogFailedStart(w.now, why, &w.memberOut)
		w.carryOutMember(h)
		return
	}
	w.carryOutMember(h)
	w.start(h, &etcd.Initial{})
	w.greet(h, m)
}

// bootstrap does what etcd does before it serves anybody, and returns the error that ends the process
// (etcdserver/bootstrap.go).
func (w *cluster) bootstrap(h sim.Host, m *etcd.Member) string {
	c := w.machine(h).start
	w.machine(h).start = script.Restart{}
	switch {
	case m.Directory().Empty():
		w.machine(h).dirRemoved = false
		why := w.initialize(h, c, m.Directory(), &w.files)
		if why == "" && w.preset.Textbook && !w.joins(h, c) {
			m.Directory().Preload(raft.HardState{}, nil)
		}
		return why
	case c.Force:
		m.Directory().ForceNewCluster(w.files.NewHistory())
		w.observer.ClusterFounded(w.now, m.History())
	default:
		return w.initialCheck(h, m)
	}
	return ""
}

// founding returns what a founder's flags say: the run's own founders, or for a machine that came later the members
// that there are.
func (w *cluster) founding(h sim.Host) etcd.Founding {
	f := w.sites.Founders(w.cfg.Members, w.member(h).Config().Token)
	if h.Number() <= w.cfg.Members {
		return f
	}
	f.Members = nil
	for i := range w.members {
		if other := sim.Member(i + 1); other == h || w.belongs(other) {
			f.Members = append(f.Members, etcd.Founder{Machine: i + 1, PeerURLs: w.sites.Given(other).PeerURLs})
		}
	}
	return f
}

// commonToken returns the --initial-cluster-token that most founders were given.
func (w *cluster) commonToken() (token string) {
	count, most := map[string]int{}, 0
	for n := 1; n <= w.cfg.Members; n++ {
		own := w.cfg.FlagsOf(sim.Member(n), "").Get("initial-cluster-token")
		if count[own]++; count[own] > most {
			token, most = own, count[own]
		}
	}
	return token
}

// separateByToken marks founders with another token as members of another cluster, which the checkers do not follow.
func (w *cluster) separateByToken() {
	for i, m := range w.members {
		if h := sim.Member(i + 1); m.Config().Token != w.commonToken() {
			m.Directory().Found(h, w.founding(h), nil, w.files.NewHistory())
		}
	}
}

// reachable returns the first other member that answers questions of a machine; nil if none does.
func (w *cluster) reachable(h sim.Host) *etcd.Member {
	for i, m := range w.members {
		if w.net.reaches(&w.state, h, sim.Member(i+1)) {
			return m
		}
	}
	return nil
}

// greet opens connections to the other members. One that knows the new process's member as removed refuses it at once
// (rafthttp/stream.go, dial).
func (w *cluster) greet(h sim.Host, m *etcd.Member) {
	for i, other := range w.members {
		peer := sim.Member(i + 1)
		_, isKnown := m.Newest(peer.Number())
		if isKnown && w.net.reaches(&w.state, h, peer) && other.Refuses(m) {
			var out etcd.Output
			other.LogRejected(w.now, m.ID(), &out)
			w.keepLogs(peer, &out, w.cause)
			w.queue.Push(w.now+w.net.Latency(w.now, h, peer)+w.net.Latency(w.now, peer, h),
				event{kind: evRemoved, host: h, cause: uint64(m.ID())})
			return
		}
	}
}
