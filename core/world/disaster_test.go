package world

import (
	"fmt"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/testkit/tier"
)

// disaster is a run in which everything that a machine can lose is lost and brought back.
var disaster = []string{
	"put a 1", "snapshot save f", "crash n3", "etcdutl defrag --data-dir n3.etcd", "restart n3 --data-dir aside",
	"crash n3", "etcdutl defrag --data-dir n3.etcd", "restart n3 --data-dir n3.etcd", "crash n3", "corrupt n3 a 2",
	"restart n3", "crash n3", "wipe n3", "restart n3", "restart n3 --initial-cluster-state existing",
	"member remove n3", "crash n3", "member add n3", "wipe n3", "restart n3 --data-dir other", "crash n1", "crash n2",
	"restart n1 --force-new-cluster",
	"put b 1 --endpoint n1", "restart n2 --data-dir n2.etcd", "member add n2 --endpoint n1", "restart n2", "crash n1",
	"crash n2", "crash n3", "corrupt f",
	"snapshot restore f --skip-hash-check --bump-revision 10 --mark-compacted", "restart n1", "restart n2", "restart n3",
	"put c 1",
}

// TestDisasterClone holds that a clone shares nothing that either side writes: a run that is cloned before each
// command, each clone going on in its own way, goes on as one that never is.
func TestDisasterClone(t *testing.T) {
	run := func(cloned bool) *World {
		c := config.Default()
		c.Preset, c.Seed, c.CorruptCheckTime, c.InitialCorruptCheck = "etcd", 7, 3*sim.Second, true
		w, err := New(c, nil)
		if err != nil {
			t.Fatal(err)
		}
		w.Advance(6*sim.Second, 1e9)
		for i, line := range disaster {
			if cloned {
				stray(t, w.Clone(), disaster[(i+7)%len(disaster)])
			}
			command(t, w, line)
			w.Advance(w.Now()+6*sim.Second, 1e9)
			if w.Broken() != nil {
				t.Fatalf("%s: %v", line, w.Broken())
			}
		}
		return w
	}
	one, other := run(false), run(true)
	if one.Hash() != other.Hash() {
		t.Errorf("cloned: %016x, never cloned: %016x", other.Hash(), one.Hash())
	}
	for i, m := range one.Members() {
		if m.Up() {
			if kv, found, _ := m.Store().Get("c", 0); !found || kv.ModRevision != 13 {
				t.Errorf("%v: %+v", sim.Member(i+1), kv)
			}
		}
	}
	if one.Leader() == nil {
		t.Error("nobody leads in the end")
	}
}

// stray takes a clone another way. It changes a directory before anything is read from it.
func stray(t *testing.T, w *World, line string) {
	for _, line := range []string{"crash n3", "restart n3 --data-dir n3.etcd", "crash n3", "corrupt n3 a 9"} {
		command(t, w, line)
	}
	for _, line := range []string{line, "crash n1", "wipe n1", "crash n2", "corrupt n2 a 3",
		"restart n2 --force-new-cluster", "put d 1"} {
		command(t, w, line)
		w.Advance(w.Now()+sim.Second, 1e9)
	}
}

func command(t *testing.T, w *World, line string) {
	c, err := script.Parse(line)
	if err != nil {
		t.Fatal(err)
	}
	if err := w.Do(c); err != nil && w.Broken() == nil && !strings.Contains(err.Error(), ErrCommand.Error()) {
		t.Fatalf("%s: %v", line, err)
	}
}

// lines of which chaos is made: M is one of four machines, K one of four keys, D one of three directories.
var lines = []string{
	"put K 1", "put K 2 --endpoint M", "get K --endpoint M", "get K --consistency s --endpoint M", "crash M", "crash M",
	"restart M", "restart M", "restart M", "wipe M",
	"restart M --initial-cluster-state existing", "restart M --initial-cluster-state new", "restart M --data-dir D",
	"restart M --data-dir M.etcd", "restart M --force-new-cluster",
	"member remove M", "member add M", "member add M --learner", "member promote M", "move-leader M",
	"corrupt M K damaged", "compaction 5", "compaction 20", "alarm disarm",
	"snapshot save f", "corrupt f", "snapshot restore f",
	"snapshot restore f --skip-hash-check --bump-revision 100 --mark-compacted", "heal", "cut n1 - n2",
	"split n1 | n2,n3,n4",
	"pause M", "resume M", "watch k --prefix --endpoint M", "endpoint hashkv --cluster", "lease grant 5",
	"snapshot restore f --name M --data-dir D --initial-cluster n1=http://n1:2380,n2=http://n2:2380,n3=http://n3:2380 " +
		"--initial-advertise-peer-urls http://M:2380",
}

// TestChaos carries out whatever commands in whatever order. Nothing panics, and no rule is broken: where a member was
// started without what it had written, and two leaders of one term or a lost write come of it, the run says that data
// was lost by hand, and goes on.
func TestChaos(t *testing.T) {
	lost := 0
	for seed := range tier.Choose[uint64](50, 150) {
		r := rng.New(seed, "chaos")
		c := config.Default()
		c.Preset, c.Seed, c.SnapshotCount, c.CatchUp = "etcd", seed, 20, 5
		c.InitialCorruptCheck, c.CompactHashCheck = r.Intn(3) == 0, r.Intn(2) == 0
		c.CorruptCheckTime, c.CompactHashCheckTime = sim.Time(r.Intn(2)*2)*sim.Second, 2*sim.Second
		w, err := New(c, nil)
		if err != nil {
			t.Fatal(err)
		}
		w.Advance(3*sim.Second, 1e9)
		var done []string
		for range 60 {
			line := strings.NewReplacer("M", fmt.Sprint("n", 1+r.Intn(4)), "K", fmt.Sprint("k", r.Intn(4)), "D",
				fmt.Sprint("d", r.Intn(3))).Replace(lines[r.Intn(len(lines))])
			done = append(done, line)
			command(t, w, line)
			w.Advance(w.Now()+sim.Time(r.Intn(3_000_000)), 1e9)
		}
		if w.Broken() != nil {
			t.Errorf("seed %d: %v after %q", seed, w.Broken(), done)
		}
		for i, marks := 0, w.Observer().Timeline().Marks(); i < marks.Len(); i++ {
			if strings.Contains(marks.Ref(i).Text, "restarted without data") {
				lost++
			}
		}
	}
	if lost == 0 {
		t.Error("no run had its judging ended because data was lost by hand")
	}
}

// TestJoinAfterRestore holds that a member that joins a restored cluster gets what the backup held: it is in no log.
func TestJoinAfterRestore(t *testing.T) {
	w, err := New(config.Config{Members: 3, Clients: 1, Preset: "etcd", Seed: 3}, nil)
	if err != nil {
		t.Fatal(err)
	}
	w.Advance(3*sim.Second, 1e9)
	for _, line := range []string{
		"put a 1", "snapshot save f", "crash n1", "crash n2", "crash n3", "snapshot restore f", "restart n1", "restart n2",
		"member remove n3", "member add n3", "restart n3", "put b 1",
	} {
		command(t, w, line)
		w.Advance(w.Now()+3*sim.Second, 1e9)
	}
	for i, m := range w.Members() {
		if !m.Up() || !m.Holds("a") || !m.Holds("b") {
			t.Errorf("%v: up %v, a %v, b %v", sim.Member(i+1), m.Up(), m.Holds("a"), m.Holds("b"))
		}
	}
	if w.Broken() != nil {
		t.Error(w.Broken())
	}
}

// TestStartsRefused holds why members do not start, or not for long, after their disk has lost something: that one is
// down in the end says little.
func TestStartsRefused(t *testing.T) {
	c := config.Default()
	c.Preset, c.Seed = "etcd", 2
	w, err := New(c, nil)
	if err != nil {
		t.Fatal(err)
	}
	w.Advance(6*sim.Second, 1e9)
	for _, step := range []struct{ lines, why string }{
		{"crash n3; wipe n3; restart n3", "has already been bootstrapped"},
		{"restart n3 --initial-cluster-state existing", "is out of range"},
		{"member remove n3; wipe n3; restart n3 --initial-cluster-state existing", "member count is unequal"},
		{"crash n1; crash n2; restart n3 --initial-cluster-state existing", "cannot fetch cluster info from peer urls"},
	} {
		next := w.Journal().Next()
		for line := range strings.SplitSeq(step.lines, "; ") {
			command(t, w, line)
			w.Advance(w.Now()+sim.Second, 1e9)
		}
		found := false
		for ; next < w.Journal().Next(); next++ {
			r := w.Journal().At(next)
			found = found || r.Where == sim.Member(3) && strings.Contains(r.Detail(), step.why)
		}
		if !found {
			t.Errorf("%s: nothing says that it %s", step.lines, step.why)
		}
	}
}
