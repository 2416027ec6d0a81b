package client

import (
	"cmp"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/sim"
)

// A Go client with a user name and a password logs in when it is created, again before it opens any stream, and again
// when a member rejects its token (client/v3/client.go, getToken; retry_interceptor.go). Here a channel counts its
// logins, and a call or a watch waits until the count has reached its own.

// defaultDialTimeout is etcdctl's --dial-timeout, which limits the first login.
const defaultDialTimeout = 2 * sim.Second

// exitBadConnection is how etcdctl exits if it cannot create its client.
const exitBadConnection = 2

// logins is a channel's authentication.
type logins struct {
	token   string
	done    uint32
	pending bool
}

func (o Options) hasPassword() bool { return o.User != "" && o.Password != "" }

// loginsFor returns after how many logins a new call or stream may be sent.
func (h *channel) loginsFor(stream bool) uint32 {
	switch {
	case !h.options.hasPassword():
		return 0
	case stream:
		return max(h.logins.done, 1) + 1
	}
	return 1
}

func (c *Client) opensStream(op *Operation) bool {
	if r, is := op.Request.Call.(api.Range); is {
		return r.Stream
	}
	return api.RowOf(op.Request.Call).Stream != api.Unary && c.Leads(op.stream) == 0
}

// logIn begins a login, unless one is in progress. After the first, it has the context of what waits for it.
func (h *channel) logIn(now, deadline sim.Time, requireLeader bool, out *Output) {
	if h.logins.pending {
		return
	}
	h.logins.pending = true

	a := Ask{
		Purpose:    Purpose{Task: h.task, Part: login},
		Call:       api.Auth{Op: api.Authenticate, User: h.options.User, Password: h.options.Password},
		NoDeadline: true,
		channel:    h.id,
	}
	switch {
	case h.logins.done > 0:
		a.Deadline = deadline
		a.Options.RequireLeader = requireLeader
	case h.options.DialTimeout >= 0:
		a.Deadline = now + cmp.Or(h.options.DialTimeout, defaultDialTimeout)
	}
	out.Asks = append(out.Asks, a)
}

// credentials returns what a member learns about the client on one of the channel's connections.
func (h *channel) credentials(k *conn) *etcd.Credentials {
	if h.logins.token == "" && k.commonName == "" {
		return nil
	}
	return &etcd.Credentials{Token: h.logins.token, CommonName: k.commonName}
}

// sign gives an operation the credentials for its next attempt. An earlier attempt keeps its own copy of the request.
func (h *channel) sign(op *Operation, k *conn) {
	credentials := h.credentials(k)
	if credentials != op.Request.Credentials {
		signed := *op.Request
		signed.Credentials = credentials
		op.Request = &signed
	}
}

// rejectsToken reports whether an error makes the client log in again, if it can, and repeat a call.
func (h *channel) rejectsToken(err string) bool {
	return err == api.ErrInvalidAuthToken || err == api.ErrAuthOldRevision ||
		err == api.ErrUserEmpty && h.options.hasPassword()
}

// logsInAgain reports whether a call's error leads to a login. The Go client logs in even after the last attempt.
func (c *Client) logsInAgain(op *Operation, err string) bool {
	h := c.byID(op.channel)
	return h != nil && op.logins > 0 && h.rejectsToken(err)
}

// onLogin takes the outcome of a login.
func (c *Client) onLogin(now sim.Time, op *Operation, out *Output) {
	h := c.byID(op.channel)
	if h == nil {
		return
	}
	h.logins.pending = false
	switch op.Err {
	case "":
		h.logins.token = op.Response.Body.(api.AuthReply).Token
	case api.ErrAuthNotEnabled:
		h.logins.token = ""
	case api.ErrCanceled: // The process is exiting.
		return
	default:
		c.failCalls(now, h, op.Err, out)
		c.failWatches(now, h, op.Err, out)
		return
	}
	h.logins.done++
	if h.logins.done == 1 {
		c.restoreDeadlines(now, h, out)
	}
	c.sendWaiting(now, h, out)
}

// restoreDeadlines follows the first login. That is part of creating the client, so only the dial timeout limits it,
// although the timeout of the call is already running.
func (c *Client) restoreDeadlines(now sim.Time, h *channel, out *Output) {
	for i := range c.open {
		if op := &c.open[i]; op.channel == h.id && op.logins > 0 && op.Request.Deadline != 0 {
			op.Return = max(now, op.Request.Deadline)
		}
	}
	c.arm(out)
}

// failCalls makes the calls that wait for a failed login end at the next wake. Ending them here would change the list
// of operations while a caller may be iterating over it.
func (c *Client) failCalls(now sim.Time, h *channel, err string, out *Output) {
	for i := range c.open {
		if op := &c.open[i]; op.channel == h.id && op.logins > h.logins.done {
			op.Err = err
			op.LoginFailed = h.logins.done == 0
			op.Return = now
		}
	}
	c.arm(out)
}

func (c *Client) failWatches(now sim.Time, h *channel, err string, out *Output) {
	disconnected := err == api.ErrConnection || err == api.ErrTimedOut || err == api.ErrKeepalive
	for _, list := range [...][]Watch{c.watches, c.hidden} {
		for i := range list {
			w := &list[i]
			switch {
			case w.channel != h.id || !w.waiting || w.logins <= h.logins.done:
			case disconnected && h.logins.done > 0:
				c.openStream(now, w, out)
			default:
				w.LoginFailed = h.logins.done == 0
				c.end(w, rule.None, err, out)
				c.onTaskWatch(now, w, nil, out)
			}
		}
	}
}

// failLogin ends a command that could not create a client.
func (d *step) failLogin(op *Operation) {
	if _, printsEach := d.Call.(api.Defragment); printsEach && len(d.survey.answers) > 0 {
		d.report(Report{Answers: d.survey.answers})
	}
	if op.Purpose.Part != getMembers {
		d.exit = exitBadConnection
	}
	d.fail("", op.Err)
}

// ProgramOf returns the program that has opened a connection, or the zero Program if there is no such connection.
func (c *Client) ProgramOf(conn uint64) (program Program) {
	if h, _ := c.conn(conn); h != nil {
		program = h.program
	}
	return program
}

// Identify tells the client the common name under which a member has accepted one of its connections.
func (c *Client) Identify(conn uint64, commonName string) {
	if _, k := c.conn(conn); k != nil {
		k.commonName = commonName
	}
}
