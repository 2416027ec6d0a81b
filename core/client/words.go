package client

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Verb names what happened in a word or two, Detail gives the rest: "succeeded", "put a 1: OK, revision 7".
func (e *Event) Verb() string { return e.Phrase().Verb() }

// Detail returns what follows the Verb.
func (e *Event) Detail() string { return e.Phrase().Detail() }

// Phrase is Verb and Detail for translation, with a "|" between them.
func (e *Event) Phrase() msg.Text {
	switch op := &e.Operation; e.Kind {
	case Called:
		return msg.New("requested|%s", op.argument())
	case Retried:
		return msg.New("resent|%s to %v", op.argument(), op.Endpoint)
	case WillRetry:
		return msg.New("will retry|%s: %s", op.argument(), e.Text)
	case Unreachable:
		return msg.New("cannot connect|to %v: %s", e.Endpoint, e.Text)
	case Reached:
		return msg.New("reconnected|to %v", e.Endpoint)
	case Learned:
		return msg.New("updated|its endpoints: %s", e.Text)
	case WatchCalled, WatchCreated, WatchReceived, WatchBroken, WatchEnded:
		return e.watchText()
	case Queued:
		return msg.New("is queued|until %s is deleted", e.Text)
	case Held:
		return msg.New("acquired|%s", e.Text)
	case Released:
		return msg.New("released|%s", e.Text)
	case Registered:
		return msg.New("registered|%s", msg.Verbatim(e.Text))
	case Deregistered:
		return msg.New("deregistered|%s", msg.Verbatim(e.Text))
	case SessionLost:
		return msg.New("lost its lease|%s", e.Text)
	case Printed:
		return msg.New("logged|%s", e.Text)
	}
	return e.Operation.outcomeText()
}

func (op *Operation) outcomeText() msg.Text {
	switch op.Reported() {
	case Acknowledged:
		return msg.New("succeeded|%s: %v", op.argument(), op.ResultText())
	case Failed:
		return msg.New("failed|%s: %v", op.argument(), op.ResultText())
	case Indeterminate:
		return msg.New("outcome unknown|%s: %v", op.argument(), op.ResultText())
	}
	return msg.New("waiting|%s: %v", op.argument(), op.ResultText())
}

// watchText says what happened to a watch: "received|2 events through revision 7 from watch 1 on /pods/ --prefix".
func (e *Event) watchText() msg.Text {
	keys := msg.Verbatim(api.KeyRange(e.Watch.Request.Key, e.Watch.Request.End))
	watch := msg.New("watch %d on %s", e.Watch.ID, keys)
	if e.Watch.Hidden() {
		watch = msg.New("the watch on %s", keys)
	}
	switch {
	case e.Kind == WatchCalled:
		return msg.New("opened|%v", watch)
	case e.Kind == WatchCreated:
		return msg.New("received|confirmation of %v", watch)
	case e.Kind == WatchReceived && len(e.Message.Events) > 0:
		n := len(e.Message.Events)
		return msg.Plural(n, "received|%d event through revision %d from %v",
			"received|%d events through revision %d from %v", n, e.Watch.Next-1, watch)
	case e.Kind == WatchReceived:
		return msg.New("received|no events through revision %d from %v", e.Message.Revision, watch)
	case e.Kind == WatchBroken:
		return msg.New("disconnected|from %v (%s) and will resume from revision %d", watch, e.Text, e.Watch.Next)
	case e.Text != "":
		return msg.New("lost|%v: %s", watch, e.Text)
	}
	return msg.New("closed|%v", watch)
}

// Asked says what the operation asks for, as a command would.
func (op *Operation) Asked() string { return etcd.CallText(op.Request.Call) }

// argument is Asked as the argument of a message.
func (op *Operation) argument() any {
	if row := api.RowOf(op.Request.Call); row.InTxn() || row.Service == "Auth" { // It has users' text, and no members.
		return msg.Verbatim(op.Asked())
	}
	return op.Asked()
}

// Result describes the answer to an operation.
func (op *Operation) Result() string { return op.ResultText().String() }

// ResultText is Result for translation.
func (op *Operation) ResultText() msg.Text {
	resp := op.Response
	switch {
	case op.Outcome == Waiting:
		return msg.New("no response yet")
	case op.Err != "":
		return msg.Raw(op.Err)
	case resp.Database != nil:
		return msg.New("saved, revision %d", resp.Header.Revision)
	}
	switch b := resp.Body.(type) {
	case api.PutReply:
		return msg.New("OK, revision %d", resp.Header.Revision)
	case api.DeleteReply:
		return msg.New("%d deleted, revision %d", b.Deleted, resp.Header.Revision)
	case api.RangeReply:
		switch {
		case b.Count == 0:
			return msg.New("not found, revision %d", resp.Header.Revision)
		case b.Count == 1 && len(b.KVs) == 1 && strings.HasPrefix(b.KVs[0].Value, kubeapi.ProtobufPrefix):
			return msg.New("an object of %d bytes, revision %d", len(b.KVs[0].Value), resp.Header.Revision)
		case b.Count == 1 && len(b.KVs) == 1 && b.KVs[0].Value != "":
			return msg.New("%s, revision %d", msg.Verbatim(api.Shorten(b.KVs[0].Value)), resp.Header.Revision)
		}
		return msg.Plural(b.Count, "%d key, revision %d", "%d keys, revision %d", b.Count, resp.Header.Revision)
	case api.TxnReply:
		if b.Succeeded {
			return msg.New("ran the then branch, revision %d", resp.Header.Revision)
		}
		return msg.New("ran the else branch, revision %d", resp.Header.Revision)
	case api.LeaseGrantReply:
		return msg.New("lease %016x with a TTL of %ds", uint64(b.ID), b.TTL)
	case api.LeaseKeepAliveReply:
		if b.TTL <= 0 {
			return msg.New("the lease is gone")
		}
		return msg.New("renewed for %ds", b.TTL)
	case api.LeaseTimeToLiveReply:
		if b.TTL < 0 {
			return msg.New("the lease is gone")
		}
		return msg.New("%ds left of %ds", b.TTL, b.Granted)
	case api.LeaseLeasesReply:
		return msg.Plural(len(b.IDs), "%d lease", "%d leases", len(b.IDs))
	case api.AlarmReply:
		return msg.Plural(len(b.Alarms), "%d alarm", "%d alarms", len(b.Alarms))
	case api.MembersReply:
		return msg.Plural(len(b.Members), "%d member", "%d members", len(b.Members))
	case api.HashKVReply:
		return msg.New("hash %d at revision %d", b.Hash, b.HashRevision)
	}
	return msg.New("done")
}
