package diagnose

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/fact"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/shell"
)

var seeds = flag.Int("seeds", 30, "how many runs with random faults to diagnose")

// randomFault returns a script that gives a cluster a fault, or none, and the cause's ID. The cluster's size, the
// member, its role and the fault's severity all vary.
func randomFault(seed uint64) (text, want string) {
	r := rand.New(rand.NewPCG(seed, 0))
	size := 3 + 2*r.IntN(2)
	members := Cluster{}.members(size, false)
	between := func(low, high int) int { return low + r.IntN(high-low) }
	faults := [...][2]string{
		{"", "run 30s\ncompaction 5\nrun 5s\n"},
		{"", "crash $M\nrun 3s\nrestart $M\nrun 20s\n"},
		{"slow-disk", fmt.Sprintf("disk $M slow %d\nrun 30s\n", between(300, 1000))},
		{"slow-network", fmt.Sprintf("latency $M - $EACH %dms\nrun 70s\n", between(100, 400))},
		{"member-down", "crash $M\nrun 40s\n"},
		{"quorum-lost", "crash $DOWN\nrun 20s\n"},
		{"partition", "cut $M - $EACH\nrun 40s\n"},
		{"process-stalled", fmt.Sprintf("pause $M\nrun %ds\nresume $M\nrun 5s\n", between(8, 20))},
		{"no-space", "load 20/s --key-space-size 8 --val-size 200000 --client c2\nrun 8s\nload off --client c2\n"},
		{"fragmented", "load 20/s --key-space-size 8 --val-size 100000 --client c2\nrun 5s\nload off --client c2\n" +
			compactAll + "run 2s\n"},
		{"data-lost", "crash $M\nwipe $M\nrestart $M\nrun 10s\n"},
		{"member-removed", "member remove $M --endpoint $PEER\nrun 10s\n"},
		{"member-not-started", "member add $NEW\nrun 15s\n"},
		{"cluster-id-mismatch", mismatchScenario.Fault + "run 10s\n"},
		{"disk-full", "disk $M full\nrun 10s\n"},
	}
	fault := faults[seed%uint64(len(faults))]
	return fmt.Sprintf("config preset=etcd members=%d seed=%d quota=16MiB clients=3\n", size, seed) +
		expansion{members, r.IntN(size), false, "20s"}.expand("run until leader within 10s\nrun 6s\n"+
			"load 4/s --reads 50% --key-space-size 50 --client c3 --endpoint $M\n"+fault[1]), fault[0]
}

// collect runs a script and returns what an operator would gather afterward: the logs, and the rest.
func collect(t *testing.T, text string) (logs, rest string) {
	r := begin(t, text)
	w := r.Run().World
	var endpoints []string
	for i, m := range w.Members() {
		if metrics, err := fact.Exposition(w, alias(i), "etcd_"); err == nil && m.Up() {
			rest += metrics
		}
		if i >= w.Config().Members {
			break
		}
		endpoints = append(endpoints, alias(i))
	}
	for _, command := range []string{"endpoint status -w table", "endpoint health", "member list", "alarm list"} {
		list, err := shell.Script("etcdctl --endpoints " + strings.Join(endpoints, ",") + " " + command +
			" 2>&1 | cat\nrun until c1.exit >= 0 within 1m")
		if err != nil {
			t.Fatal(err)
		}
		r.Continue(list)
		output, _ := fact.Of(w, script.Fact{Of: "c1", Name: "output"})
		rest += output + "\n"
	}
	for _, line := range w.Logs() {
		logs += "[pod/etcd-" + line.Host.String() + "/etcd] " + line.String() + "\n"
	}
	return logs, rest
}

func TestRandomFaultsInTheSimulator(t *testing.T) {
	t.Parallel()
	for seed := range uint64(*seeds) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			text, want := randomFault(seed)
			logs, rest := collect(t, text)
			r := diagnose(t, logs+rest)
			if first(r) != want || r.Counts.Unknown > 0 {
				t.Errorf("got %v, want %q; not understood: %v. Pass this to etcdscope run -logs:\n%s",
					ids(r), want, r.Unknown, text)
			}
			// Logs alone cannot always decide, but they must not rule out the cause.
			r = diagnose(t, logs)
			if first(r) != want && !isTied(r, want) {
				t.Errorf("got %v from the logs, want %q. Pass this to etcdscope run -logs:\n%s", ids(r), want, text)
			}
		})
	}
}
