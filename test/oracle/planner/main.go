// The program planner checks what core/plan says: sizes of the database beside etcd's own store and beside a real
// member, filled with the same writes; memory, times and bytes of a watch event beside that member's; throughputs
// beside those that etcd has published. The last line is the verdict. Only sizes decide it: the rest depends on the
// machine.
//
//	go run ./planner                                  # all of it
//	go run ./planner 'size=small&events=10m' PLAN...  # only a real member, with these plans
package main

import (
	"fmt"
	"math"
	"os"
	"runtime"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/plan"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// allowed is how many percent a size may be off.
const allowed = 10

// served are the plans that a real member gets. Of core/plan's constants, only the factor for defragmentation was
// fitted to them: keep it so.
var served = []string{
	"size=small&nodes=20&pods=5000&changes=2&pod-size=12kB&events=5m",
	"size=etcd&objects=40000&object-size=2kB&writes=3&defrag=30m",
	"size=etcd&objects=20000&object-size=20kB&writes=4",
}

func main() {
	plans := os.Args[1:]
	if len(plans) == 2 && plans[0] == "member" {
		serve(plans[1])
	}
	var off []float64
	if len(plans) == 0 {
		plans, off = served, compareStores()
		throughputs()
		compareStall()
	}
	diskRate := measureDisk()
	fmt.Printf("this machine has %d processors, and its disk writes %d MB/s\n", runtime.NumCPU(), diskRate)
	for _, text := range plans {
		off = append(off, compareServer(text, diskRate)...)
	}
	bad, worst := 0, 0.0
	for _, x := range off {
		worst = max(worst, math.Abs(x))
		if math.Abs(x) > allowed {
			bad++
		}
	}
	fmt.Printf("planner-check: %d sizes beside etcd's, %d more than %d %% off, at the most %.1f %%\n", len(off), bad,
		allowed, worst)
	if bad > 0 {
		os.Exit(1)
	}
}

// compareStores returns how many percent the sizes of core/mvcc are off those of etcd's store, for several plans.
func compareStores() (off []float64) {
	for _, c := range []struct {
		name  string
		share int64 // one object and write in so many, so that real files are not too large
		alter func(*plan.Plan)
	}{
		{"small", 10, func(*plan.Plan) {}},
		{"medium", 100, func(p *plan.Plan) { *p = plan.Default() }},
		{"small, pods of 100 kB", 10, func(p *plan.Plan) { p.PodBytes = 100_000 }},
		{"small, never compacted", 10, func(p *plan.Plan) { p.Compaction = 0 }},
		{"small, defragmented every 15 minutes", 10, func(p *plan.Plan) { p.Defrag = 15 * sim.Minute }},
		{"no Kubernetes, history of 15 minutes", 50, func(p *plan.Plan) {
			*p, _ = plan.Parse("size=etcd&retention=15m&defrag=30m")
		}},
	} {
		p := plan.Sizes[0].Plan
		c.alter(&p)
		p.Events = 20 * sim.Minute // so that they begin to go
		off = append(off, compareSizes(c.name, p, c.share)...)
	}
	return off
}

// compareSizes fills both stores for 40 minutes, and returns how many percent ours is off every five.
func compareSizes(name string, p plan.Plan, share int64) (off []float64) {
	theirs := newReal(max(mvcc.CompactionBatch/int(share), 1))
	defer theirs.close()
	fillings := [...]*plan.Filling{plan.NewFilling(p, plan.NewStore(share), share), plan.NewFilling(p, theirs, share)}
	fmt.Printf("%s, one object and write in %d\n", name, share)
	for _, f := range fillings {
		f.Begin()
	}
	for at := 5 * sim.Minute; at <= 40*sim.Minute; at += 5 * sim.Minute {
		for _, f := range fillings {
			for f.Now < at {
				f.Step()
			}
		}
		file, used := fillings[0].Sizes()
		realFile, realUsed := fillings[1].Sizes()
		a, b := percent(file, realFile), percent(used, realUsed)
		off = append(off, a, b)
		const mb = 1_000_000
		fmt.Printf("  %5v file %5d MB, etcd's %5d %+5.1f %%   in use %5d MB, etcd's %5d %+5.1f %%\n", at, file/mb,
			realFile/mb, a, used/mb, realUsed/mb, b)
	}
	return off
}

func percent(got, want int64) float64 { return 100 * float64(got-want) / float64(want) }

// published is etcd's own table (op-guide/performance.md: etcd 3.2, three members of 8 processors, keys of 8 and values
// of 256 bytes).
var published = [...]struct {
	text      string
	clients   int
	all       bool // of the members are asked, not the leader alone
	reads     int
	serial    bool
	perSecond int64
	mean      sim.Time
}{
	{"write, 1 client, leader", 1, false, 0, false, 583, 1600},
	{"write, 1000 clients, leader", 1000, false, 0, false, 44_341, 22_000},
	{"write, 1000 clients, all members", 1000, true, 0, false, 50_104, 20_000},
	{"linearizable read, 1 client", 1, false, 100, false, 1353, 700},
	{"linearizable read, 1000 clients", 1000, true, 100, false, 141_578, 5500},
	{"serializable read, 1 client", 1, false, 100, true, 2909, 300},
	{"serializable read, 1000 clients", 1000, true, 100, true, 185_758, 2200},
}

// throughputs prints what preset etcd gets for each row of the table.
func throughputs() {
	for _, row := range published {
		c := config.Default()
		c.Clients = 3
		l := script.Load{Clients: row.clients, KeySize: 8, ValSize: 256, Reads: row.reads, Serial: row.serial}
		loads := []script.Load{l}
		if row.all {
			loads = nil
			for i := 1; i <= c.Members; i++ {
				l.Clients = row.clients / c.Members
				l.Client, l.Endpoint = script.Name(sim.Client(i).String()), script.MemberName(i)
				loads = append(loads, l)
			}
		}
		t, err := plan.NewTrial(c, loads...)
		for err == nil && !t.Done() {
			err = t.Step()
		}
		if err != nil {
			fmt.Println(row.text, err)
			os.Exit(1)
		}
		r := t.Writes
		if row.reads > 0 {
			r = t.Reads
		}
		fmt.Printf("%-33s %7d/s, published %7d %+4.0f %%   mean %6v, published %6v %+4.0f %%\n", row.text, r.PerSecond,
			row.perSecond, percent(r.PerSecond, row.perSecond), r.Mean, row.mean, percent(int64(r.Mean), int64(row.mean)))
	}
}
