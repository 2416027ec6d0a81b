package realtime

import (
	"context"
	"sync"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/watch"
)

const (
	// backlogMax is how many messages may wait for a program before its stream stalls. The member then stops sending,
	// and treats its watchers as slow, as etcd does. Only the stall and its end are recorded, not each message.
	backlogMax = 32

	// WatchesMax is how many watches one client machine can have open.
	WatchesMax = 10_000
)

// Stream is a watch stream. One goroutine may call Send while another calls Receive.
type Stream struct {
	cluster *Cluster
	from    Conn
	opened  script.RPC
	arrived chan struct{} // has a value if the backlog may have grown

	mu      sync.Mutex
	backlog []client.Delivery
	stalled chan struct{} // is closed when the stall ends; nil if there is none
}

// OpenStream opens a watch stream, which has to be closed. The caller sets the RPC's metadata.
func (c *Cluster) OpenStream(from Conn, rpc script.RPC) *Stream {
	rpc.Method = api.MethodWatch.Row().RPC
	c.address(&rpc, from)
	s := &Stream{cluster: c, from: from, opened: rpc, arrived: make(chan struct{}, 1)}
	c.post(func() {
		c.streams[rpc.ID] = s
		if !c.reaches(from) || c.do(rpc) != nil {
			s.push(client.Delivery{Err: api.ErrConnection})
		}
	})
	return s
}

// Close ends the stream at its member.
func (s *Stream) Close() {
	s.cluster.post(func() {
		delete(s.cluster.streams, s.opened.ID)
		s.tell(script.RPCCancel)
	})
}

// tell gives a command about the stream. It has no effect if the member has ended the stream.
func (s *Stream) tell(method string) { _ = s.cluster.do(about(s.opened, method)) }

// Send sends a WatchRequest. Like etcd, it takes no more of them while the program does not read the responses.
func (s *Stream) Send(ctx context.Context, message string) error {
	request, ok := watch.DecodeRequest([]byte(message))
	if !ok {
		return &Refusal{api.ErrRequest}
	}
	s.mu.Lock()
	stalled := s.stalled
	s.mu.Unlock()
	if stalled != nil {
		select {
		case <-stalled:
		case <-ctx.Done():
			return ctx.Err()
		}
	}

	c := s.cluster
	c.post(func() {
		creates := request != nil && request.Kind == watch.Create
		if creates && isFull(c.world.Clients()[s.from.Client-1].Watches()) {
			s.tell(script.RPCCancel)
			s.push(client.Delivery{Err: api.ErrTooManyRequests})
			return
		}
		rpc := about(s.opened, script.RPCSend)
		rpc.Message = message
		_ = c.do(rpc) // If the stream has ended, Receive says why.
	})
	return nil
}

// isFull reports whether a client machine has WatchesMax open watches. The list also has some that have ended.
func isFull(watches []client.Watch) bool {
	if len(watches) < WatchesMax {
		return false
	}
	open := 0
	for i := range watches {
		if !watches[i].Ended {
			open++
		}
	}
	return open >= WatchesMax
}

// Receive waits for the next message. A Delivery without one is the end of the stream.
func (s *Stream) Receive(ctx context.Context) (client.Delivery, error) {
	for {
		if d, ok := s.pop(); ok {
			return d, nil
		}
		select {
		case <-s.arrived:
		case <-ctx.Done():
			return client.Delivery{}, ctx.Err()
		case <-s.cluster.stopped:
			return client.Delivery{}, ErrStopped
		}
	}
}

func (s *Stream) pop() (d client.Delivery, ok bool) {
	s.mu.Lock()
	ok = len(s.backlog) > 0
	if ok {
		d = s.backlog[0]
		s.backlog[0] = client.Delivery{}
		s.backlog = s.backlog[1:]
	}
	resumes := !ok && s.stalled != nil // A stall ends only when the whole backlog has been read.
	if resumes {
		close(s.stalled)
		s.stalled = nil
	}
	s.mu.Unlock()

	if resumes {
		s.cluster.post(s.reportStall)
	}
	return d, ok
}

// push adds to the backlog. It may be called in the middle of a turn, so it gives no command.
func (s *Stream) push(d client.Delivery) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.backlog = append(s.backlog, d)
	if len(s.backlog) >= backlogMax && s.stalled == nil {
		s.stalled = make(chan struct{})
		s.cluster.behind = append(s.cluster.behind, s)
	}

	select {
	case s.arrived <- struct{}{}:
	default:
	}
}

// reportStall tells the world whether the program reads the stream. That may have changed again since it was due.
func (s *Stream) reportStall() {
	s.mu.Lock()
	isStalled := s.stalled != nil
	s.mu.Unlock()

	if isStalled {
		s.tell(script.RPCStall)
	} else {
		s.tell(script.RPCRead)
	}
}

func (c *Cluster) stallStreams() {
	for len(c.behind) > 0 {
		s := c.behind[0]
		c.behind = c.behind[1:]
		s.reportStall()
	}
}
