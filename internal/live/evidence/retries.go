package evidence

import (
	"hash/fnv"
	"maps"
	"math"
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/sim"
)

// retries finds writes that were sent again after an error, although the first attempt had been applied.
//
// That is usually harmless, so it counts only in two cases. Either the second attempt has undone somebody else's write,
// or it was a transaction whose comparison the first attempt had made false, and the program has believed that failure.
// It shows that belief by never reading the key, or by writing it again much sooner than it makes its next update.
//
// Only an identical request is recognized as a retry. A program that reads a counter again after an error and adds to
// it looks just like one that makes its next update, and has to check its own total.
type retries struct {
	failed    map[uint64]*write // by digest
	effective map[uint64]bool   // the digests of writes that have changed a key and were answered
	contested map[string]*contest
	refused   []Suspicion // transactions that were reported as failed, and that the program may still look into
	paces     map[writer]*pace
}

type writer struct {
	client sim.Host
	key    string
}

// pace is how quickly a client's updates of a key follow each other.
type pace struct {
	answeredAt sim.Time // of the latest update, until the next one is applied
	shortest   sim.Time // the time from an answer to the next request
	samples    int
	refused    *Suspicion // a retry that has been refused since the latest update
}

// isHasty reports whether a request that follows an answer comes too soon to be the next update.
func (p *pace) isHasty(wait sim.Time) bool {
	const fewestSamples = 3
	return p.samples >= fewestSamples && wait < p.shortest/2
}

// contest is a key that has been changed by a write whose answer has not arrived.
type contest struct {
	first *write
	value string
	rival Change // the latest change since, if that has left something else
}

// retryWindow is for how long an identical request counts as a retry.
const retryWindow = 30 * sim.Second

func newRetries() retries {
	return retries{
		failed:    map[uint64]*write{},
		effective: map[uint64]bool{},
		contested: map[string]*contest{},
		paces:     map[writer]*pace{},
	}
}

func (rs *retries) paceOf(client sim.Host, key string) *pace {
	p := rs.paces[writer{client, key}]
	if p == nil {
		p = &pace{shortest: math.MaxInt64}
		if len(rs.paces) < maxEntries {
			rs.paces[writer{client, key}] = p
		}
	}
	return p
}

// onUpdate takes a change that a real program has made, and returns a suspicion if it redoes one.
func (rs *retries) onUpdate(c Change, by *write) (found []Suspicion) {
	p := rs.paceOf(by.client, c.Key)
	if s := p.refused; s != nil && p.isHasty(by.calledAt-s.Until) {
		s.Write = c
		found = append(found, *s)
	}
	if p.answeredAt != 0 {
		p.shortest = min(p.shortest, by.calledAt-p.answeredAt)
		p.samples++
	}
	p.answeredAt, p.refused = 0, nil
	return found
}

func (rs *retries) onCalled(w *write) {
	_, message := api.EncodeRequest(w.call)
	digest := fnv.New64a()
	_, _ = digest.Write(append(message, byte(w.client))) // It never fails.
	w.digest = digest.Sum64()

	// A write that a program makes over and over, such as a heartbeat, is no retry.
	if !rs.effective[w.digest] && len(rs.effective) < maxEntries {
		w.original = rs.failed[w.digest]
	}
}

func (rs *retries) onFailed(w *write) {
	// Of several attempts, the one that has been applied is the one to compare with.
	if earlier := rs.failed[w.digest]; earlier == nil || earlier.changes == nil {
		rs.failed[w.digest] = w
	}
}

func (rs *retries) onAnswered(now sim.Time, w *write, reply api.Body) {
	if w.changes != nil && len(rs.effective) < maxEntries {
		rs.effective[w.digest] = true
	}
	// If the original has not been applied yet, it still may be.
	first := w.original
	for _, c := range w.changes {
		rs.paceOf(w.client, c.Key).answeredAt = now
		if k := rs.contested[c.Key]; k != nil && k.first == w && (first == nil || first.changes != nil) {
			delete(rs.contested, c.Key)
		}
	}

	result, isTxn := reply.(api.TxnReply)
	if isTxn && !result.Succeeded && first != nil && first.changes != nil {
		delete(rs.failed, w.digest)
		s := Suspicion{Kind: AppliedTwice, Client: w.client, At: first.changes[0].At, Key: first.changes[0].Key}
		s.Loss, s.Return, s.Until = first.changes[0], first.failure, now
		rs.refused = append(rs.refused, s)
		rs.paceOf(w.client, s.Key).refused = &s
	}
}

// onChange takes any change. By is nil unless a real program has made it.
func (rs *retries) onChange(c Change, stored mvcc.Change, by *write) (found []Suspicion) {
	rs.refused = slices.DeleteFunc(rs.refused, func(s Suspicion) bool { return s.Key == c.Key })

	k := rs.contested[c.Key]
	switch {
	case k == nil && by == nil:
		return nil
	case k != nil && by != nil && (by.original == k.first || k.first.original == by):
		found = k.repeated(c, by)
	case k != nil && !k.isOwnSequel(by):
		k.rival = Change{}
		if stored.KV.Value != k.value || c.IsDeleted != k.first.changes[0].IsDeleted {
			k.rival = c
		}
		return nil
	}
	rs.contested[c.Key] = &contest{first: by, value: stored.KV.Value}
	return found
}

// isOwnSequel reports whether a write may come from the code that has made the first, after that had ended. The program
// has then changed its mind, and may well change it back.
func (k *contest) isOwnSequel(by *write) bool {
	return by != nil && by.client == k.first.client && k.first.failedAt != 0 && by.calledAt >= k.first.failedAt
}

// repeated takes the second of two attempts to be applied, which may be the one that was sent first.
func (k *contest) repeated(c Change, by *write) []Suspicion {
	if k.rival.Key == "" || k.rival.By == 0 {
		return nil
	}
	first := k.first.changes[slices.IndexFunc(k.first.changes, func(own Change) bool { return own.Key == c.Key })]
	s := Suspicion{Kind: AppliedTwice, Client: by.client, At: first.At, Key: c.Key, Loss: first, Write: c, Rival: k.rival}
	s.Return = by.failure
	if by.original == k.first {
		s.Return = k.first.failure
	}
	return []Suspicion{s}
}

func (rs *retries) review(now sim.Time, faults *faults, h *history) (found []Suspicion) {
	maps.DeleteFunc(rs.failed, func(_ uint64, w *write) bool { return now > w.failedAt+retryWindow })
	maps.DeleteFunc(rs.contested, func(_ string, k *contest) bool { return now > k.first.calledAt+2*retryWindow })

	var open []Suspicion
	for _, s := range rs.refused {
		switch {
		case h.hasRead(s.Client, s.Loss):
		case faults.quietSince(s.Until, now) < relistWithin:
			open = append(open, s)
		default:
			s.Until = now
			found = append(found, s)
		}
	}
	rs.refused = open
	return found
}
