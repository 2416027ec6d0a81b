package player

import (
	"time"

	"github.com/etcdscope/etcdscope/core/mark"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// searchMost is how far ahead a mark is looked for.
const searchMost = 5 * sim.Minute

// quietRewind is how long a rewind may take before it shows progress. For a shorter one, the label would only flicker,
// and painting it would delay the result.
const quietRewind = 100 * time.Millisecond

// Seek goes to an instant: at once if it has been computed and is near a keyframe, and otherwise as a job.
func (p *Player) Seek(to sim.Time) {
	to = min(max(to, 0), Horizon)
	switch {
	case to > p.Run.World().Now() && p.unseen():
	case to <= p.Run.Head().Now():
		p.Rewind(p.Run.Seek(to, 0), nil)
		return
	default:
		p.Run.GoLive()
	}
	p.Job = p.runTo(to)
}

// runTo returns the job that plays the run up to an instant, as fast as possible.
func (p *Player) runTo(to sim.Time) *Job {
	from := p.Run.World().Now()
	return &Job{Kind: Seeking, Work: func() bool { return p.advance(to) }, Then: p.compare, Label: func() string {
		return tr.T("simulating: %d%%", 100*(p.Run.World().Now()-from)/max(to-from, 1))
	}}
}

// Rewind completes a move into the past that the run has begun, and then calls a function that may be nil.
func (p *Player) Rewind(there bool, then func()) {
	p.Job = &Job{Kind: Rewinding, Work: func() bool { return there || p.Run.Continue(Portion) }, Then: then,
		Label: func() string {
			done, whole, _ := p.Run.Travelled()
			return tr.T("rewinding: %d%%", 100*done/whole)
		}}
	p.work(quietRewind)
}

func (p *Player) step(forward bool) {
	p.Playing = false
	if forward {
		p.stepForward()
		return
	}
	there, ok := p.Run.StepBack(0)
	if !ok {
		p.Note(tr.T("You are at the start of the run."))
	}
	p.Rewind(there, nil)
}

// silentTurnsMost is how many turns a step searches for an event. An idle member that is alone takes turns forever
// without one, and searching a whole day of them would freeze the page.
const silentTurnsMost = 100_000

func (p *Player) stepForward() {
	scout := p.Run.World().Clone()
	seq := scout.Journal().Next()
	for turns := 0; scout.Journal().Next() == seq && turns < silentTurnsMost; turns++ {
		scout.AdvanceTurns(scout.Turn() + 1)
	}

	_, hasMoreTurns := scout.NextTurn()
	if scout.Journal().Next() == seq && hasMoreTurns && scout.Broken() == nil {
		p.Note(tr.T("Nothing happens in the next %s.", tr.Span(scout.Now()-p.Run.World().Now())))
	} else if !p.Run.Step() {
		p.Note(tr.T("No more events are scheduled."))
	}
}

// findMark returns the instant of the first mark of a class after an instant, or of the last one before it.
func (p *Player) findMark(class mark.Class, forward bool, now sim.Time) (at sim.Time, found bool) {
	marks := p.Run.Head().Observer().Timeline().Marks()
	for i := range marks.Len() {
		switch m := marks.Ref(i); {
		case !class.Has(m.Kind):
		case forward && m.At > now:
			return m.At, true
		case !forward && m.At < now:
			at, found = m.At, true
		}
	}
	return at, found
}

// jump goes to the next or previous mark of a class. At the end of the run, it runs ahead until there is another.
func (p *Player) jump(forward bool, class mark.Class) {
	now, end := p.Run.World().Now(), p.Run.Head().Now()
	p.Playing = false
	switch at, found := p.findMark(class, forward, now); {
	case found || !forward:
		p.Seek(at)
	case now < end && p.unseen():
		p.Seek(end)
	case now < end:
		p.Run.GoLive()
		p.Note(tr.T("You are at the end of the run. Press again to run ahead to the next event."))
	default:
		p.Run.GoLive()
		p.search(class)
	}
}

func (p *Player) search(class mark.Class) {
	limit, seen, at := p.Run.Head().Now()+searchMost, p.Run.Head().Observer().Timeline().Marks().Len(), sim.Time(-1)
	p.Job = &Job{Kind: Seeking, Work: func() bool {
		stopped := p.advance(limit)
		for marks := p.Run.Head().Observer().Timeline().Marks(); at < 0 && seen < marks.Len(); seen++ {
			if m := marks.Ref(seen); class.Has(m.Kind) {
				at = m.At
			}
		}
		return stopped || at >= 0
	}, Then: func() {
		if at >= 0 {
			p.Seek(at)
		} else {
			p.Note(tr.T("No such event happened within %v.", searchMost))
		}
	}, Label: func() string { return tr.T("running ahead: %d s", p.Run.Head().Now()/sim.Second) }}
}
