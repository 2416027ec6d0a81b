// Package endpoint puts the members of a real-time cluster on TCP ports, where they speak etcd's gRPC API and its HTTP
// endpoints.
//
// The simulator tells client machines apart, so each of them has a port of its own for each member. A port follows the
// state of its link: it is closed while the member is down, and passes no bytes while the member is paused or cut off.
// That has to happen below gRPC, which would otherwise answer keepalive pings by itself.
//
// Reading order: server.go, process.go, conn.go, grpc.go, streams.go, services.go, service_call.go, reply.go,
// status.go, http.go, limits.go.
package endpoint

import (
	"fmt"
	"net"
	"net/netip"
	"strings"
	"sync"
	"time"

	"github.com/etcdscope/etcdscope/internal/live/realtime"
)

// ClientStride is how far apart the ports of two client machines are.
const ClientStride = 10

// Layout says where the members listen.
type Layout struct {
	Host  netip.Addr
	First int // the port on which c1 reaches n1
}

// Port returns the port of a link.
func (l Layout) Port(link realtime.Link) int {
	return l.First + (link.Client-1)*ClientStride + link.Member - 1
}

// URL returns the address at which a program on this machine reaches a port.
func (l Layout) URL(port int) string {
	host := l.Host
	if host.IsUnspecified() {
		host = netip.AddrFrom4([4]byte{127, 0, 0, 1})
	}
	return "http://" + netip.AddrPortFrom(host, uint16(port)).String()
}

// Endpoints returns a client machine's URLs of the first members, with commas between them.
func (l Layout) Endpoints(client, members int) string {
	var urls []string
	for member := 1; member <= members; member++ {
		urls = append(urls, l.URL(l.Port(realtime.Link{Client: client, Member: member})))
	}
	return strings.Join(urls, ",")
}

// Listen opens a port.
func (l Layout) Listen(port int) (net.Listener, error) {
	return net.Listen("tcp", netip.AddrPortFrom(l.Host, uint16(port)).String())
}

// Ports are the listeners of a cluster's first members, which are opened before it starts.
type Ports struct {
	Layout
	listeners map[realtime.Link]net.Listener
}

// Reserve opens the ports of all links, or none.
func (l Layout) Reserve(clients, members int) (*Ports, error) {
	p := &Ports{Layout: l, listeners: map[realtime.Link]net.Listener{}}
	for client := 1; client <= clients; client++ {
		for member := 1; member <= members; member++ {
			link := realtime.Link{Client: client, Member: member}
			listener, err := l.Listen(l.Port(link))
			if err != nil {
				p.Close()
				return nil, err
			}
			p.listeners[link] = listener
		}
	}
	return p, nil
}

// Close closes the listeners that no Server has taken over.
func (p *Ports) Close() {
	for _, l := range p.listeners {
		_ = l.Close()
	}
	clear(p.listeners)
}

// Server serves one cluster on its ports.
type Server struct {
	cluster *realtime.Cluster
	layout  Layout
	limits  *Limits
	warn    func(text string)
	tlsHint sync.Once

	mu        sync.Mutex
	reserved  *Ports
	states    map[realtime.Link]realtime.LinkState
	processes map[realtime.Link]*process
	taken     map[realtime.Link]bool // another program has the port
	closed    bool
}

// NewServer returns a server whose ports begin to answer when Update is called for them. Warn must not block.
func NewServer(c *realtime.Cluster, ports *Ports, limits *Limits, warn func(text string)) *Server {
	return &Server{
		cluster:   c,
		layout:    ports.Layout,
		limits:    limits,
		warn:      warn,
		reserved:  ports,
		states:    map[realtime.Link]realtime.LinkState{},
		processes: map[realtime.Link]*process{},
		taken:     map[realtime.Link]bool{},
	}
}

// Update makes a port behave as the state of its link says. It does not block.
func (s *Server) Update(link realtime.Link, state realtime.LinkState) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if p := s.processes[link]; p != nil && state.Resets != s.states[link].Resets {
		p.reset()
	}
	s.states[link] = state
	s.apply(link)
}

func (s *Server) apply(link realtime.Link) {
	state := s.states[link]
	isUp, isCut := state.Incarnation != 0, state.CutIn || state.CutOut

	// Across a cut, a program does not learn that a process has ended, or that nothing listens.
	p := s.processes[link]
	if p != nil && !isCut && (!isUp || p.conn.Incarnation != state.Incarnation) {
		p.stop()
		delete(s.processes, link)
		p = nil
	}
	if p == nil && (isUp || isCut) && !s.closed {
		p = s.start(link, state)
	}
	if p == nil {
		s.release(link)
		return
	}

	answers := isUp && p.conn.Incarnation == state.Incarnation && !state.Silent
	if answers && state.Stopping && !isCut {
		p.drain()
	}
	p.in.set(answers && !state.CutIn)
	p.out.set(answers && !state.CutOut)
}

// listenRetry is how often a member tries a port that another program has taken while it was down.
const listenRetry = 200 * time.Millisecond

func (s *Server) start(link realtime.Link, state realtime.LinkState) *process {
	listener := s.reserved.listeners[link]
	delete(s.reserved.listeners, link)
	if listener == nil {
		var err error
		listener, err = s.layout.Listen(s.layout.Port(link))
		if err != nil {
			s.retry(link, err)
			return nil
		}
	}

	delete(s.taken, link)
	p := startProcess(s, realtime.Conn{Link: link, Incarnation: state.Incarnation}, state.ReceiveLimit, listener)
	s.processes[link] = p
	return p
}

func (s *Server) retry(link realtime.Link, err error) {
	if !s.taken[link] {
		s.taken[link] = true
		s.warn(fmt.Sprintf("Programs cannot reach n%d until its port is free: %v", link.Member, err))
	}
	time.AfterFunc(listenRetry, func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.apply(link)
	})
}

// release closes the reserved port of a member that has never been up.
func (s *Server) release(link realtime.Link) {
	if listener := s.reserved.listeners[link]; listener != nil {
		_ = listener.Close()
		delete(s.reserved.listeners, link)
	}
}

// Close closes all ports and connections.
func (s *Server) Close() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.closed = true
	for _, p := range s.processes {
		p.stop()
	}
	clear(s.processes)
	s.reserved.Close()
}
