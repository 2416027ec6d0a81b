// Package timeline is a diagram of what members, keys and clients did, in lanes on one time axis.
//
//	c1       put 5 ●                  get ●  got 3, not 5
//	n1       [ 3  ][ 5                                   ]
//	n3       [ 3  ][ 3, stale                 ][ 5       ]
package timeline

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/viewdef"
	"github.com/etcdscope/etcdscope/web/view"
)

// View is the timeline diagram.
var View = viewdef.View{ID: "timeline", Diagram: true, Pace: viewdef.Brisk,
	New: func() viewdef.Model { return &Model{} }}

// Model is the lanes that a figure has asked for, and their recording.
type Model struct {
	length sim.Time // of the axis; 0 for as long as the run
	zoom   sim.Time // how much of its start is magnified
	asked  []subject
	now    sim.Time
	*recording
}

// subject is what a lane is about.
type subject struct {
	kind laneKind
	host sim.Host // 0: every member
	key  string
	word string // that the lines of a log lane contain
}

type laneKind uint8

const (
	roleLane laneKind = iota
	copyLane          // one member's value of a key
	keyLane           // the cluster's value
	clientLane
	leaseLane
	writesLane
	networkLane
	diskLane
	heartbeatLane
	backlogLane
	logLane
)

const lanesMost = 12

// Configure implements viewdef.Configurable. An option is the length of the axis, a zoom, or the next lane.
func (m *Model) Configure(option string) bool {
	if length, ok := inspect.Duration(option); ok {
		m.length = length
		return true
	}
	name, key, _ := strings.Cut(option, ":")
	if name == "zoom" {
		length, ok := inspect.Duration(key)
		m.zoom = length
		return ok
	}

	s := subject{key: key}
	switch n := inspect.MemberNumber(name); {
	case n > 0 || name == "members":
		if n > 0 {
			s.host = sim.Member(n)
		}
		if key != "" {
			s.kind = copyLane
		}
	case symptomLanes[name] != 0:
		member, word, _ := strings.Cut(key, ":")
		n = inspect.MemberNumber(member)
		if n == 0 || word != "" && name != "log" {
			return false
		}
		s = subject{kind: symptomLanes[name], host: sim.Member(n), word: word}
	case name == "key" && key != "":
		s.kind = keyLane
	case slices.Contains([]string{"c1", "c2", "c3", "c4"}, option):
		s.kind, s.host = clientLane, sim.Client(int(option[1]-'0'))
	default:
		var known bool
		s.kind, known = map[string]laneKind{"lease": leaseLane, "writes": writesLane, "network": networkLane,
			"heartbeats": heartbeatLane}[option]
		if !known {
			return false
		}
	}
	m.asked = append(m.asked, s)
	return len(m.asked) <= lanesMost
}

// Project implements viewdef.Model. It records up to the run's end, so that the layout holds still during a replay.
func (m *Model) Project(r *run.Run, lens view.Lens) {
	m.now = r.World().Now()
	if m.recording == nil || !m.leadsTo(r.Head()) {
		m.recording = record(r.Head(), lens.Around, m.lanesOf(r.Head()))
	}
	end := r.Head().Now()
	if m.length > 0 {
		end = min(end, m.origin+m.length)
	}
	m.extend(end)
}

func (m *Model) lanesOf(w *world.World) (lanes []lane) {
	asked := m.asked
	if asked == nil {
		asked = []subject{{kind: roleLane}, {kind: writesLane}}
	}
	for _, s := range asked {
		if s.host != 0 || s.kind > copyLane { // Only roles and copies can stand for every member.
			lanes = append(lanes, lane{subject: s})
			continue
		}
		for i := range w.Members() {
			lanes = append(lanes, lane{subject: subject{kind: s.kind, host: sim.Member(i + 1), key: s.key}})
		}
	}
	return lanes
}
