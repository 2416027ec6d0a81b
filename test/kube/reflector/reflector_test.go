package reflector

import (
	"flag"
	"fmt"
	"io"
	"os"
	"strings"
	"testing"
	"testing/synctest"

	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/klog/v2"

	ours "github.com/etcdscope/etcdscope/core/reflector"
	"github.com/etcdscope/etcdscope/internal/testkit/scripted"
)

var (
	ops    = flag.Int("ops", 3000, "how many requests to compare")
	seed   = flag.Uint64("seed", 1, "of the server's answers")
	record = flag.Bool("record", false, "write down what client-go does in the scenarios")
)

const scenarios = "../../../core/reflector/testdata/scenarios.txt"

// real is what client-go's reflector does.
func real(t *testing.T, cfg ours.Config, srv *scripted.Server) (record string) {
	synctest.Test(t, func(*testing.T) { record = Play(cfg, srv) })
	return record
}

// TestScenarios: what is written down, and what core/reflector is held to in its own tests, is what client-go does.
func TestScenarios(t *testing.T) {
	text, err := os.ReadFile(scenarios)
	if err != nil {
		t.Fatal(err)
	}
	list, err := scripted.Parse(string(text))
	if err != nil {
		t.Fatal(err)
	}
	var records []string
	for i := range list {
		records = append(records, real(t, scripted.Kinds()[list[i].Kind], scripted.NewServer(&list[i])))
		if !*record && records[i] != list[i].Text {
			t.Errorf("client-go does\n%s\nwritten down is\n%s", records[i], list[i].Text)
		}
	}
	if *record {
		if err := os.WriteFile(scenarios, []byte(strings.Join(records, "\n")), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

// TestRequests lets both talk to a server that answers by chance, and compares what they ask for and when.
func TestRequests(t *testing.T) {
	const each = 50
	asked, mismatches := 0, 0
	for run := *seed; asked < *ops; run++ {
		for _, kind := range scripted.KindNames() {
			cfg := scripted.Kinds()[kind]
			want := real(t, cfg, scripted.NewChance(kind, run, each))
			got := scripted.Play(cfg, scripted.NewChance(kind, run, each))
			asked += each
			if got != want {
				if mismatches++; mismatches < 4 {
					t.Errorf("%s, seed %d: %s", kind, run, difference(got, want))
				}
			}
		}
	}
	fmt.Printf("oracle-reflector: %d requests, %d mismatches\n", asked, mismatches)
}

// difference returns the first lines that differ, with some before them.
func difference(got, want string) string {
	a, b := strings.Split(got, "\n"), strings.Split(want, "\n")
	i := 0
	for i < min(len(a), len(b))-1 && a[i] == b[i] {
		i++
	}
	before := strings.Join(b[max(0, i-12):i], "\n")
	return fmt.Sprintf("\n%s\nours:      %s\nclient-go: %s", before, a[i], b[i])
}

func TestMain(m *testing.M) {
	klog.LogToStderr(false)
	klog.SetOutput(io.Discard)
	utilruntime.ErrorHandlers = nil // one of them waits by what the clock was in another bubble
	os.Exit(m.Run())
}
