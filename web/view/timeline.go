package view

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/mark"
	"github.com/etcdscope/etcdscope/core/observer"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/firstrun"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/wire"
)

// How much the timeline shows.
const (
	marksMost  = 400
	writesMost = 300
)

// timeline paints the whole branch, the part behind the instant shown included.
func timeline(run *run.Run, course *Course) wire.Timeline {
	h := run.Head()
	t := wire.Timeline{End: int64(h.Now()), Outages: outages(h)}
	spans := h.Observer().Timeline().Spans(h.Now())
	for _, s := range spans[max(len(spans)-marksMost, 0):] {
		leader := ""
		if s.Leader != 0 {
			leader = s.Leader.String()
		}
		t.Spans = append(t.Spans, wire.Span{From: int64(s.From), To: int64(s.To), Term: uint64(s.Term), Leader: leader})
	}
	marks := h.Observer().Timeline().Marks()
	tape, _ := run.Tape()
	setupEnd := firstrun.SetupEnd(tape)
	for i := max(marks.Len()-marksMost, 0); i < marks.Len(); i++ {
		m := marks.Ref(i)
		if isKubeadmSetup(h, m) {
			continue
		}
		shown := wire.Mark{At: int64(m.At), Kind: m.Kind, Text: markText(m), Seq: m.Seq, Label: markLabel(m),
			Yours: m.Kind == mark.Command && !course.gave(m.At, m.Text)}
		if shown.Label == "" {
			continue
		}
		if i+1 < marks.Len() && marks.Ref(i+1).At == m.At && strings.HasPrefix(m.Text, "load off") &&
			strings.HasPrefix(marks.Ref(i+1).Text, "load ") {
			shown.Label = markLabel(marks.Ref(i + 1)) // One load replaces another.
		}
		if m.Kind == mark.Command && m.At <= setupEnd { // The user gave none of these.
			shown.Label = tr.T("example setup")
		}
		if m.Kind == mark.Restart && isFirstStart(h, m) {
			shown.Label = tr.T("%s started", strings.Fields(m.Text)[1])
		}
		if m.Kind == mark.Restart && h.Config().Hosts != "" {
			shown.Label = tr.T("%s started", strings.Fields(m.Text)[1])
			if last := len(t.Marks) - 1; last >= 0 && t.Marks[last].At == shown.At && t.Marks[last].Yours {
				t.Marks[last].Label = shown.Label // It is the command line that has started it.
			}
		}
		if shown.Text != m.Text {
			shown.English = m.Text
		}
		t.Marks = append(t.Marks, shown)
	}
	if course != nil {
		t.Marks = foldChecks(t.Marks, course.Taken.checkSpans(run))
	}
	writes := h.Observer().Timeline().Writes()
	step := max(writes.Len()/writesMost, 1)
	for i := 0; i < writes.Len(); i += step {
		t.Writes = append(t.Writes, int64(writes.At(i)))
	}
	return t
}

// isFirstStart reports whether a mark of a restart is that of a member that was added and has never run.
func isFirstStart(w *world.World, m *observer.Mark) bool {
	name := strings.Fields(m.Text)[1]
	return !readings.HasRunBefore(w, name, m.At)
}

// markText labels a mark: with its command, or with what happened.
func markText(m *observer.Mark) string { return tr.Clip(tr.Of(m), commandMost) }

var obstacleNames = [...]string{observer.NoLeader: tr.Mark("no leader"), observer.NoQuorum: tr.Mark("no quorum"),
	observer.StalledDisk: tr.Mark("stalled disk"), observer.NoSpaceAlarm: tr.Mark("NOSPACE alarm"),
	observer.CorruptAlarm: tr.Mark("CORRUPT alarm")}

// outages leaves out the time before the first election.
func outages(w *world.World) (list []wire.Outage) {
	all := w.Observer().Timeline().Availability()
	for i := max(all.Len()-marksMost, 1); i < all.Len(); i++ {
		a, to := all.At(i), w.Now()
		if i+1 < all.Len() {
			to = all.At(i + 1).From
		}
		if a.Obstacle != observer.NoObstacle {
			list = append(list, wire.Outage{From: int64(a.From), To: int64(to), Why: tr.Lookup(obstacleNames[a.Obstacle]),
				Alarm: a.Obstacle >= observer.NoSpaceAlarm})
		}
	}
	return list
}
