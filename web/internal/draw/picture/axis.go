package picture

import (
	"fmt"
	"math"
	"slices"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
)

// Axis maps the values from Low to High onto the positions from Start to End.
type Axis struct {
	Low, High  int64
	Start, End float64
}

// At returns the position of a value. Values outside the axis are at its ends.
func (a Axis) At(value int64) float64 {
	if a.High <= a.Low {
		return a.End
	}
	return a.Start + (a.End-a.Start)*float64(min(max(value, a.Low), a.High)-a.Low)/float64(a.High-a.Low)
}

// Ticks returns round values on the axis that are at least gap units apart.
func (a Axis) Ticks(gap float64) []int64 { return a.multiples(RoundUp(a.least(gap))) }

// TimeTicks is Ticks for microseconds: above ten seconds it uses the steps of a clock.
func (a Axis) TimeTicks(gap float64) []int64 {
	const second = 1_000_000
	least := a.least(gap)
	if least <= 10*second {
		return a.Ticks(gap)
	}
	for _, seconds := range []int64{15, 30, 60, 120, 300, 600, 900, 1800} {
		if seconds*second >= least {
			return a.multiples(seconds * second)
		}
	}
	return a.multiples(RoundUp(least/(3600*second)+1) * 3600 * second)
}

func (a Axis) least(gap float64) int64 {
	return int64(math.Ceil(float64(a.High-a.Low) * gap / max(math.Abs(a.End-a.Start), 1)))
}

func (a Axis) multiples(step int64) (ticks []int64) {
	for v := (a.Low + step - 1) / step * step; v <= a.High; v += step {
		ticks = append(ticks, v)
	}
	return ticks
}

// RoundUp returns the smallest of 1, 2, 5, 10, 20, 50 and so on that is at least n.
func RoundUp(n int64) int64 {
	for power := int64(1); power < math.MaxInt64/10; power *= 10 {
		for _, digit := range [...]int64{1, 2, 5} {
			if digit*power >= n {
				return digit * power
			}
		}
	}
	return n
}

// Duration labels a tick on an axis of microseconds, without rounding it.
func Duration(micros int64) string {
	const millisecond, second, minute = 1000, 1_000_000, 60_000_000
	switch {
	case micros == 0:
		return "0"
	case micros < millisecond:
		return text.Decimal(micros) + " µs"
	case micros < second:
		return tr.Fraction(micros, millisecond) + " ms"
	case micros < 2*minute || micros%second != 0:
		return tr.Fraction(micros, second) + " s"
	case micros%minute == 0:
		return text.Decimal(micros/minute) + " min"
	}
	return text.Whole(micros)
}

// TickLabels writes the labels of ticks centered on their positions at height y. It leaves out any that would touch the
// one before or leave the picture.
func (c *Canvas) TickLabels(a Axis, y float64, ticks []int64, label func(int64) string) {
	free := 2.0
	for _, tick := range ticks {
		name := label(tick)
		if x, half := a.At(tick), Small.Width(name)/2; x-half >= free && x+half <= c.Size.W-2 {
			c.Write(x, y, name, Small.Centered())
			free = x + half + 6
		}
	}
}

// GridLines draws a vertical line at each tick.
func (c *Canvas) GridLines(a Axis, top, bottom float64, ticks []int64) {
	lines := make([][]scene.Point, len(ticks))
	for i, tick := range ticks {
		lines[i] = []scene.Point{{X: a.At(tick), Y: top}, {X: a.At(tick), Y: bottom}}
	}
	c.Lines(Paint{Stroke: Rule, Width: 1}, lines...)
}

// Plot draws the axes of a chart over time into a box, and returns them. The value axis runs from 0 to at least top.
func (c *Canvas) Plot(box scene.Rect, from, to, top int64, label func(int64) string) (x, y Axis) {
	y = Axis{High: max(top, 1), Start: box.Y + box.H - 22, End: box.Y + 8}
	step := RoundUp(y.least(min(max(box.H/7, 26), 48)))
	y.High = (y.High + step - 1) / step * step
	ticks, gutter := y.multiples(step), 0.0
	for _, tick := range ticks {
		gutter = max(gutter, Small.Width(label(tick))+8)
	}
	x = Axis{Low: from, High: max(to, from+1), Start: box.X + gutter, End: box.X + box.W}
	lines := make([][]scene.Point, len(ticks))
	for i, tick := range ticks {
		lines[i] = []scene.Point{{X: x.Start, Y: y.At(tick)}, {X: x.End, Y: y.At(tick)}}
		c.Write(x.Start-8, y.At(tick), label(tick), Small.Right())
	}
	c.Lines(Paint{Stroke: Rule, Width: 1}, lines...)
	clock := Duration
	if ticks := x.TimeTicks(64); x.High >= 120_000_000 && len(ticks) > 1 && (ticks[1]-ticks[0])%60_000_000 != 0 &&
		(ticks[1]-ticks[0])%1_000_000 == 0 { // one form for all: 1:30, 2:00, 2:30
		clock = func(at int64) string { return fmt.Sprintf("%d:%02d", at/60_000_000, at/1_000_000%60) }
	}
	c.TickLabels(x, y.Start+16, x.TimeTicks(64), clock)
	return x, y
}

// Sample is a value at an instant of the run.
type Sample struct {
	At, Value int64
	Gap       bool // nothing was measured between the sample before and this one
}

// Curve returns the polylines of a series, one for each stretch without a gap. A sample between two gaps becomes a
// short dash, because a line needs two points to be seen.
func Curve(samples []Sample, x, y Axis) (lines [][]scene.Point) {
	const halfDash = 0.5
	for i, s := range samples {
		if i == 0 || s.Gap {
			lines = append(lines, nil)
		}
		last := &lines[len(lines)-1]
		*last = append(*last, scene.Point{X: x.At(s.At), Y: y.At(s.Value)})
	}
	for i, line := range lines {
		if len(line) == 1 {
			lines[i] = []scene.Point{{X: line[0].X - halfDash, Y: line[0].Y}, {X: line[0].X + halfDash, Y: line[0].Y}}
		}
	}
	return lines
}

// Areas returns the outlines of the areas between some polylines and a floor.
func Areas(lines [][]scene.Point, floor float64) (areas [][]scene.Point) {
	for _, line := range lines {
		corners := []scene.Point{{X: line[len(line)-1].X, Y: floor}, {X: line[0].X, Y: floor}}
		areas = append(areas, slices.Concat(line, corners))
	}
	return areas
}
