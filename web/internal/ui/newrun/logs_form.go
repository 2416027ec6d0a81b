package newrun

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
)

// logsForm draws Logs, together with what follows from them.
type logsForm struct {
	logs    *Logs
	state   []etcd.Initial // nil if there is a problem
	problem error
}

// Form returns the dialog's contents. An empty field shows the value that it will get, and a problem is shown under
// the field that causes it.
func (l *Logs) Form() []h.Node {
	state, problem := l.state()
	f := logsForm{l, state, problem}

	buttons := h.El("div", h.Class("row"))
	for i, example := range examples {
		buttons.Add(h.El("button", h.Attr("type", "button"), h.Attr("data-example", strconv.Itoa(i)),
			tr.Lookup(example.name)))
	}
	rows := h.El("div", h.Class("log-rows"))
	for i, name := range l.names() {
		rows.Add(f.row(i, name))
	}

	return h.Named(h.List(
		h.El("div", h.Class("side-by-side"),
			fieldset(tr.T("Members"), numbers("members", sim.MaxMembers, l.members)),
			fieldset(tr.T("Examples from the Raft paper"), buttons)),
		widget.Note(f.hint()),
		rows,
		h.El("div", h.Class("log-roles"),
			labeled(tr.T("Already the leader"), f.memberChoice("leader", tr.T("nobody"), l.names())),
			labeled(tr.T("Times out first"), f.memberChoice("first-timeout", tr.T("at random"), l.names())),
			f.problemOf(0)),
		widget.Note(f.leaderNote()),
		widget.Foot(widget.Submit("ok", h.Class("primary"), tr.T("Start")), widget.Submit("cancel", tr.T("Cancel")))),
		l.shownNames())
}

// hint says how to fill in the form. Once only some terms are typed, it says what that does to the others.
func (f logsForm) hint() string {
	var implied []string
	for i, name := range f.logs.names() {
		if f.state != nil && strings.TrimSpace(f.logs.typed[name+".term"]) == "" {
			implied = append(implied, name+"="+strconv.Itoa(int(f.state[i].HardState.Term)))
		}
	}
	if len(implied) == f.logs.members && f.logs.typed["leader"] == "" && f.startsInALaterTerm() {
		term := f.state[0].HardState.Term
		return tr.T("The members start in term %d, because Raft cannot reach this state in term %d.", term, term-1)
	}
	if len(implied) == 0 || len(implied) == f.logs.members {
		return tr.T("Type each entry's term, as in 1, 1, 2, 3, or paste one line per member. The rest is optional.")
	}
	return tr.T("An empty Term follows the other members: %s. Type a member's term to keep it lower.",
		strings.Join(implied, ", "))
}

// startsInALaterTerm reports whether there are entries, and all of them are from before the first member's term.
func (f logsForm) startsInALaterTerm() bool {
	var newest raft.Term
	for _, member := range f.state {
		for _, entry := range member.Entries {
			newest = max(newest, entry.Term)
		}
	}
	return newest > 0 && f.state[0].HardState.Term > newest
}

func (f logsForm) leaderNote() string {
	if leader := f.logs.typed["leader"]; f.logs.isDown(leader) {
		return tr.T("%s won its term and then crashed, so the run starts without a leader.", leader)
	}
	return tr.T("As in etcd, a leader with no entry of its own term starts by appending an empty one.")
}

func (f logsForm) row(i int, name string) h.Node {
	term, commit, vote := "", "", tr.T("auto")
	if f.state != nil {
		hard := f.state[i].HardState
		term, commit = strconv.Itoa(int(hard.Term)), strconv.Itoa(int(hard.Commit))
		if hard.Vote != 0 {
			vote = tr.T("auto (%v)", hard.Vote)
		}
	}
	if f.logs.typed[name+".vote"] != "" {
		vote = tr.T("auto")
	}

	return h.El("div", h.Key(name), h.Class("log-row"), h.Role("group"), h.Label(name), h.El("b", name),
		labeled(tr.T("Terms of the entries"), f.text(name+".log", tr.T("empty"), "text")),
		labeled(tr.T("Term"), f.text(name+".term", term, "numeric")),
		labeled(tr.T("Voted for"), f.memberChoice(name+".vote", vote, append(f.logs.names(), "none"))),
		labeled(tr.T("Commit index"), f.text(name+".commit", commit, "numeric")),
		labeled(tr.T("Down"), widget.Input("checkbox", h.Attr("name", name+".down"), h.Flag("checked", f.logs.isDown(name)))),
		f.problemOf(i+1))
}

func labeled(label string, field h.Node) h.Node { return h.El("label", h.El("span", label), field) }

func (f logsForm) text(key, placeholder, keyboard string) h.Node {
	return widget.Input("text", h.Attr("name", key), h.State("aria-invalid", config.KeyOf(f.problem) == key),
		h.Attr("value", f.logs.typed[key]), h.Attr("placeholder", placeholder), h.Attr("inputmode", keyboard),
		h.Attr("autocomplete", "off"))
}

func (f logsForm) memberChoice(key, unset string, values []string) h.Node {
	chosen := f.logs.typed[key]
	if chosen != "" && !slices.Contains(values, chosen) {
		values = append(values, chosen) // The cluster has shrunk, and the problem names this member.
	}

	list := h.El("select", h.Attr("name", key), h.State("aria-invalid", config.KeyOf(f.problem) == key),
		h.El("option", h.Key("unset"), h.Attr("value", ""), h.Flag("selected", chosen == ""), unset))
	for _, value := range values {
		label := value
		if value == "none" {
			label = tr.T("nobody")
		}
		list.Add(h.El("option", h.Key(value), h.Attr("value", value), h.Flag("selected", value == chosen), label))
	}
	return list
}

// problemOf returns the place for a problem with a member's row, or with the whole cluster if the member is 0.
func (f logsForm) problemOf(member int) h.Node {
	place := h.El("p", h.Class("wrong"), h.Role("status"))
	about, _ := script.SplitKey(config.KeyOf(f.problem))
	if f.problem != nil && about == member {
		place.With(tr.Error(f.problem) + ".")
	}
	return place
}
