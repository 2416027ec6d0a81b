package beats

import (
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/pb"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

func TestAnAPIServersUpkeepLeavesTheStoryAlone(t *testing.T) {
	cfg := config.Default()
	cfg.Preset = "etcd"
	w, err := world.New(cfg, nil)
	if err != nil {
		t.Fatal(err)
	}
	var id uint64
	var story Story
	machine, pause := script.Name("c1"), 6*sim.Second
	send := func(method string, message []byte) []string {
		t.Helper()
		w.Advance(w.Now()+pause, math.MaxInt32)
		id++
		request := script.RPC{Client: machine, Member: "n1", ID: id, Method: method, Message: string(message)}
		if err := w.Do(request); err != nil {
			t.Fatal(err)
		}
		w.Advance(w.Now()+sim.Second, math.MaxInt32)
		story.Read(w)
		return transcript(&story)
	}
	key := func(key string) []byte { return pb.AppendBytes(nil, 1, key) }
	const limit, countOnly = 3, 9

	send("Put", key("/registry/masterleases/127.0.0.1"))
	want := send("Put", pb.AppendBytes(key("/registry/configmaps/default/menu"), 2, "k8s\x00\n\x0f"))
	send("LeaseGrant", pb.AppendNumber(nil, 1, 2)) // It expires.
	send("Put", key("/registry/peerserverleases/apiserver-a"))
	send("Range", pb.AppendNumber(key("/registry/csidrivers"), limit, 1))
	send("Range", pb.AppendNumber(key("/registry/services/specs"), limit, 1))
	send("Range", pb.AppendNumber(key("/registry/apiregistration.k8s.io/apiservices/"), countOnly, 1))
	got := send("Status", nil)
	if last := got[len(got)-1]; !slices.Equal(got, want) || !strings.Contains(last, "writes /registry/configmaps/") {
		t.Errorf("the story is\n%s\n\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}

	got = send("Range", pb.AppendNumber(key("/registry/configmaps/default/menu"), limit, 1))
	if last := got[len(got)-1]; !strings.Contains(last, "reads /registry/configmaps/") || strings.Contains(last, "k8s") {
		t.Errorf("reading an object ends with %q", last)
	}

	// Someone types etcdctl on another machine, two seconds later.
	machine, pause = "c2", sim.Second
	if got = send("Range", key("/menu")); !strings.Contains(got[len(got)-1], "c2 reads /menu") {
		t.Errorf("a read soon after another one ends with %q", got[len(got)-1])
	}
}
