package story

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/readings"
	"github.com/etcdscope/etcdscope/web/internal/tr"
)

// Subject names a request at the start of a sentence, and claims that it is such a request. Its answer may come long
// after the user has moved on, when "the request" would be taken for another.
func Subject(op *client.Operation) (string, claim.Claim) {
	key := readings.FirstKey(op.Request.Call)
	asked := claim.Asked{Request: op.Request.ID, Client: op.Request.Client, Key: key}
	if put, isPut := OnlyPut(op.Request.Call); isPut {
		asked.Value = put.Value
	}
	return requestName(op), asked
}

// OnlyPut returns the put of a call that can write nothing else: a put, or a transaction that guards one.
func OnlyPut(call api.Call) (api.Put, bool) {
	txn, isTxn := call.(api.Txn)
	if isTxn && len(txn.Success) == 1 && !slices.ContainsFunc(txn.Failure, mayWrite) {
		call = txn.Success[0]
	}
	put, isPut := call.(api.Put)
	return put, isPut
}

func mayWrite(call api.Call) bool {
	_, reads := call.(api.Range)
	return !reads
}

func requestName(op *client.Operation) string {
	member, _ := api.Subject(op.Request.Call)
	switch call := op.Request.Call.(type) {
	case api.Compaction:
		return tr.T("The compaction")
	case api.Defragment:
		if op.Target() != 0 {
			return tr.T("The defragmentation of %v", op.Target())
		}
	case api.Snapshot:
		return tr.T("The backup")
	case api.MemberAdd:
		return tr.T("The request to add %v", sim.Member(call.Member.Machine()))
	case api.MemberRemove:
		return tr.T("The request to remove %v", sim.Member(member.Machine()))
	case api.MemberPromote:
		return tr.T("The request to promote %v", sim.Member(member.Machine()))
	case api.MoveLeader:
		return tr.T("The transfer of leadership")
	case api.LeaseGrant:
		return tr.T("%v's request for a lease", op.Request.Client)
	case api.Alarm:
		return tr.T("The request about alarms")
	}
	return keyRequestName(op)
}

func keyRequestName(op *client.Operation) string {
	key := readings.FirstKey(op.Request.Call)
	if op.Purpose.Kubectl {
		return tr.T("kubectl's write to %s", readings.Key(strings.TrimPrefix(key, "/registry/")))
	}
	if key == "" || op.Purpose.Part != 0 { // The keys of a lock or a health check are not the user's.
		return tr.T("%v's request", op.Request.Client)
	}
	switch call := op.Request.Call.(type) {
	case api.Put:
		return Pair(call)
	case api.DeleteRange:
		return tr.T("The deletion of %s", keys(call.Key, call.End))
	case api.Range:
		return tr.T("The read of %s", read(call))
	}
	if put, isPut := OnlyPut(op.Request.Call); isPut {
		return tr.T("The transaction with %s", Pair(put))
	}
	return tr.T("The transaction on %s", Key(key))
}

// read names what a read asks for.
func read(r api.Range) string {
	if r.Revision > 0 {
		return tr.T("%s at revision %d", keys(r.Key, r.End), r.Revision)
	}
	return keys(r.Key, r.End)
}
