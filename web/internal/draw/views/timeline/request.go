package timeline

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

// request is a client's read or write of a key that has a lane, or a backup.
type request struct {
	client.Operation
	host sim.Host
	key  string
	put  *api.Put

	guarded bool // by a comparison with the key of its client's lock
	check   check
}

func (r *recording) noteRequest(host sim.Host, op *client.Operation) {
	q, wanted := request{Operation: *op, host: host}, false
	switch call := op.Request.Call.(type) {
	case api.Range:
		if call.Revision <= 0 && call.End == "" && !call.CountOnly && !call.KeysOnly { // the current value
			q.key = call.Key
		}
	case api.Put:
		q.key, q.put = call.Key, &call
	case api.Txn:
		q.guarded = len(call.Compare) > 0 && slices.ContainsFunc(r.lanes, func(l lane) bool {
			return l.host == host && l.lock.phase == holding && l.lock.text == call.Compare[0].Key
		})
		for _, inner := range call.Success {
			if put, is := inner.(api.Put); is && r.shows(put.Key) {
				q.key, q.put = put.Key, &put
			}
		}
	case api.Snapshot:
		wanted = true
	case api.LeaseGrant:
		r.holder = cmp.Or(r.holder, host)
	}
	if i := slices.IndexFunc(r.requests, func(o request) bool { return o.Request.ID == op.Request.ID }); i >= 0 {
		q.check = r.requests[i].check
		r.requests[i] = q
	} else if wanted || r.shows(q.key) {
		if len(r.requests) == requestsMost && r.requests[0].Call < r.origin {
			r.requests = r.requests[1:]
		}
		r.requests = append(r.requests, q)
	}
}

func (r *recording) shows(key string) bool {
	return key != "" && slices.ContainsFunc(r.lanes, func(l lane) bool { return l.key == key })
}

func (q *request) rejected() bool {
	if q.Response == nil {
		return false
	}
	reply, is := q.Response.Body.(api.TxnReply)
	return is && !reply.Succeeded
}

// owed returns the value of an acknowledged write that has replaced a value by an instant, or "" if none has.
func (r *recording) owed(key, value string, at sim.Time) string {
	done := func(q *request) bool { return q.Outcome == client.Acknowledged && q.Return <= at }
	var newest *request
	for i := range slices.Backward(r.requests) {
		switch q := &r.requests[i]; {
		case q.put == nil || q.key != key || q.rejected():
		case q.put.Value != value:
			if newest == nil && done(q) {
				newest = q
			}
		case newest != nil && done(q) && q.Return <= newest.Call:
			return newest.put.Value
		default:
			return ""
		}
	}
	return ""
}

// overwrote returns another client's write that came between a write and the read that it was based on, or nil.
// Requests can overlap in time, so only their revisions tell their order.
func (r *recording) overwrote(q *request) (victim *request) {
	done := slices.DeleteFunc(slices.Clone(r.requests), func(o request) bool {
		return o.key != q.key || o.Outcome != client.Acknowledged || o.rejected() || o.revision() >= q.revision()
	})
	var basis *request
	for i := range done {
		if o := &done[i]; o.host == q.host && o.Call < q.Call {
			basis = o
		} else if o.host != q.host && o.put != nil && (victim == nil || o.revision() > victim.revision()) {
			victim = o
		}
	}
	if basis == nil || basis.put != nil || victim == nil || victim.revision() <= basis.revision() {
		return nil
	}
	return victim
}

func (q *request) revision() int64 { return q.Response.Header.Revision }

func brief(value string) string { return picture.Small.Fit(readings.Value(value), 70) }

// question names a request. A wide picture has room for the key of a write, and for the member that a read asks.
func (s *sheet) question(q *request) string {
	switch call := q.Request.Call.(type) {
	case api.Snapshot:
		return tr.T("backup")
	case api.Range:
		words := "get"
		if call.Serializable {
			words = tr.T("serializable get")
		}
		if !slices.ContainsFunc(s.lanes, func(l lane) bool { return l.kind == copyLane }) {
			return words
		}
		if !call.Serializable {
			words = tr.T("linearizable get")
		}
		if q.Target() != 0 && !s.IsNarrow() {
			return tr.T("%s from %s", words, q.Target())
		}
		return words
	case api.Txn:
		if len(call.Compare) == 1 && q.guarded {
			return tr.T("put %s if lock is held", brief(q.put.Value))
		} else if len(call.Compare) > 0 {
			return tr.T("conditional put %s", brief(q.put.Value))
		}
	}
	words := "put " + brief(q.key) + "=" + brief(q.put.Value)
	if s.IsNarrow() {
		words = "put " + brief(q.put.Value)
	}
	aboutMembers := slices.ContainsFunc(s.lanes, func(l lane) bool { return l.kind == diskLane || l.kind == roleLane })
	if member := q.Target(); member != 0 && aboutMembers {
		return tr.T("%s via %s", words, member)
	}
	return words
}

// noticeable is the wait that an answer mentions.
const noticeable = 50 * sim.Millisecond

const deadline = "context deadline exceeded"

// answer says what has come of a request by an instant.
func (s *sheet) answer(q *request, at sim.Time) (string, picture.Color) {
	switch {
	case q.Outcome == client.Waiting || q.Return > at:
		return tr.T("waiting"), picture.DataInk
	case q.Reported() == client.Indeterminate:
		return tr.T("error: outcome unknown"), picture.Bad
	case q.Outcome != client.Acknowledged:
		if _, reason, found := strings.Cut(q.Err, "etcdserver: "); found {
			return label.Fit(reason, 200), picture.Bad
		}
		if strings.Contains(q.Err, deadline) {
			return deadline, picture.Bad
		}
		return tr.T("failed"), picture.Bad
	case q.rejected():
		return tr.T("rejected"), picture.Slow
	case q.put == nil || s.overwrote(q) == nil:
	case s.IsNarrow():
		return tr.T("OK, erases %s", brief(s.overwrote(q).put.Value)), picture.Bad
	default:
		return tr.T("OK, erases %s's write", s.overwrote(q).host), picture.Bad
	}
	reply, isRead := q.Response.Body.(api.RangeReply)
	took := q.Return - q.Call
	if !isRead && took > noticeable {
		return tr.T("OK after %s", tr.Span(took)), picture.Good
	} else if !isRead {
		return tr.T("OK"), picture.Good
	} else if len(reply.KVs) == 0 {
		return tr.T("not found"), picture.Muted
	}
	value := reply.KVs[0].Value
	if owed := s.owed(q.key, value, q.Call); owed != "" {
		return tr.T("got %s, not %s", brief(value), brief(owed)), picture.Bad
	}
	if took > noticeable {
		return tr.T("waited %s, got %s", tr.Span(took), brief(value)), picture.Good
	}
	return tr.T("got %s", brief(value)), picture.Good
}
