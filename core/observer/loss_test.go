package observer_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/check"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/observer"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// shown is a disaster whose consequences break Raft's rules: two of three disks are emptied, and the third comes back
// with what it had committed. At last that one is emptied, too, and others elected: all are of one mind again.
var shown = []string{
	"put a 1", "put a 2", "crash n1", "crash n2", "crash n3", "wipe n2", "wipe n3", "split n1 | n2,n3", "restart n2",
	"restart n3", "put b 1 --endpoint n2", "restart n1", "heal", "crash n1", "restart n1", "timeout n1", "put c 1",
	"crash n1", "wipe n1", "restart n1", "crash n2", "put d 1 --endpoint n3", "restart n2", "crash n3", "restart n3",
	"put e 1",
}

// after returns the world after commands, with time between them.
func after(t *testing.T, lines ...string) *world.World {
	t.Helper()
	w, err := world.New(config.Config{Members: 3, Clients: 1, Preset: "etcd", Seed: 3}, nil)
	if err != nil {
		t.Fatal(err)
	}
	w.Advance(3*sim.Second, 1e9)
	for _, line := range lines {
		c, err := script.Parse(line)
		if err == nil {
			err = w.Do(c)
		}
		if err != nil && !errors.Is(err, world.ErrCommand) {
			t.Fatalf("%s: %v", line, err)
		}
		w.Advance(w.Now()+3*sim.Second, 1e9)
	}
	return w
}

// afterLoss likewise, if data was lost and the cluster goes on.
func afterLoss(t *testing.T, lines ...string) *world.World {
	t.Helper()
	w := after(t, lines...)
	if who, _, _ := w.Observer().Loss(); w.Broken() != nil || who == "" || w.Leader() == nil {
		t.Fatalf("%v; lost: %q; leader: %v", w.Broken(), who, w.Leader())
	}
	return w
}

func moment(w *world.World) observer.Moment {
	return observer.Moment{Now: w.Now(), Members: w.Members()}
}

// TestLossExcusesWhatIsOlder holds that a loss explains what contradicts an election or a commit from before it, and
// that the judges go on: the same in a newer term is a violation.
func TestLossExcusesWhatIsOlder(t *testing.T) {
	w := afterLoss(t, shown...)
	o := w.Observer()
	_, lost, seen := o.Loss()
	if len(saysLost(w)) != 1 || !seen {
		t.Fatalf("shown: %v, %q", seen, saysLost(w))
	}
	term := uint64(w.Leader().Node().Term())
	if term <= lost {
		t.Fatalf("nobody was elected since term %d", lost)
	}
	for other := uint64(1); other <= 3; other++ {
		if v := o.Judge(moment(w), o.Elected(other, lost)); v != nil {
			t.Fatalf("two leaders of the term of the loss: %v", v)
		}
	}
	other := uint64(w.Leader().ID().Machine())%3 + 1
	if v := o.Judge(moment(w), o.Elected(other, term)); v == nil || v.Rule != rule.ElectionSafety {
		t.Errorf("two leaders of a newer term: %v", v)
	}
}

// TestLossAndStore holds that the judges of the store begin anew when everybody has applied something newer.
func TestLossAndStore(t *testing.T) {
	twice := &check.Violation{Rule: rule.OneHistory, Text: "Two members differ."}
	w := afterLoss(t, shown[:len(shown)-9]...)
	if v := w.Observer().Judge(moment(w), twice); w.Observer().Mixed(moment(w)) != (v == nil) {
		t.Errorf("old ones run: %v, broken: %v", w.Observer().Mixed(moment(w)), v)
	}
	w = afterLoss(t, shown...)
	o := w.Observer()
	if o.Mixed(moment(w)) {
		t.Fatal("an old one runs in the end")
	}
	rev := w.Leader().Store().Revision() + 1
	if v := o.Judge(moment(w), o.Applied(1, &check.Change{ModRevision: rev, Key: "x"})); v != nil {
		t.Fatal(v)
	}
	v := o.Judge(moment(w), o.Applied(2, &check.Change{ModRevision: rev, Key: "y"}))
	if v == nil || v.Rule != rule.OneHistory {
		t.Errorf("two members did different things after everybody went on: %v", v)
	}
}

// TestLossAndReads holds that a stale read is found unless somebody may be behind it who forgot.
func TestLossAndReads(t *testing.T) {
	lines := []string{"put a 1", "crash n3", "wipe n3", "restart n3 --initial-cluster-state existing"}
	stale := func(w *world.World, newer bool) {
		history := w.Observer().History()
		_, term, _ := w.Observer().Loss()
		if newer {
			term++
		}
		get := func(found bool, rev int64) {
			reply := api.RangeReply{}
			if found {
				reply.KVs = []mvcc.KeyValue{{Key: "a", Value: "1", ModRevision: rev}}
			}
			history.Append(client.Operation{
				Request: &etcd.Request{Client: sim.Client(1), Call: api.Range{Key: "a"}},
				Call:    w.Now(), Return: w.Now() + 1, After: history.Len(), Outcome: client.Acknowledged,
				Response: &etcd.Response{Reply: api.Reply{Header: api.Header{Revision: rev, RaftTerm: term}, Body: reply}},
			})
		}
		get(true, 2)
		get(false, 1)
	}
	verdict := func(w *world.World) check.Verdict {
		return w.Observer().Linearizable(w.Clients(), check.Budget{}).Verdict
	}
	w := afterLoss(t, lines...)
	if _, _, seen := w.Observer().Loss(); verdict(w) != check.Ok || seen {
		t.Fatalf("%v, shown: %v", verdict(w), seen)
	}
	c := w.Clone()
	if stale(c, false); verdict(c) != check.Unknown {
		t.Error("what somebody said who may have forgotten was judged")
	}
	if stale(w, true); verdict(w) != check.Violated {
		t.Error("a stale read of a newer term was not found")
	}
	before := afterLoss(t, append([]string{"put a 1"}, lines[1:]...)...)
	stale(before, true)
	before.Observer().LoseNow()
	stale(before, false)
	if verdict(before) != check.Violated {
		t.Error("a stale read from before the loss was excused")
	}
}

// saysLost returns the marks that say that data was lost by hand.
func saysLost(w *world.World) (list []string) {
	marks := w.Observer().Timeline().Marks()
	for i := range marks.Len() {
		if m := marks.Ref(i); strings.Contains(m.Text, "restarted without data") {
			list = append(list, m.Text)
		}
	}
	return list
}

// TestLostByHand holds when a member counts as one that was started without what it had written, and that what comes of
// it is marked without ending the run.
func TestLostByHand(t *testing.T) {
	for _, c := range []struct {
		lines []string
		lost  string
	}{
		{[]string{"crash n3", "restart n3"}, ""},
		{[]string{"crash n3", "wipe n3"}, ""},
		{[]string{"crash n3", "wipe n3", "restart n3 --initial-cluster-state new"}, ""}, // it does not start
		{[]string{"member remove n3", "member add n3", "restart n3"}, ""},
		{[]string{"crash n3", "restart n3 --data-dir d", "restart n3 --data-dir n3.etcd"}, ""},
		{[]string{"crash n3", "wipe n3", "restart n3 --initial-cluster-state existing"},
			"n3"},
		{[]string{"split n1 | n2 | n3", "crash n3", "wipe n3", "restart n3"}, "n3"},
		{[]string{"split n1 | n2 | n3", "crash n3", "restart n3 --data-dir d", "crash n3", "restart n3 --data-dir n3.etcd"},
			"n3"},
		{[]string{"split n1 | n2 | n3", "crash n3", "wipe n3", "restart n3", "crash n1", "restart n1 --force-new-cluster",
			"crash n2", "crash n3"}, ""},
	} {
		w := after(t, append([]string{"put a 1"}, c.lines...)...)
		if who, _, _ := w.Observer().Loss(); who != c.lost || w.Broken() != nil {
			t.Errorf("%q: %q; %v", c.lines, who, w.Broken())
		}
	}
	w := after(t, "put a 1", "crash n1", "crash n2", "crash n3", "wipe n2", "wipe n3", "split n1 | n2,n3", "restart n2",
		"restart n3", "put b 1 --endpoint n2", "restart n1", "heal", "crash n1", "restart n1", "timeout n1", "put c 1")
	if w.Broken() != nil || len(saysLost(w)) != 1 || w.Leader() == nil {
		t.Errorf("two of three disks emptied: %v, %q", w.Broken(), saysLost(w))
	}
}
