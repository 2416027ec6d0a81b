package poster

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/etcdscope/etcdscope/web/engine"
	"github.com/etcdscope/etcdscope/web/internal/draw/markupstore"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/page"
	"github.com/etcdscope/etcdscope/web/panels"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Screen is a page of the simulator, as it is before the engine has loaded.
type Screen struct {
	Lesson  *wire.Lesson // nil for the home page
	Lessons string       // the text of the lessons' catalog.txt
	Catalog string       // the text of a PO file; "" for English
	Root    string       // the relative URL of the site's root
}

// Prerender fills the screen into the text of index.html, as Into does. It also returns the saved pictures with which
// static/simulator/previews.js answers the first presses. The home page also gets the first screen, whose own saved
// pictures come from Experiments.
func (s Screen) Prerender(index []byte) (filled, previews []byte, err error) {
	catalog, err := tr.Shared(s.Catalog)
	if err != nil {
		return nil, nil, err
	}
	defer tr.Hold(catalog)()

	p := &previewer{screen: s}
	if s.Lesson == nil {
		f := p.newSession().frame
		p.add(state{}, f, p.parts(f, pictures))
	} else {
		p.addLesson()
	}
	if p.err != nil {
		return nil, nil, fmt.Errorf("poster: %w", p.err)
	}

	filled, err = fill(index, p.firstParts)
	if err != nil {
		return nil, nil, err
	}
	if s.Lesson != nil {
		filled = layOutLesson(filled, p.firstFrame)
	} else {
		first, err := firstScreen()
		if err != nil {
			return nil, nil, fmt.Errorf("poster: %w", err)
		}
		filled = bytes.Replace(filled, []byte("</header>"), []byte("</header>"+first), 1)
	}
	previews, err = json.Marshal(map[string]any{"version": 1, "pieces": p.pieces.All, "states": p.states,
		"loading": tr.T("This will run once the simulator has loaded.")})
	return filled, previews, err
}

// state is a figure.State, with what the engine needs to take over from it.
type state struct {
	Pieces []int          `json:"pieces"` // a <div data-part=ID> for each element to fill
	Next   map[string]int `json:"next"`   // by the data-a of a button

	Progress string `json:"progress,omitempty"` // in a lesson, as the browser stores it
	Step     string `json:"step,omitempty"`     // of a lesson, as the style sheet knows it
}

// previewer collects the states of a screen. After an error, its methods do nothing of use.
type previewer struct {
	screen Screen
	pieces markupstore.Table
	states []state
	err    error

	firstParts []page.Part
	firstFrame *wire.Frame
}

// add adds a state, and returns its number.
func (p *previewer) add(s state, f *wire.Frame, parts []page.Part) int {
	if p.states == nil {
		p.firstParts = parts
		p.firstFrame = f
	}
	for _, part := range parts {
		s.Pieces = append(s.Pieces, p.pieces.Add(`<div data-part="`+part.ID+`">`+part.HTML+"</div>")...)
	}
	s.Next = map[string]int{}
	p.states = append(p.states, s)
	return len(p.states) - 1
}

// connect makes an action lead from one state to another.
func (p *previewer) connect(from int, action string, to int) { p.states[from].Next[action] = to }

func (p *previewer) parts(f *wire.Frame, sizes []canvas) []page.Part {
	parts, err := partsOf(f, sizes)
	p.err = cmp.Or(p.err, err)
	return parts
}

// session is an engine, and what it has last said.
type session struct {
	previewer *previewer
	engine    *engine.Engine
	frame     *wire.Frame
}

func (p *previewer) newSession() *session {
	s := &session{previewer: p, engine: engine.New(panels.Views())}
	s.tick(wire.Action{Kind: wire.Language, Text: p.screen.Catalog})
	return s
}

func (s *session) tick(actions ...wire.Action) {
	r, _ := s.engine.Tick(wire.Tick{Version: wire.Version, Full: true, NoTables: true, Page: true, Actions: actions})
	if r.Frame.Model == nil {
		r.Frame.Model = s.frame.Model // It has not changed.
	}
	s.frame = r.Frame
	for _, line := range r.Lines {
		if line.Kind == wire.LineErr {
			s.previewer.err = errors.New(line.Text)
		}
	}
}

// finish waits until the engine has no more work to do.
func (s *session) finish() {
	for s.frame.Playback.Working != "" || s.frame.Playback.Opening {
		s.tick()
	}
}
