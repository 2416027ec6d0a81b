package figure

import (
	"time"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/views/registry"
	"github.com/etcdscope/etcdscope/web/internal/views/viewdef"
	"github.com/etcdscope/etcdscope/web/pace"
	"github.com/etcdscope/etcdscope/web/view"
)

// A button's script runs to its end at once, exactly as it does in tests. The reader then sees a replay of it.

// playback is how time passes before the reader's eyes.
type playback struct {
	playing   bool  // time passes without end
	speed     int64 // simulated µs per second while playing; 0 is adaptive
	replaying bool
	replayed  pace.Replay
	player    pace.Player
}

// replay goes back to a turn, so that what has happened since can be shown.
func (f *Figure) replay(turn uint64) {
	if f.view == nil || turn == f.run.World().Turn() {
		return
	}
	f.draw(f.width()) // Makes room for the result.
	f.arrive(f.run.SeekTurn(turn, slice))
	f.replaying, f.replayed = true, pace.Replay{From: f.run.World().Now(), Most: registry.ReplayTime(f.view, f.options)}
}

// pass lets wall time pass, and computes until pause says so.
func (f *Figure) pass(elapsed time.Duration, pause func() bool) {
	elapsed = min(elapsed, 100*time.Millisecond) // A tab that has slept does not leap.
	f.player.Clock.Stretch = viewdef.Brisk
	if f.view != nil {
		f.player.Clock.Stretch = f.view.Pace
	}
	switch {
	case f.replaying:
		f.replaying = !f.replayed.Pass(&f.player, f.run, elapsed, pause)
	case !f.playing:
	case f.run.World().Broken() != nil || outOfMemory():
		f.playing = false
	case f.speed > 0:
		to := f.run.World().Now() + sim.Time(elapsed.Microseconds()*f.speed/1e6)
		for !f.run.Advance(to, slice) && !pause() && f.run.World().Broken() == nil {
		}
	default:
		f.player.Pass(f.run, elapsed, pause)
	}
}

func (p *playback) pace() view.Pace {
	switch {
	case p.playing && !p.replaying && p.speed > 0:
		return view.Pace{Rate: p.speed}
	case p.playing || p.replaying:
		return view.Pace{Rate: p.player.Rate(), Hops: p.player.Traces.Hops()}
	}
	return view.Pace{}
}
