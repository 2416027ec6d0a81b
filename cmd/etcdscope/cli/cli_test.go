package cli

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// terminal carries out a command line with a text as standard input.
func terminal(in string, args ...string) (code int, out, errs string) {
	var o, e bytes.Buffer
	code = Main(args, Streams{In: strings.NewReader(in), Out: &o, Err: &e})
	return code, o.String(), e.String()
}

const fine = "config seed=8\nrun until leader within 3s\nput a 1\nrun until c1.last == acknowledged within " +
	"1s\nexpect value a == 1\n"

func TestExitCodes(t *testing.T) {
	for _, c := range []struct {
		name, in  string
		args      []string
		code      int
		out, errs string // what must be in it
	}{
		{"a script that holds", fine, []string{"run", "-"}, ok, "ok: value a is 1", ""},
		{"a script of another version", "# etcdscope 0.0.1\n" + fine, []string{"run", "-"}, ok, "ok: value a is 1",
			"-: this script was written for model 0.0.1"},
		{"flags behind the file", fine + "run 200ms\n", []string{"run", "-", "-v"}, ok, "heartbeat to n1", ""},
		{"one host only", fine, []string{"run", "-only", "c1", "-"}, ok, "c1   succeeded", ""},
		{"an expectation that fails", "expect leaders == 1\nexpect term == 1\n", []string{"run", "-"}, bad,
			"FAILED, line 1: leaders is 0, expected == 1", "-:1:1: expect leaders == 1: leaders is 0, expected == 1"},
		{"a goal that is not reached", "run until leader within 1ms\n", []string{"run", "-"}, bad, "FAILED",
			"timed out after 1ms: there is no leader"},
		{"a command that cannot apply", "restart n1\n", []string{"run", "-"}, bad, "",
			"-:1:1: restart n1: cannot do that: n1 is already running"},
		{"a command whose time is past", "run 2s\nat 1s crash n1\n", []string{"run", "-"}, bad, "",
			"the run is already at 2s"},
		{"a command whose time does not come", "at 2s crash n1\nrun 1s\n", []string{"run", "-"}, bad, "",
			"the script ended at 1s"},
		{"all mistakes of a script", "crush n1\npause\n", []string{"run", "-"}, usage, "",
			"-:1:1: Unknown command \"crush\". Did you mean \"crash\"?\n-:2:7:"},
		{"a config that cannot be", "config members=99 preset=fast\n", []string{"run", "-"}, usage, "",
			"-:1:19: preset must be one of"},
		{"a fact about nobody", "config members=3\nexpect n7.up\n", []string{"run", "-"}, usage, "", "-:2:1: There is no n7"},
		{"no such file", "", []string{"run", "nowhere.etcd"}, usage, "", "nowhere.etcd"},
		{"no file", "", []string{"run"}, usage, "", "expected 1, got 0"},
		{"no such flag", "", []string{"run", "-x", "-"}, usage, "", "-x"},
		{"no command", "", nil, usage, "", "run FILE"},
		{"no such command", "", []string{"walk"}, usage, "", "unknown command \"walk\""},
		{"help", "", []string{"help"}, ok, "put KEY VALUE", ""},
		{"help about a verb", "", []string{"help", "split"}, ok, "split n1 | n2,n3", ""},
		{"help about no verb", "", []string{"help", "crush"}, usage, "", "unknown script command \"crush\""},
		{"a lesson", "", []string{"lesson", "check", lessonDir + "S2.txt"}, ok, "S2.txt: the run proves B", ""},
		{"two lessons", "", []string{"lesson", "check", lessonDir + "S2.txt", lessonDir + "S4.txt"}, ok,
			"lessons: 2 lessons, 2 solved, 0 unsolved by doing nothing, no lesson on A1, ", ""},
		{"no lesson", "", []string{"lesson", "check", "cli.go"}, bad, "", "cli.go:1:1: "},
		{"lessons, and nothing to do with them", "", []string{"lesson"}, usage, "", "Usage: etcdscope lesson check"},
		{"a plan", "", []string{"plan", "-size", "small", "-quota", "64MiB"}, ok,
			"This cluster fits, but only just. Database size", ""},
		{"a recommendation", "", []string{"plan", "-nodes", "50", "-members", "1", "-objects", "1k", "-memory", "8Gi"}, ok,
			"RECOMMENDATION\nFor 50 nodes, 1,000 pods and 4 pod updates/s.\n\n  Members            3 ", ""},
		{"a plan in plain numbers", "", []string{"plan", "-size", "small", "-csv"}, ok, "\n\"Database size\",", ""},
		{"a plan with odd nodes", "", []string{"plan", "-nodes", "-1"}, usage, "",
			"nodes must be a value from 0 to 10000, not -1"},
		{"a plan of no size", "", []string{"plan", "-size", "huge"}, usage, "", "size=small, medium, large or etcd"},
		{"a swarm of nothing", "", []string{"swarm", "-runs", "0"}, usage, "", "-runs must be at least 1"},
		{"a swarm with an odd rule", "", []string{"swarm", "-off", "gravity"}, usage, "", "gravity"},
		{"a swarm for an odd time", "", []string{"swarm", "-for", "ever"}, usage, "", "ever"},
	} {
		t.Run(c.name, func(t *testing.T) {
			code, out, errs := terminal(c.in, c.args...)
			if code != c.code || !strings.Contains(out, c.out) || !strings.Contains(errs, c.errs) {
				t.Errorf("code %d, want %d; want %q in\n%s\nand %q in\n%s", code, c.code, c.out, out, c.errs, errs)
			}
		})
	}
}

// TestHashAndJournal holds that the transcript's run, its hash, its journal and the exported trace are one run.
func TestHashAndJournal(t *testing.T) {
	file := filepath.Join(t.TempDir(), "a.etcd")
	if err := os.WriteFile(file, []byte(fine), 0o600); err != nil {
		t.Fatal(err)
	}
	_, hashes, _ := terminal("", "hash", file)
	code, out, errs := terminal("", "run", "-json", file)
	if code != ok || errs != "" {
		t.Fatalf("code %d: %s", code, errs)
	}
	if _, trace, _ := terminal("", "export", "-as", "trace", file); trace != out {
		t.Error("run -json and export -as trace differ")
	}
	var foot struct {
		Journal string `json:"journal_hash"`
		State   string `json:"state_hash"`
	}
	lines := strings.Split(strings.TrimSpace(out), "\n")
	if err := json.Unmarshal([]byte(lines[len(lines)-1]), &foot); err != nil {
		t.Fatal(err)
	}
	if want := "journal " + foot.Journal + "  state " + foot.State + "  " + file + "\n"; hashes != want {
		t.Errorf("hash prints %q, the journal ends with %q", hashes, want)
	}
	if code, said, errs := terminal(out, "import", "-"); code != ok || !strings.Contains(said, "-: replays exactly: ") {
		t.Errorf("import: code %d: %s%s", code, said, errs)
	}
	changed := strings.Replace(out, `"kind":"sent"`, `"kind":"forgot"`, 1)
	line := strings.Count(changed[:strings.Index(changed, "forgot")], "\n") + 1
	code, _, errs = terminal(changed, "import", "-")
	if code != bad || !strings.HasPrefix(errs, fmt.Sprintf("-:%d: ", line)) {
		t.Errorf("import of a changed trace: code %d: %s", code, errs)
	}
}

// TestExport: every format has something to say of a run; pictures and spans are those that were asked for.
func TestExport(t *testing.T) {
	for _, c := range []struct {
		args string
		code int
		says string
	}{
		{"-as shiviz", ok, `n1 {"n1": 1}`},
		{"-as mermaid -from 1ms", ok, "sequenceDiagram"},
		{"-as perfetto", ok, `{"displayTimeUnit"`},
		{"-as porcupine", ok, "<html"},
		{"-as elle", ok, `:type :ok`},
		{"-as svg", ok, "<title>etcdscope at "},
		{"-as svg -at 1ms,200ms,100ms", ok, "<title>etcdscope: 3 moments of a run</title>"},
		{"-as png", usage, `unknown format "png"`},
		{"-as svg -at 1h", usage, "cannot draw 3600s"},
		{"-as trace -to 1h", usage, "cannot export from 0s to 3600s"},
		{"-as elle -to 1ms", usage, "nothing to export"},
		{"-as svg -view quorum", ok, "members are up and connected"},
		{"-as svg -view log", usage, "The views are: cluster, quorum"},
	} {
		code, out, errs := terminal(fine, append([]string{"export", "-"}, strings.Fields(c.args)...)...)
		if code != c.code || !strings.Contains(out+errs, c.says) {
			t.Errorf("%s: code %d, want %d and %q: %.300s%s", c.args, code, c.code, c.says, out, errs)
		}
	}
}

// TestBrokenRule runs a script that a rule does not survive: an old leader that asks no quorum answers with what was
// true once.
func TestBrokenRule(t *testing.T) {
	text := `config seed=8 off=read-index-quorum,check-quorum
timeout n1
run until leader == n1 within 1s
run 200ms
split n1,c1 | n2,n3,c2
run until leader != n1 and leader != none within 3s
put a 1 --client c2
run until c2.last == acknowledged within 1s
run 1ms
get a --client c1
run until c1.last == acknowledged within 1s
`
	code, out, errs := terminal(text, "run", "-")
	if code != bad || !strings.Contains(errs, "-: linearizable: ") || !strings.Contains(out, "FAILED: linearizable") {
		t.Errorf("code %d: %s", code, errs)
	}
}

func TestSwarm(t *testing.T) {
	code, out, errs := terminal("", "swarm", "-runs", "3", "-for", "3s", "-members", "3", "-dir", t.TempDir())
	if code != ok || out != "swarm: 3 runs, 0 violations\n" || !strings.Contains(errs, "3 of 3 runs") {
		t.Errorf("code %d: %s%s", code, out, errs)
	}
	code, out, _ = terminal("", "swarm", "-runs", "10", "-seed", "1", "-off", "log-matching-check,election-restriction",
		"-for", "5s", "-members", "3", "-dir", t.TempDir())
	if code != bad || !strings.Contains(out, "to reproduce: etcdscope swarm -runs 1 -seed ") {
		t.Errorf("code %d: %s", code, out)
	}
}

const lessonDir = "../../../core/lesson/testdata/"
