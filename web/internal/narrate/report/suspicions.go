package report

import (
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/live/evidence"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

// suspicion is one at the end of a run. Its line says what looks wrong, and the line's detail is the evidence of harm.
type suspicion struct {
	*evidence.Suspicion
	now sim.Time
}

func (s suspicion) line() say.Line {
	switch s.Kind {
	case evidence.LostRegistration:
		return s.lostRegistration()
	case evidence.LostWatch:
		return s.lostWatch()
	case evidence.WatchGap:
		return s.watchGap()
	case evidence.StaleWatch:
		return s.staleWatch()
	case evidence.UnguardedWrite:
		return s.unguardedWrite()
	}
	return s.appliedTwice()
}

// keys returns the key or the range that the suspicion is about. Unlike the page, a terminal has room for all of it.
func (s suspicion) keys() string {
	return keysOf(s.Key, s.End)
}

func keysOf(key, end string) string {
	if key == mvcc.FromKey && end == mvcc.FromKey {
		return tr.T("every key")
	}
	return readings.Key(key)
}

func changed(c evidence.Change) claim.Changed {
	return claim.Changed{Key: c.Key, Revision: c.Revision, At: c.At, By: c.By}
}

func expired(c evidence.Change) claim.Changed {
	expiry := changed(c)
	expiry.IsExpiry = true
	return expiry
}

func lasted(from, to sim.Time) (claim.Claim, say.Span) {
	return claim.Lasted{From: from, To: to, Span: to - from}, say.Span(to - from)
}

func (s suspicion) lostRegistration() say.Line {
	gone := claim.Unchanged{Key: s.Key, Since: s.Loss.Revision}
	owned := claim.Expiries{Client: s.Client, Leases: []int64{s.Lease}}
	ran, span := lasted(s.Loss.At, s.now)
	return say.That(claim.All{owned, expired(s.Loss), gone}, "%v lost the key %s, and never wrote it again.", s.Client,
		s.keys()).Bad().
		With(say.That(expired(s.Loss), "Its lease expired at %v.", say.Clock(s.Loss.At))).
		With(say.That(claim.All{ran, gone}, "The program kept running for %v without it.", span))
}

func (s suspicion) missed() claim.Missed {
	c := claim.Missed{Client: s.Client, Record: s.Record, Member: s.Member, By: s.Until}
	for _, change := range s.Missed {
		c.Revisions = append(c.Revisions, change.Revision)
	}
	return c
}

// harm says which changes a watch has missed. There may have been more than were counted.
func (s suspicion) harm() say.Sentence {
	first, n := s.Missed[0], len(s.Missed)
	return say.Plural(claim.All{s.missed(), changed(first)}, n,
		"It missed %v change: %s, at revision %d. The program did not read that key either.",
		"It missed at least %v changes, starting with %s at revision %d. The program did not read those keys either.",
		say.Count(n), readings.Key(first.Key), first.Revision)
}

func (s suspicion) ending() say.Sentence {
	ended := claim.Failures{Client: s.Client, Records: []uint64{s.Record}, Error: s.Error}
	return say.That(ended, "The watch ended with an error (%s).", errorText(s.Error))
}

func (s suspicion) lostWatch() say.Line {
	never := claim.All{s.missed(), claim.Not{Claim: claim.Rewatched{Record: s.Record}}}
	return say.That(never, "%v lost its watch on %s, and never reopened it.", s.Client, s.keys()).Bad().
		With(s.ending()).With(s.harm())
}

func (s suspicion) watchGap() say.Line {
	reopened := claim.Rewatched{Record: s.Record, Revision: s.Resumed}
	return say.That(claim.All{s.missed(), reopened}, "%v reopened its watch on %s with a gap.", s.Client, s.keys()).Bad().
		With(s.ending()).
		With(s.harm()).
		With(say.That(reopened, "The new watch began at revision %d.", s.Resumed))
}

func (s suspicion) staleWatch() say.Line {
	stranded := claim.All{s.missed(), claim.LacksLeader{Record: s.Record, At: s.Until}}
	waited, span := lasted(s.At, s.Until)
	return say.That(stranded, "%v's watch on %s stayed on %v while that member was cut off.", s.Client, s.keys(),
		s.Member).Bad().
		With(say.That(claim.All{stranded, waited}, "The watch was out of date for %v, and reported no error.", span)).
		With(s.harm())
}

func (s suspicion) lateWriter(wrote claim.Claim) say.Sentence {
	waited := claim.WasQueued{Key: s.Loss.Key, At: s.Loss.At}
	first := claim.All{wrote, claim.Not{Claim: waited}}
	switch s.Place {
	case evidence.Waiter:
		return say.That(claim.All{wrote, waited}, "%v wrote %s, although its key had expired while it waited for its turn.",
			s.Client, s.keys())
	case evidence.Leader:
		return say.That(first, "%v wrote %s after it had lost leadership.", s.Client, s.keys())
	}
	return say.That(first, "%v wrote %s after it had lost its lock.", s.Client, s.keys())
}

func (s suspicion) unguardedWrite() say.Line {
	write := changed(s.Write)
	write.IsUnguarded = true
	late, span := lasted(s.Loss.At, s.Write.At)
	line := s.lateWriter(claim.All{write, expired(s.Loss), late}).Bad().
		With(say.That(expired(s.Loss), "Its key %s expired at %v.", readings.Key(s.Loss.Key), say.Clock(s.Loss.At))).
		With(say.That(claim.All{write, late}, "A write without a condition was applied %v later, at revision %d.", span,
			s.Write.Revision))

	rival := s.Rival
	switch {
	case rival.Key == "":
		read := claim.HasRead{Client: s.Client, Key: s.Key, Revision: 1, By: s.Loss.At}
		return line.With(say.That(read, "It had read that key while it was in charge."))
	case rival.Revision < s.Write.Revision:
		return line.With(say.That(claim.All{changed(rival), write},
			"It overwrote what %v, the rightful owner, had written at revision %d.", rival.By, rival.Revision))
	}
	return line.With(say.That(changed(rival), "%v wrote the same key as the rightful owner, at revision %d.", rival.By,
		rival.Revision))
}

func (s suspicion) appliedTwice() say.Line {
	first := changed(s.Loss)
	failed := claim.AppliedAnyway{Records: []uint64{s.Return}}
	if s.Rival.Key != "" {
		twice := claim.All{failed, claim.Repeated{Record: s.Return}, first, changed(s.Write)}
		return say.That(twice, "%v retried a write to %s, and both attempts were applied.", s.Client, s.keys()).Bad().
			With(say.That(twice, "They took effect at revisions %d and %d.", s.Loss.Revision, s.Write.Revision)).
			With(say.That(claim.All{twice, changed(s.Rival)}, "The second undid a write that %v had made in between.",
				s.Rival.By))
	}

	refused := claim.All{failed, claim.Repeated{Record: s.Return, IsRefused: true}, first}
	line := say.That(refused, "%v retried a transaction on %s that had already succeeded.", s.Client, s.keys()).Bad().
		With(say.That(refused, "The first attempt returned an error, but took effect at revision %d.", s.Loss.Revision))
	if s.Write.Key != "" {
		return line.With(say.That(claim.All{refused, changed(s.Write)},
			"So the retry's comparison failed, and the program updated the key again, at revision %d.", s.Write.Revision))
	}
	unread := claim.Not{Claim: claim.HasRead{Client: s.Client, Key: s.Key, Revision: s.Loss.Revision, By: s.Until}}
	return line.With(say.That(claim.All{refused, unread},
		"So the retry's comparison failed, and the program did not read the key to find out why."))
}
