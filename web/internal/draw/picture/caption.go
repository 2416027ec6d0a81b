package picture

import (
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Say sets the caption to what the narrator says about the view's subject.
func (c *Canvas) Say(line say.Line) {
	c.Caption = Caption{Text: line.Text.String(), Next: line.Detail.String(), Bad: line.Tone == wire.Bad}
}

// Hint adds an instruction about the controls, or the legend of a diagram, to the end of the caption. Nothing checks a
// hint, so it must state nothing about the run.
func (c *Canvas) Hint(text string) {
	if c.Caption.Text == "" {
		c.Caption.Text = text
	} else {
		c.Caption.Next = strings.TrimSpace(c.Caption.Next + " " + text)
	}
}
