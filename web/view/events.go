package view

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/watch"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/cmdtext"
	"github.com/etcdscope/etcdscope/web/internal/narrate/membernames"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/story"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/wire"
)

// filters say which records the list of events shows.
var filters = map[string]func(*journal.Record) bool{
	"main": hasCaption,
	"yours": func(r *journal.Record) bool {
		return r.Kind == journal.Commanded || r.Kind == journal.AtClient && hasCaption(r)
	},
	"elections": func(r *journal.Record) bool {
		return r.Kind == journal.AtMember && r.Member.Kind == etcd.RaftEvent && r.Member.Raft.Kind < raft.Appended &&
			hasCaption(r)
	},
	"messages": func(r *journal.Record) bool { return r.Packet != nil && !routine(r) },
	"disk":     ofDisk,
	"watches": func(r *journal.Record) bool {
		return r.Kind == journal.AtMember && r.Member.Kind == etcd.WatchEvent ||
			r.Kind == journal.AtClient && r.Client.Kind >= client.WatchCalled && r.Client.Kind < client.Queued
	},
	"faults": func(r *journal.Record) bool {
		return !routine(r) && (tone(r) == wire.Bad || r.Kind == journal.Held || ofHost(r))
	},
	"all": func(r *journal.Record) bool { return !routine(r) },
}

// hasCaption reports whether the caption has a sentence for a record. It has none for loads and the members' own
// requests.
func hasCaption(r *journal.Record) bool {
	if r.Kind == journal.Lost && r.Rule != rule.MessageFault {
		return false // there may be many, and the split or the crash has a line of its own
	}
	if r.Kind == journal.AtMember && r.Member.Kind == etcd.RaftEvent && r.Member.Raft.Kind == raft.Appended {
		return false // that it is on disk has a line soon after
	}
	if r.Kind == journal.AtMember && (r.Member.Kind == etcd.Applied || r.At == 0) {
		return false // every member applies each entry, and starts with the run
	}
	return story.IsDescribed(r)
}

func ofDisk(r *journal.Record) bool {
	if r.Kind != journal.AtMember {
		return false
	}
	switch r.Member.Kind {
	case etcd.SyncStarted, etcd.SyncDone, etcd.DiskChanged, etcd.SnapshotSaved, etcd.CompactionDone, etcd.DefragStarted,
		etcd.DefragDone, etcd.DefragFailed, etcd.DirectoryChanged:
		return true
	}
	return false
}

// ofHost reports whether a process has begun or ended, or has stood still.
func ofHost(r *journal.Record) bool {
	return r.Kind == journal.AtMember && r.Member.Kind >= etcd.Started && r.Member.Kind <= etcd.Resumed
}

// How many events are listed at first, and how many while they fly past: as many as are in sight. How many records
// older than those of the journal are looked at in one frame, and how many that have come since the last frame: if
// there are more the list begins anew with the newest.
const (
	eventsFirst = 60
	eventsFast  = 25
	olderMost   = 2000
	newerMost   = 8000
)

// EventList is the events of a branch, as far as they have been asked for. It is read on as the run grows, and keeps
// what it has found: going back in time takes nothing away. Its zero value lists nothing.
type EventList struct {
	Filter string // one of filters
	Find   string // only events with this text, in small letters; "": all

	branch   int
	rows     []wire.Event // oldest first
	from, to uint64       // records with numbers from here to there have been looked at
	most     int          // how many rows are wanted
	older    bool         // also those that the journal no longer holds
	short    bool         // only the newest were sent

	names membernames.Names // by which Find finds members
}

// Choose begins the list anew.
func (l *EventList) Choose(filter, find string) {
	if filters[filter] == nil {
		filter = "main"
	}
	*l = EventList{Filter: filter, Find: strings.ToLower(find), branch: -1}
}

// Earlier asks for more of the events before the first.
func (l *EventList) Earlier() {
	l.most, l.older = len(l.rows)+eventsFirst, true
}

// Read takes in what has happened, and some of what is older if more rows are wanted. It returns the list if it has
// changed, else nil; of one that flies past only the end.
func (l *EventList) Read(run *run.Run, course *Course, fast bool) *wire.Events {
	j := run.Head().Journal()
	forks, branch := run.Forks()
	changed := false
	if branch != l.branch && l.branch >= 0 && forks[branch].Parent == l.branch {
		l.leave(j, forks[branch].At)
		l.branch, changed = branch, true
	}
	if branch != l.branch || l.to+newerMost < j.Next() || l.to < j.First() || l.to > j.Next() {
		*l = EventList{Filter: l.Filter, Find: l.Find, branch: branch, from: j.Next(), to: j.Next(), most: eventsFirst}
		changed = true
	}
	l.names = readings.Names(run.World())
	for ; l.to < j.Next(); l.to++ {
		if e, ok := l.row(run.World(), j.At(l.to), course); ok {
			l.rows, changed = append(l.rows, e), true
		}
	}
	if !l.older && len(l.rows) > 2*eventsFirst {
		l.rows = append([]wire.Event(nil), l.rows[len(l.rows)-eventsFirst:]...)
		l.from = l.rows[0].Seq
	}
	changed = l.readBack(run, j, course) || changed
	was, rows := l.short, l.rows
	if l.short = fast && !l.older && len(rows) > eventsFast; l.short {
		rows = rows[len(rows)-eventsFast:]
	}
	if !changed && (l.short || !was) {
		return nil
	}
	return &wire.Events{Filter: l.Filter, Rows: rows, Earlier: l.from > 1 || l.short, Reading: l.Reading()}
}

// leave keeps what a new branch has in common with the one that it left at an instant: its own journal may begin there.
func (l *EventList) leave(j *journal.Journal, at sim.Time) {
	to := min(l.to, j.Next())
	for to > j.First() && j.At(to-1).At >= at {
		to--
	}
	l.from, l.to = min(l.from, to), to
	l.rows = slices.DeleteFunc(slices.Clone(l.rows), func(e wire.Event) bool { return e.Seq >= to })
}

// readBack looks for older events. It reports whether the list has changed.
func (l *EventList) readBack(run *run.Run, j *journal.Journal, course *Course) bool {
	var found []wire.Event
	was := l.Reading()
	for n := 0; len(l.rows)+len(found) < l.most && l.from > 1 && n < olderMost; {
		r := j.At(l.from - 1)
		if r == nil {
			if !l.older {
				break
			}
			n++
			if r = run.Record(l.from - 1); r == nil {
				break // it is being computed
			}
		}
		l.from--
		if e, ok := l.row(run.World(), r, course); ok {
			found = append(found, e)
		}
	}
	slices.Reverse(found)
	l.rows = append(found, l.rows...)
	return len(found) > 0 || was != l.Reading()
}

// Reading reports whether older events are still being looked for.
func (l *EventList) Reading() bool { return l.older && len(l.rows) < l.most && l.from > 1 }

// row is a record as a line, if the list shows it.
func (l *EventList) row(w *world.World, r *journal.Record, course *Course) (wire.Event, bool) {
	if !filters[l.Filter](r) {
		return wire.Event{}, false
	}
	e := event(r)
	if l.Filter == "all" && r.Packet != nil {
		e.Text += fmt.Sprintf(" (m%d)", r.Packet.ID) // what commands call it
	}
	if l.Filter == "main" || l.Filter == "yours" || l.Filter == "elections" {
		e.Verb, e.Text = "", besideHost(story.Describe(r).Brief(w), r.Where)
		if by := cmdtext.Starter(r.Command); by != "" {
			e.Where = string(by)
		} else if r.Kind == journal.Commanded {
			e.Where, e.Own, e.Text = tr.T("you"), true, tr.Clip(cmdtext.OneLine(r.Command), 70)
			if course.gave(r.At, r.Command.String()) {
				e.Where = tr.T("lesson")
			}
		}
	}
	found := l.Find == "" || strings.Contains(strings.ToLower(l.names.Show(e.Where+" "+e.Verb+" "+e.Text)), l.Find)
	return e, found
}

// routine reports whether a record is a heartbeat or housekeeping. They are on the stage and in the journal; the list
// leaves them out.
func routine(r *journal.Record) bool {
	switch r.Kind {
	case journal.Sent, journal.Received, journal.Lost:
		p := r.Packet
		return r.Rule != rule.MessageFault && p.Raft() != nil &&
			(p.Raft().Type == raft.MsgHeartbeat || p.Raft().Type == raft.MsgHeartbeatResp)
	case journal.AtMember:
		return r.Member.Kind == etcd.BackendCommit
	}
	return false
}

func event(r *journal.Record) wire.Event {
	verb, detail := recordWords(r)
	return wire.Event{
		Seq: r.Seq, At: int64(r.At), Where: r.Where.String(), Verb: verb, Text: detail, Tone: tone(r),
		Select: wire.Selection{Of: wire.SelectRecord, Number: int64(r.Seq)},
	}
}

func tone(r *journal.Record) wire.Tone {
	switch r.Kind {
	case journal.Lost, journal.Violated, journal.Ineffective:
		return wire.Bad
	case journal.Sent, journal.Received:
		return wire.Quiet
	case journal.AtClient:
		return clientTone(r.Client)
	case journal.AtMember:
		switch r.Member.Kind {
		case etcd.Crashed, etcd.NotStarted, etcd.HashesDiffer, etcd.Expired, etcd.AlarmRaised, etcd.LeaseExpired,
			etcd.DefragFailed, etcd.Withdrawn:
			return wire.Bad
		case etcd.AlarmCleared:
			return wire.Good
		case etcd.WatchEvent:
			return watchTones[r.Member.Watch.Kind]
		case etcd.RaftEvent:
			if r.Member.Raft.Kind == raft.BecameLeader {
				return wire.Good
			}
		}
	}
	return wire.Plain
}

var watchTones = map[watch.EventKind]wire.Tone{
	watch.StreamRefused: wire.Bad, watch.WatchRefused: wire.Bad, watch.WatchCompacted: wire.Bad,
	watch.BecameVictim:   wire.Bad,
	watch.VictimRelieved: wire.Good, watch.CaughtUp: wire.Good,
}

func clientTone(e *client.Event) wire.Tone {
	switch e.Kind {
	case client.Returned:
		if e.Operation.Outcome == client.Acknowledged {
			return wire.Good
		}
		return wire.Bad
	case client.WatchReceived:
		return wire.Good
	case client.WatchBroken:
		return wire.Bad
	case client.WatchEnded:
		if e.Text != "" {
			return wire.Bad
		}
	}
	return wire.Plain
}

// besideHost is for a row that already names a host, so that the row does not name it twice.
func besideHost(s say.Sentence, h sim.Host) string {
	return strings.TrimPrefix(s.String(), h.String()+" ")
}
