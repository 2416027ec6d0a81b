package etcd

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/compact"
	"github.com/etcdscope/etcdscope/core/rng"
)

// server is what answers requests: those that wait for their entry, for a round of ReadIndex or for somebody else, and
// what the member proposes of its own accord.
type server struct {
	requests  requests
	reads     reads
	handlers  handlers
	leases    leaseWork
	physicals []physical // clients that wait for the end of a compaction
	compactor compact.Compactor
	publish   publication
	checker   checker
	early     []input // requests and streams whose token is newer than the last applied entry

	removesItself bool // it has proposed its own removal for a client
}

func (s *server) clone() server {
	c := *s
	c.requests, c.reads = s.requests.clone(), s.reads.clone()
	c.handlers.list, c.leases.revoking.queue = slices.Clone(s.handlers.list), slices.Clone(s.leases.revoking.queue)
	c.physicals, c.compactor = slices.Clone(s.physicals), s.compactor.Clone()
	c.publish, c.checker = s.publish.clone(), s.checker.clone()
	c.early = slices.Clone(s.early)
	return c
}

func (s *server) fold(h uint64) uint64 {
	h = rng.Optional(h, 0, uint64(len(s.early)))
	h = rng.Optional(h, 1, rng.Bit(s.removesItself))
	return rng.Fold(s.requests.fold(h),
		uint64(s.reads.stage), s.reads.rounds, uint64(len(s.reads.waiting)), uint64(len(s.reads.asked)),
		uint64(len(s.handlers.list)), uint64(s.handlers.at), uint64(s.leases.scanAt), uint64(len(s.physicals)),
		s.compactor.Hash(), uint64(s.publish.asked), uint64(len(s.publish.backlog)), uint64(s.checker.checked))
}

// unanswered returns the requests that clients wait for, wherever the member keeps them.
func (s *server) unanswered(t *turn) (list []*Request) {
	for _, w := range s.requests.waits {
		list = append(list, w.req)
	}
	for _, a := range slices.Concat(s.reads.asked, s.reads.waiting) {
		list = append(list, a.req)
	}
	for _, h := range s.handlers.list {
		if h.req != nil {
			list = append(list, h.req)
		}
	}
	for _, e := range s.requests.proposals {
		if e.asker != nil {
			list = append(list, e.asker)
		}
		if e.renew != nil {
			list = append(list, e.renew)
		}
	}
	if t.applier.defrag.req != nil {
		list = append(list, t.applier.defrag.req)
	}
	if t.applier.job.req != nil {
		list = append(list, t.applier.job.req)
	}
	for _, in := range slices.Concat(s.publish.backlog, t.applier.defrag.waiting, s.early) {
		if in.req != nil {
			list = append(list, in.req)
		}
	}
	return list
}
