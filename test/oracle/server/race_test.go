package server

import (
	"errors"
	"slices"
	"sync/atomic"
	"testing"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/internal/testkit/retry"
)

func TestWhichDifferencesMayBeRaces(t *testing.T) {
	wrongValue, timeout := errors.New("values differ"), errors.New("etcdserver: request timed out")
	got := []retry.Race{raceIn(wrongValue, false), raceIn(wrongValue, true), raceIn(timeout, false)}
	if want := []retry.Race{"", leaseExpires, serverStalls}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestADifferenceThatHappensOnceStillCounts(t *testing.T) {
	var happened atomic.Bool
	once := func(_ api.Call, r *api.Reply, failure *string) {
		if *failure == "" && !happened.Swap(true) {
			r.Header.Revision += 100
		}
	}
	report, err := Run(Options{Seed: 1, Calls: 20, Only: map[string]bool{"put": true}, Fault: once, Most: 1})
	if err != nil {
		t.Fatal(err)
	}
	if report.Differ != 1 || len(report.Found) != 1 || len(report.Races) != 0 {
		t.Errorf("got %d mismatches and the races %v", report.Differ, report.Races)
	}
}
