package rest

import (
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Config is what one program sets differently from another. The zero Config is client-go's.
type Config struct {
	PerSecond, Burst int // requests; 0: 5 a second after the first 10; below 0: no limit

	Agent string // the program's name, which every request carries
}

// repeats is how often a call is tried again (client-go rest/request.go, maxRetries).
const repeats = 10

// Client is a program's way to one API server.
type Client struct {
	host, server sim.Host
	number       uint64 // of the program
	agent        string
	asked        uint64 // requests so far
	dialled      uint64 // connections so far
	conn         connection
	limiter      Limiter
	calls        []call   // in the order in which they began
	alarm        sim.Time // the wake that is under way; 0: none
}

// stage is how far a call is.
type stage uint8

const (
	due     stage = iota // it goes out at an instant
	waiting              // for a connection
	sent
)

// call is one that has no outcome yet, or a watch that has not ended.
type call struct {
	id       uint64           // of its first request
	request  *kubeapi.Request // the newest
	stage    stage
	stream   uint64   // its number in HTTP/2: a client's are odd
	at       sim.Time // when it goes out, or asks the rate limit whether it may
	admitted bool     // the rate limit has let it pass
	deadline sim.Time // of the attempt; 0: none
	repeats  int
	earlier  string           // how an earlier attempt failed
	frames   uint64           // of a watch: how many have been read
	ahead    []*kubeapi.Frame // those that have overtaken others
}

// New returns the way of a program on a host to an API server.
func New(host sim.Host, number uint32, server sim.Host, cfg Config) *Client {
	l := NewLimiter(cfg.PerSecond, cfg.Burst)
	if cfg.PerSecond == 0 {
		l = NewLimiter(5, 10)
	}
	return &Client{host: host, server: server, number: uint64(number), agent: cfg.Agent, limiter: l}
}

// Server returns the API server that the client is for.
func (c *Client) Server() sim.Host { return c.server }

// Clone returns an independent copy.
func (c *Client) Clone() *Client {
	n := *c
	n.calls = slices.Clone(c.calls)
	for i := range n.calls {
		n.calls[i].ahead = slices.Clone(n.calls[i].ahead)
	}
	return &n
}

// Fold mixes the state into a digest.
func (c *Client) Fold(h uint64) uint64 {
	k := &c.conn
	h = rng.Fold(h, c.number, uint64(c.server), c.asked, c.dialled, k.id, uint64(k.state), uint64(k.until),
		rng.Bit(k.pinged), k.streams, c.limiter.Fold(0), uint64(len(c.calls)))
	for i := range c.calls {
		k := &c.calls[i]
		h = rng.Fold(h, k.id, k.request.ID, uint64(k.stage), uint64(k.at), uint64(k.deadline), uint64(k.repeats), k.frames,
			k.stream, uint64(len(k.ahead)))
	}
	return h
}

// Do begins a call and returns its number. The request needs no ID and no From; its Timeout, unless it is a watch, is
// how long the client waits for an answer to each attempt.
func (c *Client) Do(now sim.Time, r kubeapi.Request, out *Output) uint64 {
	c.asked++
	r.ID, r.From = c.number<<32+c.asked, c.host
	r.Agent = c.agent
	c.calls = append(c.calls, call{id: r.ID, request: &r, admitted: r.Verb == kubeapi.Watch}) // watches are not limited
	c.begin(now, &c.calls[len(c.calls)-1], out)
	c.arm(now, out)
	return r.ID
}

// begin lets an attempt go out, once the rate limit lets it pass and there is a connection.
func (c *Client) begin(now sim.Time, k *call, out *Output) {
	if !k.admitted {
		k.at, k.admitted = c.limiter.Take(now), true
		if k.at > now {
			return
		}
	}
	k.stage = waiting
	if k.request.Timeout != 0 && k.request.Verb != kubeapi.Watch {
		k.deadline = now + k.request.Timeout
	}
	if c.conn.state == ready {
		c.send(k, out)
	} else {
		c.dial(now, out)
	}
}

func (c *Client) send(k *call, out *Output) {
	k.stage, k.stream = sent, 2*c.conn.streams+1
	c.conn.streams++
	c.post(k.request, out)
}

func (c *Client) post(p sim.Payload, out *Output) {
	out.Send(orderRequests, sim.Send{To: c.server, Conn: c.conn.id, Incarnation: c.conn.incarnation, Payload: p})
}

// Hangup ends a call: nobody waits for its outcome any more.
func (c *Client) Hangup(id uint64, out *Output) {
	i := slices.IndexFunc(c.calls, func(k call) bool { return k.id == id })
	if i < 0 {
		return
	}
	if k := &c.calls[i]; k.stage == sent {
		c.post(&kubeapi.Hangup{ID: k.request.ID}, out)
	}
	c.calls = slices.Delete(c.calls, i, i+1)
}

// End ends all calls and forgets the connection: the program ends.
func (c *Client) End(out *Output) {
	for len(c.calls) > 0 {
		c.Hangup(c.calls[0].id, out)
	}
	c.conn = connection{}
}

// Receive takes what the server sends: the response to a request, or a frame of a watch.
func (c *Client) Receive(now sim.Time, p sim.Payload, out *Output) {
	c.alive(now)
	switch p := p.(type) {
	case *kubeapi.Response:
		if i := c.sent(p.ID); i >= 0 {
			c.answered(now, i, p, out)
		}
	case *kubeapi.Frame:
		if i := c.sent(p.ID); i >= 0 {
			c.read(i, p, out)
		}
	}
	c.arm(now, out)
}

// Wants reports whether somebody waits for what comes of a request.
func (c *Client) Wants(request uint64) bool { return c.sent(request) >= 0 }

// sent returns where the call stands whose newest request has an ID; -1: it is over.
func (c *Client) sent(request uint64) int {
	return slices.IndexFunc(c.calls, func(k call) bool { return k.request.ID == request && k.stage == sent })
}

func (c *Client) answered(now sim.Time, i int, r *kubeapi.Response, out *Output) {
	k := &c.calls[i]
	switch {
	case r.Code == 0:
		text := "stream error: stream ID " + strconv.FormatUint(k.stream, 10) + "; " + r.Status.Message
		c.failed(now, i, fault{text + "; received from peer", broken}, out)
		return
	case (r.Code == 429 || r.Code >= 500) && r.Status.RetryAfter > 0 && k.repeats < repeats:
		c.repeat(now, k, sim.Time(r.Status.RetryAfter)*sim.Second)
		return
	}
	o := Outcome{Call: k.id, Response: r}
	if r.Code >= 300 {
		o.Response, o.Failure = nil, &kubeapi.Failure{Status: r.Status}
	}
	c.end(i, o, out)
}

func (c *Client) end(i int, o Outcome, out *Output) {
	c.calls = slices.Delete(c.calls, i, i+1)
	out.Outcomes = append(out.Outcomes, o)
}

// repeat asks again in a while, with a request of its own.
func (c *Client) repeat(now sim.Time, k *call, wait sim.Time) {
	k.repeats++
	k.stage, k.deadline, k.at, k.admitted = due, 0, now+wait, false
	c.asked++
	again := *k.request
	again.ID = c.number<<32 + c.asked
	k.request = &again
}

// failed ends an attempt that brought no response. It reports whether the call is over.
func (c *Client) failed(now sim.Time, i int, f fault, out *Output) bool {
	k := &c.calls[i]
	watch := k.request.Verb == kubeapi.Watch
	if watch && k.stage == sent {
		o := Outcome{Call: k.id, Ended: true}
		if f.kind != closed {
			o.Events = []kubeapi.Event{{Type: kubeapi.Error, Status: undecoded(f.text)}}
		}
		c.end(i, o, out)
		return true
	}
	switch again := k.again(f.kind); {
	case again && k.repeats < repeats:
		k.earlier = f.text
		c.repeat(now, k, sim.Second)
		return false
	case again && watch: // client-go gives the program a watch that ends at once
		c.end(i, Outcome{Call: k.id, Ended: true}, out)
		return true
	}
	text := f.text
	if k.earlier != "" && k.earlier != text {
		text += " - error from a previous attempt: " + k.earlier
	}
	c.end(i, Outcome{Call: k.id, Failure: &kubeapi.Failure{Text: text, Refused: f.kind == refused}}, out)
	return true
}

// again reports whether an attempt that failed so is repeated: what writes may have been done (rest/request.go).
func (k *call) again(f faultKind) bool {
	switch k.request.Verb {
	case kubeapi.Get, kubeapi.List:
		return f == closed || f == lost
	case kubeapi.Watch:
		return f == closed || f == timedOut
	}
	return false
}

// undecoded is what client-go makes of a stream that breaks (apimachinery pkg/api/errors, NewClientErrorReporter).
func undecoded(text string) *kubeapi.Status {
	return &kubeapi.Status{Code: 500, Reason: kubeapi.InternalError, Message: "an error on the server (" +
		strconv.Quote("unable to decode an event from the watch stream: "+text) +
		") has prevented the request from succeeding"}
}

// read takes the frames of a watch in their order.
func (c *Client) read(i int, f *kubeapi.Frame, out *Output) {
	k := &c.calls[i]
	k.ahead = append(k.ahead, f)
	for {
		j := slices.IndexFunc(k.ahead, func(f *kubeapi.Frame) bool { return f.Seq == k.frames+1 })
		if j < 0 {
			return
		}
		next := k.ahead[j]
		k.ahead = slices.Delete(k.ahead, j, j+1)
		k.frames++
		out.Taken = append(out.Taken, sim.Taken{To: c.server, Stream: next.ID})
		o := Outcome{Call: k.id, Events: next.Events, Ended: next.End}
		if next.End {
			c.end(i, o, out)
			return
		}
		out.Outcomes = append(out.Outcomes, o)
	}
}

// Wake sends what is due, and gives up what has taken too long.
func (c *Client) Wake(now sim.Time, out *Output) {
	if now >= c.alarm {
		c.alarm = 0
	}
	c.wakeConn(now, out)
	for i := 0; i < len(c.calls); {
		k := &c.calls[i]
		if k.stage == due && k.at <= now {
			c.begin(now, k, out)
		}
		if k.deadline == 0 || k.deadline > now || !c.late(now, i, out) {
			i++
		}
	}
	c.arm(now, out)
}

// late ends an attempt that has taken too long. It reports whether the call is over.
func (c *Client) late(now sim.Time, i int, out *Output) bool {
	if k := &c.calls[i]; k.stage == sent {
		c.post(&kubeapi.Hangup{ID: k.request.ID}, out)
	}
	const text = "context deadline exceeded (Client.Timeout exceeded while awaiting headers)"
	return c.failed(now, i, fault{text, overdue}, out)
}

// arm asks for a wake at whatever is due next, if none is under way that comes sooner.
func (c *Client) arm(now sim.Time, out *Output) {
	next := c.conn.until
	sooner := func(at sim.Time) {
		if at != 0 && (next == 0 || at < next) {
			next = at
		}
	}
	for i := range c.calls {
		if c.calls[i].stage == due {
			sooner(c.calls[i].at)
		}
		sooner(c.calls[i].deadline)
	}
	if next != 0 && (c.alarm == 0 || next < c.alarm) {
		c.alarm = max(next, now)
		out.Wakes = append(out.Wakes, sim.Wake{At: c.alarm})
	}
}
