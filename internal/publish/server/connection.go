package server

import (
	"context"
	"io"
	"sync/atomic"
	"time"

	"github.com/coder/websocket"
)

const (
	// A page that falls this far behind, or takes this long to accept one message, is dropped so that the class does
	// not wait for it. It reconnects and receives the current state.
	maxQueuedMessages = 2048 // A full class that answers at once sends the teacher one message per student.
	maxQueuedBytes    = 4 << 20
	writeTimeout      = 10 * time.Second

	// Proxies commonly close connections that are idle for a minute.
	pingEvery = 30 * time.Second

	// maxMessageBytes ends the connection. A class refuses much smaller messages, but with an explanation.
	maxMessageBytes = 1 << 20
)

// connection is the WebSocket of one page in a class.
type connection struct {
	socket  *websocket.Conn
	out     chan []byte   // closing it ends the connection after the queued messages
	queued  atomic.Int64  // bytes in out
	flushed chan struct{} // closed when write has returned
	drop    context.CancelFunc
	heard   bool // the page has sent a message; belongs to the room's goroutine
}

func newConnection(socket *websocket.Conn, drop context.CancelFunc) *connection {
	socket.SetReadLimit(maxMessageBytes)
	return &connection{socket: socket, out: make(chan []byte, maxQueuedMessages), flushed: make(chan struct{}), drop: drop}
}

// enqueue never blocks.
func (c *connection) enqueue(message []byte) {
	select {
	case c.out <- message:
		if c.queued.Add(int64(len(message))) <= maxQueuedBytes {
			return
		}
	default:
	}
	c.drop()
}

// read returns the next message. A message over the limit is cut to limit+1 bytes, enough for the class to refuse it.
func (c *connection) read(ctx context.Context, limit int) ([]byte, error) {
	_, reader, err := c.socket.Reader(ctx)
	if err != nil {
		return nil, err
	}
	message, err := io.ReadAll(io.LimitReader(reader, int64(limit)+1))
	if err == nil {
		_, err = io.Copy(io.Discard, reader)
	}
	return message, err
}

func (c *connection) write(ctx context.Context) {
	defer close(c.flushed)
	for message := range c.out {
		timeout, cancel := context.WithTimeout(ctx, writeTimeout)
		err := c.socket.Write(timeout, websocket.MessageBinary, message)
		cancel()
		if err != nil {
			c.drop()
			return
		}
		c.queued.Add(-int64(len(message)))
	}
	_ = c.socket.Close(websocket.StatusNormalClosure, "")
}

// ping drops a page that has disappeared without closing its connection.
func (c *connection) ping(ctx context.Context) {
	tick := time.NewTicker(pingEvery)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
		timeout, cancel := context.WithTimeout(ctx, pingEvery)
		err := c.socket.Ping(timeout)
		cancel()
		if err != nil {
			c.drop()
			return
		}
	}
}
