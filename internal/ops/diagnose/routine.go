package diagnose

import (
	"slices"

	"github.com/etcdscope/etcdscope/internal/ops/diagnose/input"
)

// A healthy cluster logs warnings too: around every start and stop, and now and then for no lasting reason. Weak
// evidence is set aside only if the input itself shows that it is of this kind.

// longLog is how many ordinary lines show that a log was not picked line by line.
const longLog = 50

// aftermath is how long a start or a stop disturbs a cluster.
const aftermath = 15 * second

// health returns the lines that show a working cluster, or nil if there are none or if any endpoint has a problem.
func (a *Analysis) health() []input.Line {
	if a.hasFailedCheck() {
		return nil
	}
	with, _ := a.leadership()
	return with.Lines
}

func (a *Analysis) hasFailedCheck() bool {
	_, without := a.leadership()
	return without.Lines != nil || slices.ContainsFunc(a.in.Healths, func(h input.Health) bool { return !h.Healthy }) ||
		slices.ContainsFunc(a.in.Statuses, func(s input.Status) bool { return s.Failed })
}

func (a *Analysis) isHealthy() bool { return a.health() != nil }

// isUnfiltered reports whether the logs seem to have all their lines, so that a missing one means something.
func (a *Analysis) isUnfiltered() bool { return a.ordinary >= longLog || a.raftLines >= 5 }

// hasRecovered reports whether every outage and election in the logs has ended.
func (a *Analysis) hasRecovered() bool {
	return len(a.unreachable()) == 0 && !slices.ContainsFunc(a.roster.members, func(m *member) bool {
		return m.state.campaign.open && !m.state.removed && !a.timeline.endsInShutdown()
	})
}

// standing is what becomes of a piece of evidence.
type standing uint8

const (
	counts  standing = iota
	stray            // it is too rare to suggest a cause, but nothing shows that it is harmless
	routine          // the input shows that it was part of normal operation
)

// standingOf weighs weak evidence against what the rest of the input shows.
func (a *Analysis) standingOf(e *Evidence, h *hit) standing {
	const strays = 2 // occasions within burstWindow
	if !e.hint || e.Rule.Unusual {
		return counts
	}
	recovered := a.hasRecovered()
	if e.Rule.Find != nil || e.Rule.ID == "peer-connection" && a.timeline.end != 0 { // The timeline has weighed these.
		switch {
		case recovered && a.timeline.hasContact && !a.timeline.endedByStatus:
			return routine
		case a.isHealthy():
			return stray
		}
		return counts
	}
	times := slices.DeleteFunc(slices.Clone(h.times), func(at int64) bool {
		return recovered && e.Rule.Points[ExpensiveReads] < strong &&
			slices.ContainsFunc(a.timeline.moments, func(moment int64) bool { return distance(at, moment) <= aftermath })
	})
	if len(times) == 0 {
		return routine
	}
	if e.Rule.Points[ExpensiveReads] >= strong && h.count > strays { // These are not the echoes of one hiccup.
		return counts
	}
	if e.Rule.ID == "rejected-connection" && a.isHealthy() { // TCP health checks cause these all day.
		return routine
	}
	slices.Sort(times)
	for i := strays; i < len(times); i++ {
		if times[i]-times[i-strays] <= burstWindow {
			return counts
		}
	}
	var fast Evidence
	fastFsync(a, &fast)
	switch isAboutSpeed := e.Rule.Points[SlowDisk] > 2 || e.Rule.Measure != ""; {
	case h.worst >= second:
		return counts
	case a.isHealthy() && (!isAboutSpeed || fast.Lines != nil): // A health check says little about speed.
		return routine
	case a.ordinary >= longLog && recovered && h.isServers, a.isHealthy() && h.worst > 0 && h.worst < 200*millisecond:
		return stray
	}
	return counts
}
