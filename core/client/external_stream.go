package client

import (
	"slices"
	"sort"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/watch"
)

// stream is a real program's watch stream. Unlike a simulated one, it may carry many different watches.
//
// The simulated network can reorder packets, so the stream does TCP's work for both directions: it numbers the
// messages, and keeps those that arrive early until the ones before them have come.
type stream struct {
	ref  uint64
	id   watch.StreamID
	host sim.Host
	link Link

	sent, arrived uint64 // count the program's messages
	overtaking    []*etcd.ClientMessage
	received      uint64 // counts the member's
	early         []*etcd.ServerMessage

	unconfirmed []int64   // the IDs of Watches, in the order in which the member will confirm them
	confirmed   []watcher // sorted by the member's numbers

	stalled bool // the program does not read, so the member's window fills
	unread  int  // messages that have not been acknowledged for that reason
	ended   bool // it remains only until its last message has reached the member
}

// watcher is a confirmed watch: its number on the stream, and its Watch's ID.
type watcher struct{ number, id int64 }

func (s *stream) position(number int64) int {
	return sort.Search(len(s.confirmed), func(i int) bool { return s.confirmed[i].number >= number })
}

func (s *stream) clone() *stream {
	c := *s
	c.overtaking = slices.Clone(s.overtaking)
	c.early = slices.Clone(s.early)
	c.unconfirmed = slices.Clone(s.unconfirmed)
	c.confirmed = slices.Clone(s.confirmed)
	return &c
}

func (s *stream) fold(h uint64) uint64 {
	return rng.Fold(h, s.ref, uint64(s.id), s.sent, s.arrived, s.received, uint64(s.unread), rng.Bit(s.stalled),
		rng.Bit(s.ended))
}

func (s *stream) send(m *etcd.ClientMessage, out *Output) {
	s.sent++
	m.Stream = s.id
	m.Client = s.host
	m.Seq = s.sent
	s.link.send(m, out)
}

func (s *stream) acknowledge(out *Output) {
	for ; !s.stalled && s.unread > 0; s.unread-- {
		out.Taken = append(out.Taken, sim.Taken{To: s.link.Member, Stream: uint64(s.id)})
	}
}

// externalStream returns the open stream that its program knows by a number, or nil.
func (c *Client) externalStream(ref uint64) *stream {
	for _, s := range c.external {
		if s.ref == ref && !s.ended {
			return s
		}
	}
	return nil
}

func (c *Client) streamByID(id watch.StreamID) *stream {
	for _, s := range c.external {
		if s.id == id {
			return s
		}
	}
	return nil
}

// HasStream reports whether a real program has a watch stream open under a number.
func (c *Client) HasStream(ref uint64) bool { return c.externalStream(ref) != nil }

// OpenStream opens a watch stream for a real program.
func (c *Client) OpenStream(ref uint64, to Link, o watch.StreamOptions, by *etcd.Credentials, out *Output) {
	c.streamSeq++
	s := &stream{ref: ref, id: watch.StreamID(uint64(c.Host)<<32 | c.streamSeq), host: c.Host, link: to}
	c.external = append(c.external, s)
	s.send(&etcd.ClientMessage{Open: true, Options: o, Credentials: by}, out)
}

// SendOnStream sends a request on a stream that is open.
func (c *Client) SendOnStream(now sim.Time, ref uint64, r *watch.Request, out *Output) {
	s := c.externalStream(ref)
	if r.Kind == watch.Create {
		c.forgetExternalWatches()
		c.watchSeq++
		w := Watch{
			ID:       c.watchSeq,
			Purpose:  Purpose{Ref: ref, External: true, Local: s.link.Local},
			Request:  *r,
			Endpoint: s.link.Member,
			Stream:   s.id,
			Since:    now,
		}
		c.watches = append(c.watches, w)
		s.unconfirmed = append(s.unconfirmed, w.ID)
		out.watch(WatchCalled, rule.None, &w, "")
	}
	s.send(&etcd.ClientMessage{Request: r}, out)
}

// StallStream says whether the program has stopped reading a stream that is open.
func (c *Client) StallStream(ref uint64, stalled bool, out *Output) {
	s := c.externalStream(ref)
	s.stalled = stalled
	s.acknowledge(out)
}

// Reassemble takes a message of a real program that has reached its member's machine. It returns those that the member
// can read now, in order.
func (c *Client) Reassemble(m *etcd.ClientMessage) (ready []*etcd.ClientMessage) {
	s := c.streamByID(m.Stream)
	if s == nil {
		return nil // The member has closed it.
	}

	s.overtaking = append(s.overtaking, m)
	for i := 0; i < len(s.overtaking); i++ {
		if next := s.overtaking[i]; next.Seq == s.arrived+1 {
			s.arrived++
			ready = append(ready, next)
			s.overtaking = removeAt(s.overtaking, i)
			i = -1
		}
	}
	if s.ended && s.arrived == s.sent {
		c.dropStream(s)
	}
	return ready
}

// receiveExternal takes a member's message on a real program's stream.
func (c *Client) receiveExternal(now sim.Time, s *stream, d *etcd.ServerMessage, out *Output) {
	switch {
	case s.ended:
		return
	case d.Seq == 0: // The member has refused to open it.
		c.failStream(s, d.Err, out)
		return
	case d.Seq <= s.received:
		return // It has come twice.
	}

	s.early = append(s.early, d)
	for i := 0; i < len(s.early) && !s.ended; i++ {
		if next := s.early[i]; next.Seq == s.received+1 {
			s.received++
			s.early = removeAt(s.early, i)
			c.takeExternal(now, s, next, out)
			i = -1
		}
	}
}

func (c *Client) takeExternal(now sim.Time, s *stream, d *etcd.ServerMessage, out *Output) {
	if d.Closed {
		c.failStream(s, d.Err, out)
		return
	}
	out.Deliveries = append(out.Deliveries, Delivery{Ref: s.ref, Message: d})
	s.unread++
	s.acknowledge(out)

	m := d.Message
	i := s.position(m.WatchID)
	switch {
	case m.Created:
		c.confirm(s, d, out)
	case m.WatchID == watch.InvalidWatchID && m.IsProgress():
		for _, each := range s.confirmed {
			c.updateExternal(now, c.watchByID(each.id), d, out)
		}
	case i < len(s.confirmed) && s.confirmed[i].number == m.WatchID:
		w := c.watchByID(s.confirmed[i].id)
		c.updateExternal(now, w, d, out)
		if w.Ended {
			s.confirmed = removeAt(s.confirmed, i)
		}
	}
}

// confirm takes the member's answer to the oldest request for a watch.
func (c *Client) confirm(s *stream, d *etcd.ServerMessage, out *Output) {
	w, m := c.watchByID(s.unconfirmed[0]), d.Message
	s.unconfirmed = s.unconfirmed[1:]
	if m.Canceled {
		c.end(w, rule.None, m.Reason, out)
		return
	}

	i := s.position(m.WatchID)
	s.confirmed = append(s.confirmed, watcher{})
	copy(s.confirmed[i+1:], s.confirmed[i:])
	s.confirmed[i] = watcher{m.WatchID, w.ID}

	w.Created = true
	w.WatcherID = m.WatchID
	if w.Request.Start == 0 {
		w.Next = m.Revision + 1
	}
	out.Events = append(out.Events, Event{Kind: WatchCreated, Watch: *w, Message: m, Header: d.Header})
}

func (c *Client) updateExternal(now sim.Time, w *Watch, d *etcd.ServerMessage, out *Output) {
	switch m := d.Message; {
	case m.CompactRevision != 0:
		c.record(now, w, m)
		c.end(w, rule.WatchCompaction, api.ErrCompacted, out)
	case m.Canceled:
		c.end(w, rule.None, m.Reason, out)
	default:
		if whole := w.whole(m); whole != nil {
			c.record(now, w, whole)
			c.advance(w, whole, d.Header, out)
		}
	}
}

// endStream ends the watches of a stream.
func (c *Client) endStream(s *stream, err string, out *Output) {
	for _, each := range s.confirmed {
		c.end(c.watchByID(each.id), rule.None, err, out)
	}
	for _, id := range s.unconfirmed {
		c.end(c.watchByID(id), rule.None, err, out)
	}
	s.ended = true
	s.confirmed, s.unconfirmed, s.early = nil, nil, nil
}

// failStream ends a stream that no longer exists at its member.
func (c *Client) failStream(s *stream, err string, out *Output) {
	if !s.ended {
		c.endStream(s, err, out)
		out.Deliveries = append(out.Deliveries, Delivery{Ref: s.ref, Err: err})
	}
	c.dropStream(s)
}

func (c *Client) dropStream(gone *stream) {
	for i, s := range c.external {
		if s == gone {
			c.external = removeAt(c.external, i)
			return
		}
	}
}

// watchByID returns one of the client's own watches, which must exist.
func (c *Client) watchByID(id int64) *Watch {
	return &c.watches[sort.Search(len(c.watches), func(i int) bool { return c.watches[i].ID >= id })]
}

// endedWatchesKept is how many ended watches of real programs remain to be shown. A program may open thousands a
// minute, so the older ones are dropped.
const endedWatchesKept = 16

func (c *Client) forgetExternalWatches() {
	excess := -endedWatchesKept
	for i := range c.watches {
		if w := &c.watches[i]; w.Purpose.External && w.Ended {
			excess++
		}
	}
	if excess <= 0 {
		return
	}

	kept := c.watches[:0]
	for i := range c.watches {
		if w := &c.watches[i]; excess > 0 && w.Purpose.External && w.Ended {
			excess--
		} else {
			kept = append(kept, *w)
		}
	}
	clear(c.watches[len(kept):])
	c.watches = kept
}

func removeAt[T any](list []T, i int) []T { return append(list[:i], list[i+1:]...) }
