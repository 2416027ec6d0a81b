// Package edge asks the worker that `make edge` builds what every server of web/site must answer. It runs in workerd,
// Cloudflare's own runtime, with a D1 database. `make test-edge` installs it.
package edge

import (
	"bufio"
	"flag"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/internal/testkit/classtest"
	"github.com/etcdscope/etcdscope/internal/testkit/ports"
	"github.com/etcdscope/etcdscope/internal/testkit/sitetest"
)

// start runs the worker, and returns its address.
func start(t testing.TB) string {
	t.Helper()
	home, _ := launch(t, "migrate")
	return home
}

// launch runs the worker with what else worker.js takes. stop ends it, and returns the processor time that it has had.
func launch(t testing.TB, more ...string) (home string, stop func() time.Duration) {
	t.Helper()
	home, stop, _ = launchWithBackup(t, more...)
	return home, stop
}

// launchWithBackup also returns a function that restores a backup and returns worker.js's report.
func launchWithBackup(t testing.TB, more ...string) (home string, stop func() time.Duration, restore func() []byte) {
	t.Helper()
	dir, err := filepath.Abs("../../build/edge")
	if err != nil {
		t.Fatal(err)
	}
	port := ports.Port()
	cmd := exec.Command("node", append([]string{"worker.js", dir, port}, more...)...)
	cmd.Stderr = os.Stderr
	in, err := cmd.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	stop = sync.OnceValue(func() time.Duration {
		in.Close()
		cmd.Wait()
		return cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
	})
	t.Cleanup(func() { stop() })
	for lines := bufio.NewScanner(out); lines.Scan(); {
		if strings.TrimSpace(lines.Text()) == "ready" {
			return "http://127.0.0.1:" + port + "/", stop, func() []byte {
				if _, err := io.WriteString(in, "restore\n"); err != nil || !lines.Scan() {
					t.Fatalf("the worker has ended: %v", err)
				}
				return lines.Bytes()
			}
		}
	}
	t.Fatal("the worker did not start")
	return "", nil, nil
}

func TestEdge(t *testing.T) { sitetest.Suite(t, start(t)) }

func TestClasses(t *testing.T) { classtest.Suite(t, start(t)) }

var students = flag.Int("students", 30, "how `many` follow the teacher in TestLoad")

// TestLoad holds that no student misses a command. Nobody attacks: workerd on its own reads a connection that always
// has something to say before all others, and no worker can end it.
func TestLoad(t *testing.T) { t.Log(classtest.Load(t, start(t), *students, 3*time.Second, false)) }

// TestIdleClass waits for longer than workerd keeps an object for which there is nothing to do: 10 s.
func TestIdleClass(t *testing.T) {
	t.Parallel()
	classtest.Idle(t, start(t), 15*time.Second)
}

// TestDatabaseRefuses has a database without tables, as after a deployment without its migrations.
func TestDatabaseRefuses(t *testing.T) {
	home, _ := launch(t)
	res, err := http.Post(home+"api/runs", "text/plain", strings.NewReader("#v=1&members=3"))
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	body, err := io.ReadAll(res.Body)
	if res.StatusCode != http.StatusServiceUnavailable || !strings.Contains(string(body), `"code":"storage"`) {
		t.Errorf("status %d, %s, %v", res.StatusCode, body, err)
	}
}

// BenchmarkPictures also reports the processor time of a request: all that the runtime takes, less its start.
func BenchmarkPictures(b *testing.B) {
	_, stop := launch(b, "migrate")
	idle := stop()
	home, stop := launch(b, "migrate")
	sitetest.Pictures(b, home)
	b.StopTimer()
	b.ReportMetric(float64((stop()-idle).Milliseconds())/float64(b.N), "CPU-ms/request")
}
