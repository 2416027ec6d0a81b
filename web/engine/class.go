package engine

import (
	"time"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/internal/present/slideshow"
	"github.com/etcdscope/etcdscope/web/link"
	"github.com/etcdscope/etcdscope/web/wire"
)

// In a class the students' runs follow the teacher's: his engine says where it is, theirs go there. What passes between
// them are commands and instants; each computes the rest.

// momentInterval is how often those who follow hear where the run is while it plays and nobody acts. They take
// momentTakes to get there: a moment that comes a little late does not stop them.
const (
	momentInterval = 250 * time.Millisecond
	momentTakes    = 300 * time.Millisecond
)

// inClass is both sides: a teacher's page leads, a student's follows.
type inClass struct {
	leads   leading
	follows following
}

// leading is what those who follow have been told.
type leading struct {
	on   bool
	at   time.Time // when
	last wire.Moment
	tape []wire.Command // the whole of it

	outgrown bool // the teacher has been told that the run no longer fits
}

// moment returns what those who follow have to hear of where the run is; nil: nothing.
func (l *leading) moment(here link.Run, rate int64) *wire.Moment {
	m := wire.Moment{Now: int64(here.At), Rate: min(rate, player.Fastest), Select: here.UI.Select, Panel: here.UI.Panel}
	tape := make([]wire.Command, len(here.Tape))
	for i, t := range here.Tape {
		tape[i] = wire.Command{At: int64(t.At), Text: t.Command.String()}
	}
	m.Run, _ = link.Encode(link.Run{Model: here.Model, Config: here.Config}) // a run has begun with it: it is valid
	last := &l.last
	same := m.Run == last.Run
	for same && m.Keep < min(len(tape), len(l.tape)) && tape[m.Keep] == l.tape[m.Keep] {
		m.Keep++
	}
	if same && m.Keep == len(tape) && m.Keep == len(l.tape) && m.Now == last.Now && m.Rate == last.Rate &&
		m.Select == last.Select && m.Panel == last.Panel {
		return nil
	}
	l.last, l.tape = m, tape
	if m.New = tape[m.Keep:]; same {
		m.Run = ""
	}
	return &m
}

// fitsClass reports whether students can follow the run, and warns the teacher once if they cannot. A running cluster
// soon has too many commands.
func (e *Engine) fitsClass() bool {
	fits := len(e.run.Head().Tape()) <= link.CommandsMax || e.source == wire.OwnRun
	if !fits && !e.leads.outgrown {
		e.say(wire.LineCaution, "The programs have sent more requests than a class can follow, so the students' pages "+
			"have stopped. Show this page on the projector instead.")
	}
	e.leads.outgrown = !fits
	return fits
}

// forClass returns the run and the view settings that students get.
func (e *Engine) forClass() link.Run {
	here := e.here()
	if e.walkthrough != nil {
		s := e.walkthrough.Page(false).Slide
		s.Beat = e.shownBeat()
		here.UI.Select = slideshow.Encode(s)
	}
	return here
}

// following is the run that this one follows.
type following struct {
	on   bool
	last wire.Moment
	tape []world.Timed
	new  bool  // the run has not got this tape yet
	rate int64 // µs of the run a second of wall time

	slides *slideshow.Follower // nil unless the teacher has a walkthrough open
}

// take takes the tape of the next moment.
func (f *following) take(m *wire.Moment) error {
	if m.Keep < 0 || m.Keep > len(f.tape) || m.Keep+len(m.New) > link.CommandsMax || m.Run == "" && !f.on {
		return msg.Errorf("some commands are missing")
	}
	tape, last := f.tape[:m.Keep:m.Keep], sim.Time(0)
	for _, c := range m.New {
		command, err := script.ParseStored(c.Text)
		if err != nil {
			return err
		}
		if last = max(last, sim.Time(c.At)); last != sim.Time(c.At) || last > player.Horizon {
			return msg.Errorf("a command has an invalid time")
		}
		tape = append(tape, world.Timed{At: last, Command: command})
	}
	f.new = f.new || m.Run != "" || len(m.New) > 0 || m.Keep < len(f.tape)
	f.tape, f.on = tape, true
	return nil
}
