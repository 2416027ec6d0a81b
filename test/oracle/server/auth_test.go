package server

import (
	"cmp"
	"os"
	"strconv"
	"strings"
	"testing"
)

// runWithAuth fails the test if the two sides differ.
func runWithAuth(t *testing.T, o Options) AuthTally {
	t.Helper()
	seed, err := strconv.ParseUint(cmp.Or(os.Getenv("SEED"), "1"), 10, 64)
	if err != nil {
		t.Fatal(err)
	}
	o.Seed = seed
	o.Auth = true
	o.Wire = 30
	report, err := Run(o)
	if err != nil {
		t.Fatal(err)
	}

	for i := range report.Found {
		var text strings.Builder
		report.Found[i].Print(&text)
		t.Error(text.String())
	}
	return report.Auth
}

func TestAuth(t *testing.T) {
	tally := runWithAuth(t, Options{Calls: EnoughForCheck})
	if err := tally.Print(t.Output()); err != nil {
		t.Fatal(err)
	}
	if err := tally.Check(); err != nil {
		t.Error(err)
	}
}

// Watches and leases come in phases that a short run may miss.
func TestAuthOfWatchesAndLeases(t *testing.T) {
	only := map[string]bool{"watch": true, "lease": true, "put": true}
	tally := runWithAuth(t, Options{Calls: 4 * runLength, Only: only})
	for _, method := range []string{"Watch", "LeaseRevoke", "LeaseKeepAlive", "LeaseTimeToLive", "LeaseLeases"} {
		for _, result := range []outcome{succeeded, denied} {
			if tally[tallyKey{limitedUser, method, result}] == 0 {
				t.Errorf("no %s of a limited user was counted as %q", method, result)
			}
		}
	}
}
