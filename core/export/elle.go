package export

import (
	"bufio"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/check"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Elle writes the clients' requests and results as a Jepsen history in EDN, one map per line, for the rw-register model
// of https://github.com/jepsen-io/elle. That model needs every write to a key to be unique and takes nil as the initial
// state, so deletes write :deleted-N and a repeated value is written as ["value" N]. Serializable reads and reads at a
// revision promise nothing about the present and are left out. So are range reads, and any read whose write cannot be
// identified.
func Elle(out io.Writer, r *Run) error {
	h := history{pending: map[uint64]*transaction{}}
	w, err := r.whole().replay(func(rec *journal.Record) bool {
		if rec.Kind == journal.AtClient {
			h.record(rec)
		}
		return true
	})
	if err != nil {
		return err
	}
	if len(h.events) == 0 {
		return ErrEmpty
	}
	h.inherit(w.Observer().Inherited())
	buffer := bufio.NewWriter(out)
	for i, e := range h.events {
		var steps []string
		for _, s := range e.steps {
			if text, known := h.registers.text(s); known {
				steps = append(steps, text)
			}
		}
		if _, err := fmt.Fprintf(buffer, "{:index %d, :time %d, :type :%s, :process %d, :f :txn, :value [%s]}\n", i,
			int64(e.at)*1000, e.kind, e.process, strings.Join(steps, " ")); err != nil {
			return err
		}
	}
	return buffer.Flush()
}

// history collects the whole run first, because a read may see a write whose own result comes later.
type history struct {
	events    []historyEvent
	registers registers
	pending   map[uint64]*transaction // by request
	busy      [sim.Hosts][]bool       // each host's processes; one whose outcome is unknown is never used again
}

type historyEvent struct {
	at      sim.Time
	kind    string // invoke, ok, fail or info
	process int
	steps   []step
}

// transaction is a request as it was invoked.
type transaction struct {
	slot  int // among its host's processes
	steps []step
}

// inherit puts the writes in a run's starting logs first, each by a process of its own that never learns the outcome.
func (h *history) inherit(writes []check.Operation) {
	process := slices.MaxFunc(h.events, func(a, b historyEvent) int { return a.process - b.process }).process
	var before []historyEvent
	for _, w := range writes {
		process++
		steps := h.registers.invoke(api.Put{Key: w.Key, Value: w.Value})
		before = append(before, historyEvent{0, "invoke", process, steps}, historyEvent{0, "info", process, steps})
	}
	h.events = append(before, h.events...)
}

func (h *history) record(r *journal.Record) {
	if r.Client.Kind != client.Called && r.Client.Kind != client.Returned {
		return
	}
	op, busy := &r.Client.Operation, &h.busy[r.Where]
	add := func(kind string, t *transaction, steps []step) {
		h.events = append(h.events, historyEvent{r.At, kind, t.slot*int(sim.Hosts) + int(r.Where), steps})
	}
	switch t := h.pending[op.Request.ID]; {
	case r.Client.Kind == client.Called:
		t = &transaction{steps: h.registers.invoke(op.Request.Call)}
		if !hasSteps(op.Request.Call) {
			return
		}
		for t.slot < len(*busy) && (*busy)[t.slot] {
			t.slot++
		}
		if t.slot == len(*busy) {
			*busy = append(*busy, true)
		}
		(*busy)[t.slot], h.pending[op.Request.ID] = true, t
		add("invoke", t, t.steps)
	case t != nil:
		delete(h.pending, op.Request.ID)
		(*busy)[t.slot] = op.Outcome == client.Indeterminate
		switch op.Outcome {
		case client.Acknowledged:
			add("ok", t, h.registers.complete(op.Request.Call, op.Response.Body, op.Response.Header.Revision, t.steps))
		case client.Failed:
			h.registers.fail(t.steps)
			add("fail", t, t.steps)
		default:
			add("info", t, t.steps)
		}
	}
}

// hasSteps reports whether a call can read or write a single key.
func hasSteps(call api.Call) bool {
	switch c := call.(type) {
	case api.Put:
		return !c.IgnoreValue
	case api.DeleteRange:
		return c.End == ""
	case api.Range:
		return c.End == "" && !c.Serializable && c.Revision <= 0 && !c.CountOnly && !c.KeysOnly &&
			c.MinModRevision|c.MaxModRevision|c.MinCreateRevision|c.MaxCreateRevision == 0
	case api.Txn:
		for _, ops := range [][]api.Call{c.Success, c.Failure} {
			for _, op := range ops {
				if hasSteps(op) {
					return true
				}
			}
		}
	}
	return false
}

// quoted writes a string as EDN does, which is as JSON does. A byte that is not UTF-8 becomes a lone surrogate, so that
// different keys and values stay different.
func quoted(s string) string {
	if utf8.ValidString(s) {
		return json.String(s).Compact()
	}
	var b strings.Builder
	for len(s) > 0 {
		r, size := utf8.DecodeRuneInString(s)
		if text := json.String(s[:size]).Compact(); r == utf8.RuneError && size == 1 {
			fmt.Fprintf(&b, `\udc%02x`, s[0])
		} else {
			b.WriteString(text[1 : len(text)-1])
		}
		s = s[size:]
	}
	return `"` + b.String() + `"`
}
