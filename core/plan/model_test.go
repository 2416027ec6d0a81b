package plan

import (
	"testing"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// The calculated parts of the planner, compared with simulations of the same plans.

func parsed(t *testing.T, text string) Plan {
	t.Helper()
	p, err := Parse(text)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestSizeMatchesFilledStore(t *testing.T) {
	for _, text := range []string{
		"size=small", "size=medium", "size=large", "nodes=300", "size=small&pod-size=2kB", "size=small&pod-size=30kB",
		"size=small&changes=0", "size=small&retention=20m&events=5m", "size=small&compaction=never&quota=256Mi",
		"size=etcd", "size=etcd&object-size=100&writes=20", "size=etcd&object-size=5kB", "objects=50k&writes=30",
	} {
		p := parsed(t, text)
		share := p.Share(p.horizon(), 12_000)
		f, filled := NewFilling(p, NewStore(share), share), int64(0)
		for f.Begin(); f.Now < p.horizon(); f.Step() {
			filled, _ = f.Sizes()
		}
		_, file := p.peak()
		t.Logf("%s: calculated %d, filled %d, %d%% apart", text, file, filled, off(file, filled))
		if off(file, filled) > 25 {
			t.Errorf("%s is more than 25%% apart", text)
		}
	}
}

// The files of real members, from docs/performance.md.
func TestSizeMatchesRealMembers(t *testing.T) {
	for text, measured := range map[string]int64{
		"size=small&nodes=20&pods=5000&changes=2&pod-size=12kB&events=5m": 98_000_000,
		"size=etcd&objects=40000&object-size=2kB&writes=3&defrag=30m":     174_000_000,
		"size=etcd&objects=20000&object-size=20kB&writes=4":               483_000_000,
	} {
		p := parsed(t, text)
		if _, file := p.peak(); off(file, measured) > 10 {
			t.Errorf("%s: calculated %d, measured %d", text, file, measured)
		}
	}
}

func TestDiskMatchesTrials(t *testing.T) {
	trial := func(p Plan) Rate {
		c := config.Default()
		c.Members, c.Own = int(p.Members), p.times()
		_, mean := p.Writes()
		x, err := NewTrial(c, script.Load{Client: "c1", Clients: 100, PerSecond: int(p.rate()), ValSize: int(mean)})
		for err == nil && !x.Done() {
			err = x.Step()
		}
		if err != nil {
			t.Fatal(err)
		}
		return x.Writes
	}
	instant := trial(Default().withInstantDisk())
	for _, text := range []string{"", "fsync-p50=5ms&fsync-p99=20ms", "fsync-p50=30ms&fsync-p99=100ms", "iops=80",
		"disk-rate=1"} {
		p := parsed(t, text)
		got, want := p.withDisk(instant), trial(p)
		t.Logf("%s: p50 %v and %v, p99 %v and %v", text, got.P50, want.P50, got.P99, want.P99)
		for _, pair := range [][2]sim.Time{{got.P50, want.P50}, {got.P99, want.P99}} {
			if off(int64(pair[0]), int64(pair[1])) > 60 {
				t.Errorf("%s: calculated %v, simulated %v", text, pair[0], pair[1])
			}
		}
	}
}
