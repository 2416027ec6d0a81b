package keys

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/base/order"
	"github.com/etcdscope/etcdscope/web/internal/narrate/topic"
)

// change is a version of a key.
type change struct {
	key string
	Version
}

// operationsMost is how far back the clients' history is searched.
const operationsMost = 4000

// withRemoved adds the versions between two revisions that compaction has removed. The store no longer knows them, so
// they come from the writes that clients have had acknowledged. Anything else, such as an expired lease, leaves a gap.
func withRemoved(w *world.World, changes []change, prefix string, first, last int64) []change {
	history, stored := w.Observer().History(), changes
	add := func(key, value string, deleted bool, revision int64) {
		known := func(c change) bool { return c.Revision == revision && c.key == key }
		if strings.HasPrefix(key, prefix) && !slices.ContainsFunc(stored, known) {
			changes = append(changes, change{key, Version{Revision: revision, Value: value, Deleted: deleted, Gone: true}})
		}
	}
	for i := history.Len() - 1; i >= max(history.First(), history.Len()-operationsMost); i-- {
		op := history.Ref(i)
		if op.Outcome != client.Acknowledged || op.Response == nil {
			continue
		}
		if revision := op.Response.Header.Revision; first <= revision && revision <= last {
			eachWrite(op.Request.Call, op.Response.Body,
				func(key, value string, deleted bool) { add(key, value, deleted, revision) })
		}
	}
	order.Stable(changes, func(a, b change) int { return cmp.Compare(a.Revision, b.Revision) })
	return changes
}

// eachWrite visits the changes to single keys that a call has made, judging by its reply.
func eachWrite(call api.Call, reply api.Body, visit func(key, value string, deleted bool)) {
	switch c := call.(type) {
	case api.Put:
		if !c.IgnoreValue {
			visit(c.Key, c.Value, false)
		}
	case api.DeleteRange:
		if r, _ := reply.(api.DeleteReply); r.Deleted > 0 && c.End == "" {
			visit(c.Key, "", true)
		}
	case api.Txn:
		r, _ := reply.(api.TxnReply)
		branch := c.Failure
		if r.Succeeded {
			branch = c.Success
		}
		for i := range min(len(branch), len(r.Replies)) {
			eachWrite(branch[i], r.Replies[i].Body, visit)
		}
	}
}

// Request is the user's latest request, as far as this view is concerned with it.
type Request struct {
	Kind     RequestKind
	Result   topic.Request
	Key, End string // of the values that an OldRead has returned
}

// RequestKind is what a Request did.
type RequestKind uint8

// The kinds of request.
const (
	Other RequestKind = iota
	Write
	Deletion
	OldRead
	Compaction
)

func lastRequest(w *world.World) Request {
	history := w.Observer().History()
	for i := history.Len() - 1; i >= max(history.First(), history.Len()-operationsMost); i-- {
		op := history.Ref(i)
		if op.Request.Load != 0 || op.Purpose.Routine() || !op.Request.Client.IsClient() {
			continue
		}
		r := Request{Result: topic.RequestOf(op)}
		switch c := op.Request.Call.(type) {
		case api.Range:
			if c.Revision > 0 {
				r.Kind = OldRead
				if !c.KeysOnly && !c.CountOnly {
					r.Key, r.End = c.Key, c.End
				}
			}
		case api.Compaction:
			r.Kind = Compaction
		default:
			r.Kind = Other
			if op.Err != "" && op.Request.Changes() {
				r.Kind = Write
			} else if op.Response != nil {
				eachWrite(c, op.Response.Body, func(_, _ string, deleted bool) {
					r.Kind = Write
					if deleted {
						r.Kind = Deletion
					}
				})
			}
		}
		return r
	}
	return Request{}
}
