package faults

import (
	"slices"
	"testing"
	"time"
)

func TestARequestToAnUndisturbedMemberIsNoRace(t *testing.T) {
	for _, c := range []struct {
		fault, request string
		races          bool
	}{
		{"follower-killed", "put/leader/early/patient", false},
		{"follower-killed", "put/follower/settled/patient", true},
		{"leader-killed", "put/follower/early/patient", true},
		{"leader-killed", "put/follower/settled/patient", false},
		{"leader-stopped", "put/follower/early/patient", false},
		{"only-leader-left", "put/leader/settled/patient", true},
	} {
		fault := All[slices.IndexFunc(All, func(f Fault) bool { return f.Name == c.fault })]
		requests := Round(0).Requests()
		request := requests[slices.IndexFunc(requests, func(r Request) bool { return r.Name == c.request })]

		race := fault.Race(request)
		if (race != "") != c.races {
			t.Errorf("%s during %s: got the race %q, want one: %v", c.request, c.fault, race, c.races)
		}
	}
}

func TestOnlyTheSameAnswerComingLaterIsADelay(t *testing.T) {
	answer := func(outcome string, took time.Duration) Outcomes {
		results := Results{}
		results.Add("put", outcome, took)
		return results["put"]
	}
	recorded := answer("ok", time.Second)

	if answer("ok", 2*time.Second).Delay(recorded) == "" {
		t.Error("a later answer is not a delay")
	}
	if answer("ok", 0).Delay(recorded) != "" {
		t.Error("an earlier answer is a delay")
	}
	if answer("timed out", 2*time.Second).Delay(recorded) != "" {
		t.Error("another answer is a delay")
	}
}
