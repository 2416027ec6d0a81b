//go:build measure

package browser

import (
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

var (
	snapshots      = flag.String("snapshots", "", "the names of files in build/snapshots")
	snapshotRounds = flag.Int("snapshot-rounds", 3, "how often each snapshot is read")
)

// snapshotTimes records when a file was dropped, its report was shown and its checksum was verified, and the longest
// time for which the page's thread was busy in between.
const snapshotTimes = `window.times = { busy: 0 };
	addEventListener('drop', () => {
		const start = performance.now();
		let last = start;
		setInterval(() => {
			const now = performance.now();
			[times.busy, last] = [Math.max(times.busy, now - last - 50), now];
			if (document.querySelector('.snap-finding')) times.shown ??= now - start;
			if (document.querySelector('.snap-state.passed')) times.verified ??= now - start;
		}, 50);
	}, true);`

// TestSnapshotSpeed times etcdutl, the command line and the page in turn, and logs the medians.
func TestSnapshotSpeed(t *testing.T) {
	if *snapshots == "" {
		t.Skip("run make bench-snapshot")
	}
	program, _, err := site.Program()
	if err != nil {
		t.Fatal(err)
	}
	for name := range strings.FieldsSeq(*snapshots) {
		file, _ := filepath.Abs("../../build/snapshots/" + name + ".db")
		var names []string
		results := map[string][]float64{}
		add := func(what string, value float64) {
			results[what] = append(results[what], value)
			if len(results[what]) == 1 {
				names = append(names, what)
			}
		}
		run := func(what string, args ...string) float64 {
			seconds, peak := timeProgram(t, append(args, file)...)
			add(what+", s", seconds)
			add(what+", MB", peak)
			return seconds
		}
		timeProgram(t, "cksum", file) // This fills the page cache.
		for range *snapshotRounds {
			status, cli := run("etcdutl", "etcdutl", "snapshot", "status"), run("inspect", program, "inspect")
			add("inspect / etcdutl", cli/status)
			add("without the hash / etcdutl", run("without the hash", program, "inspect", "--skip-hash-check")/status)
			t.Run(name, func(t *testing.T) {
				p := chromium.Open(t, site.URL+"snapshot/", drive.Setting{RealTime: true, Before: snapshotTimes})
				at := p.At(".snap-drop b", "")
				time.Sleep(2 * time.Second) // The reader loads while a person looks for the file.
				before, most := browserMegabytes(), 0.0
				for p.Drop(at, file); !drive.Eval[bool](p, "'verified' in times"); time.Sleep(500 * time.Millisecond) {
					most = max(most, browserMegabytes())
					if drive.Eval[bool](p,
						"Boolean(document.querySelector('.snap-error:not(:empty), .snap-state.failed'))") {
						t.Fatal(p.Text("#inspector"))
					}
				}
				times := drive.Eval[map[string]float64](p, "times")
				add("page shown, s", times["shown"]/1000)
				add("page verified, s", times["verified"]/1000)
				add("page verified / inspect", times["verified"]/1000/cli)
				add("page busy, ms", times["busy"])
				add("page, more MB", max(most, browserMegabytes())-before)
			})
		}
		for _, what := range names {
			t.Logf("measure: %s: %s: %.2f of %.2f", name, what, quantile(results[what], 0.5), results[what])
		}
	}
}

// timeProgram polls for the peak memory, because getrusage would include that of this process.
func timeProgram(t *testing.T, args ...string) (seconds, peak float64) {
	cmd, start, ended := exec.CommandContext(t.Context(), args[0], args[1:]...), time.Now(), make(chan error, 1)
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	go func() { ended <- cmd.Wait() }()
	for ; len(ended) == 0; time.Sleep(10 * time.Millisecond) {
		peak = max(peak, statusMegabytes("/proc/"+strconv.Itoa(cmd.Process.Pid), "VmHWM"))
	}
	if err := <-ended; err != nil {
		t.Fatal(args, err)
	}
	return time.Since(start).Seconds(), peak
}

func statusMegabytes(process, field string) float64 {
	var kilobytes float64
	status, _ := os.ReadFile(process + "/status") // It may have ended.
	if m := regexp.MustCompile(field + `:\s*(\d+)`).FindSubmatch(status); m != nil {
		kilobytes, _ = strconv.ParseFloat(string(m[1]), 64)
	}
	return kilobytes * 1024 / 1e6
}

func browserMegabytes() (sum float64) {
	for process := range browserCPU() {
		sum += statusMegabytes(process, "RssAnon")
	}
	return sum
}
