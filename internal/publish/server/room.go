package server

import (
	"context"
	"time"

	"github.com/coder/websocket"

	"github.com/etcdscope/etcdscope/web/class"
)

const (
	// saveEvery is how often a room stores changes that nobody is waiting for, such as the teacher's position.
	saveEvery = time.Second

	// enterTimeout is how long a new connection may stay silent.
	enterTimeout = 10 * time.Second
)

// room is a class in memory. Its fields belong to the goroutine that calls run, except where noted.
//
// One save is in progress at a time, in the background, so a slow disk delays receipts but not the teacher's run.
// Requests that arrive during a save share the next one.
type room struct {
	class   *class.Room
	classes *classes
	code    string
	users   int           // guarded by classes.mu
	calls   chan func()   // work from the connections
	ended   chan struct{} // closed when run has returned

	connections map[int]*connection
	lastID      int

	dirty    bool            // changed since the last save began
	saving   chan error      // the result of the save in progress, or nil
	receipts []class.Receipt // to send when that save has succeeded
}

func newRoom(c *classes, code string, loaded *class.Room) *room {
	return &room{class: loaded, classes: c, code: code, calls: make(chan func()), ended: make(chan struct{}),
		connections: map[int]*connection{}}
}

func (r *room) run() {
	defer close(r.ended)
	tick := time.NewTicker(saveEvery)
	defer tick.Stop()
	for {
		select {
		case f := <-r.calls:
			f()
		case err := <-r.saving:
			r.finishSave(err)
		case now := <-tick.C:
			if !r.class.Over() && !now.Before(r.class.Ends()) {
				r.class.End(r.send)
				r.dirty = true
			}
			if !r.dirty && r.saving == nil && r.classes.evict(r) {
				return
			}
			r.startSave()
		case <-r.classes.closing:
			for range 2 { // The first round may only finish a save that was already in progress.
				r.startSave()
				if r.saving != nil {
					r.finishSave(<-r.saving)
				}
			}
			for id := range r.connections {
				r.disconnect(id)
			}
			return
		}
		if r.class.OwesReceipts() {
			r.startSave()
		}
	}
}

func (r *room) startSave() {
	if !r.dirty || r.saving != nil {
		return
	}
	saved, ends, result := r.class.Save(), r.class.Ends(), make(chan error, 1)
	r.dirty, r.saving, r.receipts = false, result, r.class.Receipts()
	go func() { result <- r.classes.store(r.code, saved, ends) }()
}

// finishSave sends the receipts of a successful save. After a failure the pages get none, so they ask again.
func (r *room) finishSave(err error) {
	receipts := r.receipts
	r.saving, r.receipts = nil, nil
	if err != nil {
		r.dirty = true
		return
	}
	for _, receipt := range receipts {
		r.send(receipt.Conn, receipt.Message)
	}
	if r.class.Over() && !r.dirty {
		for id, c := range r.connections {
			if c.heard { // The others are about to ask for the results.
				r.disconnect(id)
			}
		}
	}
}

// do runs f on the room's goroutine. It reports false if the room has stopped.
func (r *room) do(f func()) bool {
	done := make(chan struct{})
	select {
	case r.calls <- func() { f(); close(done) }:
		<-done
		return true
	case <-r.ended:
		return false
	}
}

// send is the room's class.Sender.
func (r *room) send(id int, message []byte) {
	if c := r.connections[id]; c != nil {
		c.enqueue(message)
	}
}

func (r *room) disconnect(id int) {
	if c := r.connections[id]; c != nil {
		delete(r.connections, id)
		close(c.out)
	}
}

// admits reports whether a page may connect. After the end of the class, only one that asks for the results may.
func (r *room) admits(wantsResults bool) bool {
	over := false
	r.do(func() { over = r.class.Over() })
	return !over || wantsResults
}

// connect passes a page's messages to the class until the connection ends.
func (r *room) connect(ctx context.Context, socket *websocket.Conn) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	c := newConnection(socket, cancel)
	id, limit := 0, 0
	if !r.do(func() {
		r.lastID++
		id, limit = r.lastID, r.class.Limit(r.lastID)
		r.connections[id] = c
	}) {
		return
	}
	go c.write(ctx)
	go c.ping(ctx)
	silence := time.AfterFunc(enterTimeout, cancel)
	for stays := true; stays; {
		message, err := c.read(ctx, limit)
		silence.Stop()
		if err != nil {
			break
		}
		stays = false
		r.do(func() {
			stays = r.class.Receive(time.Now(), id, message, r.send)
			limit, r.dirty, c.heard = r.class.Limit(id), true, true
		})
	}
	r.do(func() {
		r.class.Leave(time.Now(), id, r.send)
		r.dirty = true
		r.disconnect(id)
	})
	<-c.flushed
}
