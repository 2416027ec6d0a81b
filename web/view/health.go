package view

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/mark"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/status"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/narrate/why"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/wire"
)

// health says how the cluster does in five facts, always in the same order; with API servers a sixth is of their
// clients. The last is about a full database, slow disks or links, or a lagging member, if there are any.
func health(w *world.World, now *status.Status) []wire.Health {
	if now.Condition == status.Unstarted {
		return healthOfHosts(now)
	}
	list := []wire.Health{healthOfMembers(now), healthOfLeader(now), healthOfWrites(now), healthOfAlarms(w),
		healthOfRules(w)}
	if all := followers(w); len(all) > 0 {
		list = append(list, healthOfFollowers(w, all))
	}
	if now.Rivals() != 0 {
		list = append(list, healthOfClusters(now))
	} else if now.Condition == status.NearQuota {
		full := tr.T("%v is over its quota", now.Culprits)
		if now.Culprits.Len() > 1 {
			full = tr.T("%d members are over quota", now.Culprits.Len())
		}
		list = append(list, wire.Health{ID: "quota", Value: full, Brief: full, Tone: wire.Warn, Panel: "stores",
			Detail: now.WritesLine().Detail.String()})
	} else if hosts := now.Diverged(); hosts != 0 {
		diverged := tr.T("%v has diverged", hosts.All()[0])
		list = append(list, wire.Health{ID: "lag", Value: diverged, Brief: diverged, Tone: wire.Warn, Panel: "log",
			Detail: now.Divergence().String()})
	} else if i := slices.IndexFunc(w.Members(), isDraining); i >= 0 {
		closing := tr.T("%v is shutting down", sim.Member(i+1))
		list = append(list, wire.Health{ID: "lag", Value: closing, Brief: closing, Tone: wire.Warn, Panel: "log",
			Detail: tr.T("It refuses new connections, and gives any open streams a few seconds before it exits.")})
	} else if slow := healthOfHardware(w); slow.Tone == wire.Warn {
		list = append(list, slow)
	} else if name := lagging(w); name != "" {
		behind := tr.T("%s is catching up", name)
		list = append(list, wire.Health{ID: "lag", Value: behind, Brief: behind, Tone: wire.Warn, Panel: "stores",
			Detail: tr.T("Until it has caught up, its watches and serializable reads are stale.")})
	} else if name := challenger(w, now); name != "" {
		ahead := tr.T("%s is in a later term", name)
		list = append(list, wire.Health{ID: "lag", Value: ahead, Brief: ahead, Tone: wire.Warn, Panel: "log",
			Detail: tr.T("It accepts nothing from the leader of an earlier term.")})
	}
	return append(list, healthOfHosts(now)...)
}

func isDraining(m *etcd.Member) bool {
	_, is := m.Draining()
	return is
}

// healthOfClusters is for an old cluster that is running after a recovery.
func healthOfClusters(now *status.Status) wire.Health {
	v := wire.Health{ID: "clusters", Word: tr.T("Two clusters"), Value: tr.T("old cluster on %v", now.Rivals()),
		Brief: tr.T("two clusters"), Tone: wire.Bad, Panel: "log", Detail: now.Line().Text.String()}
	if now.IsSplitBrain() {
		v.Word = tr.T("Split brain")
	}
	return v
}

// challenger names a voter that has left the leader's term, although every voter is up and connected to the leader.
func challenger(w *world.World, now *status.Status) string {
	leader := w.Leader()
	if leader == nil || now.Reaches(leader) < now.Voters {
		return ""
	}
	for _, id := range conf(w).Voters {
		if w.Members()[id.Machine()-1].Node().Term() > leader.Node().Term() {
			return hostOf(id)
		}
	}
	return ""
}

// lagging names a member that the leader can reach, but that lacks a write from before the latest repair, or one that
// is over a second old.
func lagging(w *world.World) string {
	leader, since := w.Leader(), w.Now()-sim.Second
	marks := w.Observer().Timeline().Marks()
	for i := marks.Len() - 1; i >= 0 && marks.Ref(i).At > since; i-- {
		if m := marks.Ref(i); mark.Faults.Has(m.Kind) {
			since = max(since, m.At-readings.Settles)
		}
	}
	for i, m := range w.Members() {
		if leader != nil && m.Up() && !m.Paused() && m.Store().Revision() < leader.Store().Revision() &&
			slices.Contains(leader.Conf().Voters, m.ID()) &&
			!readings.Blocked(w, sim.Member(leader.ID().Machine()), sim.Member(i+1)) &&
			m.Store().Revision() < readings.RevisionAt(w, leader, since) {
			return nameOf(w, m)
		}
	}
	return ""
}

// healthOfHardware reports faulty disks, or else links whose round trip takes longer than the heartbeat interval.
func healthOfHardware(w *world.World) wire.Health {
	v := wire.Health{ID: "hardware", Label: tr.T("Hardware:"), Panel: "latency"}
	var names []string
	for i, m := range w.Members() {
		if trouble := readings.DiskTrouble(w, m); m.Up() && trouble != "" && cmp.Or(v.Brief, trouble) == trouble {
			v.Brief, names = trouble, append(names, sim.Member(i+1).String())
		}
	}
	if len(names) > 2 {
		names = []string{tr.N(len(names), "%d member", "%d members", len(names))}
	}
	if names != nil {
		v.Value, v.Tone = tr.T("%s on %s", v.Brief, strings.Join(names, ", ")), wire.Warn
		v.Detail = why.DisksMatter(w).String()
		return v
	}
	for i, m := range w.Members() {
		for k := range i {
			if readings.Distance(w, sim.Member(i+1), sim.Member(k+1)) > m.Config().Heartbeat() {
				v.Value, v.Brief, v.Tone = tr.T("slow network"), tr.T("slow network"), wire.Warn
				v.Detail = tr.T("A round trip between members takes longer than the heartbeat interval.")
			}
		}
	}
	return v
}

// healthOfFollowers says who could not go on watching from where it is.
func healthOfFollowers(w *world.World, all []follower) wire.Health {
	v := wire.Health{ID: "followers", Label: tr.T("Watches"), Value: tr.T("OK"), Brief: tr.T("OK"), Tone: wire.Good,
		Panel: "kubernetes", Word: tr.T("Watch behind"),
		Detail: tr.T("Every watch could resume from its API server's cache.")}
	late := 0
	for i := range all {
		f := &all[i]
		switch at := placeAt(w, f.server, f.Resource, f.Version); {
		case f.Version == 0 || at.tone != wire.Bad:
		case at.stale:
			v.Word = tr.T("Stale cache")
			v.Value = tr.T("out of date")
			v.Brief = at.watch
			v.Tone = wire.Bad
			v.Detail = tr.T("Kubernetes still caches data that etcd no longer has.")
		case at.gone:
			late += f.count
		default:
			v.Value, v.Brief, v.Tone = tr.T("waiting for %v", f.server), tr.T("waiting"), wire.Bad
			v.Detail = tr.T("An API server is not responding. Its clients keep retrying.")
			if server, _ := w.Console().Server(f.server); !server.Running() {
				v.Word = tr.T("API server down")
			}
		}
	}
	if late > 0 {
		v.Value, v.Brief, v.Tone = tr.T("%s too old", tr.Grouped(int64(late))), tr.T("too old"), wire.Bad
		v.Detail = tr.T("The API server's cache doesn't reach back to their resourceVersion, so they must relist.")
	}
	return v
}

func healthOfMembers(now *status.Status) wire.Health {
	v := wire.Health{ID: "members", Label: tr.T("Members"), Value: tr.T("%d of %d", now.Connected, now.Voters),
		Rest: tr.T("up"), Panel: "stores", Detail: now.QuorumRule().String()}
	v.Brief = v.Value
	switch {
	case now.Connected < now.Quorum:
		v.Rest = tr.T("(no quorum)")
	case now.Connected < now.Running:
		v.Rest = tr.T("connected")
	case now.HasLearners:
		v.Rest = tr.T("voters up")
	}
	if now.Connected < now.Voters {
		v.Tone = wire.Bad
	}
	return v
}

func healthOfLeader(now *status.Status) wire.Health {
	v := wire.Health{ID: "leader", Label: tr.T("Leader"), Panel: "log", Detail: tr.T("The leader orders all writes.")}
	switch {
	case now.Leader != 0:
		v.Value, v.Rest = now.Leader.String(), tr.T("term %d", now.Term)
		v.Brief = v.Value
		if now.Condition == status.LeaderCutOff { // The count of connected members beside it does not include it.
			v.Word = tr.T("leader %s cut off", v.Value)
		}
	case now.Condition == status.FirstElection, now.Condition == status.Founding:
		v.Value, v.Brief = tr.T("none yet"), tr.T("no leader")
	default:
		v.Value, v.Brief, v.Tone = tr.T("none"), tr.T("no leader"), wire.Bad
	}
	if others := now.Deposed &^ say.Hosts(now.Leader.Bit()); others != 0 {
		v.Rest = tr.N(others.Len(), "%s still thinks it is leader", "%s still think they are leader", others.String())
		v.Tone = wire.Bad
	}
	return v
}

// healthOfWrites says what a client may expect that asks now. Its tone is Warn if that is not certain.
func healthOfWrites(now *status.Status) wire.Health {
	v := wire.Health{ID: "writes", Label: tr.T("Writes"), Value: tr.T("waiting"), Brief: tr.T("no writes"),
		Tone: wire.Bad, Panel: "clients", Detail: now.WritesLine().Text.String()}
	unavailable := tr.T("Unavailable") // Reads fail too.
	switch now.Condition {
	case status.Writable:
		v.Value, v.Brief, v.Tone = tr.T("available"), tr.T("writes"), wire.Good
	case status.Unsettled, status.Slow, status.FullDisk, status.Diverged, status.NearQuota:
		v.Value, v.Brief, v.Tone = tr.T("may be slow or fail"), tr.T("writes"), wire.Warn
	case status.NoSpace:
		v.Value = tr.T("rejected")
	case status.Corrupt:
		v.Value, v.Rest, v.Word = tr.T("rejected"), tr.T("a member is corrupt"), unavailable
	case status.StalledDisk:
		v.Rest = tr.T("for a stalled disk")
		v.Word = tr.T("Writes stalled")
	case status.Electing, status.FirstElection, status.LeaderPaused, status.Founding:
		v.Rest, v.Word, v.Tone = tr.T("for a leader"), unavailable, wire.Plain
	default:
		v.Rest, v.Word = tr.T("for a quorum"), unavailable
	}
	return v
}

// alarmNames are etcd's names of its alarms.
var alarmNames = [...]string{api.AlarmNone: "", api.AlarmNoSpace: "NOSPACE", api.AlarmCorrupt: "CORRUPT"}

// healthOfAlarms counts etcd's own alarms, and the alerts of its monitoring that fire.
func healthOfAlarms(w *world.World) wire.Health {
	v := wire.Health{ID: "alarms", Label: tr.T("Alarms"), Value: tr.T("none"), Brief: tr.T("none"), Panel: "metrics",
		Detail: tr.T("No etcd alarm is active and no alert is firing.")}
	var names, more []string // more: where an alert fires, and since when
	if m := w.Leader(); m != nil {
		for _, a := range m.Alarms() {
			names, more = append(names, alarmNames[a.Alarm]), append(more, "")
		}
	}
	onlyAlerts := names == nil
	for _, a := range w.Observer().Alerts(w.Now(), w.Members()) {
		if !a.Firing {
			continue
		}
		since := tr.T("since %s", tr.Clock(a.Since))
		if a.Member != 0 {
			since = tr.T("on %v since %s", a.Member, tr.Clock(a.Since))
		}
		names, more = append(names, a.Name), append(more, since)
	}
	if len(names) == 0 {
		return v
	}
	v.Value, v.Rest, v.Brief, v.Tone = names[0], more[0], fmt.Sprint(len(names)), wire.Bad
	v.Detail = ""
	for i := range names {
		v.Detail += strings.TrimSpace(names[i]+" "+more[i]) + ". "
	}
	v.Detail += tr.T("Metrics were last scraped at %s.", tr.Clock(w.Observer().Monitor().Looked()))
	if onlyAlerts {
		v.Label, v.Word = tr.T("Alerts"), tr.T("Alert firing")
		v.Detail += " " + tr.T("This is a Prometheus alert, not an etcd alarm. It can outlast its cause by some minutes.")
	}
	if len(names) > 1 {
		v.Rest = strings.TrimSpace(tr.T("%s and %d more", v.Rest, len(names)-1))
	}
	return v
}

func healthOfRules(w *world.World) wire.Health {
	v := wire.Health{ID: "rules", Label: tr.T("Safety checks"), Value: tr.T("passing"), Brief: tr.T("checks"),
		Tone: wire.Good, Panel: "checks",
		Detail: tr.T("Raft's and etcd's guarantees are checked after every event.")}
	if b := w.Broken(); b != nil {
		v.Label = tr.T("Violated:")
		v.Value = b.Rule.String()
		v.Tone = wire.Bad
		v.Detail = readings.Evidence(b)
	}
	return v
}
