package world

import (
	"path"
	"strings"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// How disk faults affect work that happens outside a member's main loop: starting the process, receiving a snapshot,
// and etcdutl. An event that waits for the disk keeps the remaining work in its conn field.

// The number of fsyncs that etcd 3.6 makes.
const (
	restartSyncs    = 10 // before Raft starts
	firstStartSyncs = 12 // the same with an empty data directory
	receiveSyncs    = 2  // a received snapshot: the file, then its directory
)

const noSpace = "no space left on device"

// awaitDisk schedules an event for the end of the next step of its remaining work, and returns that instant.
func (w *cluster) awaitDisk(e event, left sim.Time) sim.Time {
	wait, rest := w.member(e.host).Disk().Work(left)
	e.ok, e.conn = true, uint64(rest)
	w.queue.Push(w.now+wait, e)
	return w.now + wait
}

// startDue starts a process that has read its data directory, once its disk has done the fsyncs of a start.
func (w *cluster) startDue(e *event) {
	machine, m := w.machine(e.host), w.member(e.host)
	if machine.up != w.now {
		return // It crashed while it was starting.
	}
	left := sim.Time(e.conn)
	if !e.ok && m.Disk().Delays() {
		fsyncs := restartSyncs
		if m.Directory().Empty() {
			fsyncs = firstStartSyncs
		}
		left = m.Disk().Cost(w.now, fsyncs)
	}
	if left > 0 {
		machine.up = w.awaitDisk(*e, left)
		return
	}
	machine.up = 0
	w.boot(e.host)
}

// deferSnapshot reports whether a packet is a snapshot that Raft cannot have yet. etcd first saves the database that
// comes with it, and answers the sender only then.
func (w *cluster) deferSnapshot(p *journal.Packet) bool {
	m := w.member(p.To)
	if p.Database() == nil || !m.Disk().Full && !m.Disk().Delays() {
		return false
	}
	work := m.Disk().Cost(w.now, receiveSyncs)
	if rate := w.preset.DiskRate; rate > 0 {
		work += sim.Time(p.Database().Store.Size() / int64(rate))
	}
	w.savingSnapshot(&event{kind: evSaving, host: p.To, packet: p, wake: sim.Wake{Incarnation: m.Incarnation()},
		cause: w.cause, conn: uint64(work)})
	return true
}

// savingSnapshot goes on saving a received snapshot. If that fails, the sender is told and tries again later.
func (w *cluster) savingSnapshot(e *event) {
	w.cause = e.cause
	m := w.member(e.host)
	var failure msg.Text
	switch {
	case !m.Up() || m.Incarnation() != e.wake.Incarnation:
		failure = msg.New("%v is down", e.host)
	case m.Disk().Full:
		failure = msg.Raw("failed to save KV snapshot (" + noSpace + ")")
	case e.conn > 0:
		w.awaitDisk(*e, sim.Time(e.conn))
		return
	default:
		w.handle(e.packet)
		return
	}
	w.record(journal.Record{Kind: journal.Lost, Where: e.host, Packet: e.packet}.Because(failure))
	w.net.report(&w.state, e.packet, false)
}

// writeFailure returns the error with which writing a file of the database in a data directory fails, if it does.
func writeFailure(m *etcd.Member, dir, file string) string {
	if !m.Disk().Full {
		return ""
	}
	return "write " + path.Join(dir, "member", "snap", file) + ": " + noSpace
}

// refuseIfStalled refuses a command of etcdutl that would hang on a machine's disk: etcdutl takes no simulated time.
func (w *cluster) refuseIfStalled(h sim.Host) error {
	if !h.IsMember() || h.Number() > len(w.members) || !w.member(h).Disk().Stalled {
		return nil
	}
	return msg.Wrap(ErrCommand,
		msg.Raw(strings.TrimSpace(unsupported.Text("etcdutl hanging on the stalled disk of "+h.String(),
			"To let it finish, first run: disk "+h.String()+" ok"))))
}
