// Package timeline is the row that moves through time: the playback buttons, the timeline and the speed.
package timeline

import (
	"math"
	"sort"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

const second = int64(sim.Second)

// Window is the stretch of a run that the timeline shows, in µs. The zero value shows the whole run.
type Window struct{ From, To int64 }

// Scale maps instants to positions. A zoomed scale is linear. That of the whole run is linear only from one event to
// the next, and shortens long waits.
type Scale struct {
	Window
	Width float64 // in pixels
	whole int64   // the end of the window that shows everything
	knots []knot  // from one end to the other
}

type knot struct {
	at int64
	x  float64
}

const (
	shortestWhole  = second / 4
	shortestWindow = second / 1000
)

// NewScale lays out a run as far as it has been simulated. The whole window grows in steps, so that the timeline
// doesn't shift in every frame.
func NewScale(t *wire.Timeline, shown Window, width float64) Scale {
	s := Scale{Window: shown, Width: width, knots: []knot{{}}}
	extend := func(to int64) {
		const brief = 200_000.0 // µs; shorter stretches are about proportional
		if last := s.knots[len(s.knots)-1]; to > last.at {
			s.knots = append(s.knots, knot{to, last.x + math.Log1p(float64(to-last.at)/brief)})
		}
	}
	for _, m := range events(t) {
		extend(m.At)
	}

	last := s.knots[len(s.knots)-1].at
	rest := max(shortestWhole, min(last, 2*second))
	for rest < (t.End-last)*21/20 { // This leaves at least 5% to spare.
		rest += rest / 2
	}
	s.whole = last + rest
	if shown.From < shown.To && shown.From < s.whole {
		s.knots = []knot{{shown.From, 0}, {shown.To, width}}
		return s
	}
	extend(s.whole)
	s.Window = Window{0, s.whole}
	for i := range s.knots {
		s.knots[i].x *= max(width, 1) / s.knots[len(s.knots)-1].x
	}
	return s
}

// stretch returns the first two neighboring knots of which the second is past something, or else the last two.
func (s Scale) stretch(past func(knot) bool) (a, b knot) {
	i := sort.Search(len(s.knots)-2, func(i int) bool { return past(s.knots[i+1]) })
	return s.knots[i], s.knots[i+1]
}

// X returns the position of an instant. It may be outside the timeline.
func (s Scale) X(at int64) float64 {
	a, b := s.stretch(func(k knot) bool { return k.at > at })
	return a.x + (b.x-a.x)*float64(at-a.at)/float64(b.at-a.at)
}

// At returns the instant at a position.
func (s Scale) At(x float64) int64 {
	a, b := s.stretch(func(k knot) bool { return k.x > x })
	return a.at + int64((x-a.x)/(b.x-a.x)*float64(b.at-a.at))
}

// Shows reports whether an instant is in the window.
func (s Scale) Shows(at int64) bool { return s.From <= at && at <= s.To }

// Span returns the window of a length that starts as near to an instant as it can.
func (s Scale) Span(from, length int64) Window {
	length = max(length, shortestWindow)
	if length >= s.whole {
		return Window{}
	}
	from = min(max(from, 0), s.whole-length)
	return Window{from, from + length}
}

// Zoom returns a window that is longer by a factor, with an instant at the same position.
func (s Scale) Zoom(factor float64, fixed int64) Window {
	return s.Span(fixed-int64(float64(fixed-s.From)*factor), int64(float64(s.To-s.From)*factor))
}

// Pan returns the window, moved by a share of its length.
func (s Scale) Pan(share float64) Window {
	return s.Span(s.From+int64(share*float64(s.To-s.From)), s.To-s.From)
}

// tickStep returns a round duration that takes at least a number of pixels.
func (s Scale) tickStep(pixels float64) int64 {
	const minStep, hour = 100, 3600 * second // µs
	least := s.At(pixels) - s.From
	for step := int64(minStep); step < 10*second; step *= 10 {
		for _, times := range [...]int64{1, 2, 5} {
			if step*times >= least {
				return step * times
			}
		}
	}
	for _, seconds := range [...]int64{10, 30, 60, 120, 300, 600, 1800} {
		if seconds*second >= least {
			return seconds * second
		}
	}
	return (least/hour + 1) * hour
}

// tickLabel writes an instant with just the digits that tell ticks of a step apart.
func tickLabel(at, step int64) string {
	whole := text.Decimal(at / second)
	unit := " s"
	if at >= 60*second {
		whole, unit = text.Whole(at-at%second), ""
	}
	digits := 0
	for precision := second; step%precision != 0; precision /= 10 {
		digits++
	}
	if digits == 0 || at == 0 {
		return whole + unit
	}
	return tr.Number(whole + "." + text.Decimal(second + at%second)[1:1+digits] + unit)
}
