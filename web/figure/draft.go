package figure

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/wire"
)

// draft is a figure whose script is being edited. It differs from any other in two ways. A mistake in a step does not
// stop the others. And after an edit, it takes back only the steps from the first one that has changed: with steps
// A B C D taken, an edit to C takes back D and C, and the run goes on from the copy that Back has kept.
type draft struct {
	figure   *Figure
	cache    statementCache
	text     string
	document *walkthrough.Document
	mistakes []*Mistake // of each step, as far as they show without running it; step 0 is the start
	taken    []outcome  // of the steps that have begun
	running  bool       // the last of them has not ended
}

func newDraft() *draft {
	f := &Figure{play: player.New(), previewing: true, drafted: true}
	f.play.TellStory()
	return &draft{figure: f}
}

func asMistake(err error) (m *Mistake) {
	if err != nil && !errors.As(err, &m) {
		m = &Mistake{Text: tr.Error(err)}
	}
	return m
}

func (d *draft) section(step int) *section {
	if step == 0 {
		return &d.figure.program.setup
	}
	return &d.figure.program.buttons[step-1]
}

func (d *draft) lastStep() int { return len(d.figure.program.buttons) }

// read replaces the script. Choices are the positions of the sliders that the author has moved, by name.
func (d *draft) read(text string, choices map[string]int) {
	f, p := d.figure, &program{cache: d.cache}
	d.text = text
	d.document = walkthrough.Parse(text)
	d.mistakes = nil
	for _, source := range d.document.Sections {
		mistake := asMistake(p.add(source))
		if source.Heading.Kind != walkthrough.Check {
			d.mistakes = append(d.mistakes, nil)
		}
		d.note(len(d.mistakes)-1, mistake)
	}
	for name, position := range choices {
		p.variables.Choose(name, position)
	}

	swept := f.sweeps()
	if swept && !slices.Equal(p.setup.source.Lines, f.program.setup.source.Lines) {
		f.sweep = sweep{}
	}
	d.note(0, asMistake(f.load(Spec{Script: text}, p)))
	d.verify()

	kept := 0
	for kept < len(d.taken) && kept <= d.lastStep() && d.taken[kept].key == d.key(kept) && !swept {
		kept++
	}
	d.keep(kept)
}

func (d *draft) note(step int, m *Mistake) { d.mistakes[step] = cmp.Or(d.mistakes[step], m) }

// verify is program.verify for each step by itself.
func (d *draft) verify() {
	p := d.figure.program
	var names script.Aliases
	lists := make([][]instruction, len(d.mistakes))
	for step := range lists {
		list, err := p.compile(d.section(step).lines, names)
		d.note(step, asMistake(cmp.Or(p.blame(err), p.verifyDirections(d.section(step)))))
		lists[step] = list
		if step == 0 && len(list) > 0 {
			settings, _ := list[0].statement.(script.Config)
			names = script.AliasesOf(settings)
		}
	}

	defined := definedBy(slices.Concat(lists...))
	for step, list := range lists {
		d.note(step, asMistake(p.undefined(list, defined)))
	}
	if !slices.ContainsFunc(p.buttons, func(s section) bool { return s.kind == "button" }) { // Their order is fixed.
		d.verifyOrder(lists)
	}
}

func (d *draft) verifyOrder(lists [][]instruction) {
	var defined []string
	for step, list := range lists {
		defined = append(defined, definedBy(list)...)
		if m := asMistake(d.figure.program.undefined(list, defined)); m != nil {
			m.Text = tr.T("This uses a variable that only a later step sets.")
			d.note(step, m)
		}
	}
}

// key identifies everything about a step that its outcome depends on, apart from the steps before it.
func (d *draft) key(step int) string {
	s := d.section(step)
	parts := []string{s.kind, when(d.mistakes[step] != nil, "broken")}
	for _, l := range s.source.Lines {
		parts = append(parts, when(l.Kind != walkthrough.Title && l.Kind != walkthrough.Note, l.Text))
	}
	text := strings.TrimSpace(strings.Join(parts, "\n"))
	return text + d.figure.program.variables.Expand(text)
}

// keep takes back all but the first n steps.
func (d *draft) keep(n int) {
	f := d.figure
	for len(d.taken) > n {
		if n > 0 {
			_ = f.play.Act(wire.Action{Kind: wire.Back}) // Only Choose can fail.
		}
		d.taken = d.taken[:len(d.taken)-1]
		d.running = false
	}
	_ = f.turnTo(d.viewAt(len(d.taken) - 1)) // If that fails, a step has been marked for it.
}

// viewAt returns the view that a step is shown in.
func (d *draft) viewAt(step int) string {
	for ; step > 0; step-- {
		if view := d.section(step).source.Value(walkthrough.View); view != "" {
			return view
		}
	}
	return d.figure.spec.View
}

// mistakeIn returns what is wrong with a step, as far as is known.
func (d *draft) mistakeIn(step int) *Mistake {
	if d.mistakes[step] != nil || step >= len(d.taken) || d.taken[step].failure == nil {
		return d.mistakes[step]
	}
	moved := *d.taken[step].failure
	if moved.Line > 0 {
		moved.Line += d.section(step).number - d.taken[step].heading
	}
	return &moved
}

// advance computes for a moment, and reports whether the run is at the end of a step, or cannot start.
func (d *draft) advance(step int) (done bool) {
	play := d.figure.play
	if len(d.taken) > step+1 {
		d.keep(step + 1)
	}

	for deadline := play.Now().Add(player.JobBudget); ; {
		switch {
		case d.mistakeIn(0) != nil, !d.running && len(d.taken) > step:
			return true
		case !d.running:
			d.begin(len(d.taken))
		case play.Job == nil:
			d.end(d.figure.takeFailure())
		default:
			play.Pass(0)
			if play.Job != nil || play.Now().After(deadline) {
				return false
			}
		}
	}
}

func (d *draft) begin(step int) {
	f := d.figure
	d.taken = append(d.taken, outcome{key: d.key(step), heading: d.section(step).number})
	d.running = true
	if step == 0 {
		if err := f.start(); err != nil {
			d.end(err)
		}
		return
	}

	f.play.Skip()
	d.taken[step].begin(f, d.section(step))
	list, err := f.program.compile(d.section(step).lines, f.World().Aliases())
	d.taken[step].failure = asMistake(cmp.Or(err, f.performSection(step-1, list)))
	f.task.expects = !f.program.variables.Moved()
}

func (d *draft) end(failure error) {
	step := len(d.taken) - 1
	o := &d.taken[step]
	o.failure = cmp.Or(o.failure, asMistake(failure))
	d.running = false
	if o.failure == nil {
		o.end(d.figure, d.section(step))
	}
}
