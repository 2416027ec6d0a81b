package programs

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes/scheme"
	clientgo "k8s.io/client-go/rest"

	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/rest"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
)

// fate is what becomes of an attempt.
type fate struct {
	code, retryAfter int      // of the answer; 0: there is none
	err              error    // then
	after            sim.Time // so long after it was begun
}

// address is that of the API server, as both name it.
type address struct{}

func (address) Network() string { return "tcp" }
func (address) String() string  { return server.String() + ":6443" }

const server = sim.Host(11)

type timeout string

func (t timeout) Error() string { return string(t) }
func (timeout) Timeout() bool   { return true }
func (timeout) Temporary() bool { return true }

var (
	refused = &net.OpError{Op: "dial", Net: "tcp", Addr: address{}, Err: &os.SyscallError{Syscall: "connect",
		Err: syscall.ECONNREFUSED}}
	unanswered = &net.OpError{Op: "dial", Net: "tcp", Addr: address{}, Err: timeout("i/o timeout")}
	silent     = timeout("net/http: TLS handshake timeout")
	lost       = errors.New("http2: client connection lost")
)

// fates are drawn for the attempts of a call, one after the other.
type fates struct {
	strings.Builder
	chance rng.Stream
}

func (f *fates) next(at sim.Time, verb string) fate {
	fmt.Fprintf(f, "%v %s\n", at, verb)
	answers := [...]fate{{code: 200}, {code: 404}, {code: 500}, {code: 429, retryAfter: 1}, {code: 429, retryAfter: 7},
		{code: 504, retryAfter: 1}, {code: 503, retryAfter: 2}, {code: 429, retryAfter: 1}, {err: refused},
		{err: io.ErrUnexpectedEOF}, {err: lost, after: 45 * sim.Second}, {err: unanswered, after: 30 * sim.Second},
		{err: silent, after: 10 * sim.Second}}
	return answers[f.chance.Intn(len(answers))]
}

// transport is what client-go takes for the network.
type transport struct {
	*fates
	start time.Time
}

// RoundTrip answers a request.
func (t *transport) RoundTrip(r *http.Request) (*http.Response, error) {
	f := t.next(sim.Time(time.Since(t.start)/time.Microsecond), r.Method)
	time.Sleep(time.Duration(f.after) * time.Microsecond)
	if f.err != nil {
		return nil, f.err
	}
	body := `{"kind":"Pod","apiVersion":"v1"}`
	if f.code >= 300 {
		body = fmt.Sprintf(`{"kind":"Status","apiVersion":"v1","status":"Failure","code":%d}`, f.code)
	}
	resp := &http.Response{StatusCode: f.code, Header: http.Header{"Content-Type": {"application/json"}}, Request: r,
		Body: io.NopCloser(strings.NewReader(body))}
	if f.retryAfter > 0 {
		resp.Header.Set("Retry-After", strconv.Itoa(f.retryAfter))
	}
	return resp, nil
}

const calls = 6 // of one client, one after the other

// realCalls lets client-go make them.
func realCalls(f *fates) string {
	t := &transport{f, time.Now()}
	cfg := &clientgo.Config{Host: "http://a", ContentConfig: clientgo.ContentConfig{GroupVersion: &metav1.Unversioned,
		NegotiatedSerializer: scheme.Codecs.WithoutConversion()}}
	c, err := clientgo.RESTClientForConfigAndClient(cfg, &http.Client{Transport: t})
	if err != nil {
		panic(err)
	}
	for i := range calls {
		r := c.Get()
		if i%3 == 2 {
			r = c.Post()
		}
		result, code := r.AbsPath("/pods").Do(context.Background()), 0
		text := ""
		if result.StatusCode(&code); result.Error() != nil && code == 0 {
			_, text, _ = strings.Cut(result.Error().Error(), `": `)
		}
		fmt.Fprintln(f, "=", code, text)
	}
	return f.String()
}

// network is what our client takes for the network. Each attempt has a connection of its own.
type network struct {
	*fates
	client *rest.Client
	wakes  []sim.Time
	fate   fate // of the attempt that is under way
}

// ourCalls lets our client make them.
func ourCalls(f *fates) string {
	c := rest.New(sim.Client(1), 1, server, rest.Config{})
	n := &network{fates: f, client: c}
	now := sim.Time(0)
	for i := range calls {
		r := kubeapi.Request{Verb: kubeapi.Get, Resource: kubeapi.Pods}
		if i%3 == 2 {
			r.Verb = kubeapi.Create
		}
		var out rest.Output
		c.Do(now, r, &out)
		for len(out.Outcomes) == 0 {
			step := out
			out = rest.Output{}
			if !n.carry(now, r.Verb, &step, &out) {
				now = slices.Min(n.wakes)
				n.wakes = slices.DeleteFunc(n.wakes, func(at sim.Time) bool { return at == now })
				c.Wake(now, &out)
			}
		}
		n.carry(now, r.Verb, &rest.Output{Output: sim.Output{Wakes: out.Wakes}}, &out)
		if o := out.Outcomes[0]; o.Failure == nil {
			fmt.Fprintln(f, "=", o.Response.Code, "")
		} else {
			fmt.Fprintln(f, "=", o.Failure.Code(), o.Failure.Text)
		}
	}
	return f.String()
}

// carry takes what the client sends, and reports whether there was something.
func (n *network) carry(now sim.Time, verb kubeapi.Verb, step, out *rest.Output) bool {
	for _, w := range step.Wakes {
		n.wakes = append(n.wakes, w.At)
	}
	for _, s := range step.Sends[0] {
		n.signal(now, verb, s.Signal, out)
	}
	for _, s := range step.Sends[1] {
		switch r := s.Payload.(*kubeapi.Request); {
		case n.fate.err == io.ErrUnexpectedEOF:
		case n.fate.err != nil:
			continue // nothing comes back
		case n.fate.code >= 300:
			status := &kubeapi.Status{Code: n.fate.code, RetryAfter: n.fate.retryAfter}
			n.client.Receive(now, &kubeapi.Response{ID: r.ID, Code: n.fate.code, Status: status}, out)
		default:
			n.client.Receive(now, &kubeapi.Response{ID: r.ID, Code: 200}, out)
		}
		n.client.OnSignal(now, server, &sim.Signal{Kind: sim.Closed}, out)
	}
	return len(step.Sends[0])+len(step.Sends[1]) > 0
}

func (n *network) signal(now sim.Time, verb kubeapi.Verb, s *sim.Signal, out *rest.Output) {
	back := &sim.Signal{Conn: s.Conn}
	switch {
	case s.Kind == sim.Syn:
		n.fate = n.next(now, map[kubeapi.Verb]string{kubeapi.Get: "GET", kubeapi.Create: "POST"}[verb])
		if back.Kind = sim.SynAck; n.fate.err == refused {
			back.Kind = sim.Rst
		} else if n.fate.err == unanswered {
			return
		}
	case s.Kind == sim.Preface && n.fate.err != silent:
		back.Kind = sim.Settings
	default:
		return
	}
	n.client.OnSignal(now, server, back, out)
}

// TestCalls: what client-go repeats, when, and what is reported to the program in the end.
func TestCalls(t *testing.T) {
	attempts := 0
	for seed := *firstSeed; seed < *firstSeed+*seeds; seed++ {
		var want string
		synctest.Test(t, func(*testing.T) { want = realCalls(&fates{chance: rng.New(seed, "calls")}) })
		if got := ourCalls(&fates{chance: rng.New(seed, "calls")}); got != want {
			t.Fatalf("seed %d: ours\n%s\nclient-go's\n%s", seed, got, want)
		}
		attempts += strings.Count(want, "\n") - calls
	}
	fmt.Println("calls:", attempts, "attempts")
}
