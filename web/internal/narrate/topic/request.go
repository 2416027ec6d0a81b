package topic

import (
	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
)

// Request is a client's request, with what has come of it.
type Request struct {
	ID       uint64 // 0 if there is none
	Client   sim.Host
	Called   sim.Time
	IsRead   bool
	Outcome  client.Outcome
	Err      string
	Revision int64 // that it has made, read or compacted at
}

// RequestOf describes an operation.
func RequestOf(op *client.Operation) Request {
	r := Request{ID: op.Request.ID, Client: op.Request.Client, Called: op.Call, Outcome: op.Outcome, Err: op.Err}
	if op.Response != nil {
		r.Revision = op.Response.Header.Revision
	}
	switch call := op.Request.Call.(type) {
	case api.Range:
		r.Revision, r.IsRead = call.Revision, true
	case api.Compaction:
		r.Revision = call.Revision
	}
	return r
}

func (r *Request) ended() claim.Answered {
	return claim.Answered{Request: r.ID, Outcome: r.Outcome, Err: r.Err}
}

func (r *Request) made(member sim.Host, deletes bool) claim.Claim {
	return claim.MadeRevision{Request: r.ID, Member: member, Revision: r.Revision, Deletes: deletes}
}

// QuotedError quotes the request's error, if it has one.
func (r *Request) QuotedError() say.Sentence { return say.Quote(r.ended(), r.Err) }

// Failure is for a request that has ended with an error. A write that timed out has not necessarily failed.
func (r *Request) Failure() say.Line {
	asked := claim.Asked{Request: r.ID, Client: r.Client}
	if r.Outcome == client.Indeterminate && !r.IsRead {
		return say.That(claim.All{asked, r.ended()}, "%v got an error, and cannot tell whether its request took effect.",
			r.Client).Bad().With(r.QuotedError())
	}
	return say.That(claim.All{asked, r.failed()}, "%v's request failed.", r.Client).Bad().With(r.QuotedError())
}

func (r *Request) failed() claim.Claim {
	if r.IsRead { // It has no effect to be unsure of.
		return claim.All{r.ended(), claim.ReadsAt{Request: r.ID, Revision: r.Revision}}
	}
	return claim.Answered{Request: r.ID, Outcome: client.Failed, Err: r.Err}
}
