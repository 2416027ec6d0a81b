package cli

import (
	"log/slog"
	"net/http"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/publish/server"
)

// allCommands returns the command lines that have a --help, starting with the program itself.
func allCommands() []string {
	all := []string{""}
	for _, c := range subcommands {
		all = append(all, c.name)
	}
	return append(all, "lesson check", "version", "help")
}

var helpStyle = regexp.MustCompile(`(?s)^Usage: etcdscope[^\n]*\n\n[A-Z][a-z]+s [^\n]+(?:\n[^\n]+)*\.\n\n` +
	`.*Examples:\n((?:  etcdscope [^\n]+\n)+)$`)

func TestEveryHelpHasOneStyle(t *testing.T) {
	for _, command := range allCommands() {
		want := usage // Scripts may depend on these exit codes.
		if slices.Contains([]string{"", "serve", "cluster", "backup", "restore", "diagnose", "inspect", "version"},
			command) {
			want = ok
		}
		for _, flag := range []string{"-h", "--help"} {
			code, text := runMain(append(strings.Fields(command), flag)...)
			if code != want || !helpStyle.MatchString(text) || !strings.HasPrefix(text, "Usage: etcdscope "+command) ||
				regexp.MustCompile(`.{81}|\t|(?m)^  -\S+ [a-z]`).MatchString(text) {
				t.Errorf("%s %s: exit code %d, want %d, a description and examples within 80 columns:\n%s",
					command, flag, code, want, text)
			}
		}
	}
}

// TestHelpExamplesWork runs the examples in order, so that one can read what an earlier one wrote.
func TestHelpExamplesWork(t *testing.T) {
	enterDirectoryWithExampleFiles(t)
	for _, command := range allCommands() {
		_, text := runMain(append(strings.Fields(command), "--help")...)
		_, examples, _ := strings.Cut(text, "Examples:\n")
		for example := range strings.Lines(examples) {
			line, target, _ := strings.Cut(example, " > ")
			args := strings.Fields(line)[1:]
			if !strings.HasPrefix(strings.Join(args, " "), command) {
				t.Errorf("the help of %s has an example of another command: %s", command, example)
			}
			switch args[0] {
			case "serve": // It would not end.
				if _, err := parseServeOptions(args[1:], Streams{}); err != nil {
					t.Errorf("%s%v", example, err)
				}
				continue
			case "cluster": // Likewise.
				writeFile(t, "faults.etcd", "at 1s crash leader\n")
				if _, err := parseClusterOptions(args[1:], Streams{}); err != nil {
					t.Errorf("%s%v", example, err)
				}
				continue
			case "article", "bench": // They take many seconds, and have no arguments.
				if len(args) > 1 {
					t.Errorf("%sunexpected arguments", example)
				}
				continue
			case "swarm":
				args = append(args, "--runs", "1", "--for", "100ms")
			}
			code, out, errs := terminal("", args...)
			if code != ok {
				t.Errorf("%sexit code %d: %s", example, code, errs)
			}
			if target != "" {
				writeFile(t, strings.TrimSpace(target), out)
			}
		}
	}
}

func enterDirectoryWithExampleFiles(t *testing.T) {
	const sample = "static/snapshot/sample.bin"
	files := map[string]string{
		"failover.etcd": "config members=3\nrun until leader within 5s\ncrash leader\nrun 2s\n",
		"keys.etcd":     "put color red\n",
		"tutorial.md":   "```sh\n$ etcdctl put color red\nOK\n```\n",
		"etcd.yaml":     "heartbeat-interval: 200\n",
		"etcd.log":      "etcdserver: mvcc: database space exceeded\n",
	}
	for _, name := range []string{"lessons/S1.txt", "lessons/en/S1.txt", sample} {
		text, err := os.ReadFile("../../../" + name)
		if err != nil {
			t.Fatal(err)
		}
		files[name] = string(text)
	}
	files["etcd.db"] = files[sample]
	t.Chdir(t.TempDir())
	for name, text := range files {
		writeFile(t, name, text)
	}
	t.Setenv("ETCDSCOPE_DATA", "data.db")
	s, err := server.New(t.Context(), server.Config{Database: "data.db", Pages: http.NotFoundHandler(),
		Log: slog.New(slog.DiscardHandler)})
	if err == nil {
		err = s.Close()
	}
	if err != nil {
		t.Fatal(err)
	}
}
