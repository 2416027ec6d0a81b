//go:build measure

package browser

import (
	"flag"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

var (
	soakMinutes  = flag.Int("minutes", 60, "how long TestSoak leaves the home page running")
	soakRealTime = flag.Bool("real-time", false, "TestSoak waits, instead of drawing the same frames as fast as it can")
)

// TestSoak leaves the home page running, and measures the memory of its renderer, which includes the worker.
func TestSoak(t *testing.T) {
	const mostAdded = 50 // MB, after the second minute
	s := open(t, "", drive.Setting{Before: exposeGo, RealTime: *soakRealTime})
	var start, peak float64
	for minute := 1; minute <= *soakMinutes; minute++ {
		s.leaveForAMinute()
		memory := renderers(t).memory
		if minute <= 2 {
			start = memory
			peak = memory
		}
		peak = max(peak, memory)
		t.Logf("minute %d: the renderer has %.0f MB, and the page's WebAssembly %.0f MB; the run is at %s", minute,
			memory, drive.Eval[float64](s.Page, "go.mem.byteLength / 1e6"), s.Text("#transport .time"))
	}

	t.Logf("measure: from %.0f MB to a peak of %.0f MB, ratio %.2f", start, peak, peak/start)
	if !drive.Eval[bool](s.Page, playing) {
		t.Error("the run has stopped")
	}
	if peak-start > mostAdded {
		t.Errorf("the page has added %.0f MB, and the limit is %d MB", peak-start, mostAdded)
	}
}

func (s scope) leaveForAMinute() {
	if *soakRealTime {
		time.Sleep(time.Minute)
		return
	}
	const framesPerSecond = 30
	s.Animate(60*framesPerSecond, time.Second/framesPerSecond)
}
