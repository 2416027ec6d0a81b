package world

import (
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Hash is a digest of all that decides how the run goes on: two worlds with the same hash go on alike. Left out is what
// is only looked at (records and operations that are kept, latencies, samples, what was printed) and what the judges
// know: it follows from what happened, which Journal.Hash is a digest of. The machines are in it by their own digests.
func (w *World) Hash() uint64 {
	h := rng.Fold(w.journal.Hash(), uint64(w.now), w.turn, w.cfg.Hash(), w.net.Hash(), w.queue.Hash(event.hash),
		uint64(w.pos+w.untaped), uint64(w.servers), w.net.packets, w.requests, rng.Bit(w.broken != nil))
	h = rng.Optional(h, rng.Name("rules"), uint64(w.off^w.cfg.Off))
	for i := range w.tape[w.pos:] {
		t := &w.tape[w.pos+i]
		h = rng.Fold(h, uint64(t.At), rng.Name(t.Command.String()))
	}
	for _, p := range w.net.held {
		h = rng.Fold(h, p.Hash())
	}
	for i := range w.net.stalls {
		h = w.net.stalls[i].fold(h)
	}
	for member, others := range w.net.rejectedBy {
		h = rng.Optional(h, uint64(member), uint64(others))
	}
	h = rng.Optional(h, rng.Name("redial"), uint64(w.net.redialAt))
	for _, drop := range w.net.clientFaults.drops {
		if drop.Client != "" {
			h = rng.Mix(h, rng.Name(drop.String()))
		}
	}
	for i := range w.machines {
		h = w.machines[i].fold(h)
	}
	if w.table != nil {
		h = w.table.Fold(h)
	}
	h = rng.Optional(h, rng.Name("pids"), uint64(w.pids))
	h = rng.Optional(h, rng.Name("compacting"), rng.Bit(w.compacting))
	for _, known := range w.standIns {
		h = rng.Mix(h, rng.Name(known.String()))
	}
	for _, until := range w.net.lines {
		h = rng.Fold(h, uint64(until))
	}
	h = w.paused.Fold(w.net.ports.Fold(h), event.hash)
	for i := range w.causes {
		h = w.causes[i].Fold(h)
	}
	h = sim.FoldAll(sim.FoldAll(h, w.members), w.clients)
	return w.observer.Fold(w.console.Fold(w.files.Fold(h)))
}

func (m *machine) fold(h uint64) uint64 {
	busy, nanos := m.processor.State()
	h = rng.Fold(h, uint64(m.up), busy, nanos, uint64(m.drift), rng.Name(m.dir), rng.Bit(m.joined),
		rng.Name(m.start.String()))
	if m.dirRemoved {
		h = rng.Mix(h, 1)
	}
	if m.process != nil {
		h = rng.Fold(h, rng.Name(string(m.process.options.Given)), uint64(m.process.pid))
	}
	h = rng.Optional(m.service.fold(h), rng.Name("kubelet"), rng.Bit(m.kubeletStopped))
	for i := range m.pods {
		h = m.pods[i].fold(h)
	}
	for _, since := range m.links {
		h = rng.Fold(h, uint64(since))
	}
	return h
}

func (e event) hash() uint64 {
	kind := uint64(e.kind)
	if e.kind == evConsole {
		kind = uint64(e.timer)
	}
	h := rng.Fold(kind, uint64(e.host), rng.Bit(e.ok), uint64(e.wake.At), uint64(e.wake.Kind), uint64(e.wake.Incarnation),
		uint64(e.stream), e.cause, e.conn)
	if e.packet != nil {
		h = rng.Fold(h, e.packet.Hash())
	}
	if s := e.signal; s != nil {
		h = rng.Fold(h, uint64(s.from), uint64(s.to), uint64(s.Kind), uint64(s.Client), s.Conn, uint64(s.Incarnation),
			uint64(s.waited))
		h = rng.Optional(h, 0, s.Request)
		h = rng.Optional(h, 1, rng.Bit(s.rejection != ""))
	}
	return h
}
