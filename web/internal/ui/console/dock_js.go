package console

import (
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
)

// Dock makes the console a pane of a drill, whose output is always open and fits its width, or ends that.
func (c *Console) Dock(on bool) {
	if on == c.docked {
		return
	}
	c.docked = on
	c.showOutput(on)
	c.ForgetLast()
	c.showHint()
	c.env.SetState("prompt", "")
}

// SetTerminal says whether the run has hosts=. The console is the main way to act on such a run, so its output opens
// if the picture can spare the room.
func (c *Console) SetTerminal(on, hasRoom bool) {
	c.opensItself = on && hasRoom
	if on == c.terminal {
		return
	}
	c.terminal = on
	c.showHint()
	c.revealTerminal()
}

func (c *Console) revealTerminal() {
	if c.opensItself && c.env.IsSitePage() {
		c.env.SetState("prompt", "open")
		c.showOutput(true)
	}
}

// OpenTerminal opens the output and puts the cursor in the prompt.
func (c *Console) OpenTerminal() {
	c.Focus()
	c.showOutput(true)
}

// Draft puts a line in the prompt, for the user to complete and confirm.
func (c *Console) Draft(a action.Draft) {
	c.reveal()
	c.set(a.Line)
	c.Focus()
	at := strings.LastIndex(a.Line, a.Blank) // Without a blank, this is the end.
	c.input.Call("setSelectionRange", at, at+len(a.Blank))
}

// reveal brings a docked console to the front, if another pane hides its output.
func (c *Console) reveal() {
	if c.docked && !c.output.Rendered() {
		c.env.Perform(action.ConsolePane)
	}
}

// resized keeps the latest output in sight when the console's pane appears or changes its size.
func (c *Console) resized() {
	if !c.reading && (c.docked || !c.output.Hidden()) {
		c.showOutput(true)
	}
}

// width returns how many characters output may have in a line, or 0 if it scrolls sideways.
func (c *Console) width() int {
	const margins = 72 // pixels, with a scroll bar and with slack for fonts that round their widths up
	if !c.docked {
		return 0
	}
	return max(int((c.env.El("console").Viewport().W-margins)/characterWidth), 1)
}
