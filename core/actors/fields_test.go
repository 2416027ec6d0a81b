package actors_test

import (
	"strconv"
	"testing"

	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Fields of a manifest that change what the controllers, the scheduler and the kubelets do.

func (c *cluster) patch(patch string) {
	c.t.Helper()
	c.do(kubeapi.Request{Verb: kubeapi.Patch, Resource: kubeapi.Deployments, Name: "web", Body: patch})
}

func (c *cluster) pass(seconds sim.Time) { c.Advance(c.Now + seconds*sim.Second) }

// running returns a cluster with a Deployment whose two pods run.
func running(t *testing.T) *cluster {
	c := all(t)
	c.pass(1)
	c.apply(kubeapi.Create, 2, "shop:1")
	c.pass(10)
	return c
}

func image(name string) string {
	return `"template":{"spec":{"containers":[{"name":"main","image":"` + name + `"}]}}`
}

func TestPausedDeploymentScalesButDoesNotRollOut(t *testing.T) {
	c := running(t)
	c.patch(`{"spec":{"paused":true,"replicas":3,` + image("shop:2") + `}}`)
	c.pass(30)
	c.want("paused", c.pods(), "Running shop:1:3")
	c.patch(`{"spec":{"paused":null}}`)
	c.pass(30)
	c.want("resumed", c.pods(), "Running shop:2:3")
}

func TestMinReadySeconds(t *testing.T) {
	c := running(t)
	c.patch(`{"spec":{"minReadySeconds":60,"replicas":3}}`)
	c.pass(55)
	c.want("the first pods have been ready for a minute", c.status("readyReplicas", "availableReplicas"), "[3,2]")
	c.pass(15)
	c.want("all have", c.status("readyReplicas", "availableReplicas"), "[3,3]")
}

func TestRevisionHistoryLimit(t *testing.T) {
	c := running(t)
	for _, name := range []string{"shop:2", "shop:3"} {
		c.patch(`{"spec":{"revisionHistoryLimit":1,` + image(name) + `}}`)
		c.pass(30)
	}
	revisions := 0
	for _, set := range c.items(kubeapi.ReplicaSets) {
		n, err := strconv.Atoi(set.JSON().Get("metadata", "annotations", "deployment.kubernetes.io/revision").Text)
		if err != nil {
			t.Fatal(err)
		}
		revisions |= 1 << n
	}
	c.want("revisions as bits", strconv.FormatInt(int64(revisions), 2), "1100")
}

func TestPodFields(t *testing.T) {
	c := all(t)
	c.pass(1)
	const main = `"containers":[{"name":"main","image":"shop:1"}]`
	for _, pod := range [][2]string{
		{"elsewhere", `"schedulerName":"other",` + main},
		{"nowhere", `"nodeSelector":{"disk":"ssd"},` + main},
		{"placed", `"nodeSelector":{"kubernetes.io/hostname":"node-3"},"hostNetwork":true,` + main},
		{"probed", `"nodeName":"node-2","containers":[{"name":"main","image":"shop:1",` +
			`"readinessProbe":{"tcpSocket":{"port":80},"initialDelaySeconds":20}}]`},
	} {
		c.do(kubeapi.Request{Verb: kubeapi.Create, Resource: kubeapi.Pods,
			Body: `{"metadata":{"name":"` + pod[0] + `"},"spec":{` + pod[1] + `}}`})
	}
	states := func() (s string) {
		for _, pod := range c.items(kubeapi.Pods) {
			s += pod.Name + ":" + pod.Node + ":" + pod.Phase + ":" + strconv.FormatBool(pod.Ready) + " "
		}
		return s
	}
	const others = "elsewhere::Pending:false nowhere::Pending:false placed:node-3:Running:true "
	c.pass(10)
	c.want("before the probe", states(), others+"probed:node-2:Running:false ")
	c.pass(15)
	c.want("after the probe", states(), others+"probed:node-2:Running:true ")
	pods := c.items(kubeapi.Pods)
	c.want("reason", pods[1].JSON().Get("status", "conditions").List[0].Get("reason").Text, "Unschedulable")
	status := pods[2].JSON().Get("status")
	c.want("address on the host's network", status.Get("podIP").Text, status.Get("hostIP").Text)
}
