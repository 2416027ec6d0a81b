package journal

import "github.com/etcdscope/etcdscope/core/chunk"

// Journal is what happened in a run, in order. It keeps the newest records, at least as many as Keep has set; what is
// older is computed anew when it is asked for (core/run), because a run replays exactly.
type Journal struct {
	records chunk.List[Record] // position is Seq; position 0 is unused
	hash    uint64
	keep    int
}

// dropped is how many go at once, at most: so few that the list uses their memory again at once.
const dropped = 1 << 10

// New returns an empty journal that keeps so many records.
func New(keep int) Journal {
	j := Journal{keep: keep}
	j.records.Reset(1)
	return j
}

// Clone returns a copy that goes on for itself. It shares the records.
func (j *Journal) Clone() Journal {
	c := *j
	c.records = j.records.Clone()
	return c
}

// Counted returns a copy without the records: it knows their number and their hash.
func (j *Journal) Counted() Journal {
	c := Journal{hash: j.hash, keep: j.keep}
	c.records.Reset(j.records.Len())
	return c
}

// Keep sets how many records are kept from now on, and drops the older ones.
func (j *Journal) Keep(n int) {
	j.keep = n
	j.Trim(n)
}

// Trim drops all but the newest n records. Unlike Keep, it lets the journal grow again.
func (j *Journal) Trim(n int) {
	if j.records.Len()-j.records.First() > n {
		j.records.DropFront(j.records.Len() - n)
	}
}

// Reuse lets the journal use the memory of another one's records, which nobody looks at any more.
func (j *Journal) Reuse(old *Journal) { j.records.Reuse(&old.records) }

// First and Next bound the records that are kept: First <= Seq < Next.
func (j *Journal) First() uint64 { return uint64(j.records.First()) }

// Next returns the Seq that the next record will have.
func (j *Journal) Next() uint64 { return uint64(j.records.Len()) }

// At returns a record that is kept; nil if it is not.
func (j *Journal) At(seq uint64) *Record {
	if seq < j.First() || seq >= j.Next() {
		return nil
	}
	return j.records.Ref(int(seq))
}

// Hash returns the rolling hash over all records since the start, kept or not.
func (j *Journal) Hash() uint64 { return j.hash }

// Add appends a record and returns its Seq.
func (j *Journal) Add(r *Record) uint64 {
	r.Seq = j.Next()
	j.hash = r.fold(j.hash)
	j.records.Append(*r)
	if j.records.Len()-j.records.First() > j.keep+min(j.keep/8, dropped) {
		j.records.DropFront(j.records.Len() - j.keep)
	}
	return r.Seq
}
