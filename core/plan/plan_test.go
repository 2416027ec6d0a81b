package plan

import (
	"errors"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/watch"
)

// run carries out a simulation to its end, without some trials.
func run(t testing.TB, p Plan, without ...int) *Simulation {
	t.Helper()
	s, err := New(p)
	if err != nil {
		t.Fatal(err)
	}
	for _, i := range without {
		s.trials[i].world = nil
	}
	for percent, last := 0, 0; percent < 100; last = percent {
		if percent, err = s.Step(); err != nil || percent < last {
			t.Fatalf("%d %% after %d %%: %v", percent, last, err)
		}
	}
	return s
}

// TestLimits makes one thing scarce at a time: that is the limit which is named.
func TestLimits(t *testing.T) {
	for text, want := range map[string]string{
		"fsync-p50=50ms&fsync-p99=300ms&reads=0":       "Write latency, p99",
		"iops=10&reads=0":                              "Write latency, p99",
		"compaction=never":                             "Database size",
		"retention=4h&quota=256MiB":                    "Database size",
		"defrag=1d&disk-rate=5":                        "Defragmentation pause",
		"cpu=1&reads=30,000":                           "Reads",
		"objects=1000&object-size=300kB&memory=256MiB": "Memory during a large list",
		// Values of which a thousand at a time would not fit into a browser.
		"objects=1&object-size=1000kB&writes=500&watchers=0&quota=100GiB&memory=1024GiB&disk-rate=20": "Writes",
	} {
		p, err := Parse("size=small&events=1m&" + text)
		if err != nil {
			t.Fatal(err)
		}
		if r := First(run(t, p).Rows()); r.What != want || r.Used() < Tight {
			t.Errorf("%s: %s %d %%; want %s", text, r.Verdict(), r.Used(), want)
		}
	}
}

// simulated returns the rows of a small plan with some changes, by their names. Of the trials that take long it has
// only those that are named.
func simulated(t *testing.T, changes string, with ...int) map[string]Row {
	t.Helper()
	p, err := Parse("size=small&events=1m&" + changes)
	if err != nil {
		t.Fatal(err)
	}
	rows := map[string]Row{}
	without := slices.DeleteFunc([]int{timeWrites, timeReads, mostWrites, mostReads},
		func(i int) bool { return slices.Contains(with, i) })
	for _, r := range run(t, p, without...).Rows() {
		rows[r.What] = r
	}
	return rows
}

// TestBinds makes one thing slow at a time: that is what the highest rate of writes is said to be bound by.
func TestBinds(t *testing.T) {
	for changes, want := range map[string]string{
		"fsync-p50=50ms&fsync-p99=100ms":                 "fsync",
		"cpu=16&disk-rate=2000&members=5&pod-size=100kB": "the network",
		"cpu=1":        "CPU",
		"network=50ms": "waiting for a quorum",
		"disk-rate=5":  "disk throughput",
	} {
		if got := simulated(t, changes, mostWrites)["Writes"].Known; !strings.HasSuffix(got, "limited by "+want) {
			t.Errorf("%s: %s; want %s", changes, got, want)
		}
	}
}

// TestStall: writes go on one to two election timeouts after the leader's crash, if the others are a majority.
func TestStall(t *testing.T) {
	for changes, election := range map[string]sim.Time{"": sim.Second, "network=200ms": 4 * sim.Second, "members=2": 0} {
		r, there := simulated(t, changes)["Write outage after a leader crash"]
		if got := sim.Time(r.Value); there != (election > 0) || got < election || got > 2*election {
			t.Errorf("%q: %v, with an election timeout of %v", changes, got, election)
		}
	}
}

// TestMeasured keeps the rules at what a real member took (see result.go). These are the plans that the rules
// were fitted to, so it confirms nothing: make planner-check has others.
func TestMeasured(t *testing.T) {
	const memory, start, snapshot, pause = "Memory per member", "Restart time", "Snapshot transfer time",
		"Defragmentation pause"
	const mb, ms = 1_000_000, int64(sim.Millisecond)
	for changes, measured := range map[string]map[string]int64{
		"events=10m": {memory: 112 * mb, start: 1700 * ms},
		"size=etcd&objects=300000&object-size=100&writes=5":           {memory: 266 * mb, snapshot: 1400 * ms},
		"size=etcd&objects=2000&object-size=50kB&writes=3":            {memory: 909 * mb, snapshot: 821 * ms},
		"size=etcd&objects=2000&object-size=50kB&writes=3&defrag=1d":  {memory: 1239 * mb, pause: 1540 * ms},
		"size=etcd&objects=60000&object-size=500&writes=3&defrag=30m": {memory: 206 * mb},
	} {
		rows := simulated(t, changes+"&disk-rate=365")
		for what, want := range measured {
			got := rows[what].Value
			if what == memory && off(got, want) > 15 || got > 2*want || want > 2*got {
				t.Errorf("%s: %s: %d, measured %d", changes, what, got, want)
			}
		}
	}
}

// TestLargeValuesAmongSmall: free pages are used again as in a real member, whose file had 95 and 98 MB in two runs.
func TestLargeValuesAmongSmall(t *testing.T) {
	got := simulated(t, "nodes=20&pods=5000&changes=2&pod-size=12kB&events=5m")["Database size"].Value
	if off(got, 96_000_000) > 10 {
		t.Errorf("the file has %d bytes", got)
	}
}

// TestContinued: a database that grows to its quota has an index that grows with it.
func TestContinued(t *testing.T) {
	const changes, what = "size=etcd&object-size=10&writes=20&compaction=never&quota=", "Memory per member"
	more := simulated(t, changes+"2GiB")[what].Value - simulated(t, changes+"1GiB")[what].Value
	if more < 1<<30*5/4 {
		t.Errorf("1 GiB more of small revisions takes %d bytes more", more)
	}
}

// TestEventBytes holds fan-out against what core/watch says that etcd marshals.
func TestEventBytes(t *testing.T) {
	const frames, revision = 5 + 9, 1_000_000 // of gRPC and of HTTP/2
	m := watch.Message{Revision: revision, Events: []*mvcc.Change{{KV: mvcc.KeyValue{Key: strings.Repeat("k", 40),
		Value: strings.Repeat("v", 200), CreateRevision: revision, ModRevision: revision, Version: 2}}}}
	want := int64(m.Size(watch.Header{ClusterID: 1 << 63, MemberID: 1 << 63, Term: 2}) + frames)
	rows := simulated(t, "changes=1&pod-size=200&objects=1&object-size=200&writes=2&watchers=10")
	if got := rows["Watch fan-out"].Value; got != 3*10*want {
		t.Errorf("3 events of %d bytes to 10 clients: %d", want, got)
	}
}

// TestFewObjects: who has fewer objects than one in so many has as many bytes as they take, and they do not multiply.
func TestFewObjects(t *testing.T) {
	p, _ := Parse("size=etcd&objects=10&object-size=100kB&writes=1")
	f := NewFilling(p, NewStore(30), 30)
	f.Begin()
	if _, used := f.Sizes(); used < 1_000_000 || used > 2_000_000 {
		t.Errorf("1 MB take %d bytes", used)
	}
	for f.Now < sim.Hour {
		f.Step()
	}
	if _, used := f.Sizes(); used > 70_000_000 {
		t.Errorf("at most ten minutes of 100 kB a second take %d bytes", used)
	}
}

// TestWhatIsRare: few writes among many reads are timed, and slow growth of a large database is noticed.
func TestWhatIsRare(t *testing.T) {
	p, _ := Parse("size=etcd&objects=5000000&object-size=100&writes=1&reads=5000&compaction=never")
	s := run(t, p)
	if n, days := s.trials[timeWrites].Writes.Count, s.Reached()/sim.Hour/24; n < 20 || days < 50 || days > 90 {
		t.Errorf("%d writes were timed; the quota is reached after %d days, want about 70", n, days)
	}
}

// TestSame holds that two simulations of a plan come to the same.
func TestSame(t *testing.T) {
	a, b := run(t, Sizes[0].Plan), run(t, Sizes[0].Plan)
	if !reflect.DeepEqual(a.Rows(), b.Rows()) || !reflect.DeepEqual(a.Samples, b.Samples) {
		t.Errorf("%v\n%v", a.Rows(), b.Rows())
	}
}

// TestScale holds the rule by which sizes are scaled up: a store with a part of the objects and writes comes to that
// part of the sizes.
func TestScale(t *testing.T) {
	p := Sizes[0].Plan
	p.Events = 10 * sim.Minute
	var whole, part Filling
	for _, c := range []struct {
		f    *Filling
		most int64
	}{{&whole, 1 << 40}, {&part, 2500}} {
		share := p.Share(30*sim.Minute, c.most)
		*c.f = *NewFilling(p, NewStore(share), share)
		for c.f.Begin(); c.f.Now < 30*sim.Minute; {
			c.f.Step()
		}
	}
	file, used := whole.Sizes()
	file2, used2 := part.Sizes()
	t.Logf("whole: file %d, in use %d; one in %d: %d, %d", file, used, part.Share, file2, used2)
	if whole.Share != 1 || part.Share < 10 || off(file2, file) > 10 || off(used2, used) > 10 {
		t.Error("that is more than 10 % apart")
	}
}

// off returns how many percent a figure is off another.
func off(got, want int64) int64 { return 100 * max(got-want, want-got) / want }

// TestNeverCompacted: without compaction the quota is reached, if it is twice as large in twice the time.
func TestNeverCompacted(t *testing.T) {
	reached := func(quota int64) sim.Time {
		p := Sizes[0].Plan
		p.Compaction, p.Quota = 0, quota
		s, err := New(p)
		if err != nil || s.Samples[len(s.Samples)-1] != (Sample{s.Full, quota, quota}) {
			t.Fatalf("quota %d: samples %v, %v", quota, s.Samples, err)
		}
		return s.Reached()
	}
	once, twice := reached(128<<20), reached(256<<20)
	if more := reached(512 << 20); once == 0 || off(int64(more-twice), 2*int64(twice-once)) > 10 {
		t.Errorf("128 MiB are full after %v, 256 after %v, 512 after %v", once, twice, more)
	}
}

// TestText holds that a plan is read back from its text, and that the figure is named which cannot be.
func TestText(t *testing.T) {
	for _, z := range Sizes {
		if again, err := Parse(z.String()); err != nil || again != z.Plan {
			t.Errorf("%s is read back as %v, %v", z.Name, again, err)
		}
		if again, err := Parse("size=" + z.Name); err != nil || again != z.Plan {
			t.Errorf("%s is %v, %v", z.Name, again, err)
		}
	}
	for text, key := range map[string]string{"nodes=1,5": "nodes", "nodes=": "nodes", "nodes=1&pods=x": "pods",
		"pods=-1": "pods", "quota=1": "quota", "network=5": "network", "fsync-p50=1s": "fsync-p99", "size=huge": "plan",
		"weight=1": "plan", "events=99999999h": "events", "pods=0&changes=1": "changes", "writes=1": "objects",
		"compaction=1s": "compaction", "retention=never": "retention"} {
		var wrong *Error
		if _, err := Parse(text); !errors.As(err, &wrong) || wrong.Key != key || !errors.Is(err, ErrInvalid) {
			t.Errorf("%s: %v, want it to be about %s", text, err, key)
		}
	}
}

func BenchmarkMedium(b *testing.B) {
	for b.Loop() {
		run(b, Default())
	}
}
