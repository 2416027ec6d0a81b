package console

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/narrate/cmdtext"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui"
	"github.com/etcdscope/etcdscope/web/internal/ui/dom"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/intent"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Console is the prompt and the output.
type Console struct {
	Editor *Editor

	env           *ui.Env
	input, output dom.Element
	card          dom.Element
	history       History
	scrollback    scrollback
	answer        answer
	awaited       bool // the user wants to read the last command's output, however long it is
	reading       bool // the user has scrolled up
	running       bool // a command has not ended yet
	wantsPassword bool // and waits for one
	docked        bool // it is a pane of a drill
	terminal      bool // the run has hosts=
	opensItself   bool // and its output opens without being asked to

	session  Session
	attached bool // the output belongs to the session
	unstored bool
	storing  *dom.Timer
}

const (
	inputRows = 8  // the most that the prompt shows at once
	minHeight = 60 // of the output, in pixels; the style sheet sets the maximum

	characterWidth = 7.8 // in pixels
	resizeStep     = 20  // pixels for each press of an arrow key
	maxEndDistance = 20  // pixels, which is about a line
	farBottom      = 1e7 // a scroll position beyond the end of any output

	maxLastBytes = 400 // of the line that is repeated beside the prompt
)

// New returns the console of a page.
func New(env *ui.Env) *Console {
	c := &Console{env: env, input: env.El("input"), output: env.El("lines"), card: env.El("reply"),
		Editor: newEditor(env)}
	c.listenToCard()
	c.storing = env.NewTimer(c.store)
	env.OnWindow("pagehide", func(dom.Event) { c.store() })
	env.On(c.input, "keydown", c.key)
	env.On(c.input, "input", func(dom.Event) { c.fit() })
	env.On(env.El("prompt"), "submit", func(e dom.Event) {
		e.PreventDefault()
		c.submit()
	})
	env.On(c.output, "scroll", func(dom.Event) { c.scrolled() })
	env.OnResize(c.output, c.resized)
	grip := env.El("grip")
	env.On(grip, "pointerdown", func(e dom.Event) { e.Capture(grip) })
	env.On(grip, "pointermove", func(e dom.Event) {
		if e.Mouse().Buttons() != 0 {
			c.resize(c.output.Box().Y - e.Point().Y)
		}
	})
	env.On(grip, "keydown", func(e dom.Event) {
		if by := ui.Direction(e).Y; by != 0 {
			c.resize(-resizeStep * by)
			e.Consume()
		}
	})
	return c
}

func (c *Console) submit() {
	line := strings.TrimRight(c.input.Field().Value(), " \t\n") // A line of a here-document keeps its indentation.
	c.set("")
	if strings.TrimSpace(line) == "clear" && !c.wantsPassword {
		c.Clear()
		return
	}
	c.Enter(line)
}

// Enter runs a line as if it had been typed. An empty one ends a list in a transaction that is being typed.
func (c *Console) Enter(line string) {
	if line != "" && !c.wantsPassword {
		c.history.Add(line)
	}
	c.reveal()
	typed := intent.Typed(line)
	typed.AtOnce = true
	c.env.Perform(typed)
	c.awaited = true
}

// SetRunning makes the prompt say whether a command is still running, because it accepts the next one either way.
func (c *Console) SetRunning(running, wantsPassword bool) {
	if running != c.running || wantsPassword != c.wantsPassword {
		c.running = running
		c.wantsPassword = wantsPassword
		c.input.ToggleClass("masked", wantsPassword)
		c.showHint()
	}
}

func (c *Console) showHint() {
	hint := tr.T("Try put replicas 5, or help")
	if c.wantsPassword {
		hint = tr.T("Type the password, or press Ctrl-C")
	} else if c.running {
		hint = tr.T("A command is still running…")
	} else if c.docked {
		hint = tr.T("Type a command, or help")
	} else if c.terminal {
		hint = tr.T("Type or paste commands, or help")
	}
	c.output.SetAttribute("data-hint", tr.T("This shell is connected to the cluster. Choose a command from the list, "+
		"or type one below."))
	c.input.SetAttribute("placeholder", hint)
}

// CommandGiven notes that the next output answers a button, and whether it is the reason for pressing that button.
func (c *Console) CommandGiven(awaited bool) {
	c.forgetAnswer()
	c.awaited = awaited
}

func (c *Console) key(e dom.Event) {
	line := c.input.Field().Value()
	switch by := int(ui.Direction(e).Y); {
	case e.Key() == "Enter" && !e.ShiftKey() && !e.Get("isComposing").Bool():
		c.submit()
	case by != 0 && (!strings.Contains(line, "\n") || c.history.Holds(line)): // Otherwise the cursor moves.
		c.set(c.history.Move(by, line))
	case e.Key() == "c" && e.CtrlKey() && !c.hasSelection():
		c.set("")
		c.env.Perform(intent.Typed(cmdtext.CtrlC))
	case e.Key() == "r" && e.CtrlKey():
		found, ok := c.history.Search(line)
		if !ok {
			c.showLast(wire.Line{Kind: wire.LineNote, Text: tr.T("No earlier command contains %q.", c.history.query)})
		}
		c.set(found)
	case e.Key() == "Tab" && line != "" && !e.ShiftKey(): // Tab leaves an empty field, as it does everywhere.
		c.env.Ask(wire.Action{Kind: wire.Complete, Text: line})
	default:
		return
	}
	e.PreventDefault()
}

// hasSelection reports whether Ctrl-C has something to copy.
func (c *Console) hasSelection() bool {
	return c.input.Get("selectionStart").Int() != c.input.Get("selectionEnd").Int() ||
		c.input.Get("ownerDocument").Call("getSelection").Call("toString").String() != ""
}

func (c *Console) set(line string) {
	c.input.Field().SetValue(line)
	c.fit()
}

func (c *Console) fit() {
	c.input.SetAttribute("rows", strconv.Itoa(min(1+strings.Count(c.input.Field().Value(), "\n"), inputRows)))
	for rows := 2; c.docked && rows <= inputRows && c.input.Unseen().H > 1; rows++ { // Long lines wrap there.
		c.input.SetAttribute("rows", strconv.Itoa(rows))
	}
}

// Complete types what the completions have in common, and lists them if there are several.
func (c *Console) Complete(completions []string) {
	if dom.Focused().Is(c.input) {
		c.set(completed(c.input.Field().Value(), completions))
	}
	if len(completions) > 1 {
		c.reveal()
		c.CommandGiven(true)
		c.reading = false
		c.Print([]wire.Line{{Kind: wire.LineNote, Text: strings.Join(completions, "\n")}})
	}
}

// Print adds lines to the output, and repeats the last one, or the last error, beside the prompt.
func (c *Console) Print(lines []wire.Line) {
	if len(lines) == 0 {
		return
	}
	last, urgent := lines[len(lines)-1], false
	follows := !c.reading
	for _, l := range lines {
		follows = follows || l.Kind == wire.LineTyped || l.Kind == wire.LineErr
		urgent = urgent || l.Kind == wire.LinePage || l.Kind == wire.LineCaution
		if l.Kind == wire.LineErr {
			last = l
		}
		if l.Kind == wire.LineTyped {
			c.hideCard()
		}
	}

	c.scrollback.add(lines)
	c.changed()
	c.env.El("output-toggle").Show(true)
	c.showLast(last)
	if !c.output.Hidden() {
		if follows || urgent { // Otherwise nothing moves while someone reads.
			c.showOutput(true)
		}
		return
	}

	c.catchUp()
	announced := last.Kind == wire.LineErr || last.Kind == wire.LineOut
	if announced {
		c.env.SetText("live", last.Text) // The output is a live region too, but only while it is open.
	}
	wanted := urgent || last.Kind == wire.LineErr || c.awaited
	if !wanted {
		return
	}
	c.answer.add(lines)
	long := urgent || last.Kind != wire.LineTyped && !c.fitsBesidePrompt(last)
	switch {
	case long && c.opensItself:
		c.showOutput(true)
	case long || c.ShowsAnswer():
		c.showCard(last.Kind == wire.LineErr)
		if !announced && long { // It is help, a caution or a list of completions.
			c.env.SetText("live", c.answer.text())
		}
	}
}

// atEnd reports whether the output is scrolled to its end, give or take a line.
func (c *Console) atEnd() bool { return c.output.Unseen().H < maxEndDistance }

func (c *Console) scrolled() {
	c.reading = !c.atEnd()
	if !c.reading && c.scrollback.behind() {
		c.showOutput(!c.output.Hidden())
	}
	c.measure()
}

func (c *Console) catchUp() {
	hadNotice := c.scrollback.from > 0
	c.scrollback.width = c.width()
	nodes, dropped := c.scrollback.catchUp()
	for range dropped {
		c.output.Find("div").Remove()
	}
	c.output.Call("insertAdjacentHTML", "beforeend", h.HTML(nodes))
	if c.scrollback.from > 0 && !hadNotice {
		c.output.Call("insertAdjacentHTML", "afterbegin", h.HTML([]h.Node{notice()}))
	}
}

// SaveOutput offers the output as a file, including what is no longer shown.
func (c *Console) SaveOutput() { c.env.Save(dom.Blob(c.scrollback.log(), "text/plain"), "-log.txt") }

func (c *Console) showLast(l wire.Line) {
	short := strings.ReplaceAll(l.Text[:min(len(l.Text), maxLastBytes)], "\n", " · ")
	c.env.SetText("last", short)
	c.env.El("last").SetClass("last " + l.Kind.String())
}

// Clear removes all output.
func (c *Console) Clear() {
	c.output.SetTextContent("")
	c.scrollback, c.reading = scrollback{}, false
	c.changed()
	c.measure()
	c.ForgetLast()
}

// Reset removes and folds the output, which would be mistaken for that of the next run.
func (c *Console) Reset() {
	c.Clear()
	c.showOutput(false)
}

// ForgetLast clears the line beside the prompt, and closes the card.
func (c *Console) ForgetLast() {
	c.showLast(wire.Line{})
	c.forgetAnswer()
}

// Focus puts the cursor in the prompt. A narrow page shows the prompt only from then on.
func (c *Console) Focus() {
	c.env.SetState("prompt", "open")
	c.input.Focus()
}

// TogglePrompt shows or hides the prompt of a narrow page.
func (c *Console) TogglePrompt() {
	if c.input.Rendered() {
		c.Leave()
		c.ForgetLast()
	} else {
		c.Focus()
	}
}

// Leave closes the output or the card, and returns to the stage.
func (c *Console) Leave() {
	c.CloseAnswer()
	c.showOutput(false)
	c.env.SetState("prompt", "")
	c.env.FocusStage()
	if c.docked { // The stage may be hidden.
		c.env.El("panes").Find("[aria-pressed=true]").FocusInPlace()
	}
}

// ToggleOutput opens or closes the output.
func (c *Console) ToggleOutput() { c.showOutput(c.output.Hidden()) }

func (c *Console) showOutput(open bool) {
	open = open || c.docked
	if open {
		c.forgetAnswer()
	}
	c.catchUp()
	c.reading = false
	c.output.Show(open)
	c.env.El("output-toggle").SetAttribute("aria-expanded", strconv.FormatBool(open))
	c.env.El("app").Toggle("data-lines", open)
	c.output.ScrollTo(scene.Point{Y: farBottom})
	c.measure()
}

// measure says how much of the longest line is out of sight.
func (c *Console) measure() {
	n := int(c.overhang() / characterWidth)
	c.env.El("wider").Show(n > 0)
	c.env.SetText("wider", tr.N(n, "%d more character", "%d more characters", n))
}

// overhang returns how many pixels the lines in sight extend beyond the right edge. Unless the user has scrolled up,
// only the output of the latest command in this run counts.
func (c *Console) overhang() (most float64) {
	unseen := c.output.Unseen().W
	if unseen <= 0 {
		return 0
	}
	pane := c.output.Box()
	edge := pane.X + c.output.Viewport().W
	for line := c.output.Get("lastElementChild"); line.Truthy(); line = line.Get("previousElementSibling") {
		box := line.Call("getBoundingClientRect")
		if box.Get("bottom").Float() <= pane.Y || !c.reading && line.Call("matches", ".in, [data-new-run]").Bool() {
			break
		}
		if box.Get("top").Float() < pane.Y+pane.H {
			most = max(most, box.Get("left").Float()+line.Get("scrollWidth").Float()-edge)
		}
	}
	return min(most, unseen)
}

// markNewRun keeps what earlier runs have printed out of overhang.
func (c *Console) markNewRun() {
	if last := c.output.Get("lastElementChild"); last.Truthy() {
		last.Call("setAttribute", "data-new-run", "")
	}
	c.measure()
}

// ScrollOutput scrolls the output to the right.
func (c *Console) ScrollOutput() {
	at := c.output.Scroll()
	at.X += c.output.Viewport().W / 2
	c.output.ScrollTo(at)
}

func (c *Console) resize(by float64) {
	c.output.SetPixels("height", max(minHeight, c.output.OffsetHeight()+by))
	share := 100 * c.output.OffsetHeight() / c.env.El("page").OffsetHeight()
	c.env.El("grip").SetAttribute("aria-valuenow", strconv.Itoa(int(share)))
	c.measure()
}
