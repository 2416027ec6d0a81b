package endpoint

import (
	"net"
	"sync"
	"sync/atomic"
)

// gate lets bytes through in one direction, or holds them. The zero gate is open.
type gate struct {
	opens atomic.Pointer[chan struct{}] // is closed when the gate opens; nil while it is open
}

// set is called by one goroutine at a time.
func (g *gate) set(open bool) {
	switch opens := g.opens.Load(); {
	case open && opens != nil:
		g.opens.Store(nil)
		close(*opens)
	case !open && opens == nil:
		next := make(chan struct{})
		g.opens.Store(&next)
	}
}

func (g *gate) isOpen() bool { return g.opens.Load() == nil }

// wait returns true when the gate is open, or false if giveUp is closed first.
func (g *gate) wait(giveUp <-chan struct{}) bool {
	for opens := g.opens.Load(); opens != nil; opens = g.opens.Load() {
		select {
		case <-*opens:
		case <-giveUp:
			return false
		}
	}
	return true
}

// gatedConn is a connection that stalls while its gates are closed. Nothing is lost, as with TCP after a partition.
type gatedConn struct {
	net.Conn
	in, out *gate
	unread  []byte // what was read to find out the protocol

	once    sync.Once
	closed  chan struct{}
	onClose func()
	onHold  func() // is called when something has to wait, in either direction
}

func (c *gatedConn) Read(b []byte) (n int, err error) {
	if len(c.unread) > 0 {
		n = copy(b, c.unread)
		c.unread = c.unread[n:]
	} else {
		n, err = c.Conn.Read(b)
	}

	// The gate may have closed while the read was blocked, so it is checked afterward.
	if n > 0 && !c.in.isOpen() {
		c.onHold()
	}
	if !c.in.wait(c.closed) {
		return 0, net.ErrClosed
	}
	return n, err
}

func (c *gatedConn) Write(b []byte) (int, error) {
	if !c.out.isOpen() {
		c.onHold()
	}
	if !c.out.wait(c.closed) {
		return 0, net.ErrClosed
	}
	return c.Conn.Write(b)
}

func (c *gatedConn) Close() error {
	c.once.Do(func() {
		close(c.closed)
		c.onClose()
	})
	return c.Conn.Close()
}

// handoff is a listener for connections that have already been accepted.
type handoff struct {
	addr   net.Addr
	conns  chan net.Conn
	once   sync.Once
	closed chan struct{}
}

func newHandoff(addr net.Addr) *handoff {
	return &handoff{addr: addr, conns: make(chan net.Conn), closed: make(chan struct{})}
}

func (h *handoff) give(c net.Conn) {
	select {
	case h.conns <- c:
	case <-h.closed:
		_ = c.Close()
	}
}

func (h *handoff) Accept() (net.Conn, error) {
	select {
	case c := <-h.conns:
		return c, nil
	case <-h.closed:
		return nil, net.ErrClosed
	}
}

func (h *handoff) Close() error {
	h.once.Do(func() { close(h.closed) })
	return nil
}

func (h *handoff) Addr() net.Addr { return h.addr }
