package world

import (
	"testing"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

func TestKubectlRunsWhileTheLeaderHasAWrongPeerURL(t *testing.T) {
	for _, url := range []string{"http://nowhere:2380", "http://n9:2380"} {
		t.Run(url, func(t *testing.T) {
			w, err := New(config.Default(), nil)
			if err != nil {
				t.Fatal(err)
			}
			w.Advance(2*sim.Second, 1<<40)
			leader := w.Leader()
			host := leader.HostOf(leader.ID())
			update := "member update " + host.String() + " --peer-urls " + url
			for _, line := range []string{"apiserver add", update, "kubectl get pods"} {
				command, err := script.Parse(line)
				if err == nil {
					err = w.Do(command)
				}
				if err != nil {
					t.Fatalf("%s: %v", line, err)
				}
				w.Advance(w.Now()+150*sim.Millisecond, 1<<40)
			}
			if leader.HostOf(leader.ID()) == host {
				t.Error("the peer URL has not changed")
			}
		})
	}
}
