package kubernetes

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/sim"
)

// chain is the writes that lead from a command to its first scheduled pod, and the leader's fsyncs during that time.
type chain struct {
	links  []link
	fsyncs []fsync
}

// link is a component's first write to one kind of object.
type link struct {
	*kubeapi.Request
	sent, answered sim.Time // answered is 0 while it waits
	failed         bool
	key            string
	call           uint64     // the API server's request to etcd
	entry          raft.Index // 0 until it is applied
}

type fsync struct {
	from, to    sim.Time // to is 0 on a stalled disk
	first, last raft.Index
}

const fsyncsMost = 100

// read takes the journal's records in order, beginning with kubectl's request.
func (c *chain) read(r *journal.Record) {
	if r.Kind == journal.Sent {
		if p, is := r.Packet.Payload.(*kubeapi.Request); is && c.continuesWith(p) {
			c.links = append(c.links, link{Request: p, sent: r.At})
		}
	} else if e := &r.Member; r.Kind == journal.AtMember && e.Kind == etcd.SyncStarted &&
		e.Rule == rule.LeaderSendsWhileItSyncs && len(c.fsyncs) < fsyncsMost {
		c.fsyncs = append(c.fsyncs, fsync{r.At, e.Until, e.Index, e.Last})
	}
	for i := range c.links {
		if c.links[i].answered == 0 {
			c.links[i].read(r)
		}
	}
}

func (c *chain) continuesWith(p *kubeapi.Request) bool {
	if len(c.links) == 0 {
		return true
	}
	if p.Verb < kubeapi.Create || p.Sub == "status" || p.Resource != kubeapi.Pods && p.Resource != kubeapi.ReplicaSets {
		return false
	}
	sender := senderOf(p)
	created := func(l link) bool { return l.Resource == kubeapi.Pods && strings.HasSuffix(l.key, "/"+p.Name) }
	return c.links[0].entry != 0 && (sender == Manager || sender == Scheduler && slices.ContainsFunc(c.links, created)) &&
		!slices.ContainsFunc(c.links[1:], func(l link) bool {
			return l.Resource == p.Resource && senderOf(l.Request) == sender
		})
}

func (l *link) read(r *journal.Record) {
	if r.Kind == journal.AtMember && r.Member.Kind == etcd.Applied && l.call != 0 && r.Member.Request == l.call {
		l.entry = r.Member.Index
	}
	if r.Kind != journal.Sent {
		return
	}
	if p, is := r.Packet.Payload.(*kubeapi.Response); is && p.ID == l.ID {
		l.answered, l.failed = r.At, p.Code == 0 || p.Code >= 400
	} else if request := r.Packet.Request(); request != nil && r.Packet.From.IsServer() {
		if key := writtenKey(request.Call); strings.HasPrefix(key, l.Type().Prefix()) &&
			strings.HasSuffix(key, l.Name) && (l.key == "" || l.key == key && l.entry != 0) {
			l.key, l.call, l.entry = key, request.ID, 0 // After a conflict, the API server writes the key again.
		}
	}
}
