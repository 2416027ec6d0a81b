//go:build unix

package cli

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/internal/live/evidence"
)

// reportsIn reads the file of --report-json.
func reportsIn(t *testing.T, name string) []runReport {
	t.Helper()
	var file struct{ Runs []runReport }
	if err := json.Unmarshal([]byte(contentsOf(t, name)), &file); err != nil {
		t.Fatal(err)
	}
	return file.Runs
}

func wantAll(t *testing.T, output string, wanted ...string) {
	t.Helper()
	unwrapped := strings.Join(strings.Fields(output), " ")
	for _, want := range wanted {
		if !strings.Contains(unwrapped, want) {
			t.Errorf("want %q in:\n%s", want, output)
		}
	}
}

func TestChaosStopsAtAFailureAndSavesWhatRepeatsIt(t *testing.T) {
	program := programThat("put until it fails")
	t.Chdir(t.TempDir())
	temporary := t.TempDir()
	t.Setenv("TMPDIR", temporary)
	code, _, stderr := runClusterWith(t, "", append([]string{"--chaos", "--runs", "3", "seed=4", "members=1",
		"--report-json", "report.json"}, program...)...)
	runs := reportsIn(t, "report.json")
	if code != bad || len(runs) != 1 || runs[0].Seed != 4 || !runs[0].HasFailed || !runs[0].IsTouched {
		t.Fatalf("exit code %d with %+v:\n%s", code, runs, stderr)
	}
	wantAll(t, stderr, "Seed 4: the program exited with code 1", "drop-next-answer c1 --write",
		"1 failed write was applied anyway", "not deterministic", "--script etcdscope-seed-4.etcd", runs[0].RecordingFile)

	left, _ := filepath.Glob("*")
	private := filepath.Dir(runs[0].RecordingFile)
	if !slices.Equal(left, []string{"etcdscope-seed-4.etcd", "report.json"}) || filepath.Dir(private) != temporary {
		t.Errorf("the working directory has %v, and the recording is in %s", left, private)
	}
	if modeOf(t, private) != 0o700 || modeOf(t, runs[0].RecordingFile) != 0o600 {
		t.Error("other users can read the recording")
	}

	if code, output := runMain("import", runs[0].RecordingFile); code != ok {
		t.Errorf("the recording does not replay: %s", output)
	}
	first := contentsOf(t, runs[0].RecordingFile)
	code, _, stderr = runClusterWith(t, "", append([]string{"--script", runs[0].ScriptFile, "--runs", "2"}, program...)...)
	if code != bad || contentsOf(t, runs[0].RecordingFile) != first {
		t.Errorf("exit code %d, or the first recording was overwritten:\n%s", code, stderr)
	}
	wantAll(t, stderr, "with 1 member", "dropped answer", "etcdscope-seed-4.rec")
}

func TestASuspicionFailsUnlessStrictIsOff(t *testing.T) {
	// A retry undoes c2's write. That needs no quiet spell, so the program can exit at once.
	program := programThat("drop-next-answer c1 --write", "put in vain", "put on c2", "put")
	file := filepath.Join(t.TempDir(), "report.json")
	for flag, want := range map[string]int{"--report": bad, "--strict": bad, "--strict=false": ok} {
		code, _, stderr := runClusterWith(t, "", append([]string{flag, "--report-json", file}, program...)...)
		r := reportsIn(t, file)[0]
		if code != want || r.ExitCode != ok || len(r.Suspicions) != 1 || r.Suspicions[0].Kind != "applied-twice" {
			t.Fatalf("%s: exit code %d with %+v:\n%s", flag, code, r, stderr)
		}
		wantAll(t, stderr, "c1 retried a write to image, and both attempts were applied", "/guide/failures.html#")
	}
}

func TestTheReportSaysWhenNothingWasTested(t *testing.T) {
	t.Chdir(t.TempDir())
	program := programThat("put", "reset c2", "put")
	for flags, want := range map[string]int{
		"--report": bad, "--strict": bad, "--runs 2": bad, "--report-json " + fileWith(t, ""): bad,
		"--report --strict=false": ok,
	} {
		code, _, stderr := runClusterWith(t, "", append(strings.Fields(flags), program...)...)
		wantAll(t, stderr, "nothing was tested", "No fault affected any request")
		if code != want {
			t.Errorf("%s: exit code %d, want %d", flags, code, want)
		}
	}

	code, _, stderr := runClusterWith(t, "", append([]string{"--chaos", "--runs", "5"}, programThat()...)...)
	wantAll(t, stderr, "sent no requests", "ETCDCTL_ENDPOINTS", "so nothing was tested")
	if files, _ := os.ReadDir("."); code != bad || len(files) > 0 {
		t.Errorf("exit code %d, and it has left %v", code, files)
	}
	code, _, stderr = runClusterWith(t, "", append([]string{"--chaos", "--strict=false"}, programThat()...)...)
	if code != ok {
		t.Errorf("with --strict=false, the exit code is %d:\n%s", code, stderr)
	}
}

func TestAFailedScriptIsNotBlamedOnTheProgram(t *testing.T) {
	args := []string{"--report", "--script", fileWith(t, "run until c2.acknowledged > 0 within 5m")}
	code, _, stderr := runClusterWith(t, "", append(args, programThat("put")...)...)
	if code != bad || strings.Contains(stderr, "program exited") || strings.Contains(stderr, "fails without faults") {
		t.Errorf("exit code %d:\n%s", code, stderr)
	}
	wantAll(t, stderr, "Seed 1: the script failed.")
}

func TestAnInterruptedSearchIsNoPass(t *testing.T) {
	passed := runReport{Report: evidence.Report{IsTouched: true}}
	interrupted := runReport{Report: passed.Report, IsInterrupted: true}
	for _, c := range []struct {
		options clusterOptions
		last    runReport
		want    bool
	}{
		{clusterOptions{runs: 2}, passed, false},
		{clusterOptions{runs: 2}, interrupted, true},
		{clusterOptions{runs: 1, length: time.Minute}, interrupted, true},
		{clusterOptions{runs: 1}, interrupted, false},
	} {
		if got := isInconclusive(&c.options, []runReport{c.last}); got != c.want {
			t.Errorf("%d runs of %v, interrupted: %v; got %v", c.options.runs, c.options.length, c.last.IsInterrupted, got)
		}
	}
}

func TestForStopsAServiceWithoutFailingIt(t *testing.T) {
	code, _, stderr := runClusterWith(t, "", append([]string{"--for", "1s"}, programThat("put", "run 1h")...)...)
	if code != ok {
		t.Errorf("exit code %d:\n%s", code, stderr)
	}
}

func TestChaosFlagsThatCannotWork(t *testing.T) {
	for args, want := range map[string]string{
		"--chaos --script x":                   "use --report",
		"--chaos --runs 3":                     "needs a command",
		"--chaos --runs 0":                     "at least 1",
		"--chaos --runs 2 --open -- true":      "follow a single run",
		"--chaos --for 5ms":                    "from 1s to 12h",
		"--chaos --for 30":                     "such as 30s",
		"--report-json -":                      "needs a file",
		"--chaos --seed 3":                     "seed=3",
		"--report-json /no/such/place -- true": "/no/such/place",
	} {
		code, _, stderr := runClusterWith(t, "", strings.Fields(args)...)
		if code == ok || !strings.Contains(stderr, want) {
			t.Errorf("%s: exit code %d, want %q in:\n%s", args, code, want, stderr)
		}
	}
}
