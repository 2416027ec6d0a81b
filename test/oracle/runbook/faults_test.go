//go:build runbook && linux

package runbook

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/internal/testkit/faults"
)

var record = flag.Int("record", 0, "run each fault this many times, and save the results for the simulator's test")

const (
	// A run counts only if the machine kept to the schedule this closely.
	maxLag = 200 * time.Millisecond
	// Real etcd varies, so a request fails the test only if none of this many runs gives a recorded result.
	maxFaultRuns = 8
)

// TestFaults checks that real etcd still gives the results that the simulator is tested against.
func TestFaults(t *testing.T) {
	for _, version := range slices.Sorted(maps.Keys(modules)) {
		for i, fault := range faults.All {
			t.Run(version+"/"+fault.Name, func(t *testing.T) {
				t.Parallel()
				file := inRepository("internal/testkit/faults", fault.Recording(version))
				if *record > 0 {
					recordFault(t, file, version, fault)
				} else {
					checkFault(t, file, version, fault, faults.Round(i))
				}
			})
		}
	}
}

func recordFault(t *testing.T, file, version string, fault faults.Fault) {
	results := faults.Results{}
	for round := range faults.Round(*record) {
		results.Merge(punctualRun(t, version, fault, round))
		must(t, os.WriteFile(file, []byte(results.String()), 0o644))
	}
}

func checkFault(t *testing.T, file, version string, fault faults.Fault, round faults.Round) {
	text, err := os.ReadFile(file)
	must(t, err)
	want, err := faults.Parse(string(text))
	must(t, err)

	got := faults.Results{}
	for range maxFaultRuns {
		got.Merge(punctualRun(t, version, fault, round))
		if len(got.Disjoint(want)) == 0 {
			return
		}
	}
	t.Errorf("etcd differs from its recording:\n%s", strings.Join(got.Disjoint(want), "\n"))
}

// punctualRun repeats a run that a busy machine has disturbed. It waits longer each time, to lower the load.
func punctualRun(t *testing.T, version string, fault faults.Fault, round faults.Round) (results faults.Results) {
	for attempt := range maxFaultRuns {
		time.Sleep(time.Duration(attempt) * faults.End)
		passed := t.Run(fmt.Sprint("round-", round), func(t *testing.T) {
			results = newFaultRun(t, version, fault, round).follow()
		})
		if !passed {
			t.FailNow()
		}
		if results != nil {
			return results
		}
	}
	t.Fatal("the machine is too busy to measure etcd's timeouts")
	return nil
}

// faultRun is one round of a fault on a real cluster.
type faultRun struct {
	t        *testing.T
	cluster  *realCluster
	fault    faults.Fault
	requests []faults.Request
	flags    []string
	roles    []host // by faults.Role
}

// starting staggers the clusters, so that their bursts of work do not coincide.
var starting sync.Mutex

const stagger = 2 * time.Second

func newFaultRun(t *testing.T, version string, fault faults.Fault, round faults.Round) *faultRun {
	starting.Lock()
	time.AfterFunc(stagger, starting.Unlock)

	r := &faultRun{t: t, cluster: newRealCluster(t, version), fault: fault, requests: round.Requests()}
	r.flags = []string{"--max-learners=4", fmt.Sprint("--strict-reconfig-check=", round.Strict())}
	r.cluster.hub.do(t, "ip address add 10.0.0.1/24 dev bridge0")
	for _, h := range hosts {
		r.cluster.start(h, r.flags...)
	}
	t.Cleanup(func() {
		for _, h := range hosts {
			r.cluster.signal(h, "KILL")
		}
	})
	leader := r.leader()
	r.roles = []host{leader, leader%3 + 1, (leader+1)%3 + 1}
	return r
}

// follow returns the results of the schedule, or nil if it could not be kept.
func (r *faultRun) follow() faults.Results {
	time.Sleep(faults.WarmUp)
	zero := time.Now().Add(maxLag - r.requests[0].At)
	clients := r.prepare()
	var lag time.Duration
	sleepUntil := func(at time.Duration) {
		for due := zero.Add(at); time.Now().Before(due); {
			step := min(time.Until(due), maxLag/2)
			start := time.Now()
			time.Sleep(step)
			lag = max(lag, time.Since(start)-step)
		}
		lag = max(lag, time.Since(zero.Add(at)))
	}

	injected := false
	for _, request := range r.requests {
		if request.At >= 0 && !injected {
			sleepUntil(0)
			if lag > maxLag || r.leader() != r.roles[faults.Leader] {
				return nil
			}
			r.inject()
			injected = true
			if r.fault.Action != faults.Stop {
				sleepUntil(0)
			}
			zero = time.Now()
		}
		sleepUntil(request.At)
		clients.send(request)
	}
	sleepUntil(faults.Repair)
	r.repair()
	sleepUntil(faults.Repair) // This only measures how long the repair took.
	sleepUntil(faults.End)

	answers := clients.finish()
	if lag > maxLag {
		r.t.Logf("the run was %v behind its schedule, and is repeated", lag)
		return nil
	}
	state := r.state()
	results := faults.Results{}
	for i, request := range r.requests {
		results.Add(request.Name, state.Outcome(request, answers[i].text), answers[i].at.Sub(zero)-request.At)
	}
	return results
}

// dropRules has the nftables matches of each network fault. A bare acknowledgment has no PSH and at most 80 bytes.
var dropRules = map[faults.Action][]string{
	faults.Isolate:     {"ip saddr %s", "ip daddr %s"},
	faults.Mute:        {"ip saddr %s ip length > 80", "ip saddr %s tcp flags psh"},
	faults.Deafen:      {"ip daddr %s ip length > 80", "ip daddr %s tcp flags psh"},
	faults.DropPackets: {"ip saddr %s"},
}

func (r *faultRun) inject() {
	for _, victim := range r.fault.Victims {
		h := r.roles[victim]
		switch r.fault.Action {
		case faults.Kill:
			r.cluster.signal(h, "KILL")
		case faults.Stop:
			r.cluster.signal(h, "TERM")
		case faults.Pause:
			r.cluster.machines[h].do(r.t, "pkill -STOP -x etcd")
		default:
			// The clients are on the switch itself, so their packets are not forwarded.
			rules := "add table bridge fault; add chain bridge fault cut { type filter hook forward priority 0; }"
			for _, match := range dropRules[r.fault.Action] {
				rules += "; add rule bridge fault cut " + fmt.Sprintf(match, h.address()) + " drop"
			}
			r.cluster.hub.do(r.t, "nft '%s'", rules)
		}
	}
}

func (r *faultRun) repair() {
	for _, victim := range r.fault.Victims {
		h := r.roles[victim]
		switch r.fault.Action {
		case faults.Kill, faults.Stop:
			r.cluster.start(h, r.flags...)
		case faults.Pause:
			// nsenter has stopped together with its child, and resumes it.
			must(r.t, r.cluster.running[h].Process.Signal(syscall.SIGCONT))
		default:
			r.cluster.hub.do(r.t, "nft delete table bridge fault")
		}
	}
}
