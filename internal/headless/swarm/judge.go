package swarm

import (
	"fmt"
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/check"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/fact"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// The failures that are no rule of Raft or of etcd.
const (
	recovery  = "recovery"  // all is repaired, but the cluster does not serve
	replay    = "replay"    // the same run went another way
	stores    = "stores"    // two members applied the same entries and hold different keys
	informers = "informers" // one knows something else than etcd
	alarm     = "alarm"     // CORRUPT was raised, but nothing had been made to differ
	panicked  = "panic"     // the simulator's own belief was wrong
)

// The write that shows that a cluster serves again.
const (
	aliveKey   = "swarm/alive"
	aliveValue = "yes"
)

// patience is how long a repaired cluster may take to elect, and to serve. With slow disks leaders lose their office
// several times first.
const patience = 3 * sim.Minute

// Judge replays a case, repairs everything and says what is wrong; nil if nothing is.
func Judge(c Case) (f *Failure) {
	w, err := world.New(c.Config, c.Tape())
	if err != nil {
		return &Failure{Rule: panicked, Text: err.Error()}
	}
	defer func() {
		if p := recover(); p != nil {
			f = &Failure{Rule: panicked, Text: fmt.Sprint(p)}
		}
		if f != nil {
			f.tape, f.end = w.Commanded(), w.Now()
		}
	}()
	w.Advance(c.End, 1<<40)
	if f := broken(w); f != nil {
		return f
	}
	if c.Panic != "" {
		return &Failure{Rule: panicked, Text: c.Panic}
	}
	defer func() {
		if f != nil {
			f.late = true
		}
	}()
	if c.Hash != 0 && w.Hash() != c.Hash {
		return &Failure{Rule: replay, Text: "replaying the commands led to a different state than the original run"}
	}
	if f := Recover(w); f != nil && (f.Rule != recovery || !w.Observer().Lost()) {
		return f
	}
	if f := falseAlarm(w, &c); f != nil {
		return f
	}
	if f := agree(w); f != nil {
		return f
	}
	if f := informs(w); f != nil {
		return f
	}
	if f := informed(w); f != nil {
		return f
	}
	switch r := w.Observer().Linearizable(w.Callers(), check.Budget{}); r.Verdict {
	case check.Violated:
		return &Failure{Rule: rule.Linearizable.String(), Text: r.Violation.Text}
	default:
		return nil // check.Unknown counts as right: nothing has been found
	}
}

func broken(w *world.World) *Failure {
	if b := w.Broken(); b != nil {
		return &Failure{Rule: b.Rule.String(), Text: b.Text}
	}
	return nil
}

// Recover repairs everything, and wants a leader and a write that is acknowledged.
func Recover(w *world.World) *Failure {
	repair(w)
	end := w.Now() + patience
	readdress(w, end)
	for w.Leader() == nil && w.Broken() == nil && w.Now() < end {
		rouse(w, w.Now() > end-patience/2)
		w.Advance(w.Now()+w.Preset().Tick, 1<<40)
	}
	if w.Leader() == nil && w.Broken() == nil {
		return &Failure{Rule: recovery,
			Text: fmt.Sprintf("no leader was elected within %v after all faults were repaired", patience)}
	}
	for end = w.Now() + patience; w.Broken() == nil && w.Now() < end; rouse(w, false) {
		readdress(w, end) // a change of address may have waited for a leader
		makeRoom(w)
		disarm(w)
		if err := w.Do(script.Call{Call: api.Put{Key: aliveKey, Value: aliveValue}, Flags: throughVoter(w)}); err != nil {
			return &Failure{Rule: recovery, Text: err.Error()}
		}
		if settled(w) == client.Acknowledged {
			return broken(w)
		}
	}
	if f := broken(w); f != nil {
		return f
	}
	return &Failure{Rule: recovery,
		Text: fmt.Sprintf("no write succeeded within %v after a leader was elected", patience)}
}

// throughVoter names the leader to the first client if all members that the client knows are learners or gone: it would
// never learn of others.
func throughVoter(w *world.World) script.Flags {
	for _, e := range w.Clients()[0].Endpoints() {
		if m := w.Members()[e.Host.Number()-1]; m.Up() && voter(m, m.ID()) {
			return script.Flags{}
		}
	}
	leader, _ := fact.Of(w, script.Fact{Name: "leader"}) // none: the call is refused, as it would be anyway
	return script.Flags{Endpoint: script.Name(leader)}
}

// repair undoes every fault. A command that does not apply is not needed.
func repair(w *world.World) {
	for i := range w.Clients() {
		_ = w.Do(script.Resume{Member: script.ClientName(i + 1)})
		_ = w.Do(script.Load{Client: script.ClientName(i + 1)})
		_ = w.Do(script.CompactorStop{Client: script.ClientName(i + 1)})
	}
	_ = w.Do(script.Heal{})
	for i := range w.Members() {
		n := script.MemberName(i + 1)
		for _, c := range []script.Command{
			script.Disk{Member: n, State: script.DiskOK}, script.Drift{Member: n}, script.Resume{Member: n},
		} {
			_ = w.Do(c)
		}
	}
	for _, f := range w.InFlight() {
		if f.Due < 0 {
			_ = w.Do(script.Deliver{Message: f.ID})
		}
	}
	for i := range w.Members() {
		if shunned(w, script.MemberName(i+1)) {
			stopCorrupted(w, i)
		}
	}
	stop(w, func(m *etcd.Member) bool { return m.History() != newest(w) }) // clients would ask it in vain
	disarm(w)
	rouse(w, false)
}

// disarm clears the alarms that any voter knows of: with one in force nothing could be written, and learners refuse the
// call.
func disarm(w *world.World) {
	for i, m := range w.Members() {
		if m.Up() && len(m.Alarms()) > 0 && voter(m, m.ID()) {
			_ = w.Do(script.Call{Call: api.Alarm{Action: api.AlarmDeactivate},
				Flags: script.Flags{Endpoint: script.MemberName(i + 1)}})
			return
		}
	}
}

// rouse starts every member that is down. One whose addition was still waiting when all was repaired becomes a member
// only later. A corrupted one waits for a leader, unless all are wanted: others may have what it holds, by a snapshot.
func rouse(w *world.World, all bool) {
	for i, m := range w.Members() {
		_, starting := w.Starting(sim.Member(i + 1))
		start := script.Restart{Member: script.MemberName(i + 1)}
		switch {
		case m.Up() || starting || w.Broken() != nil || !all && w.Leader() == nil && shunned(w, start.Member):
			continue
		case !awaited(w, i+1) && (m.Directory().Empty() || m.History() != newest(w)):
			continue
		case m.Directory().Empty():
			unask(w, i+1)
			start.State = script.Existing // a founder with an empty disk cannot found the cluster again
		}
		_ = w.Do(start)
	}
}

// shunned reports whether a member was corrupted and others would not start beside it, because they compare what they
// hold before they serve: it has to wait until they lead.
func shunned(w *world.World, n script.Name) bool {
	return w.Config().InitialCorruptCheck && slices.ContainsFunc(w.Commanded(), func(t world.Timed) bool {
		c, ok := t.Command.(script.Corrupt)
		return ok && c.Member == n
	})
}

// stopCorrupted stops a corrupted member, so that others can start. A leader keeps one that a quorum needs; without a
// leader one of the others becomes a cluster of its own.
func stopCorrupted(w *world.World, corrupted int) {
	m := w.Members()[corrupted]
	var sound []script.Name
	for _, id := range m.Conf().Voters {
		if n := script.MemberName(m.HostOf(id).Number()); !shunned(w, n) {
			sound = append(sound, n)
		}
	}
	needed := len(sound) > 0 && 2*len(sound) <= len(m.Conf().Voters)
	if needed && w.Leader() != nil {
		return
	}
	_ = w.Do(script.Crash{Member: script.MemberName(corrupted + 1)})
	if needed {
		_ = w.Do(script.Crash{Member: sound[0]})
		_ = w.Do(script.Restart{Member: sound[0], Force: true})
	}
}

// unask stops members that do not know one on a machine yet, and those of older clusters. Whoever joins asks the first
// that answers for the list of members, and would not start with theirs; if it is the voter that a quorum lacks they
// learn nothing until it does.
func unask(w *world.World, machine int) {
	stop(w, func(m *etcd.Member) bool {
		_, ok := m.Newest(machine)
		return !ok || m.History() != newest(w)
	})
}

// stop stops the running members that are meant.
func stop(w *world.World, meant func(*etcd.Member) bool) {
	for i, m := range w.Members() {
		if m.Up() && meant(m) {
			_ = w.Do(script.Crash{Member: script.MemberName(i + 1)})
		}
	}
}

// awaited reports whether a member of the newest cluster knows one on a machine. Where none does an empty directory
// stays so: whoever started from it would found another cluster. One of an older cluster would be started in vain, and
// give a list of members that are gone to whoever joins.
func awaited(w *world.World, machine int) bool {
	history := newest(w)
	for _, m := range w.Members() {
		if _, ok := m.Newest(machine); ok && m.History() == history {
			return true
		}
	}
	return false
}

// newest returns the history of the cluster that was founded last, of those that somebody still has.
func newest(w *world.World) (history uint32) {
	for _, m := range w.Members() {
		if !m.Directory().Empty() || m.Up() {
			history = max(history, m.History())
		}
	}
	return history
}

// readdress corrects the address of the first member in the cluster's list, in case that it was changed. It asks the
// leader, since the member that nobody finds would wait for one in vain.
func readdress(w *world.World, end sim.Time) {
	for w.Broken() == nil && w.Now() < end && !found(w) {
		w.Advance(w.Now()+w.Preset().Tick, 1<<40)
		leader, ok := fact.Of(w, script.Fact{Name: "leader"})
		if !ok {
			continue
		}
		c := script.Call{Call: api.MemberUpdate{Member: 1, PeerURL: etcd.PeerURL(sim.Member(1))},
			Flags: script.Flags{Endpoint: script.Name(leader)}}
		if w.Do(c) != nil {
			return
		}
		settled(w)
		w.Advance(w.Now()+10*w.Preset().Tick, 1<<40)
	}
}

// found reports whether every member knows the address of the first.
func found(w *world.World) bool {
	for _, m := range w.Members() {
		if m.Up() && m.Knows(1) && m.HostOf(1) != sim.Member(1) {
			return false
		}
	}
	return true
}

// settled waits until the request made last has an outcome, and returns it. Others may wait for ever: etcdctl sets some
// no deadline, and their endpoint may be a member that is gone for good.
func settled(w *world.World) client.Outcome {
	last := w.Requests()
	h := w.Observer().History()
	for seen := h.First(); w.Broken() == nil; w.Advance(w.Now()+w.Preset().Tick, 1<<40) {
		for seen = max(seen, h.First()); seen < h.Len(); seen++ {
			if op := h.At(seen); op.Request.ID == last {
				return op.Outcome
			}
		}
	}
	return client.Indeterminate
}

// informs wants every watch to have received everything after a while. That is more than etcd guarantees in words, but
// once all faults are repaired nothing can keep its events from coming.
func informs(w *world.World) *Failure {
	owed := func() *check.Violation { return w.Observer().Owed(w.Members(), w.Clients()) }
	for end := w.Now() + patience; owed() != nil && w.Broken() == nil; w.Advance(w.Now()+sim.Second, 1<<40) {
		if w.Now() >= end {
			owed := owed()
			return &Failure{Rule: owed.Rule.String(), Text: owed.Text}
		}
	}
	return broken(w)
}

// falseAlarm wants no alarm of a cluster in which no command has made a database differ.
func falseAlarm(w *world.World, c *Case) *Failure {
	if w.Observer().Lost() || slices.ContainsFunc(c.Steps, mayAccuse) || slices.ContainsFunc(w.Members(), emptied) {
		return nil
	}
	for j, r := w.Journal(), w.Journal().First(); r < j.Next(); r++ {
		if e := &j.At(r).Member; j.At(r).Kind == journal.AtMember && e.Kind == etcd.AlarmRaised &&
			e.Alarm == api.AlarmCorrupt {
			return &Failure{Rule: alarm, Text: "a member was reported as corrupt, but no corruption was injected"}
		}
	}
	return nil
}

// mayAccuse reports whether etcd's checks may raise CORRUPT after a command: it makes a database differ, or it is a
// compaction to revision 0, whose hash is remembered under the number by which the checks ask for the current one. A
// member that was started since does not remember it, and is taken for corrupt.
func mayAccuse(s Step) bool {
	switch c := s.Command.(type) {
	case script.Corrupt:
		return true
	case script.Call:
		compaction, ok := c.Call.(api.Compaction)
		return ok && compaction.Revision == 0
	}
	return false
}

// emptied reports whether no key was alive at the revision that a member was last compacted to. While such a compaction
// goes on, the rows that it has still to drop count in etcd's hash (mvcc.Store.HashKV), so that a check that begins
// before its end and ends after it takes the member for corrupt.
func emptied(m *etcd.Member) bool {
	if !m.Up() || m.Store().CompactRevision() <= 0 {
		return false
	}
	for range m.Store().All("", "\x00", m.Store().CompactRevision()) {
		return false
	}
	return true
}

// agree compares the stores of members that have applied the same entries, as far as they are judged.
func agree(w *world.World) *Failure {
	w.Advance(w.Now()+20*w.Preset().Tick, 1<<40)
	members := w.Members()
	for i, a := range members {
		for j, b := range members[:i] {
			if !w.Observer().Judged(sim.Member(i+1), a) || !w.Observer().Judged(sim.Member(j+1), b) {
				continue
			}
			if a.Up() && b.Up() && a.Applied() == b.Applied() && a.Store().Hash() != b.Store().Hash() {
				return &Failure{Rule: stores,
					Text: fmt.Sprintf("members %d and %d have both applied through entry %d, but have different keys",
						j+1, i+1, a.Applied())}
			}
		}
	}
	return broken(w)
}
