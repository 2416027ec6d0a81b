package view

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/lesson"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/cmdtext"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/wire"
)

// How much of a command's output a frame carries.
const (
	outputLinesMost = 60
	outputWidthMost = 400
)

func (t *Taken) transcript(w *world.World, g lesson.Given) wire.Transcript {
	line := readings.Transcript(w, g.At, g.Text)
	if g.Refused != "" {
		line.Output, line.Failed = []string{g.Refused}, true
		return line
	}
	output := t.Performance.Output(g)
	for _, text := range output[:min(len(output), outputLinesMost)] {
		line.Output = append(line.Output, tr.Clip(text, outputWidthMost))
	}
	if more := len(output) - outputLinesMost; more > 0 {
		line.Output = append(line.Output, tr.N(more, "(%d more line)", "(%d more lines)", more))
	}
	ended, failed := t.Performance.Outcome(g)
	line.Waiting, line.Failed = g.ID != 0 && !ended && !line.Event && output == nil, failed
	return line
}

// recent returns what has been done in the last step up to the moment that is shown, or in the challenge so far.
func (t *Taken) recent(w *world.World) (lines []wire.Transcript) {
	now := w.Now()
	if t.Performance == nil || t.Challenged() && t.Tried == 0 {
		return nil
	}
	if t.Challenged() && t.File().Challenge.Slider == nil {
		for _, g := range slices.Concat(t.Earlier[t.Lessons:], t.Performance.Given) {
			if g.At <= now {
				lines = append(lines, t.transcript(w, g))
			}
		}
		return lines
	}
	since := t.Since
	wait := func(until sim.Time) { // The time that a request takes is not a wait.
		const noticeable, long = 500 * sim.Millisecond, 70 * sim.Second
		if n := len(lines); until-since > long || until-since >= noticeable && (n == 0 || lines[n-1].Event) {
			lines = append(lines, cmdtext.Wait(until-since))
		}
		since = until
	}
	late := slices.Clip(t.Earlier) // Their answers come after the commands that were given in the meantime.
	for i, g := range t.Performance.Given {
		if g.At > now {
			break
		}
		wait(g.At)
		line := t.transcript(w, g)
		if rest := t.Performance.Given[i+1:]; len(rest) > 0 && line.Output != nil &&
			len(t.Performance.Output(lesson.Given{ID: g.ID, Printed: rest[0].Printed})) == len(line.Output) {
			line.Output, line.Waiting, late = nil, !line.Event, append(late, g)
		}
		lines = append(lines, line)
	}
	wait(now)
	if lines == nil {
		lines = append(lines, cmdtext.Wait(max(now-t.Since, 0)))
	}
	for _, g := range late {
		g.Printed = t.Printed
		if line := t.transcript(w, g); line.Output != nil && g.Refused == "" {
			line.Earlier = true
			lines = append(lines, line)
		}
	}
	return lines
}
