package actors_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/actors"
	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/testkit/kubetest"
)

// cluster is an API server with actors.
type cluster struct {
	*kubetest.Net
	t    *testing.T
	list []*actors.Actor
}

func (c *cluster) run(kind actors.Kind, cfg actors.Config) *actors.Actor {
	number := uint64(len(c.list) + 1)
	a := actors.New(kind, cfg, rng.New(number, "actor"))
	c.list = append(c.list, a)
	c.Begin(number, kind.Rest(), a)
	return a
}

// all returns a cluster in which all actors work.
func all(t *testing.T) *cluster {
	c := &cluster{Net: kubetest.NewNet(1), t: t}
	nodes := []string{"node-1", "node-2", "node-3"}
	c.run(actors.Manager, actors.Config{})
	c.run(actors.Scheduler, actors.Config{Nodes: nodes})
	for _, node := range nodes {
		c.run(actors.Kubelet, actors.Config{Nodes: []string{node}})
	}
	return c
}

func (c *cluster) do(r kubeapi.Request) *kubeapi.Response {
	c.t.Helper()
	r.Namespace = "default"
	a := c.Do(r)
	for ; a.Code == 429; a = c.Do(r) { // a cache is being filled
		c.Advance(c.Now + sim.Second)
	}
	if a.Code >= 300 {
		c.t.Fatal(a.Status.Message)
	}
	return a
}

func deployment(replicas int, image string) string {
	return fmt.Sprintf(`{"metadata":{"name":"web"},"spec":{"replicas":%d,"selector":{"matchLabels":{"app":"web"}},
		"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"name":"main","image":%q}]}}}}`, replicas, image)
}

func (c *cluster) apply(verb kubeapi.Verb, replicas int, image string) {
	c.t.Helper()
	name := "web"
	if verb == kubeapi.Create {
		name = ""
	}
	c.do(kubeapi.Request{Verb: verb, Resource: kubeapi.Deployments, Name: name, Body: deployment(replicas, image)})
}

func (c *cluster) items(r kubeapi.Resource) []*kubeapi.Object {
	c.t.Helper()
	return c.do(kubeapi.Request{Verb: kubeapi.List, Resource: r}).List.Items
}

// pods counts the pods of each phase and image.
func (c *cluster) pods() string {
	c.t.Helper()
	counts := map[string]int{}
	for _, o := range c.items(kubeapi.Pods) {
		phase := o.Phase
		if o.Deleting {
			phase = "Terminating"
		}
		counts[phase+" "+o.JSON().Get("spec", "containers").List[0].Get("image").Text]++
	}
	return strings.TrimSuffix(strings.TrimPrefix(fmt.Sprint(counts), "map["), "]")
}

func (c *cluster) status(names ...string) string {
	c.t.Helper()
	s := c.do(kubeapi.Request{Verb: kubeapi.Get, Resource: kubeapi.Deployments, Name: "web"}).Object.JSON().Get("status")
	var list []json.Value
	for _, name := range names {
		list = append(list, s.Get(name))
	}
	return json.Array(list...).Compact()
}

func (c *cluster) want(what, got, want string) {
	c.t.Helper()
	if got != want {
		c.t.Errorf("at %v, %s: %s, want %s", c.Now, what, got, want)
	}
}

// TestDeployment: pods come, are spread over the nodes, run, are replaced, scaled, and go with their Deployment.
func TestDeployment(t *testing.T) {
	c := all(t)
	c.Advance(sim.Second)
	c.apply(kubeapi.Create, 6, "shop:1")
	c.Advance(sim.Minute)
	c.want("pods", c.pods(), "Running shop:1:6")
	c.want("status", c.status("replicas", "readyReplicas", "updatedReplicas", "unavailableReplicas"), "[6,6,6,null]")
	nodes := map[string]int{}
	for _, o := range c.items(kubeapi.Pods) {
		nodes[o.Node]++
	}
	c.want("nodes", fmt.Sprint(nodes), "map[node-1:2 node-2:2 node-3:2]")

	c.apply(kubeapi.Update, 6, "shop:2")
	for c.Now < 2*sim.Minute { // never more than one in four too many or missing
		c.Advance(c.Now + 100*sim.Millisecond)
		running, live := 0, 0
		for _, o := range c.items(kubeapi.Pods) {
			if !o.Deleting {
				live++
				running += int(rng.Bit(o.Ready))
			}
		}
		if running < 5 || live > 8 {
			t.Fatalf("at %v %d pods run of %d", c.Now, running, live)
		}
	}
	c.want("pods", c.pods(), "Running shop:2:6")
	c.want("replica sets", fmt.Sprint(len(c.items(kubeapi.ReplicaSets))), "2")

	c.apply(kubeapi.Update, 3, "shop:2")
	c.Advance(3 * sim.Minute)
	c.want("pods", c.pods(), "Running shop:2:3")

	c.do(kubeapi.Request{Verb: kubeapi.Delete, Resource: kubeapi.Deployments, Name: "web"})
	c.Advance(4 * sim.Minute)
	c.want("pods", c.pods(), "")
	c.want("replica sets", fmt.Sprint(len(c.items(kubeapi.ReplicaSets))), "0")
}

// TestRecreate: with this strategy no new pod comes before the last old one has gone.
func TestRecreate(t *testing.T) {
	c := all(t)
	c.Advance(sim.Second)
	c.apply(kubeapi.Create, 3, "shop:1")
	c.do(kubeapi.Request{Verb: kubeapi.Patch, Resource: kubeapi.Deployments, Name: "web",
		Body: `{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}`})
	c.Advance(30 * sim.Second)
	c.do(kubeapi.Request{Verb: kubeapi.Patch, Resource: kubeapi.Deployments, Name: "web",
		Body: `{"spec":{"template":{"spec":{"containers":[{"name":"main","image":"shop:2"}]}}}}`})
	for c.Now < sim.Minute {
		c.Advance(c.Now + 50*sim.Millisecond)
		if pods := c.pods(); strings.Contains(pods, "shop:1") && strings.Contains(pods, "shop:2") {
			t.Fatalf("at %v: %s", c.Now, pods)
		}
	}
	c.want("pods", c.pods(), "Running shop:2:3")
}

// TestBatches: a ReplicaSet's pods are created in batches of 1, 2, 4 …, and each once, however often its controller
// looks at it meanwhile.
func TestBatches(t *testing.T) {
	c := all(t)
	c.Advance(sim.Second)
	c.Requests = nil
	c.apply(kubeapi.Create, 20, "shop:1")
	c.Advance(sim.Minute)
	var sizes []int
	last := sim.Time(0)
	for _, r := range c.Requests {
		if r.Verb != kubeapi.Create || r.Resource != kubeapi.Pods || r.Sub != "" {
			continue
		}
		if r.At != last {
			sizes, last = append(sizes, 0), r.At
		}
		sizes[len(sizes)-1]++
	}
	c.want("batches", fmt.Sprint(sizes), "[1 2 4 8 5]")
	c.want("pods", c.pods(), "Running shop:1:20")
}

// TestBehind: informers that are behind make no pod twice.
func TestBehind(t *testing.T) {
	c := all(t)
	c.Lag = func(*kubeapi.Frame) sim.Time { return 700 * sim.Millisecond }
	c.Advance(3 * sim.Second)
	c.apply(kubeapi.Create, 10, "shop:1")
	for c.Now < sim.Minute {
		c.Advance(c.Now + 50*sim.Millisecond)
		if n := len(c.items(kubeapi.Pods)); n > 10 {
			t.Fatalf("at %v there are %d pods", c.Now, n)
		}
	}
	c.want("pods", c.pods(), "Running shop:1:10")
}

// TestUnknownOwner: a pod whose owner an informer has not seen yet stays.
func TestUnknownOwner(t *testing.T) {
	c := all(t)
	c.Advance(sim.Second)
	c.Lag = func(f *kubeapi.Frame) sim.Time {
		if o := f.Events[0].Object; o != nil && o.Resource == kubeapi.ReplicaSets {
			return 5 * sim.Second
		}
		return 0
	}
	spec := `{"containers":[{"name":"main","image":"shop:1"}]}`
	rs := c.do(kubeapi.Request{Verb: kubeapi.Create, Resource: kubeapi.ReplicaSets, Body: `{"metadata":{"name":"web"},
		"spec":{"replicas":1,"selector":{"matchLabels":{"app":"web"}},"template":{"metadata":{"labels":{"app":"web"}},
		"spec":` + spec + `}}}`}).Object
	pod := c.do(kubeapi.Request{Verb: kubeapi.Create, Resource: kubeapi.Pods, Body: `{"metadata":{"name":"web-1",
		"labels":{"app":"web"},"ownerReferences":[{"apiVersion":"apps/v1","kind":"ReplicaSet","name":"web","uid":"` + rs.UID +
		`","controller":true}]},"spec":` + spec + `}`}).Object
	c.Advance(sim.Minute)
	if list := c.items(kubeapi.Pods); len(list) != 1 || list[0].UID != pod.UID {
		t.Errorf("%s: the pod is another", c.pods())
	}
}

// TestClaims: a pod that loses its label is let go and replaced, and taken back when it has it again; then one of those
// that are too many goes.
func TestClaims(t *testing.T) {
	c := all(t)
	c.Advance(sim.Second)
	c.apply(kubeapi.Create, 2, "shop:1")
	c.Advance(30 * sim.Second)
	name := c.items(kubeapi.Pods)[0].Name
	label := func(value string) {
		c.do(kubeapi.Request{Verb: kubeapi.Patch, Resource: kubeapi.Pods, Name: name,
			Body: `{"metadata":{"labels":{"app":"` + value + `"}}}`})
	}
	label("debug")
	c.Advance(sim.Minute)
	c.want("pods beside one that was let go", c.pods(), "Running shop:1:3")
	label("web")
	c.Advance(2 * sim.Minute)
	c.want("pods", c.pods(), "Running shop:1:2")
}

// TestPropagation: a Deployment goes alone, or last.
func TestPropagation(t *testing.T) {
	c := all(t)
	c.Advance(sim.Second)
	remove := func(propagation string) {
		c.do(kubeapi.Request{Verb: kubeapi.Delete, Resource: kubeapi.Deployments, Name: "web",
			Deletion: kubeapi.Deletion{Propagation: propagation}})
	}
	c.apply(kubeapi.Create, 2, "shop:1")
	c.Advance(30 * sim.Second)
	remove("Orphan")
	c.Advance(sim.Minute)
	c.want("pods without their deployment", c.pods()+fmt.Sprint(len(c.items(kubeapi.Deployments))), "Running shop:1:20")

	c.apply(kubeapi.Create, 2, "shop:1") // it takes the replica set that is there
	c.Advance(90 * sim.Second)
	c.want("pods", c.pods()+fmt.Sprint(len(c.items(kubeapi.ReplicaSets))), "Running shop:1:21")
	remove("Foreground")
	for n := 1; n > 0; n = len(c.items(kubeapi.Deployments)) {
		if c.Advance(c.Now + 100*sim.Millisecond); c.Now > 2*sim.Minute {
			t.Fatal("the deployment does not go")
		}
	}
	c.want("what is left when the deployment is gone", c.pods()+fmt.Sprint(len(c.items(kubeapi.ReplicaSets))), "0")
}

// TestServerAway: what was begun goes on when the API server is back.
func TestServerAway(t *testing.T) {
	c := all(t)
	c.Advance(sim.Second)
	c.apply(kubeapi.Create, 30, "shop:1")
	c.Advance(1015 * sim.Millisecond)
	c.Crash()
	c.Advance(20 * sim.Second)
	if n := len(c.items(kubeapi.Pods)); n == 0 || n == 30 {
		t.Fatalf("the API server went when there were %d pods", n)
	}
	c.Return()
	c.Advance(3 * sim.Minute)
	c.want("pods", c.pods(), "Running shop:1:30")
}

// TestTwoManagers: one of two works, and the other when the first is gone.
func TestTwoManagers(t *testing.T) {
	c := &cluster{Net: kubetest.NewNet(1), t: t}
	first := c.run(actors.Manager, actors.Config{Identity: "c1"})
	c.Advance(sim.Second)
	second := c.run(actors.Manager, actors.Config{Identity: "c2"})
	c.Advance(30 * sim.Second)
	if !first.Works() || second.Works() {
		t.Fatal("the one that came first does not lead")
	}
	c.Kill(1)
	c.apply(kubeapi.Create, 2, "shop:1")
	c.Advance(40 * sim.Second)
	c.want("pods while nobody leads", c.pods(), "")
	c.Advance(60 * sim.Second)
	c.want("pods", c.pods(), "Pending shop:1:2")
	c.Crash()
	c.Advance(80 * sim.Second)
	if second.Works() || second.Restarts() == 0 {
		t.Error("a leader that cannot renew its lease goes on")
	}
}

// TestClone: a copy goes its own way.
func TestClone(t *testing.T) {
	c := all(t)
	c.Advance(sim.Second)
	c.apply(kubeapi.Create, 20, "shop:1")
	for c.Now < 5*sim.Second {
		var copies []*actors.Actor
		var digests []uint64
		for _, p := range c.list {
			copies, digests = append(copies, p.Clone()), append(digests, p.Fold(0))
		}
		c.Advance(c.Now + 20*sim.Millisecond)
		for i, a := range copies {
			if a.Fold(0) != digests[i] {
				t.Fatalf("at %v the %v has changed its copy", c.Now, a.Kind())
			}
		}
	}
}
