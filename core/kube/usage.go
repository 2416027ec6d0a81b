package kube

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/rng"
)

// The metrics that show what fills etcd. A request for /metrics reads them in three steps: the size of the database,
// the CustomResourceDefinitions, and the number of keys of each type. A real API server counts once a minute instead,
// which would add requests to every run. If a step fails, the last values are reported.

// usage is what the server last learned about the contents of etcd. Its list is replaced, never changed.
type usage struct {
	size   int64
	counts []objectCount
}

type objectCount struct {
	of      kubeapi.Type
	objects int64
}

// measure does the next step of a request for /metrics, with the answer to the previous one.
func (s *Server) measure(c *call, a *Answer, out *Output) {
	switch body := a.Reply.Body.(type) {
	case api.StatusReply:
		s.usage.size = body.DBSize
		s.call(c, stepMeasured, rangePrefix(kubeapi.CustomResourceDefinitions.Prefix(), false), out)
		return
	case api.RangeReply:
		for _, r := range kubeapi.AllResources() {
			c.counts = append(c.counts, objectCount{of: r.Type()})
		}
		for i := range body.KVs {
			if crd, wrong := decode(kubeapi.CustomResourceDefinitions.Type(), &body.KVs[i]); wrong == "" {
				c.counts = append(c.counts, objectCount{of: kubeapi.DefinitionOf(crd).Type()})
			}
		}
	case api.TxnReply:
		c.counts = slices.Clone(c.counts) // a clone of the server shares the list
		for _, reply := range body.Replies {
			keys, _ := reply.Body.(api.RangeReply)
			c.counts[c.counted].objects = keys.Count
			c.counted++
		}
	}
	if a.Err == "" && c.counted < len(c.counts) {
		var txn api.Txn
		for _, n := range c.counts[c.counted:min(c.counted+txnOpsMost, len(c.counts))] {
			txn.Success = append(txn.Success, rangePrefix(n.of.Prefix(), true))
		}
		s.call(c, stepMeasured, txn, out)
		return
	}
	if a.Err == "" {
		s.usage.counts = c.counts
	}
	s.respond(c, plainText(s.Exposition("")), out)
}

func rangePrefix(prefix string, countOnly bool) api.Range {
	return api.Range{Key: prefix, End: mvcc.PrefixEnd(prefix), RangeOptions: mvcc.RangeOptions{CountOnly: countOnly}}
}

const (
	storageObjects  = "apiserver_storage_objects"
	resourceObjects = "apiserver_resource_objects"
)

func (u *usage) metrics() (list []Metric) {
	if u.size != 0 {
		list = append(list, Metric{"apiserver_storage_size_bytes", `storage_cluster_id="etcd-0"`, u.size})
	}
	for _, n := range u.counts {
		list = append(list, Metric{storageObjects, `resource="` + n.of.String() + `"`, n.objects})
		if n.of.Resource.OnDemand() { // the other resources report the size of their cache
			list = append(list, Metric{resourceObjects, `resource="` + n.of.Names().Plural + `"`, n.objects})
		}
	}
	return list
}

func (u *usage) fold(h uint64) uint64 {
	if u.size != 0 {
		h = rng.Mix(h, uint64(u.size))
	}
	for _, n := range u.counts {
		h = rng.Mix(h, uint64(n.objects))
	}
	return h
}
