// Package chaos injects seeded faults into a real-time cluster while a program uses it.
//
// Blind faults rarely hurt a client, because etcd and gRPC hide most of them. So most are aimed at what the
// program is seen to use: a lease gets an outage that outlasts it, and a watch a compaction while it is away. The rest
// are ordinary crashes and partitions, and combinations from the swarm.
//
// Each fault is an episode: a few lines of script that end with its repair. So nothing happens here that --script could
// not do, and the episodes that mattered are the script that repeats a failure.
//
// Reading order: chaos.go, plan.go, episodes.go, replay.go.
package chaos

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/live/evidence"
	"github.com/etcdscope/etcdscope/internal/live/realtime"
)

// Options describe a run.
type Options struct {
	Cluster   *realtime.Cluster
	Collector *evidence.Collector // of that cluster
	Seed      uint64
	Length    sim.Time // for how long the program runs after its first request; 0 if that is up to the program
}

// Start is the moment at which a program has begun to use the cluster.
type Start struct {
	At     sim.Time
	Client sim.Host
}

// Run is what has been injected.
type Run struct {
	Start    Start
	Episodes []Episode

	// LeaseNeeds is the Length that it would have taken to outlast the program's shortest lease, if that is more than
	// the run had.
	LeaseNeeds sim.Time
}

// AwaitStart returns when a program has made its first request. Its error is the context's, or realtime.ErrStopped.
func AwaitStart(ctx context.Context, cluster *realtime.Cluster, collector *evidence.Collector) (Start, error) {
	const interval = 5 * time.Millisecond
	for {
		var start Start
		err := cluster.Inspect(func(w *world.World) {
			if usage := collector.Usage(); len(usage) > 0 {
				start = Start{At: w.Now(), Client: usage[0].Client}
			}
		})
		if err != nil || start.Client != 0 {
			return start, err
		}

		select {
		case <-ctx.Done():
			return start, ctx.Err()
		case <-time.After(interval):
		}
	}
}

// Inject causes faults from a program's start until ctx ends, the cluster stops, or the run has no room for another.
// It leaves the last one unrepaired if it is interrupted.
func Inject(ctx context.Context, o Options, start Start) Run {
	run := Run{Start: start}
	p := newPlanner(o.Seed, start.At, o.Length)
	for wait := p.warmUp(); play(ctx, o.Cluster, fmt.Sprint("run ", wait)) == nil; {
		var e *Episode
		err := o.Cluster.Inspect(func(w *world.World) {
			usage := o.Collector.Usage()
			run.noteLeases(usage, o.Length, p.warmUp())
			e = p.next(w, usage)
		})
		if err != nil || e == nil {
			break
		}

		run.Episodes = append(run.Episodes, *e)
		err = play(ctx, o.Cluster, strings.Join(e.Lines, "\n"))
		if _, isRefused := errors.AsType[*realtime.Failure](err); isRefused {
			// There may have been no leader to crash, or somebody else has caused a fault too.
			_, _ = o.Cluster.Repair()
		}
		_ = o.Cluster.Inspect(func(w *world.World) { wait = p.pause(w.Now()) }) // The next play fails too.
	}
	return run
}

func play(ctx context.Context, cluster *realtime.Cluster, text string) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	statements, err := realtime.Parse(text)
	if err != nil {
		panic(fmt.Sprintf("chaos: %q is no script: %v", text, err))
	}
	job, err := cluster.Start(statements, realtime.WithoutOutput)
	if err != nil {
		return err
	}
	return job.Wait(ctx, io.Discard)
}

func (r *Run) noteLeases(usage []evidence.Usage, length, warmUp sim.Time) {
	var ttls []sim.Time
	for _, use := range usage {
		ttls = append(ttls, use.TTLs...)
	}
	if len(ttls) == 0 || length == 0 || slices.Min(ttls) > maxTTL {
		return
	}
	if needs := (warmUp + roomForLease(slices.Min(ttls)) + sim.Second) / sim.Second * sim.Second; needs > length {
		r.LeaseNeeds = needs
	}
}
