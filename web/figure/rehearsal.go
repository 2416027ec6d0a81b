package figure

import (
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/wire"
)

// rehearsal is a figure that nobody sees. It implements fromrun.Stage.
type rehearsal struct {
	figure *Figure
	began  bool // the last Play got as far as running
}

func (r *rehearsal) World() *world.World { return r.figure.World() }

func (r *rehearsal) Start(setup string) error { return r.open(setup, player.New()) }

func (r *rehearsal) open(script string, play *player.Player) error {
	p, err := parse(script)
	if err != nil {
		return err
	}
	r.figure = &Figure{play: play, previewing: true}
	if err := r.figure.load(Spec{Script: script}, p); err != nil {
		return err
	}
	if err := r.figure.start(); err != nil {
		return err
	}
	return r.figure.finish()
}

func (r *rehearsal) Play(lines string) error {
	err := r.figure.performLines(linesOf(lines))
	r.began = err == nil
	if err != nil {
		return err
	}
	return r.figure.finish()
}

func (r *rehearsal) Undo() {
	if r.began {
		_ = r.figure.play.Act(wire.Action{Kind: wire.Back}) // Only Choose can fail.
	}
}

// Caption gives each step the caption that the editor would suggest.
func (r *rehearsal) Caption(script string) (string, error) {
	play := player.New()
	play.TellStory()
	if err := r.open(script, play); err != nil {
		return "", err
	}

	f := r.figure
	d := walkthrough.Parse(script)
	caption := func(step int, s *section) {
		var o outcome
		o.end(f, s)
		d.Steps()[step].Set(walkthrough.Say, o.summary)
	}
	caption(0, &f.program.setup)
	for i := range f.program.buttons {
		if err := f.pressSection(i); err != nil {
			return "", err
		}
		if err := f.finish(); err != nil {
			return "", err
		}
		caption(i+1, &f.program.buttons[i])
	}
	return d.String(), nil
}
