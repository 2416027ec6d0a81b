package sequence

import (
	"cmp"
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/observer"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/workload"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/topic"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/view"
	"github.com/etcdscope/etcdscope/web/wire"
)

const (
	readingTime  = 4 * sim.Second // on the wall clock, before the next write replaces it
	searchedMost = 2000           // operations

	// From this many writes a second, all messages are too many to read, whatever else is happening.
	busyRate = 10
	// A write counts as recent for this long in a busy cluster, and in a quiet one.
	recentIfBusy, recentIfQuiet = 2 * sim.Second, sim.Minute
	// In a quiet cluster, the messages that follow a fault are the subject for this long.
	aftermath = 5 * sim.Second
)

// followed is the one write that is shown.
type followed struct {
	Member   string // that it was sent to; "": there is no write
	Entry    uint64
	Failed   bool
	TimedOut bool
	Inside   bool // the present moment is one of its steps
	Own      bool // it is the user's, and not part of a load
	Request  uint64
	Backlog  topic.Backlog // of other writes

	Took int64

	write    *view.Write
	op       client.Operation
	selected wire.Selection
	seen     inspect.Moment
	rate     int64    // of playback, at that moment
	commands int      // how many had been given when it was chosen
	shownFor sim.Time // on the wall clock
	step     int      // the user has asked for an earlier (-1) or a later (1) write
}

// recentPuts returns the puts that were sent since the latest command and have succeeded, or in an outage failed,
// newest first. If that command was a request, nothing else counts for a while.
func recentPuts(w *world.World) (puts []*client.Operation) {
	recent := recentWithin(w)
	if recent == 0 {
		return nil
	}
	outage := w.Obstacle() == observer.NoLeader || w.Obstacle() == observer.NoQuorum
	history, since := w.Observer().History(), w.Commanded()[len(w.Commanded())-1].At
	for i := history.Len() - 1; i >= max(history.First(), history.Len()-searchedMost) &&
		history.Ref(i).Return > w.Now()-recent; i-- {
		op := history.Ref(i)
		own := op.Request.Load == 0 && op.Call == since
		if own {
			puts = nil
		}
		if _, put := op.Request.Call.(api.Put); put && (op.Err != "") == outage && op.Call >= since {
			puts = append(puts, op)
		}
		if own {
			break
		}
	}
	return puts
}

// recentWithin returns how old a write may be to be shown, or 0 if the latest command has made another subject.
func recentWithin(w *world.World) sim.Time {
	done := w.Commanded()
	if len(done) == 0 {
		return 0
	}
	rate := 0
	for _, c := range w.Clients() {
		rate += workload.LoadOf(w.Console().Workloads(c.Host)).PerSecond
	}
	if rate >= busyRate {
		return recentIfBusy
	}

	last := done[len(done)-1]
	if _, isRequest := last.Command.(script.Call); isRequest {
		waiting := slices.ContainsFunc(w.Observer().Requests(), func(r observer.Request) bool {
			return r.Operation.Call >= last.At && r.Operation.Outcome == client.Waiting
		})
		if inspect.Calls[api.Put](last.Command) && !waiting {
			return recentIfQuiet
		}
		return 0
	}

	_, startsLoad := last.Command.(script.Load)
	settled := w.Now() >= last.At+aftermath && len(w.Network().Sides()) == 0
	if rate > 0 && (startsLoad || settled) {
		return recentIfQuiet
	}
	return 0
}

// update keeps the write for long enough to be read, and for as long as the user is looking at one of its steps.
func (f *followed) update(r *run.Run, lens view.Lens) {
	w, now := r.World(), inspect.Now(r)
	passed, later := now.Since(f.seen)
	_, earlier := f.seen.Since(now)
	rate := cmp.Or(lens.Pace.Rate, f.rate) // Pausing must not replace the write.
	f.seen = now
	f.rate = lens.Pace.Rate
	if rate > 0 && later {
		f.shownFor += passed * sim.Second / sim.Time(rate)
	} else if passed != 0 {
		f.shownFor = readingTime
	}

	valid := f.write != nil && (later || earlier) && f.commands == len(w.Commanded())
	if w.Now() < f.op.Return { // No later write has finished yet.
		f.step = min(f.step, 0)
	}
	if valid && f.step == 0 && f.spans(w.Now()) {
		if lens.Select != f.selected {
			f.show(r, &f.op, lens)
		}
		return
	}

	puts := recentPuts(w)
	at := slices.IndexFunc(puts, func(op *client.Operation) bool { return valid && op.Request.ID == f.op.Request.ID })
	switch {
	case at >= 0 && f.step != 0:
		f.show(r, neighbor(puts, at, -f.step), lens)
	case !valid || len(puts) < 2 || f.shownFor >= readingTime || f.step != 0:
		f.choose(r, puts, lens)
	}
	f.step = 0
}

// neighbor returns the next put in a direction that was sent to another member, or else simply the next one.
func neighbor(puts []*client.Operation, at, way int) *client.Operation {
	for i := at; 0 <= i && i < len(puts); i += way {
		if puts[i].Endpoint != puts[at].Endpoint {
			return puts[i]
		}
	}
	return puts[min(max(at+way, 0), len(puts)-1)]
}

// choose goes back until it finds a write that the slowest follower has finished too.
func (f *followed) choose(r *run.Run, puts []*client.Operation, lens view.Lens) {
	f.write, f.Member = nil, ""
	for i := 0; i < len(puts) && (f.write == nil || !f.write.Settled); i = 4*i + 2 {
		f.show(r, puts[i], lens)
	}
}

func (f *followed) show(r *run.Run, op *client.Operation, lens view.Lens) {
	if write := view.DiagramOfWrite(r, op, lens.Select); write != nil {
		*f = followed{Entry: uint64(write.Entry), Member: op.Endpoint.String(), Took: int64(op.Return) - write.Arrows[0].Sent,
			Failed: op.Err != "", TimedOut: op.Response == nil, Own: op.Request.Load == 0,
			write: write, op: *op, selected: lens.Select, seen: f.seen, rate: f.rate, commands: len(r.World().Commanded())}
	}
}

// spans reports whether an instant is between the write's first and last message.
func (f *followed) spans(at sim.Time) bool {
	return at >= f.op.Call && (at < f.op.Return ||
		slices.ContainsFunc(f.write.Arrows, func(a wire.Arrow) bool { return a.Due >= int64(at) }))
}

// drawWrite draws the whole write, at the largest scale that fits.
func (m *Model) drawWrite(c *picture.Canvas) {
	const (
		maxMembersInFull = 5 // A larger cluster is drawn without some commit messages.

		// The zoom is lowered in steps until the write fits.
		maxFittedZoom = 5.0
		minFittedZoom = -4
		fittingStep   = 0.25
	)

	f := &m.One
	title := tr.T("One write of many")
	if f.Own {
		title = tr.T("The latest write")
	}
	about := tr.T("It was sent to %s and took %s. Time runs down, not to scale. Boxes are disk writes.",
		f.Member, tr.Span(f.Took))
	if f.Failed {
		title = tr.T("One write that failed")
		about = tr.T("It was sent to %s and failed after %s. Time runs down, not to scale.", f.Member, tr.Span(f.Took))
	}
	if f.TimedOut {
		title = tr.T("One write that timed out")
		about = tr.T("It was sent to %s and timed out after %s, so its outcome is unknown. Time runs down, not to scale.",
			f.Member, tr.Span(f.Took))
	}
	if slices.ContainsFunc(m.Diagram.Signs, func(s wire.Sign) bool { return s.Waits }) {
		about += " " + tr.T("Dashed boxes are waits: a member handles one batch at a time.")
	}
	crowded := len(c.Frame.Members) > maxMembersInFull || c.Tight
	if d := &m.Diagram; crowded && !f.Failed {
		about += " " + tr.T("Commit messages that no client waits for are left out.")
		d.Arrows = slices.DeleteFunc(slices.Clone(d.Arrows), func(a wire.Arrow) bool {
			return a.Short == tr.T("commit") &&
				!slices.ContainsFunc(d.Arrows, func(b wire.Arrow) bool { return b.From == a.To && b.To != a.From })
		})
	}
	if !f.Failed && !f.Inside && len(c.Frame.Groups) == 0 { // The latest event would be about another write.
		c.Say(topic.ReplyRule(f.Request, inspect.HostNamed(f.Member), inspect.Durable(c.Frame)).With(f.Backlog.Sentence()))
	}

	box := m.heading(c, title, about)
	s := &sheet{Canvas: c, Diagram: &m.Diagram, folded: m.Folded, cutOff: m.CutOff, live: true,
		zero: m.Diagram.Arrows[0].Sent}
	s.placeLanes(box)
	room, zoom, unit := box.H-namesHeight, maxFittedZoom, max(s.Hop, f.Took/idleHops+1)
	for zoom > minFittedZoom && rowsOf(s.instants(), unit, zoom).height > room {
		zoom -= fittingStep
	}
	s.rows = rowsOf(s.instants(), unit, zoom+float64(m.Zoom))
	s.window(box.Y+namesHeight, max(s.rows.height, room), 0)
	s.draw()
	c.Reach(s.bottom)
	c.Zoomed = m.Zoom > 0
	c.Text = s.text()
	c.Controls = append(c.Controls,
		action.Control{Label: tr.T("Earlier"), Action: action.Adjust{Setting: stepWrite, Number: -1}},
		action.Control{Label: tr.T("Later"), Action: action.Adjust{Setting: stepWrite, Number: 1}})
}
