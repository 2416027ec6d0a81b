package informer_test

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/informer"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/rest"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/testkit/kubetest"
)

// program has an informer, or takes part in an election.
type program struct {
	informer *informer.Informer
	elector  *informer.Elector
	led      []string // since when it leads, or does not
	changes  []string
}

func run(n *kubetest.Net, number uint64, p *program) *program {
	n.Begin(number, rest.Config{}, p)
	return p
}

func (p *program) Start(now sim.Time, c *rest.Client, out *rest.Output) {
	if p.informer != nil {
		p.informer.Start(now, c, out)
	} else {
		p.elector.Start(now, c, out)
	}
	p.after(now, out)
}

func (p *program) Take(now sim.Time, o *rest.Outcome, c *rest.Client, out *rest.Output) {
	if p.informer != nil {
		list, _ := p.informer.Take(now, o, c, out)
		p.note(list)
	} else {
		p.elector.Take(now, o, c, out)
	}
	p.after(now, out)
}

func (p *program) Wake(now sim.Time, c *rest.Client, out *rest.Output) {
	if p.informer != nil {
		p.note(p.informer.Wake(now, c, out))
	} else {
		p.elector.Wake(now, c, out)
	}
	p.after(now, out)
}

// after asks for the next wake, and notes who leads.
func (p *program) after(now sim.Time, out *rest.Output) {
	next := sim.Time(0)
	if p.informer != nil {
		next = p.informer.Next()
	} else {
		next = p.elector.Next()
		if leads := strconv.FormatBool(p.elector.Leads()); len(p.led) == 0 || !strings.HasSuffix(p.led[len(p.led)-1], leads) {
			p.led = append(p.led, (now/sim.Second*sim.Second).String()+" "+leads)
		}
	}
	if next != 0 {
		out.Wakes = append(out.Wakes, sim.Wake{At: next})
	}
}

func (p *program) note(list []informer.Change) {
	for _, c := range list {
		switch {
		case c.Old == nil:
			p.changes = append(p.changes, "+"+c.New.Name)
		case c.New == nil:
			p.changes = append(p.changes, "-"+c.Old.Name)
		default:
			p.changes = append(p.changes, c.New.Name)
		}
	}
}

func create(n *kubetest.Net, name string) {
	r := n.Do(kubeapi.Request{Verb: kubeapi.Create, Resource: kubeapi.ConfigMaps, Namespace: "default",
		Body: `{"metadata":{"name":"` + name + `"}}`})
	if r.Code != 201 {
		panic(r.Status.Message)
	}
}

// TestInformer: it has what the server has, also after the server was away, and returns each change once.
func TestInformer(t *testing.T) {
	n := kubetest.NewNet(1)
	create(n, "a")
	create(n, "b")
	i := informer.New(0, informer.Of{Resource: kubeapi.ConfigMaps, Clients: 1000}, rng.New(1, "informer"))
	p := run(n, 1, &program{informer: i})
	n.Advance(sim.Second)
	create(n, "c")
	n.Advance(2 * sim.Second)
	n.Crash()
	n.Advance(3 * sim.Second)
	n.Do(kubeapi.Request{Verb: kubeapi.Delete, Resource: kubeapi.ConfigMaps, Namespace: "default", Name: "a"})
	create(n, "d")
	n.Advance(20 * sim.Second)
	n.Return()
	n.Advance(2 * sim.Minute)
	if got := fmt.Sprint(p.changes); got != "[+a +b +c -a +d]" || i.Objects().Len() != 3 || !i.Synced() {
		t.Errorf("changes %s, %d objects", got, i.Objects().Len())
	}
	if c := i.Counts(); c.States != 1 || c.Events != 7 {
		t.Errorf("%+v: it watches again from where it was", c)
	}
	if n.Requests[0].Clients != 1000 {
		t.Errorf("%+v", n.Requests[0])
	}
}

// TestElection: one of two leads; when it dies the other waits for 15 s and a bit; a leader whose server is away gives
// up after 10 s.
func TestElection(t *testing.T) {
	n := kubetest.NewNet(1)
	var list [2]*program
	for i := range list {
		e := informer.NewElector("manager", "c"+strconv.Itoa(i+1), rng.New(uint64(i), "elector"))
		list[i] = run(n, uint64(i+1), &program{elector: &e})
		n.Advance(sim.Second)
	}
	n.Advance(60 * sim.Second)
	n.Kill(1)
	n.Advance(100 * sim.Second)
	n.Crash()
	n.Advance(120 * sim.Second)
	got := fmt.Sprint(list[0].led, list[1].led)
	if want := "[0s false 0s true] [1s false 78s true 110s false]"; got != want {
		t.Errorf("%s, want %s", got, want)
	}
	lease := n.Do(kubeapi.Request{Verb: kubeapi.Get, Resource: kubeapi.Leases, Namespace: "default", Name: "manager"})
	if spec := lease.Object.JSON().Get("spec"); spec.Get("holderIdentity").Text != "c2" ||
		spec.Get("leaseTransitions").Text != "1" {
		t.Error(spec.Compact())
	}
}

// TestAnew: when an informer gets all objects anew it returns only what has changed meanwhile.
func TestAnew(t *testing.T) {
	i := informer.New(0, informer.Of{Resource: kubeapi.Pods}, rng.New(1, "informer"))
	c := rest.New(sim.Client(1), 1, sim.Client(2), rest.Config{})
	p := &program{}
	call := uint64(1 << 32)
	receive := func(now sim.Time, end int64, names ...string) {
		call++
		var events []kubeapi.Event
		for _, name := range names {
			version := int64(name[1] - '0')
			events = append(events, kubeapi.Event{Object: &kubeapi.Object{Name: name[:1], Version: version}})
		}
		events = append(events, kubeapi.Event{Type: kubeapi.Bookmark, Version: end, InitialEnd: true},
			kubeapi.Event{Type: kubeapi.Error, Status: &kubeapi.Status{Code: 410, Reason: kubeapi.Expired}})
		list, mine := i.Take(now, &rest.Outcome{Call: call, Events: events}, c, &rest.Output{})
		if !mine {
			t.Fatal("the informer does not know its call")
		}
		p.note(list)
	}
	i.Start(0, c, &rest.Output{})
	receive(0, 5, "a1", "b2", "c3")
	i.Wake(sim.Minute, c, &rest.Output{})
	receive(sim.Minute, 9, "b2", "c7", "d8")
	if got := fmt.Sprint(p.changes); got != "[+a +b +c c +d -a]" {
		t.Error(got)
	}
}
