package view

import (
	"fmt"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/compare"
	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/wire"
)

// diagramText writes a diagram as plain text: what each member was, then what happened in order.
func diagramText(b *strings.Builder, d *wire.Diagram) {
	for i := range d.Lanes {
		l := &d.Lanes[i]
		fmt.Fprintf(b, "%s", l.Name)
		for _, s := range l.States {
			fmt.Fprintf(b, " | %s %s in term %d", text.Clock(s.From), s.Role, s.Term)
		}
		fmt.Fprintln(b)
	}
	on := map[bool]string{true: " <<"}
	for i := range d.Arrows {
		a := &d.Arrows[i]
		fmt.Fprintf(b, "%s %s > %s %s %s: %s%s\n", text.Clock(a.Sent), a.From, a.To, text.Clock(a.Due), a.Fate, a.Label,
			strings.Repeat(" +", a.More)+on[a.Chosen])
	}
	for i := range d.Signs {
		s := &d.Signs[i]
		fmt.Fprintf(b, "%s %s %s%s %s%s\n", text.Clock(s.At), s.Where, s.Glyph, s.Text, s.Title, on[s.Chosen])
	}
	if d.Only != "" {
		fmt.Fprintf(b, "only what led to: %s\n", d.Only)
	}
	fmt.Fprintf(b, "earlier %v, later %v\n", d.Earlier, d.Later)
}

// busy returns a run with a load, and how many messages its journal has.
func busy(b testing.TB, line string, until sim.Time) (*run.Run, int) {
	run, err := run.New(config.Default(), nil)
	if err != nil {
		b.Fatal(err)
	}
	run.Advance(sim.Second, 1<<20)
	load, err := script.Parse(line)
	if err == nil {
		err = run.Do(load)
	}
	if err != nil {
		b.Fatal(err)
	}
	run.Advance(until, 1<<22)
	sent := 0
	for j, seq := run.World().Journal(), run.World().Journal().First(); seq < j.Next(); seq++ {
		if r := j.At(seq); r != nil && begins(r) {
			sent++
		}
	}
	return run, sent
}

// TestTheDiagramGetsPastABatch goes back from part to part as a person scrolls, through instants at which hundreds of
// messages leave. Each message is counted in an arrow, and there are far fewer of those.
func TestTheDiagramGetsPastABatch(t *testing.T) {
	run, sent := busy(t, "load --clients 500", 1300*sim.Millisecond)
	messages, arrows, seen := 0, 0, int64(sim.Hour)
	for at, more := sim.Time(0), true; more; at = sim.Time(seen) {
		d := Diagram(run, Lens{Around: at})
		first := d.Arrows[0].Sent // of which it may have some only
		if more = d.Earlier; first >= seen {
			t.Fatalf("it does not get before %v", at)
		}
		for _, a := range d.Arrows {
			if a.Sent <= seen && (a.Sent > first || !more) {
				messages, arrows = messages+1+a.More, arrows+1
			}
		}
		seen = first
	}
	if messages != sent || arrows > sent/2 {
		t.Errorf("%d arrows stand for %d messages, and %d were sent", arrows, messages, sent)
	}
}

// BenchmarkDiagram is the diagram in the middle of a run with more than 10,000 messages.
func BenchmarkDiagram(b *testing.B) {
	run, sent := busy(b, "load 500/s", 4*sim.Second)
	for b.Loop() {
		Diagram(run, Lens{Around: 3 * sim.Second})
	}
	b.ReportMetric(float64(sent), "messages")
}

// TestDiagramsOfAMemberThatIsAddedLater: it has a lane before it is there, on the page and in a comparison.
func TestDiagramsOfAMemberThatIsAddedLater(t *testing.T) {
	base := compare.Variant{Config: config.Default()}
	added, _ := base.With("at 6s member add n4")
	added, _ = added.With("at 7s restart n4")
	c, err := compare.New(added.Settled(), base, added)
	if err != nil {
		t.Fatal(err)
	}
	for !c.Step() {
	}
	v := Compared(c, -1) // it takes the runs back to where they part
	if v.Parts != 6e6 || v.Sides[0].First != "" || !strings.Contains(v.Sides[1].First, "member add") {
		t.Errorf("they part at %d: %+v", v.Parts, v.Sides)
	}
	for _, d := range []*wire.Diagram{&v.Diagrams[1], Diagram(c.Sides[1].Run, Lens{})} {
		if last := d.Lanes[len(d.Lanes)-1]; last.Name != "n4" || len(last.States) == 0 {
			t.Errorf("the last lane is %+v", last)
		}
	}
}
