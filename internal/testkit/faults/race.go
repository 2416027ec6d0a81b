package faults

import (
	"slices"

	"github.com/etcdscope/etcdscope/internal/testkit/retry"
)

// Delay returns a race if the outcomes are the recorded ones and only came later. A busy machine can hold up any
// request, but it cannot speed one up.
func (o Outcomes) Delay(recorded Outcomes) retry.Race {
	for outcome, tally := range o {
		want, found := recorded[outcome]
		if !found || tally.Fastest <= want.Slowest {
			return ""
		}
	}
	return "the member competes with other processes for the CPU, so the same answer can come later"
}

// Race returns why a request's result on real etcd depends on timing. It is empty for a request to a healthy member
// that has a leader and a quorum.
func (f Fault) Race(r Request) retry.Race {
	if slices.Contains(f.Victims, r.To) {
		return f.Action.victimRace()
	}

	losesQuorum := len(f.Victims) > 1
	if losesQuorum {
		return "the last member notices the lost quorum, and later regains it, after randomized election timeouts"
	}

	// A leader that is stopped hands over first, and the schedule starts after that.
	needsElection := f.Victims[0] == Leader && f.Action != Stop
	if needsElection && r.At < settled {
		return "the request races with an election, whose timeouts are randomized"
	}
	return ""
}

func (a Action) victimRace() retry.Race {
	switch a {
	case Kill, Stop:
		return "the client reconnects to the restarted member after a backoff with random jitter"
	case Pause:
		return "when the member resumes, the waiting requests race with its overdue timers and messages"
	default:
		return "the member notices the fault after a randomized timeout, and the repair when TCP next retransmits"
	}
}
