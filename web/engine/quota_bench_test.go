package engine

import (
	"runtime/debug"
	"strconv"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/panels"
	"github.com/etcdscope/etcdscope/web/wire"
)

// BenchmarkFillQuota fills the default quota with values of 1 MiB and recovers from the alarm, as a user does in the
// page. It reports the most memory that the process has taken from the system. TestMeasureQuota in test/browser
// measures the same in Chromium.
func BenchmarkFillQuota(b *testing.B) {
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(-1))
	for _, members := range []int{3, 5} {
		b.Run("members="+strconv.Itoa(members), func(b *testing.B) {
			var peak uint64
			for b.Loop() {
				peak = max(peak, fillQuota(b, members))
			}
			b.ReportMetric(float64(peak)/1e6, "peak-MB")
		})
	}
}

func fillQuota(b *testing.B, members int) (peak uint64) {
	e := New(panels.Views())
	start := wire.Action{Kind: wire.Open, Text: "#v=1&preset=etcd&seed=1&members=" + strconv.Itoa(members)}
	e.Tick(wire.Tick{Version: wire.Version, Actions: []wire.Action{start}})
	e.run.Advance(3*sim.Second, 1<<40)
	for _, step := range []struct {
		line    string
		seconds int
		want    string
	}{
		{"load 50/s --val-size 1048576", 40, ""},
		{"load off", 1, ""},
		{"alarm list", 1, "NOSPACE"},
		{"get /load/7", 1, "/load/7"},
		{"snapshot save full.db", 1, "Snapshot saved"},
		{"compaction 1500 --physical", 1, "compacted revision 1500"},
		{"defrag --command-timeout 5m", 15 * members, "Finished defragmenting"},
		{"alarm disarm", 1, "NOSPACE"},
		{"put color red", 1, "OK"},
	} {
		var printed strings.Builder
		actions := []wire.Action{{Kind: wire.Do, Text: step.line}}
		for i := 0; i <= step.seconds; i++ {
			reply, _ := e.Tick(wire.Tick{Version: wire.Version, Full: true, Actions: actions})
			for _, l := range reply.Lines {
				printed.WriteString(l.Text + "\n")
			}
			if !e.hasMemory() {
				b.Fatalf("%s: memory is short", step.line)
			}
			actions = nil
			e.run.Advance(e.run.World().Now()+sim.Second, 1<<40)
			peak = max(peak, readUsage().taken)
		}
		if !strings.Contains(printed.String(), step.want) {
			b.Fatalf("%s: the console has %.300q, want %q", step.line, printed.String(), step.want)
		}
	}
	if got := len(e.run.World().Members()); got != members {
		b.Fatalf("the run has %d members", got)
	}
	return peak
}
