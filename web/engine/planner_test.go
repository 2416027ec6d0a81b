package engine

import (
	"testing"

	"github.com/etcdscope/etcdscope/web/panels"
	"github.com/etcdscope/etcdscope/web/wire"
)

// TestPlan plans as the page does: it asks on until there are results. The run is not touched by it.
func TestPlan(t *testing.T) {
	s := NewSessions(panels.Views())
	ask := func(text string) *wire.Planned {
		r, _ := s.Tick(1, wire.Tick{Version: wire.Version, // while it still asks on for the plan before
			Actions: []wire.Action{{Kind: wire.Plan, Text: text}, {Kind: wire.Plan}}})
		if r.Planned == nil {
			t.Fatalf("%q: no answer", text)
		}
		return r.Planned
	}
	if r := ask("nodes=none"); r.Refused.Setting != "nodes" || len(r.Fields) > 0 {
		t.Errorf("no nodes: %+v", r)
	}
	r := ask("size=small&quota=64MiB")
	if len(r.Fields) == 0 || r.Refused.Setting != "" {
		t.Errorf("no form: %+v", r)
	}
	if len(r.Recommended.Choices) == 0 || r.Growth.File == "" || r.Size != "small" {
		t.Errorf("the recommendation and the chart wait for the simulation: %+v", r)
	}
	for last := 0; r.Percent < 100; last = r.Percent {
		if r = ask(""); r.Percent < last {
			t.Fatalf("%d %% after %d %%", r.Percent, last)
		}
	}
	if len(r.Rows) == 0 || r.Growth.Quota == "" || len(r.Advice) == 0 || r.CSV == "" || r.Verdict == "" {
		t.Errorf("results: %+v", r)
	}
	if n := len(s.Of(1).run.World().Tape()); n > 0 {
		t.Errorf("the run has %d commands", n)
	}
}
