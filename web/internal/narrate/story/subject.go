package story

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/membernames"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

// Subject names a request at the start of a sentence, and claims that it is such a request. Its answer may come long
// after the user has moved on, when "the request" would be taken for another.
func Subject(op *client.Operation) (string, claim.Claim) {
	key := readings.FirstKey(op.Request.Call)
	asked := claim.Asked{Request: op.Request.ID, Client: op.Request.Client, Key: key}
	if put, isPut := OnlyPut(op.Request.Call); isPut {
		asked.Value = put.Value
	}
	if key == "" {
		asked.Command = membernames.Plain(commandOf(op.Request.Call))
	}
	return requestName(op), asked
}

// commandOf returns the command that makes a call. A lease's ID is left out, because it means nothing to a reader.
func commandOf(call api.Call) string {
	if row := api.RowOf(call); row.Service == "Lease" {
		return row.Name
	}
	return readings.Call(call)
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

// NameAtMember names a request that is about the member that it goes to, and returns "" for any other. A command makes
// one such request for each of its endpoints.
func NameAtMember(op *client.Operation) string {
	member := op.Target()
	if member == 0 {
		return ""
	}
	switch op.Request.Call.(type) {
	case api.Defragment:
		return tr.T("The defragmentation of %v", member)
	case api.Status:
		return tr.T("The request for %v's status", member)
	case api.HashKV:
		return tr.T("The request for %v's hash", member)
	}
	if isHealthCheck(op) {
		return tr.T("The health check of %v", member)
	}
	if isAlarmCheck(op) {
		return tr.T("The check for alarms on %v", member)
	}
	return ""
}

// isAlarmCheck reports whether a command such as endpoint health asks for the alarms as one of its steps.
func isAlarmCheck(op *client.Operation) bool {
	call, isAlarm := op.Request.Call.(api.Alarm)
	return isAlarm && call.Action == api.AlarmGet && op.Purpose.Part != 0
}

func isHealthCheck(op *client.Operation) bool {
	return op.Purpose.Part != 0 && readings.FirstKey(op.Request.Call) == client.HealthKey
}

func requestName(op *client.Operation) string {
	if name := NameAtMember(op); name != "" {
		return name
	}
	member, _ := api.Subject(op.Request.Call)
	switch call := op.Request.Call.(type) {
	case api.Compaction:
		return tr.T("The compaction")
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
	switch {
	case key == "":
		return tr.T("The request “%s”", tr.Clip(commandOf(op.Request.Call), maxQuote))
	case isHealthCheck(op):
		return tr.T("The health check")
	case op.Purpose.Part != 0: // The user has named a lock or an election, but has not chosen its keys.
		return tr.T("%v's request about “%s”", op.Request.Client, LockName(key))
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
