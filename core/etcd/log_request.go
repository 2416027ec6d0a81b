package etcd

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
	"unicode"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/etcdlog"
)

// Log lines about slow and failed requests.

// etcd's thresholds.
const (
	slowTrace   = 100 * sim.Millisecond
	slowRequest = 300 * sim.Millisecond
	slowSync    = sim.Second
)

// log begins a line. It returns nil if sampling drops it.
func (t *turn) log(kind etcdlog.Kind) *etcdlog.Line {
	return t.self.sampler.Add(&t.out.Logs, t.now, kind).By(t.self.cfg.Version)
}

// step is a part of a traced request.
type step struct {
	name string
	took sim.Time
}

// logTrace logs a request's steps if they are slow together. As in etcd, only steps with a fair share are listed.
func (t *turn) logTrace(operation string, since sim.Time, detail func() string, steps ...step) {
	var took sim.Time
	for _, s := range steps {
		took += s.took
	}
	if took <= slowTrace {
		return
	}
	l := t.log(etcdlog.Trace)
	if l == nil {
		return
	}
	id := rng.Fold(uint64(t.now), uint64(since), uint64(t.self.host), uint64(len(t.out.Logs))) >> 33
	var listed []string
	for _, s := range steps {
		if s.took > slowTrace/sim.Time(len(steps)+1) || operation == readLoop {
			listed = append(listed, fmt.Sprintf("trace[%d] '%s'  (duration: %s)", id, s.name, etcdlog.Duration(s.took)))
		}
	}
	l.From(since).Format(id, operation).Text("detail", "{"+detail()+"}").Span("duration", took).
		Text("start", etcdlog.Timestamp(since)).Text("end", etcdlog.Timestamp(since+took)).List("steps", listed...).
		Number("step_count", int64(len(listed)))
}

const readLoop = "linearizableReadLoop"

// logReadRound logs a slow round of ReadIndex that has just ended.
func (t *turn) logReadRound(r *reads) {
	began := r.until - t.self.cfg.RequestTimeout()
	t.logTrace(readLoop, began, func() string {
		return fmt.Sprintf("readStateIndex:%d; appliedIndex:%d; ", r.index, t.applier.applied)
	}, step{"read index received", r.confirmed - began},
		step{"applied index is now lower than readState.Index", t.now - r.confirmed})
}

// scanTimes returns how long a real member would search its index and read its database for a range. A simulated read
// takes no time, so only the log shows this. The rates are those of etcd 3.6.16 reading 51,200 keys of 400 bytes.
func scanTimes(resp *Response) (index, database sim.Time) {
	reply, ok := resp.Body.(api.RangeReply)
	if !ok {
		return 0, 0
	}
	return sim.Time(reply.Count * 9 / 5), sim.Time(5*len(reply.KVs) + resp.Data()/250)
}

// logRead logs a read that was slow, including its wait for the leader.
func (t *turn) logRead(a reader, resp *Response) {
	index, database := scanTimes(resp)
	r, isRange := a.req.Call.(api.Range)
	search := "range keys from in-memory index tree"
	if t.self.cfg.fromIndex(r) {
		search, database = "keys only range from in-memory index tree", 0
	}
	took := t.now - a.since + index + database
	if !a.req.Reads() || took <= min(slowTrace, t.self.cfg.slowApply()) {
		t.logRequest(a.req, resp, a.since, took)
		return
	}
	if took > t.self.cfg.slowApply() {
		prefix := "read-only range "
		if !isRange {
			prefix = "read-only txn "
		}
		if l := t.log(etcdlog.SlowApply); l != nil {
			l.From(a.since).Span("took", took).Span("expected-duration", t.self.cfg.slowApply()).Text("prefix", prefix).
				Text("request", t.requestText(a.req.Call)).Text("response", responseText(a.req.Call, resp))
			if resp.Err != "" {
				l.Text("error", loggedError(resp.Err))
			}
		}
	}
	if isRange {
		t.logTrace("range", a.since, func() string {
			return fmt.Sprintf("range_begin:%s; range_end:%s; response_count:%d; response_revision:%d; ",
				clipped(r.Key), clipped(r.End), keysOf(resp), resp.Header.Revision)
		}, step{"agreement among raft nodes before linearized reading", t.now - a.since},
			step{search, index}, step{"range keys from bolt db", database})
	}
	t.logRequest(a.req, resp, a.since, took)
}

// logWrite logs a write that a client has waited long for.
func (t *turn) logWrite(w wait, resp *Response) {
	since := w.since
	if took := t.now - since; took > slowTrace && resp.Err == "" {
		operation, detail := "", fmt.Sprintf("response_revision:%d; ", resp.Header.Revision)
		switch c := w.req.Call.(type) {
		case api.Put:
			operation, detail = "put", fmt.Sprintf("key:%s; req_size:%d; ", clipped(c.Key), api.RequestSize(c))+detail
		case api.Txn:
			operation, detail = "transaction", "read_only:false; "+detail
		case api.DeleteRange:
			operation = "delete_range"
		case api.Compaction:
			operation = "compact"
		}
		if operation != "" {
			t.logTrace(operation, since, func() string { return detail }, step{"process raft request", took})
		}
	}
	t.logRequest(w.req, resp, since, t.now-since)
}

// logRequest is etcd's interceptor for slow unary calls.
func (t *turn) logRequest(req *Request, resp *Response, since, took sim.Time) {
	if took <= cmp.Or(t.self.cfg.WarnUnaryRequest, slowRequest) || req.Client.IsMember() {
		return
	}
	l := t.log(etcdlog.RequestStats)
	if l == nil {
		return
	}
	row, size := api.RowOf(req.Call), 0
	if resp.Err == "" {
		size = api.ReplySize(req.Call, resp.Reply)
	}
	l.From(since).Text("start time", etcdlog.Timestamp(since)).Span("time spent", took).
		Text("remote", req.Client.String()+":"+strconv.FormatUint(32768+req.ID%28000, 10)).
		Text("response type", "/etcdserverpb."+row.Service+"/"+row.RPC).
		Number("request count", int64(rng.Bit(!req.Reads()))).Number("request size", int64(api.RequestSize(req.Call))).
		Number("response count", int64(keysOf(resp))).Number("response size", int64(size)).
		Text("request content", t.requestText(req.Call))
}

// logApplied logs an entry that was rejected, or that had to wait long for the database.
func (t *turn) logApplied(id uint64, by api.Caller, call api.Call, failure string) {
	var took sim.Time
	if since := t.applier.blockedSince; since != 0 {
		took, t.applier.blockedSince = t.now-since, 0
	}
	if took <= t.self.cfg.slowApply() && (failure == "" || failure == api.ErrCompacted) {
		return
	}
	if took > t.self.cfg.slowApply() {
		t.log(etcdlog.SlowApply).From(t.now-took).Span("took", took).Span("expected-duration", t.self.cfg.slowApply()).
			Text("prefix", "").Text("request", entryText(id, by, call)).Text("response", "size:4")
	}
	if failure != "" && failure != api.ErrCompacted {
		t.logRejected(id, by, call, failure)
	}
}

func (t *turn) logRejected(id uint64, by api.Caller, call api.Call, failure string) {
	if l := t.log(etcdlog.ApplyFailed); l != nil {
		l.Span("took", t.self.cfg.ApplyCost).Text("request", entryText(id, by, call)).Text("response", "").
			Text("error", loggedError(failure))
	}
}

// noSpaceLogged is the server's own error for a full database. Clients get api.ErrNoSpace instead.
const noSpaceLogged = "etcdserver: no space"

func (t *turn) logQuotaExceeded() {
	t.log(etcdlog.QuotaExceeded).Size("quota-size", t.self.cfg.quota()).Text("error", noSpaceLogged)
}

func keysOf(resp *Response) int {
	reply, _ := resp.Body.(api.RangeReply)
	return len(reply.KVs)
}

func responseText(call api.Call, resp *Response) string {
	if resp.Err != "" {
		return ""
	}
	return fmt.Sprintf("range_response_count:%d size:%d", keysOf(resp), api.ReplySize(call, resp.Reply))
}

// clipped keeps a huge key from filling the log.
func clipped(key string) string { return key[:min(len(key), 256)] }

// entryText returns a call as etcd logs the entry that carries it.
func entryText(id uint64, by api.Caller, call api.Call) string {
	caller := ""
	if by.Revision != 0 {
		caller = fmt.Sprintf("username:%q auth_revision:%d ", clipped(by.User), by.Revision)
	}
	return fmt.Sprintf("header:<ID:%d %s> %s:<%s>", id, caller, fieldName(call), callText(call))
}

// fieldName returns what etcd's protobuf messages call a request.
func fieldName(call api.Call) string {
	if row := api.RowOf(call); row.Service == "Auth" {
		return snakeCase(row.Applied)
	}
	return strings.NewReplacer("lease", "lease_", "deleterange", "delete_range", "compact", "compaction").
		Replace(strings.ToLower(api.RowOf(call).RPC))
}

func snakeCase(name string) string {
	var b strings.Builder
	for i, r := range name {
		if i > 0 && unicode.IsUpper(r) {
			b.WriteByte('_')
		}
		b.WriteRune(unicode.ToLower(r))
	}
	return b.String()
}

// requestText returns a call as a log line has it by itself, outside an entry.
func (t *turn) requestText(call api.Call) string {
	switch call.(type) {
	case api.Range, api.DeleteRange:
		if t.self.cfg.traits().TrimmedProtoText {
			return strings.TrimSuffix(callText(call), " ")
		}
	}
	return callText(call)
}

// callText returns a call in protobuf's text format. As in etcd's log, a value is replaced by its size.
func callText(call api.Call) string {
	span := func(key, end string) string {
		if end == "" {
			return fmt.Sprintf("key:%q ", clipped(key))
		}
		return fmt.Sprintf("key:%q range_end:%q ", clipped(key), clipped(end))
	}
	switch c := call.(type) {
	case api.Range:
		text := span(c.Key, c.End)
		if c.Limit > 0 {
			text += fmt.Sprintf("limit:%d ", c.Limit)
		}
		if c.CountOnly {
			text += "count_only:true "
		}
		return text
	case api.Put:
		return span(c.Key, "") + fmt.Sprintf("value_size:%d ", c.Size())
	case api.DeleteRange:
		return span(c.Key, c.End)
	case api.Txn:
		text := ""
		for _, x := range c.Compare[:min(len(c.Compare), 1)] {
			text += "compare:<" + span(x.Key, x.End) + "> "
		}
		for _, op := range c.Success[:min(len(c.Success), 1)] {
			text += "success:<request_" + fieldName(op) + ":<" + callText(op) + "> > "
		}
		return text
	case api.Compaction:
		return fmt.Sprintf("revision:%d ", c.Revision)
	case api.LeaseGrant:
		return fmt.Sprintf("ttl:%d-second id:%016x", c.TTL, c.ID)
	case api.LeaseRevoke:
		return fmt.Sprintf("id:%016x", c.ID)
	case api.Auth:
		return authText(c)
	}
	return ""
}

// logLateHeartbeats logs the heartbeats of a round that countBeats is about to count as late.
func (p *process) logLateHeartbeats(t *turn) {
	tick := t.self.cfg.Heartbeat()
	var seen sim.Set
	for i := range p.loop.ready.Messages {
		m := &p.loop.ready.Messages[i]
		if m.Type != raft.MsgHeartbeat {
			continue
		}
		to := sim.Member(m.To.Machine()).Bit()
		if last := p.peers.peer(m.To).beat; last != 0 && t.now-last > 2*tick && seen&to == 0 {
			t.log(etcdlog.LateHeartbeat).From(last).ID("to", t.etcdID(m.To)).Span("heartbeat-interval", tick).
				Span("expected-duration", 2*tick).Span("exceeded-duration", t.now-last-2*tick)
		}
		seen |= to
	}
}
