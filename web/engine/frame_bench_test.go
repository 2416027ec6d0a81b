package engine

import (
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/web/panels"
	"github.com/etcdscope/etcdscope/web/wire"
)

// BenchmarkPageFrame measures what the engine does for one frame of the page: the header, the story, the verdict and
// the view's model, and their encoding. The run moves on between frames, which is not measured.
func BenchmarkPageFrame(b *testing.B) {
	for _, c := range []struct{ name, script string }{
		{"home", "run 1s"},
		{"failover", "crash leader\nrun 3s"},
		{"partition", "split n3 | n1,n2\nput replicas 7 --endpoint n3\nrun 3s\nput replicas 9 --endpoint n1\nrun 6s\nheal"},
		{"load", "config members=9 preset=etcd\nrun 3s\nload 2000/s\nrun 1s"},
		{"kubernetes", "controlplane start\nrun 3s\nkubectl create deployment web --image=nginx --replicas=3\nrun 3s"},
	} {
		b.Run(c.name, func(b *testing.B) {
			e := New(panels.Views())
			e.Tick(wire.Tick{Version: wire.Version, Page: true, NoTables: true,
				Actions: []wire.Action{{Kind: wire.Do, Text: c.script}}})
			for e.play.Job != nil {
				e.pass(time.Second)
			}

			for b.Loop() {
				b.StopTimer()
				e.run.Advance(e.run.World().Now()+500, 1<<20)
				b.StartTimer()
				if _, err := wire.Encode(e.frame()); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
