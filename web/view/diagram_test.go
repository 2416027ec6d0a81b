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
			on[a.Chosen])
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

// BenchmarkDiagram is the diagram in the middle of a run with more than 10,000 messages.
func BenchmarkDiagram(b *testing.B) {
	run, err := run.New(config.Default(), nil)
	if err != nil {
		b.Fatal(err)
	}
	run.Advance(sim.Second, 1<<20)
	load, err := script.Parse("load 500/s")
	if err == nil {
		err = run.Do(load)
	}
	if err != nil {
		b.Fatal(err)
	}
	run.Advance(4*sim.Second, 1<<22)
	sent := 0
	for j, seq := run.World().Journal(), run.World().Journal().First(); seq < j.Next(); seq++ {
		if r := j.At(seq); r != nil && begins(r) {
			sent++
		}
	}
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
