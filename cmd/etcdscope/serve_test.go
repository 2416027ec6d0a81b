package main

import (
	"bufio"
	"bytes"
	"encoding/json"
	"flag"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/internal/testkit/classtest"
)

// TestMain lets the tests start this binary as the real program.
func TestMain(m *testing.M) {
	if os.Getenv("RUN_AS_ETCDSCOPE") != "" {
		main()
	}
	os.Exit(m.Run())
}

func program(args ...string) *exec.Cmd {
	cmd := exec.Command(os.Args[0], args...)
	cmd.Env = append(os.Environ(), "RUN_AS_ETCDSCOPE=1")
	return cmd
}

// process is a running `etcdscope serve`.
type process struct {
	cmd     *exec.Cmd
	address string // HOST:PORT
	home    string
	welcome string
	log     bytes.Buffer // complete once the process has ended
}

// serve starts a server on a loopback port with a one-page site, and waits until it is ready.
func serve(t *testing.T, data string, args ...string) *process {
	t.Helper()
	site := t.TempDir()
	if err := os.WriteFile(filepath.Join(site, "index.html"), []byte("<body class>"), 0o644); err != nil {
		t.Fatal(err)
	}
	p := &process{cmd: program(append([]string{"serve", "--listen", "127.0.0.1:0", "--site", site}, args...)...)}
	p.cmd.Env, p.cmd.Stderr = append(p.cmd.Env, "ETCDSCOPE_DATA="+data), &p.log
	out, err := p.cmd.StdoutPipe()
	if err == nil {
		err = p.cmd.Start()
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(p.kill)
	for lines := bufio.NewScanner(out); !strings.Contains(p.welcome, "Ctrl+C"); p.welcome += lines.Text() + "\n" {
		if !lines.Scan() {
			p.kill()
			t.Fatalf("the server ended: %s%s", p.welcome, &p.log)
		}
	}
	p.address = regexp.MustCompile(`127\.0\.0\.1:\d+`).FindString(p.welcome)
	p.home = "http://" + p.address + "/"
	return p
}

func (p *process) kill() {
	_ = p.cmd.Process.Kill() // It may have ended already.
	_ = p.cmd.Wait()
}

func request(t *testing.T, method, url, body string) (status int, text string) {
	t.Helper()
	r, err := http.NewRequest(method, url, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	r.Close = true
	res, err := http.DefaultClient.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = res.Body.Close() }()
	data, err := io.ReadAll(res.Body)
	if err != nil {
		t.Fatal(err)
	}
	return res.StatusCode, string(data)
}

func (p *process) share(t *testing.T, run string) (id string) {
	t.Helper()
	var shared struct{ ID string }
	status, body := request(t, "POST", p.home+"api/runs", run)
	if err := json.Unmarshal([]byte(body), &shared); err != nil || status != http.StatusCreated {
		t.Fatalf("sharing a run: %d %s", status, body)
	}
	return shared.ID
}

var (
	students = flag.Int("students", 30, "how many students TestClassSurvivesKill has")
	lasts    = flag.Duration("lasts", 2*time.Second, "how long its class is, up to 10m")
	slowest  = flag.Duration("slowest", 0, "the p99 latency at which it fails; 0 for none")
)

// TestClassSurvivesKill checks that nothing is lost. `make load-class` runs it with a full class to measure latency.
func TestClassSurvivesKill(t *testing.T) {
	data := t.TempDir()
	p := serve(t, data)
	result := classtest.Crash(t, p.home, *students, *lasts, p.kill, func() { serve(t, data, "--listen", p.address) })
	t.Log(result)
	if *slowest > 0 && result.P99 > *slowest {
		t.Errorf("p99 is %v, want at most %v", result.P99, *slowest)
	}
}

func TestGracefulShutdown(t *testing.T) {
	data := t.TempDir()
	p := serve(t, data, "--log-format", "json")
	class := classtest.Begin(t, p.home)
	if err := p.cmd.Process.Signal(syscall.SIGTERM); err != nil {
		t.Fatal(err)
	}
	if err := p.cmd.Wait(); err != nil {
		t.Fatalf("%v: %s", err, &p.log)
	}
	var entry struct{ Msg, Path string }
	first, _, _ := strings.Cut(p.log.String(), "\n")
	if err := json.Unmarshal([]byte(first), &entry); err != nil || entry.Path != "/api/classes" {
		t.Errorf("the log starts with %s", first)
	}
	if _, err := os.Stat(filepath.Join(data, "etcdscope.db-wal")); err == nil {
		t.Error("the database was not closed")
	}
	classtest.Resume(t, serve(t, data).home, class)
}

func TestClassroomKeepsItsClassAcrossRestarts(t *testing.T) {
	data := t.TempDir()
	links := regexp.MustCompile(`http://school\.test/etcd/(c/\w{5}|#class=\w{5}&key=\w{26})`)
	start := func() string {
		p := serve(t, data, "--classroom", "--public-url", "http://school.test/etcd")
		defer p.kill()
		found := links.FindAllString(p.welcome, -1)
		if len(found) != 2 || !strings.Contains(p.welcome, "▀") {
			t.Fatalf("want a teacher link, a student link and a QR code in:\n%s", p.welcome)
		}
		return strings.Join(found, " ")
	}
	if before, after := start(), start(); before != after {
		t.Errorf("the links changed from %s to %s", before, after)
	}
}

// TestBackupAndRestore restores over the -wal file that a killed server leaves behind.
func TestBackupAndRestore(t *testing.T) {
	data, backup := filepath.Join(t.TempDir(), "odd #name?%41"), filepath.Join(t.TempDir(), "back up?.db")
	run := func(wantCode int, want string, args ...string) {
		t.Helper()
		cmd := program(append(args, "--data", data)...)
		out, _ := cmd.CombinedOutput()
		if cmd.ProcessState.ExitCode() != wantCode || !strings.Contains(string(out), want) {
			t.Fatalf("%v exited with %d, want %d and %q:\n%s", args, cmd.ProcessState.ExitCode(), wantCode, want, out)
		}
	}
	run(1, "no database to back up", "backup", backup)
	p := serve(t, data)
	before, class := p.share(t, "#v=1&seed=1"), classtest.Finish(t, p.home)
	run(0, "Backed up", "backup", backup)
	run(1, "already exists", "backup", backup)
	after := p.share(t, "#v=1&seed=2")
	run(1, "Stop the server", "restore", backup)
	run(1, "Stop that server", "serve", "--listen", "127.0.0.1:0", "--site", "../../static")
	p.kill()
	if wal, err := os.Stat(filepath.Join(data, "etcdscope.db-wal")); err != nil || wal.Size() == 0 {
		t.Fatalf("the killed server left no -wal file: %v", err)
	}
	run(1, "nothing was changed", "restore", "main.go")
	run(0, "Moved the previous database", "restore", backup)

	has := func(p *process, id string) bool {
		status, _ := request(t, "GET", p.home+"api/runs/"+id, "")
		return status == http.StatusOK
	}
	p = serve(t, data)
	if !has(p, before) || has(p, after) {
		t.Errorf("after the restore: earlier run %v, later run %v; want true, false", has(p, before), has(p, after))
	}
	classtest.Results(t, p.home, class)
	p.kill()

	// The database that was moved aside is itself a backup, one whose content is still in its -wal file.
	previous, err := os.ReadDir(data)
	if err != nil || !strings.HasPrefix(previous[0].Name(), "before-restore-") {
		t.Fatalf("the data directory holds %v: %v", previous, err)
	}
	run(0, "Restored", "restore", filepath.Join(data, previous[0].Name(), "etcdscope.db"))
	if !has(serve(t, data), after) {
		t.Error("the run that was shared after the backup is lost")
	}
}
