// Package client is an etcd client as a machine: it connects to its endpoints, sends requests, waits, and keeps the
// answers.
//
// Three outcomes matter to whoever uses etcd, and two of them look alike: an operation was Acknowledged, it certainly
// Failed, or it is Indeterminate: no answer came, or an error that leaves open whether the write happened. Like
// etcd's Go client, this one never repeats a write that may have been carried out (client/v3/retry.go).
//
// A Client is a machine on which somebody works. Each command of etcdctl that is typed there is a process of its own,
// as in life: it dials all its endpoints, uses those that are ready, and its connections end with it. Loads, and the
// compactor of an API server, are programs that go on: they keep their connections, and their balancer moves calls
// off an endpoint only when its connection breaks. Both are channels (balancer.go); Ask.Task and Ask.Program say
// which.
//
// The endpoints of a command are those that it was given (--endpoints), else the client's own: at first all members of
// the run's configuration. A client learns of others only by a command about members that a person types at it: it goes
// on with the list that comes back (balancer.onMemberList).
//
// Some of etcdctl's commands are more than one call: endpoint health, lock, elect, check perf. Each is a Task, a small
// machine that asks for calls and watches (Ask), takes their outcomes, and returns what etcdctl would print (Report).
//
// The types are Client, Endpoint, Operation (one thing it was asked to do, from call to outcome), Watch, Task and
// Output.
//
// Reading order: operation.go, output.go, client.go, balancer.go, channel.go, options.go, keepalive.go, auto_sync.go,
// connections.go, cleanup.go, watch.go, fragment.go, served.go, task.go, commands.go, survey.go, session.go,
// mutex.go, election.go, register.go, perf.go, login.go, accounts.go, access.go, external.go, external_stream.go,
// gateway.go, words.go.
package client

import (
	"slices"
	"sort"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Timeout is etcdctl's --command-timeout: shorter than a member's own, so it is the client that gives up first.
const Timeout = 5 * sim.Second

// never is the deadline of what has none.
const never = sim.Time(1) << 60

// What a member answers with code Unavailable is asked again, if asking twice does no harm: at once, but whenever
// half of the endpoints and one more have been asked, after a while, a tenth more or less
// (client/v3/retry_interceptor.go, client.go roundRobinQuorumBackoff, options.go).
const (
	retryWait   = 25 * sim.Millisecond
	attemptMost = 100
)

// Client is one client. Its operations run side by side.
type Client struct {
	balancer
	calls
	subscriptions
	commands
	access, denial Access
}

// calls are a client's operations that have no outcome yet.
type calls struct {
	open    []Operation // oldest first, and so by request
	retries int         // of them, those that wait to be tried again
	expiry  sim.Time    // when a wake for the next deadline comes; 0: none is under way
}

func (c *calls) clone() calls { return calls{slices.Clone(c.open), c.retries, c.expiry} }

// New returns a client whose endpoints are so many members.
func New(host sim.Host, members int, seed uint64) *Client {
	return &Client{balancer: newBalancer(host, members, seed)}
}

// Clone returns an independent copy.
func (c *Client) Clone() *Client {
	return &Client{c.balancer.clone(), c.calls.clone(), c.subscriptions.clone(), c.commands.clone(), c.access, c.denial}
}

// Fold goes on with a digest of the endpoints, the connections, and what is under way.
func (c *Client) Fold(h uint64) uint64 {
	state := rng.Fold(uint64(c.Host), uint64(c.Endpoint()), uint64(len(c.Tasks())),
		c.subscriptions.hash(c.balancer.hash()))
	for i := range c.Open() {
		o := &c.Open()[i]
		state = rng.Fold(state, o.Request.ID, uint64(o.Endpoint), uint64(o.Call), uint64(o.Return), uint64(o.Attempts))
	}
	for i := range c.Watches() {
		x := &c.Watches()[i]
		state = rng.Fold(state, uint64(x.ID), uint64(x.Stream), uint64(x.Next), uint64(x.Endpoint), uint64(x.Resumes),
			rng.Bit(x.Ended))
	}
	for i := range c.Tasks() {
		t := &c.Tasks()[i]
		state = rng.Fold(state, t.ID, uint64(t.Kind), uint64(t.Lease), uint64(t.Rev), rng.Bit(t.Held), t.Phase())
		state = rng.Optional(state, 0, t.service.Phase())
	}
	return rng.Mix(h, state)
}

// Open returns the operations that have no outcome yet, oldest first. They are not to be changed.
func (c *calls) Open() []Operation { return c.open }

// Call begins an operation: the call that was asked for, which the request holds. It fills in the request's metadata.
func (c *Client) Call(now sim.Time, req *etcd.Request, a Ask, out *Output) {
	h := c.channel(now, &a, out)
	if h == nil {
		return // a login of a process that has exited
	}
	op := Operation{Request: req, Call: now, Return: a.deadline(now), After: a.After, Purpose: a.Purpose}
	if op.Return != never {
		req.Deadline = op.Return
	}
	// The Go client's stream of keep-alives always requires a leader (client/v3/lease.go, NewLeaseFromLeaseClient).
	req.RequireLeader = a.Options.RequireLeader || a.Part == keep
	req.OpenStream = a.stream != 0
	op.once, op.channel, op.stream = a.Once, h.id, a.stream
	if h.options.hasPassword() && a.Part != login {
		op.logins = h.loginsFor(c.opensStream(&op) || a.secondClient)
	}
	if op.logins > 0 && h.logins.done == 0 && op.Return > now {
		op.Return = never // until the first login has ended; see restoreDeadlines
	}
	if len(h.conns) == 1 {
		op.only = h.conns[0].to.Host
	}
	out.Events = append(out.Events, Event{Kind: Called, Operation: op})
	c.open = append(c.open, op)
	if op.Return <= now { // gRPC does not send what has no time
		c.giveUp(len(c.open)-1, now, out)
		c.settle(now, out)
		return
	}
	c.send(now, &c.open[len(c.open)-1], out)
	c.arm(out)
	c.armConns(out)
}

// send sends an operation over a ready connection. If there is none it waits.
func (c *Client) send(now sim.Time, op *Operation, out *Output) {
	h := c.byID(op.channel)
	if h == nil {
		return // its process ends in this very input
	}
	if op.logins > h.logins.done {
		h.logIn(now, op.Request.Deadline, op.Request.RequireLeader, out)
		return
	}
	if op.Attempts == attemptMost { // It ends at the next wake, as in failCalls.
		op.Return = now
		c.arm(out)
		return
	}
	var k *conn
	if _, own := c.conn(op.stream); op.once && own != nil && own.state == Ready {
		k = own
	} else if k = h.pick(); k == nil {
		return
	}
	if h.tooLargeToSend(now, op, out) {
		return
	}
	h.sign(op, k)
	op.conn, op.stream, op.Endpoint = k.id, k.id, k.to.Host
	out.Send(orderRequests, sim.Send{To: k.to.Host, Conn: k.id, Incarnation: k.incarnation, Payload: op.Request})
	c.used(now, h, k, out)
}

// find returns where an open operation stands. Requests are numbered in the order in which they are made.
func (c *calls) find(id uint64) (int, bool) {
	i := sort.Search(len(c.open), func(i int) bool { return c.open[i].Request.ID >= id })
	return i, i < len(c.open) && c.open[i].Request.ID == id
}

// Receive takes a payload: a member's response, or a message on a watch stream.
func (c *Client) Receive(now sim.Time, p sim.Payload, out *Output) {
	switch p := p.(type) {
	case *etcd.Response:
		c.onResponse(now, p, out)
	case *etcd.ServerMessage:
		c.onMessage(now, p, out)
	}
}

func (c *Client) onResponse(now sim.Time, resp *etcd.Response, out *Output) {
	i, ok := c.find(resp.ID)
	if !ok {
		return
	}
	c.receivedOn(now, c.open[i].conn)
	c.onAttempt(now, i, c.byID(c.open[i].channel).received(&c.open[i], resp), out)
	c.settle(now, out)
}

// onAttempt ends an attempt with a member's answer, or that of a connection that broke. It reports whether the
// operation goes on.
func (c *Client) onAttempt(now sim.Time, i int, resp *etcd.Response, out *Output) bool {
	op := &c.open[i]
	op.conn = 0
	if c.repeats(op, resp) {
		op.mayHaveRun = op.mayHaveRun || resp.Executed
		c.repeat(now, op, resp.Err, out)
		return true
	}
	if resp.ID != 0 {
		op.Response = resp
	}
	op.Err = resp.Err
	switch {
	case resp.Err == "":
		op.Outcome = Acknowledged
	case (resp.Executed || op.mayHaveRun) && !op.Request.Reads():
		op.Outcome = Indeterminate
	default:
		op.Outcome = Failed
	}
	c.finish(i, now, rule.None, out)
	return false
}

// repeats reports whether an operation is tried again after such an answer (retry_interceptor.go, isSafeRetry). What
// the member's own deadline ended is, whatever it is, if it is certain that nothing came of it: the member was still
// waiting for a leader to propose it to.
func (c *Client) repeats(op *Operation, resp *etcd.Response) bool {
	if resp.Err == "" || op.once || op.Attempts >= attemptMost-1 && !c.logsInAgain(op, resp.Err) {
		return false
	}
	if _, renews := op.Request.Call.(api.LeaseKeepAlive); renews && resp.ID != 0 && resp.Err != api.ErrForLearner {
		return false // KeepAliveOnce tries again only if its connection broke (client/v3/lease.go).
	}
	switch api.CodeOf(resp.Err) {
	case api.Unavailable:
		return api.RowOf(op.Request.Call).Repeatable
	case api.DeadlineExceeded:
		return !resp.Executed || api.RowOf(op.Request.Call).Repeatable
	}
	h := c.byID(op.channel)
	return h != nil && (resp.Err == api.ErrForLearner && h.size() > 1 || h.rejectsToken(resp.Err))
}

// repeat tries an operation again, now or in a while.
func (c *Client) repeat(now sim.Time, op *Operation, why string, out *Output) {
	op.Attempts++
	out.Events = append(out.Events, Event{Kind: WillRetry, Rule: rule.ReadsAreRepeated, Operation: *op, Text: why})
	h := c.byID(op.channel)
	if c.logsInAgain(op, why) {
		op.logins = h.logins.done + 1
	}
	if op.Attempts == attemptMost { // Only the login is left.
		op.Err = why
	}
	if h == nil || op.Attempts%(h.size()/2+1) != 0 {
		c.retry(now, op, out)
		return
	}
	c.retries++
	op.again = now + retryWait*sim.Time(900+c.chance.Intn(201))/1000
	out.wake(op.again)
}

func (c *Client) retry(now sim.Time, op *Operation, out *Output) {
	if op.again != 0 {
		c.retries--
	}
	op.again = 0
	c.send(now, op, out)
	if op.conn != 0 {
		out.Events = append(out.Events, Event{Kind: Retried, Operation: *op})
	}
}

// Wake gives up on operations whose deadline has passed, tries again what has waited for that, and looks after
// connections and watches.
func (c *Client) Wake(now sim.Time, out *Output) {
	c.wakeConns(now, out)
	c.wakeWatches(now, out)
	c.wakeTasks(now, out)
	c.wakeSyncs(now, out)
	if now >= c.expiry {
		c.expiry = 0
	}
	for i := 0; i < len(c.open); {
		if c.open[i].Return > now {
			i++
			continue
		}
		c.giveUp(i, now, out)
	}
	for i := 0; c.retries > 0 && i < len(c.open); i++ {
		if op := &c.open[i]; op.again != 0 && op.again <= now {
			c.retry(now, op, out)
		}
	}
	c.arm(out)
	c.settle(now, out)
}

// giveUp ends an operation that got no answer in time, or that has its error already because it is too large to send.
func (c *Client) giveUp(i int, now sim.Time, out *Output) {
	op, why := &c.open[i], rule.None
	if op.Err == "" {
		op.Err, why = api.ErrDeadline, rule.ClientTimeout
	}
	if h := c.byID(op.channel); h != nil && op.isWaiting() {
		op.rejection = h.rejection
	}
	op.abandon()
	c.finish(i, now, why, out)
}

// arm asks for a wake at the next deadline, if none is under way that comes sooner.
func (c *calls) arm(out *Output) {
	for i := range c.open {
		if at := c.open[i].Return; at != never && (c.expiry == 0 || at < c.expiry) {
			c.expiry = at
			out.wake(at)
		}
	}
}

// Over returns the connection that a request is on its way over; 0: it has an outcome, or is not on its way.
func (c *calls) Over(request uint64) uint64 {
	if i, ok := c.find(request); ok {
		return c.open[i].conn
	}
	return 0
}
