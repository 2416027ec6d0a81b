package editor

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/executor"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/web/internal/narrate/story"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
)

func (m *Moment) waitMenu() []Item {
	var spans []Item
	for _, span := range []string{"100ms", "1s", "5s", "15s", "1m"} {
		spans = append(spans, command(span, "run "+span))
	}
	if m.Run.World().Leader() == nil {
		spans = append(spans, command(tr.T("Until there is a leader"), "run until leader"))
	}

	title := tr.T("Let time pass")
	var later []Item
	statements := m.Step.Statements()
	if last := len(statements) - 1; last < 0 || isWait(statements[last]) {
		later = group(tr.T("Or go on until"), m.laterEnds()...)
	} else if statements[last].Kind == walkthrough.Command {
		title = tr.T("After the last command, wait exactly")
	}
	return slices.Concat(group(title, spans...), later, group(tr.T("Or end the step early, when"), m.earlyEnds()...))
}

func isWait(l walkthrough.Line) bool { return strings.HasPrefix(l.Text, "run ") }

// CanBeCutShort reports whether a run line after a command counts from its start. A shell's line first runs to its end.
func CanBeCutShort(line string) bool {
	word, _ := walkthrough.FirstWord(line)
	return script.CategoryOf(word) != "" && word != "kubectl" && word != "shell"
}

// laterEnds offers to go on to each of the next beats.
func (m *Moment) laterEnds() (items []Item) {
	const beatsMost = 6
	now := m.Run.World().Now()
	for _, stop := range m.Upcoming(beatsMost) {
		items = append(items, Item{Label: m.label(stop), Detail: tr.Span(stop.At - now),
			Text: m.waitFor(stop, now)})
	}
	return items
}

// earlyEnds offers to stop at each beat of the step's last command.
func (m *Moment) earlyEnds() (items []Item) {
	given := m.Run.World().Commanded()
	statements := slices.DeleteFunc(m.Step.Statements(), isWait)
	if len(statements) == 0 || len(given) == 0 {
		return nil
	}
	if !CanBeCutShort(statements[len(statements)-1].Text) {
		return nil
	}

	began := given[len(given)-1].At
	for _, stop := range m.Stops {
		if stop.At > began {
			items = append(items, Item{Label: m.label(stop), Detail: tr.Span(stop.At - began),
				Verb: walkthrough.EndWith, Text: m.waitFor(stop, began)})
		}
	}
	return items
}

// waitFor returns the lines that run from a command to a stop. Unlike a time, a condition survives edits.
func (m *Moment) waitFor(stop story.Stop, began sim.Time) string {
	ended := stop.Beat.Ended().At
	line := "run until " + stop.Beat.Condition() + " within " + script.WithinDefault.String()
	if !m.leadsTo(line, began, ended) {
		return "run " + roundest(ended-began, stop.At-began).String()
	}
	if stop.At > ended {
		line += "\nrun " + roundest(0, stop.At-ended).String()
	}
	return line
}

// leadsTo reports whether a run line that begins at one instant ends at another. Its condition may hold too early.
func (m *Moment) leadsTo(line string, from, to sim.Time) bool {
	statements, err := script.ParseScript(line)
	if err != nil {
		return false
	}
	trial := m.Run.Clone()
	for there := trial.Seek(from, player.Portion); !there; {
		there = trial.Continue(player.Portion)
	}

	x := executor.New(trial)
	x.Begin(statements[0])
	for !x.Continue(player.Portion) && trial.World().Now() <= to {
	}
	return trial.World().Now() == to
}

// roundest returns the time with the fewest digits in the later half of a range, where messages are well on their way.
func roundest(from, to sim.Time) sim.Time {
	unit := sim.Second
	for unit > 1 && to/unit*unit < max((from+to)/2, 1) {
		unit /= 10
	}
	return to / unit * unit
}

func (m *Moment) label(stop story.Stop) string { return stop.Beat.Line(m.Run.World()).Text.String() }
