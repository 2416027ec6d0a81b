package engine

import (
	"slices"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/panels"
	"github.com/etcdscope/etcdscope/web/wire"
)

// BenchmarkSeek moves around in an hour of five members at 100 writes/s, and makes the frame each time.
func BenchmarkSeek(b *testing.B) {
	e := New(panels.Views())
	e.now = time.Now
	do := func(actions ...wire.Action) {
		for ; actions != nil || e.play.Job != nil; actions = nil {
			e.Tick(wire.Tick{Version: wire.Version, NoTables: true, Actions: actions})
		}
	}
	do(wire.Action{Kind: wire.Do, Text: "config members=5 preset=etcd seed=7\nrun until leader\nload 100/s\nrun 1h"})
	b.ReportAllocs()
	var took []time.Duration
	for i := int64(0); b.Loop(); i++ {
		began := time.Now()
		do(wire.Action{Kind: wire.Seek, N: (i*7919%997 + 1) * int64(sim.Hour) / 1000})
		took = append(took, time.Since(began))
	}
	slices.Sort(took)
	b.ReportMetric(float64(took[len(took)*99/100].Microseconds())/1000, "p99-ms")
}
