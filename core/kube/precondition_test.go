package kube_test

import (
	"strconv"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/testkit/kubetest"
)

// A delete checks its preconditions when it reads the object, and must check them again if another client has changed
// the object before the transaction that removes it.
func TestDeleteRechecksItsPreconditions(t *testing.T) {
	const configMap = `{"metadata":{"name":"web"}}`
	const pod = `{"metadata":{"name":"web"},"spec":{"containers":[{"name":"c","image":"i"}]}}` // marked, then removed
	for _, c := range []struct {
		name         string
		resource     kubeapi.Resource
		body         string
		precondition string
		want         int
	}{
		{"no precondition", kubeapi.ConfigMaps, configMap, "", 200},
		{"resourceVersion", kubeapi.ConfigMaps, configMap, "ResourceVersion", 409},
		{"UID", kubeapi.ConfigMaps, configMap, "UID", 409},
		{"pod without a precondition", kubeapi.Pods, pod, "", 200},
		{"pod with a resourceVersion", kubeapi.Pods, pod, "ResourceVersion", 409},
	} {
		t.Run(c.name, func(t *testing.T) {
			cluster := kubetest.New(1)
			cluster.Start()
			cluster.Advance(sim.Second)
			r := kubeapi.Request{Verb: kubeapi.Create, Resource: c.resource, Body: c.body}
			r.Namespace = "default"
			created := cluster.Do(r).Object
			raced := false
			cluster.BeforeCall = func(call api.Call) {
				txn, _ := call.(api.Txn)
				if len(txn.Success) == 0 || raced {
					return
				}
				_, raced = txn.Success[0].(api.DeleteRange)
				if raced {
					stored, _, _ := cluster.Store.Get(created.Key(), 0)
					if c.precondition == "UID" {
						stored.Value = strings.Replace(stored.Value, created.UID, "another", 1)
					}
					cluster.Put(created.Key(), stored.Value)
				}
			}
			r.Verb, r.Name, r.Body = kubeapi.Delete, "web", ""
			switch c.precondition {
			case "UID":
				r.UID = created.UID
			case "ResourceVersion":
				r.Preconditions.ResourceVersion = strconv.FormatInt(created.Version, 10)
			}
			got := cluster.Do(r)
			r.Verb, r.Preconditions = kubeapi.Get, kubeapi.Preconditions{}
			if exists := cluster.Do(r).Code == 200; !raced || got.Code != c.want || exists != (c.want == 409) {
				t.Fatalf("status %d, want %d; raced: %v; the object exists: %v", got.Code, c.want, raced, exists)
			}
			if c.want == 409 && !strings.Contains(got.Status.Message, "Precondition failed: "+c.precondition) {
				t.Errorf("the message is %q", got.Status.Message)
			}
		})
	}
}
