package world

import (
	"cmp"

	"github.com/etcdscope/etcdscope/core/chunk"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/base/order"
	"github.com/etcdscope/etcdscope/internal/etcdlog"
)

// LogLinesKept is how many of each member's newest log lines a world keeps.
const LogLinesKept = 1000

// logs are the members' logs. They survive restarts, and nothing in a run depends on them.
type logs struct {
	lines [sim.MaxMembers + 1]chunk.List[etcdlog.Line]
	all   bool // none is dropped

	servers [sim.MaxServers + 1][]etcdlog.Line // of kubeadm nodes' API servers; replaced, never written in place

	failedProbes [sim.MaxMembers + 1]sim.Set // by member: the peers whose latest probe has failed its handshake
	gateways     [sim.MaxMembers + 1]gatewayDial
}

func (l *logs) clone() logs {
	c := logs{all: l.all, servers: l.servers, failedProbes: l.failedProbes, gateways: l.gateways}
	for i := range l.lines {
		if l.lines[i].Len() > 0 {
			c.lines[i] = l.lines[i].Clone()
		}
	}
	return c
}

// KeepAllLogs lifts the limit on log lines.
func (w *World) KeepAllLogs() { w.logs.all = true }

// LogOf returns a member's log. It is for looking.
func (w *cluster) LogOf(h sim.Host) *chunk.List[etcdlog.Line] { return &w.logs.lines[h.Number()] }

// Logs returns the log lines of some members, or of all if none is named, oldest first.
func (w *cluster) Logs(members ...sim.Host) (lines []etcdlog.Line) {
	if len(members) == 0 {
		members = w.hosts()
	}
	for _, h := range members {
		list := w.LogOf(h)
		for i := list.First(); i < list.Len(); i++ {
			lines = append(lines, list.At(i))
		}
	}
	order.Stable(lines, func(a, b etcdlog.Line) int { return cmp.Compare(a.At, b.At) })
	return lines
}

// keepLogs moves a member's new lines out of its output. record is the journal record that they come from, or 0.
func (w *cluster) keepLogs(h sim.Host, out *etcd.Output, record uint64) {
	list := w.LogOf(h)
	for _, line := range out.Logs {
		if line.At == 0 { // some inputs do not carry the time
			line.At, line.Since = w.now, w.now
		}
		line.Host, line.Record, line.Incarnation = h, record, w.member(h).Incarnation()
		if p := w.machine(h).process; p != nil {
			line.PID = p.pid
		}
		list.Append(line)
	}
	out.Logs = out.Logs[:0]
	if !w.logs.all && list.Len()-list.First() > LogLinesKept {
		list.DropFront(list.Len() - LogLinesKept)
	}
}

// logPeers lets each member log what it would find when connecting to the others.
func (w *cluster) logPeers(now sim.Time, record uint64) {
	var out etcd.Output
	var views [sim.MaxMembers + 1]etcd.PeerView
	for i, m := range w.members {
		if !responds(m) {
			continue
		}
		from := sim.Member(i + 1)
		for k := range w.members {
			views[k+1] = w.peerView(now, from, sim.Member(k+1))
		}
		m.LogPeers(now, &views, &out)
		w.keepLogs(from, &out, record)
	}
}

func (w *cluster) peerView(now sim.Time, from, to sim.Host) (v etcd.PeerView) {
	m, other := w.member(from), w.member(to)
	skew := w.machine(from).clockOffset(now) - w.machine(to).clockOffset(now)
	v.Skew = max(skew, -skew)

	connected := w.machine(from).links[to.Number()] >= 0
	switch {
	case other.Paused() || w.net.Cut(from, to) || w.net.Cut(to, from):
		v.Reach = etcd.Hangs
		v.TimedOut = other.Up() && !connected
	case connected:
		v.TLSError = w.probeError(from, to)
	case w.rejection(from, to) != nil:
		v.Reach = etcd.TLSFails
		v.TLSError = w.rejection(from, to).Client.Error
	case other.Up() && other.ClusterID() != m.ClusterID():
		v.Reach, v.Cluster = etcd.OtherCluster, other.ClusterID()
		if _, calls := other.Newest(from.Number()); calls {
			v.Caller = other.EtcdID()
		}
	case !other.Up() || !m.Finds(other, to):
		v.Reach = etcd.ConnRefused
	}
	return v
}

// clockOffset returns how far a machine's clock is ahead.
func (m *machine) clockOffset(now sim.Time) sim.Time {
	return m.offset + (now-m.driftSince)*sim.Time(m.drift)/100
}

func (m *machine) setDrift(now sim.Time, percent int) {
	m.offset, m.driftSince, m.drift = m.clockOffset(now), now, percent
}
