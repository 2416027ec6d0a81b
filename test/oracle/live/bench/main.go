// Command bench compares `etcdscope cluster` with three real members in one run: the time until they are ready, and the
// CPU time per put. It then follows the simulator's memory over a million puts. It needs Linux.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"log"
	"math/rand/v2"
	"net/http"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"golang.org/x/sync/errgroup"

	"github.com/etcdscope/etcdscope/test/oracle/live"
)

var (
	rounds   = flag.Int("rounds", 5, "how often each side is started and measured, in turn")
	puts     = flag.Int("puts", 50_000, "puts in each round")
	clients  = flag.Int("clients", 100, "clients, each of which has one put open at a time")
	longPuts = flag.Int("long", 1_000_000, "puts while the memory is followed")
	against  = flag.String("against", "", "another build of etcdscope to compare with instead of etcd")
)

const (
	valueSize = 256
	keys      = 1000
)

type cluster interface {
	PIDs() []int
	Stop() error
}

type starter func() (cluster, []string)

func main() {
	flag.Parse()
	etcd, err := live.Build("etcd")
	check(err)
	etcdscope, err := live.Build("etcdscope")
	check(err)

	simulated := func(program string, args ...string) starter {
		return func() (cluster, []string) {
			s, err := live.StartSimulated(program, args...)
			check(err)
			return s, s.Endpoints
		}
	}
	real := func() (cluster, []string) {
		r, err := live.StartReal(etcd)
		check(err)
		return r, r.Endpoints
	}

	if *against != "" {
		compare(simulated(etcdscope), simulated(*against), *against)
		return
	}
	compare(simulated(etcdscope), real, "etcd")
	followMemory(simulated(etcdscope, "auto-compaction=periodic:5s"))
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

// result is the figures of one side, with a value for each round.
type result struct {
	ready           []float64
	shared, private load // the clients have one connection to each member, or one each
}

type load struct{ cpu, rate []float64 }

func compare(simulated, other starter, name string) {
	var ours, theirs result
	for range *rounds {
		check(ours.measure(simulated))
		check(theirs.measure(other))
	}

	fmt.Printf("Medians of %d rounds\n\n| | etcdscope cluster | %s | Ratio |\n|---|---|---|---|\n", *rounds, name)
	row := func(name string, ours, theirs []float64) {
		fmt.Printf("| %s | %.0f | %.0f | %.2f |\n", name, median(ours), median(theirs), median(ours)/median(theirs))
	}
	row("Ready after, ms", ours.ready, theirs.ready)
	row("CPU per put, µs, shared connections", ours.shared.cpu, theirs.shared.cpu)
	row("CPU per put, µs, separate connections", ours.private.cpu, theirs.private.cpu)
	row("Puts per second, shared connections", ours.shared.rate, theirs.shared.rate)
	row("Puts per second, separate connections", ours.private.rate, theirs.private.rate)
}

func median(values []float64) float64 { return slices.Sorted(slices.Values(values))[len(values)/2] }

func (r *result) measure(start starter) (err error) {
	began := time.Now()
	c, endpoints := start()
	defer func() { err = errors.Join(err, c.Stop()) }()
	awaitReady(endpoints)
	r.ready = append(r.ready, time.Since(began).Seconds()*1e3)
	return errors.Join(r.shared.measure(c, connect(endpoints, 1)), r.private.measure(c, connect(endpoints, *clients)))
}

func (l *load) measure(c cluster, pool []*clientv3.Client) error {
	defer disconnect(pool)
	if err := put(pool, *puts/10); err != nil { // This opens the connections.
		return err
	}

	before, began := cpuTime(c), time.Now()
	err := put(pool, *puts)
	l.cpu = append(l.cpu, float64((cpuTime(c)-before).Microseconds())/float64(*puts))
	l.rate = append(l.rate, float64(*puts)/time.Since(began).Seconds())
	return err
}

// awaitReady returns when every member has served a linearizable read.
func awaitReady(endpoints []string) {
	for _, endpoint := range endpoints {
		for !isHealthy(endpoint) {
			time.Sleep(time.Millisecond)
		}
	}
}

func isHealthy(endpoint string) bool {
	response, err := http.Get(endpoint + "/health")
	if err != nil {
		return false
	}
	_ = response.Body.Close()
	return response.StatusCode == http.StatusOK
}

func connect(endpoints []string, count int) (pool []*clientv3.Client) {
	for range count {
		c, err := clientv3.New(clientv3.Config{Endpoints: endpoints, Logger: zap.NewNop()})
		check(err)
		pool = append(pool, c)
	}
	return pool
}

func disconnect(pool []*clientv3.Client) {
	for _, c := range pool {
		_ = c.Close()
	}
}

func put(pool []*clientv3.Client, count int) error {
	var sent atomic.Int64
	var group errgroup.Group
	for i := range *clients {
		c := pool[i%len(pool)]
		group.Go(func() error {
			value := make([]byte, valueSize)
			random := rand.NewChaCha8([32]byte{})
			for sent.Add(1) <= int64(count) {
				_, _ = random.Read(value) // It cannot fail.
				if _, err := c.Put(context.Background(), fmt.Sprint("/bench/", rand.N(keys)), string(value)); err != nil {
					return err
				}
			}
			return nil
		})
	}
	return group.Wait()
}

// cpuTime returns the user and system time of a cluster's processes.
func cpuTime(c cluster) (total time.Duration) {
	const tick, utime, stime = 10 * time.Millisecond, 13, 14
	for _, pid := range c.PIDs() {
		total += time.Duration(procField(pid, "stat", utime)+procField(pid, "stat", stime)) * tick
	}
	return total
}

func procField(pid int, file string, index int) int {
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/%s", pid, file))
	check(err)
	n, err := strconv.Atoi(strings.Fields(string(text))[index])
	check(err)
	return n
}

func followMemory(start starter) {
	const steps, resident = 10, 1
	c, endpoints := start()
	pool := connect(endpoints, 1)
	fmt.Printf("\n| Puts | Resident memory, MB |\n|---|---|\n")
	for step := 1; step <= steps && *longPuts > 0; step++ {
		check(put(pool, *longPuts/steps))
		fmt.Printf("| %d | %d |\n", *longPuts/steps*step, procField(c.PIDs()[0], "statm", resident)*os.Getpagesize()/1e6)
	}
	disconnect(pool)
	check(c.Stop())
}
