package export

import (
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/internal/filler"
	"github.com/etcdscope/etcdscope/core/mvcc"
)

// registers gives each write to a key a unique value for Elle, and finds the write that each read saw. It uses only
// what clients were told.
type registers struct {
	keys         map[string]*register
	rangeDeletes []api.DeleteRange
}

type register struct {
	puts    map[string][]*write // by value
	deletes []*write
	existed []int64 // revisions at which the key is known to have been written
	leased  bool
}

type write struct {
	value    string
	deletes  bool
	number   int   // among the key's deletes, or its puts of this value
	revision int64 // 0 while the outcome is unknown, and noEffect if the write did not happen
}

const noEffect = -1

// step is a read or a write of one key.
type step struct {
	key   string
	reads bool
	write *write // what it writes, or what it reads from its own transaction

	found *mvcc.KeyValue // what a read returned
	asOf  int64          // the revision at which a read found nothing; 0 before its result
}

func (r *registers) key(name string) *register {
	if r.keys == nil {
		r.keys = map[string]*register{}
	}
	if r.keys[name] == nil {
		r.keys[name] = &register{puts: map[string][]*write{}}
	}
	return r.keys[name]
}

// invoke returns the steps of a call before its result is known. A transaction is assumed to succeed.
func (r *registers) invoke(call api.Call) (steps []step) {
	switch c := call.(type) {
	case api.Put:
		k := r.key(c.Key)
		k.leased = k.leased || c.Lease != 0
		if hasSteps(c) {
			w := &write{value: c.Value, number: len(k.puts[c.Value]) + 1}
			k.puts[c.Value] = append(k.puts[c.Value], w)
			return []step{{key: c.Key, write: w}}
		}
	case api.DeleteRange:
		if !hasSteps(c) {
			r.rangeDeletes = append(r.rangeDeletes, c)
			return nil
		}
		k := r.key(c.Key)
		w := &write{deletes: true, number: len(k.deletes) + 1}
		k.deletes = append(k.deletes, w)
		return []step{{key: c.Key, write: w}}
	case api.Range:
		if hasSteps(c) {
			return []step{{key: c.Key, reads: true}}
		}
	case api.Txn:
		for _, op := range c.Success {
			steps = append(steps, r.invoke(op)...)
		}
	}
	return steps
}

func (r *registers) fail(steps []step) {
	for _, s := range steps {
		if s.write != nil {
			s.write.revision = noEffect
		}
	}
}

// complete returns the steps that an acknowledged call has taken.
func (r *registers) complete(call api.Call, body api.Body, revision int64, invoked []step) []step {
	r.fail(invoked) // until the reply shows otherwise
	steps := r.taken(call, body, revision, invoked)
	before := revision
	// A call that writes has made a new revision, so what it read from the store belongs to the previous one.
	if slices.ContainsFunc(steps, func(s step) bool { return !s.reads }) {
		before--
	}
	own := map[string]*write{}
	for i := range steps {
		if s := &steps[i]; s.reads {
			s.write, s.asOf = own[s.key], before
		} else {
			own[s.key] = s.write
		}
	}
	return steps
}

func (r *registers) taken(call api.Call, body api.Body, revision int64, invoked []step) (steps []step) {
	if txn, is := call.(api.Txn); is {
		reply, _ := body.(api.TxnReply)
		ops := txn.Success
		if !reply.Succeeded {
			ops = txn.Failure
		}
		for i, op := range ops {
			steps = append(steps, r.taken(op, reply.Replies[i].Body, revision, invoked)...)
		}
		return steps
	}
	s, ok := r.stepOf(call, invoked)
	if !ok {
		return nil
	}
	k := r.key(s.key)
	switch reply := body.(type) {
	case api.RangeReply:
		if len(reply.KVs) > 0 {
			s.found = &reply.KVs[0]
			k.existed = append(k.existed, s.found.ModRevision)
		}
	case api.DeleteReply:
		s.write.revision = revision
		if reply.Deleted == 0 { // it only saw that the key was absent
			s.write.revision, s = noEffect, step{key: s.key, reads: true}
		}
	default:
		s.write.revision, k.existed = revision, append(k.existed, revision)
	}
	return []step{s}
}

// stepOf returns the step of a call: the one that was invoked, or a new one if a transaction took its other branch.
func (r *registers) stepOf(call api.Call, invoked []step) (step, bool) {
	for _, s := range invoked {
		put, isPut := call.(api.Put)
		del, isDelete := call.(api.DeleteRange)
		w := s.write
		if w == nil || w.revision != noEffect { // It is a read, or a write that an earlier operation has taken.
			continue
		}
		samePut := isPut && !w.deletes && put.Key == s.key && put.Value == w.value
		sameDelete := isDelete && w.deletes && del.Key == s.key
		if hasSteps(call) && (samePut || sameDelete) {
			return s, true
		}
	}
	if steps := r.invoke(call); len(steps) > 0 {
		return steps[0], true
	}
	return step{}, false
}

// text returns a step in EDN, or false for a read whose write cannot be told.
func (r *registers) text(s step) (string, bool) {
	w, known := s.write, true
	switch {
	case !s.reads:
		return "[:w " + quoted(s.key) + " " + w.text() + "]", true
	case w != nil, s.asOf == 0:
	case s.found != nil:
		w, known = r.key(s.key).putOf(s.found)
	default:
		w, known = r.deleteOf(s.key, s.asOf)
	}
	return "[:r " + quoted(s.key) + " " + w.text() + "]", known
}

func (w *write) text() string {
	switch {
	case w == nil:
		return "nil"
	case w.deletes:
		return ":deleted-" + strconv.Itoa(w.number)
	case w.number > 1:
		return "[" + quoted(filler.Expand(w.value)) + " " + strconv.Itoa(w.number) + "]"
	}
	return quoted(filler.Expand(w.value))
}

// putOf returns the put that wrote a version.
func (k *register) putOf(kv *mvcc.KeyValue) (*write, bool) {
	var possible []*write
	for _, w := range k.puts[kv.Value] {
		if w.revision == kv.ModRevision {
			return w, true
		}
		if w.revision == 0 {
			possible = append(possible, w)
		}
	}
	if len(k.puts[kv.Value]) <= 1 { // even if it failed or nobody wrote it: that is for Elle to find
		return &write{value: kv.Value}, true
	}
	if len(possible) != 1 {
		return nil, false
	}
	return possible[0], true
}

// deleteOf returns the delete that explains why a key was absent at a revision, or nil for the initial state.
func (r *registers) deleteOf(key string, revision int64) (last *write, known bool) {
	k := r.key(key)
	other := k.leased || slices.ContainsFunc(r.rangeDeletes, func(d api.DeleteRange) bool {
		return d.Key <= key && (d.End == mvcc.FromKey || key < d.End)
	})
	since := int64(0)
	for _, w := range k.deletes {
		other = other || w.revision == 0
		if w.revision > since && w.revision <= revision {
			last, since = w, w.revision
		}
	}
	written := slices.ContainsFunc(k.existed, func(at int64) bool { return at > since && at <= revision })
	// If the key was written since and nothing else can have deleted it, the write was lost, and Elle is to see that.
	return last, !written || !other
}
