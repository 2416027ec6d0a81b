package view

import (
	"github.com/etcdscope/etcdscope/core/lesson"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Start shows what a visitor is offered first, and how far they are.
func Start(run *run.Run, lens Lens) *wire.Start {
	p := lens.Lesson
	if p == nil {
		return &wire.Start{}
	}
	v := &wire.Start{}
	guided := p.Guided()
	for i, s := range p.Lesson() {
		step := wire.StartStep{Title: tr.Lookup(s.Title), About: tr.Lookup(s.About)}
		done, _ := p.Done(i)
		switch {
		case i == p.Current():
			step.State = wire.Current
			if guided != nil {
				step.Guided, step.Task = true, lesson.Text(tr.Lookup(guided.Task), run)
			}
		case done:
			step.State, step.Result = wire.Done, p.ResultIn(i, tr.Lookup)
		}
		v.Steps = append(v.Steps, step)
	}
	return v
}

// guide says what a person has to do now who asked to be guided.
func guide(run *run.Run, p *lesson.Progress) (v wire.Guide) {
	if p == nil {
		return v
	}
	for i := range p.Lesson() {
		if done, _ := p.Done(i); done {
			v.Done = append(v.Done, i)
		}
	}
	v.Result = p.ResultIn(-1, tr.Lookup)
	if g := p.Guided(); g != nil {
		v.Task, v.Use = lesson.Text(tr.Lookup(g.Task), run), string(g.Use)
	}
	return v
}
