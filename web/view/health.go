package view

import (
	"fmt"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/fact"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/wire"
)

// health says how the cluster does in five facts, always in the same order; with API servers a sixth is of their
// clients.
func health(w *world.World) []wire.Health {
	list := []wire.Health{healthOfMembers(w), healthOfLeader(w), healthOfWrites(w), healthOfAlarms(w), healthOfRules(w)}
	if all := followers(w); len(all) > 0 {
		list = append(list, healthOfFollowers(w, all))
	}
	return list
}

// healthOfFollowers says who could not go on watching from where it is.
func healthOfFollowers(w *world.World, all []follower) wire.Health {
	v := wire.Health{ID: "followers", Label: "Watches", Value: "go on", Brief: "go on", Tone: wire.Good,
		Panel: "kubernetes", Detail: "API servers still have all changes that their clients lack."}
	late := 0
	for i := range all {
		f := &all[i]
		switch at := placeAt(w, f.server, f.Resource, f.Version); {
		case f.Version == 0 || at.tone != wire.Bad:
		case at.gone:
			late += f.count
		default:
			v.Value, v.Brief, v.Tone = "wait for "+f.server.String(), "wait", wire.Bad
			v.Detail = "An API server does not answer: its clients stay as they are, and try again."
		}
	}
	if late > 0 {
		v.Value, v.Brief, v.Tone = text.Grouped(int64(late))+" too old", "too old", wire.Bad
		v.Detail = "Their API server has dropped changes that they lack: they will have to get all objects anew."
	}
	return v
}

func healthOfMembers(w *world.World) wire.Health {
	need, of := quorum(w)
	up, connected := 0, 0
	for _, id := range conf(w).Voters {
		if runs(w, id) {
			up++
			connected = max(connected, reached(w, w.Members()[id.Machine()-1]))
		}
	}
	v := wire.Health{ID: "members", Label: "Members", Value: fmt.Sprintf("%d of %d", connected, of), Rest: "up",
		Panel: "stores", Detail: fmt.Sprintf("Quorum is %d of %d members. Without it, nothing can be written.", need, of)}
	v.Brief = v.Value
	switch {
	case connected < need:
		v.Rest = "no quorum"
	case connected < up:
		v.Rest = "connected"
	}
	if connected < of {
		v.Tone = wire.Bad
	}
	return v
}

// runs reports whether a member is up and not paused.
func runs(w *world.World, id raft.ID) bool {
	m := w.Members()[id.Machine()-1]
	return m.ID() == id && m.Up() && !m.Paused()
}

func healthOfLeader(w *world.World) wire.Health {
	v := wire.Health{ID: "leader", Label: "Leader", Panel: "log", Detail: "The leader orders all writes."}
	var before []string // those that do not know yet that their term is over
	m := w.Leader()
	for _, o := range w.Members() {
		if o != m && believes(w, o) {
			before = append(before, nameOf(w, o))
		}
	}
	switch {
	case m != nil && !m.Paused():
		v.Value, v.Rest = nameOf(w, m), fmt.Sprintf("term %d", m.Node().Term())
		v.Brief = v.Value
	case fact.MaxTerm(w) <= 1:
		v.Value, v.Brief = "none yet", "no leader"
	default:
		v.Value, v.Brief, v.Tone = "none", "no leader", wire.Bad
	}
	if len(before) > 0 {
		v.Rest, v.Tone = strings.Join(before, ", ")+" believes it leads", wire.Bad
	}
	return v
}

// healthOfWrites says what a client may expect that asks now: a majority must receive the leader's messages, and answer
// them.
func healthOfWrites(w *world.World) wire.Health {
	v := wire.Health{ID: "writes", Label: "Reads, writes", Value: "work", Brief: "writes",
		Tone: wire.Good, Panel: "clients",
		Detail: "A write is safe once a majority has it on disk."}
	need, _ := quorum(w)
	m := w.Leader()
	switch {
	case m == nil || m.Paused():
		v.Value, v.Rest, v.Tone = "wait", "for a leader", wire.Plain
		v.Detail = "Without a leader neither writes nor linearizable reads are answered."
	case reached(w, m) < need:
		v.Value, v.Rest, v.Tone = "wait", "for a majority", wire.Bad
		v.Detail = fmt.Sprintf("%s reaches fewer than %d members: its writes cannot be committed.", nameOf(w, m), need)
	case alarmed(m, api.AlarmNoSpace):
		v.Label, v.Value, v.Tone = "Writes", "refused", wire.Bad
		v.Detail = "A database has reached its quota; reads work. Compact, defragment, then disarm the alarm."
	case alarmed(m, api.AlarmCorrupt):
		v.Label, v.Value, v.Rest, v.Tone = "Writes", "refused", "a member is corrupt", wire.Bad
		v.Detail = "The members' data differ. Replace the member that differs, then disarm the alarm."
	}
	if v.Tone != wire.Good {
		v.Brief = "no writes"
	}
	return v
}

// reached counts the voters that a leader can exchange messages with, itself included.
func reached(w *world.World, leader *etcd.Member) int {
	n, from := 0, sim.Member(leader.ID().Machine())
	for _, id := range conf(w).Voters {
		to := sim.Member(id.Machine())
		if runs(w, id) && !w.Network().Cut(from, to) && !w.Network().Cut(to, from) {
			n++
		}
	}
	return n
}

// alarmNames are etcd's names of its alarms.
var alarmNames = [...]string{api.AlarmNone: "", api.AlarmNoSpace: "NOSPACE", api.AlarmCorrupt: "CORRUPT"}

func alarmed(m *etcd.Member, kind api.AlarmType) bool {
	for _, a := range m.Alarms() {
		if a.Alarm == kind {
			return true
		}
	}
	return false
}

// healthOfAlarms counts etcd's own alarms, and the alerts of its monitoring that fire.
func healthOfAlarms(w *world.World) wire.Health {
	v := wire.Health{ID: "alarms", Label: "Alarms", Value: "none", Brief: "none", Panel: "metrics",
		Detail: "etcd's own alarms, and the alerts that fire."}
	var names, more []string // more: where an alert fires, and since when
	if m := w.Leader(); m != nil {
		for _, a := range m.Alarms() {
			names, more = append(names, alarmNames[a.Alarm]), append(more, "")
		}
	}
	for _, a := range w.Observer().Alerts(w.Now(), w.Members()) {
		if !a.Firing {
			continue
		}
		where := ""
		if a.Member != 0 {
			where = a.Member.String() + " "
		}
		names, more = append(names, a.Name), append(more, where+"since "+text.Clock(a.Since))
	}
	if len(names) == 0 {
		return v
	}
	v.Value, v.Rest, v.Brief, v.Tone = names[0], more[0], fmt.Sprint(len(names)), wire.Bad
	v.Detail = ""
	for i := range names {
		v.Detail += strings.TrimSpace(names[i]+" "+more[i]) + ". "
	}
	v.Detail += "Alerts are judged by what the members said at " + text.Clock(w.Observer().Monitor().Looked()) + "."
	if len(names) > 1 {
		v.Rest = strings.TrimSpace(fmt.Sprintf("%s and %d more", v.Rest, len(names)-1))
	}
	return v
}

func healthOfRules(w *world.World) wire.Health {
	v := wire.Health{ID: "rules", Label: "All rules", Value: "hold", Brief: "rules", Tone: wire.Good, Panel: "checks",
		Detail: "The promises of Raft and etcd are checked after every event."}
	if b := w.Broken(); b != nil {
		v.Label, v.Value, v.Tone, v.Detail = "Broken:", b.Rule.String(), wire.Bad, b.Text
	}
	return v
}
