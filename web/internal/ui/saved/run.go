// Package saved keeps runs in the browser: in its history, so that they survive a reload, and in a database, for the
// list of saved runs.
package saved

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/order"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/link"
	"github.com/etcdscope/etcdscope/web/wire"
)

// run is a run as the browser keeps it.
type run struct {
	ID    string // of the run, and after "-" of this version of it; "" in the list for the current run
	At    int64  // when it was saved, in ms since 1970
	Name  string // that the user gave it
	About string // "3 members, 2 commands, 1.204 s"
	Link  string
}

// String returns the stored form, which has a line for each field.
func (r *run) String() string {
	return strings.Join([]string{r.ID, strconv.FormatInt(r.At, 10), r.Name, r.About, r.Link}, "\n")
}

func parse(stored string) (r run, ok bool) {
	f := strings.Split(stored, "\n")
	if len(f) != 5 {
		return r, false
	}
	at, err := strconv.ParseInt(f[1], 10, 64)
	return run{ID: f[0], At: at, Name: f[2], About: f[3], Link: f[4]}, err == nil
}

// pendingPrefix starts the storage keys of runs that are waiting to be written to the database. Earlier versions kept
// all runs under such keys.
const pendingPrefix = "run."

// parsePending reads such a run. Its ID comes from its key, because earlier versions had something else in line 1.
func parsePending(id, stored string) (run, bool) {
	_, rest, _ := strings.Cut(stored, "\n")
	return parse(id + "\n" + rest)
}

// family returns the part of the ID that all versions and branches of a run share.
func (r *run) family() string {
	family, _, _ := strings.Cut(r.ID, "-")
	return family
}

// otherModel reports whether another model version saved the run. It does not decode the link, which may be long.
func (r *run) otherModel() bool {
	_, rest, _ := strings.Cut(r.Link, "&m=")
	model, _, _ := strings.Cut(rest, "&")
	return link.Run{Model: model}.OtherModel()
}

// renew gives a changed run a new ID and returns the one that it replaces. If another tab has continued the same run,
// that copy has yet another ID by now, so neither overwrites the other.
func (r *run) renew(version string, at int64) (replaced string) {
	replaced, r.ID, r.At = r.ID, r.family()+"-"+version, at
	return replaced
}

// Summary describes a run in the list.
func Summary(f *wire.Frame, kept *wire.Kept) string {
	parts := []string{tr.N(f.Run.Members, "%d member", "%d members", f.Run.Members),
		tr.N(kept.Commands, "%d command", "%d commands", kept.Commands), tr.Clock(f.Playback.Now)}
	if kept.Branch > 0 {
		parts = append(parts, tr.T("branch %d", kept.Branch+1))
	}
	return strings.Join(parts, ", ")
}

// list is the state of the dialog.
type list struct {
	runs       []run
	deleted    *run // most recently, which can be undone
	persistent bool // the browser has promised not to evict them
}

func (l *list) nodes(date func(ms int64) string) []h.Node {
	order.Stable(l.runs, func(a, b run) int { return cmp.Compare(b.At, a.At) })
	rows := h.El("ul", h.Class("runs"))
	for _, r := range l.runs {
		rows.Add(h.El("li", h.Key(r.ID), widget.Input("text", h.Attr("data-run", r.ID), h.Attr("value", r.Name),
			h.Attr("placeholder", tr.T("Run of %s", date(r.At))), h.Attr("maxlength", "60"),
			h.Label(tr.T("Name of the run of %s", date(r.At)))), h.El("span", r.About),
			h.If(r.ID == "", h.El("em", tr.T("current run"))),
			h.If(r.ID != "", h.List(h.Button(action.OpenSaved{ID: r.ID}, tr.T("Open")),
				h.Button(action.DeleteSaved{ID: r.ID}, h.Class("quiet"), tr.T("Delete")))),
			h.If(r.otherModel(), h.El("small", tr.T("Saved with another model version, so it may replay differently.")))))
	}
	return h.List(widget.Note(tr.T("Runs are saved in this browser only. To move one to another device, share it.")),
		h.If(len(l.runs) == 0, h.El("p", tr.T("There are no saved runs yet. A run is saved as soon as you give a command."))),
		h.If(len(l.runs) > 0 && !l.persistent, widget.Note(tr.T("This browser may delete saved runs when it is short of "+
			"space, and Safari does so after a week without a visit. To be sure of keeping a run, share it or save it "+
			"as a file."))),
		h.If(l.deleted != nil, h.El("p", h.Class("row"), h.Role("status"), tr.T("Deleted."),
			h.Button(action.RestoreSaved, tr.T("Undo")))), rows,
		widget.Foot(widget.Submit("ok", h.Class("primary"), tr.T("Done")), h.Button(action.ChooseFile, tr.T("Open a file"))))
}
