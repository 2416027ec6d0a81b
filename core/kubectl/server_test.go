package kubectl

import (
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/testkit/kubetest"
	"github.com/etcdscope/etcdscope/internal/testkit/recording"
)

// running is a process at an API server of ours.
type running struct {
	*Process
	cluster        *kubetest.Cluster
	stream         *kubetest.Stream
	stdout, stderr string
	exit           int
	wake           sim.Time
	requests       []kubeapi.Request
	background     bool // time does not pass for it
}

// run carries out a command line until it ends or watches.
func run(c *kubetest.Cluster, l *recording.Line) *running {
	r := &running{Process: New(recording.Args(l.Command)[1:], l.Stdin), cluster: c, background: l.Interrupt}
	r.take(r.Start(c.Now))
	r.settle()
	return r
}

func (r *running) take(out Output) {
	for {
		r.stdout, r.stderr = r.stdout+out.Stdout, r.stderr+out.Stderr
		if out.Hangup || out.Done && r.stream != nil {
			r.cluster.Hangup(r.stream)
			r.stream = nil
		}
		if out.Wake != 0 {
			r.wake = out.Wake
		}
		if out.Done {
			r.exit = out.Exit
			return
		}
		if out.Request == nil {
			return
		}
		r.requests = append(r.requests, *out.Request)
		if out.Request.Verb == kubeapi.Watch {
			r.stream = r.cluster.Watch(*out.Request)
			return
		}
		out = r.Answer(r.cluster.Now, r.cluster.Do(*out.Request))
	}
}

// settle gives the process what its watch has, and lets time pass if that is what it waits for.
func (r *running) settle() {
	for !r.Done() {
		switch s := r.stream; {
		case s != nil && s.Refused != nil:
			r.stream = nil
			r.take(r.Answer(r.cluster.Now, s.Refused))
		case s != nil && (len(s.Events) > 0 || s.Ended):
			f := &kubeapi.Frame{Events: s.Events, End: s.Ended}
			s.Events = nil
			r.take(r.Frame(r.cluster.Now, f))
		case r.wake != 0 && !r.background:
			r.cluster.Advance(min(r.wake, r.cluster.Now+sim.Second))
			if r.cluster.Now >= r.wake {
				r.wake = 0
				r.take(r.Wake(r.cluster.Now))
			}
		case s != nil && s.Request.Timeout > 0:
			r.cluster.Advance(r.cluster.Now + sim.Second)
		default:
			return
		}
	}
}
