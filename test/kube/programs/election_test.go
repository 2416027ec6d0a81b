package programs

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	coordination "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	client "k8s.io/client-go/kubernetes/typed/coordination/v1"
	"k8s.io/client-go/tools/leaderelection"
	"k8s.io/client-go/tools/leaderelection/resourcelock"

	"github.com/etcdscope/etcdscope/core/informer"
	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/rest"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
)

// leases is an API server that has one Lease. What it does with each request is drawn, alike for the same seed.
type leases struct {
	strings.Builder
	chance  rng.Stream
	asked   int
	version int64
	spec    json.Value // null: there is no lease yet
}

// refusal is why a request did not go well: a code of HTTP, or nothing for so long that the client gives up.
type refusal int

const silence refusal = -1

// ask is a request: it returns the lease as it is then.
func (l *leases) ask(at sim.Time, verb string, version int64, spec json.Value) (json.Value, int64, refusal) {
	fmt.Fprintf(l, "%v %s\n", at, verb)
	if l.asked++; l.asked > 3 { // the first attempt goes well: what comes before it does is left to chance
		switch n := l.chance.Intn(12); {
		case n == 0:
			return json.Value{}, 0, silence
		case n < 5:
			return json.Value{}, 0, 500
		case n == 5: // another takes it
			l.version++
			l.spec = l.spec.With(json.String("other"), "holderIdentity").With(json.Int(int64(l.asked)), "leaseTransitions")
		}
	}
	switch {
	case verb == "get" && l.spec.Kind == json.IsNull:
		return json.Value{}, 0, 404
	case verb == "get":
	case verb == "update" && version != l.version:
		return json.Value{}, 0, 409
	default:
		l.version++
		l.spec = spec
	}
	return l.spec, l.version, 0
}

const patience = 5 * sim.Second // of a client, for an answer

// real is client-go's way to the server.
type real struct {
	client.LeaseInterface
	*leases
	start time.Time
}

func (r *real) Leases(string) client.LeaseInterface { return r }

func (r *real) do(ctx context.Context, verb string, lease *coordination.Lease) (*coordination.Lease, error) {
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	version, spec := int64(0), json.Value{}
	if lease != nil {
		version, _ = strconv.ParseInt(lease.ResourceVersion, 10, 64)
		s := &lease.Spec
		spec = json.Object([]string{"holderIdentity", "leaseDurationSeconds", "acquireTime", "renewTime", "leaseTransitions"},
			json.String(*s.HolderIdentity), json.Int(int64(*s.LeaseDurationSeconds)), stamp(s.AcquireTime), stamp(s.RenewTime),
			json.Int(int64(*s.LeaseTransitions)))
	}
	spec, version, no := r.ask(sim.Time(time.Since(r.start)/time.Microsecond), verb, version, spec)
	switch {
	case no == silence:
		select {
		case <-ctx.Done():
		case <-time.After(time.Duration(patience)*time.Microsecond + 1): // behind a deadline of the same instant
		}
		return nil, context.DeadlineExceeded
	case no == 404:
		return nil, apierrors.NewNotFound(coordination.Resource("leases"), "manager")
	case no != 0:
		return nil, &apierrors.StatusError{ErrStatus: metav1.Status{Code: int32(no)}}
	}
	holder, seconds, changes := spec.Get("holderIdentity").Text, number(spec, "leaseDurationSeconds"),
		number(spec, "leaseTransitions")
	return &coordination.Lease{ObjectMeta: metav1.ObjectMeta{ResourceVersion: strconv.FormatInt(version, 10)},
		Spec: coordination.LeaseSpec{HolderIdentity: &holder, LeaseDurationSeconds: &seconds, LeaseTransitions: &changes,
			AcquireTime: instant(spec, "acquireTime"), RenewTime: instant(spec, "renewTime")}}, nil
}

func number(v json.Value, name string) int32 {
	n, _ := v.Get(name).Number()
	return int32(n)
}

func stamp(t *metav1.MicroTime) json.Value { return json.String(t.UTC().Format(time.RFC3339Nano)) }

func instant(v json.Value, name string) *metav1.MicroTime {
	t, err := time.Parse(time.RFC3339Nano, v.Get(name).Text)
	if err != nil {
		panic(err)
	}
	return &metav1.MicroTime{Time: t}
}

func (r *real) Get(ctx context.Context, _ string, _ metav1.GetOptions) (*coordination.Lease, error) {
	return r.do(ctx, "get", nil)
}

func (r *real) Create(ctx context.Context, l *coordination.Lease, _ metav1.CreateOptions) (*coordination.Lease, error) {
	return r.do(ctx, "create", l)
}

func (r *real) Update(ctx context.Context, l *coordination.Lease, _ metav1.UpdateOptions) (*coordination.Lease, error) {
	return r.do(ctx, "update", l)
}

// theirs lets client-go's elector lead until it has lost the lease.
func theirs(l *leases) string {
	r := &real{leases: l, start: time.Now()}
	leaderelection.RunOrDie(context.Background(), leaderelection.LeaderElectionConfig{
		Lock: &resourcelock.LeaseLock{LeaseMeta: metav1.ObjectMeta{Namespace: "default", Name: "manager"}, Client: r,
			LockConfig: resourcelock.ResourceLockConfig{Identity: "c1"}},
		// Its fifth tick would come at the same instant as the end; in life that is before it.
		LeaseDuration: 15 * time.Second, RenewDeadline: 10*time.Second - 1, RetryPeriod: 2 * time.Second, Name: "manager",
		Callbacks: leaderelection.LeaderCallbacks{OnStartedLeading: func(context.Context) {}, OnStoppedLeading: func() {}}})
	fmt.Fprintln(l, sim.Time(time.Since(r.start).Round(time.Microsecond)/time.Microsecond), "lost")
	return l.String()
}

// ours lets our elector do the same.
func ours(l *leases) string {
	e := informer.NewElector("manager", "c1", rng.New(1, "elector"))
	c := rest.New(sim.Client(1), 1, sim.Client(2), rest.Config{PerSecond: -1})
	now, led := sim.Time(0), false
	var wakes []sim.Time // of the connection
	var out rest.Output
	e.Start(now, c, &out)
	for !led || e.Leads() {
		led = e.Leads()
		step := out
		out = rest.Output{}
		for _, w := range step.Wakes {
			wakes = append(wakes, w.At)
		}
		switch {
		case len(step.Outcomes) > 0:
			for i := range step.Outcomes {
				e.Take(now, &step.Outcomes[i], c, &out)
			}
		case len(step.Sends[0]) > 0:
			answer := map[sim.SignalKind]sim.SignalKind{sim.Syn: sim.SynAck, sim.Preface: sim.Settings, sim.Ping: sim.Pong}
			s := step.Sends[0][0].Signal
			c.OnSignal(now, sim.Client(2), &sim.Signal{Kind: answer[s.Kind], Conn: s.Conn}, &out)
		case len(step.Sends[1]) > 0:
			if r, is := step.Sends[1][0].Payload.(*kubeapi.Request); is {
				answer(l, now, r, c, &out)
			}
		default:
			now = slices.Min(append(wakes, e.Next()))
			wakes = slices.DeleteFunc(wakes, func(at sim.Time) bool { return at <= now })
			if c.Wake(now, &out); len(out.Outcomes) == 0 {
				e.Wake(now, c, &out)
			}
		}
	}
	fmt.Fprintln(l, now, "lost")
	return l.String()
}

func answer(l *leases, now sim.Time, r *kubeapi.Request, c *rest.Client, out *rest.Output) {
	body, _ := json.Parse(r.Body)
	version, _ := strconv.ParseInt(body.Get("metadata", "resourceVersion").Text, 10, 64)
	spec, version, no := l.ask(now, r.Verb.String(), version, body.Get("spec"))
	switch {
	case no == silence:
		return
	case no != 0:
		status := &kubeapi.Status{Code: int(no)}
		if no == 404 {
			status.Reason = kubeapi.NotFound
		}
		c.Receive(now, &kubeapi.Response{ID: r.ID, Code: int(no), Status: status}, out)
	default:
		o, _ := kubeapi.ReadObject(kubeapi.Leases, json.Value{}.With(spec, "spec").Compact(), version)
		c.Receive(now, &kubeapi.Response{ID: r.ID, Code: 200, Object: o}, out)
	}
}

// TestLeader: a leader asks for the same at the same instants, and gives up when client-go's does, whatever the API
// server does.
func TestLeader(t *testing.T) {
	requests := 0
	for seed := *firstSeed; seed < *firstSeed+*seeds; seed++ {
		server := func() *leases { return &leases{chance: rng.New(seed, "leases")} }
		var want string
		synctest.Test(t, func(*testing.T) { want = theirs(server()) })
		if got := ours(server()); got != want {
			t.Fatalf("seed %d: ours\n%s\nclient-go's\n%s", seed, got, want)
		}
		requests += strings.Count(want, "\n")
	}
	fmt.Println("leader election:", requests, "requests")
}
