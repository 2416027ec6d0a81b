package cluster

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/readings"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/internal/views/inspect"
	"github.com/etcdscope/etcdscope/web/scene"
)

// keyInQuestion returns the key of the user's latest request. A background load's key takes over once they have given
// another command. It returns "" if there is neither.
func keyInQuestion(w *world.World) (key string) {
	at := sim.Time(-1)
	consider := func(op *client.Operation) {
		if op.Purpose.External && !readings.IsProgramsOwn(op) {
			return
		}
		k := keyOf(op.Request.Call)
		if txn, is := op.Request.Call.(api.Txn); is && op.Purpose.External && len(txn.Success) > 0 {
			k = keyOf(txn.Success[0])
		}
		if k != "" && op.Call >= at && op.Request.Load == 0 && !op.Purpose.Routine() &&
			!op.Request.Client.IsServer() {
			key, at = k, op.Call
		}
	}
	history := w.Observer().History()
	for i := max(history.First(), history.Len()-64); i < history.Len(); i++ {
		consider(history.Ref(i))
	}
	for _, c := range w.Clients() {
		for _, op := range c.Open() {
			consider(&op)
		}
	}
	if load, h := readings.Background(w); h != 0 {
		if done := w.Commanded(); done[len(done)-1].At > at || w.Now()-at > focusLasts {
			return load.Update
		}
	}
	for _, done := range slices.Backward(w.Commanded()) {
		if _, isLoad := done.Command.(script.Load); isLoad && done.At > at { // That request is buried under other writes.
			return ""
		}
	}
	return key
}

// focusLasts is how long a request keeps the focus from a background load. The pace returns to that load then too.
const focusLasts = 10 * sim.Second

// keyOf returns the key of a call that is about just one.
func keyOf(call api.Call) string {
	switch c := call.(type) {
	case api.Put:
		return c.Key
	case api.Range:
		if c.End == "" && c.Key != client.HealthKey {
			return c.Key
		}
	case api.DeleteRange:
		if c.End == "" {
			return c.Key
		}
	}
	return ""
}

// holdings reads a key from each running member's store. Without a key, it reads how much of the log
// they have applied. Their revisions would look like a lag beside the log, because not every entry creates one.
func holdings(w *world.World, key string) []scene.Holding {
	list := make([]scene.Holding, len(w.Members()))
	var newest *etcd.Member
	for _, m := range w.Members() {
		if m.Up() && (newest == nil || m.Store().Revision() > newest.Store().Revision()) {
			newest = m
		}
	}
	if newest == nil || key == "" && newest.Store().Revision() <= 1 {
		return list
	}
	_, current := read(newest, key)
	for i, m := range w.Members() {
		if !m.Up() {
			continue
		}
		held, revision := read(m, key)
		held.Stale = revision != current && (m.Paused() || !inspect.Linked(w, sim.Member(i+1), inspect.Host(w, newest)) ||
			m.Store().Revision() < readings.RevisionAt(w, newest, w.Now()-readings.Settles))
		list[i] = held
	}
	return list
}

// isOutvoted reports whether most members of a cluster have another value for the same revision of a key.
func isOutvoted(w *world.World, m *etcd.Member, key string) bool {
	if key == "" || !m.Up() {
		return false
	}
	own, revision := read(m, key)
	differ := 0
	for _, other := range w.Members() {
		if other.Up() && other.History() == m.History() {
			if held, at := read(other, key); at == revision && at > 0 && held.Text != own.Text {
				differ++
			}
		}
	}
	return differ >= inspect.Quorum(len(inspect.Voters(w)))
}

// read returns what a member holds, and the revision that identifies it.
func read(m *etcd.Member, key string) (scene.Holding, int64) {
	if applied := int64(m.Applied()); key == "" {
		return scene.Holding{Text: tr.T("applied %d", applied), Value: text.Decimal(applied)}, m.Store().Revision()
	}
	kv, found, _ := m.Store().Get(key, 0) // The current revision can always be read.
	if !found {
		name := readings.LastSegment(key)
		return scene.Holding{Text: tr.T("%s not set", name), Short: tr.T("no %s", name), Value: tr.T("unset")}, 0
	}
	if lock, is := strings.CutSuffix(key, "/"+strconv.FormatInt(int64(kv.Lease), 16)); is && kv.Lease != 0 &&
		readings.Value(kv.Value) == `""` { // This is how etcdctl lock names its keys.
		return scene.Holding{Text: tr.T("%s locked", readings.LastSegment(lock)), Value: tr.T("locked")}, kv.ModRevision
	}
	value := readings.Value(kv.Value)
	return scene.Holding{Text: readings.LastSegment(key) + " = " + value, Value: value}, kv.ModRevision
}
