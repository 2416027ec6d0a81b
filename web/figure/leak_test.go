package figure_test

import (
	"cmp"
	"runtime"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/internal/base/heap"
	"github.com/etcdscope/etcdscope/web/figure"
	"github.com/etcdscope/etcdscope/web/wire"
)

func TestFiguresDoNotLeak(t *testing.T) {
	var sessions figure.Sessions
	tick := func(id int, tick figure.Tick) figure.Reply {
		tick.Action.Kind = cmp.Or(tick.Action.Kind, wire.Refresh)
		tick.Width = 700
		tick.Elapsed = 100 * time.Millisecond
		reply := sessions.Tick(id, tick)
		if reply["error"] != nil {
			t.Fatal(reply["error"])
		}
		return reply
	}
	play := func(id int, controls string) {
		spec := figure.Spec{View: "cluster", Controls: controls, Script: "step Write\nput image v1"}
		for reply := tick(id, figure.Tick{Start: &spec}); reply["busy"] == true; {
			reply = tick(id, figure.Tick{})
		}
		tick(id, figure.Tick{Action: wire.Action{Kind: wire.Play}})
	}
	check := func(name string, round func()) {
		const rounds, noise = 8, 300
		for range rounds { // Caches fill up first.
			round()
		}
		before := heap.LiveObjects()
		for range rounds {
			round()
		}
		if added := heap.LiveObjects() - before; added > noise {
			t.Errorf("%s: %d more live objects after %d rounds", name, added, rounds)
		}
		runtime.KeepAlive(&sessions)
	}

	play(1, "repeat")
	check("repeating", func() {
		latest := 0.0
		for range 10_000 {
			at, drawn := tick(1, figure.Tick{})["at"].(float64)
			if drawn && at < latest {
				return
			}
			latest = max(latest, at)
		}
		t.Fatal("the figure does not start over")
	})

	check("redrawn", func() {
		for range 10 {
			tick(1, figure.Tick{Action: wire.Action{Kind: wire.Pause}})
		}
	})

	id := 1
	check("opened and closed", func() {
		id++
		play(id, "")
		sessions.Close(id)
	})
}
