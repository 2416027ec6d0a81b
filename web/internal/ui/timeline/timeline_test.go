package timeline

import (
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/mark"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/wire"
)

const oneSecond = 1_000_000

func TestTheScaleIsProportional(t *testing.T) {
	s := NewScale(&wire.Timeline{End: 12 * oneSecond}, Window{}, 1000)
	if one, eight := s.X(oneSecond), s.X(11*oneSecond)-s.X(3*oneSecond); math.Abs(eight-8*one) > 0.01 {
		t.Errorf("one second takes %.1f px and eight take %.1f", one, eight)
	}
	if back := s.At(s.X(5 * oneSecond)); math.Abs(float64(back-5*oneSecond)) > 1 {
		t.Errorf("5 s comes back as %d µs", back)
	}
	if s.X(12*oneSecond) >= 1000 {
		t.Error("no room is left for the run to go on")
	}
	if near := NewScale(&wire.Timeline{End: 12 * oneSecond}, s.Span(oneSecond, oneSecond),
		1000); near.X(2*oneSecond) < 999 {
		t.Errorf("zoomed to one second, it takes %.0f of 1000 px", near.X(2*oneSecond))
	}
}

func TestTickLabelsDoNotRepeat(t *testing.T) {
	label := regexp.MustCompile(`>([^<]+)</text>`)
	for end := int64(1000); end < 20_000*oneSecond; end *= 3 {
		whole := NewScale(&wire.Timeline{End: end}, Window{}, 900)
		for _, s := range []Scale{whole, NewScale(&wire.Timeline{End: end}, whole.Span(end/2, end/100), 900)} {
			seen := map[string]bool{}
			for _, m := range label.FindAllStringSubmatch(h.HTML(ticks(s)), -1) {
				if seen[m[1]] {
					t.Errorf("%+v repeats the label %s", s, m[1])
				}
				seen[m[1]] = true
			}
			if len(seen) < 2 {
				t.Errorf("%+v has %d labels", s, len(seen))
			}
		}
	}
}

func TestBranchesPartWhereTheLaterOneBegan(t *testing.T) {
	branches := []wire.Branch{{Forked: -1, End: oneSecond}, {Forked: 500, End: 2 * oneSecond}}
	if at := parted(branches, 0, 1); at != 500 {
		t.Errorf("the branches part at %d µs, want 500", at)
	}
}

func TestTheBandFollowsThePlayhead(t *testing.T) {
	line := &wire.Timeline{End: oneSecond, Spans: []wire.Span{{To: oneSecond, Term: 2, Leader: "n1"}}}
	s := NewScale(&wire.Timeline{End: line.End}, Window{}, 1000)
	bands := func() int { return strings.Count(h.HTML(Playhead(line, line.End, oneSecond, s)), "<rect") }
	before := bands()
	line.End += oneSecond / 10
	if after := bands(); after != before+1 {
		t.Errorf("%d rectangles before the run grew and %d after", before, after)
	}
}

func TestEventsDoNotBendTheScale(t *testing.T) {
	line := &wire.Timeline{End: 50 * oneSecond, Marks: []wire.Mark{{At: oneSecond}, {At: 40 * oneSecond}}}
	s := NewScale(line, Window{}, 600)
	for at := int64(0); at <= 60; at++ {
		if x := s.X(at * oneSecond); math.Abs(x-float64(10*at)) > 0.01 {
			t.Fatalf("%d s is at %.1f px", at, x)
		}
	}
}

var labels = regexp.MustCompile(`<text x="([\d.]+)"[^>]*>([^<]+)</text>`)

func TestLabelsSeldomChangeAsTimePasses(t *testing.T) {
	line := wire.Timeline{Marks: []wire.Mark{{At: oneSecond / 4, Kind: mark.Election, Label: "n1 elected"},
		{At: oneSecond, Kind: mark.Crash, Label: "n1 crashed"}}}
	changes, before := 0, ""
	for line.End = oneSecond; line.End <= 600*oneSecond; line.End += oneSecond / 2 {
		line.Outages = []wire.Outage{{From: oneSecond, To: line.End}}
		drawn := h.HTML(Draw(&wire.Frame{Timeline: line}, NewScale(&line, Window{}, 500)))
		if now := strings.Join(labels.FindAllString(drawn, -1), ""); now != before {
			changes++
			before = now
		}
	}
	if changes > 6 {
		t.Errorf("the labels were drawn in %d ways in ten minutes", changes)
	}
}

func TestTicksAreRoundAndDoNotOverlap(t *testing.T) {
	var shown []string
	for _, m := range labels.FindAllStringSubmatch(h.HTML(ticks(NewScale(&wire.Timeline{End: 11_567_000}, Window{},
		450))), -1) {
		shown = append(shown, m[2])
	}
	if got := strings.Join(shown, ", "); got != "0 s, 5 s, 10 s, 15 s, 20 s, 25 s, 30 s" {
		t.Errorf("the ticks are %s", got)
	}

	for end := int64(oneSecond); end < 200_000*oneSecond; end *= 2 {
		for width := 100.0; width < 1000; width += 30 {
			whole := NewScale(&wire.Timeline{End: end}, Window{}, width)
			for _, s := range []Scale{whole, NewScale(&wire.Timeline{End: end}, whole.Span(end/2, end/100), width)} {
				free := 0.0
				for _, m := range labels.FindAllStringSubmatch(h.HTML(ticks(s)), -1) {
					left, _ := strconv.ParseFloat(m[1], 64)
					if left < free {
						t.Fatalf("in %+v, %s overlaps the label before it", s, m[2])
					}
					free = left + labelFont.Width(m[2])
				}
			}
		}
	}
}

func TestSimultaneousEventsAndAlarmsAreNamed(t *testing.T) {
	line := wire.Timeline{End: 9 * oneSecond,
		Marks: []wire.Mark{{At: oneSecond, Kind: mark.Crash, Label: "n1 crashed"},
			{At: oneSecond, Kind: mark.Crash, Label: "n2 crashed"}},
		Outages: []wire.Outage{{From: 8 * oneSecond, To: 9 * oneSecond, Why: "NOSPACE alarm", Alarm: true}}}
	drawn := h.HTML(Draw(&wire.Frame{Timeline: line}, NewScale(&line, Window{}, 900)))
	for _, want := range []string{"n1 crashed, n2 crashed", "NOSPACE alarm", outageColor} {
		if !strings.Contains(drawn, want) {
			t.Errorf("%q is missing from %s", want, drawn)
		}
	}
}

func TestAFaultIsNamedInFullAndRequestsAreNot(t *testing.T) {
	line := &wire.Timeline{End: 10 * oneSecond, Marks: []wire.Mark{
		{At: 0, Kind: mark.Command, Text: "load 1/s", Label: "1/s"},
		{At: 5 * oneSecond, Kind: mark.Command, Text: "load 500/s", Label: "load of 500/s"},
		{At: 5 * oneSecond, Kind: mark.Command, Label: "write to a key with a very long name"},
		{At: 5 * oneSecond, Kind: mark.Fault, Label: "slow disk on n2"}}}
	for width := 130.0; width < 900; width += 10 {
		var drawn []string
		for _, m := range labels.FindAllStringSubmatch(h.HTML(marks(line.Marks, NewScale(line, Window{}, width))), -1) {
			drawn = append(drawn, m[2])
		}
		if !slices.Equal(drawn, []string{"slow disk on n2"}) {
			t.Errorf("at %v px: %s", width, drawn)
		}
	}
}

func TestAPartitionIsMarkedUntilItHeals(t *testing.T) {
	all := []wire.Mark{{At: oneSecond, Kind: mark.Split, Text: "split n1 | n2,n3"},
		{At: 2 * oneSecond, Kind: mark.Election}, {At: 4 * oneSecond, Kind: mark.Heal, Text: "heal"}}
	s := NewScale(&wire.Timeline{End: 9 * oneSecond}, Window{}, 900)
	for n, end := range map[int]float64{2: s.X(9 * oneSecond), 3: s.X(4 * oneSecond)} {
		if drawn := h.HTML(h.List(partitions(all[:n], 9*oneSecond, s))); !strings.Contains(drawn, "H"+h.Px(end)+`"`) {
			t.Errorf("the line does not end at %v: %s", end, drawn)
		}
	}
}
