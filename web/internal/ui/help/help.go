// Package help is the contents of the help dialog.
package help

import (
	"cmp"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/glossary"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/keys"
	"github.com/etcdscope/etcdscope/web/internal/ui/machine"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Page returns the help. Letters says whether single-key shortcuts are on.
func Page(letters bool) []h.Node {
	shortcuts := func(forMember bool) h.Node {
		list := h.El("ul", h.Class("keys"))
		for _, s := range keys.Page {
			list.With(h.If(s.Member == forMember, h.El("li", h.El("span", h.El("kbd", s.Show)), tr.Lookup(s.Text))))
		}
		return list
	}
	return h.List(
		h.El("p", tr.T("etcdscope simulates etcd 3.6 and 3.7 in your browser. Its elections, logs, revisions, watches, "+
			"leases and limits are tested against the real programs. Machines, networks and disks are models. "+
			"Certificates are checked only on empty machines and kubeadm nodes.")),
		h.El("p", tr.T("Every button runs a command that you can also type in the console at the bottom. "+
			"Type help there, or press Tab to complete.")),
		h.El("p", h.Class("row"), h.Button(action.Tour, tr.T("Take the guided tour")), widget.LanguageButtons()),
		h.El("h3", tr.T("Reading the Cluster view")), h.El("div", h.Class("shapes"), legend()),
		widget.Note(tr.T("Only the leader is filled. The arc around a member is its election timeout: when the arc "+
			"closes, the member starts an election. Click a message to drop, delay, hold or duplicate it. Click the end of "+
			"a link to block it.")),
		h.El("h3", tr.T("Keyboard shortcuts")), shortcuts(false),
		h.El("h3", tr.T("When a member has the focus")), shortcuts(true),
		h.El("p", widget.Check("checkbox", tr.T("Enable single-key shortcuts"), letters, h.ID("letters"))),
		h.El("h3", tr.T("Glossary")), glossary.List(),
		widget.Foot(widget.Submit("ok", h.Class("primary"), tr.T("Close"))))
}

// legend draws a member in each state, as the stage does.
func legend() (figures []h.Node) {
	add := func(label string, m wire.Member) {
		m.Name, m.Up = "n1", m.Role != wire.RoleDown
		shape := scene.Portrait(&m, 36)
		figures = append(figures, h.El("div",
			h.El("svg", h.Class("drawing"), h.Attr("viewBox", "-47 -47 94 94"), h.Decorative(), h.Shape(&shape)),
			cmp.Or(label, machine.Role(&m))))
	}
	add("", wire.Member{Role: wire.RoleLeader, Term: 2})
	add("", wire.Member{Role: wire.RoleFollower, Term: 2, Timer: wire.Timer{Elapsed: 60, Timeout: 100}})
	add("", wire.Member{Role: wire.RoleCandidate, Term: 3, Votes: "1 of 3"})
	add("", wire.Member{Role: wire.RolePreCandidate, Term: 2})
	add("", wire.Member{Role: wire.RoleLearner, Term: 2})
	add("", wire.Member{Role: wire.RoleLeader, Term: 1, Believes: true})
	add("", wire.Member{Role: wire.RoleDown, Term: 2})
	add("", wire.Member{Role: wire.RoleFollower, Term: 2, Paused: true})
	add(tr.T("writing to disk"),
		wire.Member{Role: wire.RoleFollower, Term: 2, Disk: wire.Disk{Syncing: true, Newest: "9"}})
	add(tr.T("on disk, not yet known to be committed"),
		wire.Member{Role: wire.RoleFollower, Term: 2, Disk: wire.Disk{Newest: "9"}})
	return figures
}
