package gateway

import (
	"encoding/base64"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/internal/filler"
	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/watch"
)

// Reply returns the JSON of a successful call.
func Reply(c api.Call, r api.Reply) string {
	if _, is := c.(api.Defragment); is {
		return "{}" // the only response without a header
	}
	return reply(r).Compact()
}

// Line wraps the JSON of one message of a stream.
func Line(result string) string { return `{"result":` + result + "}\n" }

// WatchReply returns the JSON of a watch response.
func WatchReply(h api.Header, m *watch.Message) string {
	var events []json.Value
	for i, change := range m.Events {
		var e object
		if change.Deleted {
			e.text("type", "DELETE")
		}
		e.set("kv", keyValue(change.KV))
		if i < len(m.Prev) && m.Prev[i].Version != 0 {
			e.set("prev_kv", keyValue(m.Prev[i]))
		}
		events = append(events, e.value())
	}

	var o object
	o.set("header", header(h))
	o.signed("watch_id", m.WatchID)
	o.flag("created", m.Created)
	o.flag("canceled", m.Canceled || m.CompactRevision != 0)
	o.signed("compact_revision", m.CompactRevision)
	o.text("cancel_reason", m.Reason)
	o.list("events", events)
	return o.value().Compact()
}

func reply(r api.Reply) json.Value {
	var o object
	o.set("header", header(r.Header))
	switch b := r.Body.(type) {
	case api.RangeReply:
		o.list("kvs", each(b.KVs, keyValue))
		o.flag("more", b.More)
		o.signed("count", b.Count)
	case api.PutReply:
		if b.Prev != nil {
			o.set("prev_kv", keyValue(*b.Prev))
		}
	case api.DeleteReply:
		o.signed("deleted", b.Deleted)
		o.list("prev_kvs", each(b.Prev, keyValue))
	case api.TxnReply:
		o.flag("succeeded", b.Succeeded)
		o.list("responses", each(b.Replies, operationReply))
	case api.LeaseGrantReply:
		o.signed("ID", b.ID)
		o.signed("TTL", b.TTL)
	case api.LeaseKeepAliveReply:
		o.signed("ID", b.ID)
		o.signed("TTL", b.TTL)
	case api.LeaseTimeToLiveReply:
		o.signed("ID", b.ID)
		o.signed("TTL", b.TTL)
		o.signed("grantedTTL", b.Granted)
		o.list("keys", each(b.Keys, func(key string) json.Value { return json.String(encode(key)) }))
	case api.LeaseLeasesReply:
		o.list("leases", each(b.IDs, lease))
	case api.MembersReply:
		o.list("members", each(b.Members, member))
	case api.AlarmReply:
		o.list("alarms", each(b.Alarms, alarm))
	case api.AuthReply:
		addAuth(&o, &b)
	case api.StatusReply:
		addStatus(&o, &b)
	case api.HashKVReply:
		o.set("hash", json.Int(int64(b.Hash)))
		o.signed("compact_revision", b.CompactRevision)
		o.signed("hash_revision", b.HashRevision)
	}
	return o.value()
}

func operationReply(r api.Reply) json.Value {
	name := "response_put"
	switch r.Body.(type) {
	case api.RangeReply:
		name = "response_range"
	case api.DeleteReply:
		name = "response_delete_range"
	case api.TxnReply:
		name = "response_txn"
	}
	return json.Object([]string{name}, reply(r))
}

func header(h api.Header) json.Value {
	var o object
	o.unsigned("cluster_id", h.ClusterID)
	o.unsigned("member_id", h.MemberID)
	o.signed("revision", h.Revision)
	o.unsigned("raft_term", h.RaftTerm)
	return o.value()
}

func keyValue(kv mvcc.KeyValue) json.Value {
	var o object
	o.text("key", encode(kv.Key))
	o.signed("create_revision", kv.CreateRevision)
	o.signed("mod_revision", kv.ModRevision)
	o.signed("version", kv.Version)
	o.text("value", encode(filler.Expand(kv.Value)))
	o.signed("lease", kv.Lease)
	return o.value()
}

func lease(id int64) json.Value {
	var o object
	o.signed("ID", id)
	return o.value()
}

func member(m api.MemberInfo) json.Value {
	isComma := func(r rune) bool { return r == ',' }
	var o object
	o.unsigned("ID", m.ID)
	o.text("name", m.Name)
	o.list("peerURLs", each(strings.FieldsFunc(m.PeerURL, isComma), json.String))
	o.list("clientURLs", each(strings.FieldsFunc(m.ClientURL, isComma), json.String))
	o.flag("isLearner", m.Learner)
	return o.value()
}

func alarm(a api.AlarmInfo) json.Value {
	var o object
	o.unsigned("memberID", a.MemberID)
	if a.Alarm != api.AlarmNone {
		o.text("alarm", enumValues("AlarmType")[a.Alarm])
	}
	return o.value()
}

func addStatus(o *object, s *api.StatusReply) {
	o.text("version", s.Version)
	o.signed("dbSize", s.DBSize)
	o.unsigned("leader", s.Leader)
	o.unsigned("raftIndex", s.RaftIndex)
	o.unsigned("raftTerm", s.RaftTerm)
	o.unsigned("raftAppliedIndex", s.RaftAppliedIndex)
	o.list("errors", each(s.Errors, json.String))
	o.signed("dbSizeInUse", s.DBSizeInUse)
	o.flag("isLearner", s.Learner)
	o.text("storageVersion", s.StorageVersion)
	o.signed("dbSizeQuota", s.DBSizeQuota)
	o.set("downgradeInfo", json.Object(nil))
}

func encode(bytes string) string { return base64.StdEncoding.EncodeToString([]byte(bytes)) }

func each[T any](list []T, convert func(T) json.Value) (values []json.Value) {
	for _, item := range list {
		values = append(values, convert(item))
	}
	return values
}

// object builds a message as protojson writes it: zero values are left out, and 64-bit numbers are strings.
type object struct {
	names  []string
	values []json.Value
}

func (o *object) value() json.Value { return json.Object(o.names, o.values...) }

func (o *object) set(name string, v json.Value) {
	o.names = append(o.names, name)
	o.values = append(o.values, v)
}

func (o *object) text(name, text string) {
	if text != "" {
		o.set(name, json.String(text))
	}
}

func (o *object) signed(name string, n int64) {
	if n != 0 {
		o.text(name, strconv.FormatInt(n, 10))
	}
}

func (o *object) unsigned(name string, n uint64) {
	if n != 0 {
		o.text(name, strconv.FormatUint(n, 10))
	}
}

func (o *object) flag(name string, on bool) {
	if on {
		o.set(name, json.Bool(true))
	}
}

func (o *object) list(name string, values []json.Value) {
	if len(values) > 0 {
		o.set(name, json.Array(values...))
	}
}
