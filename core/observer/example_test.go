package observer_test

import (
	"fmt"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// The observer of a world knows what happened in the whole run: who led when, the instants worth jumping to, and how
// the clients' operations ended.
func ExampleObserver() {
	w, err := world.New(config.Default(), nil)
	if err != nil {
		panic(err)
	}
	w.Advance(2*sim.Second, 1<<20)
	for _, line := range []string{"put a 1", "crash n3"} {
		c, _ := script.Parse(line)
		if err := w.Do(c); err != nil {
			panic(err)
		}
		w.Advance(w.Now()+3*sim.Second, 1<<20)
	}

	o := w.Observer()
	for _, s := range o.Timeline().Spans(w.Now()) {
		fmt.Println("term", s.Term, "leader", s.Leader) // "net": nobody leads
	}
	marks := o.Timeline().Marks()
	for i := marks.First(); i < marks.Len(); i++ {
		fmt.Println("mark:", marks.At(i).Text)
	}
	fmt.Println("acknowledged:", o.Outcomes()[client.Acknowledged])
	// Output:
	// term 0 leader net
	// term 2 leader n3
	// term 2 leader net
	// term 3 leader n2
	// mark: n3 elected in term 2
	// mark: put a 1
	// mark: crash n3
	// mark: n2 elected in term 3
	// acknowledged: 1
}
