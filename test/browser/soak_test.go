//go:build measure

package browser

import (
	"flag"
	"slices"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

var soakMinutes = flag.Int("minutes", 60, "how long the home page is left running")

// TestSoak leaves the home page running in real time.
func TestSoak(t *testing.T) {
	const mostAdded = 50 // MB, from the second minute to the end of the first hour
	s := open(t, "", drive.Setting{Before: exposeGo, RealTime: true})
	memory := s.soak(func() { time.Sleep(time.Minute) })

	firstHour := memory[:min(len(memory), 60)]
	if added := slices.Max(firstHour[1:]) - firstHour[1]; added > mostAdded {
		t.Errorf("the page has added %.0f MB, and the limit is %d MB", added, mostAdded)
	}
}

// TestFastSoak draws the same frames as fast as it can, to see whether the page lasts a day. It overstates the growth,
// because V8 enlarges its heap when garbage comes faster.
func TestFastSoak(t *testing.T) {
	const framesPerSecond = 30
	s := open(t, "", drive.Setting{Before: exposeGo})
	s.soak(func() { s.Animate(60*framesPerSecond, time.Second/framesPerSecond) })
}

// soak checks that the run keeps playing. It returns the renderer's memory after each minute, with that of the worker.
func (s scope) soak(passAMinute func()) (memory []float64) {
	if *soakMinutes < 3 {
		s.t.Fatal("the first two minutes do not count, so ask for at least three")
	}
	for minute := 1; minute <= *soakMinutes; minute++ {
		before := s.Text("#transport .time")
		passAMinute()
		now := s.Text("#transport .time")
		if now == before || !drive.Eval[bool](s.Page, playing) {
			s.t.Fatalf("minute %d: the run has stopped at %s", minute, now)
		}

		used := renderers(s.t).data
		if used == 0 {
			s.t.Fatal("the renderer is not in /proc")
		}
		memory = append(memory, used)
		s.t.Logf("minute %d: the renderer has %.0f MB, and the page's WebAssembly %.0f MB; the run is at %s", minute,
			used, drive.Eval[float64](s.Page, "go.mem.byteLength / 1e6"), now)
	}

	start, peak := memory[1], slices.Max(memory[1:])
	s.t.Logf("measure: from %.0f MB to a peak of %.0f MB, ratio %.2f", start, peak, peak/start)
	return memory
}
