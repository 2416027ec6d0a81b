package view

import (
	"fmt"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/watch"
)

// versionsText writes what the stage and the panel say of Kubernetes.
func versionsText(r *run.Run) string {
	var b strings.Builder
	f, k := Project(r, Lens{}), Kubernetes(r, Lens{})
	for _, s := range f.Servers {
		fmt.Fprintf(&b, "%s at %s, %s %d: %s;", s.Name, s.Endpoint, s.Resource, s.Version, s.Note.Text)
		for _, p := range s.Ring.Places {
			fmt.Fprintf(&b, " %s %d gone %v;", p.Label, p.Version, p.Gone)
		}
		b.WriteByte('\n')
	}
	for _, c := range f.Clients {
		fmt.Fprintf(&b, "%s at %s: %s: %s %s\n", c.Name, c.Endpoint, c.Activity, c.Note, c.Tone)
	}
	for _, v := range k.Rows {
		fmt.Fprintf(&b, "%s %s | %d | %s | %s %s\n", v.Who, v.About, v.Version, v.Behind, v.Watch, v.Tone)
	}
	for _, a := range k.Asked {
		fmt.Fprintf(&b, "%+v\n", a)
	}
	fmt.Fprintf(&b, "%d … %d … %d: %s\n", k.Scale.Compacted, k.Scale.Cached, k.Scale.Newest, k.Scale.Text)
	fmt.Fprintf(&b, "%+v\n", k.Load)
	for _, x := range k.Ways {
		fmt.Fprintf(&b, "%s: %v\n", x.Of, x.Facts)
	}
	return b.String()
}

// TestWhoIsLeftBehindWouldGet410: informers that are cut off stay where they are; the cache moves on and drops what
// they have not received.
func TestWhoIsLeftBehindWouldGet410(t *testing.T) {
	r, err := run.New(config.Default(), nil)
	if err != nil {
		t.Fatal(err)
	}
	do := func(line string, wait sim.Time) {
		c, err := script.Parse(line)
		if err == nil {
			err = r.Do(c)
		}
		if err != nil {
			t.Fatal(line, err)
		}
		r.Advance(r.World().Now()+wait, 1<<24)
	}
	r.Advance(sim.Second, 1<<24)
	do("apiserver add", sim.Second)
	do("informer add configmaps --count 1000 --client c2", sim.Second)
	do("cut c2 - a1", 0)
	for i := range 110 { // over more than 75 s, else the ring grows
		do(fmt.Sprintf("kubectl create configmap x%d --from-literal=a=b", i), 800*sim.Millisecond)
	}
	got := versionsText(r)
	for _, want := range []string{"100 events; 1,000 5 gone true", "c2 at a1: 1,000 informers: would get 410 Gone bad",
		"over 100 | 410 Gone", "etcd still has revision 5, but the API server's cache does not."} {
		if !strings.Contains(got, want) {
			t.Errorf("%q is missing:\n%s", want, got)
		}
	}
	if c := Checks(r, Lens{}); !strings.Contains(fmt.Sprint(c.Rows), "bookmark-is-reached") {
		t.Errorf("the rules of Kubernetes are not among the checks: %s", c.Summary)
	}
	if h := Project(r, Lens{}).Health; h[len(h)-1].Value != "1,000 too old" {
		t.Errorf("the sixth fact is %+v", h[len(h)-1])
	}
}

// TestAWatchThatEndsBadlyIsARefusal, at an API server and at a member: the stage draws it unlike an event.
func TestAWatchThatEndsBadlyIsARefusal(t *testing.T) {
	for _, c := range []struct {
		payload sim.Payload
		want    bool
	}{
		{&kubeapi.Frame{Events: []kubeapi.Event{{Type: kubeapi.Error}}}, true},
		{&kubeapi.Frame{Events: []kubeapi.Event{{Type: kubeapi.Bookmark}}}, false},
		{&kubeapi.Frame{}, false},
		{&etcd.ServerMessage{Message: &watch.Message{CompactRevision: 3}}, true},
		{&etcd.ServerMessage{Message: &watch.Message{Created: true}}, false},
	} {
		if got := refuses(&journal.Packet{Payload: c.payload}); got != c.want {
			t.Errorf("%+v: a refusal: %t", c.payload, got)
		}
	}
}
