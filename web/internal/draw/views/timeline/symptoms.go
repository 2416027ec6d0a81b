package timeline

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
)

// symptomLanes look inside one member. They put a warning on the same axis as its cause.
var symptomLanes = map[string]laneKind{"disk": diskLane, "backlog": backlogLane, "log": logLane}

func (r *recording) noteSymptoms(x *journal.Record) {
	for i := range r.lanes {
		if l := &r.lanes[i]; l.host == x.Where || l.kind == heartbeatLane {
			l.noteSymptom(x, r.origin)
		}
	}
}

// noteSymptom takes what a lane needs from a journal record.
func (l *lane) noteSymptom(x *journal.Record, origin sim.Time) {
	switch event := x.Member.Kind; {
	case x.Kind == journal.Sent:
		if m := x.Packet.Raft(); l.kind == heartbeatLane && m != nil && m.Type == raft.MsgHeartbeat && x.At >= origin {
			l.add(mark{x.At, x.Where})
		}
	case x.Kind != journal.AtMember:
	case event == etcd.DefragStarted:
		l.defragmenting = true
	case slices.Contains([]etcd.EventKind{etcd.DefragDone, etcd.DefragFailed, etcd.Started}, event):
		l.defragmenting = false
	}
}

// mark is something that a member did at one instant.
type mark struct {
	at sim.Time
	by sim.Host
}

func (l *lane) add(m mark) {
	if len(l.marks) == 0 || l.marks[len(l.marks)-1] != m {
		l.marks = append(l.marks, m)
	}
}

// readLog marks the new lines that are of the same kind as the lane's first.
func (r *recording) readLog(l *lane) {
	log := r.world.LogOf(l.host)
	for l.linesRead = max(l.linesRead, log.First()); l.linesRead < log.Len(); l.linesRead++ {
		line := log.At(l.linesRead)
		named := l.word != "" && strings.Contains(line.Message, l.word)
		if line.At < r.origin || !named && !inspect.WarnsOf(&line, l.word) {
			continue
		}
		if l.first == nil {
			l.first = &line
		}
		if line.Kind == l.first.Kind {
			l.add(mark{line.At, l.host})
		}
	}
}

func (l *lane) diskState(m *etcd.Member) state {
	until, syncing := m.Syncing()
	switch disk := m.Disk(); {
	case disk.Full:
		return state{phase: diskFull}
	case disk.Stalled:
		return state{phase: diskStalled}
	case l.defragmenting && m.Up():
		return state{phase: defragmenting}
	case disk.Slow > 1 && syncing:
		return state{phase: slowSync, number: int64(until)}
	case disk.Slow > 1:
		return state{phase: diskSlow}
	}
	return state{phase: diskHealthy}
}

// backlogState counts the entries that a member has committed and not applied. It ignores changes too small to see.
func (l *lane) backlogState(m *etcd.Member) state {
	if !m.Up() {
		return state{phase: down}
	}
	s := state{number: max(int64(m.Node().Commit())-int64(m.Applied()), 0)}
	if n := len(l.spans); n > 0 && l.spans[n-1].phase != down {
		last := l.spans[n-1].state
		if change := max(s.number-last.number, last.number-s.number); change < backlogLimit/40 &&
			(s.number > 0 || last.number == 0) {
			return last
		}
	}
	return s
}

// backlogLimit is the backlog above which etcd rejects writes (maxGapBetweenApplyAndCommitIndex).
const backlogLimit = 5000
