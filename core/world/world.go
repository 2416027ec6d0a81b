package world

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/internal/hosts"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/observer"
	"github.com/etcdscope/etcdscope/core/port"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Timed is a command with the instant at which it is given. Commands come after everything else that happens at their
// instant.
type Timed struct {
	At      sim.Time
	Command script.Command
}

// World is the state of a run at one instant.
//
// Invariant: tape[:pos] has been carried out; every At in it is <= now. Any spare capacity of tape is this world's own.
type World struct {
	cluster
	clientOut client.Output // scratch, empty between turns

	tape []Timed
	pos  int
	keep int // how many records are kept to be looked at

	missed script.Command // see Missed

	deliveries func(client.Delivery) // see Serve
	untaped    int                   // the commands that it has left off the tape
}

// New returns the world of a run at its first instant: all members have just started, nothing has been sent. The tape's
// commands are carried out when their time comes; it must be sorted.
func New(cfg config.Config, tape []Timed) (*World, error) {
	if err := cfg.Validate(); err != nil {
		return nil, err
	}
	p, err := cfg.Times()
	if err != nil {
		return nil, err
	}
	w := &World{tape: tape[:len(tape):len(tape)], keep: keepRecords}
	w.cfg, w.preset, w.twins = cfg, p, new(etcd.Twins)
	w.off = cfg.Off
	w.journal = journal.New(keepRecords)
	peer, toClient, fsync, err := p.Tables()
	if err != nil {
		return nil, err
	}
	w.net.Network = sim.NewNetwork(cfg.Seed, peer, toClient)
	w.net.Topology, _ = cfg.Topology() // Validate has checked it
	w.net.ports = port.New(cfg.SharedPort)
	w.net.readTimeout = cfg.Version.Traits().PeerReadTimeout
	w.net.backoff = cfg.TCPBackoff
	w.populate(fsync)
	return w, nil
}

func (w *World) populate(fsync *sim.Quantiles) {
	w.fsync = fsync
	w.observer = observer.New()
	w.observer.SetVersion(w.cfg.Version)
	w.console = console.New(w.cfg.Clients)
	for i := range w.machines {
		for k := range w.machines[i].links {
			w.machines[i].links[k] = -1
		}
	}
	for i := 1; i <= w.cfg.Clients; i++ {
		w.clients = append(w.clients, client.New(sim.Client(i), w.firstMembers(), w.cfg.Seed))
	}
	switch w.cfg.Hosts {
	case config.HostsEmpty:
		w.setTable(*hosts.New())
	case config.HostsKubeadm:
		w.setUpNodes()
	default:
		w.setUpFounders(fsync)
	}
}

// firstMembers returns how many places the run begins with.
func (w *cluster) firstMembers() int {
	if w.cfg.Hosts == config.HostsEmpty {
		return 1
	}
	return w.cfg.Members
}

func (w *World) setUpFounders(fsync *sim.Quantiles) {
	w.sites = w.cfg.Sites()
	for i := 1; i <= w.cfg.Members; i++ {
		w.add(etcd.New(w.setUp(sim.Member(i)), sim.Member(i), fsync))
	}
	w.separateByToken()
	w.relocate(w.sites)
	w.startFounders()
	w.favorFirstSite()
	w.aimClients()
}

func (w *World) startFounders() {
	states, _ := w.cfg.Start() // Validate has checked it
	for i, state := range states {
		w.members[i].Directory().Preload(state.HardState, state.Entries)
		w.observer.Inherit(state.Entries)
	}
	if states == nil {
		states = make([]etcd.Initial, w.cfg.Members)
	}

	// A leader starts last, because it sends at once and needs its connections for that.
	for _, leads := range []bool{false, true} {
		for i, state := range states {
			if !state.Down && leads == (state.ElectedBy != nil) {
				w.start(sim.Member(i+1), &state)
			}
		}
	}
}

// setUp gives a new machine its data directory and returns its member's flags.
func (w *cluster) setUp(h sim.Host) *etcd.Config {
	w.machine(h).dir = w.cfg.FlagsOf(h, "").Get("data-dir")
	cfg, _ := w.cfg.MemberAt(h, "") // Validate has checked it
	cfg.Sites = w.sites
	cfg.Off = w.off
	return cfg
}

func (w *cluster) add(m *etcd.Member) {
	m.Share(w.twins)
	w.members = append(w.members, m)
	w.causes = append(w.causes, journal.Causes{})
	w.observer.MemberAdded()
}

// enlist sets up the machine of a member that is to join.
func (w *cluster) enlist() {
	h := sim.Member(len(w.members) + 1)
	w.add(etcd.Join(w.setUp(h), h, w.fsync))
	w.machine(h).joined = true
	w.net.settle(h, w.siteForNewMember())
}

// reconnect does what an event at a member means for its connections and its processor.
func (w *cluster) reconnect(h sim.Host, e *etcd.Event) {
	if e.Kind == etcd.Crashed || e.Kind == etcd.NotStarted && !w.hasProcess(h) {
		w.machine(h).ending = endingOf(e)
		w.serviceEnded(h)
	}
	switch e.Kind {
	case etcd.Crashed:
		w.net.disconnect(&w.state, h)
		w.machine(h).processor.Clear()
		w.net.relink(&w.state)
		w.logPeers(w.now, w.cause)
	case etcd.Configured, etcd.Paused, etcd.Resumed:
		w.net.relink(&w.state)
	}
}

// start runs a member's process and its ticker, which begins at an instant of its own.
func (w *cluster) start(h sim.Host, initial *etcd.Initial) {
	w.member(h).NameDirectory(w.Directory(h))
	m := w.member(h)
	if p := w.machine(h).process; p != nil {
		m.NameDirectory(p.options.DataDir())
		defer w.aimPrograms()
	}
	w.memberOut.Reset()
	m.StartAs(w.now, initial, &w.memberOut)
	w.observer.MemberStarted(w.moment(), h)
	phase := rng.NewNoise(w.cfg.Seed, "ticker").For(uint64(h), 0).At(int64(w.now), int(m.Config().Tick))
	w.queue.Push(w.now+1+sim.Time(phase), event{kind: evTick, host: h, wake: sim.Wake{Incarnation: m.Incarnation()}})
	w.carryOutMember(h)
	w.net.relink(&w.state)
}

// Clone returns an independent world in the same state. It costs about as much as a few hundred turns.
func (w *World) Clone() *World {
	c := w.cloneState()
	c.journal = w.journal.Clone()
	c.share()
	return c
}

// cloneState is Clone without the records of the journal.
func (w *World) cloneState() *World {
	c := *w
	c.twins = nil
	c.deliveries, c.audience = nil, nil
	c.net.stalls = slices.Clone(w.net.stalls)
	c.queue = w.queue.Clone()
	c.tape = w.tape[:len(w.tape):len(w.tape)]
	c.members, c.clients = sim.CloneAll(w.members), sim.CloneAll(w.clients)
	c.console = w.console.Clone()
	c.journal = w.journal.Counted()
	c.causes = append([]journal.Causes(nil), w.causes...)
	c.observer, c.logs = w.observer.Clone(), w.logs.clone()
	c.memberOut, c.clientOut = etcd.Output{}, client.Output{}
	return &c
}

// share lets the members of a clone hold once what all of them hold.
func (w *cluster) share() {
	w.twins = new(etcd.Twins)
	for _, m := range w.members {
		m.Share(w.twins)
	}
}

// Advance lets time pass up to an instant, that included, but takes at most budget turns. It reports whether it got
// there; if not, the budget was too small, or a rule was broken.
func (w *World) Advance(to sim.Time, budget int) bool {
	for ; w.broken == nil; budget-- {
		if at, ok := w.NextTurn(); !ok || at > to {
			w.now = max(w.now, to)
			return true
		}
		if budget <= 0 {
			return false
		}
		w.takeTurn(to)
	}
	return false
}

// NextTurn returns when something happens next; false if nothing ever will.
func (w *World) NextTurn() (at sim.Time, ok bool) {
	at, ok = w.queue.Next()
	if w.pos < len(w.tape) && (!ok || w.tape[w.pos].At < at) {
		return w.tape[w.pos].At, true
	}
	return at, ok
}

// Step goes on until something has been recorded, at most for a day of simulated time. It reports whether anything was.
func (w *World) Step() bool {
	const day = 24 * sim.Hour
	for seq, end := w.journal.Next(), w.now+day; w.broken == nil && w.takeTurn(end); {
		if w.journal.Next() > seq {
			return true
		}
	}
	return false
}

// AdvanceTurns takes turns until that many have been taken since the run began.
func (w *World) AdvanceTurns(turn uint64) {
	const ever = sim.Time(1) << 60
	for w.turn < turn && w.broken == nil && w.takeTurn(ever) {
	}
}

// takeTurn does what is next if it is due by an instant.
func (w *World) takeTurn(by sim.Time) bool {
	at, ok := w.queue.Next()
	if w.pos < len(w.tape) && (!ok || w.tape[w.pos].At < at) {
		return w.takeCommand(by)
	}
	if !ok || at > by {
		return false
	}
	w.sample(at)
	if at < w.now {
		panic("world: time runs backwards: something was to happen at " + at.String() + ", but it is " + w.now.String())
	}
	var e event
	w.now, e = w.queue.Pop()
	w.turn++
	w.cause = 0
	w.happen(&e)
	w.endTurn(nil)
	return true
}

func (w *World) takeCommand(by sim.Time) bool {
	t := w.tape[w.pos]
	if t.At > by {
		return false
	}
	w.now = max(w.now, t.At)
	w.sample(w.now)
	w.turn++
	w.pos++
	w.cause = 0
	if err := w.give(t.Command); err != nil {
		w.record(journal.Record{Kind: journal.Ineffective, Command: t.Command}.Because(msg.Of(err)))
		if w.missed == nil && IsMissingMessage(err) {
			w.missed = t.Command
		}
		t.Command = nil
	}
	w.endTurn(t.Command)
	return true
}

// Do carries out a command now and puts it on the tape; what was on the tape for later is dropped. A command that
// cannot apply changes nothing and returns why.
func (w *World) Do(c script.Command) error {
	for w.broken == nil && w.takeTurn(w.now) {
	}
	if w.broken != nil {
		return refuse("the run has ended: %s", w.broken.Explanation())
	}
	w.sample(w.now)
	w.turn++
	w.cause = 0
	c, err := w.castRoles(c, w.give)
	if err != nil {
		w.turn--
		return err
	}
	w.endTurn(c)
	if w.pos < len(w.tape) {
		w.tape = w.tape[:w.pos:w.pos]
	}
	if _, is := c.(script.RPC); is && w.deliveries != nil {
		w.untaped++
		return nil
	}
	w.tape = append(w.tape, Timed{w.now, c})
	w.pos++
	return nil
}

func (w *cluster) causesOf(h sim.Host) *journal.Causes { return &w.causes[h.Number()-1] }
