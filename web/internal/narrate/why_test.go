package narrate_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/kube/cache"
	"github.com/etcdscope/etcdscope/core/lease"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/testkit/tier"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/raftview"
	"github.com/etcdscope/etcdscope/web/internal/narrate/status"
	"github.com/etcdscope/etcdscope/web/internal/narrate/why"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/view"
	"github.com/etcdscope/etcdscope/web/wire"
)

// cardReader follows a sitting turn by turn, on a run of its own. It opens the cards about each kind of event the first
// few times that the hearing meets it, so the rare ones come up wherever the sitting happens to look.
type cardReader struct {
	*sitting
	trailing *run.Run
	dice     *rand.Rand // not the sitting's, so that the cards do not change where that looks
	raftView *raftview.Model
	met      map[string]int // by kind, in the whole hearing
}

// latestReader belongs to the sitting under way. Hearings do not run in parallel.
var latestReader cardReader

const (
	timesPerKind = 2
	// Beyond that, one in so many cards is opened. A long run of the audit can afford more.
	usualOdds, longRunOdds = 3000, 150
	// The machines are looked at after each eventful turn, and after one in so many others.
	turnsPerLook = 50
)

// readWhyCards opens some Why cards and Raft cards, at the moments since it was last called.
func (s *sitting) readWhyCards() {
	c := &latestReader
	if c.sitting != s {
		c.begin(s)
	}

	// The sitting evaluates a claim at whatever moment its player's run is.
	shown := s.play.Run
	s.play.Run = c.trailing
	for c.trailing.World().Turn() < shown.World().Turn() && c.readTurn() {
	}
	s.play.Run = shown
}

func (c *cardReader) begin(s *sitting) {
	isForCards := strings.Contains(s.trial.name, "why-")
	if c.sitting == nil || c.hearing != s.hearing || isForCards {
		c.met = map[string]int{}
	}
	trailing, err := run.New(s.trial.cfg, s.trial.tape)
	if err != nil {
		s.t.Fatal(err)
	}
	c.sitting, c.trailing, c.raftView = s, trailing, &raftview.Model{}
	c.dice = newRandom(s.trial.cfg.Seed)
}

func (c *cardReader) isDue(kind ...any) bool {
	key := fmt.Sprintln(kind...)
	c.met[key]++
	odds := usualOdds
	if *runs > 0 || tier.Full() {
		odds = longRunOdds
	}
	return c.met[key] <= timesPerKind || c.dice.IntN(odds) == 0
}

func (c *cardReader) readTurn() bool {
	from := c.trailing.World().Journal().Next()
	if !c.trailing.Step() {
		return false
	}
	j := c.trailing.World().Journal()
	for seq := from; seq < j.Next(); seq++ {
		c.readRaftCards(j.At(seq))
		c.readRecord(j.At(seq))
	}
	if isEventful(j, from) || c.dice.IntN(turnsPerLook) == 0 {
		c.readMembers()
		c.readClients()
		c.readServers()
	}
	return true
}

// open opens a Why card if its kind is due. That is whatever tells apart the cards with different sentences.
func (c *cardReader) open(subject wire.Selection, kind ...any) {
	if c.isDue(append(kind, subject.Of)...) {
		c.shows("Why cards", view.Why(c.trailing, view.Lens{Select: subject}))
	}
}

func (c *cardReader) readRecord(r *journal.Record) {
	w := c.trailing.World()
	if r.Packet != nil {
		message := wire.Selection{Of: wire.SelectMessage, Number: int64(r.Packet.ID)}
		c.open(message, r.Kind, r.Rule, why.Message(r.Packet).Kind())
		return
	}

	record := wire.Selection{Of: wire.SelectRecord, Number: int64(r.Seq)}
	hasCrashed := r.Where.IsMember() && !w.Members()[r.Where.Number()-1].Up()
	c.open(record, r.Kind, why.Record(w, r).Kind(), r.Cause == 0, hasCrashed)
	switch {
	case r.Kind == journal.AtClient && r.Client.Kind <= client.Returned:
		op := &r.Client.Operation
		c.open(wire.Selection{Of: wire.SelectOperation, Number: int64(op.Request.ID)}, why.Outcome(w, op).Kind())
		c.readKey(readings.FirstKey(op.Request.Call))
	case r.Kind == journal.AtMember && r.Member.Kind == etcd.Compacted:
		c.readKey("replicas")
	}
}

func (c *cardReader) readKey(key string) {
	const maxVersions = 8
	w := c.trailing.World()
	m := readings.Foremost(w)
	if m == nil || key == "" {
		return
	}
	h, newest := sim.Member(slices.Index(w.Members(), m)+1), m.Store().Revision()
	c.open(wire.Selection{Of: wire.SelectKey, Key: key}, len(m.Store().Generations(key)))

	for revision := max(newest-maxVersions, 1); revision <= newest; revision++ {
		read := c.dice.Int64N(2) * (revision - 1)
		version := why.VersionOf(w, h, key, revision)
		kind := version.Nature().Kind()
		if version.Change != nil {
			kind += version.Fate(read).Kind()
		}
		if c.isDue(kind) {
			subject := wire.Selection{Of: wire.SelectKeyVersion, Key: key, Number: revision}
			c.shows("Why cards", view.Why(c.trailing, view.Lens{Select: subject, Revision: read}))
		}
	}
}

func (c *cardReader) readMembers() {
	w := c.trailing.World()
	now := status.Of(w)
	for i, m := range w.Members() {
		h := sim.Member(i + 1)
		c.open(wire.Selection{Of: wire.SelectHost, Host: h}, why.MemberTitle(w, now, h).Kind(), m.Directory().Empty(),
			len(m.Conf().Learners), len(readings.Authority(w).Conf().Voters), w.Off().Has(rule.PersistBeforeReply))

		entry, has := readings.EntryAt(m, max(readings.LastIndex(m), 1))
		if has {
			subject := wire.Selection{Of: wire.SelectEntry, Host: h, Number: int64(entry.Index)}
			c.open(subject, why.EntryOf(w, now, h, &entry).Fate().Kind())
		}
		if m.Up() {
			c.readLease(m)
		}
	}
}

// readLease opens the card of a member's first lease, or of one that it does not have.
func (c *cardReader) readLease(m *etcd.Member) {
	var id lease.ID
	for one := range m.Lessor().All(math.MinInt64) {
		id = one.ID
		break
	}
	c.open(wire.Selection{Of: wire.SelectLease, Number: int64(id)}, why.Lease(c.trailing.World(), id).Kind())
}

func (c *cardReader) readClients() {
	w := c.trailing.World()
	// A request's card can be opened long after its answer, when what became of it may have changed.
	if requests := w.Observer().Requests(); len(requests) > 0 {
		op := &requests[len(requests)-1].Operation
		isWiped := status.Of(w).HasWipedMember()
		c.open(wire.Selection{Of: wire.SelectOperation, Number: int64(op.Request.ID)}, why.Outcome(w, op).Kind(), isWiped)
	}

	for _, caller := range w.Clients() {
		h := caller.Host
		kind := []any{"client", w.Paused(h), w.Observer().History().Len() == 0}
		if open := caller.Open(); len(open) > 0 {
			kind = append(kind, why.Waiting(&open[0]).Kind())
		}
		for _, p := range w.Console().Programs(h) {
			kind = append(kind, len(p.Follows))
			for _, f := range p.Follows {
				kind = append(kind, f.Version == 0, isEvicted(w, p.Server, f))
			}
		}
		c.open(wire.Selection{Of: wire.SelectHost, Host: h}, kind...)

		for _, x := range caller.Watches() {
			state := readings.Watch(w, caller, &x)
			c.open(state.Select, why.Watch(h, &x, &state).Kind())
		}
	}
}

func isEvicted(w *world.World, h sim.Host, f console.Followed) bool {
	server, _ := w.Console().Server(h)
	if !server.Running() {
		return false
	}
	_, isReady := server.Cache(f.Resource).Ready()
	_, isKnown := server.Cache(f.Resource).Behind(f.Version)
	return isReady && !isKnown
}

func (c *cardReader) readServers() {
	w := c.trailing.World()
	for _, caller := range w.Callers()[len(w.Clients()):] {
		server, isPaused := w.Console().Server(caller.Host)
		ready, blocked := 0, false
		for _, r := range server.Cached() {
			if !server.Running() {
				break
			}
			_, isReady := server.Cache(r).Ready()
			ready += flag01(isReady)
			blocked = blocked || slices.ContainsFunc(server.Cache(r).Watchers(), func(x cache.Watcher) bool { return x.Blocked })
		}
		c.open(wire.Selection{Of: wire.SelectHost, Host: caller.Host}, "server", server.Running(), isPaused, ready, blocked)
	}
}
