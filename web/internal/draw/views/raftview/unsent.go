package raftview

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/wire"
)

// In RaftScope, a request followed by stopping the leader leaves the entry on the leader alone. Here that is too early
// while the request is on its way, and too late in the next instant, because etcd sends an entry as it appends it.

// Unsent says how far a write is that no follower has yet.
type Unsent uint8

// The stages.
const (
	NoWrite Unsent = iota
	OnItsWay
	Appended
)

func unsentWrite(w *world.World) Unsent {
	leader, waiting := w.Leader(), waitingPuts(w)
	if leader == nil || leader.Paused() || len(waiting) == 0 {
		return NoWrite
	}
	node := leader.Node()
	last, _ := node.EntryAt(node.LastIndex())
	if id, _, _ := readings.DecodeEntry(&last); !slices.Contains(waiting, id) {
		return OnItsWay
	}
	for _, m := range w.Members() {
		if m != leader && m.Up() && m.Node().LastIndex() == last.Index && m.Node().LastTerm() == last.Term {
			return NoWrite
		}
	}
	return Appended
}

// waitingPuts returns the IDs of the puts that have not been answered.
func waitingPuts(w *world.World) (ids []uint64) {
	for _, c := range w.Clients() {
		for _, op := range c.Open() {
			if _, isPut := op.Request.Call.(api.Put); isPut {
				ids = append(ids, op.Request.ID)
			}
		}
	}
	return ids
}

// crashControl is "Crash leader". During a write, it asks which of the two crashes is meant.
func (m *Model) crashControl(f *wire.Frame) action.Control {
	crash, leader := inspect.CrashLeader(f), inspect.Leader(f)
	if leader == nil || !m.Textbook || m.Unsent == NoWrite {
		return crash
	}

	var lines []string
	if m.Unsent == OnItsWay {
		lines = append(lines, untilAppended(leader))
	}
	crash.Action = action.Menu{Title: tr.T("A write is under way"), Momentary: true, Items: []action.Control{
		{Label: tr.T("Crash the leader before it sends the entry"), Action: crashUnsent(leader, lines...)},
		{Label: tr.T("Crash it right now"), Action: crash.Action},
	}}
	return crash
}

// CrashUnsent returns the action that sends a write, and leaves its entry on the leader alone.
func CrashUnsent(f *wire.Frame, leader *wire.Member) action.Action {
	return crashUnsent(leader, writeLine(f, leader.Name), untilAppended(leader))
}

func untilAppended(leader *wire.Member) string {
	return "run until " + leader.Name + ".last > " + decimal(leader.Last) + " within 5s"
}

// crashUnsent lets the entry reach the leader's disk. With the Raft preset, that takes far less time than a message.
func crashUnsent(leader *wire.Member, first ...string) action.Action {
	return inspect.Play(append(first, "run 100us", "crash "+leader.Name+" --drop")...)
}
