package topic

import (
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
)

// Store is a member's key-value store.
type Store struct {
	Member   sim.Host
	Keys     int
	Revision int64
}

// NoKeys is for a store that has never had one.
func (s Store) NoKeys() say.Line {
	return say.That(claim.All{claim.Is(s.Member, claim.Keys, 0), claim.AtMost(s.Member, claim.Revision, 1)},
		"There are no keys yet.").Plain()
}

// Contents is true of any store.
func (s Store) Contents() say.Sentence {
	counted := claim.All{claim.Is(s.Member, claim.Keys, s.Keys), claim.Is(s.Member, claim.Revision, s.Revision)}
	return say.Plural(counted, s.Keys, "The store has %s key at revision %d.", "The store has %s keys at revision %d.",
		say.Count(s.Keys), s.Revision)
}

// WouldCompact is for a revision that the store has, after the one at which it is compacted.
func (s Store) WouldCompact(revision int64) say.Line {
	clean := claim.Has(s.Member, claim.CompactsCleanly).For(revision)
	return say.That(clean, "Compacting at revision %d removes the crossed-out values.", revision).Plain().
		With(say.That(clean, "It keeps whatever a read at revision %d or later needs.", revision))
}

// Unreadable is for a read of a revision that the store has compacted.
func (s Store) Unreadable(read *Request) say.Line {
	gone := claim.All{claim.ReadsAt{Request: read.ID, Revision: read.Revision},
		claim.AtLeast(s.Member, claim.Compacted, read.Revision+1)}
	return say.That(gone, "Revision %d can't be read.", read.Revision).Bad().With(read.QuotedError())
}

// Read is for a read of a revision that the store still has.
func (s Store) Read(read *Request) say.Line {
	readable := claim.All{claim.ReadsAt{Request: read.ID, Revision: read.Revision},
		claim.AtMost(s.Member, claim.Compacted, read.Revision), claim.AtLeast(s.Member, claim.Revision, read.Revision)}
	return say.That(readable, "A read at revision %d returns the values shown in green.", read.Revision).Plain().
		With(say.That(readable, "For each key, that is the newest value at or before the revision."))
}

// Compacted is for a store that has been compacted at a revision.
func (s Store) Compacted(revision int64) say.Line {
	compacted := claim.AtLeast(s.Member, claim.Compacted, revision)
	return say.That(compacted, "Compaction at revision %d removed the values that had been replaced by then.", revision).
		Plain().With(say.That(compacted, "Reads and watches can no longer start before revision %d.", revision))
}

// Deleted is for a delete that the store has applied, and not compacted.
func (s Store) Deleted(deletion *Request) say.Line {
	made := deletion.made(s.Member, true)
	return say.That(made, "The delete created revision %d, a tombstone.", deletion.Revision).Plain().
		With(say.That(claim.All{made, claim.AtMost(s.Member, claim.Compacted, deletion.Revision-1)},
			"The key's old values stay readable until you compact."))
}

// Written is for a write that the store has applied.
func (s Store) Written(write *Request) say.Line {
	return say.That(write.made(s.Member, false), "The write created revision %d.", write.Revision).Plain()
}
