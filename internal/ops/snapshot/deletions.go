package snapshot

import (
	"cmp"
	"slices"
	"strings"
)

// Deletion is a burst of deletes, of keys that are still gone. Keys with a lease, such as Events, are meant to go, and
// do not count.
type Deletion struct {
	After, Last int64 // the revision before its first delete, and that of its last
	Keys        int64
	Changed     int64  // keys that were written during the burst, so that revision After lacks their last values
	ValueBytes  int64  // of one value of each key
	StoredBytes int64  // of all their values
	Prefix      string // that most of them have

	score int64
}

// A delete adds to the score of a burst. Creating a key takes as much away, so that turnover is not a burst, and any
// other write takes 1, so that occasional deletes do not add up to one.
const deleteScore, leastScore = 20, 20 * 20

// Deletions returns the largest bursts, in the order in which they happened.
func (db *DB) Deletions(most int) []Deletion { return db.deletions(most, leastScore) }

// LargestDeletion returns the largest burst, even one of only two keys, or the zero value.
func (db *DB) LargestDeletion() Deletion { return cmp.Or(db.deletions(1, 2*deleteScore)...) }

func (db *DB) deletions(most int, threshold int64) []Deletion {
	if db.Total.Tombstones == 0 {
		return nil
	}
	top := ranking[Deletion]{most: most, compare: func(a, b Deletion) int { return cmp.Compare(b.score, a.score) }}
	var burst Deletion
	var score int64
	end := func() {
		if burst.score >= threshold {
			top.add(burst)
		}
		burst, score = Deletion{}, 0
	}
	seen := make([]bool, len(db.Keys))
	for s := range db.index.all() {
		crossesCompaction := burst.After < db.CompactRevision && s.revision > db.CompactRevision
		if s.revision != burst.Last && (score <= max(burst.score-leastScore, 0) || crossesCompaction) {
			end()
		}
		switch k := db.Keys[s.key]; {
		case k.HadLease:
		case k.Deleted && s.revision == k.Revision:
			score += deleteScore
			if score > burst.score {
				burst = Deletion{After: cmp.Or(burst.After, s.revision-1), Last: s.revision, score: score}
			}
		case !seen[s.key] || k.Tombstones > 1:
			seen[s.key], score = true, score-deleteScore
		default:
			score--
		}
	}
	end()
	for i := range top.list {
		db.describe(&top.list[i])
	}
	slices.SortFunc(top.list, func(a, b Deletion) int { return cmp.Compare(a.After, b.After) })
	return top.list
}

func (db *DB) describe(d *Deletion) {
	const sampledNames = 1000 // roughly, to find the usual prefix
	var names []string
	changed, stride := make([]bool, len(db.Keys)), d.score/deleteScore/sampledNames+1
	for s := range db.index.all() {
		switch k := db.Keys[s.key]; {
		case s.revision <= d.After || !k.Deleted || k.HadLease || k.Revision > d.Last:
		case s.revision == k.Revision:
			if d.Keys%stride == 0 {
				names = append(names, k.Name)
			}
			d.Keys++
			d.StoredBytes += k.StoredBytes
			d.ValueBytes += k.StoredBytes / max(int64(k.Revisions-k.Tombstones), 1)
		case !changed[s.key]:
			changed[s.key] = true
			d.Changed++
		}
	}
	d.Prefix = usualPrefix(names)
}

// usualPrefix returns a prefix that ends with a slash and that at least four fifths of some names have, or "".
func usualPrefix(names []string) string {
	if names == nil {
		return ""
	}
	slices.Sort(names)
	// Leave out a tenth at each end. The names in between share whatever the outermost two share.
	a, b, n := names[len(names)/10], names[len(names)-1-len(names)/10], 0
	for n < min(len(a), len(b)) && a[n] == b[n] {
		n++
	}
	return a[:strings.LastIndexByte(a[:n], '/')+1]
}
