// Package illustration opens a run that stands for a real cluster, such as Diagnose's reproduction of a fault, and
// labels it with a row above the stage.
package illustration

import (
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
)

// Run describes an illustration.
type Run struct {
	Shows   string // what there is to see, marked for translation; "" if the run is no illustration
	Fix     string // a script; "" once it has been applied
	Fixed   string // replaces Shows after the fix
	Typical bool   // the fault is a typical one, and might be mistaken for what really happened
}

// Row returns the row that says what the run is.
func (r Run) Row() []h.Node {
	words := tr.Lookup(r.Shows)
	if r.Typical {
		words = tr.T("%s This is an illustration, not a replay.", words)
	}
	return h.List(h.El("div", h.El("p", words),
		h.If(r.Fix != "", h.Button(action.ApplyFix, h.Key("fix"), h.Class("small primary"), tr.T("Apply the fix"))),
		h.Button(action.Show{ID: "logs"}, h.Key("logs"), h.Class("small"), tr.T("Show the logs")),
		widget.Close(action.DismissIllustration, tr.T("Dismiss"))))
}
