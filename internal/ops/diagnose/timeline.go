package diagnose

import (
	"cmp"
	"sort"
	"strings"

	"github.com/etcdscope/etcdscope/internal/ops/diagnose/input"
)

// The same warnings appear when a cluster starts, during a rolling restart and in an outage. What tells them apart is
// what happens next, often in another member's log. So events from all logs are put in order of time and replayed.

type eventKind uint8

const (
	started eventKind = iota
	restarted
	stopping    // it has no member, because the line names none
	transferred // leadership; nor has this
	added
	removed
	contacted  // a peer has connected to the member
	dropped    // its end of a connection was closed
	lost       // a connection to it has ended, and the line does not say how
	refused    // its host is up, but nothing listens on the port
	unanswered // its host accepts connections, but no answer comes
	unroutable // its host cannot be reached
	neverSeen  // a peer's prober has not reached it once since that peer started
	lostLeader
	campaigned
	canvassed // it asked for votes, as part of an election
	joined    // it knows a leader
	eventKinds
)

type event struct {
	at     int64
	kind   eventKind
	member *member
	by     *member // that logged it, if the line says
}

// eventsMax bounds the timeline. Beyond it, the older half is forgotten.
const eventsMax = 400_000

type timeline struct {
	events   []event
	stopLine input.Line // the latest that reports a signal

	// What replay has found.
	lifecycle     bool // some member was started or stopped
	hasContact    bool // some member connected to another, found a leader or was removed
	endedByStatus bool // only a status row, not the logs, shows the end of some outage
	stoppedAt     int64
	moments       []int64 // when that happened, or leadership was transferred
	end           int64   // the time of the last event
}

// outage is a time in which peers could not reach a member.
type outage struct {
	from, to int64
	kinds    [eventKinds]bool
}

// campaign is a series of elections that one member has started without learning of a leader.
type campaign struct {
	from, to  int64
	elections int
	open      bool // it has asked for votes, even if the start of the election is not in the input
	hadLeader bool // Otherwise the member has just started, and may be waiting for the others to start.
	missed    bool // a peer could not reach it meanwhile
	reported  bool // and it started another election after that, so it was running
}

// memberState is a member's part of the replay.
type memberState struct {
	removed, fresh, known bool // fresh: it has just been added; known: it has been in contact
	contactAt             int64
	joinedAt              int64

	outage, pastOutage     outage // the one that lasts to the end of the input, and the longest of the others
	campaign, pastCampaign campaign
}

func (t *timeline) observe(e *input.Entry, r *roster) {
	add := func(kind eventKind, id string) {
		if m := r.get(id); m != nil {
			m.lines[kind] = e.Line.Quote()
			t.events = append(t.events, event{e.At, kind, m, r.get(e.Field("local-member-id"))})
		}
	}
	switch local := e.Field("local-member-id"); e.Message {
	case "starting local member":
		add(started, local)
	case "restarting local member":
		add(restarted, local)
	case "received signal; shutting down":
		t.events, t.stopLine = append(t.events, event{at: e.At, kind: stopping}), e.Line.Quote()
	case "leadership transfer starting", "leadership transfer finished":
		t.events = append(t.events, event{at: e.At, kind: transferred})
	case "added member":
		add(added, e.Field("added-peer-id"))
	case "applied a configuration change through raft":
		if strings.HasPrefix(e.Field("raft-conf-change"), "ConfChangeAdd") {
			add(added, e.Field("raft-conf-change-node-id"))
		}
	case "removed member":
		add(removed, e.Field("removed-remote-peer-id"))
	case "peer became active", "established TCP streaming connection with remote peer":
		add(contacted, peerOf(e))
	case "peer became inactive (message send to peer failed)", "lost TCP streaming connection with remote peer",
		"prober detected unhealthy status", "failed to reach the peer URL", "failed to get version":
		if kind, failed := failure(e); failed {
			add(kind, peerOf(e))
		}
		if e.Field("rtt") == "0s" || e.Field("rtt") == "0" {
			add(neverSeen, peerOf(e))
		}
	case "failed to send database snapshot":
		kind, _ := failure(e)
		if kind == refused || kind == unroutable { // Its other errors can be the sender's own.
			add(kind, peerOf(e))
		}
	case "lost leader":
		add(lostLeader, local)
	case "is starting a new election":
		add(campaigned, local)
	case "sent vote request":
		r.get(peerOf(e)) // It counts toward the cluster's size.
		add(canvassed, local)
	case "became":
		if role := e.Field("role"); strings.HasSuffix(role, "candidate") {
			add(canvassed, local)
		} else if role == "leader" {
			add(joined, local)
		}
	case "elected leader", "published local member to cluster through raft":
		add(joined, local)
	}
	if len(t.events) >= eventsMax {
		t.sort()
		t.events = append(t.events[:0], t.events[eventsMax/2:]...)
	}
}

func peerOf(e *input.Entry) string {
	return cmp.Or(e.Field("remote-peer-id"), e.Field("peer-id"), e.Field("remote-member-id"))
}

// failure says how an attempt to reach a peer has failed. It reports false if the fault is not the peer's.
func failure(e *input.Entry) (kind eventKind, failed bool) {
	switch problem := e.Field("error"); {
	case isProxyError(problem): // The request never got as far as the peer.
		return 0, false
	case containsAny(problem, "connection refused", "actively refused"):
		return refused, true
	case containsAny(problem, "no route to host", "is unreachable", "lookup ", "waiting for connection"),
		strings.Contains(problem, "dial tcp") && strings.Contains(problem, "timeout"):
		return unroutable, true
	case containsAny(problem, "imeout", "deadline exceeded"):
		return unanswered, true
	case containsAny(problem, "context canceled", "closed response body", "permanently removed"): // It is shutting down.
		return 0, false
	case containsAny(problem, "tls: ", "x509: "): // It is running.
		return 0, false
	case problem != "":
		return dropped, true
	default: // A writer notices a lost stream late, often as the peer reconnects.
		return lost, e.Field("stream-writer-type") == "" && !strings.HasSuffix(e.Field("stream"), "writer")
	}
}

func (t *timeline) sort() { sort.Stable(byTime(t.events)) }

type byTime []event

func (l byTime) Len() int           { return len(l) }
func (l byTime) Less(i, j int) bool { return l[i].at < l[j].at }
func (l byTime) Swap(i, j int)      { l[i], l[j] = l[j], l[i] }

// replay leaves each member in its state at the end of the input. A member that reports a healthy status has
// recovered, even if the log that says so is missing.
func (t *timeline) replay(r *roster, statuses []input.Status) {
	// A probe's result is logged up to two probe intervals later, and a restart replays old membership changes.
	const staleProbe, replaying = 10 * second, 10 * second
	t.sort()
	restartedAt := int64(-replaying)
	for _, e := range t.events {
		t.end = e.at
		if e.kind <= transferred { // a start, a stop or a transfer
			t.moments = append(t.moments, e.at)
		}
		if e.kind == stopping {
			t.lifecycle, t.stoppedAt = true, e.at
		}
		if e.member == nil {
			continue
		}
		switch s := &e.member.state; e.kind {
		case restarted, started, contacted:
			t.hasContact = true
			if e.kind != contacted {
				t.lifecycle, s.outage.kinds[started], s.campaign = true, true, campaign{}
			}
			if e.kind == restarted {
				restartedAt = e.at
			}
			s.endOutage(e.at)
		case added:
			s.fresh = s.fresh || !s.known && e.at-restartedAt >= replaying
		case removed:
			s.removed, t.hasContact = true, true
		case lostLeader:
			s.campaign.hadLeader = true
		case canvassed:
			s.campaign.open = true
		case campaigned:
			s.campaign.open = true
			s.campaign.from, s.campaign.to = cmp.Or(s.campaign.from, e.at), e.at
			s.campaign.elections++
			s.campaign.reported = s.campaign.missed
		case joined:
			s.joinedAt, t.hasContact = e.at, true
			s.endCampaign()
			s.endOutage(e.at)
		default:
			stale := e.kind != dropped && e.kind != lost && s.outage.from == 0 && s.known && e.at-s.contactAt < staleProbe
			if stale || e.by != nil && e.by.state.removed { // The others hang up on a removed member.
				continue
			}
			s.outage.from, s.outage.to, s.outage.kinds[e.kind] = cmp.Or(s.outage.from, e.at), e.at, true
			s.campaign.missed = s.campaign.elections > 0
		}
	}
	t.retireReplaced(r)
	for _, m := range r.members {
		m.logged = m.state
	}
	for _, row := range statuses {
		if m := r.get(row.ID); m != nil && !row.NoLeader {
			t.endedByStatus = t.endedByStatus || m.state.outage.from != 0
			m.state.endCampaign()
			m.state.endOutage(0)
		}
	}
}

// retireReplaced treats a member as removed once peers look for another ID at its address.
// A restore can give every member a new ID, and logs no removal of the old ones.
func (t *timeline) retireReplaced(r *roster) {
	mentioned, dialed := map[*member]int64{}, map[*member]int64{}
	for _, e := range t.events {
		mentioned[e.member] = e.at
		if e.kind == contacted || e.kind == refused {
			dialed[e.member] = e.at
		}
	}
	for _, old := range r.members {
		isInTable := old.listed || old.clientURLs != ""
		if isInTable || old.peerURL == "" {
			continue
		}
		for _, successor := range r.members {
			if successor.peerURL == old.peerURL && dialed[successor] > mentioned[old] {
				old.state.removed = true
			}
		}
	}
}

func (s *memberState) endOutage(at int64) {
	if s.outage.from != 0 && s.outage.to-s.outage.from >= s.pastOutage.to-s.pastOutage.from {
		s.pastOutage = s.outage
	}
	s.outage, s.known, s.fresh, s.contactAt = outage{}, true, false, at
}

func (s *memberState) endCampaign() {
	if s.campaign.hadLeader && s.campaign.elections > s.pastCampaign.elections {
		s.pastCampaign = s.campaign
	}
	s.campaign = campaign{}
}
