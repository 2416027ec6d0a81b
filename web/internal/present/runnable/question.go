package runnable

import (
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/etcdscope/etcdscope/internal/headless/tutorial"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
)

// questionNodes returns the form for what a block's command is waiting for, if it is.
func (p *Page) questionNodes(number int) []h.Node {
	if !p.asks(number) {
		return nil
	}
	q := p.session.Question
	first := q.Blanks[0]
	label := tr.T("Run")
	var parts []h.Node
	switch q.Kind {
	case tutorial.Values:
		parts = h.List(h.El("p", tr.T("Check the values for this run.")), commandWithBlanks(q.Result.Text, q.Blanks))
	case tutorial.Password:
		label = tr.T("Continue")
		parts = h.List(h.El("p", tr.T("Any password will do. Don't use a real one, because it is not kept secret.")),
			h.El("code", h.Class("er-command"), first.Written, blankField(0, first)))
	case tutorial.Transaction:
		hint := tr.T("Enter the comparisons, the requests on success and the requests on failure, with a blank line " +
			"between them.")
		parts = h.List(h.El("p", hint), textArea(hint, first.Value))
	case tutorial.File:
		label = tr.T("Save")
		parts = h.List(h.El("p", h.El("code", first.Written)), textArea(first.Written, first.Value))
	}
	key := resultID(q.Result) + first.Written
	return h.List(form("answer", key, parts, submitBar(label, cancelButton("cancel"))))
}

// commandWithBlanks returns a command with a field where each blank first occurs.
func commandWithBlanks(command string, blanks []tutorial.Blank) h.Node {
	line := h.El("code", h.Class("er-command"))
	placed := make([]bool, len(blanks))
	for range blanks {
		next, at := 0, len(command)+1
		for i, b := range blanks {
			found := strings.Index(command, b.Written)
			if found < 0 {
				found = len(command) // It overlaps another blank, so its field goes at the end.
			}
			if !placed[i] && found < at {
				next, at = i, found
			}
		}
		placed[next] = true
		line.With(command[:at], blankField(next, blanks[next]))
		command = strings.TrimPrefix(command[at:], blanks[next].Written)
	}
	line.With(command)
	return line
}

// blankField returns a blank's control. Its name is its position among the answer's values.
func blankField(position int, b tutorial.Blank) h.Node {
	const narrowest, widest = 12, 60
	name := h.Attr("name", strconv.Itoa(position))
	if b.Choices == nil {
		size := min(max(utf8.RuneCountInString(b.Value), len(b.Written), narrowest), widest)
		return field("input", b.Written, name, h.Attr("value", b.Value), h.Attr("placeholder", b.Written),
			h.Title(b.Written), h.Attr("size", strconv.Itoa(size)), h.Flag("required", b.Required))
	}

	list := h.El("select", name, h.Label(b.Written), h.Title(b.Written))
	for _, c := range b.Choices {
		text := c.Value
		if !c.Label.IsZero() {
			text += " (" + tr.Of(c.Label) + ")"
		}
		list.Add(h.El("option", h.Attr("value", c.Value), h.Flag("selected", c.Value == b.Value), text))
	}
	return list
}
