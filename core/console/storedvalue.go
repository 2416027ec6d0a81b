package console

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// The simulator stores Kubernetes objects other than Secrets as JSON. A command that outputs such a value gets a note,
// once, even if the output goes into a pipe.

// explainedMost is how many of the newest commands with that note are remembered.
const explainedMost = 64

// explainValues prints the note for what a process is about to print, if one is due.
func (t turn) explainValues(p *Printed) {
	if len(t.servers) == 0 {
		return
	}
	objects := false
	p.values(func(key, value string) {
		if !strings.HasPrefix(value, "{") {
			return
		}
		objects = objects || slices.ContainsFunc(kubeapi.AllResources(), func(r kubeapi.Resource) bool {
			return r < kubeapi.CustomResourceDefinitions && strings.HasPrefix(key, r.Prefix()) // the others are JSON
		})
	})
	if !objects {
		return
	}
	by := t.jobOf(p.ID)
	if slices.Contains(t.explained, by.id) {
		return
	}
	t.explained = append(slices.Clone(t.explained[max(len(t.explained)-explainedMost, 0):]), by.id)
	note := msg.New("The simulator stores Kubernetes objects as JSON. In real etcd they are binary protobuf")
	t.printShell(by, shellText{notes: []msg.Text{note}}, false)
}

// values visits the keys and values in what has been received.
func (p *Printed) values(visit func(key, value string)) {
	if p.Operation != nil && p.Operation.Response != nil {
		visitReply(p.Operation.Response.Reply, visit)
	}
	if p.event != nil && p.event.Message != nil {
		for _, change := range p.event.Message.Events {
			visit(change.KV.Key, change.KV.Value)
		}
		for _, kv := range p.event.Message.Prev {
			visit(kv.Key, kv.Value)
		}
	}
}

func visitReply(r api.Reply, visit func(key, value string)) {
	switch body := r.Body.(type) {
	case api.RangeReply:
		for _, kv := range body.KVs {
			visit(kv.Key, kv.Value)
		}
	case api.DeleteReply:
		for _, kv := range body.Prev {
			visit(kv.Key, kv.Value)
		}
	case api.PutReply:
		if body.Prev != nil {
			visit(body.Prev.Key, body.Prev.Value)
		}
	case api.TxnReply:
		for _, part := range body.Replies {
			visitReply(part, visit)
		}
	}
}
