// Package realtime runs a simulated cluster by the wall clock, for real programs.
//
// One goroutine owns the world. It advances the world to the wall clock, does what other goroutines have posted, and
// sleeps until the world's next event. Whatever comes from outside becomes a timed command, so although no two runs are
// the same, each can be replayed exactly.
//
// Reading order: cluster.go, calls.go, stream.go, links.go, job.go, repair.go, exposure.go, log.go.
package realtime

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/headless/recording"
)

// ErrStopped is returned once the cluster no longer runs.
var ErrStopped = errors.New("the cluster has stopped")

// Options describe a cluster.
type Options struct {
	Config config.Config
	Log    *Log // nil if nothing is recorded or shown

	// Notify is told of commands, elections and anything else that the user should know. It must not block.
	Notify func(at sim.Time, text string)

	// Started is shown the world once its members serve clients, before any program can connect. It may be nil.
	Started func(*world.World)
}

// Cluster is a world that follows the wall clock. Its methods may be called from any goroutine, and wait for Run.
type Cluster struct {
	inbox   chan func()
	stopped chan struct{}
	ids     atomic.Uint64 // of calls and streams
	sites   []string      // the names of the run's data centers

	hasConnection atomic.Bool

	// The rest belongs to the goroutine of Run.
	world   *world.World
	log     *Log
	notify  func(at sim.Time, text string)
	origin  time.Time // the wall clock at the world's time 0
	calls   map[uint64]chan<- client.Delivery
	streams map[uint64]*Stream
	behind  []*Stream // have just become stalled
	jobs    []*Job
	printed int // how much of the console's output has been handed to jobs
	marks   int // how many of the timeline's marks have been reported
	links   links

	leaving  sim.Set // members that were shutting down during a repair
	exposure Exposure
}

// inboxSize lets a burst of requests queue up while the world is busy.
const inboxSize = 1024

// New starts a cluster, and fast-forwards it until its members serve clients.
func New(o Options) (*Cluster, error) {
	if o.Config.Hosts != "" {
		return nil, errors.New("the hosts setting is not available here, because real programs cannot use its addresses")
	}
	w, err := world.New(o.Config, nil)
	if err != nil {
		return nil, err
	}

	c := &Cluster{
		inbox:   make(chan func(), inboxSize),
		stopped: make(chan struct{}),
		sites:   w.Config().Placement.Names(),
		world:   w,
		log:     o.Log,
		notify:  o.Notify,
		calls:   map[uint64]chan<- client.Delivery{},
		streams: map[uint64]*Stream{},
	}
	w.Serve(c.deliver)
	c.log.begin(o.Config)
	c.elect()
	c.marks = w.Observer().Timeline().Marks().Len()
	if o.Started != nil {
		o.Started(w)
	}
	return c, nil
}

// startupMax is how long the members get to start. Some starting states never have a quorum.
const startupMax = 30 * sim.Second

// elect makes n1 the leader without waiting for a timeout. So scripts can name the leader, and the cluster's clock is
// only milliseconds ahead of the program's.
func (c *Cluster) elect() {
	w := c.world
	if !w.Config().HasStart() {
		_ = c.do(script.Campaign{Member: script.MemberName(1)}) // If it is refused, a timeout does the same.
	}
	for !isReady(w) && w.Now() < startupMax && w.Step() {
	}
}

func isReady(w *world.World) bool {
	for _, m := range w.Members() {
		if m.Up() && (!m.Serving() || !m.HasClusterVersion()) {
			return false
		}
	}
	return true
}

// Run lets time pass until ctx ends, which is no error, or the run breaks a guarantee. It calls update with the state
// of each link when that changes, before the command that has changed it is reported as done.
func (c *Cluster) Run(ctx context.Context, update func(Link, LinkState)) error {
	defer c.stop()
	c.links.update = update
	c.origin = time.Now().Add(-duration(c.world.Now()))

	timer := time.NewTimer(0)
	defer timer.Stop()
	for {
		c.catchUp()
		if broken := c.world.Broken(); broken != nil {
			return fmt.Errorf("the run stopped at %v because it broke a guarantee: %w", c.world.Now(), broken)
		}

		c.log.flush()
		timer.Reset(c.untilNext())
		select {
		case <-ctx.Done():
			return nil
		case <-timer.C:
		case task := <-c.inbox:
			c.catchUp()
			task()
			c.drainInbox()
		}
	}
}

func (c *Cluster) drainInbox() {
	for range len(c.inbox) {
		(<-c.inbox)()
	}
}

func (c *Cluster) stop() {
	c.drainInbox()
	c.catchUp() // A script may be waiting for what a program did last.
	c.endLog(false)
	close(c.stopped)
}

// How many turns are taken between two looks at scripts and streams, and how many at most before the inbox gets its
// turn. A script's "for" takes a longer gap for a jump in time.
const (
	portion     = 32
	portionsMax = 256
)

// catchUp advances the world toward the wall clock. If the machine is too slow for the run, the world stays behind.
func (c *Cluster) catchUp() {
	wall := c.wall()
	for range portionsMax {
		c.continueJobs()
		to := min(wall, c.nextDeadline())
		reached := c.world.Advance(to, portion)
		c.stallStreams()
		if c.world.Now() >= script.TimeMax {
			c.endLog(true)
		}
		if reached && to == wall || c.world.Broken() != nil {
			break
		}
	}

	c.continueJobs()
	c.links.refresh(c.world)
	c.reportMarks()
	c.reportJobs()
}

func (c *Cluster) wall() sim.Time { return sim.Time(time.Since(c.origin).Microseconds()) }

// nextDeadline returns the next instant at which the world has to stop for a script or the recording.
func (c *Cluster) nextDeadline() sim.Time {
	const never = sim.Time(1) << 50
	next := never
	if c.world.Now() < script.TimeMax {
		next = script.TimeMax
	}
	for _, j := range c.jobs {
		if j.until > c.world.Now() {
			next = min(next, j.until)
		}
	}
	return next
}

// idleMax is the longest sleep, which matters when every member is down.
const idleMax = sim.Second

func (c *Cluster) untilNext() time.Duration {
	wall := c.wall()
	next := min(wall+idleMax, c.nextDeadline())
	if at, ok := c.world.NextTurn(); ok {
		next = min(next, at)
	}
	return duration(next - wall)
}

func duration(t sim.Time) time.Duration { return time.Duration(t) * time.Microsecond }

func (c *Cluster) reportMarks() {
	marks := c.world.Observer().Timeline().Marks()
	for ; c.marks < marks.Len(); c.marks++ {
		m := marks.Ref(c.marks)
		c.notify(m.At, m.Text)
		c.exposure.noteMark(m.Kind)
	}
}

// post hands a task to the goroutine of Run. The task does not run if the cluster stops first.
func (c *Cluster) post(task func()) {
	select {
	case c.inbox <- task:
		return
	default: // Waiting on two channels is slower.
	}
	select {
	case c.inbox <- task:
	case <-c.stopped:
	}
}

// Inspect calls a function that looks at the world, and waits for it. The function must not keep or change the world.
func (c *Cluster) Inspect(look func(*world.World)) error {
	return c.await(func() { look(c.world) })
}

// InspectLast is Inspect for a function that also wants to see the world of a cluster that has stopped.
func (c *Cluster) InspectLast(look func(*world.World)) {
	if c.Inspect(look) != nil {
		look(c.world) // Nothing changes any more.
	}
}

// await posts a task and waits for it. It returns ErrStopped if the task has not run.
func (c *Cluster) await(task func()) error {
	done := make(chan struct{})
	c.post(func() {
		task()
		close(done)
	})
	select {
	case <-done:
	case <-c.stopped:
	}

	select { // Both may have happened by now.
	case <-done:
		return nil
	default:
		return ErrStopped
	}
}

// do carries out a command and records it.
func (c *Cluster) do(command script.Command) error {
	if !c.log.isOpen() {
		return c.world.Do(command)
	}

	line := recording.CommandLine(c.world.Now(), command)
	if !c.log.hasRoomFor(line) {
		c.endLog(true)
		return c.world.Do(command)
	}
	if err := c.world.Do(command); err != nil {
		return err
	}
	if _, isRPC := command.(script.RPC); !isRPC { // The world may have put in the leader's name.
		tape := c.world.Commanded()
		line = recording.CommandLine(c.world.Now(), tape[len(tape)-1].Command)
	}
	c.log.write(line)
	return nil
}
