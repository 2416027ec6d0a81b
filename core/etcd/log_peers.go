package etcd

import (
	"cmp"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/handshake"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/etcdlog"
)

// Log lines about connections to other members. The simulator sends no probes and opens no streams, so these lines
// follow from what such a connection would run into.

// Reach is what happens when a member connects to another one.
type Reach uint8

// The outcomes.
const (
	Connects     Reach = iota
	ConnRefused        // nothing listens there
	Hangs              // packets are lost, or the other process is paused
	OtherCluster       // a member of another cluster responds
	TLSFails           // the handshake fails
)

// PeerView is what a member would find at another machine.
type PeerView struct {
	Reach    Reach
	Cluster  uint64   // of the member there, if it is another cluster
	Caller   uint64   // the ID of that member, if it connects to this one
	Skew     sim.Time // between the two clocks
	TimedOut bool     // the stream from there has been silent for too long
	TLSError string   // of a new connection
}

// connection is what a member has logged about one peer.
type connection struct {
	open       bool     // its streams are established
	troubled   sim.Time // since when it cannot be reached; 0: it can
	versionAt  sim.Time // when the leader's next request for its version ends
	probedAt   sim.Time // the prober's status that was logged last
	mismatchAt sim.Time // when another cluster is logged next
}

const (
	maxClockDrift     = sim.Second // above which the prober logs a warning
	minClusterVersion = "3.0.0"
)

// LogPeers logs what is due about the other machines. Call it a few times a second.
func (m *Member) LogPeers(now sim.Time, views *[sim.MaxMembers + 1]PeerView, out *Output) {
	p := m.process
	if p == nil || p.paused {
		return
	}
	t := m.turn(now, out)
	for machine := 1; machine <= sim.MaxMembers; machine++ {
		who, view := p.applier.cluster.on(machine), &views[machine]
		if sim.Member(machine) == m.self.host || who.number == raft.None && view.Caller == 0 {
			continue
		}
		x, known := p.peers.peer(raft.OnMachine(machine, 0)), m.Knows(who.number)
		t.logMismatch(&x.connection, who, view, known)
		if !known {
			t.logStreams(&x.connection, who, ConnRefused, false)
			continue
		}
		t.logStreams(&x.connection, who, view.Reach, view.TimedOut)
		t.logProbe(x, who, view)
		t.logVersion(&x.connection, who, view)
	}
}

// LogRejected logs that a removed member has tried to connect.
func (m *Member) LogRejected(now sim.Time, removed raft.ID, out *Output) {
	t := m.turn(now, out)
	t.logRejectedPeer(removed)
}

func (t *turn) logRejectedPeer(removed raft.ID) {
	own := t.etcdID(t.self.id)
	t.log(etcdlog.RejectedRemoved).ID("local-member-id", own).ID("remote-peer-id-stream-handler", own).
		ID("remote-peer-id-from", t.etcdID(removed))
}

// logStreams logs streams that open or close.
func (t *turn) logStreams(c *connection, who *identity, reach Reach, timedOut bool) {
	if reach == Connects {
		c.troubled = 0
	} else if c.troubled == 0 {
		c.troubled = max(t.now, 1) // 0 would mean that it can be reached.
	}

	// A stream that hangs looks open until it times out.
	broken := reach != Connects && (reach != Hangs || timedOut)
	switch {
	case reach == Connects && !c.open:
		c.open = true
		t.log(etcdlog.PeerActive).ID("peer-id", who.id)
	case broken && c.open:
		c.open = false
		readError := "EOF"
		failure := "failed to dial " + hex(who.id) + " on stream Message (" + dialError(who, ConnRefused) + ")"
		if reach == Hangs {
			_, address, _ := strings.Cut(firstURL(who), "://")
			readError = "read tcp " + address + ": read: connection timed out" // TCP's keep-alives went unanswered.
			if t.self.cfg.traits().PeerReadTimeout {
				readError = "read tcp " + address + ": i/o timeout"
			}
			failure = "failed to read " + hex(who.id) + " on stream Message (" + readError + ")"
		}
		for _, stream := range []string{"stream MsgApp v2", "stream Message"} {
			t.log(etcdlog.StreamLost).Text("stream-reader-type", stream).ID("local-member-id", t.etcdID(t.self.id)).
				ID("remote-peer-id", who.id).Text("error", readError)
		}
		t.log(etcdlog.PeerInactive).ID("peer-id", who.id).Text("error", failure)
	}
}

func firstURL(who *identity) string {
	url, _, _ := strings.Cut(who.peerURL, ",")
	return url
}

func dialError(who *identity, reach Reach) string {
	_, address, _ := strings.Cut(firstURL(who), "://")
	if reach == Hangs {
		return "dial tcp " + address + ": i/o timeout"
	}
	return "dial tcp " + address + ": connect: connection refused"
}

// logProbe logs the prober's status each time that MeasureRTT has observed it.
func (t *turn) logProbe(x *peer, who *identity, view *PeerView) {
	first := x.probedAt == 0
	if x.probedAt == x.statusAt {
		return
	}
	x.probedAt = x.statusAt
	if first {
		return
	}
	for _, name := range []string{"ROUND_TRIPPER_RAFT_MESSAGE", "ROUND_TRIPPER_SNAPSHOT"} {
		down := !x.open && view.Reach != Connects && view.Reach != OtherCluster
		rejected := view.TLSError != "" && name == "ROUND_TRIPPER_RAFT_MESSAGE" // The other prober reuses its connection.
		switch {
		case !x.healthy && (down || rejected):
			t.log(etcdlog.ProberUnhealthy).From(cmp.Or(x.troubled, t.now)).
				Text("round-tripper-name", name).ID("remote-peer-id", who.id).
				Span("rtt", x.smooth).Text("error", cmp.Or(view.TLSError, dialError(who, view.Reach)))
		case x.healthy && view.Skew > maxClockDrift:
			t.log(etcdlog.ClockDrift).Text("round-tripper-name", name).ID("remote-peer-id", who.id).
				Span("clock-drift", view.Skew).Span("rtt", x.smooth)
		}
	}
}

// logVersion logs the leader's failures to get a member's version (etcdserver/version/monitor.go).
func (t *turn) logVersion(c *connection, who *identity, view *PeerView) {
	wait, reach, reason := probeInterval, view.Reach, view.TLSError
	switch {
	case !t.loop.leads(t.self.id) || reach == Connects || reach == OtherCluster:
		c.versionAt = 0
		return
	case reason == handshake.NotTLS:
		reason = "http: server gave HTTP response to HTTPS client"
	case reach == Hangs:
		wait = t.self.cfg.RequestTimeout()
		reason = "context deadline exceeded (Client.Timeout exceeded while awaiting headers)"
	}
	if due := c.versionAt; due == 0 || t.now >= due {
		c.versionAt = t.now + wait
		if due == 0 { // The first request has only just begun.
			return
		}
		if reason == "" {
			reason = dialError(who, reach)
		}
		url := firstURL(who) + "/version"
		failure := `Get "` + url + `": ` + reason
		t.log(etcdlog.PeerURLUnreachable).From(c.troubled).Text("address", url).ID("remote-member-id", who.id).
			Text("error", failure)
		t.log(etcdlog.VersionUnknown).From(c.troubled).ID("remote-member-id", who.id).Text("error", failure)
	}
}

// logMismatch logs a member of another cluster once a second. etcd logs each of its ten attempts a second.
func (t *turn) logMismatch(c *connection, who *identity, view *PeerView, known bool) {
	if view.Cluster == 0 || t.now < c.mismatchAt {
		return
	}
	c.mismatchAt = t.now + sim.Second
	own, cluster, release := t.etcdID(t.self.id), t.applier.cluster.id, t.self.cfg.traits().Release
	if view.Caller != 0 {
		t.log(etcdlog.ClusterMismatch).ID("local-member-id", own).ID("local-member-cluster-id", cluster).
			Text("local-member-server-version", release).
			Text("local-member-server-minimum-cluster-version", minClusterVersion).
			ID("remote-peer-server-name", view.Caller).Text("remote-peer-server-version", release).
			Text("remote-peer-server-minimum-cluster-version", minClusterVersion).ID("remote-peer-cluster-id", view.Cluster)
	}
	if known {
		t.log(etcdlog.IgnoredByPeer).ID("remote-peer-id", who.id).ID("remote-peer-cluster-id", view.Cluster).
			ID("local-member-id", own).ID("local-member-cluster-id", cluster).Text("error", "cluster ID mismatch")
	}
}
