package console

import (
	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/core/workload"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// In is what a console knows of the instant, and of the client at which something comes in.
type In struct {
	Now     sim.Time
	Seed    uint64
	Client  *client.Client // for looking
	Request uint64         // the number of the client's next call
	Record  uint64         // of the journal: the number of the next
	Cause   uint64         // of the journal: the record that what follows comes from
	Cluster Cluster        // nil outside a world
	Version version.Etcd
	Machine sim.Host // the member's machine that a shell has sent the command to, or 0
	Home    string   // the home and initial directory under hosts=; otherwise ""
}

// Given is a command with what its names mean now.
type Given struct {
	Command   script.Command
	Endpoints []client.Endpoint // nil: it names none
	Call      api.Call          // of a script.Call: what it asks, with a member's ID in the place of its machine's name
	Member    uint64            // of a script.Call: that ID as etcd prints it; 0: it is about no member
	Notes     []msg.Text        // what its endpoints were taken to mean
}

// Result is what etcdutl has come to, which works on files and asks nobody.
type Result struct {
	Failure string     // its error; empty: it did what it was to do
	BadArgs bool       // Failure is about its flags
	Instead string     // if set, Failure names something that is not simulated, and this is what to do instead
	Note    msg.Frozen // where it ran, if that needs saying
	Log     string     // what it writes to stderr if it succeeds
	Status  *FileStatus
	Hash    *api.HashKVReply
}

// Output is what is to be done, in this order.
type Output struct {
	Cause uint64 // the record that it comes from; 0: the one that was recorded last
	Steps []Step
}

// Step is one of the types below.
type Step interface{ step() }

// Log is a line that is written down at the client.
type Log workload.Line

// Wake is an instant that something at a client waits for. It comes back as it was.
type Wake struct {
	At     sim.Time
	Client sim.Host
	Kind   uint8
	Owner  uint32
	Clock  bool
	Ref    uint64
	Caused bool // Ref becomes the record that the wake comes from
}

// Act is something that the client is to do.
type Act func(c *client.Client, now sim.Time, out *client.Output)

// Ask is a call or a watch that the client is to make.
type Ask client.Ask

// Network is what a program sends to another one, of which none is etcd.
type Network sim.Output

// Learned is what a program has learned of a resource.
type Learned struct{ *kubeapi.View }

// Arrival is what has come to a program from such another one, or from etcd. The zero Arrival is an instant that the
// program waited for. A program that is paused takes it later.
type Arrival struct {
	From     sim.Host
	sim.Send               // a payload or a signal
	Taken    uint64        // or this: the client has read something of the stream with this number
	etcd     *client.Event // or this: what an API server's client has received
}

// Fold mixes it into a digest.
func (a *Arrival) Fold(h uint64) uint64 {
	h = rng.Fold(h, uint64(a.From), a.Conn, uint64(a.Incarnation), a.Taken)
	if a.Payload != nil {
		h = a.Payload.Fold(h)
	}
	if s := a.Signal; s != nil {
		h = rng.Fold(h, uint64(s.Kind), s.Conn, uint64(s.Incarnation))
	}
	if e := a.etcd; e != nil {
		h = rng.Fold(h, uint64(e.Kind), e.Operation.Purpose.Ref, e.Watch.Purpose.Ref, uint64(e.Header.Revision),
			rng.Name(e.Text+e.Operation.Err))
		if r := e.Operation.Response; r != nil {
			h = r.Fold(h)
		}
	}
	return h
}

// waiting is what has come for a program while it was paused.
type waiting []Arrival

func (w waiting) fold(h uint64) uint64 {
	for i := range w {
		h = w[i].Fold(h)
	}
	return h
}

// Carry is a command of a shell. It is the last step of its output: what became of it goes to Console.Carried.
type Carry struct {
	Command script.Command
	Machine sim.Host      // the member's machine that it was sent to, with ssh or into a container; 0: none
	Caller  *probe.Caller // nil if the command skips certificate checks
	job     uint64
	environ []string // what it sees
}

func (Log) step()      {}
func (*Wake) step()    {}
func (Act) step()      {}
func (*Ask) step()     {}
func (*Carry) step()   {}
func (*Network) step() {}
func (Learned) step()  {}

// turn is one input while the console takes it.
type turn struct {
	*Console
	In
	out *Output
}

func (t turn) step(s Step) { t.out.Steps = append(t.out.Steps, s) }

func (t turn) ask(a client.Ask) {
	s := Ask(a)
	t.step(&s)
}

func (t turn) send(s sim.Send) {
	var out sim.Output
	out.Send(0, s)
	t.step((*Network)(&out))
}

// host returns the client at which something comes in.
func (t turn) host() sim.Host { return t.Client.Host }

// The kinds of wakes, beside those of core/workload. Their numbers are in the digests of runs.
const (
	wakeConfirm uint8 = 10 // Owner: the process
	wakeJob     uint8 = 16 // Ref: the job
	wakeServer  uint8 = 20 // Owner: the process of an API server
	wakeProgram uint8 = 21 // Owner: the program
)
