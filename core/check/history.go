package check

import (
	"sort"

	"github.com/etcdscope/etcdscope/core/chunk"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Store judges what members do to their stores and what clients receive, while a run goes on: that all members have one
// history (rule.OneHistory), that watches keep the guarantees of etcd's API (watch.go), that answers fit into the
// history (answer.go), and that leases live as long as was promised (lease.go).
//
// The first member that applies a revision writes the history; all others, and all clients, are held to it. So within
// one event what members applied is reported before what clients received.
//
// The judge remembers the newest changes only, historyMost of them. Of what is older it says nothing.
type Store struct {
	history chunk.List[*Change] // in order of revision; all changes of a revision, or none
	last    int64               // the newest revision; 0: none is known yet
	whole   bool                // history begins with the first change that was ever made
	compact int64               // the highest revision that any member has compacted

	index   *index // made when it is first needed, and not shared with clones
	watches []watching
	leases  []lease
	views   []view
}

// Change is one put or deletion of a key, as a member made it or as a client received it. It is laid out as etcd's
// key-values are, so that one of a member's store is a Change without a copy: judge and store hold it once.
type Change struct {
	Key            string
	Value          string
	CreateRevision int64 // revision of the put that created the key; 0 of a deletion
	ModRevision    int64
	Version        int64 // puts since then; 0 of a deletion
	Lease          int64
}

// Deleted reports whether the change is a deletion.
func (c *Change) Deleted() bool { return c.Version == 0 }

// historyMost is how many changes are remembered; some more, because they are forgotten many at a time.
const (
	historyMost = 1 << 16
	forgetAt    = historyMost + 1<<12
)

// NewStore returns a judge for members whose stores are empty: at revision 1.
func NewStore() *Store { return &Store{last: 1, whole: true} }

// NewStoreFrom returns a judge for members whose stores may hold anything.
func NewStoreFrom() *Store { return &Store{} }

// Clone returns a judge that knows the same. It costs the same however long the history is.
func (s *Store) Clone() *Store {
	c := *s
	c.history, c.index = s.history.Clone(), nil
	c.watches = append([]watching(nil), s.watches...)
	c.leases = append([]lease(nil), s.leases...)
	c.views = append([]view(nil), s.views...)
	return &c
}

// Applied reports what a member changed at one revision, in order. It judges whether that is what the first member did
// that got there. A member may apply a revision again, after a crash. The judge keeps the changes: nobody may write to
// them any more.
func (s *Store) Applied(member uint64, changes []*Change) *Violation {
	rev := changes[0].ModRevision
	switch {
	case s.last == 0 || rev == s.last+1:
		for i := range changes {
			s.history.Append(changes[i])
		}
		s.last = rev
		s.forget()
		return nil
	case rev > s.last:
		return broken(rule.OneHistory, member,
			"Member %d skipped ahead to revision %d, but no member has gone past revision %d.", member, rev, s.last)
	case rev < s.oldest():
		return nil
	}
	at := s.seek(rev)
	for i := range changes {
		if at+i >= s.history.Len() || !s.history.At(at+i).equals(changes[i]) {
			return s.differs(member, changes[i], at+i)
		}
	}
	if end := at + len(changes); end < s.history.Len() && s.history.At(end).ModRevision == rev {
		return broken(rule.OneHistory, member, "At revision %d, member %d did not apply %v.", rev, member,
			s.history.At(end).describe())
	}
	return nil
}

// equals is quick where members share what they have applied.
func (c *Change) equals(d *Change) bool { return c == d || *c == *d }

func (s *Store) differs(member uint64, c *Change, at int) *Violation {
	if at < s.history.Len() && s.history.At(at).ModRevision == c.ModRevision {
		return broken(rule.OneHistory, member, "Member %d applied %v, but another member had applied %v.", member,
			c.describe(), s.history.At(at).describe())
	}
	return broken(rule.OneHistory, member, "Member %d applied %v, but another member had no such change at that revision.",
		member, c.describe())
}

// Compacted reports that a member has compacted its store to a revision: it need not know any more what was before
// that.
func (s *Store) Compacted(rev int64) { s.compact = max(s.compact, rev) }

// forget drops the oldest changes, whole revisions at a time, if there are too many.
func (s *Store) forget() {
	h := &s.history
	if h.Len()-h.First() < forgetAt {
		return
	}
	n := h.Len() - historyMost
	for n < h.Len() && h.At(n).ModRevision == h.At(n-1).ModRevision {
		n++
	}
	h.DropFront(n)
	s.whole = false
	if s.index != nil && len(s.index.prev) > 4*historyMost {
		s.index = nil
	}
}

// oldest returns the oldest revision that all is known of.
func (s *Store) oldest() int64 {
	switch h := &s.history; {
	case s.whole:
		return 0
	case h.Len() == h.First():
		return s.last + 1
	default:
		return h.At(h.First()).ModRevision
	}
}

// seek returns the position of the first change whose revision is not below rev. Mostly it is one of the newest, so the
// search begins at the end, in growing steps.
func (s *Store) seek(rev int64) int {
	h := &s.history
	low, high := h.First(), h.Len()
	for n, step := high, 1; step <= n-h.First(); step *= 2 {
		if h.At(n-step).ModRevision < rev {
			low = n - step + 1
			break
		}
		high = n - step
	}
	return low + sort.Search(high-low, func(i int) bool { return h.At(low+i).ModRevision >= rev })
}

// index finds the changes of a key. It is made of the history, and made anew by each clone that needs it: most never
// do.
type index struct {
	first  int            // position of the first change in it
	newest map[string]int // by key: position of the newest change
	prev   []int          // by position: that of the key's change before; -1: none
	keys   []string
	sorted bool
}

// find returns the index of the whole history.
func (s *Store) find() *index {
	x := s.index
	if x == nil {
		x = &index{first: s.history.First(), newest: map[string]int{}}
		s.index = x
	}
	for at := x.first + len(x.prev); at < s.history.Len(); at++ {
		key := s.history.At(at).Key
		before, ok := x.newest[key]
		if !ok {
			before, x.sorted = -1, false
			x.keys = append(x.keys, key)
		}
		x.prev = append(x.prev, before)
		x.newest[key] = at
	}
	return x
}

// at returns the newest change of a key up to a revision; nil if there is none. It is not known if that lies too far
// back.
func (s *Store) at(key string, rev int64) (c *Change, known bool) {
	x := s.find()
	i, ok := x.newest[key]
	for ok && i >= s.history.First() {
		if c := s.history.At(i); c.ModRevision <= rev {
			return c, true
		}
		i = x.prev[i-x.first]
		ok = i >= 0
	}
	return nil, s.whole
}

// value returns the version of a key that exists at a revision; nil if there is none.
func (s *Store) value(key string, rev int64) (c *Change, known bool) {
	c, known = s.at(key, rev)
	if c != nil && c.Deleted() {
		c = nil
	}
	return c, known
}

// within visits the keys of a range that have ever been changed, in order.
func (s *Store) within(key, end string, visit func(key string)) {
	x := s.find()
	if !x.sorted {
		sort.SliceStable(x.keys, func(i, j int) bool { return x.keys[i] < x.keys[j] })
		x.sorted = true
	}
	from := sort.Search(len(x.keys), func(i int) bool { return x.keys[i] >= key })
	for _, k := range x.keys[from:] {
		if !inRange(k, key, end) {
			return
		}
		visit(k)
	}
}

// inRange reports whether a key is in [first, end): end "" means the first key alone, "\x00" that there is no end.
func inRange(key, first, end string) bool {
	switch end {
	case "":
		return key == first
	case "\x00":
		return key >= first
	}
	return key >= first && key < end
}

// String describes a change: `the deletion of "color" at revision 7`.
func (c *Change) String() string { return c.describe().String() }

func (c *Change) describe() msg.Text {
	switch {
	case c.Deleted():
		return msg.New("the deletion of %s at revision %d", quote(c.Key), c.ModRevision)
	case c.Lease != 0:
		return msg.New("%s = %s at revision %d (version %d, created at %d, lease %d)", quote(c.Key), quote(c.Value),
			c.ModRevision, c.Version, c.CreateRevision, c.Lease)
	}
	return msg.New("%s = %s at revision %d (version %d, created at %d)", quote(c.Key), quote(c.Value), c.ModRevision,
		c.Version, c.CreateRevision)
}

// broken makes a Violation of a rule that is about no term. Node 0: it was not seen at one member.
func broken(id rule.ID, node uint64, template string, args ...any) *Violation {
	v := violation(id, msg.New(template, args...))
	v.Node = node
	return v
}
