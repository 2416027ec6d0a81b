package engine

import (
	"cmp"
	"runtime"
	"runtime/debug"
	"time"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// A run grows, and a tab that has no memory left dies. So the engine looks how much there is, drops what is kept only
// to be looked at (Run.Thin), and when that is not enough lets no more time pass. What memory there is decides
// how far a run gets and how long it takes to go back, never what happens in it.

// memory is what the engine knows of its own.
type memory struct {
	read      func() usage
	gc        func()
	device    int64     // the default budget on this device; 0: config.DefaultMemory
	collected uint64    // what was on the heap after the last collection
	look      time.Time // when it is next looked at
	seeking   bool      // the runtime has been given room for the garbage of seeks
	thinning  bool      // the last look found too much, and dropped something
	full      string    // why no more time passes; "": it may
}

// usage is how the memory of the process is used, in bytes. What a browser has given it never gives back, so whether it
// has to ask for more is what counts: not before used has grown to what it has.
type usage struct {
	taken uint64 // from the system
	used  uint64 // of that, in use, with garbage and what lies between objects
	heap  uint64 // objects, garbage included
	live  uint64 // the same with what the runtime needs for itself: behind a collection, what cannot be had back
	goal  uint64 // heap at which the runtime collects next
}

// How often memory is looked at, and of the budget, in sixteenths: from when on the runtime collects of itself whatever
// it costs, from when on garbage is collected here, down to what is dropped, and beyond what the run pauses if nothing
// is left to drop.
const (
	lookInterval = 100 * time.Millisecond
	limitAt      = 15
	collectAbove = 14
	dropAbove    = 10
	pauseAbove   = 12
	worthwhile   = 1 // so much new on the heap is worth another collection
)

// restBytes is how much the heap grows, at least, between two rests that collect: less is not worth a pause.
const restBytes = 64 << 20

func readUsage() usage {
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	u := usage{taken: m.Sys, used: m.Sys - m.HeapIdle, heap: m.HeapAlloc, live: m.Sys - m.HeapSys + m.HeapAlloc,
		goal: m.NextGC}
	if runtime.GOARCH != "wasm" {
		u.taken -= m.HeapReleased
	}
	return u
}

// Rest uses a moment in which nobody asks for anything to collect garbage: a collection that falls into a seek makes it
// slow. After a long run the heap is large, and each collection takes longer; so the larger it is the more garbage is
// waited for.
func (e *Engine) Rest() {
	m := &e.memory
	if m.read().heap >= m.collected+max(restBytes, m.collected/4) {
		m.collect()
	}
}

// collect returns what is left.
func (m *memory) collect() usage {
	m.gc()
	u := m.read()
	m.collected = u.heap
	return u
}

// budget is how much memory the run may take, in bytes.
func (e *Engine) budget() uint64 {
	cfg := e.run.Config()
	cfg.Memory = cmp.Or(cfg.Memory, e.memory.device)
	return uint64(cfg.MemoryBudget())
}

// shortOfMemory reports whether work beside the user's run has to stop, so that the run keeps its history.
func (e *Engine) shortOfMemory() bool {
	return e.memory.read().live > e.budget()*3/4 && e.memory.collect().live > e.budget()/2
}

// How much garbage the runtime lets come up before it collects, in percent of what is alive. What a tab has taken once
// it keeps, so garbage counts as much as history does, and a large heap has little of it; that costs some speed under
// load. Of a small heap garbage is no matter, but collecting it often costs a third of the time.
const (
	garbageLeast = 20
	garbageMost  = 400
	garbageRoom  = 64 << 20 // bytes of garbage up to which there may be more than the least
)

// firstScreenGarbage is the percentage for the example run, which computes little and may be left open all day.
const firstScreenGarbage = 30

// seekRoom is how much garbage may come up while somebody goes back and forth in the past, in sixteenths of the budget:
// that of about two hundred seeks. One that waits for a collection is ten times slower than others; it can wait until
// nobody asks for anything (Rest).
const seekRoom = 5

// garbage is the percentage that was last set (debug.SetGCPercent). It has one for all engines.
var garbage = 100

func setGarbage(percent int) {
	if percent != garbage { // to change it stops the runtime
		garbage = percent
		debug.SetGCPercent(percent)
	}
}

// garbagePercent returns it for a heap in which so many bytes are alive, while time passes.
func garbagePercent(alive uint64) int {
	percent := garbageMost
	for percent > garbageLeast && alive*uint64(percent)/100 > garbageRoom {
		percent = max(percent/2, garbageLeast)
	}
	return percent
}

// limit lets the runtime collect before it asks for more than the budget, in seeks, too, and in all else that happens
// between two looks.
func (e *Engine) limit() {
	debug.SetMemoryLimit(int64(e.budget() / 16 * limitAt))
	e.memory.seeking = false
	setGarbage(garbageMost)
}

// alive returns what was alive at the runtime's last collection, computed from its goal.
func (u *usage) alive() uint64 { return u.goal * 100 / uint64(100+garbage) }

// adapt sets the percentage for time that passes.
func (m *memory) adapt(u usage, firstScreen bool) {
	m.seeking = false
	percent := garbagePercent(u.alive())
	if firstScreen {
		percent = min(percent, firstScreenGarbage)
	}
	setGarbage(percent)
}

// makeRoom sets it for seeks, in a run that has so many bytes.
func (m *memory) makeRoom(budget uint64) {
	if !m.seeking {
		m.seeking = true
		u := m.read()
		setGarbage(int(min(budget/16*seekRoom*100/max(u.alive(), 1), garbageMost)))
	}
}

// hasMemory reports whether time may pass. If memory is short it drops something, one step at a time, so that the page
// has its answers meanwhile.
func (e *Engine) hasMemory() bool {
	m := &e.memory
	if !m.thinning && m.full == "" && e.now().Before(m.look) {
		return true
	}
	m.look = e.now().Add(lookInterval)
	part, u := e.budget()/16, m.read()
	m.adapt(u, e.isExample())
	m.collected = min(m.collected, u.heap) // the runtime has collected meanwhile
	if !m.thinning && m.full == "" && (u.used < collectAbove*part || u.heap < m.collected+worthwhile*part) {
		return true
	}
	u = m.collect()
	switch {
	case u.live <= dropAbove*part:
		m.thinning, m.full = false, ""
	case e.play.ThinMoves() || e.run.Thin():
		m.thinning = true
	default:
		m.thinning = false
		if m.full = ""; u.live > pauseAbove*part {
			e.runFull(u)
		}
	}
	e.dirty = true
	return !m.thinning && m.full == ""
}

// runFull pauses the run.
func (e *Engine) runFull(u usage) {
	m := &e.memory
	m.full = tr.T("paused: the run is using %d MB of its %d MB limit", u.live>>20, e.budget()>>20)
	e.play.Playing, e.play.Job = false, nil
	e.say(wire.LineErr, "The run is paused because it is using %d MB of its %d MB memory limit. Nothing is lost: you "+
		"can still rewind it or share it. To go further, start a new run with a higher memory limit, such as %s.",
		u.live>>20, e.budget()>>20, config.Size(2*int64(e.budget())))
}
