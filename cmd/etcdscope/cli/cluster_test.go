//go:build unix

package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// runClusterWith types some lines into a cluster on free ports. The streams are files, because a program shares them.
func runClusterWith(t *testing.T, typed string, args ...string) (code int, stdout, stderr string) {
	t.Helper()
	create := func() *os.File {
		file, err := os.CreateTemp(t.TempDir(), "")
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = file.Close() })
		return file
	}
	out, errOut := create(), create()
	streams := Streams{In: strings.NewReader(typed), Out: out, Err: errOut}
	code = Main(append([]string{"cluster", "--port", "0"}, args...), streams)
	return code, contentsOf(t, out.Name()), contentsOf(t, errOut.Name())
}

func contentsOf(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func fileWith(t *testing.T, text string) string {
	t.Helper()
	name := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return name
}

func TestClusterPrintsItsVariablesAndTakesTypedFaults(t *testing.T) {
	code, stdout, stderr := runClusterWith(t, "crash n5\ncrsh n1\nexpect n5.up\nquit\n", "members=5")
	endpoints, _, _ := strings.Cut(stdout, "\n")
	if code != ok || !strings.HasPrefix(endpoints, "export ETCDCTL_ENDPOINTS=") ||
		strings.Count(endpoints, "http://127.0.0.1:") != 5 {
		t.Errorf("exit code %d with:\n%s", code, stdout)
	}
	for _, want := range []string{"only in memory", `Unknown command "crsh"`, "n5.up"} {
		if !strings.Contains(stderr, want) {
			t.Errorf("want %q in:\n%s", want, stderr)
		}
	}
}

func TestClusterHasSites(t *testing.T) {
	code, _, stderr := runClusterWith(t, "crash north\ncrash west\nexpect n3.up\nquit\n", "sites=east:2,west:1")
	for _, want := range []string{"In east: n1 n2 c1\nIn west: n3 c2\n", "The sites are: east, west.", "n3.up is false"} {
		if code != ok || !strings.Contains(stderr, want) {
			t.Errorf("exit code %d; want %q in:\n%s", code, want, stderr)
		}
	}
}

func TestClusterReturnsItsProgramsExitCode(t *testing.T) {
	for name, c := range map[string]struct {
		script, program string
		code            int
		says            string
	}{
		"success":             {"", `echo "at $ETCDCTL_ENDPOINTS" >&2`, 0, "at http://127.0.0.1:"},
		"failure":             {"", "exit 7", 7, ""},
		"a signal":            {"", "kill -KILL $$", 137, ""},
		"a fault is too late": {"at 1h crash n1", "true", 1, "never ran"},
		"a condition waits":   {"run until n1.term == 99 within 1h", "true", 1, "file:1:1: "},
		"both fail":           {"run until n1.term == 99 within 1h", "exit 7", 7, "file:1:1: "},
	} {
		args := []string{"--", "sh", "-c", c.program}
		if c.script != "" {
			args = append([]string{"--script", fileWith(t, c.script)}, args...)
		}
		if code, _, stderr := runClusterWith(t, "", args...); code != c.code || !strings.Contains(stderr, c.says) {
			t.Errorf("%s: exit code %d, want %d and %q:\n%s", name, code, c.code, c.says, stderr)
		}
	}
}

func TestClusterRejectsBadArguments(t *testing.T) {
	for line, want := range map[string]string{
		"--port 70000":                           "--port must be",
		"--host example.com":                     "use an IP address",
		"--token abc":                            "at least 8 characters",
		"etcdctl put a b":                        "put -- before it",
		"--":                                     "a command must follow",
		"-- no-such-program":                     "not found",
		"--members 5":                            "Write it as members=5",
		"--open -version=3.7":                    "Write it as version=3.7",
		"--n2.name cp-2":                         "Write it as n2.name=cp-2",
		"--members --open":                       "Write it as members=VALUE",
		"members 5":                              "Write it as members=5",
		"--script " + fileWith(t, "crash west"):  "file:1:7: \"west\" is not a member",
		"--membres 5":                            "not defined",
		"members=0":                              "members",
		"--script " + fileWith(t, "# nothing\n"): "has no commands",
		"--script " + fileWith(t, "heal\ncrsh"):  "file:2:1: Unknown command",
	} {
		if code, _, stderr := runClusterWith(t, "quit\n", strings.Fields(line)...); code != usage ||
			!strings.Contains(stderr, want) {
			t.Errorf("%s: exit code %d with %q, want %q", line, code, stderr, want)
		}
	}
}

func TestClusterRecordsWhatImportReplays(t *testing.T) {
	file := fileWith(t, "")
	code, _, stderr := runClusterWith(t, "put a one\nrun until value a == one\ncrash leader\nquit\n", "--record", file)
	if code != ok || !strings.Contains(stderr, "keys, values and passwords") {
		t.Fatalf("exit code %d:\n%s", code, stderr)
	}

	text := contentsOf(t, file)
	for _, c := range []struct {
		command, file string
		code          int
		says          string
	}{
		{"import", file, ok, "replays exactly"},
		{"import", fileWith(t, strings.Replace(text, "put a one", "put a other", 1)), bad, "the replay differs"},
		{"import", fileWith(t, text[:strings.LastIndex(text, "end ")]), bad, "without its last line"},
		{"run", file, usage, "etcdscope import"},
	} {
		if code, output := runMain(c.command, c.file); code != c.code || !strings.Contains(output, c.says) {
			t.Errorf("%s: exit code %d with %q, want %d and %q", c.command, code, output, c.code, c.says)
		}
	}
}

func TestClusterDoesNotRecordOverAnotherFile(t *testing.T) {
	for _, text := range []string{"crash n1\n", contentsOf(t, "../../../internal/headless/recording/testdata/v1.rec")} {
		file := fileWith(t, text)
		code, _, stderr := runClusterWith(t, "quit\n", "--record", file)
		if code == ok || !strings.Contains(stderr, "already exists") || contentsOf(t, file) != text {
			t.Errorf("exit code %d with %q", code, stderr)
		}
	}
}
