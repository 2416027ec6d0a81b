package diagnose

import (
	"slices"

	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/diagnose/input"
)

// These rules read the replayed timeline.

// stuckAfter is how many elections in a row show that a member is not getting votes. Two can be a split vote.
const stuckAfter = 4

// eventSlack is how far apart two events, often in different logs, can be and still count as simultaneous.
const eventSlack = 5 * second

// leaderless returns a member's series of failed elections, or nil.
func (s *memberState) leaderless() *campaign {
	switch {
	case s.removed:
	case s.campaign.elections >= stuckAfter, s.campaign.hadLeader && s.campaign.elections >= stuckAfter-1:
		return &s.campaign
	case s.pastCampaign.elections >= stuckAfter:
		return &s.pastCampaign
	}
	return nil
}

// isolated reports whether a member kept calling elections while other members were running without it: they could not
// reach it, or they elected a leader and kept it.
func (a *Analysis) isolated(m *member) bool {
	c := m.state.leaderless()
	if c == nil {
		return false
	}
	for _, other := range a.roster.members {
		s := &other.state
		healthy := s.leaderless() == nil && s.outage.from == 0
		joinedMeanwhile := s.joinedAt > c.from-eventSlack && s.joinedAt < c.to
		if other != m && healthy && joinedMeanwhile && c.hadLeader {
			return true
		}
	}
	return c.reported
}

// unreachable returns the members that were still unreachable at the end of the input. It leaves out those that look so
// only from the wrong side of a partition, and the last moments of a cluster that is being shut down.
func (a *Analysis) unreachable() (list []*member) {
	for _, m := range a.roster.members {
		if a.isolated(m) {
			return nil
		}
		s := &m.state
		planned := distance(s.outage.from, a.timeline.stoppedAt) < eventSlack && a.timeline.end-s.outage.from < eventSlack
		if s.outage.from != 0 && !s.removed && !planned && s.leaderless() != &s.campaign &&
			(m.listed || len(a.in.Members) == 0) {
			list = append(list, m)
		}
	}
	return list
}

// isDown reports whether an outage looks like a process that has exited.
func (o *outage) isDown() bool {
	return o.kinds[refused] || o.kinds[dropped] && !o.kinds[unanswered] && !o.kinds[unroutable]
}

// outage adds a member's outage to the evidence.
func (e *Evidence) outage(m *member, o *outage) {
	e.blame(m.label())
	for _, kind := range [...]eventKind{refused, unroutable, unanswered, dropped, lost} {
		if o.kinds[kind] {
			e.quote(m.lines[kind])
		}
	}
	if o.to-o.from >= second {
		e.Detail = msg.New("for at least %s", timeSpan(o.to-o.from))
	}
}

func peerDown(a *Analysis, e *Evidence) {
	for _, m := range a.unreachable() {
		if m.state.outage.isDown() {
			e.outage(m, &m.state.outage)
		}
	}
}

func peerUnroutable(a *Analysis, e *Evidence) {
	for _, m := range a.unreachable() {
		if o := &m.state.outage; !o.isDown() && (o.kinds[unroutable] || !o.kinds[unanswered]) {
			e.outage(m, o)
		}
	}
}

// peerSilent also counts an outage that has ended, since a stall leaves few other traces.
func peerSilent(a *Analysis, e *Evidence) {
	silent := func(o *outage) bool { return o.kinds[unanswered] && !o.kinds[refused] && !o.kinds[unroutable] }
	for _, m := range a.unreachable() {
		if silent(&m.state.outage) {
			e.outage(m, &m.state.outage)
		}
	}
	for _, m := range a.roster.members {
		if o := &m.state.pastOutage; silent(o) && !o.kinds[started] && m.state.leaderless() == nil {
			e.outage(m, o)
		}
	}
}

func peerReturned(a *Analysis, e *Evidence) {
	for _, m := range a.roster.members {
		if o := &m.state.pastOutage; o.kinds[dropped] && o.isDown() && m.state.outage.from == 0 && !m.state.removed {
			e.outage(m, o)
		}
	}
}

func peerNeverJoined(a *Analysis, e *Evidence) {
	for _, m := range a.unreachable() {
		if m.state.fresh {
			e.quote(m.lines[added])
			e.outage(m, &m.state.outage)
		}
	}
}

func peerNeverProbed(a *Analysis, e *Evidence) {
	for _, m := range a.unreachable() {
		if o := &m.state.outage; o.kinds[neverSeen] && !m.state.known && m.clientURLs == "" {
			e.blame(m.label())
			e.quote(m.lines[neverSeen])
		}
	}
}

// majorityDown needs the cluster's size to be stated, or some sign of a missing leader. Otherwise the two silent
// members in one log could be two of five.
func majorityDown(a *Analysis, e *Evidence) {
	var down []*member
	for _, m := range a.unreachable() {
		if !m.learner && (m.state.outage.isDown() || m.state.outage.kinds[unroutable] && a.roster.voters > 0 &&
			len(a.in.Statuses) > 1) {
			down = append(down, m)
		}
	}
	var signs Evidence
	noElection(a, &signs)
	size, leaderless := a.roster.size(), len(signs.Lines) > 0 || a.hit("stepped-down").count > 0
	hasQuorum := 2*(size-len(down)) > size
	if len(down) == 0 || hasQuorum || !leaderless && (a.roster.voters == 0 || len(down) == size) {
		return
	}
	for _, m := range down {
		if !leaderless && !m.state.outage.kinds[refused] {
			*e = Evidence{}
			return
		}
		e.outage(m, &m.state.outage)
	}

	// The members of a cluster that is just starting miss each other too.
	const startupTime = 30 * second
	e.vague = a.hit("stepped-down").count+a.hit("leader-lost").count == 0 &&
		!slices.ContainsFunc(down, func(m *member) bool {
			return m.state.outage.kinds[refused] && m.state.outage.to-m.state.outage.from >= startupTime
		})
	e.Detail = msg.New("%d of %d members", len(down), max(size, len(down)))
}

// majorityReturned finds a loss of quorum that has ended: a member had no leader while its peers were down.
func majorityReturned(a *Analysis, e *Evidence) {
	for _, m := range a.roster.members {
		if c := m.state.leaderless(); c == &m.state.pastCampaign && !a.isolated(m) {
			var found Evidence
			for _, peer := range a.roster.members {
				if o := &peer.state.pastOutage; o.from != 0 && o.isDown() && o.from < c.to && o.to > c.from-eventSlack {
					found.outage(peer, o)
				}
			}
			if 2*len(found.Members) >= a.roster.size() {
				*e = found
			}
		}
	}
}

func noElection(a *Analysis, e *Evidence) {
	for _, m := range a.roster.members {
		if c := m.state.leaderless(); c != nil {
			e.campaign(m, c)
		}
	}
}

func memberIsolated(a *Analysis, e *Evidence) {
	for _, m := range a.roster.members {
		if a.isolated(m) {
			e.campaign(m, m.state.leaderless())
			e.quote(m.lines[unanswered], m.lines[unroutable], m.lines[refused])
		}
	}
}

func (e *Evidence) campaign(m *member, c *campaign) {
	e.blame(m.label())
	e.quote(m.lines[lostLeader], m.lines[campaigned])
	e.Detail = msg.New("%s elections in %s", count(c.elections), timeSpan(c.to-c.from))
}

// recurs reports whether a member had some kind of event four times within a quarter of an hour, which is what the
// alert etcdHighNumberOfLeaderChanges counts. An event for which excuses is true starts the count over.
func (t *timeline) recurs(m *member, kind eventKind, excuses func(eventKind) bool) bool {
	const often, window = 4, 15 * minute
	var times []int64
	for _, e := range t.events {
		if excuses(e.kind) {
			times = times[:0]
		} else if e.kind == kind && e.member == m {
			times = append(times, e.at)
			if len(times) >= often && e.at-times[len(times)-often] <= window {
				return true
			}
		}
	}
	return false
}

// frequentElections leaves out those that restarts, crashes and transfers explain.
func frequentElections(a *Analysis, e *Evidence) {
	const maxTransferLines = 1
	isStartOrStop := func(kind eventKind) bool { return kind <= stopping || kind == refused }
	for _, m := range a.roster.members {
		if a.hit("leader-transfer").count <= maxTransferLines && a.timeline.recurs(m, lostLeader, isStartOrStop) {
			e.quote(m.lines[lostLeader], m.lines[joined])
		}
	}
}

func restartLoop(a *Analysis, e *Evidence) {
	for _, m := range a.roster.members {
		if a.timeline.recurs(m, restarted, func(eventKind) bool { return false }) {
			e.quote(m.lines[restarted])
			e.blame(m.label())
		}
	}
}

// campaigning finds an election that has no winner by the end of the input, but is not yet one of a long series.
func campaigning(a *Analysis, e *Evidence) {
	for _, m := range a.roster.members {
		if s := &m.state; s.campaign.open && !s.removed && s.leaderless() != &s.campaign && !a.timeline.endsInShutdown() {
			e.blame(m.label())
			e.quote(m.lines[campaigned], m.lines[canvassed])
		}
	}
}

// leaderlessWithoutPeers finds a member that is looking for a leader while it cannot reach some of the others.
func leaderlessWithoutPeers(a *Analysis, e *Evidence) {
	var signs Evidence
	for _, m := range a.roster.members {
		if m.state.campaign.open && !m.state.removed && !a.timeline.endsInShutdown() {
			signs.quote(m.lines[campaigned], m.lines[canvassed])
		}
	}
	joined := slices.ContainsFunc(a.roster.members, func(m *member) bool {
		return m.state.joinedAt != 0 && !m.state.campaign.open && m.state.outage.from == 0
	})
	if !joined {
		signs.quote(a.hit("unpublished-log").lines...)
		signs.quote(a.hit("no-leader").lines...)
	}
	if missing := a.unreachable(); len(signs.Lines) > 0 && len(missing) > 0 && !joined {
		e.quote(signs.Lines[0])
		for _, m := range missing {
			e.outage(m, &m.state.outage)
		}
	}
}

// twoDown finds two members that are down in a cluster whose size the input does not state.
func twoDown(a *Analysis, e *Evidence) {
	var down Evidence
	peerDown(a, &down)
	if len(down.Members) == 2 && a.roster.voters == 0 && a.roster.size() <= usualSize {
		*e = down
	}
}

// peersRejected finds failed handshakes on a member that has never been in contact with the peers that it misses.
func peersRejected(a *Analysis, e *Evidence) {
	neverConnected := func(m *member) bool { return !m.state.known && !m.state.outage.kinds[refused] }
	if slices.ContainsFunc(a.unreachable(), neverConnected) {
		e.quote(a.hit("peer-handshake").lines...)
	}
}

func isPeerInactive(e *input.Entry) bool { return e.Field("remote-peer-active") == "false" }

func isPeerActive(e *input.Entry) bool { return !isPeerInactive(e) }
