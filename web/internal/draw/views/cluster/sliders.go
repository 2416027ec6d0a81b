package cluster

import (
	"cmp"
	"math"
	"slices"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Tuning is what the sliders show of the network and the disks.
type Tuning struct{ Delay, Fsync Setting }

// Setting is a median duration: without faults, and for the fastest and the slowest link or disk now.
type Setting struct{ Usual, Least, Most sim.Time }

func (s *Setting) include(t sim.Time) { s.Least, s.Most = min(cmp.Or(s.Least, t), t), max(s.Most, t) }

// stalled is the fsync time of a disk that does not finish any.
const stalled = sim.Hour

func (s Setting) text() string {
	switch {
	case s.Least != s.Most:
		return tr.T("varies")
	case s.Most == stalled:
		return tr.T("stalled")
	}
	return milliseconds(cmp.Or(s.Most, s.Usual))
}

// milliseconds writes a duration in ms, rounded down to two decimals.
func milliseconds(t sim.Time) string { return tr.Fraction(int64(t/10*10), 1000) + " ms" }

func tuning(w *world.World) *Tuning {
	t := &Tuning{Setting{Usual: readings.Median(w.Preset().Peer)}, Setting{Usual: readings.Median(w.Preset().Fsync)}}
	for i, m := range w.Members() {
		if d := m.Disk(); d.Stalled {
			t.Fsync.include(stalled)
		} else {
			t.Fsync.include(t.Fsync.Usual * sim.Time(max(d.Slow, 1)))
		}
		for k := range w.Members() {
			if k != i {
				t.Delay.include(cmp.Or(w.Network().Takes(sim.Member(i+1), sim.Member(k+1)), t.Delay.Usual))
			}
		}
	}
	return t
}

const slidersHeight = 52.0

// offerSliders places the sliders side by side in a box.
func (t *Tuning) offerSliders(c *picture.Canvas, box scene.Rect) {
	const minWidthForLongLabels = 560
	c.Sliders = []picture.Slider{loadSlider(c.Frame), t.delaySlider(), t.diskSlider()}
	gap, labels := 32.0, [...]string{tr.T("Writes per second"), tr.T("Network delay"), tr.T("Disk fsync")}
	if box.W < minWidthForLongLabels {
		gap, labels = 14, [...]string{tr.T("Writes/s"), tr.T("Delay"), tr.T("Disk")}
	}
	width := (box.W - 2*gap) / 3
	for i := range c.Sliders {
		c.Sliders[i].Label, c.Sliders[i].Box = labels[i], scene.Rect{X: box.X + float64(i)*(width+gap), Y: box.Y, W: width,
			H: box.H}
	}
}

func addStop(s *picture.Slider, reached bool, label string, commands ...string) {
	if reached {
		s.Current = len(s.Stops)
	}
	s.Stops = append(s.Stops, action.Control{Label: label, Action: inspect.Play(commands...)})
}

// loadSlider shows the total of all loads, and replaces them with one.
func loadSlider(f *wire.Frame) (s picture.Slider) {
	load := script.Load{Client: script.ClientName(min(2, len(f.Clients))), Update: "image"}
	var others []string
	const unlimited = math.MaxInt32 // stands for the rate of a load that sets none
	total := 0
	for i, l := range slices.DeleteFunc(slices.Clone(f.Loads), func(l wire.Load) bool { return l.Compacts }) {
		total += cmp.Or(l.PerSecond, unlimited)
		if i == 0 {
			load.Client, load.Update = script.Name(l.Client), l.Update
		} else {
			others = append(others, "load off --client "+l.Client)
		}
	}
	s.Value = tr.Grouped(int64(total))
	if total >= unlimited {
		s.Value = tr.T("max")
	}
	addStop(&s, true, "0", append(others, "load off --client "+string(load.Client))...)
	for _, load.PerSecond = range [...]int{1, 2, 5, 10, 100, 500, 1000, 5000} {
		addStop(&s, total >= load.PerSecond, tr.Grouped(int64(load.PerSecond)), append(others, load.String())...)
	}
	return s
}

func (t *Tuning) delaySlider() picture.Slider {
	s := picture.Slider{Value: t.Delay.text()}
	addStop(&s, true, milliseconds(t.Delay.Usual), "latency all default")
	for _, ms := range [...]sim.Time{1, 5, 20, 50, 100, 250, 500, 1000} {
		if delay := ms * sim.Millisecond; delay > t.Delay.Usual {
			addStop(&s, t.Delay.Most >= delay, milliseconds(delay), "latency all "+delay.String())
		}
	}
	return s
}

func (t *Tuning) diskSlider() picture.Slider {
	s := picture.Slider{Value: t.Fsync.text()}
	addStop(&s, true, milliseconds(t.Fsync.Usual), "disk all ok")
	for _, factor := range [...]int64{10, 20, 40, 100, 200, 400, 1000} {
		fsync := t.Fsync.Usual * sim.Time(factor)
		addStop(&s, t.Fsync.Most >= fsync, milliseconds(fsync), "disk all slow "+text.Decimal(factor))
	}
	return s
}
