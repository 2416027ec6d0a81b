package figure

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

// transcript is the commands that the figure shows with their output.
type transcript struct {
	entries []entry
	quiet   bool      // they are the setup's, of which a picture shows only the last
	caption string    // from a say line
	points  []string  // what the picture highlights
	asked   *question // or settled by the step that was pressed last
	problem string    // why the reader's last command was rejected
}

type entry struct {
	at       sim.Time
	line     int  // of the script
	playsOut bool // no run line says how long it takes
	command  string
	id       uint64 // of the command in the console; 0 if it prints nothing
	printed  int    // the position in the console's output when it began
}

// The limits on what is shown.
const (
	entriesMost = 12
	linesMost   = 14
	lineMost    = 600 // bytes
)

// piece is some output, or the command that it belongs to.
type piece struct {
	kind string // "typed", "event" for what only the simulator can do, "out" or "err"
	text string
}

// printedBy returns what a command has printed up to the instant that is shown.
func (f *Figure) printedBy(e entry) (pieces []piece) {
	all := f.play.Run.World().Console().Printed()
	for i := max(e.printed, all.First()); e.id != 0 && i < all.Len(); i++ {
		if p := all.Ref(i); p.ID == e.id {
			stdout, stderr, _ := p.Text()
			pieces = append(pieces, piece{"out", stdout}, piece{"err", stderr})
		}
	}
	return slices.DeleteFunc(pieces, func(p piece) bool { return p.text == "" })
}

// misuse returns what the last command printed if its exit code says that it is not a valid command at all.
func (f *Figure) misuse() string {
	const notSimulated, notFound, badArguments = 125, 127, 128
	stderr, exit := f.ending(f.entries[len(f.entries)-1])
	return when(exit == notSimulated || exit == notFound || exit == badArguments, strings.TrimSpace(stderr))
}

// ending returns a command's exit code and what it printed with that, if it has failed.
func (f *Figure) ending(e entry) (stderr string, exit int) {
	all := f.play.Run.World().Console().Printed()
	for i := max(e.printed, all.First()); e.id != 0 && i < all.Len() && exit == 0; i++ {
		if p := all.Ref(i); p.ID == e.id && p.Done {
			_, stderr, exit = p.Text()
		}
	}
	return stderr, exit
}

// output returns all that the entries have printed, from one of them on.
func (f *Figure) output(first int) string {
	var b strings.Builder
	for _, e := range f.entries[min(first, len(f.entries)):] {
		for _, p := range f.printedBy(e) {
			b.WriteString(p.text)
		}
	}
	return strings.TrimSuffix(b.String(), "\n")
}

// shownTranscript returns the lines to show. Below a picture, these are the commands whose output adds something to it.
func (f *Figure) shownTranscript() (lines []piece) {
	entries := f.entries
	if f.play.View != nil && f.quiet {
		entries = entries[max(len(entries)-1, 0):]
	}
	if f.play.View != nil && f.play.View.Diagram && !f.has("console") && !f.has("get") && !f.has("commands") {
		entries = nil // It draws the outcome.
	}
	for _, e := range entries {
		printed := shortened(f.printedBy(e))
		obvious := len(printed) == 0 || len(lines) == 0 && len(printed) == 1 && printed[0].text == "OK"
		wanted := f.play.View == nil || !f.quiet && f.caption == "" && len(entries) <= 3 || !obvious
		wanted = wanted || f.has("commands") && !f.quiet
		if wanted && e.at <= f.play.Run.World().Now() {
			lines = append(append(lines, e.shown(f.World())), printed...)
		}
	}
	if f.problem != "" {
		lines = append(lines, piece{"err", f.problem})
	}
	return lines
}

// shown returns a command as one would type it on a real cluster, or else in words and without a prompt.
func (e entry) shown(w *world.World) piece {
	t := readings.Transcript(w, e.at, e.command)
	word, _ := walkthrough.FirstWord(t.Shown)
	p := piece{"typed", clipped(t.Shown, linesMost*lineMost)}
	if t.Event || word != "etcdctl" && word != "kubectl" && script.CategoryOf(word) != "" {
		p.kind = "event"
		p.text = readings.Names(w).Show(p.text)
	}
	return p
}

func clipped(text string, most int) string {
	if len(text) > most {
		return strings.ToValidUTF8(text[:most], "") + "…"
	}
	return text
}

// shortened splits output into lines, and leaves out the middle of a long one and the client library's JSON warnings.
func shortened(pieces []piece) (lines []piece) {
	for _, p := range pieces {
		for text := range strings.SplitSeq(strings.TrimSuffix(p.text, "\n"), "\n") {
			if p.kind != "err" || !strings.HasPrefix(text, `{"level":"warn"`) {
				lines = append(lines, piece{p.kind, clipped(text, lineMost)})
			}
		}
	}
	if len(lines) > linesMost {
		lines = slices.Replace(lines, linesMost/2, len(lines)-linesMost/2+1, piece{"out", "…"})
	}
	return lines
}
