package figure

import (
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/web/internal/playback/figurescript"
	"github.com/etcdscope/etcdscope/web/wire"
)

// rehearsal is a figure that nobody sees. It implements fromrun.Stage.
type rehearsal struct {
	figure *Figure
	began  bool // the last Play got as far as running
}

func (r *rehearsal) World() *world.World { return r.figure.World() }

func (r *rehearsal) Start(setup string) error { return r.open(setup, newFigure()) }

func (r *rehearsal) open(script string, f *Figure) error {
	p, err := figurescript.Parse(script)
	if err != nil {
		return err
	}
	r.figure = f
	r.figure.script.Undoable = true
	if err := r.figure.script.Load(figurescript.Spec{Script: script}, p); err != nil {
		return err
	}
	if err := r.figure.script.Start(); err != nil {
		return err
	}
	return r.figure.script.Finish()
}

func (r *rehearsal) Play(lines string) error {
	err := r.figure.script.PerformText(lines)
	r.began = err == nil
	if err != nil {
		return err
	}
	return r.figure.script.Finish()
}

func (r *rehearsal) Undo() {
	if r.began {
		_ = r.figure.play.Act(wire.Action{Kind: wire.Back}) // Only Choose can fail.
	}
}

// Caption gives each step the caption that the editor would suggest.
func (r *rehearsal) Caption(script string) (string, error) {
	f := newFigure()
	f.play.TellStory()
	if err := r.open(script, f); err != nil {
		return "", err
	}

	d := walkthrough.Parse(script)
	caption := func(step int, s *figurescript.Section) {
		var o outcome
		o.end(f, s)
		d.Steps()[step].Set(walkthrough.Say, o.summary)
	}
	caption(0, &f.script.Program.Setup)
	for i := range f.script.Program.Buttons {
		if err := f.script.PressSection(i); err != nil {
			return "", err
		}
		if err := f.script.Finish(); err != nil {
			return "", err
		}
		caption(i+1, &f.script.Program.Buttons[i])
	}
	return d.String(), nil
}
