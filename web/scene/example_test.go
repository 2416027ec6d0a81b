package scene_test

import (
	"fmt"

	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// The same frame and size give the same shapes, in a browser and here. What moves keeps its id.
func ExampleBuild() {
	f := &wire.Frame{
		Members: []wire.Member{{Name: "n1", Role: wire.RoleLeader, Up: true}, {Name: "n2", Up: true}},
		Clients: []wire.Client{{Name: "c1", Endpoint: "n1"}},
	}
	for _, s := range scene.Build(f, scene.Size{W: 800, H: 400}) {
		fmt.Println(s.ID, s.At)
	}
	// Output:
	// n1-n2 {0 0}
	// n1>n2 {521 252}
	// n2>n1 {521 148}
	// c1-link {0 0}
	// n1 {521 74}
	// n2 {521 326}
	// c1 {32 164}
}
