package engine

import (
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/web/internal/playback/timeslice"
	"github.com/etcdscope/etcdscope/web/panels"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Every engine in these tests has its own fake clock, so a tick does the same work on any machine.
func init() { timeslice.NewClock = timeslice.Stepping(10 * time.Microsecond) }

func TestWorkAdvancesWhenEveryTickIsOverBudget(t *testing.T) {
	usual := timeslice.NewClock
	t.Cleanup(func() { timeslice.NewClock = usual })
	timeslice.NewClock = timeslice.Stepping(time.Second)

	t.Run("lesson", func(t *testing.T) {
		f, _ := settle(t, New(panels.Views()), wire.Action{Kind: wire.Learn, Lesson: lessonOf(t, "S4")})
		if f.Lesson.ID != "S4" {
			t.Errorf("the page shows lesson %q", f.Lesson.ID)
		}
	})
	t.Run("plan", func(t *testing.T) {
		var p planner
		p.begin("size=small&quota=64MiB")
		for range 10_000 {
			if p.goOn().Percent > 0 {
				return
			}
		}
		t.Error("the plan stays at 0%")
	})
}
