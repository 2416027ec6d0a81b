// Package figure makes figures for documents: one view, a short script and a few controls.
//
// The same code runs a figure in the browser's worker (Sessions) and renders it at build time (HTML and SVG), so a
// prerendered figure comes alive without moving. docs/embedding.md describes the script.
package figure

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/picture"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/internal/views/registry"
	"github.com/etcdscope/etcdscope/web/internal/views/viewdef"
	"github.com/etcdscope/etcdscope/web/link"
)

// Spec is what an author writes.
type Spec struct {
	View     string // a view's ID, or "console", followed by the view's options
	Controls string // the names of built-in controls
	Script   string
	Title    string // the figure's name for screen readers
	Catalog  string // a PO file to translate with; "" is English
}

// Mistake is an error in a Spec.
type Mistake struct {
	Line   int    // of the script, from 1; 0 if the mistake is not in the script
	Source string // that line
	Text   string
}

func (m *Mistake) Error() string {
	if m.Line == 0 {
		return m.Text
	}
	return tr.T("Line %d: %s", m.Line, m.Text)
}

// Figure is a Spec and its run. It is used by one goroutine.
type Figure struct {
	spec     Spec
	catalog  *tr.Catalog
	view     *viewdef.View // nil for the console
	options  []string
	controls []string
	program  *program
	settings map[string]string // that replace those of the script's config line

	run   *run.Run
	model viewdef.Model
	steps int      // how many have been pressed
	since sim.Time // when the commands in the transcript began
	task  *task    // nil if no script is running
	transcript
	playback

	drawn   *picture.Picture
	tallest float64 // of the pictures at this width, so that the controls below stay in place
}

// New returns a figure whose setup has run. Its error is a *Mistake.
func New(spec Spec) (*Figure, error) {
	f, err := prepare(spec)
	if err != nil {
		return nil, err
	}
	defer speak(f.catalog)()
	if err := f.start(); err != nil {
		return nil, err
	}
	return f, f.finish()
}

// prepare reads a Spec, and runs nothing.
func prepare(spec Spec) (*Figure, error) {
	f := &Figure{spec: spec, controls: strings.Fields(strings.ReplaceAll(spec.Controls, ",", " "))}
	var err error
	if f.catalog, err = catalogOf(spec.Catalog); err != nil {
		return nil, err
	}
	defer speak(f.catalog)()
	if err := f.show(spec.View); err != nil {
		return nil, err
	}
	for _, name := range f.controls {
		if !slices.Contains(builtIn, name) {
			return nil, &Mistake{Text: tr.T("Unknown control %q. The controls are: %s.", name, strings.Join(builtIn, ", "))}
		}
	}
	if f.program, err = parse(spec.Script); err != nil {
		return nil, err
	}
	return f, nil
}

// Views returns the names that a Spec's View can begin with.
func Views() (ids []string) {
	for i := range registry.All {
		ids = append(ids, registry.All[i].ID)
	}
	return append(ids, consoleView)
}

const consoleView = "console"

// show chooses the view and its options.
func (f *Figure) show(text string) error {
	id, rest, _ := strings.Cut(strings.Join(strings.Fields(text), " "), " ")
	v, options := registry.Find(id), strings.Fields(rest)
	if v == nil && id != consoleView {
		return &Mistake{Text: tr.T("Unknown view %q. The views are: %s.", id, strings.Join(Views(), ", "))}
	}
	var model viewdef.Model
	if v != nil {
		var err error
		if model, err = registry.Configured(v, options); err != nil {
			return &Mistake{Text: tr.Error(err)}
		}
	} else if len(options) > 0 {
		return &Mistake{Text: tr.T("The %s view has no option %q.", id, options[0])}
	}
	f.view, f.options, f.model, f.drawn, f.spec.View = v, options, model, nil, text
	return nil
}

// begin replaces the run.
func (f *Figure) begin(cfg config.Config, tape []world.Timed) error {
	r, err := run.New(cfg, tape)
	if err != nil {
		return &Mistake{Text: tr.Error(err)}
	}
	f.run, f.steps, f.since, f.task, f.transcript, f.replaying = r, 0, 0, nil, transcript{}, false
	return f.show(f.spec.View)
}

// Do runs commands to their end, and returns what they printed. An exit code other than 0 is not an error.
func (f *Figure) Do(lines string) (output string, err error) {
	defer speak(f.catalog)()
	if err := f.typed(lines); err != nil {
		return "", err
	}
	t := f.task
	err = f.finish()
	return f.output(t.first), err
}

// Link returns the URL fragment that opens the figure's run in the simulator, or "" if the run is too long for one.
func (f *Figure) Link() string {
	w, cfg := f.run.Head(), f.run.Config()
	l := link.Run{Model: version.Model, At: w.Now()}
	l.UI.Panel = cmp.Or(f.view, &registry.All[0]).ID
	cfg.Memory = 0 // it depends on the reader's machine
	for _, p := range cfg.Pairs() {
		l.Config = append(l.Config, link.Pair(p))
	}
	for _, t := range w.Commanded() {
		l.Tape = append(l.Tape, link.Timed(t))
	}
	fragment, _ := link.Encode(l) // the error means that it is too long
	return fragment
}
