package check

import (
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// What clients of Kubernetes know is judged by etcd's history, too: each object is a key, and its resourceVersion is
// the revision of the newest change of that key. Whatever lies between (caches, connections that broke, servers that
// ended) may delay what a client learns, but not change it.

// Seen is an object as a client knows it, or its deletion.
type Seen struct {
	Key, Value string
	Revision   int64
	Deleted    bool
}

// view is what a program knows of all keys in a range.
type view struct {
	program  uint64
	key, end string
	at       int // position of the first change that it may still receive
}

// Viewed reports that a program was given a state: all objects with keys from key to end, as of a revision. It takes
// the place of whatever the program knew.
func (s *Store) Viewed(program uint64, key, end string, rev int64, objects []Seen) *Violation {
	s.Unviewed(program)
	s.views = append(s.views, view{program: program, key: key, end: end, at: s.seek(rev + 1)})
	if rev > s.last && s.last != 0 {
		return s.misled(program, rev, "no member has reached that revision")
	}
	given := map[string]bool{}
	for i := range objects {
		o := &objects[i]
		given[o.Key] = true
		if is, known := s.value(o.Key, rev); known && (is == nil || !o.shows(is)) {
			return s.misled(program, rev, "it has %v, which etcd did not", o.describe())
		}
	}
	if !s.whole || s.history.Len() > wideMost {
		return nil
	}
	missing := ""
	s.within(key, end, func(key string) {
		if is, _ := s.value(key, rev); is != nil && !given[key] && missing == "" {
			missing = key
		}
	})
	if missing != "" {
		return s.misled(program, rev, "it is missing key %s", quote(missing))
	}
	return nil
}

// Followed reports what changes a program has learned of next, and up to which revision it knows everything since.
func (s *Store) Followed(program uint64, changes []Seen, rev int64) *Violation {
	v := s.view(program)
	if v == nil {
		return nil
	}
	v.at = max(v.at, s.history.First())
	if bad := s.eachChange(v, changes); bad != nil {
		return bad
	}
	return s.bookmarkReached(v, rev)
}

func (s *Store) eachChange(v *view, changes []Seen) *Violation {
	for i := range changes {
		c := &changes[i]
		next := s.nextFor(v)
		if c.Revision < s.oldest() {
			continue
		}
		if next == nil || !c.shows(next) {
			return broken(rule.ViewHasEachChange, 0, "Informer %d received %v, but the next change was %v.", v.program,
				c.describe(), name(next))
		}
		v.at++
	}
	return nil
}

func (s *Store) bookmarkReached(v *view, rev int64) *Violation {
	if next := s.nextFor(v); next != nil && next.ModRevision <= rev {
		return broken(rule.BookmarkIsReached, 0,
			"Informer %d was told that it is up to date at revision %d, but has not received %v.", v.program, rev, name(next))
	}
	return nil
}

// Unviewed reports that a program has ended.
func (s *Store) Unviewed(program uint64) {
	for i := range s.views {
		if s.views[i].program == program {
			s.views = append(s.views[:i:i], s.views[i+1:]...)
			return
		}
	}
}

func (s *Store) view(program uint64) *view {
	for i := range s.views {
		if s.views[i].program == program {
			return &s.views[i]
		}
	}
	return nil
}

// nextFor returns the next change that a program is to learn of; nil if there is none yet.
func (s *Store) nextFor(v *view) *Change {
	for ; v.at < s.history.Len(); v.at++ {
		if c := s.history.At(v.at); inRange(c.Key, v.key, v.end) {
			return c
		}
	}
	return nil
}

// Updated judges an update that was made, at a revision, of the object that had the one before: somebody else's change
// between them would be lost. Before is 0 of an object that was created.
func (s *Store) Updated(key string, before, rev int64) *Violation {
	was, known := s.value(key, rev-1)
	is := int64(0)
	if was != nil {
		is = was.ModRevision
	}
	if !known || is == before {
		return nil
	}
	return broken(rule.UpdateOfNewest, 0,
		"Key %s was updated at revision %d based on revision %d, so its change at revision %d is lost.", quote(key), rev,
		before, is)
}

// Listed judges a state of which its client was promised that it shows all that was written before it asked.
func (s *Store) Listed(rev, written int64) *Violation {
	if rev >= written {
		return nil
	}
	return broken(rule.ListSeesWrites, 0,
		"A list returned revision %d, but the write at revision %d had been acknowledged before the request.", rev, written)
}

func (s *Store) misled(program uint64, rev int64, template string, args ...any) *Violation {
	return broken(rule.ViewIsHistory, 0, "Informer %d disagrees with etcd at revision %d: %v.", program, rev,
		msg.New(template, args...))
}

// shows reports whether an object, or its deletion, is what a change made.
func (o *Seen) shows(c *Change) bool {
	return o.Key == c.Key && o.Revision == c.ModRevision && o.Deleted == c.Deleted() && (o.Deleted || o.Value == c.Value)
}

// String names a change as short as it can be found.
func (o *Seen) String() string { return o.describe().String() }

func (o *Seen) describe() msg.Text {
	if o.Deleted {
		return msg.New("the deletion of %s at revision %d", quote(o.Key), o.Revision)
	}
	return msg.New("%s at revision %d", quote(o.Key), o.Revision)
}

func name(c *Change) msg.Text {
	if c == nil {
		return msg.New("none")
	}
	return (&Seen{Key: c.Key, Revision: c.ModRevision, Deleted: c.Deleted()}).describe()
}
