package realtime

import (
	"testing"

	"github.com/etcdscope/etcdscope/core/world"
)

// Feed looks again after an error, and would mix what it saw before the cluster stopped with what it sees afterward.
func TestAnInspectionJustBeforeTheEndSucceeds(t *testing.T) {
	for range 1000 {
		c := &Cluster{inbox: make(chan func()), stopped: make(chan struct{})}
		go func() {
			(<-c.inbox)()
			close(c.stopped)
		}()
		if err := c.Inspect(func(*world.World) {}); err != nil {
			t.Fatal(err)
		}
	}
}
