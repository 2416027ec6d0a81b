package diagnose

import (
	"slices"

	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/diagnose/input"
)

// Operators run Diagnose again to check a repair, and the logs then still hold the fault. Calling a live fault over is
// the worse mistake, so silence is never enough: it takes a later log line, or a table that would show the fault.
// Faults that come and go, or that affect only some clients, are never called over.

// Recovery is the evidence that a fault has ended.
type Recovery struct {
	Why    string // marked for translation
	Lines  []input.Line
	Logged bool // the logs show a repair; otherwise there is only a table, which may be older than the fault
}

// recovery returns nil for a fault that is current, as far as the input shows.
func (a *Analysis) recovery(f *Finding) *Recovery {
	fault, past := a.episodeOf(f)
	id := f.Cause.Index()
	if !past || fault.undated && id != NoSpace {
		return nil
	}

	switch id {
	case QuorumLost, Partition:
		return a.leaderReturned(id, fault)
	case NoSpace:
		return a.spaceFreed(fault)
	case ClusterIDMismatch:
		return a.clusterReunited(fault)
	case Corrupt:
		return a.dataAgrees(fault)
	case DataLost, MemberRemoved, DiskFull, BadFlags, PermissionDenied, Upgrade, AddressChanged:
		return a.memberRejoined(fault)
	}
	return nil
}

func fromLogs(why string, table []input.Line, lines ...input.Line) *Recovery {
	return &Recovery{Why: why, Lines: append(lines, table...), Logged: true}
}

func fromTable(table []input.Line) *Recovery {
	if table == nil {
		return nil
	}
	return &Recovery{Lines: table,
		Why: msg.Mark("The status table does not show this fault, but it has no timestamp. The fault is over only " +
			"if the table is newer than the errors.")}
}

func (a *Analysis) leaderReturned(id CauseID, fault episode) *Recovery {
	const inFlight = 7 * second // Requests that were sent without a leader time out this much later.
	members := a.currentMembers()
	var latest *member // of those that had no leader, the last to find one
	for _, m := range members {
		s := &m.logged
		if m.state.leaderless() != nil && m.endsInTrouble() {
			return fromTable(a.soundTable())
		}
		if s.leaderless() != nil && (latest == nil || s.joinedAt > latest.logged.joinedAt) {
			latest = m
		}
	}
	if latest == nil || fault.last > latest.logged.joinedAt+inFlight {
		return nil
	}

	if !a.isSettled() && (id != QuorumLost || !a.hasQuorumSince(latest.logged.joinedAt)) {
		return nil
	}
	return fromLogs(msg.Mark("Later log lines show that the members have a leader again."),
		a.soundTable(), latest.lines[joined])
}

// hasQuorumSince reports whether nothing new has failed since an election, although some members may still be down.
func (a *Analysis) hasQuorumSince(elected int64) bool {
	with, without := a.leadership()
	if without.Lines != nil || a.hasFailedCheck() && with.Lines == nil || a.timeline.stoppedAt > elected {
		return false
	}
	return !slices.ContainsFunc(a.currentMembers(), func(m *member) bool {
		wasDownAlready := m.logged.outage.from != 0 && m.logged.outage.from < elected
		return m.endsInTrouble() && !wasDownAlready
	})
}

// spaceFreed needs more than a defragmentation, because the alarm stays until it is disarmed. Not every release logs
// that, and not every release's health check fails on an alarm, so the status table usually decides.
func (a *Analysis) spaceFreed(fault episode) *Recovery {
	defragmented, disarmed := a.repairs.defragmented, a.repairs.disarmed
	// Writes still fail between defragmenting and disarming, so only a new alarm shows that the database filled up again.
	isFullAgain := fault.outlasts(defragmented) && a.repairs.raised.at > defragmented.at
	if isFullAgain || fault.outlasts(disarmed) {
		return nil
	}
	table := a.soundTable()
	if slices.ContainsFunc(a.in.Statuses, func(s input.Status) bool { return !s.ListsErrors }) {
		table = nil
	}

	switch {
	case fault.undated || defragmented.at <= fault.first:
		return fromTable(table)
	case disarmed.at > fault.last:
		return fromLogs(msg.Mark("The database was defragmented, and the alarm was disarmed after the last error."),
			table, defragmented.line, disarmed.line)
	case table != nil && defragmented.at > fault.last:
		return fromLogs(msg.Mark("The database was defragmented after the last error, and the status table, which "+
			"has no timestamp, shows no alarm."), table, defragmented.line)
	}
	return fromTable(table)
}

// clusterReunited does not trust a table alone, which leaves out a stray process that is not in the member list. Nor
// does it trust a successful start alone, because a member can start as a cluster of its own.
func (a *Analysis) clusterReunited(fault episode) *Recovery {
	if fault.last == 0 || !a.isSettled() {
		return nil
	}
	table := a.soundTable()
	if len(table) == 1 {
		return nil
	}
	for _, m := range a.currentMembers() {
		isReplacement := a.timeline.wasAddedAfter(m, fault.last) && m.logged.contactAt > fault.last
		hasStarted := m.published.at > fault.last
		line := m.published.line
		if !hasStarted {
			line = m.lines[contacted]
		}
		if hasStarted && table != nil || isReplacement && (hasStarted || table != nil) {
			return fromLogs(msg.Mark("A member joined the cluster after the last error, and the logs show no "+
				"mismatch since."), table, line)
		}
	}
	return nil
}

// dataAgrees needs every member's hash, because disarming the alarm makes a corrupt cluster look healthy.
func (a *Analysis) dataAgrees(fault episode) *Recovery {
	if fault.last == 0 || a.repairs.published.at <= fault.last || !a.isSettled() || a.soundTable() == nil {
		return nil
	}
	var rows []input.Line
	hashed := map[*member]bool{}
	for _, h := range a.in.Hashes {
		if h.Value != a.in.Hashes[0].Value {
			return nil
		}
		hashed[a.roster.serving(h.Endpoint)] = true
		rows = append(rows, h.Line)
	}
	if slices.ContainsFunc(a.currentMembers(), func(m *member) bool { return !hashed[m] }) {
		return nil
	}
	return fromLogs(msg.Mark("A member joined the cluster after the last error, and the hashes, which have no "+
		"timestamp, all match."), rows, a.repairs.published.line)
}

// memberRejoined needs to know which members failed. One that never joined is missing from a healthy table.
func (a *Analysis) memberRejoined(fault episode) *Recovery {
	if fault.authors == nil || !a.isSettled() {
		return nil
	}
	members := a.currentMembers()
	var starts Evidence
	allStarted := true
	for _, by := range fault.authors {
		i := slices.IndexFunc(members, by.is)
		if i < 0 || fault.outlasts(members[i].published) {
			return nil
		}
		allStarted = allStarted && members[i].published.at > fault.last
		starts.quote(members[i].published.line)
	}

	if !allStarted {
		return fromTable(a.soundTable())
	}
	return fromLogs(msg.Mark("Each member that logged this error later started and joined the cluster."),
		a.soundTable(), starts.Lines...)
}

// markRecoveries finds the faults that are over, and puts the current ones before them.
func (a *Analysis) markRecoveries(r *Report, evidence []Evidence) {
	for i := range r.Findings {
		r.Findings[i].Recovery = a.recovery(&r.Findings[i])
	}
	// The trouble behind a tie is over only if it is over under every explanation.
	if slices.ContainsFunc(r.Findings, func(f Finding) bool { return f.Tied && f.Recovery == nil && !r.standsAlone(f) }) {
		for i := range r.Findings {
			if r.Findings[i].Tied {
				r.Findings[i].Recovery = nil
			}
		}
	}
	if !slices.ContainsFunc(r.Findings, func(f Finding) bool { return f.Recovery != nil }) {
		return
	}

	// Ranking drops a member that is down as a symptom, but it can stay down after the quorum is back.
	down := finding(weigh(MemberDown, evidence), evidence)
	if r.isOver(QuorumLost) && !a.isSettled() && !r.lists(MemberDown) && !down.Thin {
		r.Findings = append(r.Findings, down)
	}

	a.addLaterFaults(r, evidence)

	var current, others []Finding
	for _, f := range r.Findings {
		if f.Recovery == nil && r.standsAlone(f) {
			current = append(current, f)
		} else {
			others = append(others, f)
		}
	}
	if r.Findings[0].Recovery != nil && current != nil {
		r.Verdict = Found
		current[0].Tied = false
	}
	r.Findings = append(current, others...)
}

// addLaterFaults ranks what was logged after the repairs by itself, because a decisive fault hides weaker ones.
func (a *Analysis) addLaterFaults(r *Report, evidence []Evidence) {
	repaired := max(a.repairs.published.at, a.repairs.defragmented.at, a.timeline.end)
	since := slices.DeleteFunc(slices.Clone(evidence), func(e Evidence) bool {
		return a.episodeOfRule(e.Rule).last <= repaired+aftermath
	})
	var later Report
	later.rank(since, r.lists)
	for _, f := range later.Findings {
		if !f.Thin {
			f.Tied = false
			r.Findings = append(r.Findings, f)
			r.Notes = slices.DeleteFunc(r.Notes, func(e Evidence) bool {
				return slices.ContainsFunc(f.Evidence, func(cited Evidence) bool { return cited.Rule == e.Rule })
			})
		}
	}
}

func (r *Report) lists(id CauseID) bool {
	return slices.ContainsFunc(r.Findings, func(f Finding) bool { return f.Cause.Index() == id })
}

func (r *Report) isOver(id CauseID) bool {
	return slices.ContainsFunc(r.Findings, func(f Finding) bool { return f.Cause.Index() == id && f.Recovery != nil })
}

// standsAlone reports whether a finding is more than a second guess about a fault that is over.
func (r *Report) standsAlone(f Finding) bool {
	return slices.ContainsFunc(f.Evidence, func(e Evidence) bool {
		return !e.hint && !slices.ContainsFunc(e.Rule.Suggests(), func(c *Cause) bool { return r.isOver(c.Index()) })
	})
}

// confirmRecovery puts the check that confirms a recovery first, and withholds the recipe.
func (r *Report) confirmRecovery(advice *Advice, id CauseID) {
	advice.Withheld = advice.Recipe != nil
	advice.OnlyIf = msg.Mark("Only if the fault is still there")

	name := "health"
	look := msg.Mark("Run this now to confirm. If every member is listed and healthy, this fault needs no more repair.")
	switch id {
	case NoSpace:
		name = "alarms"
		look = msg.Mark("Run this now to confirm. If it lists no alarm, etcd accepts writes again.")
	case DataLost:
		look = msg.Mark("Run this now to confirm that every member is healthy. If a member came back empty under its " +
			"old ID, replace it anyway, because it has forgotten its votes and the writes that it acknowledged.")
	case ClusterIDMismatch, Corrupt: // Every member can pass a health check with these.
		name = Causes[id].Checks[0]
		look = msg.Mark("Run this now to confirm. If all members agree, this fault needs no more repair.")
	}
	if block, _ := r.check(name); block.Text != "" {
		advice.Checks = append(advice.Checks[:0], block)
		advice.Look = look
	}
}
