package plan

import (
	"errors"
	"reflect"
	"testing"

	"github.com/etcdscope/etcdscope/core/sim"
)

// run carries out a simulation to its end.
func run(t testing.TB, p Plan) *Simulation {
	t.Helper()
	s, err := New(p)
	if err != nil {
		t.Fatal(err)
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
		"fsync-p50=50ms&fsync-p99=300ms&reads=0":       "Time to write, 99 of 100",
		"iops=10&reads=0":                              "Time to write, 99 of 100",
		"compaction=never":                             "Database file",
		"retention=4h&quota=256MiB":                    "Database file",
		"defrag=1d&disk-rate=5":                        "Pause for a defragmentation",
		"cpu=1&reads=30,000":                           "Reads",
		"objects=1000&object-size=300kB&memory=256MiB": "Memory of a member",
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
		for err == nil && !s.filled {
			_, err = s.Step()
		}
		if full := s.Full > 0; err != nil || full != (s.Samples[len(s.Samples)-1].File >= quota) {
			t.Errorf("quota %d: full %v, samples %v, %v", quota, full, s.Samples, err)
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
		"weight=1": "plan", "events=99999999h": "events", "pods=0": "changes", "writes=1": "objects",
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
