package cli

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/live/chaos"
	"github.com/etcdscope/etcdscope/internal/live/evidence"
)

// trial is the part of a run in which the program is under test: from its first request until it exits, or is told to.
// What it does on the way out, such as giving up its keys, is not held against it.
type trial struct {
	timeUp chan struct{} // is closed at the end of --for

	// conclude ends the faults and takes the findings. Only its first call counts, and the rest is valid after that.
	conclude func()
	injected chaos.Run
	findings evidence.Findings
}

// How long a program may take to make its first request, as while it is being compiled, before we say something, and
// before --for stops it.
const (
	hintAfter   = 5 * time.Second
	giveUpAfter = 5 * time.Minute
)

func (c *liveCluster) startTrial() *trial {
	t := &trial{timeUp: make(chan struct{}), conclude: func() {}}
	cluster, collector := c.instance.Cluster, c.instance.Collector
	if collector == nil {
		return t
	}

	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		c.runTrial(ctx, t)
	}()

	t.conclude = sync.OnceFunc(func() {
		cancel()
		<-ended
		cluster.InspectLast(func(w *world.World) { t.findings = collector.Findings(w) })
		if c.options.chaos || c.options.length > 0 {
			_, _ = cluster.Repair() // The program may need the cluster to shut down. It may also have stopped.
		}
	})
	return t
}

func (c *liveCluster) runTrial(ctx context.Context, t *trial) {
	o := c.options
	start, err := c.awaitStart(ctx)
	if errors.Is(err, context.DeadlineExceeded) {
		close(t.timeUp)
	}
	if err != nil {
		return
	}

	if o.length > 0 {
		timer := time.AfterFunc(o.length, func() { close(t.timeUp) })
		context.AfterFunc(ctx, func() { timer.Stop() })
	}
	if o.chaos {
		t.injected = chaos.Inject(ctx, chaos.Options{
			Cluster:   c.instance.Cluster,
			Collector: c.instance.Collector,
			Seed:      o.config.Seed,
			Length:    sim.Time(o.length.Microseconds()),
		}, start)
	}
}

func (c *liveCluster) awaitStart(ctx context.Context) (chaos.Start, error) {
	if len(c.options.program) > 0 {
		hint := time.AfterFunc(hintAfter, func() {
			c.notices.add("Waiting for the program's first request. It should connect to $ETCDCTL_ENDPOINTS, which is " +
				c.instance.Endpoints(1))
		})
		defer hint.Stop()
	}
	if len(c.options.program) > 0 && c.options.length > 0 {
		limited, cancel := context.WithTimeout(ctx, giveUpAfter)
		defer cancel()
		ctx = limited
	}
	return chaos.AwaitStart(ctx, c.instance.Cluster, c.instance.Collector)
}
