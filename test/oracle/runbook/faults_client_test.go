//go:build runbook && linux

package runbook

import (
	"context"
	"errors"
	"sync"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	"go.uber.org/zap"
	"google.golang.org/grpc"

	"github.com/etcdscope/etcdscope/internal/testkit/faults"
	"github.com/etcdscope/etcdscope/test/oracle/await"
)

// The fault test calls etcd's Go client as etcdctl does. Starting fifty etcdctl processes would take longer than an
// election.

const dialTimeout = 2 * time.Second

// connect returns a client of one member, with etcdctl's settings.
func (r *faultRun) connect(h host) *clientv3.Client {
	config := r.target.address(h)
	config.DialTimeout = dialTimeout
	config.DialKeepAliveTime = 2 * time.Second
	config.DialKeepAliveTimeout = 6 * time.Second
	config.Logger = zap.NewNop()
	c, err := clientv3.New(config)
	must(r.t, err)
	r.t.Cleanup(func() { _ = c.Close() })
	return c
}

func (r *faultRun) context() context.Context {
	ctx, cancel := context.WithTimeout(r.t.Context(), await.Patience)
	r.t.Cleanup(cancel)
	return ctx
}

func (r *faultRun) leader() (leader host) {
	c, ctx := r.connect(cp1), r.context()
	must(r.t, await.Until("there is a leader", func() bool {
		list, err := c.MemberList(ctx)
		must(r.t, err)
		status, err := clientv3.RetryMaintenanceClient(c, c.ActiveConnection()).Status(ctx, &pb.StatusRequest{})
		must(r.t, err)
		for _, member := range list.Members {
			for _, h := range hosts {
				if member.ID == status.Leader && member.Name == r.target.name(h) {
					leader = h
				}
			}
		}
		return leader != 0
	}))
	return leader
}

func (r *faultRun) state() (state faults.State) {
	c, ctx := r.connect(r.roles[faults.Third]), r.context()
	keys, err := c.Get(ctx, "", clientv3.WithPrefix())
	must(r.t, err)
	for _, kv := range keys.Kvs {
		state.Keys = append(state.Keys, string(kv.Key))
	}

	leases, err := c.Leases(ctx)
	must(r.t, err)
	for _, lease := range leases.Leases {
		life, err := c.TimeToLive(ctx, lease.ID)
		must(r.t, err)
		state.TTLs = append(state.TTLs, life.GrantedTTL)
	}

	list, err := c.MemberList(ctx)
	must(r.t, err)
	for _, member := range list.Members {
		state.PeerURLs = append(state.PeerURLs, member.PeerURLs...)
	}
	return state
}

// faultClients sends a run's requests.
type faultClients struct {
	run     *faultRun
	leases  map[string]clientv3.LeaseID // by request
	waves   map[wave]*clientv3.Client
	answers []faultAnswer // by request number
	waiting sync.WaitGroup
	ctx     context.Context
	cancel  func()
}

// wave is the requests that share a new connection.
type wave struct {
	to faults.Role
	at time.Duration
}

type faultAnswer struct {
	text string
	at   time.Time
}

// prepare creates the keys and leases that the requests work on.
func (r *faultRun) prepare() *faultClients {
	f := &faultClients{run: r, leases: map[string]clientv3.LeaseID{}, waves: map[wave]*clientv3.Client{},
		answers: make([]faultAnswer, len(r.requests))}
	f.ctx, f.cancel = context.WithCancel(r.t.Context())

	c, ctx := r.connect(cp1), r.context()
	for _, request := range r.requests {
		if ttl := request.PreparedTTL(); ttl > 0 {
			lease, err := c.Grant(ctx, ttl)
			must(r.t, err)
			f.leases[request.Name] = lease.ID
		}
		if request.PreparedKey() {
			_, err := c.Put(ctx, request.Name, "v1", clientv3.WithLease(f.leases[request.Name]))
			must(r.t, err)
		}
	}
	return f
}

func (f *faultClients) send(request faults.Request) {
	w := wave{request.To, request.At}
	if f.waves[w] == nil {
		f.waves[w] = f.run.connect(f.run.roles[request.To])
	}
	c := f.waves[w]

	f.waiting.Go(func() {
		ctx, cancel := context.WithCancel(f.ctx)
		defer cancel()
		start := time.Now()
		switch {
		case request.HasDeadline():
			ctx, cancel = context.WithTimeout(ctx, request.Patience)
			defer cancel()
		case request.At >= 0: // A clean shutdown delays the schedule, so the others wait for its end.
			time.AfterFunc(request.Patience, cancel)
		}

		err := f.call(ctx, c, request)
		answer := faultAnswer{text: faults.OK, at: time.Now()}
		// The member has the deadline too, and its error sometimes overtakes the client's own.
		atDeadline := request.HasDeadline() && time.Since(start) >= request.Patience
		switch {
		case err == nil:
		case ctx.Err() != nil || atDeadline:
			answer.text = faults.GaveUp
		default:
			answer.text = err.Error()
		}
		f.answers[request.Number] = answer
	})
}

func (f *faultClients) finish() []faultAnswer {
	f.cancel()
	f.waiting.Wait()
	return f.answers
}

func (f *faultClients) call(ctx context.Context, c *clientv3.Client, r faults.Request) (err error) {
	switch r.Kind {
	case faults.Put:
		_, err = c.Put(ctx, r.Name, "v1")
	case faults.PutWithLeader:
		_, err = c.Put(clientv3.WithRequireLeader(ctx), r.Name, "v1")
	case faults.Delete:
		_, err = c.Delete(ctx, r.Name)
	case faults.Txn:
		absent := clientv3.Compare(clientv3.Version(r.Name), "=", 0)
		_, err = c.Txn(ctx).If(absent).Then(clientv3.OpPut(r.Name, "v1")).Commit()
	case faults.Get:
		_, err = c.Get(ctx, r.Name)
	case faults.GetWithLeader:
		_, err = c.Get(clientv3.WithRequireLeader(ctx), r.Name)
	case faults.Serializable:
		_, err = c.Get(ctx, r.Name, clientv3.WithSerializable())
	case faults.Watch:
		err = firstEvent(ctx, c, f.run.fault.WatchedKey())
	case faults.Grant:
		_, err = c.Grant(ctx, r.TTL())
	case faults.RenewOnce:
		_, err = c.KeepAliveOnce(ctx, f.leases[r.Name])
	case faults.KeepAlive, faults.Session:
		err = keepAlive(ctx, c, f.leases[r.Name], r.Kind)
	case faults.Lock:
		err = lock(ctx, c, r.Name)
	case faults.AddMember, faults.AddUnchecked:
		_, err = c.MemberAddAsLearner(ctx, []string{r.PeerURL()})
	}
	return err
}

func firstEvent(ctx context.Context, c *clientv3.Client, key string) error {
	watcher := clientv3.NewWatcher(c)
	context.AfterFunc(ctx, func() { _ = watcher.Close() })
	response, open := <-watcher.Watch(clientv3.WithRequireLeader(ctx), key, clientv3.WithRev(1))
	if !open {
		return errors.New("the watch ended")
	}
	return response.Err()
}

// lateLeases opens its first keep-alive stream a little late. The Go client checks a lease's deadline once a second,
// starting when it opens that stream, so a TTL ends within milliseconds of a check. Without the delay, how fast the
// first answer came would decide whether the loss is noticed at that check or a second later.
type lateLeases struct {
	pb.LeaseClient
	first sync.Once
}

func (l *lateLeases) LeaseKeepAlive(ctx context.Context, options ...grpc.CallOption,
) (pb.Lease_LeaseKeepAliveClient, error) {
	l.first.Do(func() { time.Sleep(50 * time.Millisecond) })
	return l.LeaseClient.LeaseKeepAlive(ctx, options...)
}

func keepAlive(ctx context.Context, c *clientv3.Client, id clientv3.LeaseID, kind faults.Kind) error {
	leases := clientv3.RetryLeaseClient(c)
	if kind == faults.Session {
		leases = &lateLeases{LeaseClient: leases}
	}
	lessor := clientv3.NewLeaseFromLeaseClient(leases, c, dialTimeout+time.Second) // the timeout that NewLease sets
	defer func() { _ = lessor.Close() }()
	responses, err := lessor.KeepAlive(ctx, id)
	if err != nil {
		return err
	}
	for range responses {
		if kind == faults.KeepAlive {
			return nil
		}
	}
	return errors.New(faults.Expired)
}

func lock(ctx context.Context, c *clientv3.Client, name string) error {
	session, err := concurrency.NewSession(c, concurrency.WithContext(ctx), concurrency.WithTTL(faults.LongTTL))
	if err != nil {
		return err
	}
	mutex := concurrency.NewMutex(session, name)
	if err := mutex.Lock(ctx); err != nil {
		return err
	}
	_, err = c.Get(ctx, mutex.Key())
	return err
}
