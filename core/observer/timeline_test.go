package observer

import (
	"testing"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/mark"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// TestWritesAreThinned: however long a run is, the instants of its writes are few, and lie all over it.
func TestWritesAreThinned(t *testing.T) {
	line := &Timeline{}
	op := client.Operation{Outcome: client.Acknowledged, Request: &etcd.Request{Call: api.Put{}}}
	for now := sim.Time(0); now < 200*sim.Second; now += 300 {
		line.returned(now, &op)
	}
	writes := line.Writes()
	if n := writes.Len(); n > writesMost || n < writesMost/4 {
		t.Errorf("%d instants are kept", n)
	}
	for i := 1; i < writes.Len(); i++ {
		if apart := writes.At(i) - writes.At(i-1); apart < line.apart || apart > 2*line.apart {
			t.Fatalf("%v and %v are kept, and nothing between them", writes.At(i-1), writes.At(i))
		}
	}
}

func TestAClientsCommandIsNotAFault(t *testing.T) {
	for line, want := range map[string]mark.Kind{"endpoint health": mark.Command, "watch color": mark.Command,
		"lock migration": mark.Command, "disk n1 stall": mark.Fault, "wipe n1": mark.Fault} {
		c, err := script.Parse(line)
		if err != nil {
			t.Fatal(err)
		}
		var o Observer
		if o.Commanded(0, c, 1); o.timeline.marks.At(0).Kind != want {
			t.Errorf("%s is marked as %v, want %v", line, o.timeline.marks.At(0).Kind, want)
		}
	}
}
