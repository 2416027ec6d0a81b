package kube

import (
	"strconv"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/kube/strategy"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
)

// A dry run validates and defaults like any write and reads the object from etcd, but sends no transaction.

func (c *call) dry() bool { return c.req.DryRun != "" }

// checkWriteOptions validates the options of a create, update, patch or delete.
func checkWriteOptions(r *kubeapi.Request) *kubeapi.Status {
	var causes []string
	switch r.Propagation {
	case "", "Foreground", "Background", "Orphan":
	default:
		causes = append(causes, "propagationPolicy: Unsupported value: "+strconv.Quote(r.Propagation)+
			`: supported values: "Foreground", "Background", "Orphan", "nil"`)
	}
	if r.DryRun != "" && r.DryRun != kubeapi.DryRunAll {
		causes = append(causes, "dryRun: Unsupported value: ["+strconv.Quote(r.DryRun)+`]: supported values: "All"`)
	}
	if len(causes) == 0 || r.Verb < kubeapi.Create {
		return nil
	}
	kind := [...]string{"Create", "Update", "Patch", "Delete"}[r.Verb-kubeapi.Create]
	return strategy.Invalid(kubeapi.NoResource, kind+"Options.meta.k8s.io", "", causes...)
}

// dryCreated answers a dry create once etcd has said whether the object exists.
func (s *Server) dryCreated(c *call, a *Answer, out *Output) {
	switch existing, status := c.read(a); {
	case status != nil:
		s.refuse(c, status, out)
	case existing != nil:
		s.clash(c, a, out)
	default:
		s.respond(c, kubeapi.Response{Code: 201, Object: c.write.next}, out)
	}
}

// commit sends the transaction of an update or a deletion. A dry run continues as if it had succeeded, and the object
// keeps its version.
func (s *Server) commit(now sim.Time, c *call, txn api.Txn, out *Output) {
	if !c.dry() {
		s.transact(now, c, stepWritten, txn, out)
		return
	}
	reply := api.Reply{Header: api.Header{Revision: txn.Compare[0].Number}, Body: api.TxnReply{Succeeded: true}}
	s.written(now, c, &Answer{Reply: reply}, out)
}
