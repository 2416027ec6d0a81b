package diagnose

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/shell"
	"github.com/etcdscope/etcdscope/internal/headless/runner"
	"github.com/etcdscope/etcdscope/internal/testkit/tier"
)

func begin(t *testing.T, script string) *runner.Runner {
	t.Helper()
	list, err := shell.Script(script)
	if err != nil {
		t.Fatalf("%v in:\n%s", err, script)
	}
	r, err := runner.Begin(list, runner.Options{})
	if err != nil {
		t.Fatalf("%v in:\n%s", err, script)
	}
	return r
}

// execute runs a script and returns the lines that failed.
func execute(t *testing.T, script string) (failed string) {
	t.Helper()
	result := begin(t, script).Run()
	for _, c := range result.Failed() {
		failed += fmt.Sprintf("%s: %s\n", c.Text, c.Seen)
	}
	if broken := result.World.Broken(); broken != nil {
		t.Errorf("%v in:\n%s", broken, script)
	}
	return failed
}

func kubeadm(size int, flags map[string]string) Cluster {
	c := Cluster{Size: size, Flags: flags}
	for i := range size {
		c.Peers = append(c.Peers, Peer{fmt.Sprintf("cp-%d", i+1), fmt.Sprintf("https://10.0.0.1%d:2380", i+1)})
	}
	return c
}

func eachScenario(t *testing.T, sampleEvery int, test func(*testing.T, *Finding)) {
	causes := slices.Clone(Causes[:])
	for _, x := range forms {
		causes = append(causes, Cause{ID: Causes[x.cause].ID, Scenario: x.scenario})
	}
	for _, cause := range tier.Every(sampleEvery, causes) {
		if c := &cause; c.Scenario != nil {
			t.Run(c.ID, func(t *testing.T) {
				t.Parallel()
				test(t, &Finding{Cause: c, Members: []string{"cp-1"}})
			})
		}
	}
}

func TestScenariosShowTheFaultAndItsFix(t *testing.T) {
	t.Parallel()
	tuned := map[string]string{"heartbeat-interval": "500", "election-timeout": "5000", "snapshot-count": "100000",
		"quota-backend-bytes": "8589934592", "pre-vote": "false", "auto-compaction-mode": "periodic",
		"auto-compaction-retention": "5m0s", "max-request-bytes": "10485760"}
	eachScenario(t, 1, func(t *testing.T, f *Finding) {
		for _, c := range []Cluster{{}, kubeadm(1, nil), kubeadm(5, tuned)} {
			r := c.Reproduce(f, true)
			if failed := execute(t, r.Script+r.Fix); failed != "" {
				t.Errorf("%s\nin:\n%s", failed, r.Script+r.Fix)
			}
		}
	})
}

func TestSymptomsNeedTheFaultAndRecoveryNeedsTheFix(t *testing.T) {
	t.Parallel()
	eachScenario(t, 4, func(t *testing.T, f *Finding) {
		for s, c := f.Cause.Scenario, (Cluster{}); s != nil; s, c = s.Alone, (Cluster{Size: 1}) {
			noFault, noFix := *s, *s
			noFault.Fault, noFix.Fix = "", ""
			if failed := execute(t, c.reproduce(f, &noFault, false).Script); failed == "" {
				t.Error("the symptom shows without the fault")
			}
			r := c.reproduce(f, &noFix, false)
			if failed := execute(t, r.Script+r.Fix); failed == "" {
				t.Error("the cluster recovers without the fix")
			}
			if r.Shows == "" || r.Fixed == "" {
				t.Error("it does not say what there is to see")
			}
		}
	})
}

func TestLateHeartbeatsAreReproducedOnTheLeader(t *testing.T) {
	report := diagnose(t, every(5, 8, lateHeartbeat))
	r := report.Cluster.Reproduce(&report.Findings[0], false)
	const logged = "kubectl -n kube-system logs etcd-n3 | grep 'failed to send out heartbeat'\n" +
		"run until c1.output contains heartbeat within 1s\n"
	if failed := execute(t, r.Script+logged+r.Fix); failed != "" {
		t.Errorf("%s\nin:\n%s", failed, r.Script)
	}
}

func TestTheOnlyMemberIsNeverRemoved(t *testing.T) {
	r := kubeadm(1, nil).Reproduce(&Finding{Cause: &Causes[DataLost]}, false)
	if !strings.Contains(r.Script, "members=1") || !strings.Contains(r.Fix, "snapshot restore") {
		t.Errorf("got:\n%s", r.Script+r.Fix)
	}
}

func TestTheLeaderIsDefragmentedLast(t *testing.T) {
	r := Cluster{}.Reproduce(&Finding{Cause: &Causes[Fragmented]}, false)
	last := r.Fix[strings.LastIndex(r.Fix, "defrag"):]
	if !strings.Contains(r.Script, "leader == n1") || !strings.HasPrefix(last, "defrag --endpoints n1\n") {
		t.Errorf("got:\n%s", r.Script+r.Fix)
	}
}

func TestAnAssumedSizeIsStated(t *testing.T) {
	f := &Finding{Cause: &Causes[MemberDown]}
	for size, want := range map[int]bool{0: true, 3: false} {
		if script := (Cluster{Size: size}).Reproduce(f, false).Script; strings.Contains(script, "does not give") != want {
			t.Errorf("with a size of %d, got:\n%s", size, script)
		}
	}
}

func TestScriptsHaveOnlyWhatWasAskedFor(t *testing.T) {
	f := &Finding{Cause: &Causes[MemberDown], Members: []string{"cp-2"}}
	c := kubeadm(3, map[string]string{"election-timeout": "2500", "heartbeat-interval": "250", "data-dir": "/secret"})
	for _, want := range []string{"cp-3=https://10.0.0.13:2380", "election-timeout=2500", "\ncrash cp-2\n"} {
		if r := c.Reproduce(f, true); !strings.Contains(r.Script, want) || strings.Contains(r.Script, "secret") {
			t.Errorf("want %q and no data directory in:\n%s", want, r.Script)
		}
	}
	if r := c.Reproduce(f, false); strings.Contains(r.Script+r.Fix, "cp-") || strings.Contains(r.Script+r.Fix, "10.0.") {
		t.Errorf("an anonymous script has names or addresses:\n%s", r.Script+r.Fix)
	}
}

func TestOddNamesAndFlagsStillGiveAScriptThatRuns(t *testing.T) {
	for _, name := range []string{"a; crash n1", "$(crash n1)", "a b", "leader", "c1", "n3", "cp-2", "-x", "é", "7",
		"none", strings.Repeat("x", 300)} {
		c := kubeadm(3, map[string]string{"heartbeat-interval": "900", "snapshot-count": "1\ncrash n1", "pre-vote": "maybe"})
		c.Peers[0].Name = name
		r := c.Reproduce(&Finding{Cause: &Causes[DiskFull], Members: []string{name}}, true)
		if failed := execute(t, r.Script+r.Fix); failed != "" || strings.Contains(r.Script, "crash") {
			t.Errorf("%s\nin:\n%s", failed, r.Script+r.Fix)
		}
	}
}
