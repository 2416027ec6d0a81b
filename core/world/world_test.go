package world

import (
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// TestFirstWrite: within two seconds the visitor's run has a leader; a write is answered with the next revision and
// reaches every member.
func TestFirstWrite(t *testing.T) {
	w, err := New(config.Default(), nil)
	if err != nil {
		t.Fatal(err)
	}
	w.Advance(2000*sim.Millisecond, 1e6)
	if w.Leader() == nil {
		t.Fatal("nobody has been elected")
	}
	if err := w.Do(script.Call{Call: api.Put{Key: "/pods/pod1", Value: "data1"}}); err != nil {
		t.Fatal(err)
	}
	w.Advance(2100*sim.Millisecond, 1e6)
	h := w.Observer().History()
	if h.Len() != 1 || h.Ref(0).Outcome != client.Acknowledged || h.Ref(0).Response.Header.Revision != 2 {
		t.Fatalf("%d operations have ended: %+v", h.Len(), h)
	}
	for i, m := range w.Members() {
		kv, found, err := m.Store().Get("/pods/pod1", 0)
		if !found || err != nil || kv.Value != "data1" || kv.ModRevision != 2 {
			t.Errorf("%v has %+v, %v, %v", sim.Member(i+1), kv, found, err)
		}
	}
	if w.Broken() != nil {
		t.Fatal(w.Broken())
	}
}

// TestTheLeader: who leads is found out when the command is given, and the tape has the name.
func TestTheLeader(t *testing.T) {
	w, err := New(config.Default(), nil)
	if err != nil {
		t.Fatal(err)
	}
	err = w.Do(script.Crash{Member: script.TheLeader})
	if err == nil || !strings.Contains(err.Error(), "there is no leader") {
		t.Errorf("before the first election: %v", err)
	}
	w.Advance(2*sim.Second, 1<<30)
	led := w.Leader()
	for _, c := range []script.Command{script.Pause{Member: script.TheLeader}, script.Crash{Member: script.TheLeader}} {
		if err := w.Do(c); err != nil {
			t.Error(err)
		}
	}
	name := script.MemberName(slices.Index(w.Members(), led) + 1)
	if tape := w.Tape(); led.Up() || tape[0].Command != (script.Pause{Member: name}) ||
		tape[1].Command != (script.Crash{Member: name}) {
		t.Errorf("%s led, and the tape is %v", name, tape)
	}
}
