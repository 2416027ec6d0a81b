// Package remote lets a worker paint parts of a page and take its commands. Diagnose, the snapshot inspector and the
// planner work this way, so their pages run no Go on the main thread. static/tools/program.js is the other end.
package remote

import "github.com/etcdscope/etcdscope/web/internal/ui/h"

// Button returns a button that gives the page's script a command.
func Button(command string, parts ...any) h.Node {
	b := h.El("button", h.Attr("type", "button"), h.Attr("data-do", command))
	b.With(parts...)
	return b
}
