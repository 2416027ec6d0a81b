package actors

import (
	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Parts of objects that controllers write.

// whole returns a number; 0 if there is none.
func whole(v json.Value) int {
	n, _ := v.Number()
	return int(n)
}

// reference is how an object names the controller that it belongs to.
func reference(owner *kubeapi.Object) string {
	r := owner.Resource
	return json.Fill(`{"apiVersion":$,"kind":$,"name":$,"uid":$,"controller":true,"blockOwnerDeletion":true}`,
		r.APIVersion(), r.Names().Kind, owner.Name, owner.UID)
}

// count is a field of a status.
type count struct {
	name  string
	n     int
	shown bool // also if it is 0
}

// counted returns a status with counts.
func counted(status json.Value, list ...count) json.Value {
	for _, c := range list {
		if c.n == 0 && !c.shown {
			status = status.Without(c.name)
		} else {
			status = status.With(json.Int(int64(c.n)), c.name)
		}
	}
	return status
}

// condition returns a list of conditions with one in it. Its time is kept if it is as it was.
func condition(list []json.Value, now sim.Time, kind, status, reason, message string) []json.Value {
	stamp := kubeapi.Timestamp(now)
	c := json.Filled(`{"type":$,"status":$,"reason":$,"message":$,"lastUpdateTime":$,"lastTransitionTime":$}`, kind, status,
		reason, message, stamp, stamp)
	out := make([]json.Value, 0, len(list)+1)
	for _, old := range list {
		if old.Get("type").Text != kind {
			out = append(out, old)
			continue
		}
		if old.Get("status").Text == status {
			c = c.With(old.Get("lastTransitionTime"), "lastTransitionTime")
			if old.Get("reason").Text == reason {
				c = c.With(old.Get("lastUpdateTime"), "lastUpdateTime")
			}
		}
	}
	return append(out, c)
}

// writeStatus is the request that stores a status, if it is another than the object has.
func writeStatus(o *kubeapi.Object, v, status json.Value) *kubeapi.Request {
	if status.Equal(v.Get("status")) {
		return nil
	}
	r := update(o, v.With(status, "status"))
	r.Sub = "status"
	return &r
}

func update(o *kubeapi.Object, v json.Value) kubeapi.Request {
	return kubeapi.Request{Verb: kubeapi.Update, Resource: o.Resource, Namespace: o.Namespace, Name: o.Name,
		Custom: o.Custom, Body: v.Compact()}
}
