package page

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/link"
	"github.com/etcdscope/etcdscope/web/wire"
)

// keptRun is a run as the browser keeps it: in its database, and in the entry of its history.
type keptRun struct {
	ID    string // of the run, and after "-" of this version of it; "" in the list: it is the one that is shown
	At    int64  // when it was, ms since 1970
	Name  string // that a person gave it; "": none
	About string // what it was then: "3 members, 2 commands, 1.204 s"
	Link  string
}

// String is what is kept: a line for each field.
func (k *keptRun) String() string {
	return strings.Join([]string{k.ID, strconv.FormatInt(k.At, 10), k.Name, k.About, k.Link}, "\n")
}

// parseKept reads it. ok is false if it is none of ours.
func parseKept(kept string) (k keptRun, ok bool) {
	f := strings.Split(kept, "\n")
	if len(f) != 5 {
		return k, false
	}
	at, err := strconv.ParseInt(f[1], 10, 64)
	return keptRun{ID: f[0], At: at, Name: f[2], About: f[3], Link: f[4]}, err == nil
}

// pendingPrefix begins the names of runs that wait in localStorage or sessionStorage to be written to the database.
// Earlier versions kept all runs under such names.
const pendingPrefix = "run."

// pendingKept reads one of those. Its ID is in its name: earlier versions had something else in the first line.
func pendingKept(id, kept string) (keptRun, bool) {
	_, rest, _ := strings.Cut(kept, "\n")
	return parseKept(id + "\n" + rest)
}

// run is the part of the ID that all versions and branches have in common.
func (k *keptRun) run() string {
	run, _, _ := strings.Cut(k.ID, "-")
	return run
}

// otherModel reports whether another model version saved the run. It does not decode the link, which may be long.
func (k *keptRun) otherModel() bool {
	_, rest, _ := strings.Cut(k.Link, "&m=")
	model, _, _ := strings.Cut(rest, "&")
	return link.Run{Model: model}.OtherModel()
}

// renew makes a run that has changed ready to be written, and returns the ID of what it replaces. If another tab has
// gone on with that, it stands under another ID since: so none overwrites the other.
func (k *keptRun) renew(version string, at int64) (replaced string) {
	replaced, k.ID, k.At = k.ID, k.run()+"-"+version, at
	return replaced
}

// aboutRun says what a run is, in the list of runs.
func aboutRun(f *wire.Frame, commands, branch int) string {
	about := count(f.Run.Members, "member") + ", " + count(commands, "command") + ", " + text.Clock(f.Playback.Now)
	if branch > 0 {
		about += ", branch " + strconv.Itoa(branch+1)
	}
	return about
}

// count says how many there are of something.
func count(n int, thing string) string {
	if n != 1 {
		thing += "s"
	}
	return strconv.Itoa(n) + " " + thing
}

// runsForm lists the runs that are kept, the newest first. date says when one was written; gone is the one that was
// deleted last; persistent says that the browser has promised not to evict them.
func runsForm(runs []keptRun, gone *keptRun, persistent bool, date func(int64) string) []Node {
	slices.SortFunc(runs, func(a, b keptRun) int { return cmp.Compare(b.At, a.At) })
	list := h("ul", class("runs"))
	for _, r := range runs {
		row := h("li", key(r.ID), h("input", attr("type", "text"), attr("name", "run-name"), attr("id", "name-"+r.ID),
			attr("value", r.Name), attr("placeholder", "Run of "+date(r.At)), attr("maxlength", "60"),
			attr("aria-label", "Name of the run of "+date(r.At))), h("span", r.About))
		if r.ID == "" {
			row.add(h("em", "shown now"))
		} else {
			row.with(button("reopen "+r.ID, "Open"), button("forget "+r.ID, class("quiet"), "Delete"))
		}
		if r.otherModel() {
			row.add(h("small", keptOtherModel))
		}
		list.add(row)
	}
	page := []Node{h("p", class("note"), keptWhere)}
	if len(runs) == 0 {
		page = append(page, h("p", emptyRuns))
	} else if !persistent {
		page = append(page, h("p", class("note"), keptAtRisk))
	}
	if gone != nil {
		page = append(page, h("p", class("row"), attr("role", "status"), "Deleted.", button("unforget", "Undo")))
	}
	return append(page, list, h("div", class("foot"), h("button", attr("value", "ok"), class("primary"), "Done"),
		button("choose", "Open a file"), h("input", attr("type", "file"), attr("id", "run-file"), attr("hidden", ""))))
}
