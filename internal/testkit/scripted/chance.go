package scripted

import (
	"fmt"

	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
)

// NewChance returns a server that answers so many requests by chance, always alike for a seed, as long as it is asked
// the same.
func NewChance(kind string, seed uint64, requests int) *Server {
	chance := rng.New(seed, "scripted/"+kind)
	s := &Server{chance: &chance, left: requests, newest: 10}
	fmt.Fprintf(s, "%s: seed %d\n", kind, seed)
	return s
}

var (
	failures = [...]string{"refused", "EOF", "410", "429", "500", "422", "etcd", "tooLarge"}
	events   = [...]string{"410", "429", "500", "etcd", "tooLarge"}
	waits    = [...]sim.Time{0, 300 * sim.Millisecond, sim.Second, 7 * sim.Second, 29 * sim.Second, 64 * sim.Second,
		5 * sim.Minute}
)

// draw answers well in most cases, or hardly anything but errors would be seen.
func (s *Server) draw(verb kubeapi.Verb, o kubeapi.Options) Answer {
	c := s.chance
	if c.Intn(3) == 0 {
		return Answer{Fail: failures[c.Intn(len(failures))]}
	}
	if verb == kubeapi.List {
		l := &kubeapi.ObjectList{Version: s.next()}
		for i := range c.Intn(4) {
			l.Items = append(l.Items, s.object("abcd"[i]))
		}
		if o.Limit > 0 && c.Intn(3) == 0 {
			l.Continue = "more"
		}
		return Answer{List: l}
	}
	var a Answer
	if o.SendInitialEvents != "" {
		for i := range c.Intn(4) {
			a.add(kubeapi.Event{Type: kubeapi.Added, Object: s.object("abcd"[i])})
		}
		s.changes(&a)
		if c.Intn(4) > 0 {
			a.add(kubeapi.Event{Type: kubeapi.Bookmark, Version: s.next(), InitialEnd: true})
		}
	}
	s.changes(&a)
	if wait := waits[c.Intn(len(waits))]; wait != 0 {
		a.Steps = append(a.Steps, Step{Wait: wait})
	}
	s.changes(&a)
	if c.Intn(4) == 0 {
		step, _ := parseStep("event " + events[c.Intn(len(events))])
		a.Steps = append(a.Steps, step)
	}
	return a
}

func (a *Answer) add(e kubeapi.Event) { a.Steps = append(a.Steps, Step{Event: e}) }

// changes adds some events that are no state.
func (s *Server) changes(a *Answer) {
	for range max(0, s.chance.Intn(5)-2) {
		switch kind := kubeapi.EventType(s.chance.Intn(4)); kind {
		case kubeapi.Bookmark:
			a.add(kubeapi.Event{Type: kind, Version: s.next()})
		default:
			a.add(kubeapi.Event{Type: kind, Object: s.object("abcd"[s.chance.Intn(4)])})
		}
	}
}

func (s *Server) next() int64 {
	s.newest++
	return s.newest
}

func (s *Server) object(name byte) *kubeapi.Object {
	return &kubeapi.Object{Resource: kubeapi.Pods, Namespace: "default", Name: string(name), Version: s.next()}
}
