package realtime

import (
	"context"
	"errors"
	"io"
	"slices"
	"strings"
	"sync"

	"github.com/etcdscope/etcdscope/core/executor"
	"github.com/etcdscope/etcdscope/core/fact"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/live/repair"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Job is a script that runs in real time, beside any others. It stops at its first failure.
type Job struct {
	cluster *Cluster
	changed chan struct{} // has a value if there may be more output, or the job has ended

	mu      sync.Mutex
	output  strings.Builder
	dropped bool // some output, because nobody has taken it
	ended   bool
	failure error

	// The rest belongs to the goroutine of Run.
	executor *executor.Executor
	current  script.Statement
	all      []script.Statement
	rest     []script.Statement
	collects Output
	lastAt   sim.Time // the latest time that an "at" line names
	until    sim.Time // what the executor waits for
	waits    bool     // it cannot go on before time has passed
	checked  int
	done     bool     // no statement is left, or one has failed
	awaited  []uint64 // its simulated commands that have not exited
}

// outputMax limits the output that waits for a job's reader.
const outputMax = 4 << 20

// Check returns the first statement that a real-time cluster refuses, as a script.Errors.
func Check(list []script.Statement) error {
	for _, s := range list {
		var command script.Command
		switch s := s.(type) {
		case script.Config:
			return mistake(s, "The cluster is already running, so its settings cannot change.")
		case script.Do:
			command = s.Command
		case script.At:
			command = s.Command
		case script.ExpectError:
			command = s.Command
		}

		if _, is := command.(script.RPC); is {
			return mistake(s, "grpc lines belong to recordings. Send the request to a member's port instead.")
		}
		if name, _ := script.PausedClient(command); name != "" {
			return mistake(s, "A real program cannot be paused from here. Cut "+string(name)+
				" off with split, or stop the program with kill -STOP.")
		}
	}
	return nil
}

func mistake(s script.Statement, text string) error {
	return script.Errors{script.NewError(s.Where().Line, s.Where().Col, msg.Raw(text))}
}

// Output says whether a job waits for what its simulated commands print, such as put or watch.
type Output bool

// The page asks for none, because it has all output in its own replay.
const (
	WithOutput    Output = true
	WithoutOutput Output = false
)

// Start begins a script, unless Check refuses it. Scripts begin in the order in which they are started.
func (c *Cluster) Start(list []script.Statement, output Output) (*Job, error) {
	if err := Check(list); err != nil {
		return nil, err
	}
	if unknown := script.CheckSites(list, c.sites); unknown != nil {
		return nil, unknown
	}

	j := &Job{cluster: c, changed: make(chan struct{}, 1), all: list, rest: list, collects: output}
	j.executor = executor.New(paced{j})
	for _, s := range list {
		if at, is := s.(script.At); is {
			j.lastAt = max(j.lastAt, at.At)
		}
	}
	c.post(func() {
		c.jobs = append(c.jobs, j)
		j.proceed()
	})
	return j, nil
}

// Wait writes what the script's commands print until it has ended, and returns its failure. If ctx ends first, the
// rest of the script is abandoned. If the cluster stops first, a condition that was awaited or never reached has
// failed, and any other command that never ran is reported as *Skipped.
func (j *Job) Wait(ctx context.Context, out io.Writer) error {
	for {
		select {
		case <-j.changed:
		case <-j.cluster.stopped:
			return j.interrupted(out)
		case <-ctx.Done():
			j.cluster.post(j.abandon)
			return ctx.Err()
		}

		j.mu.Lock()
		text, ended, failure := j.output.String(), j.ended, j.failure
		if j.dropped {
			text += "(Some output was dropped.)\n"
		}
		j.output.Reset()
		j.dropped = false
		j.mu.Unlock()

		_, _ = io.WriteString(out, text) // A reader that has gone is no failure of the script.
		if ended {
			return failure
		}
	}
}

// interrupted is the end of Wait once the cluster has stopped, so that nothing changes any more.
func (j *Job) interrupted(out io.Writer) error {
	_, _ = io.WriteString(out, j.output.String())
	if j.done {
		return j.failure
	}

	switch s := j.current.(type) {
	case script.RunUntil, script.Expect:
		return &Failure{executor.Check{Pos: s.Where(), Text: s.String(), Seen: "it was still waiting at the end"}}
	}
	for _, s := range j.rest {
		switch s.(type) {
		case script.RunUntil, script.Expect, script.ExpectError:
			unreached := executor.Check{Pos: s.Where(), Text: s.String(), Seen: "the cluster stopped before this line ran"}
			return errors.Join(&Failure{unreached}, ErrStopped)
		}
	}
	if skipped := j.firstSkipped(); skipped != nil {
		return errors.Join(&Skipped{skipped}, ErrStopped)
	}
	return ErrStopped
}

// firstSkipped returns the first line whose command has not run, or nil. It passes over repairs, because a program
// may well finish while a fault is still in force.
func (j *Job) firstSkipped() script.Statement {
	begun := len(j.all) - len(j.rest)
	for i, s := range j.all {
		var command script.Command
		hasRun := i < begun
		switch s := s.(type) {
		case script.Do:
			command = s.Command
		case script.At:
			command = s.Command
			hasRun = hasRun && s.At <= j.cluster.world.Now()
		default:
			continue
		}

		_, repairsAll := command.(repairAll)
		if !hasRun && !repairsAll && !repair.EndsFault(command) {
			return s
		}
	}
	return nil
}

// Skipped is a command that the cluster stopped too early for.
type Skipped struct{ Line script.Statement }

func (s *Skipped) Error() string {
	return s.Line.String() + ": this line never ran, because the cluster stopped first"
}

func (j *Job) abandon() {
	j.done = true
	j.awaited = nil
}

// paced is the world as a script's executor sees it. Only the wall clock advances it.
type paced struct{ job *Job }

func (p paced) World() *world.World               { return p.job.cluster.world }
func (p paced) Fact(f script.Fact) (string, bool) { return fact.Of(p.World(), f) }

func (p paced) Advance(to sim.Time, _ int) bool {
	p.job.until = to
	p.job.waits = p.World().Now() < to
	return !p.job.waits
}

// errTwoAPIServers keeps simulated objects out of a real API server's store.
var errTwoAPIServers = errors.New("a real API server uses this cluster, and the simulated one cannot read its " +
	"objects. Run the real kubectl in a terminal instead")

func (p paced) Do(c script.Command) error {
	switch c.(type) {
	case repairAll:
		return p.job.cluster.repair()
	case script.ServerAdd, script.ControlPlaneStart:
		if p.World().HasRealAPIServer() {
			return errTwoAPIServers
		}
	}

	next := p.World().Console().Commands() + 1
	err := p.job.cluster.do(c)
	if p.job.collects && p.World().Console().Commands() >= next {
		p.job.awaited = append(p.job.awaited, next)
	}
	return err
}

// proceed goes on with the script as far as the present allows.
func (j *Job) proceed() {
	now := j.cluster.world.Now()
	for j.waits = false; !j.done && !j.waits; {
		ended := j.executor.Continue(1)
		j.noteFailure()
		switch {
		case !ended || j.done:
		case len(j.rest) > 0:
			j.waits = false
			j.current, j.rest = j.rest[0], j.rest[1:]
			j.executor.Begin(j.current)
		case j.lastAt >= now:
			j.waits = false
			j.current = script.Run{For: j.lastAt - now}
			j.executor.Begin(j.current)
			j.lastAt = -1
		default:
			j.done = true
		}
		j.noteFailure()
	}
}

func (j *Job) noteFailure() {
	for checks := j.executor.Checks(); j.checked < len(checks) && !j.done; j.checked++ {
		if check := checks[j.checked]; !check.Holds {
			j.abandon()
			j.fail(&Failure{check})
		}
	}
}

func (j *Job) fail(err error) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.failure = err
}

// Failure is a command that was refused, or a condition that did not hold.
type Failure struct{ executor.Check }

func (f *Failure) Error() string { return f.Text + ": " + f.Seen }

func (c *Cluster) continueJobs() {
	c.restartLeavers()
	for _, j := range c.jobs {
		j.proceed()
	}
}

// reportJobs hands the jobs their output, and ends those that have nothing left to wait for.
func (c *Cluster) reportJobs() {
	console := c.world.Console()
	printed := console.Printed()
	for c.printed = max(c.printed, printed.First()); c.printed < printed.Len(); c.printed++ {
		p := printed.Ref(c.printed)
		for _, j := range c.jobs {
			i := slices.Index(j.awaited, p.ID)
			if i < 0 {
				continue
			}
			stdout, stderr, _ := p.Text()
			j.print(stdout + stderr)
			if p.Done {
				j.awaited = slices.Delete(j.awaited, i, i+1)
			}
		}
	}

	c.jobs = slices.DeleteFunc(c.jobs, (*Job).finish)
}

func (j *Job) print(text string) {
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.output.Len() < outputMax {
		j.output.WriteString(text)
	} else {
		j.dropped = true
	}
	j.signal()
}

// finish ends the job if it has nothing left to do or wait for, and reports whether it has.
func (j *Job) finish() bool {
	if !j.done || len(j.awaited) > 0 {
		return false
	}
	j.mu.Lock()
	defer j.mu.Unlock()
	j.ended = true
	j.signal()
	return true
}

func (j *Job) signal() {
	select {
	case j.changed <- struct{}{}:
	default:
	}
}
