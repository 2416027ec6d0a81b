package pace_test

import (
	"fmt"
	"time"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/pace"
)

// A write takes milliseconds. A player shows it slowly enough to be followed, and then goes on in real time.
func ExamplePlayer() {
	r, err := run.New(config.Default(), nil)
	if err != nil {
		panic(err)
	}
	r.Advance(2*sim.Second, 1<<20)
	var p pace.Player
	p.Begin(r.World())
	put, _ := script.Parse("put a 1")
	fmt.Println(r.Do(put))
	p.Pass(r, time.Second, func() bool { return false })
	fmt.Println(r.World().Now(), p.Text())
	p.Pass(r, time.Minute, func() bool { return false })
	fmt.Println(p.Text())
	// Output:
	// <nil>
	// 2000.669ms slowed to 1/2016, so that you can follow
	// nothing to follow: real time
}
