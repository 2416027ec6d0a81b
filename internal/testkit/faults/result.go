package faults

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"
)

// The answers that are not etcd's error texts.
const (
	OK      = "ok"
	GaveUp  = "gave up"
	Expired = "lease lost"
)

// State is what a cluster holds at the end of a run.
type State struct {
	Keys     []string
	TTLs     []int64 // as they were granted
	PeerURLs []string
}

// Outcome returns a client's answer, together with whether its request has taken effect.
func (s State) Outcome(r Request, answer string) string {
	hasKey := slices.ContainsFunc(s.Keys, func(key string) bool { return strings.HasPrefix(key, r.Name) })
	var applied bool
	switch r.Kind {
	case Put, PutWithLeader, Txn, Lock, Session:
		applied = hasKey
	case Delete:
		applied = !hasKey
	case Grant:
		applied = slices.Contains(s.TTLs, r.TTL())
	case AddMember, AddUnchecked:
		applied = slices.Contains(s.PeerURLs, r.PeerURL())
	default:
		return answer
	}
	if applied {
		return answer + "; in effect"
	}
	return answer + "; no effect"
}

// Tally is how often a request had one outcome, and how long that took.
type Tally struct {
	Runs             int
	Fastest, Slowest time.Duration
}

// Outcomes is a request's tallies, by outcome.
type Outcomes map[string]Tally

// Results is the outcomes of one fault's requests, by their names.
type Results map[string]Outcomes

// Add counts one request's outcome.
func (r Results) Add(request, outcome string, took time.Duration) {
	took = took.Round(100 * time.Millisecond)
	r.add(request, outcome, Tally{Runs: 1, Fastest: took, Slowest: took})
}

// Merge counts the results of more runs.
func (r Results) Merge(more Results) {
	for request, outcomes := range more {
		for outcome, tally := range outcomes {
			r.add(request, outcome, tally)
		}
	}
}

func (r Results) add(request, outcome string, tally Tally) {
	if r[request] == nil {
		r[request] = Outcomes{}
	}
	if old, found := r[request][outcome]; found {
		tally.Runs += old.Runs
		tally.Fastest = min(tally.Fastest, old.Fastest)
		tally.Slowest = max(tally.Slowest, old.Slowest)
	}
	r[request][outcome] = tally
}

// String returns one line for each outcome, such as:
//
//	put/follower/early/patient   16   7s   7.1s  "etcdserver: request timed out; no effect"
func (r Results) String() string {
	var text strings.Builder
	for _, request := range slices.Sorted(maps.Keys(r)) {
		for _, outcome := range slices.Sorted(maps.Keys(r[request])) {
			t := r[request][outcome]
			fmt.Fprintf(&text, "%-48s %3d %6v %6v  %s\n", request, t.Runs, t.Fastest, t.Slowest, strconv.Quote(outcome))
		}
	}
	return text.String()
}

// Parse reads a recording.
func Parse(text string) (Results, error) {
	results := Results{}
	for line := range strings.Lines(text) {
		var request, fastest, slowest, outcome string
		var tally Tally
		_, err := fmt.Sscanf(line, "%s %d %s %s %q", &request, &tally.Runs, &fastest, &slowest, &outcome)
		if err == nil {
			tally.Fastest, err = time.ParseDuration(fastest)
		}
		if err == nil {
			tally.Slowest, err = time.ParseDuration(slowest)
		}
		if err != nil {
			return nil, fmt.Errorf("%q: %w", line, err)
		}
		results.add(request, outcome, tally)
	}
	return results, nil
}

// Recording returns the file that has a fault's results on a version of etcd, relative to this package.
func (f Fault) Recording(version string) string { return "testdata/" + version + "/" + f.Name + ".txt" }
