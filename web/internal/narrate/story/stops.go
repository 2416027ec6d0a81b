package story

import (
	"math"
	"slices"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/pace"
)

// Position is a moment of a run. Many turns can share an instant, and time also passes between turns.
type Position struct {
	At   sim.Time
	Turn uint64 // or Settled
}

// Settled is the Turn of a position after everything that happens at its instant.
const Settled = math.MaxUint64

// PositionOf returns the moment that a world shows.
func PositionOf(w *world.World) Position { return Position{At: w.Now(), Turn: w.Turn()} }

// Before reports whether a position comes before another.
func (p Position) Before(q Position) bool { return p.At < q.At || p.At == q.At && p.Turn < q.Turn }

// ReachedBy reports whether a world is at the position or beyond it.
func (p Position) ReachedBy(w *world.World) bool {
	if p.Turn == Settled && w.Now() == p.At {
		next, ok := w.NextTurn()
		return !ok || next > p.At
	}
	return !PositionOf(w).Before(p)
}

// Stop is where a clicker pauses to show a beat.
type Stop struct {
	Position
	Beat Beat
}

// textbookFsync is longer than any fsync of the Raft preset. The paper's servers store things at once, so a crash at a
// stop must not undo what the beat has just told.
const textbookFsync = sim.Millisecond / 10

// Stops returns a stop for each beat. Beats that end in the same turn share one.
//
// A stop comes a little after its beat, when the messages that the beat has caused are in flight. So the audience sees
// what comes next, and the lecturer can drop or hold it.
func (s *Story) Stops() (stops []Stop) {
	for i, b := range s.beats {
		stop := Stop{Position: b.Ended(), Beat: b}
		rest := b.caused.midway
		if s.detailed && b.topic.kind.writesToDisk() {
			rest = max(rest, stop.At+textbookFsync)
		}
		if i+1 < len(s.beats) {
			next := s.beats[i+1].Began()
			if next == stop.Position {
				continue
			}
			rest = min(rest, next.At-1)
		}
		if rest > stop.At {
			stop.Position = Position{At: rest, Turn: Settled}
		}
		stops = append(stops, stop)
	}
	return stops
}

// How many presses one step of a lesson may take, with its details and without them.
const (
	maxDetailedStops = 6
	maxStops         = 20
)

// StopsBetween returns the stops of a lesson's step, which begins after a turn and ends at a position. A long step
// leaves out details first, and then as many beats as it has to.
func (s *Story) StopsBetween(turn uint64, end Position) []Stop {
	stops := slices.DeleteFunc(s.Stops(), func(stop Stop) bool {
		return stop.Beat.Ended().Turn <= turn || !stop.Before(end) || stop.Beat.onlyAnnounces()
	})
	if len(stops) > maxDetailedStops {
		stops = slices.DeleteFunc(stops, func(stop Stop) bool { return stop.Beat.topic.kind.isDetail() })
	}
	if len(stops) > maxStops {
		stops = slices.Delete(stops, maxStops/2, len(stops)-maxStops/2)
	}
	return stops
}

// onlyAnnounces reports whether the beat is a command that changes nothing in the picture before the next beat.
func (b *Beat) onlyAnnounces() bool {
	switch b.first().Command.(type) {
	case script.Restart, script.Deliver, script.Kubectl, script.Shell, script.Call:
		return true
	}
	return false
}

// How far Upcoming looks. A minute covers the usual leases and every timeout of a client.
const (
	lookAhead      = 65 * sim.Second
	lookAheadTurns = 30_000
	turnsPerRead   = 32
	slowestLoad    = 3 * sim.Second // between two of its requests
)

// Upcoming returns the stop of the next beat after the moment that a run shows. It computes the future on a clone, if
// it has to. When no beat is coming, the subject is whatever goes on in the background, and told is false.
func (s *Story) Upcoming(r *run.Run) (stop Stop, told bool) {
	scout, ahead := r.Head().Clone(), s.Clone()
	turn := r.World().Turn()
	limit := scout.Now() + lookAhead
	if pending := scout.Tape()[len(scout.Commanded()):]; len(pending) > 0 {
		limit = pending[0].At + lookAhead
	}

	for turns := 0; turns < lookAheadTurns && !ahead.isCompleteAfter(turn); turns += turnsPerRead {
		ended := scout.Advance(limit, turnsPerRead) || scout.Broken() != nil
		ahead.Read(scout)
		if ended {
			break
		}
	}
	for _, stop := range ahead.Stops() {
		if stop.Beat.Ended().Turn > turn {
			return stop, true
		}
	}

	if len(scout.Commanded()) < len(scout.Tape()) {
		return waitUntil(scout.Now()), false
	}
	return background(r.World().Clone()), false
}

// isCompleteAfter reports whether the first stop after a turn is known, and no further record can move it.
func (s *Story) isCompleteAfter(turn uint64) bool {
	last := s.last()
	if last == nil || last.Ended().Turn <= turn {
		return false
	}
	next := slices.IndexFunc(s.beats, func(b Beat) bool { return b.Ended().Turn > turn })
	return s.beats[next].Ended().Before(last.Began()) || !s.isOpen(last, s.now)
}

// background returns a stop at the next response to a load, or else at the next heartbeat. It advances the world.
func background(w *world.World) Stop {
	stop := waitUntil(w.Now() + pace.ElectionTimeout(w))
	limit := w.Now() + slowestLoad
	for seq, ended := w.Journal().Next(), false; !ended; {
		ended = w.Advance(limit, 1) || w.Broken() != nil // Step would search a whole day of a lone member's silence.
		for ; seq < w.Journal().Next(); seq++ {
			switch r := w.Journal().At(seq); {
			case r.Kind == journal.AtClient && r.Client.Kind == client.Returned && r.Client.Operation.Request.Load != 0:
				return backgroundStop(backgroundRequest, r, r.At)
			case stop.Beat.topic.kind == timePassed && isHeartbeat(r):
				stop = backgroundStop(heartbeat, r, (r.At+r.Until)/2)
			}
		}
	}
	return stop
}

func isHeartbeat(r *journal.Record) bool {
	return r.Kind == journal.Sent && r.Until > r.At && r.Routine() && r.Packet.Raft().Type == raft.MsgHeartbeat
}

func waitUntil(at sim.Time) Stop { return backgroundStop(timePassed, &journal.Record{At: at}, at) }

func backgroundStop(what kind, r *journal.Record, at sim.Time) Stop {
	return Stop{
		Position: Position{At: at, Turn: Settled},
		Beat:     Beat{topic: topic{kind: what}, parts: []part{{Record: *r, subject: r.Where}}},
	}
}
