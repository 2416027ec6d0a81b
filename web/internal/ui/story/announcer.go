package story

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/mark"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Announcer decides what screen readers say. While the run plays, that is at most one beat every two seconds. When
// the user steps through single events, it is each of those.
type Announcer struct {
	last    int64  // when it last spoke, in ms of wall time
	beat    string // that it said last
	stopped string
	task    string // what the user was last asked to do
	result  string // what came of the step before that
}

const announceEvery = 2000 // ms

// Sentence returns what to announce for a frame at a wall time, or "". Stepped says that the user asked for this very
// moment.
func (a *Announcer) Sentence(now int64, f *wire.Frame, stepped bool) string {
	if said := a.guide(&f.Caption.Guide); said != "" {
		a.last = now
		return said
	}

	beat := currentWords(f)
	if stepped {
		a.last, a.beat = now, beat
		return tr.Clock(f.Playback.Now) + ": " + f.Caption.Text
	}
	// Once the steps are over, the answer comes next. It also replaces words about a moment that the user has left.
	if f.Story.Stale || beat == "" && a.beat != "" {
		beat = verdictWords(f)
	}
	pausedAtBeat := !f.Playback.Playing && len(f.Story.Beats) > 0
	if beat == a.beat || !pausedAtBeat && now-a.last < announceEvery {
		return ""
	}
	a.last, a.beat = now, beat
	return beat
}

// currentWords returns the current beat. A frame from another program has no story, so its timeline stands in.
func currentWords(f *wire.Frame) string {
	if f.Story.Outcome == "" {
		for _, m := range slices.Backward(f.Timeline.Marks) {
			if m.At <= f.Playback.Now && m.Kind != mark.Fault {
				return tr.Clock(m.At) + ": " + m.Text
			}
		}
	}

	var sentences []string
	for _, b := range Current(f) {
		sentences = append(sentences, strings.TrimSpace(b.Text+". "+b.Detail))
	}
	return strings.Join(sentences, " ")
}

// verdictWords leaves out the details, which have times and counts that keep changing.
func verdictWords(f *wire.Frame) string {
	v := &f.Story.Verdict
	sentences := []string{v.Headline.Text}
	for _, x := range v.Findings {
		sentences = append(sentences, strings.TrimSuffix(x.Text, ".")+".")
	}
	return strings.TrimSpace(strings.Join(sentences, " "))
}

// guide returns the user's next task, once, after the result of the one before.
func (a *Announcer) guide(g *wire.Guide) (said string) {
	if g.Task != a.task {
		said = g.Task
		if g.Result != a.result {
			said = strings.TrimSpace(g.Result + " " + said)
		}
	}
	a.task, a.result = g.Task, g.Result
	return strings.ReplaceAll(said, "`", "")
}

// Alert returns why the run has stopped, once.
func (a *Announcer) Alert(f *wire.Frame) string {
	if f.Playback.Stopped == a.stopped {
		return ""
	}
	a.stopped = f.Playback.Stopped
	return a.stopped
}
