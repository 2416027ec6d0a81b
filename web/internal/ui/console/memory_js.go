package console

import (
	"github.com/etcdscope/etcdscope/web/internal/ui"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Session says where the console's output is stored, so that it survives a reload and a visit to another page.
type Session struct {
	Lifetime ui.Lifetime
	Key      string // "" if the output is not stored
	Run      string // identifies the run; what another one left under the same key is dropped
}

const storeAfter = 500 // ms

// Attach makes the console that of a run that has just opened, and shows what it printed before.
func (c *Console) Attach(s Session, resumed bool) {
	previous := c.session
	c.Detach()
	var lines []wire.Line
	if resumed && s.Key != "" {
		lines = decodeOutput(c.env.Stored(s.Lifetime, s.Key), s.Run)
	}
	if len(lines) > 0 || previous.Key != "" && previous.Key != s.Key {
		c.Reset()
	}
	c.markNewRun()
	c.session = s
	c.attached = s.Key != ""
	c.changed()

	for _, l := range lines {
		if l.Kind == wire.LineTyped {
			c.history.Add(l.Text)
		}
	}
	if len(lines) > 0 {
		c.scrollback.add(lines)
		c.env.El("output-toggle").Show(true)
		c.showOutput(false)
	}
	c.revealTerminal()
}

// Detach stores the output for the last time, because another run is about to replace this one.
func (c *Console) Detach() {
	c.store()
	c.attached = false
}

func (c *Console) changed() {
	if !c.unstored && c.env.Options.Storage {
		c.unstored = true
		c.storing.Start(storeAfter)
	}
}

func (c *Console) store() {
	if c.attached && c.unstored {
		c.env.Store(c.session.Lifetime, c.session.Key, encodeOutput(c.session.Run, c.scrollback.kept))
	}
	c.unstored = false
}
