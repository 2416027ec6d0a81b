package etcd

import (
	"github.com/etcdscope/etcdscope/core/api"
)

// The limits of a member, as etcd has them by default (embed/config.go, storage/quota.go,
// etcdserver/v3_server.go).
const (
	maxRequestBytes = 3 << 19 // 1.5 MiB: --max-request-bytes
	maxTxnOps       = 128     // --max-txn-ops
	DefaultQuota    = 2 << 30 // --quota-backend-bytes
	maxApplyGap     = 5_000   // entries handed out to be applied and not applied yet, beyond which nothing is taken
)

// DefaultMaxRequestBytes is the default of --max-request-bytes.
const DefaultMaxRequestBytes = maxRequestBytes

// serve carries out a client's request, or refuses it.
func (p *process) serve(t *turn, req *Request, links *Links) {
	p.server.requests.calls.countStart(rpcOf(req.Call))
	limit := t.self.cfg.maxRequestBytes() + grpcOverhead
	if size, over := api.Exceeds(req.Call, limit); over {
		p.server.requests.reject(t, req, api.ReceiveError(size, limit))
		return
	}
	if p.loop.isLearner(t.self.id) && (!api.ServedByLearner(req.Call) || isStream(req.Call)) {
		p.server.requests.reject(t, req, api.ErrForLearner)
		return
	}
	if p.lacksLeaderFor(req) {
		p.server.rejectLeaderless(t, req)
		return
	}
	p.handle(t, req, links)
}

// servePeer serves what another member has passed on: it comes over the members' own connection, which is open from the
// start and knows no learners (etcdhttp/peer.go).
func (p *process) servePeer(t *turn, req *Request, links *Links) {
	if isPromote(req.Call) {
		p.dispatch(t, req, links)
	} else {
		p.server.serveLease(t, req)
	}
	p.round(t)
}

// handle carries a request out, or lets it wait until the database is no longer locked.
func (p *process) handle(t *turn, req *Request, links *Links) {
	if p.dispatch(t, req, links) {
		p.round(t)
	}
}

// dispatch is handle without the round of Raft. It reports whether work on the request has begun.
func (p *process) dispatch(t *turn, req *Request, links *Links) bool {
	if p.applier.isEarly(req.Credentials) && !logsIn(req.Call) {
		in := input{kind: inRequest, req: req, links: links}
		p.server.early = append(p.server.early, in.kept())
		return false
	}
	if err := t.authorizeArrival(req); err != "" {
		p.server.requests.reject(t, req, err)
		return false
	}
	if p.applier.blocks(req) {
		in := input{kind: inRequest, req: req, links: links}
		p.applier.defrag.waiting = append(p.applier.defrag.waiting, in.kept())
		return false
	}
	switch c := req.Call.(type) {
	case api.Auth:
		p.server.serveAuth(t, req, c)
	case api.Range, api.MemberList:
		p.server.serveRead(t, req)
	case api.Txn:
		if c.ReadOnly() {
			p.server.serveRead(t, req)
		} else {
			p.server.serveWrite(t, req)
		}
	case api.Snapshot:
		if !p.deferCommit(t, diskJob{kind: jobBackup, req: req}, commitSyncs) {
			p.server.serveLocal(t, req)
		}
	case api.Status, api.HashKV, api.LeaseLeases:
		p.server.serveLocal(t, req)
	case api.Defragment:
		p.serveDefrag(t, req)
	case api.LeaseKeepAlive, api.LeaseTimeToLive:
		p.server.serveLease(t, req)
	case api.MemberAdd, api.MemberRemove, api.MemberPromote, api.MemberUpdate, api.MoveLeader:
		p.server.serveMember(t, req, links)
	default:
		p.server.serveWrite(t, req)
	}
	return true
}

// serveWrite hands a request to Raft if nothing speaks against it. The checks come in etcd's order: quota, form,
// backlog, size (api/v3rpc/quota.go, key.go; etcdserver/v3_server.go, processInternalRaftRequestOnce).
func (s *server) serveWrite(t *turn, req *Request) {
	if !t.applier.affords(t, req.Call) {
		// etcd logs these two lines when it applies a write that another member's smaller file had let in. Here all
		// files have the same size, so the write never gets that far.
		t.logRejected(req.ID, api.Caller{}, req.Call, api.ErrNoSpace)
		if !t.applier.alarms.any(api.AlarmNoSpace) {
			t.logQuotaExceeded()
		}
		s.raise(t, api.AlarmNoSpace, proposal{asker: req, resp: Response{ID: req.ID, Err: api.ErrNoSpace}})
		return
	}
	err := t.self.cfg.check(req.Call)
	switch {
	case err != "":
	case t.loop.taken > t.applier.applied+t.self.cfg.applyGap(req.Call):
		err = api.ErrTooManyRequests
	case req.Credentials != nil:
		req, err = t.attribute(req)
	}
	if grant, ok := req.Call.(api.LeaseGrant); ok && grant.ID == 0 {
		named := *req
		named.Call = api.LeaseGrant{ID: s.pickLease(t), TTL: grant.TTL}
		req = &named
	}
	if err == "" && (t.self.cfg.tooLarge(req.Call) || overLimit(req, t.self.cfg.maxRequestBytes())) {
		err = api.ErrTooLarge
	}
	if err != "" {
		s.requests.reject(t, req, err)
		return
	}
	s.requests.await(t, req)
	s.propose(t, req)
}

// ReceiveLimit returns the size of the largest gRPC message that the member accepts.
func (m *Member) ReceiveLimit() int { return m.self.cfg.maxRequestBytes() + grpcOverhead }
