package console

import (
	"github.com/etcdscope/etcdscope/web/internal/dom"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// AskForFile asks for the contents of a file that a command reads.
func (c *Console) AskForFile(name string) {
	dialog, field := c.env.El("dlg-paste"), c.env.El("paste")
	c.env.SetText("h-paste", tr.T("Paste the contents of %s", name))
	field.Field().SetValue("")
	dialog.Set("returnValue", "")
	dialog.ShowModal()
	field.Focus()
}

func (c *Console) pasted(dom.Event) {
	if c.env.El("dlg-paste").Get("returnValue").String() == "ok" {
		c.env.Ask(wire.Action{Kind: wire.Paste, Text: c.env.El("paste").Field().Value()})
	}
	c.input.Focus()
}
