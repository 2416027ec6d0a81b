package view

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// Textbook Raft has no revisions and no gRPC, so its picture leaves them out. The console still prints what etcdctl
// would.

// cardResult describes a response for a client's card.
func cardResult(w *world.World, op *client.Operation) string {
	if !w.Preset().Textbook || op.Response == nil {
		return result(op)
	}
	switch reply := op.Response.Body.(type) {
	case api.PutReply:
		return tr.T("OK")
	case api.DeleteReply:
		return tr.T("%d deleted", reply.Deleted)
	case api.TxnReply:
		if reply.Succeeded {
			return tr.T("ran the then branch")
		}
		return tr.T("ran the else branch")
	case api.RangeReply:
		return "→ " + found(reply)
	}
	return result(op)
}

// cardError describes an error for a client's card.
func cardError(w *world.World, err string) string {
	if !w.Preset().Textbook {
		return err
	}
	switch {
	case err == api.ErrConnection || err == api.ErrTimedOut:
		return tr.T("connection lost")
	case err == api.ErrDeadline || strings.HasPrefix(err, api.ErrTimeout):
		return tr.T("timed out")
	case err == api.ErrProposalDropped:
		return tr.T("request dropped")
	}
	return strings.TrimPrefix(err, "etcdserver: ")
}

// textbookAnswer names a response that is on its way.
func textbookAnswer(w *world.World, r *etcd.Response) string {
	if r.Err != "" {
		return tr.T("error: %s", cardError(w, r.Err))
	}
	return answered(r)
}
