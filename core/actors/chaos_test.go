package actors_test

import (
	"fmt"
	"testing"

	"github.com/etcdscope/etcdscope/core/actors"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/testkit/kubetest"
	"github.com/etcdscope/etcdscope/internal/testkit/tier"
)

// TestChaos: whatever happens to the API server, its caches, the managers and the network, in the end as many pods run
// as were wanted last, on all nodes, and nothing else is left.
func TestChaos(t *testing.T) {
	for seed := range tier.Choose[uint64](2, 6) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { chaos(t, seed) })
	}
}

func chaos(t *testing.T, seed uint64) {
	chance := rng.New(seed, "chaos")
	c := &cluster{Net: kubetest.NewNet(seed), t: t}
	nodes := []string{"node-1", "node-2"}
	managers := 0
	manager := func() {
		managers++
		c.run(actors.Manager, actors.Config{Identity: fmt.Sprint("m", managers)})
	}
	manager()
	manager()
	c.run(actors.Scheduler, actors.Config{Nodes: nodes})
	c.run(actors.Kubelet, actors.Config{Nodes: nodes})
	c.Advance(3 * sim.Second)
	wants, image := 3, 1
	c.apply(kubeapi.Create, wants, "shop:1")
	down := false
	for range 25 {
		c.Advance(c.Now + sim.Time(chance.Intn(8000))*sim.Millisecond)
		switch chance.Intn(8) {
		case 0, 1:
			wants = chance.Intn(12)
			c.apply(kubeapi.Update, wants, fmt.Sprint("shop:", image))
		case 2:
			image++
			c.apply(kubeapi.Update, wants, fmt.Sprint("shop:", image))
		case 3:
			if down = !down; down {
				c.Crash()
			} else {
				c.Return()
			}
		case 4:
			c.Break([...]kubeapi.Resource{kubeapi.Pods, kubeapi.ReplicaSets, kubeapi.Deployments}[chance.Intn(3)])
		case 5:
			c.Kill(uint64(chance.Intn(2) + 1))
			manager()
		case 6:
			lag := sim.Time(chance.Intn(3000)) * sim.Millisecond
			c.Lag = func(*kubeapi.Frame) sim.Time { return lag }
		default:
			if list := c.items(kubeapi.Pods); len(list) > 0 {
				c.do(kubeapi.Request{Verb: kubeapi.Delete, Resource: kubeapi.Pods, Name: list[chance.Intn(len(list))].Name})
			}
		}
	}
	c.Lag = nil
	if down {
		c.Return()
	}
	c.Advance(c.Now + 5*sim.Minute)
	want := ""
	if wants > 0 {
		want = fmt.Sprintf("Running shop:%d:%d", image, wants)
	}
	c.want("pods", c.pods(), want)
}
