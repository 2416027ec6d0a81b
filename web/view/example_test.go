package view_test

import (
	"fmt"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/view"
	"github.com/etcdscope/etcdscope/web/wire"
)

// A frame is what a run shows at one instant, in words that are ready to be drawn. A lens chooses what is explained.
func ExampleProject() {
	r, err := run.New(config.Default(), nil)
	if err != nil {
		panic(err)
	}
	r.Advance(2*sim.Second, 1<<20)
	f := view.Project(r, view.Lens{Select: wire.ParseSelection("n1")})
	for _, m := range f.Members {
		fmt.Println(m.Name, m.Role, m.Note.Text)
	}
	fmt.Println(f.Caption.Text)
	fmt.Println(f.Why.Title)
	// Output:
	// n1 follower follower
	// n2 follower follower
	// n3 leader leader
	// n3 is the leader, and the cluster can write.
	// n1 follows n3 in term 2
}
