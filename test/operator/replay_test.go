package operator

import (
	"testing"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/link"
)

// replay sends a run through a link and runs it again.
func replay(t *testing.T, w *world.World) *world.World {
	t.Helper()
	var r link.Run
	for _, p := range w.Config().Pairs() {
		r.Config = append(r.Config, link.Pair(p))
	}
	for _, c := range w.Tape() {
		r.Tape = append(r.Tape, link.Timed(c))
	}
	text, err := link.Encode(r)
	if err != nil {
		t.Fatal(err)
	}
	r, err = link.Decode(text, nil)
	if err != nil {
		t.Fatal(err)
	}
	var pairs []config.Pair
	for _, p := range r.Config {
		pairs = append(pairs, config.Pair(p))
	}
	cfg, err := config.Parse(pairs)
	if err != nil || cfg != w.Config() {
		t.Fatalf("the link has the settings %+v (%v)", cfg, err)
	}
	var tape []world.Timed
	for _, c := range r.Tape {
		tape = append(tape, world.Timed(c))
	}
	again, err := world.New(cfg, tape)
	if err != nil {
		t.Fatal(err)
	}
	again.KeepAllLogs()
	again.AdvanceTurns(w.Turn())
	return again
}
