// Command buggy runs small etcd applications that each have one bug from a public report, to test whether fault
// injection finds it. All of them work as long as nothing fails.
//
//	buggy NAME            run the faulty version
//	buggy --fixed NAME    run the corrected version
//	buggy --list          print the names
//
// Run it under `etcdscope cluster`, which sets the endpoints. A program runs until SIGTERM or SIGINT and then exits 0.
// The two that check their own results exit 1 when they find damage.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"log"
	"maps"
	"math/rand/v2"
	"os"
	"os/signal"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
)

// These environment variables hold the endpoints of the two client machines.
const (
	firstMachine  = "ETCDCTL_ENDPOINTS"
	secondMachine = "ETCDSCOPE_C2_ENDPOINTS"
)

const (
	requestTimeout = 2 * time.Second
	retryDelay     = 500 * time.Millisecond
	leaseSeconds   = 5
)

// programs maps each name to its entry point. A program may return early, as a background task that has died does,
// and the process still keeps running.
var programs = map[string]func(ctx context.Context, fixed bool){
	"lost-registration": lostRegistration,
	"compacted-watch":   compactedWatch,
	"watch-gap":         watchGap,
	"partitioned-watch": partitionedWatch,
	"stale-leader":      staleLeader,
	"double-deposit":    doubleDeposit,
	"expired-token":     expiredToken,
}

func main() {
	fixed := flag.Bool("fixed", false, "run the corrected version")
	list := flag.Bool("list", false, "print the names of the programs")
	flag.Parse()
	if *list {
		for _, name := range slices.Sorted(maps.Keys(programs)) {
			fmt.Println(name)
		}
		return
	}
	program, known := programs[flag.Arg(0)]
	if !known || flag.NArg() != 1 {
		fmt.Fprintln(os.Stderr, "Usage: buggy [--fixed] NAME. To see the names, run: buggy --list")
		os.Exit(2)
	}

	log.SetFlags(log.Ltime | log.Lmicroseconds)
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM, os.Interrupt)
	defer stop()
	// Nothing waits for the program to clean up, because etcd may be unreachable and leases expire on their own.
	go program(ctx, *fixed)
	<-ctx.Done()
}

// configFor returns the client settings for the endpoints in an environment variable.
func configFor(machine string) clientv3.Config {
	endpoints := os.Getenv(machine)
	if endpoints == "" {
		log.Printf("%s is not set. Run this program under etcdscope cluster.", machine)
		os.Exit(2)
	}
	// By default, gRPC waits up to two minutes before it reconnects after a long outage.
	reconnect := grpc.ConnectParams{Backoff: backoff.DefaultConfig, MinConnectTimeout: requestTimeout}
	reconnect.Backoff.MaxDelay = time.Second
	return clientv3.Config{
		Endpoints:   strings.Split(endpoints, ","),
		DialTimeout: requestTimeout,
		// Pings are the only way for a stream to notice that its member is paused or unreachable. gRPC does not allow
		// an interval below 10 s.
		DialKeepAliveTime:    10 * time.Second,
		DialKeepAliveTimeout: requestTimeout,
		DialOptions:          []grpc.DialOption{grpc.WithConnectParams(reconnect)},
		Logger:               zap.NewNop(),
	}
}

// connect returns a client for one machine. It does not wait for a connection, so only bad settings make it fail.
func connect(machine string) *clientv3.Client {
	client, err := clientv3.New(configFor(machine))
	if err != nil {
		log.Printf("cannot use the endpoints in %s: %v", machine, err)
		os.Exit(2)
	}
	return client
}

// sleep waits for the duration, and reports whether ctx is still live.
func sleep(ctx context.Context, duration time.Duration) bool {
	select {
	case <-time.After(duration):
		return true
	case <-ctx.Done():
		return false
	}
}

// try calls request once, with a timeout.
func try(ctx context.Context, request func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	return request(ctx)
}

// retry calls request until it succeeds, and returns false if ctx ends first. A request that failed may still have
// taken effect, so it must be safe to repeat.
func retry(ctx context.Context, action string, request func(context.Context) error) bool {
	for {
		err := try(ctx, request)
		if err == nil {
			return true
		}
		log.Printf("cannot %s: %v", action, err)
		if !sleep(ctx, retryDelay) {
			return false
		}
	}
}

// newSession grants a lease and keeps it alive. It grants the lease itself because NewSession would do so without a
// timeout.
func newSession(ctx context.Context, client *clientv3.Client) (*concurrency.Session, error) {
	grantCtx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	lease, err := client.Grant(grantCtx, leaseSeconds)
	if err != nil {
		return nil, err
	}
	return concurrency.NewSession(client,
		concurrency.WithLease(lease.ID), concurrency.WithTTL(leaseSeconds), concurrency.WithContext(ctx))
}

// publish changes one of 20 keys under a prefix four times per second, so that watchers have something to see. It
// skips a change that fails, because another one follows shortly.
func publish(ctx context.Context, client *clientv3.Client, prefix string) {
	ctx = clientv3.WithRequireLeader(ctx) // A partitioned member then fails a write at once, instead of holding it up.
	for sleep(ctx, 250*time.Millisecond) {
		key := fmt.Sprintf("%sweb-%d", prefix, rand.N(20))
		change := clientv3.OpPut(key, strconv.Itoa(rand.N(1_000_000)))
		if rand.N(10) == 0 {
			change = clientv3.OpDelete(key)
		}
		err := try(ctx, func(ctx context.Context) error {
			_, err := client.Do(ctx, change)
			return err
		})
		if err != nil {
			log.Printf("cannot change %s: %v", key, err)
		}
	}
}

var errWatchClosed = errors.New("the watch channel was closed")

// cache is a local copy of the keys under a prefix. Each program decides how to keep it current.
type cache struct {
	client   *clientv3.Client
	prefix   string
	values   map[string]string
	revision int64 // The revision of the latest list or event.
}

// load replaces the contents with a new list, and returns false if ctx ends first.
func (c *cache) load(ctx context.Context) bool {
	ctx = clientv3.WithRequireLeader(ctx) // Without this, a list sent to a partitioned member waits for its timeout.
	return retry(ctx, "list "+c.prefix, func(ctx context.Context) error {
		list, err := c.client.Get(ctx, c.prefix, clientv3.WithPrefix())
		if err != nil {
			return err
		}
		c.values = map[string]string{}
		for _, kv := range list.Kvs {
			c.values[string(kv.Key)] = string(kv.Value)
		}
		c.revision = list.Header.Revision
		return nil
	})
}

// follow applies changes until the watch ends, and returns the reason. It starts at the given revision, or at the
// current one if that is 0.
func (c *cache) follow(ctx context.Context, from int64) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	for response := range c.client.Watch(ctx, c.prefix, clientv3.WithPrefix(), clientv3.WithRev(from)) {
		if err := response.Err(); err != nil {
			return err
		}
		for _, event := range response.Events {
			if event.Type == clientv3.EventTypeDelete {
				delete(c.values, string(event.Kv.Key))
			} else {
				c.values[string(event.Kv.Key)] = string(event.Kv.Value)
			}
			c.revision = event.Kv.ModRevision
		}
	}
	return errWatchClosed
}
