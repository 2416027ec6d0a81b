package console

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/wire"
)

// The card shows only the end of an answer that goes on, such as a watch's. The output has the rest.
const (
	maxAnswerLines = 400
	maxAnswerBytes = 40_000
)

// answer is the latest command and what it has printed so far.
type answer struct {
	lines []wire.Line
	size  int // of their texts
}

// add appends some lines. A command among them starts a new answer.
func (a *answer) add(lines []wire.Line) {
	for _, l := range lines {
		if l.Kind == wire.LineTyped {
			*a = answer{}
		}
		a.lines = append(a.lines, l)
		a.size += len(l.Text)
	}
	for len(a.lines) > maxAnswerLines || a.size > maxAnswerBytes && len(a.lines) > 1 {
		a.size -= len(a.lines[0].Text)
		a.lines[0], a.lines = wire.Line{}, a.lines[1:]
	}
}

// isWide reports whether the answer has output in columns, which wrapping would make hard to read.
func (a *answer) isWide() bool {
	isOutput := func(l wire.Line) bool { return l.Kind == wire.LineOut || l.Kind == wire.LinePage }
	return slices.ContainsFunc(a.lines, isOutput)
}

// text returns the answer for a screen reader.
func (a *answer) text() string {
	var texts []string
	for _, l := range a.lines {
		if l.Kind != wire.LineTyped {
			texts = append(texts, l.Text)
		}
	}
	return strings.Join(texts, "\n")
}

// nodes returns the answer for a card that can be so many characters wide.
func (a *answer) nodes(width int) (nodes []h.Node) {
	for _, l := range a.lines {
		nodes = append(nodes, lineNode(l, width))
	}
	return nodes
}
