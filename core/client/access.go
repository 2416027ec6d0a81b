package client

import (
	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Access is a request, with who made it and how it ended. It is kept only to be shown, and is not hashed.
type Access struct {
	At          sim.Time
	Call        api.Call          // for a watch, the Range that it covers
	IsWatch     bool              // so Err is the reason why it was canceled
	Background  bool              // nobody typed it; such requests count only if they are denied
	User        string            // as whom the client logs in, if it has a password
	Credentials *etcd.Credentials // what the member was sent
	Err         string
}

// Supersedes reports whether a is of more interest than b. Background requests give way to a recent command's.
func (a Access) Supersedes(b Access) bool {
	const commandLead = 30 * sim.Second
	switch {
	case a.Call == nil || b.Call == nil:
		return a.Call != nil
	case a.Background == b.Background:
		return a.At >= b.At
	case a.Background:
		return a.At > b.At+commandLead
	}
	return a.At+commandLead >= b.At
}

// LastAccess returns the client's latest request that has ended. Its Call is nil if there is none.
func (c *Client) LastAccess() Access { return c.access }

// LastDenial returns the latest background request that was denied, whatever has been typed since.
func (c *Client) LastDenial() Access { return c.denial }

func (c *Client) recordCall(op *Operation) {
	background := op.Purpose.Task == 0 && !op.Purpose.External || op.Purpose.Routine() || op.Request.Load != 0
	denied := op.Err == api.ErrPermissionDenied || op.Err == api.ErrUserEmpty
	if background && !denied || op.Purpose.Part == login {
		return
	}
	c.recordAccess(op.channel, Access{At: op.Return, Call: op.Request.Call, Background: background,
		Credentials: op.Request.Credentials, Err: op.Err})
}

// recordWatch is called with a member's first answer on a watch's stream.
func (c *Client) recordWatch(now sim.Time, w *Watch) {
	if w.Hidden() || w.Resumes > 0 && w.Err == "" {
		return
	}
	a := c.WatchAccess(w)
	a.At = now
	c.recordAccess(w.channel, a)
}

// WatchAccess returns one of the client's watches as a request, without a time.
func (c *Client) WatchAccess(w *Watch) Access {
	a := Access{Call: api.Range{Key: w.Request.Key, End: w.Request.End}, IsWatch: true, Err: w.Err}
	if h, k := c.conn(w.conn); k != nil {
		a.User = h.options.User
		a.Credentials = h.credentials(k)
	}
	return a
}

func (c *Client) recordAccess(channel uint64, a Access) {
	if h := c.byID(channel); h != nil {
		a.User = h.options.User
	}
	if a.Background {
		c.denial = a
	}
	if a.Supersedes(c.access) {
		c.access = a
	}
}
