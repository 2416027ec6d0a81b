package illustration

import (
	"syscall/js"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/ui"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Label is the row above the stage.
type Label struct {
	env   *ui.Env
	run   Run
	begun bool // the engine has replaced the previous run
}

// New returns a hidden label, and gives the page's scripts host.illustrate. static/tools/reproduction.js calls it.
func New(env *ui.Env) *Label {
	l := &Label{env: env}
	env.Host.Set("illustrate", env.Callback(l.open))
	return l
}

func (l *Label) open(r js.Value) {
	l.begun = false
	l.show(Run{Shows: r.Get("shows").String(), Fix: r.Get("fix").String(), Fixed: r.Get("fixed").String(),
		Typical: r.Get("typical").Truthy()})
	l.env.Perform(action.Show{ID: r.Get("view").String()})
	l.env.Perform(action.Run{Script: r.Get("script").String(), Quiet: true})
}

// Follow shows the label once its script has ended, and removes it when another run begins. The engine announces a new
// run only when it has no more work to do on it.
func (l *Label) Follow(r *wire.Reply) {
	isNew := r.Kept != nil && r.Kept.New
	switch {
	case l.run.Shows == "":
	case isNew && l.begun:
		l.show(Run{})
	case isNew:
		l.begun = true
		l.show(l.run)
		l.env.El("illustration").FocusInPlace() // Its buttons are the next step, and come before the stage.
	case r.Catalog != nil: // The catalog comes with a change of language.
		l.show(l.run)
	}
}

// ApplyFix runs the fix at the end of the run.
func (l *Label) ApplyFix() {
	if l.run.Fix == "" {
		return
	}
	l.env.Perform(action.All{action.Send{Kind: wire.Live}, action.Run{Script: l.run.Fix, Quiet: true}})
	l.show(Run{Shows: l.run.Fixed})
	l.env.El("illustration").FocusInPlace()
}

// Dismiss removes the label, and keeps the run.
func (l *Label) Dismiss() {
	l.show(Run{})
	l.env.FocusStage()
}

func (l *Label) show(run Run) {
	l.run = run
	var row []h.Node
	if run.Shows != "" && l.begun {
		row = run.Row()
	}
	l.env.Paint("illustration", row)
	l.env.El("illustration").Show(row != nil)
}
