package plan

import (
	"fmt"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/etcdscope/etcdscope/core/sim"
	_ "github.com/etcdscope/etcdscope/internal/testkit/fixedseed"
)

// drawValue draws a valid value of a field, from some value up. Small values are as likely as large ones.
func drawValue(t *rapid.T, key string, least int64) int64 {
	f := &Fields[fieldIndex(key)]
	return rapid.Int64Range(max(f.Least, least), f.Most).Draw(t, key)
}

// drawInput draws the text of a plan that sets some of its fields.
func drawInput(t *rapid.T) string {
	text := "size=" + rapid.SampledFrom(Sizes[:]).Draw(t, "size").Name
	for i := range Fields {
		f, p := &Fields[i], Plan{}
		*f.in(&p) = drawValue(t, f.Key, 0)
		if f.unit == period && rapid.IntRange(0, 3).Draw(t, "never") == 3 {
			*f.in(&p) = 0
		}
		if rapid.Bool().Draw(t, "given") {
			text += "&" + f.Key + "=" + f.Text(p)
		}
	}
	return text
}

// drawPair draws two valid plans. The second has a value of one field that is at least as large.
func drawPair(t *rapid.T, keys ...string) (less, more Plan, key string) {
	type pair struct {
		less, more Plan
		key        string
		valid      bool
	}
	x := rapid.Custom(func(t *rapid.T) pair {
		text, key := drawInput(t), rapid.SampledFrom(keys).Draw(t, "field")
		f := &Fields[fieldIndex(key)]
		less, err := Parse(text)
		if err != nil {
			return pair{}
		}
		more := less
		*f.in(&more) = drawValue(t, key, *f.in(&less))
		more, err = Parse(text + "&" + key + "=" + f.Text(more))
		return pair{less, more, key, err == nil}
	})
	for {
		if p := x.Draw(t, "plans"); p.valid {
			return p.less, p.more, p.key
		}
	}
}

func TestMoreNeverGivesSmallerDatabase(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		for range 20 {
			less, more, key := drawPair(t, "nodes", "pods", "changes", "pod-size", "events", "objects", "object-size",
				"writes", "retention")
			_, before := less.peak()
			if _, after := more.peak(); after < before {
				t.Fatalf("a larger %s gives %d bytes instead of %d:\n%v\n%v", key, after, before, less, more)
			}
		}
	})
}

func TestEveryNodeAddsToDatabase(t *testing.T) {
	for _, rest := range []string{"", "&pods=10000&changes=40"} {
		before := int64(0)
		for nodes := 1; nodes <= 3000; nodes++ {
			p := parsed(t, fmt.Sprint("nodes=", nodes, rest))
			_, file := p.peak()
			if file <= before {
				t.Fatalf("%d nodes%s give %d bytes, and one fewer %d", nodes, rest, file, before)
			}
			before = file
		}
	}
}

func TestSlowerDiskNeverGivesFasterWrites(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		for range 20 {
			fast, slow, key := drawPair(t, "fsync-p50", "fsync-p99", "iops", "disk-rate")
			if key == "iops" || key == "disk-rate" {
				fast, slow = slow, fast
			}
			if fast.withInstantDisk() != slow.withInstantDisk() {
				t.Fatalf("%s changes the trials of writes", key)
			}
			p50 := sim.Time(rapid.Int64Range(1, 1e6).Draw(t, "p50"))
			trial := Rate{P50: p50, P99: 3 * p50, PerSecond: rapid.Int64Range(1, 1e5).Draw(t, "writes")}
			a, b := fast.withDisk(trial), slow.withDisk(trial)
			most := func(p *Plan) int64 { return about(p.limitedByDisk(trial, callersMost).PerSecond) }
			if b.P50 < a.P50 || b.P99 < a.P99 || b.P99 < b.P50 || most(&slow) > most(&fast) {
				t.Fatalf("a worse %s gives %+v and %d/s instead of %+v and %d/s:\n%v\n%v", key, b, most(&slow), a,
					most(&fast), fast, slow)
			}
		}
	})
}

// The same property, through whole simulations.
func TestWriteLatencyRisesWithFsync(t *testing.T) {
	var p99 []int64
	for _, fsync := range []string{"1ms", "100ms", "200ms"} {
		rows := simulated(t, "members=2&fsync-p99=1s&fsync-p50="+fsync, timeWrites)
		p99 = append(p99, rows["Write latency, p99"].Value)
	}
	if !slices.IsSorted(p99) || p99[0] == p99[2] {
		t.Errorf("p99: %v", p99)
	}
}

func TestLargerWorkloadNeverGetsSmallerMachines(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		less, more, key := drawPair(t, "pods", "changes", "objects", "reads")
		a, b := Recommend(less), Recommend(more)
		if b.Plan.Members < a.Plan.Members || b.Plan.Processors < a.Plan.Processors || b.Plan.Quota < a.Plan.Quota ||
			b.Plan.IOPS < a.Plan.IOPS {
			t.Fatalf("more %s:\n%v\n%v", key, a.Plan, b.Plan)
		}
		if err := b.Plan.Validate(); err != nil {
			t.Fatal(err)
		}
	})
}

func TestSamplesEndAtPeak(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		p, _, _ := drawPair(t, "nodes")
		_, want := p.peak()
		largest := int64(0)
		for _, x := range p.samples() {
			largest = max(largest, x.File)
			if x.InUse <= 0 || x.InUse > x.File {
				t.Fatalf("%+v of %v", x, p)
			}
		}
		if largest != want {
			t.Fatalf("the chart reaches %d, and the result is %d: %v", largest, want, p)
		}
	})
}
