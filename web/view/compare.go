package view

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/compare"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/cmdtext"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

const (
	comparedMessages = 80     // of a diagram, about
	comparedTurns    = 10_000 // that are taken to find them: the journal keeps the records of so many
	momentsMost      = 40     // of a side that are offered
	alikeWithin      = 20     // figures that differ by less than one part in so many are neither better nor worse
)

// Compared shows a comparison that has come to its end, with diagrams from an instant on; below 0: from where the runs
// part. It moves the runs.
func Compared(c *compare.Comparison, at sim.Time) *wire.Compared {
	v := &wire.Compared{Percent: 100, Parts: -1, Figures: comparedFigures(c),
		Note: tr.T("Measured over %s with the same seed. Small differences may be random.", tr.Span(c.Until))}
	if slices.ContainsFunc(c.Sides, func(s *compare.Side) bool { return unanswered(s) > 0 }) {
		v.Note += " " + tr.T("Latency counts only the requests that succeeded.")
	}
	v.Note += " " + tr.T("The time without a leader includes startup.")
	if c.Cut {
		v.Note += " " + tr.T("A longer comparison would take too much time or memory.")
	}
	if len(c.Sides[0].Tape) > 0 && firstLeader(c.Sides[0]) != firstLeader(c.Sides[1]) {
		v.Note += " " +
			tr.T("The runs elect different leaders, so a fault may hit the leader in one and a follower in the other.")
	}
	for _, s := range c.Sides {
		v.Sides = append(v.Sides, wire.ComparedSide{Name: tr.Of(s.Title())})
	}
	parts, differs := c.Differs()
	if at < 0 {
		// Another setting makes a difference from the start on; what the person did is of more interest.
		tape := c.Sides[0].Tape
		i := slices.IndexFunc(tape, func(t world.Timed) bool { return t.At > 0 })
		if at = parts; i >= 0 && c.Sides[0].Config != c.Sides[1].Config {
			at = min(max(at, tape[i].At), c.Until)
		}
	}
	v.At, v.Moments = int64(at), moments(c)
	to := c.Until
	for i, side := range [...]int{0, len(c.Sides) - 1} {
		if r := c.Parted[i]; differs && r != nil && r.At == parts {
			if v.Parts = int64(parts); at == parts {
				v.Sides[side].First = recordTitle(r)
			}
		}
		d, end := diagramFrom(c.Sides[side].Run, at, c.Until)
		v.Diagrams, to = append(v.Diagrams, *d), min(to, end)
	}
	for i := range v.Diagrams {
		d := &v.Diagrams[i]
		d.Arrows = slices.DeleteFunc(d.Arrows, func(a wire.Arrow) bool { return a.Sent > int64(to) })
		d.Signs = slices.DeleteFunc(d.Signs, func(s wire.Sign) bool { return s.At > int64(to) })
	}
	if to < c.Until {
		v.Next = int64(to) + 1
	}
	return v
}

func firstLeader(s *compare.Side) sim.Host {
	w := s.Run.Head()
	for _, span := range w.Observer().Timeline().Spans(w.Now()) {
		if span.Leader != 0 {
			return span.Leader
		}
	}
	return 0
}

// diagramFrom returns a diagram that begins at an instant, and up to which instant it has everything.
func diagramFrom(r *run.Run, at, until sim.Time) (*wire.Diagram, sim.Time) {
	for there := r.Seek(max(at-1, 0), 0); !there; {
		there = r.Continue(comparedTurns)
	}
	w := r.World().Clone()
	d, seq := newDiagram(w, w.Journal()), w.Journal().Next()
	d.states(seq)
	d.assume(w)
	for turns, end := 0, false; !end && w.Broken() == nil; turns++ {
		if turns == comparedTurns || len(d.Arrows) >= comparedMessages {
			until = w.Now()
		}
		end = w.Advance(until, 1)
		for d.addMembers(w); seq < w.Journal().Next(); seq++ {
			if record := w.Journal().At(seq); record != nil && !routine(record) {
				d.take(record)
			}
		}
	}
	d.order()
	d.bundle()
	return d.Diagram, until
}

// moments are the marks of the first side and the last, and where they part.
func moments(c *compare.Comparison) (list []wire.Choice) {
	names := map[sim.Time]string{0: tr.T("start")}
	for _, w := range [...]*world.World{c.Sides[len(c.Sides)-1].Run.Head(), c.Sides[0].Run.Head()} {
		marks := w.Observer().Timeline().Marks()
		for i := range min(marks.Len(), momentsMost) {
			names[marks.Ref(i).At] = cmdtext.GuardData(markText(marks.Ref(i)))
		}
	}
	if at, differs := c.Differs(); differs {
		names[at] = tr.T("first difference")
	}
	var all []sim.Time
	for at := range names {
		all = append(all, at)
	}
	sort.SliceStable(all, func(i, k int) bool { return all[i] < all[k] })
	for _, at := range all {
		list = append(list, wire.Choice{Value: text.Decimal(int64(at)), Text: tr.Clock(at) + " · " + names[at]})
	}
	return list
}

func comparedFigures(c *compare.Comparison) []wire.ComparedFigure {
	first := c.Sides[0].Figures()
	rows := make([]wire.ComparedFigure, len(first))
	for _, s := range c.Sides {
		// A run that broke a rule is shorter: only that, the last figure, is better or worse.
		whole := s.Run.Head().Broken() == nil && c.Sides[0].Run.Head().Broken() == nil
		for i, f := range s.Figures() {
			cell := wire.Pill{Value: figureText(f)}
			if less, more := min(f.Value, first[i].Value), max(f.Value, first[i].Value); more-less > more/alikeWithin &&
				(!f.Span || less > 0) && (whole || i == len(first)-1) &&
				(!strings.HasSuffix(f.Name, " latency") || unanswered(s) == unanswered(c.Sides[0])) {
				if cell.Tone = wire.Bad; cmp.Compare(f.Value, first[i].Value) == f.Better {
					cell.Tone = wire.Good
				}
			}
			rows[i].Name, rows[i].Values = tr.Lookup(f.Name), append(rows[i].Values, cell)
		}
	}
	return rows
}

// unanswered counts the requests that a run's latencies leave out. Runs that differ in it can't be ranked by latency,
// because a timeout would look better than a slow answer.
func unanswered(s *compare.Side) int {
	w := s.Run.Head()
	outcomes := w.Observer().Outcomes()
	n := int(outcomes[client.Failed] + outcomes[client.Indeterminate])
	for _, c := range w.Clients() {
		for _, op := range c.Open() {
			if w.Now()-op.Call > sim.Second {
				n++
			}
		}
	}
	return n
}

func figureText(f compare.Figure) string {
	switch {
	case !f.Span:
		return tr.Grouped(f.Value)
	case f.Value == 0:
		return "–"
	}
	return tr.Span(f.Value)
}

// omissionsMost is how many of a run's commands are offered to be left out, the newest.
const omissionsMost = 30

// Omissions are the changes that leave out one command of a run.
func Omissions(r *run.Run) (list []wire.Choice) {
	tape, _ := r.Tape()
	for i := max(len(tape)-omissionsMost, 0); i < len(tape); i++ {
		if _, isRequest := tape[i].Command.(script.RPC); isRequest {
			continue
		}
		list = append(list, wire.Choice{Value: "without " + text.Decimal(int64(i+1)),
			Text: tr.Clock(tape[i].At) + " · " + tr.T("without %v", tr.Clip(cmdtext.OneLine(tape[i].Command), 60))})
	}
	return list
}
