package reflector_test

import (
	"os"
	"testing"

	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/reflector"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/testkit/scripted"
)

// TestScenarios: the same requests at the same instants as client-go's reflector, of which the scenarios were recorded
// (make oracle-reflector).
func TestScenarios(t *testing.T) {
	text, err := os.ReadFile("testdata/scenarios.txt")
	if err != nil {
		t.Fatal(err)
	}
	list, err := scripted.Parse(string(text))
	if err != nil || len(list) < 20 {
		t.Fatal(len(list), err)
	}
	for i := range list {
		s := &list[i]
		t.Run(s.Name, func(t *testing.T) {
			if got := scripted.Play(scripted.Kinds()[s.Kind], scripted.NewServer(s)); got != s.Text {
				t.Errorf("ours does\n%s\nclient-go does\n%s", got, s.Text)
			}
		})
	}
}

// TestBackoff: what is waited lies within client-go's formula, and is not always the same.
func TestBackoff(t *testing.T) {
	refused := &kubeapi.Failure{Refused: true}
	seen := map[sim.Time]bool{}
	for seed := range uint64(20) {
		r := reflector.New(0, reflector.Config{}, rng.New(seed, "r"))
		var out reflector.Output
		r.Start(0, &out)
		now := sim.Time(0)
		for _, least := range []sim.Time{800, 1600, 3200, 6400, 12_800, 25_600, 30_000, 30_000} {
			least *= sim.Millisecond
			id := out.Ask.ID
			out = reflector.Output{}
			r.Failed(now, id, refused, &out)
			wait := out.Wake - now
			if wait < least || wait >= 2*least {
				t.Fatalf("it waits %v, want %v to %v", wait, least, 2*least)
			}
			seen[wait] = true
			now, out = out.Wake, reflector.Output{}
			r.Wake(now, &out)
			if now > 2*sim.Minute {
				break // then it begins anew
			}
		}
	}
	if len(seen) < 100 {
		t.Errorf("only %d different waits", len(seen))
	}
}

// TestLate: what comes of a request that is over changes nothing, and a copy goes its own way.
func TestLate(t *testing.T) {
	r := reflector.New(0, reflector.Config{}, rng.New(1, "r"))
	var out reflector.Output
	r.Start(0, &out)
	first := out.Ask.ID
	r.Closed(2*sim.Second, first, &out)
	copied, before := r, r.Fold(0)
	late := reflector.Output{}
	r.Closed(3*sim.Second, first, &late)
	r.Received(3*sim.Second, first, []kubeapi.Event{{Type: kubeapi.Bookmark, Version: 5, InitialEnd: true}}, &late)
	r.Failed(3*sim.Second, first, &kubeapi.Failure{Text: "EOF"}, &late)
	r.Listed(3*sim.Second, first, &kubeapi.ObjectList{Version: 5}, &late)
	if r.Fold(0) != before || late.Ask.ID != 0 || late.Replace != nil {
		t.Errorf("the reflector has taken what belongs to an earlier request: %+v", late)
	}
	r.Received(3*sim.Second, out.Ask.ID, []kubeapi.Event{{Type: kubeapi.Bookmark, Version: 5, InitialEnd: true}}, &late)
	if r.Version() != 5 || copied.Version() != 0 || copied.Fold(0) != before {
		t.Errorf("versions %d and %d", r.Version(), copied.Version())
	}
}
