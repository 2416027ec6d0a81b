package check_test

import (
	"testing"

	"github.com/etcdscope/etcdscope/core/check"
	"github.com/etcdscope/etcdscope/core/rule"
)

// TestViews reports to a judge what a program learns of the keys under /r/, whose history is: a made at 2, b at 3,
// something else at 4, a changed at 5, b deleted at 6.
func TestViews(t *testing.T) {
	a2, b3 := check.Seen{Key: "/r/a", Value: "1", Revision: 2}, check.Seen{Key: "/r/b", Value: "1", Revision: 3}
	a5, b6 := check.Seen{Key: "/r/a", Value: "2", Revision: 5}, check.Seen{Key: "/r/b", Revision: 6, Deleted: true}
	other := check.Seen{Key: "/r/a", Value: "3", Revision: 5}
	type report struct {
		state   bool
		objects []check.Seen
		rev     int64
	}
	for _, c := range []struct {
		name    string
		reports []report
		wrong   bool // the last is
	}{
		{"a state and all that follows", []report{{true, []check.Seen{a2, b3}, 4}, {false, []check.Seen{a5}, 5},
			{false, []check.Seen{b6}, 6}, {false, nil, 9}}, false},
		{"a newer state in between", []report{{true, []check.Seen{a2}, 2}, {true, []check.Seen{a5}, 6}, {false, nil, 6}},
			false},
		{"an older state", []report{{true, []check.Seen{a5}, 6}, {true, []check.Seen{a2}, 2}}, false},
		{"a state that lacks an object", []report{{true, []check.Seen{a2}, 4}}, true},
		{"a state with an old object", []report{{true, []check.Seen{a2, b3}, 5}}, true},
		{"a state with one that is gone", []report{{true, []check.Seen{a5, b3}, 6}}, true},
		{"a state that nobody has", []report{{true, []check.Seen{a5}, 99}}, true},
		{"a change left out", []report{{true, []check.Seen{a2, b3}, 4}, {false, []check.Seen{b6}, 6}}, true},
		{"a change twice", []report{{true, []check.Seen{a2, b3}, 4}, {false, []check.Seen{a5}, 5},
			{false, []check.Seen{a5}, 5}}, true},
		{"a change to another value", []report{{true, []check.Seen{a2, b3}, 4}, {false, []check.Seen{other}, 5}}, true},
		{"a bookmark ahead of what was sent", []report{{true, []check.Seen{a2, b3}, 4}, {false, nil, 5}}, true},
		{"a change that nobody made", []report{{true, []check.Seen{a5}, 6}, {false, []check.Seen{a5}, 7}}, true},
	} {
		s := check.NewStore()
		for _, x := range []check.Change{
			{Key: "/r/a", Value: "1", CreateRevision: 2, ModRevision: 2, Version: 1},
			{Key: "/r/b", Value: "1", CreateRevision: 3, ModRevision: 3, Version: 1},
			{Key: "/s", Value: "1", CreateRevision: 4, ModRevision: 4, Version: 1},
			{Key: "/r/a", Value: "2", CreateRevision: 2, ModRevision: 5, Version: 2}, {Key: "/r/b", ModRevision: 6},
			{Key: "/s", Value: "2", CreateRevision: 4, ModRevision: 7, Version: 2},
			{Key: "/s", Value: "2", CreateRevision: 4, ModRevision: 8, Version: 3},
			{Key: "/s", Value: "2", CreateRevision: 4, ModRevision: 9, Version: 4},
		} {
			s.Applied(1, []*check.Change{&x})
		}
		for i, x := range c.reports {
			var bad *check.Violation
			breaks := rule.ViewHasEachChange
			if x.objects == nil {
				breaks = rule.BookmarkIsReached
			}
			if x.state {
				breaks = rule.ViewIsHistory
				bad = s.Viewed(1, "/r/", "/r0", x.rev, x.objects)
			} else {
				bad = s.Followed(1, x.objects, x.rev)
			}
			if want := c.wrong && i == len(c.reports)-1; (bad != nil) != want || want && bad.Rule != breaks {
				t.Errorf("%s, step %d: %v", c.name, i+1, bad)
			}
		}
		s.Unviewed(1)
		if bad := s.Followed(1, []check.Seen{a2}, 99); bad != nil {
			t.Errorf("%s: a program that has ended is judged: %v", c.name, bad)
		}
	}
}

// TestUpdatesAndLists holds updates to the object that they were made of, and lists to what was written before.
func TestUpdatesAndLists(t *testing.T) {
	s := check.NewStore()
	s.Applied(1, []*check.Change{{Key: "a", Value: "1", CreateRevision: 2, ModRevision: 2, Version: 1}})
	s.Applied(1, []*check.Change{{Key: "a", Value: "2", CreateRevision: 2, ModRevision: 3, Version: 2}})
	s.Applied(1, []*check.Change{{Key: "a", Value: "3", CreateRevision: 2, ModRevision: 4, Version: 3}})
	for _, c := range []struct {
		before, rev int64
		wrong       bool
	}{{0, 2, false}, {2, 3, false}, {3, 4, false}, {2, 4, true}, {0, 3, true}, {1, 2, true}} {
		if bad := s.Updated("a", c.before, c.rev); (bad != nil) != c.wrong || c.wrong && bad.Rule != rule.UpdateOfNewest {
			t.Errorf("revision %d made of %d: %v", c.rev, c.before, bad)
		}
	}
	old := s.Listed(3, 4)
	if s.Listed(4, 4) != nil || s.Listed(5, 4) != nil || old == nil || old.Rule != rule.ListSeesWrites {
		t.Error("a list is held to another revision than that of the newest write")
	}
}
