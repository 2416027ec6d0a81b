// Package timeline is the row that moves through time: the playback buttons, the timeline and the speed.
package timeline

import (
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
)

const second = int64(sim.Second)

// Window is the stretch of a run that the timeline shows, in µs. The zero value shows the whole run.
type Window struct{ From, To int64 }

// Scale maps instants to positions. It is linear, so equal lengths are equal durations.
type Scale struct {
	Window
	Width float64 // in pixels
	whole int64   // the end of the window that shows everything
}

const (
	shortestWhole  = second / 4
	shortestWindow = second / 1000
)

// NewScale lays out a run that has been simulated up to end. The whole window grows in steps, so that the timeline
// doesn't shift in every frame.
func NewScale(end int64, shown Window, width float64) Scale {
	s := Scale{Window: shown, Width: width, whole: shortestWhole}
	for s.whole < end+end/20 {
		s.whole += s.whole / 2
	}
	if shown.To <= shown.From || shown.From >= s.whole {
		s.Window = Window{0, s.whole}
	}
	return s
}

// X returns the position of an instant. It may be outside the timeline.
func (s Scale) X(at int64) float64 { return float64(at-s.From) / float64(s.To-s.From) * s.Width }

// At returns the instant at a position.
func (s Scale) At(x float64) int64 { return s.From + int64(x/max(s.Width, 1)*float64(s.To-s.From)) }

// Shows reports whether an instant is in the window.
func (s Scale) Shows(at int64) bool { return s.From <= at && at <= s.To }

// Span returns the window of a length that starts as near to an instant as it can.
func (s Scale) Span(from, length int64) Window {
	if length = max(length, shortestWindow); length >= s.whole {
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
	least := s.At(pixels) - s.From
	for step := int64(100); step < 10*second; step *= 10 {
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
	return (least/(3600*second) + 1) * 3600 * second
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
	return whole + "." + text.Decimal(second + at%second)[1:1+digits] + unit
}
