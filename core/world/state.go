package world

import (
	"github.com/etcdscope/etcdscope/core/check"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/files"
	"github.com/etcdscope/etcdscope/core/internal/hosts"
	"github.com/etcdscope/etcdscope/core/internal/kubeadm"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/observer"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// state is what every part of a world works with: the instant, what waits for its own, what happened, and the machines.
type state struct {
	now    sim.Time
	turn   uint64
	queue  sim.Queue[event]
	paused sim.Paused[event] // clients; members and API servers keep what waits themselves

	observer observer.Observer
	broken   *check.Violation // the rule that ended the run; nil while all hold
	journal  journal.Journal
	cause    uint64 // of what is recorded next

	table *hosts.Table // the machines' addresses and ports under hosts=; otherwise nil
	files files.Files  // beside the directories that members use

	// These are replaced, never written in place.
	handshakes []Handshake
	callers    []caller
	standIns   []script.Password

	members  []*etcd.Member
	clients  []*client.Client            // behind those of the run's clients those of its API servers
	servers  int                         // how many API servers there are
	console  console.Console             // what was typed at the clients, and the programs of all that are no members
	machines [sim.MaxMembers + 1]machine // those that members run on

	clientNames [sim.MaxClients]string // only for people, so nothing that happens depends on them

	fault siteFault // zero between turns

	hasRealServer bool // a real API server has sent an object

	audience *audience // nil unless ShowTo has been called
}

// record appends to the journal. Unless r names a cause, it is what was recorded last in this turn.
func (s *state) record(r journal.Record) uint64 {
	r.At, r.Turn = s.now, s.turn
	r.Leader = s.observer.Timeline().Leader()
	if r.Cause == 0 {
		r.Cause = s.cause
	}
	s.cause = s.journal.Add(&r)
	if s.audience != nil {
		s.audience.records = append(s.audience.records, r)
	}
	return s.cause
}

// given records that a command takes effect. What follows in this turn comes from it. If it stands for a command that
// named a site, the record's text is that name.
func (s *state) given(c script.Command) {
	seq := s.record(journal.Record{Kind: journal.Commanded, Command: c, Text: s.fault.site})
	switch {
	case s.fault.site == "":
		s.observer.Commanded(s.now, c, seq)
	case !s.fault.isMarked: // The timeline gets one mark, with the site's name.
		s.observer.Commanded(s.now, s.fault.command, seq)
		s.fault.isMarked = true
	}
}

// Host returns the host of a name that exists in this run.
func (s *state) Host(name script.Name) (sim.Host, error) {
	h, ok := sim.ParseHost(string(name))
	clients := len(s.clients) - s.servers
	if most := [...]int{0, len(s.members), clients, s.servers}[h.Kind()]; !ok || h.Number() > most {
		return 0, refuse("there is no %s: this run has n1 to n%d and c1 to c%d", name, len(s.members), clients)
	}
	return h, nil
}

// moment is what the observer is shown the world at.
func (s *state) moment() observer.Moment {
	return observer.Moment{Now: s.now, Next: s.journal.Next(), Members: s.members, Broken: s.broken}
}

// judged stops the world when the observer has found the first rule that is broken.
func (s *state) judged(broken *check.Violation) {
	if s.broken == nil && broken != nil {
		s.broken = broken
		s.record(journal.Record{Kind: journal.Violated, Rule: broken.Rule}.Because(broken.Explanation()))
	}
}

func (s *state) member(h sim.Host) *etcd.Member { return s.members[h.Number()-1] }
func (s *state) machine(h sim.Host) *machine    { return &s.machines[h.Number()] }

// client returns the etcd client of a host that is no member.
func (s *state) client(h sim.Host) *client.Client {
	if h.IsServer() {
		return s.clients[len(s.clients)-s.servers+h.Number()-1]
	}
	return s.clients[h.Number()-1]
}

// machine is what a member runs on.
type machine struct {
	processor          sim.Processor
	drift              int              // how fast its clock runs, in percent more than it should
	driftSince, offset sim.Time         // when drift last changed, and how far the clock was ahead then
	links              etcd.Links       // since when its member has been connected to the others
	up                 sim.Time         // when a member that is starting will be up; 0: it is not starting
	flags              script.EtcdFlags // that its restarts have changed
	startup
	ending ending

	// Under hosts=, this is a place, and only the first place on a machine has the last four.
	process        *process
	service        service
	kubelet        *kubelet
	kubeletStopped bool
	pods           [kubeadm.Components]staticPod
}

// startup is how the process of a machine is started.
type startup struct {
	dir    string         // the directory that it uses; "": the usual one
	start  script.Restart // how it is being started
	joined bool           // its directory was set up for a member that is added: --initial-cluster-state=existing

	dirRemoved bool // the directory itself does not exist
}
