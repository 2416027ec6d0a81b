package fromrun

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/shell"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
)

// wordingOf returns a command as a person would write it, just before it is given.
func wordingOf(given script.Command, w *world.World) string {
	switch c := given.(type) {
	case script.Call:
		if c.Client == "c1" {
			c.Client = ""
		}
		return c.String()
	case script.Shell:
		text := strings.TrimSpace(c.Text)
		statements := walkthrough.Parse(text).Start().Statements()
		if len(statements) == 1 && statements[0].Text == text && (c.Client == "" || c.Client == "c1") {
			return text
		}
	case script.Drop, script.Delay, script.Duplicate, script.Hold, script.Deliver:
		return describeMessage(c, w)
	}
	return given.String()
}

// describeMessage names a message by its kind and direction, because its number depends on timing.
func describeMessage(c script.Command, w *world.World) string {
	verb, _ := walkthrough.FirstWord(c.String())
	delay, _ := c.(script.Delay)
	for _, f := range w.InFlight() {
		described := script.Described{Verb: verb, Kind: f.Kind(), By: delay.By,
			From: script.Name(f.From.String()), To: script.Name(f.To.String())}
		if described.Numbered(f.ID) == c {
			return described.String()
		}
	}
	return c.String()
}

// nameLeases keeps the ID of a lease in a variable if later commands use it, because IDs depend on timing too.
func (o *original) nameLeases(w *world.World) {
	named := 0
	all := w.Console().Printed()
	for i := all.First(); i < all.Len(); i++ {
		p := all.Ref(i)
		granted, isGrant := replyOf(p).(api.LeaseGrantReply)
		hex := strconv.FormatUint(uint64(granted.ID), 16)
		if !isGrant || !is[script.Call](p.Command) || !o.mentions(hex) {
			continue
		}

		named++
		name := "lease"
		if named > 1 {
			name += strconv.Itoa(named)
		}
		id := regexp.MustCompile(`\b0*` + hex + `\b`)
		for c := range o.commands {
			switch {
			case c.id == p.ID && is[script.Call](c.given):
				c.text = name + "=$(etcdctl " + c.text + " | cut -d' ' -f2)"
			case id.MatchString(c.text):
				c.text = id.ReplaceAllLiteralString(forShell(c), "$"+name)
			}
		}
	}
}

func forShell(c *command) string {
	if is[script.Shell](c.given) || strings.HasPrefix(c.text, "etcdctl ") {
		return c.text
	}
	return "etcdctl " + c.text
}

// loadShownMost is how long a step shows a new load, unless the result depends on more.
const loadShownMost = 10 * sim.Second

// looseWordings returns ways to write an action at any time, from the plainest on.
func (a *action) looseWordings(withExample bool) (wordings []string) {
	texts := a.texts(withExample)
	together := strings.Join(texts, " &\n")
	last := a.commands[len(a.commands)-1].given
	if load, isLoad := last.(script.Load); isLoad && !load.Off() {
		wordings = append(wordings, together+wait(min(max(rounded(a.span(), 1), sim.Second), loadShownMost)))
	}

	if !a.hasEarlyFault() {
		wordings = append(wordings, strings.Join(texts, "\n"))
	}
	wordings = append(wordings, together)
	if m := a.awaited; m.Kind != "" {
		wordings = append(wordings, together+"\nrun until "+string(m.From)+".sending "+m.Kind+" > 0 within 10s")
	}
	wordings = append(wordings, together+wait(rounded(a.span(), 1)), together+wait(rounded(a.span(), 2)))
	if is[script.Shell](last) || is[script.Kubectl](last) || is[script.KeepAlive](last) { // A figure waits for a shell.
		wordings = append(wordings, together+" &"+wait(rounded(a.span(), 1)))
	}
	return slices.Compact(wordings)
}

// hasEarlyFault reports whether a fault comes before the action's last command. On a line of its own it would play out,
// and its effects would then come before commands that they came after in the run.
func (a *action) hasEarlyFault() bool {
	for _, c := range a.commands[:len(a.commands)-1] {
		category := script.CategoryOf(c.given.String())
		if category == script.Processes || category == script.Network {
			return true
		}
	}
	return false
}

// timedWordings returns ways to write an action that begin and end at its own times, rounded to a unit.
func (a *action) timedWordings(unit sim.Time) (wordings []string) {
	from := nearest(a.from, unit)
	rest := wait(nearest(a.to, unit) - from)
	if a.isOpenEnded() {
		wordings = append(wordings, strings.Join(a.texts(true), " &\n"))
	}

	var lines []string
	for i, c := range a.commands {
		switch {
		case !isPlain(c.given):
			lines = append(lines, script.At{At: from, Command: c.given}.String())
			if i < len(a.commands)-1 {
				lines = append(lines, "run 0s")
			}
		case i < len(a.commands)-1:
			lines = append(lines, c.given.String()+" &")
		case unit > 1 && script.CategoryOf(c.text) == script.Messages:
			lines = append(lines, c.text)
		default:
			lines = append(lines, c.given.String())
		}
	}
	return append(wordings, strings.Join(lines, "\n")+rest)
}

// isPlain reports whether a command takes no time as a line of its own. The others need an "at" line for that.
func isPlain(c script.Command) bool {
	statements, err := shell.ScriptFor(c.String(), nil)
	if err != nil || len(statements) != 1 || is[script.Shell](c) || is[script.Kubectl](c) {
		return false
	}
	do, isCommand := statements[0].(script.Do)
	return isCommand && do.Command.String() == c.String()
}

func wait(span sim.Time) string { return "\nrun " + span.String() }

// rounded keeps some significant digits of a time.
func rounded(t sim.Time, digits int) sim.Time {
	unit := sim.Time(1)
	for range len(strconv.FormatInt(int64(t), 10)) - digits {
		unit *= 10
	}
	return nearest(t, unit)
}

func nearest(t, unit sim.Time) sim.Time { return (t + unit/2) / unit * unit }
