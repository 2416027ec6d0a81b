package main

import (
	"context"
	"crypto/rand"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/etcdscope/etcdscope/core/plan"
	"github.com/etcdscope/etcdscope/core/sim"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"
)

// planClock lets an hour of a plan pass in seconds. Batches are committed by the plan's clock, not by the real one:
// how full pages get depends on how many writes a batch has. The interval is an hour, in nanoseconds.
const planClock = "unsafe-no-fsync: true\nbackend-batch-interval: 3600000000000"

// quickElection keeps out of the times that a lone member waits for its own election.
const quickElection = "heartbeat-interval: 5\nelection-timeout: 25"

// compareServer gives a real member all objects and writes of a plan, for as long as the planner simulates them, and
// prints the planner's rows beside what is measured. It returns how many percent the sizes are off.
func compareServer(text string, diskRate int64) (off []float64) {
	dir := must(os.MkdirTemp("", "planner"))
	defer os.RemoveAll(dir)
	p := must(plan.Parse(text))
	p.Processors, p.DiskRate, p.Watchers = int64(runtime.NumCPU()), diskRate, 1
	ours := simulate(p)
	fmt.Println("a real member,", text)
	m := newMember("first", dir)
	alone := []*member{m}
	m.start(alone, quickElection, planClock)
	defer m.close()
	m.await()
	file, inUse := fill(m, p, ours.Most.At)
	off = append(off, compare(ours, "Database size", file), compare(ours, "Database in use", inUse))
	compare(ours, "Memory per member", m.memory())

	m.kill()
	m.start(alone, quickElection) // it deletes old files of the log, as it would have done every 30 s
	m.await()
	if events := p.Changes + p.Puts; events > 0 {
		show("Bytes of a watch event", plan.Bytes, row(ours, "Watch fan-out").Value/events,
			eventBytes(m, (p.Changes*p.PodBytes+p.Puts*p.ObjectBytes)/events))
	}
	m.kill()
	m.uncache()
	compare(ours, "Restart time", timed(func() {
		m.start(alone, quickElection)
		m.await()
	}))
	compare(ours, "Snapshot transfer time", snapshot(m, dir))
	if p.Defrag == 0 { // then it has no such row
		p.Defrag = sim.Hour
		ours = simulate(p)
	}
	compare(ours, "Defragmentation pause", timed(func() { must(m.Defragment(context.Background(), m.url)) }))
	return off
}

func simulate(p plan.Plan) *plan.Simulation {
	s := must(plan.New(p))
	for must(s.Step()) < 100 {
	}
	return s
}

func row(s *plan.Simulation, what string) plan.Row {
	rows := s.Rows()
	return rows[slices.IndexFunc(rows, func(r plan.Row) bool { return r.What == what })]
}

// compare prints a row of the planner beside what was measured, and returns how many percent it is off.
func compare(s *plan.Simulation, what string, measured int64) float64 {
	r := row(s, what)
	return show(what, r.Unit, r.Value, measured)
}

func show(what string, u plan.Unit, ours, measured int64) (off float64) {
	off = percent(ours, measured)
	fmt.Printf("  %-34s %7s, etcd's %7s %+6.1f %%\n", what, u.Text(ours), u.Text(measured), off)
	return off
}

func timed(do func()) (micros int64) {
	began := time.Now()
	do()
	return time.Since(began).Microseconds()
}

// eventBytes returns how many bytes a watcher receives for each write of a value of some size.
func eventBytes(m *member, size int64) int64 {
	const key, events = "/registry/example.com/objects/object-0", 100
	var received atomic.Int64
	c := m.connect(grpc.WithContextDialer(func(ctx context.Context, to string) (net.Conn, error) {
		conn, err := new(net.Dialer).DialContext(ctx, "tcp", to)
		return counted{conn, &received}, err
	}))
	defer c.Close()
	watch := c.Watch(context.Background(), key, clientv3.WithCreatedNotify())
	<-watch
	received.Store(0)
	for range events {
		must(m.Put(context.Background(), key, strings.Repeat("v", int(size))))
		<-watch
	}
	return received.Load() / events
}

// counted is a connection that counts what it receives: TCP's payload, without the headers of packets.
type counted struct {
	net.Conn
	received *atomic.Int64
}

func (c counted) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	c.received.Add(int64(n))
	return n, err
}

// snapshot adds a learner, and returns how long it takes from its start until it has the database and its index.
func snapshot(leader *member, dir string) (micros int64) {
	m := newMember("second", dir)
	must(leader.MemberAddAsLearner(context.Background(), []string{m.peer}))
	micros = timed(func() {
		m.start([]*member{leader, m}, "initial-cluster-state: existing")
		m.ask(filled)
	})
	defer m.close()
	if len(must(filepath.Glob(filepath.Join(m.dir, "member", "snap", "*.snap")))) == 0 {
		panic("the learner got entries, not a snapshot: the plan has too few writes")
	}
	return micros
}

// compareStall prints how long writes stall when the leader of three members with etcd's default timers is killed.
func compareStall() {
	const crashes = 9
	dir := must(os.MkdirTemp("", "planner"))
	defer os.RemoveAll(dir)
	cluster := []*member{newMember("a", dir), newMember("b", dir), newMember("c", dir)}
	for _, m := range cluster {
		m.start(cluster)
		defer m.close()
	}
	var stalls []int64
	for range crashes {
		for _, m := range cluster {
			m.write()
		}
		i := slices.IndexFunc(cluster, func(m *member) bool { s := m.status(); return s.Leader == s.Header.MemberId })
		stalls = append(stalls, timed(func() {
			cluster[i].kill()
			cluster[(i+1)%len(cluster)].write()
		}))
		cluster[i].start(cluster)
	}
	slices.Sort(stalls)
	fmt.Printf("three real members, the leader killed %d times: from %s to %s\n", crashes, plan.Micros.Text(stalls[0]),
		plan.Micros.Text(stalls[crashes-1]))
	compare(simulate(plan.Sizes[0].Plan), "Write outage after a leader crash", stalls[crashes/2])
}

// measureDisk returns how many MB a second the disk writes that the members are on.
func measureDisk() int64 {
	const bytes = 256_000_000
	data := make([]byte, bytes)
	must(rand.Read(data))
	f := must(os.CreateTemp("", "planner"))
	defer os.Remove(f.Name())
	defer f.Close()
	return bytes / timed(func() {
		must(f.Write(data))
		check(f.Sync())
	})
}
