package narrate_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/headless/recording"
	"github.com/etcdscope/etcdscope/internal/headless/runner"
	"github.com/etcdscope/etcdscope/internal/testkit/golden"
	"github.com/etcdscope/etcdscope/internal/testkit/tier"
)

var (
	runs  = flag.Int("runs", 0, "how many random runs TestRandomRuns audits")
	first = flag.Uint64("first", 0, "the seed of the first one (default: from $SEED)")
	only  = flag.String("only", "", "a script or a recording for TestOneRun to audit")
	out   = flag.String("out", "", "a directory in which to save the script of each random run")
)

// trial is a run to audit.
type trial struct {
	name string
	cfg  config.Config
	tape []world.Timed
	end  sim.Time
}

func (c *trial) script() string {
	var b strings.Builder
	b.WriteString("config")
	for _, p := range c.cfg.Pairs() {
		b.WriteString(" " + p.Key + "=" + p.Value)
	}
	for _, t := range c.tape {
		fmt.Fprintf(&b, "\nat %v %v", t.At, t.Command)
	}
	fmt.Fprintf(&b, "\nrun %v\n", max(c.end, 1))
	return b.String()
}

func readTrial(t *testing.T, path string) trial {
	t.Helper()
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if recording.Is(string(text)) {
		var r recording.Reader
		if err := r.Read(string(text)); err != nil {
			t.Fatal(err)
		}
		return trial{"-only " + path, *r.Config, r.Tape, r.Known}
	}

	statements, err := script.ParseScript(string(text))
	if err != nil {
		t.Fatalf("%s: %v", path, err)
	}
	r, err := runner.Begin(statements, runner.Options{})
	if err != nil {
		t.Fatalf("%s: %v", path, err)
	}
	result := r.Run()
	if failed := result.Failed(); len(failed) > 0 {
		t.Fatalf("%s: %+v", path, failed[0])
	}
	w := result.World
	return trial{"-only " + path, w.Config(), w.Tape(), w.Now()}
}

func glob(t *testing.T, pattern string) []string {
	t.Helper()
	paths, _ := filepath.Glob(pattern)
	if len(paths) == 0 {
		t.Fatalf("no file matches %s", pattern)
	}
	return paths
}

// regressionScripts are those of test/scripts that lead to a rare sentence.
const regressionScripts = `authentication bootstrap-own-names canceled-writes client-faults defrag disaster-corrupt
	disaster-corrupt-start disaster-restore disks elect endpoints expired-peer-certificate keep-alive
	keep-alive-stalled-leader kube-create kube-early-progress kube-no-bookmarks latency lease-leader-change lock quota
	raft-preset single-messages snapshot stop-with-open-watch token-after-crash`

// The seeds are fixed, so that whether a sentence comes up does not depend on $SEED. A sentence that is too rare for
// these runs needs a script in testdata.
func TestEverySentenceComesUpAndIsTrue(t *testing.T) {
	const sample = 60
	records := !tier.Full() && *runs == 0 // Otherwise more cards are opened.
	h := newHearing(t)
	audit := func(name string, c trial) {
		t.Run(name, func(run *testing.T) {
			h.t = run
			h.audit(c)
			if records {
				golden.Record(run, golden.Layout(h.latest))
			}
		})
		h.t = t
	}

	for seed := range uint64(sample) {
		audit(fmt.Sprint("seed ", seed+1), randomTrial(seed+1))
	}
	for seed := range uint64(sample / 10) {
		audit(fmt.Sprint("sites ", seed+1), randomTrial(firstSeedWithSites+seed+1))
		audit(fmt.Sprint("programs ", seed+1), randomTrial(firstSeedWithPrograms+seed+1))
	}
	for _, path := range append(glob(t, "testdata/*.etcd"), glob(t, "testdata/*.rec")...) {
		audit(filepath.Base(path), readTrial(t, path))
	}
	for _, name := range strings.Fields(regressionScripts) {
		audit(name, readTrial(t, "../../../test/scripts/"+name+".etcd"))
	}
	// A command is refused only in a link that no longer replays as it was recorded.
	audit("refused", trial{"a refused command", config.Default(),
		[]world.Timed{{At: sim.Second, Command: script.Restart{Member: "n1"}}},
		2 * sim.Second})

	for _, c := range reportTrials(t) {
		h.auditReport(c)
	}
	for _, visit := range visits {
		h.auditVisit(strings.Split(visit, ","))
	}

	for _, template := range templates(t) {
		if h.heard[template.text] == 0 {
			t.Errorf("%s: %q never came up", template.position, template.text)
		}
	}
	if records {
		h.record()
	}
}

func TestRandomRuns(t *testing.T) {
	seed, _ := strconv.ParseUint(os.Getenv("SEED"), 10, 64)
	from, n := max(seed, 1)*100_000, tier.Choose(3, 500)
	if *runs > 0 {
		n = *runs
	}
	if *first > 0 {
		from = *first
	}

	h := newHearing(t)
	for i := range uint64(n) {
		seed := from + i
		if *first == 0 && i%3 == 2 {
			seed += firstSeedWithSites
		} else if *first == 0 && i%6 == 1 {
			seed += firstSeedWithPrograms
		}
		c := randomTrial(seed)
		if *out != "" {
			err := os.WriteFile(filepath.Join(*out, fmt.Sprint(seed, ".etcd")), []byte(c.script()), 0o600)
			if err != nil {
				t.Fatal(err)
			}
		}
		h.audit(c)
	}
	t.Logf("%d runs: %d claims evaluated, %d inconclusive, %d kinds of sentence", n, h.evaluated, h.inconclusive,
		len(h.heard))
}

// The project's scripts reach states that random commands do not, such as restores and kubeadm nodes.
func TestRegressionScripts(t *testing.T) {
	if !tier.Full() {
		t.Skip("TestEverySentenceComesUpAndIsTrue has a sample; TIER=full audits all of them")
	}
	h := newHearing(t)
	for _, path := range glob(t, "../../../test/scripts/*.etcd") {
		h.audit(readTrial(t, path))
	}
}

func TestOneRun(t *testing.T) {
	path := *only
	if path == "" {
		path = "../../../internal/headless/recording/testdata/v1.rec"
	}
	h := newHearing(t)
	h.auditReport(readTrial(t, path))
	h.audit(readTrial(t, path))
	if h.evaluated == 0 {
		t.Error("nothing was said")
	}
}

func newRandom(seed uint64) *rand.Rand { return rand.New(rand.NewPCG(seed, 96)) }
