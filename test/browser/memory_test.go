//go:build measure

package browser

import (
	"flag"
	"fmt"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

var memory = flag.String("memory", "1GiB", "what the run of TestMeasureFullMemory may have")

// TestMeasureFullMemory fills the memory that a run may have: nine members under four loads. The run pauses itself and
// says why; it can still be gone back in, a command is still answered, and the tab lives. It takes an hour or so, with
// less memory less. web/engine tests the pause natively.
func TestMeasureFullMemory(t *testing.T) {
	s := open(t, three, drive.Setting{Before: probe, RealTime: true})
	s.choose("run", "fresh") // a link does not say how much memory there is
	for _, choice := range []string{"members][value='9'", "clients][value='4'", "preset][value='etcd'"} {
		s.Click("#dlg-fresh input[name=" + choice + "]")
	}
	s.ClickText("#dlg-fresh summary", "Advanced settings")
	s.Type("[name='set memory']", *memory)
	s.ClickText("#dlg-fresh button", "Start")
	s.Wait("the new run", "document.querySelectorAll('.hit-m').length === 9 && "+playing)
	s.untilLed()
	s.fill("load 500/s", "load 500/s --client c2", "load 500/s --client c3", "load 500/s --client c4")
	began := time.Now()
	s.play()
	for paused := false; !paused; {
		time.Sleep(30 * time.Second)
		paused = drive.Eval[bool](s.Page,
			`document.getElementById('lines').textContent.includes('The run has paused: it takes ')`)
		t.Logf("measure: after %v: %v simulated, %s", time.Since(began).Round(time.Second),
			time.Duration(drive.Eval[int](s.Page, ended))*time.Microsecond, s.printed("measure memory", "memory: "))
	}
	took := time.Since(began).Round(time.Second)
	s.Wait("it to stand still", "!"+playing)
	end := time.Duration(drive.Eval[int](s.Page, ended)) * time.Microsecond
	t.Logf("measure: 9 members under 4 loads of 500/s were full after %v of simulated time, which took %v", end, took)
	t.Logf("measure: %s", s.printed("measure memory", "memory: "))
	for _, part := range []int64{1, 2, 3} {
		to := end.Microseconds() * part / 4
		ms := drive.Eval[float64](s.Page, fmt.Sprintf(seekOnce, to))
		t.Logf("measure: going back to %v took %.0f ms until another moment was shown", time.Duration(to)*time.Microsecond,
			ms)
	}
	s.command("nonsense")
	s.said("unknown command")
}
