//go:build unix

package cli

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// programThat returns a command that takes some steps. Each is a script for the control URL, or one of takeStep's puts.
func programThat(steps ...string) []string {
	self, _ := filepath.Abs(os.Args[0]) // A test may change its directory.
	return append([]string{"--", self, "-test.run=^TestAsAProgram$", "--"}, steps...)
}

// TestAsAProgram is that command. In an ordinary run of the tests, it has no steps.
func TestAsAProgram(t *testing.T) {
	for _, step := range flag.Args() {
		if err := takeStep(step); err != nil {
			t.Fatalf("%s: %v", step, err)
		}
	}
}

func takeStep(step string) error {
	put := func(variable, value string) error {
		member, _, _ := strings.Cut(os.Getenv(variable), ",")
		return post(member+"/v3/kv/put", `{"key": "aW1hZ2U=", "value": "`+value+`"}`)
	}
	switch step {
	case "put":
		return put("ETCDCTL_ENDPOINTS", "djE=")
	case "put on c2":
		return put("ETCDSCOPE_C2_ENDPOINTS", "djI=")
	case "put in vain":
		_ = takeStep("put")
		return nil
	case "put until it fails":
		for takeStep("put") == nil {
		}
		return errors.New("it has")
	}
	return post(os.Getenv("ETCDSCOPE_CONTROL"), step)
}

func post(url, body string) error {
	response, err := http.Post(url, "text/plain", strings.NewReader(body))
	if err != nil {
		return err
	}
	defer func() { _ = response.Body.Close() }()
	if answer, _ := io.ReadAll(response.Body); response.StatusCode != http.StatusOK {
		return fmt.Errorf("%s: %s", response.Status, answer)
	}
	return nil
}

func runScriptWith(t *testing.T, script string, steps ...string) (code int, output string) {
	t.Helper()
	args := append([]string{"--script", fileWith(t, script)}, programThat(steps...)...)
	code, stdout, stderr := runClusterWith(t, "", args...)
	return code, stdout + stderr
}

func TestALineThatNeverRanFailsUnlessItIsARepair(t *testing.T) {
	for line, want := range map[string]int{
		"expect n1.up":                           bad,
		"run until leader":                       bad,
		"expect error 'to heal' from heal":       bad,
		"at 2h crash n1\nheal\nexpect n1.up":     bad,
		"crash n2":                               bad,
		"heal\nat 2h crash n1":                   bad,
		"expire-tokens":                          bad,
		"restart n2\nat 2h heal\nrun 1s\nrepair": ok,
	} {
		code, output := runScriptWith(t, "run 1h\n"+line)
		lastLine := fmt.Sprintf("file:%d:1: ", 2+strings.Count(line, "\n"))
		if code != want || strings.Contains(output, lastLine) != (want == bad) {
			t.Errorf("%s: exit code %d, want %d:\n%s", line, code, want, output)
		}
	}
}

func TestAFailedScriptIsRepaired(t *testing.T) {
	const script = "split c1 | n1,n2,n3\ncrash n3\nexpect n3.up\nheal\nrestart n3"
	code, output := runScriptWith(t, script, "run until n3.up within 5m", "put")
	inOrder := regexp.MustCompile(`(?s)PASS.*file:3:1: expect n3.up.*failed at line 3.*have been repaired`)
	if code != bad || !inOrder.MatchString(output) || strings.Contains(output, "Warning") {
		t.Errorf("exit code %d:\n%s", code, output)
	}
}

func TestFaultsThatTheProgramMissedFail(t *testing.T) {
	const tooLate, never = "over before the program connected", "never connected"
	// A fault's end is followed by a write, so that the program can wait for it.
	const fault, awaitEnd = "pause n3\nresume n3\nput /end yes\n", "run until value /end == yes within 5m"

	_, help := runMain("cluster", "--help")
	suggested := regexp.MustCompile(`(?m)^run until .*\n`).FindString(help)
	if suggested == "" || !strings.Contains(contentsOf(t, "../../../docs/cluster.md"), suggested) {
		t.Fatalf("the help and the manual do not show the same first line:\n%s", help)
	}

	for name, c := range map[string]struct {
		script string
		steps  []string
		want   string
	}{
		"the fault is over":     {fault, []string{awaitEnd, "put"}, tooLate},
		"a cached test":         {fault, []string{awaitEnd}, never},
		"the fault lasts":       {"crash n3\nput /end yes", []string{awaitEnd, "put"}, ""},
		"there is no fault":     {"put /end yes", []string{awaitEnd, "put"}, ""},
		"the help's first line": {suggested + fault, []string{"put", awaitEnd}, ""},
		"another fault follows": {fault, []string{awaitEnd, "put", "pause n2"}, ""},
	} {
		code, output := runScriptWith(t, c.script, c.steps...)
		if (code == ok) != (c.want == "") || !strings.Contains(output, c.want) {
			t.Errorf("%s: exit code %d, want %q:\n%s", name, code, c.want, output)
		}
	}
}

func TestWithoutStrictAFaultThatNeverRanIsAWarning(t *testing.T) {
	args := []string{"--strict=false", "--script", fileWith(t, "run 1h\ncrash n1")}
	code, _, stderr := runClusterWith(t, "", append(args, programThat("put")...)...)
	if code != ok || !strings.Contains(stderr, "Warning: ") || !strings.Contains(stderr, "file:2:1: crash n1") {
		t.Errorf("exit code %d:\n%s", code, stderr)
	}
}

func TestRepairAndHelpCanBeTyped(t *testing.T) {
	const typed = "repair\ncrash n2\nrepair\nrun until n2.up within 5m\nhelp\nhelp repair\nquit\n"
	recorded := fileWith(t, "")
	_, _, stderr := runClusterWith(t, typed, "--record", recorded)
	for _, want := range []string{"restart n2", "end every fault", "type quit", "> at 30s repair"} {
		if !strings.Contains(stderr, want) {
			t.Errorf("want %q in:\n%s", want, stderr)
		}
	}
	if code, output := runMain("import", recorded); code != ok {
		t.Errorf("the recording does not replay: %s", output)
	}
}
