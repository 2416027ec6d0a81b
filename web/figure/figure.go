// Package figure makes figures for documents: one view, a short script and a few controls.
//
// A figure wraps a player. The same code runs in the browser's worker (Sessions) and at build time (HTML, SVG and
// Previews), so a prerendered figure comes alive without moving. docs/embedding.md describes the script.
package figure

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/viewdef"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/link"
)

// Spec is what an author writes. Where a field is empty, the script's title, view or controls line applies.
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
	spec     Spec   // with the script's defaults filled in
	source   string // the view, the controls and the script as they were given
	view     string // as it was last chosen, with any $names in its options
	catalog  *tr.Catalog
	controls []string
	program  *program
	settings map[string]string // that replace those of the script's config line

	play *player.Player
	progress
	task       *task // the section that is running, or has run last
	failure    error // of that task, until it has been reported
	animates   bool  // a task is replayed when it has been computed
	previewing bool  // every task can be taken back
	drafted    bool  // the editor shows it, so a reader's commands are captured instead of run
	captured   string
	pointing   bool // the author is choosing what to point at
	sweep      sweep
	repeat     repetition

	drawn   *picture.Picture
	tallest map[float64]float64 // of the pictures at each width, so that the controls below stay in place
}

// progress is what Back restores, beside the run.
type progress struct {
	steps   int // how many have been pressed
	pressed int // how many buttons and steps have been pressed in order; -1 after any other
	trail   trail
	transcript

	latestQuestion *question // until a step reveals its answer
}

// New returns a figure whose setup has run. Its error is a *Mistake.
func New(spec Spec) (*Figure, error) {
	f, err := prepare(spec)
	if err != nil {
		return nil, err
	}
	defer tr.Hold(f.catalog)()
	if err := f.start(); err != nil {
		return nil, err
	}
	return f, f.finish()
}

// prepare reads a Spec, and runs nothing.
func prepare(spec Spec) (*Figure, error) {
	catalog, err := tr.Shared(spec.Catalog)
	if err != nil {
		return nil, err
	}
	defer tr.Hold(catalog)()
	p, err := parse(spec.Script)
	if err != nil {
		return nil, err
	}

	f := &Figure{catalog: catalog, play: player.New()}
	f.source = spec.View + " " + spec.Controls + " " + spec.Script
	if err := f.load(spec, p); err != nil {
		return nil, err
	}
	return f, nil
}

// load gives the figure its program. The script's own title, view and controls apply where the Spec has none.
func (f *Figure) load(spec Spec, p *program) error {
	f.spec = spec
	f.program = p
	f.play.Controls = p.variables
	f.play.Rerun = f.rerun

	fill := func(field *string, kind walkthrough.Kind) (origin line) {
		if *field != "" {
			return line{}
		}
		l := p.setup.source.Last(kind)
		*field = l.Value()
		return lineOf(l)
	}
	fill(&f.spec.Title, walkthrough.Title)
	controlsLine := fill(&f.spec.Controls, walkthrough.Controls)
	viewLine := fill(&f.spec.View, walkthrough.View)
	f.spec.View = cmp.Or(f.spec.View, registry.All[0].ID)

	f.controls = strings.Fields(strings.ReplaceAll(f.spec.Controls, ",", " "))
	for _, name := range f.controls {
		if !slices.Contains(builtIn, name) {
			return controlsLine.mistake(tr.T("Unknown control %q. The controls are: %s.", name, strings.Join(builtIn, ", ")))
		}
	}
	if err := f.show(f.spec.View); err != nil {
		return viewLine.mistake(err.Error())
	}
	return nil
}

// Views returns the names that a Spec's View can begin with.
func Views() (ids []string) {
	for i := range registry.All {
		ids = append(ids, registry.All[i].ID)
	}
	ids = append(ids, consoleView)
	for i := range registry.Diagrams {
		ids = append(ids, registry.Diagrams[i].ID)
	}
	return ids
}

const consoleView = "console"

// findView reads a view's name and its options. The console has no view.
func findView(text string) (v *viewdef.View, options []string, err error) {
	id, rest, _ := strings.Cut(strings.Join(strings.Fields(text), " "), " ")
	options = strings.Fields(rest)
	v = registry.Find(id)
	for i := range registry.Diagrams {
		if registry.Diagrams[i].ID == id {
			v = &registry.Diagrams[i]
		}
	}

	switch {
	case v != nil:
		if _, err := v.Configured(options); err != nil {
			return nil, nil, &Mistake{Text: tr.Error(err)}
		}
	case id != consoleView:
		return nil, nil, &Mistake{Text: tr.T("Unknown view %q. The views are: %s.", id, strings.Join(Views(), ", "))}
	case len(options) > 0:
		return nil, nil, &Mistake{Text: tr.T("The %s view has no option %q.", id, options[0])}
	}
	return v, options, nil
}

// show chooses the view and its options.
func (f *Figure) show(text string) error {
	v, options, err := findView(f.program.variables.Expand(text))
	if err != nil {
		return err
	}
	if err := f.play.Show(v, options); err != nil {
		return &Mistake{Text: tr.Error(err)}
	}
	f.view, f.drawn, f.tallest = text, nil, map[float64]float64{}
	return nil
}

// followControls gives the view's options the current values of the sliders and choices.
func (f *Figure) followControls() error {
	if !strings.Contains(f.view, "$") {
		return nil
	}
	return f.show(f.view)
}

// begin replaces the run by calling one of the player's methods. A figure that is playing goes on.
func (f *Figure) begin(replace func() error) error {
	playing := f.play.Playing
	if err := replace(); err != nil {
		return &Mistake{Text: tr.Error(err)}
	}
	f.play.Playing, f.progress, f.drawn = playing, progress{}, nil
	return nil
}

// open replaces the run with that of a link.
func (f *Figure) open(fragment string) error {
	l, err := player.Decode(cmp.Or(fragment, "#v=1"))
	if err == nil {
		err = f.begin(func() error { return f.play.BeginLink(l) })
	}
	if err == nil {
		f.play.Resume(l, false)
	}
	return err
}

// Do runs commands to their end, and returns what they printed. An exit code other than 0 is not an error.
func (f *Figure) Do(lines string) (output string, err error) {
	defer tr.Hold(f.catalog)()
	if err := f.typed(lines); err != nil {
		return "", err
	}
	err = f.finish()
	return f.output(f.task.first), err
}

// World returns the figure's run at its end. It may be looked at, but not changed.
func (f *Figure) World() *world.World { return f.play.Run.Head() }

// Link returns the URL fragment that opens the figure's run in the simulator, or "" if the run is too long for one.
func (f *Figure) Link() string {
	w := f.World()
	l := player.LinkOf(w.Config(), w.Commanded())
	l.At, l.UI.Panel = w.Now(), registry.All[0].ID
	if v := f.play.View; v != nil && !v.Diagram {
		l.UI.Panel = v.ID
	}
	fragment, _ := link.Encode(l) // the error means that it is too long
	return fragment
}
