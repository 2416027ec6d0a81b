package planner_test

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/internal/testkit/golden"
	"github.com/etcdscope/etcdscope/web/engine"
	"github.com/etcdscope/etcdscope/web/internal/playback/timeslice"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/planner"
	"github.com/etcdscope/etcdscope/web/panels"
	"github.com/etcdscope/etcdscope/web/wire"
)

func init() { timeslice.NewClock = timeslice.Stepping(time.Millisecond) }

func TestOnePlanAfterAnother(t *testing.T) {
	sessions := engine.NewSessions(panels.Views())
	s := planner.Session{Tick: func(tick wire.Tick) wire.Reply {
		reply, _ := sessions.Tick(0, tick)
		return reply
	}}
	record := func(when string) {
		golden.Record(t, when, "\nverdict:", golden.Markup(h.HTML(s.Verdict)), "\nresult:", golden.Markup(h.HTML(s.Result)))
	}

	for _, plan := range []string{"nodes=10", "nodes=10&quota=64MiB", "nodes=many"} {
		p := s.Step(plan)
		record(plan + ", at once")
		for p.Refused.Setting == "" && p.Percent < 100 {
			if verdict := h.HTML(s.Verdict); !strings.Contains(verdict, "Simulating") {
				t.Fatalf("at %d%%, the verdict is %s", p.Percent, verdict)
			}
			p = s.Step("")
		}
		record(plan + ", in the end")
	}
}
