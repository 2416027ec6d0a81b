package world

import (
	"testing"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

func TestACrashFailsAForwardedRequestThatWaitsForTheCPU(t *testing.T) {
	for from, want := range map[sim.Host]int{sim.Member(2): 1, sim.Client(1): 0} {
		w, err := New(config.Default(), nil)
		if err != nil {
			t.Fatal(err)
		}
		if err := w.Do(script.Crash{Member: "n1"}); err != nil {
			t.Fatal(err)
		}
		request := &etcd.Request{ID: 1, Client: from, Call: api.LeaseKeepAlive{ID: 7}}
		w.dequeued(&event{host: sim.Member(1), packet: &journal.Packet{From: from, To: sim.Member(1), Payload: request}})
		failures := 0
		for _, f := range w.InFlight() {
			if r, ok := f.Payload.(*etcd.Response); ok && f.To == from && r.Err == api.ErrConnection {
				failures++
			}
		}
		if failures != want {
			t.Errorf("%v gets %d connection errors, want %d", from, failures, want)
		}
	}
}
