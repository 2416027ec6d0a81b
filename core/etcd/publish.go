package etcd

import (
	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/etcdlog"
)

// Becoming known. After each start a member proposes its own name and address, and listens to clients only when it has
// applied that entry (etcdserver/server.go, publishV3; embed/serve.go). So a member that starts where there is no
// quorum answers nothing at all, while one that merely lost the quorum still serves what it has.

// publication is a member's proposal of its own name.
type publication struct {
	req     *Request // under way; nil: the member is known and serves
	retryAt sim.Time
	asked   uint32
	backlog []input // clients' requests that wait for it
}

func (p *publication) clone() publication {
	c := *p
	c.backlog = append([]input(nil), p.backlog...)
	return c
}

// proposePublish proposes the member's name; while there is no leader the proposal waits for one.
func (s *server) proposePublish(t *turn) {
	p := &s.publish
	if p.req != nil {
		t.logPublish(etcdlog.PublishFailed)
		s.requests.calls.failedProposals++
		s.requests.forget(p.req)
	}
	p.asked++
	site := t.self.cfg.Sites.Of(t.self.host)
	p.req = &Request{ID: t.self.ownID(p.asked), Call: api.Publish{
		Member: api.Member(t.self.id), Name: site.Name, ClientURL: site.ClientURLs,
	}}
	p.retryAt = t.now + t.self.cfg.RequestTimeout()
	s.propose(t, p.req)
}

// serving reports whether the process listens to clients.
func (p *publication) serving() bool { return p.req == nil }

// OwnID reports whether a request's id is one of a member's own proposals.
func OwnID(id uint64) bool { return id&ownBit != 0 }

const ownBit = 1 << 63

// retryPublish proposes it again when nothing came of it.
func (s *server) retryPublish(t *turn) {
	if p := &s.publish; p.req != nil && t.now >= p.retryAt {
		s.proposePublish(t)
	}
}

// applyPublish records a member's name. If it is the member's own, the member begins to serve clients.
func (p *process) applyPublish(t *turn, id uint64, c api.Publish) {
	known := *p.applier.cluster.newest(raft.ID(c.Member))
	if known.number != raft.ID(c.Member) {
		return // it was removed
	}
	known.name, known.clientURL = c.Name, c.ClientURL
	*p.applier.cluster.edit(known.number) = known
	held, own := p.server.publish.end(id)
	if !own {
		return
	}
	t.logPublish(etcdlog.Published)
	t.out.event(Event{Kind: Ready, Rule: rule.ServesAfterPublish, Count: len(held)})
	for i := 0; i < len(held) && !p.ended; i++ {
		p.take(t, &held[i])
	}
}

// end ends the publication if a proposal with this number was its own, and returns the requests that waited.
func (p *publication) end(id uint64) (held []input, own bool) {
	if p.serving() || p.req.ID != id {
		return nil, false
	}
	held = p.backlog
	p.req, p.backlog = nil, nil
	return held, true
}
