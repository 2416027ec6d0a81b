package homework

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/internal/headless/exercise"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
)

type query struct{ *exercise.Query }

func commandText(c exercise.Command) string {
	if c.Value == "" {
		return "del " + c.Key
	}
	return "put " + c.Key + " " + c.Value
}

func (q query) compaction() string { return "compaction " + strconv.Itoa(q.Compacted) }

func (q query) command() string {
	if q.Watch {
		return fmt.Sprintf("watch %s --rev %d", q.Name, q.At)
	}
	return fmt.Sprintf("get %s --rev %d", q.Name, q.At)
}

// inWords is the situation without the picture of the commands.
func (q query) inWords() string {
	var commands []string
	for _, c := range q.Commands {
		commands = append(commands, "`"+commandText(c)+"`")
	}
	return tr.T("A new etcd cluster, which is at revision 1, runs %s.", tr.List(append(commands, "`"+q.compaction()+"`")))
}

func (q query) situation() string {
	return tr.T("A new etcd cluster, which is at revision 1, runs these etcdctl commands in order.")
}

func (q query) prompt() string {
	if q.Watch {
		return tr.T("Which events does “%s” receive?", q.command())
	}
	return tr.T("What does “%s” return?", q.command())
}

func (q query) label(option int) string {
	r := q.Responses[option]
	switch {
	case r.Compacted:
		return tr.T("An error: compacted")
	case len(r.Results) == 0 && q.Watch:
		return tr.T("None so far")
	case len(r.Results) == 0:
		return tr.T("No such key")
	case !q.Watch:
		return tr.T("The value %s", r.Results[0].Value) // A bare number would look like a revision.
	}

	var events []string
	for _, event := range r.Results {
		if event.Value == "" {
			events = append(events, "DELETE")
		} else {
			events = append(events, "PUT "+event.Value)
		}
	}
	return strings.Join(events, ", ")
}

func (q query) picture(explained int) h.Node {
	solved := explained != unexplained
	row := func(class, command, note string) h.Node {
		return h.El("tr", h.Class(class), h.El("td", h.El("code", command)), h.If(solved, h.El("td", note)))
	}

	body := h.El("tbody")
	for i, c := range q.Commands {
		revision, changed := q.Revision(i)
		note := strconv.Itoa(revision)
		if !changed {
			note = tr.T("still %d: nothing to delete", revision)
		}
		isSource := solved && !q.Response().Compacted && slices.Contains(q.Sources(), i)
		body.Add(row(when(isSource, "hw-subject"), commandText(c), note))
	}
	body.Add(row(when(solved && q.Response().Compacted, "hw-subject"), q.compaction(), tr.T("still %d", q.Latest())))
	body.Add(row("hw-asked", q.command(), ""))
	return h.El("table", h.Class("hw-commands"),
		h.El("thead", h.El("tr", columnHeading(tr.T("Command")), h.If(solved, columnHeading(tr.T("Revision"))))), body)
}

func (q query) reason(option int) string {
	var idle []string
	for i := range q.Commands {
		if _, changed := q.Revision(i); !changed {
			idle = append(idle, strconv.Itoa(i+1))
		}
	}
	if q.Response().Compacted {
		return tr.T("It fails, because revision %d is before the compaction at %d. etcd reports an error rather than "+
			"answer from what is left.", q.At, q.Compacted)
	}
	expectsError := q.Responses[option].Compacted && q.At > q.Compacted
	return sentences(q.answer(), when(expectsError, tr.T("Only the revisions before %d are compacted.", q.Compacted)),
		when(len(idle) > 0, tr.N(len(idle), "Command %s makes no revision, because it has nothing to delete.",
			"Commands %s make no revision, because they have nothing to delete.", tr.List(idle))))
}

// answer explains a response that is not an error.
func (q query) answer() string {
	var revisions []string
	for _, source := range q.Sources() {
		revision, _ := q.Revision(source)
		revisions = append(revisions, strconv.Itoa(revision))
	}
	atEdge := when(q.At == q.Compacted, tr.T("A compaction keeps its own revision available."))

	switch {
	case q.Watch && len(revisions) == 0:
		return sentences(tr.T("The key has not changed at revision %d or since, and a watch sends only changes.", q.At),
			atEdge)
	case q.Watch && revisions[0] != strconv.Itoa(q.At):
		return sentences(tr.N(len(revisions), "The watch gets nothing from before revision %d. Since then, the key has "+
			"changed only at revision %s.", "The watch gets nothing from before revision %d. Since then, the key has "+
			"changed at revisions %s.", q.At, tr.List(revisions)), atEdge)
	case q.Watch:
		return sentences(tr.N(len(revisions), "A watch includes the revision that it starts from, so it gets the key's "+
			"change at revision %s.", "A watch includes the revision that it starts from, so it gets the key's changes "+
			"at revisions %s.", tr.List(revisions)), atEdge)
	case len(revisions) == 0:
		return sentences(tr.T("The key had not been written yet at revision %d.", q.At), atEdge)
	}

	source := q.Sources()[0]
	written, _ := q.Revision(source)
	if q.Commands[source].Value == "" {
		return sentences(tr.T("The key's last change up to revision %d was the delete at revision %d.", q.At, written),
			atEdge)
	}
	text := tr.T("The key's last change up to revision %d was “%s”, at revision %d.", q.At,
		commandText(q.Commands[source]), written)
	if written < q.Compacted {
		return sentences(text, tr.T("The compaction kept it, because it was still current at revision %d.", q.Compacted),
			atEdge)
	}
	return sentences(text, atEdge)
}

// run starts with only the commands, because the Keys view would give the answer away.
func (q query) run(option int) run {
	r := run{title: tr.T("Watch it run"), view: "console", stepView: "keys",
		settings: []string{"members=3 clients=1"}}
	r.situation = q.inWords()
	for _, c := range q.Commands {
		r.setup = append(r.setup, commandText(c))
	}
	r.setup = append(r.setup, q.compaction(), fmt.Sprintf("expect revision == %d", q.Latest()))

	s := step{label: q.command(), caption: q.reason(option), lines: []string{"clear", q.command()}}
	switch response := q.Response(); {
	case response.Compacted:
		s.lines = append(s.lines, "expect c1.output contains compacted")
	case q.Watch:
		s.lines = append(s.lines, fmt.Sprintf("expect c1.events == %d and c1.watching == 1", len(response.Results)))
	case len(response.Results) == 0:
		s.lines = append(s.lines, "expect c1.last == acknowledged and c1.output == none")
	default:
		s.lines = append(s.lines, "expect c1.output contains "+response.Results[0].Value)
	}
	r.steps = []step{s}
	return r
}
