//go:build runbook && linux

package hosts

import (
	"bufio"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

var (
	startups  = flag.Int("startups", 200, "how many to generate")
	firstSeed = flag.Int("seed", 0, "of the first startup")
)

// programs returns the directory into which make runbook has built a version of etcd, or "kubernetes".
func programs(version string) string {
	dir, _ := filepath.Abs(filepath.Join("../../build/runbook", version)) // Tests have a working directory.
	return dir
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// realShell starts bash in namespaces of its own, which have only loopback and end with the test.
func realShell(t *testing.T, version string) (run func(command string) string) {
	bash := exec.Command("unshare", "--map-root-user", "--net", "--pid", "--kill-child", "bash")
	bash.Dir = t.TempDir()
	bash.Env = []string{"PATH=" + programs(version) + ":/usr/bin:/bin:/usr/sbin:/sbin"}
	in, err := bash.StdinPipe()
	must(t, err)
	pipe, err := bash.StdoutPipe()
	must(t, err)
	must(t, bash.Start())
	t.Cleanup(func() {
		must(t, in.Close())
		must(t, bash.Wait())
	})

	out := bufio.NewReader(pipe)
	run = func(command string) string {
		_, err := fmt.Fprintf(in, "%s\nprintf '\\0'\n", command)
		must(t, err)
		text, err := out.ReadString(0)
		must(t, err)
		return strings.TrimSuffix(text, "\x00")
	}
	run("ip link set lo up")
	return run
}

// awaitStart waits until etcd has exited, or has bound all its ports.
const awaitStart = `until grep -q 'now serving peer/client/metrics' $LOG; do
  kill -0 $! || { wait $!; echo $?; break; }
  sleep 0.1
done`

// runReal runs a startup on real etcd. It surveys the members until they are as expected, or for long enough.
func runReal(t *testing.T, expected startup) startup {
	run := realShell(t, expected.Version)
	got := startup{Version: expected.Version, Starts: expected.Starts}
	for _, start := range expected.Starts {
		exit := running
		if code := run(start + "\n" + awaitStart); code != "" {
			exit = exitOf(strings.TrimSpace(code), run("cat $LOG"))
		} else {
			run("sleep 3") // Members that can elect a leader get the time to, even if that is not expected.
		}
		got.Exits = append(got.Exits, exit)
	}

	deadline := time.Now().Add(30 * time.Second)
	got.Observed = run(survey)
	for got.Observed != expected.Observed && slices.Equal(got.Exits, expected.Exits) && time.Now().Before(deadline) {
		got.Observed = run("sleep 2\n" + survey)
	}
	return got
}

// TestRealStartups compares generated command lines with real etcd. With -update, it records them for make test.
func TestRealStartups(t *testing.T) {
	results := make([]startup, *startups)
	t.Run("seed", func(t *testing.T) {
		for i := range results {
			t.Run(fmt.Sprint(*firstSeed+i), func(t *testing.T) {
				t.Parallel()
				simulated, supported := simulate(t, generate(uint64(*firstSeed+i)))
				if !supported {
					t.Skip("refused by name")
				}
				results[i] = runReal(t, simulated)
				compare(t, simulated, results[i])
			})
		}
	})

	results = slices.DeleteFunc(results, func(s startup) bool { return s.Starts == nil })
	if len(results) < *startups*9/10 {
		t.Errorf("only %d of %d startups were compared", len(results), *startups)
	}
	if *update {
		data, err := json.MarshalIndent(results, "", " ")
		must(t, err)
		must(t, os.WriteFile(recordings, append(data, '\n'), 0o644))
	}
}

// TestRealTLSSettings runs the command lines of a transcript, each of which stops etcd or lets it start.
func TestRealTLSSettings(t *testing.T) {
	const certificate = "openssl req -x509 -newkey rsa:2048 -nodes -keyout k -out crt -subj /CN=a 2>/dev/null\n"
	// A client port fails only after an election.
	const awaitLeader = `until curl -sf -m 1 -o /dev/null 127.0.0.1:2379/health; do
  kill -0 $! || { wait $!; echo $?; break; }
  sleep 0.1
done`
	eachFile(t, "testdata/tls-settings.txt", func(t *testing.T, _, text string) {
		for line := range strings.Lines(text) {
			command, _, _ := strings.Cut(strings.TrimSpace(line), " &")
			if !strings.HasPrefix(command, "$ etcd ") {
				continue
			}
			for _, version := range []string{"3.6", "3.7"} {
				start := certificate + "LOG=0.log\n" + command[len("$ "):] + " > $LOG 2>&1 &"
				simulated, _ := simulate(t, startup{Version: version, Starts: []string{start}})

				run := realShell(t, version)
				want := running
				if code := run(start + "\n" + awaitLeader); code != "" {
					want = exitOf(strings.TrimSpace(code), run("cat $LOG"))
				}
				if !slices.Equal(simulated.Exits, []string{want}) {
					t.Errorf("%s on %s: %q, want %s", command, version, simulated.Exits, want)
				}
			}
		}
	})
}
