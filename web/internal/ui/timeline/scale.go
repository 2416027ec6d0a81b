// Package timeline is the row that moves through time: the playback buttons, the timeline and the speed.
package timeline

import (
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

const second = int64(sim.Second)

// Window is the stretch of a run that the timeline shows, in µs. The zero value shows the whole run.
type Window struct{ From, To int64 }

// Scale maps instants to positions, in proportion to time.
type Scale struct {
	Window
	Width float64 // in pixels
	whole int64   // the end of the window that shows everything
}

const shortestWindow = second / 1000

// wholeLengths are the lengths of the window that shows everything, in seconds. They are far apart, because everything
// on the timeline moves when the run outgrows one.
var wholeLengths = [...]int64{2, 10, 30, 60, 180, 600, 1800, 3600}

// wholeLength returns the first length that has room for a run. Beyond the table, the lengths double.
func wholeLength(end int64) int64 {
	var length int64
	for _, seconds := range wholeLengths {
		length = seconds * second
		if length >= end {
			return length
		}
	}
	for length < end {
		length *= 2
	}
	return length
}

// NewScale lays out a run as far as it has been simulated.
func NewScale(t *wire.Timeline, shown Window, width float64) Scale {
	s := Scale{Window: shown, Width: width, whole: wholeLength(t.End)}
	if shown.From >= shown.To || shown.From >= s.whole {
		s.Window = Window{0, s.whole}
	}
	return s
}

// X returns the position of an instant. It may be outside the timeline.
func (s Scale) X(at int64) float64 { return s.Width * float64(at-s.From) / float64(s.To-s.From) }

// At returns the instant at a position.
func (s Scale) At(x float64) int64 { return s.From + int64(x/max(s.Width, 1)*float64(s.To-s.From)) }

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
	for _, seconds := range [...]int64{10, 15, 30, 60, 120, 300, 600, 1800} {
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
