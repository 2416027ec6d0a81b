package endpoint

import (
	"errors"
	"io"
	"log"
	"net"
	"net/http"
	"sync"
	"time"

	"google.golang.org/grpc"

	"github.com/etcdscope/etcdscope/internal/live/realtime"
)

// connectionsMax limits the connections of one port. More of them wait in the operating system's backlog. A Kubernetes
// API server opens about 200.
const connectionsMax = 2048

// process is one port for the life of one member's process.
type process struct {
	server       *Server
	conn         realtime.Conn
	receiveLimit int
	in, out      gate

	listener  net.Listener
	grpc      *grpc.Server
	grpcConns *handoff
	httpConns *handoff
	gateway   func() (http.Handler, error) // builds it on first use
	slots     chan struct{}                // has a value for each connection
	stopped   chan struct{}

	mu    sync.Mutex
	conns map[*gatedConn]struct{}
}

func startProcess(s *Server, conn realtime.Conn, receiveLimit int, listener net.Listener) *process {
	p := &process{
		server:       s,
		conn:         conn,
		receiveLimit: receiveLimit,
		listener:     listener,
		grpcConns:    newHandoff(listener.Addr()),
		httpConns:    newHandoff(listener.Addr()),
		slots:        make(chan struct{}, connectionsMax),
		stopped:      make(chan struct{}),
		conns:        map[*gatedConn]struct{}{},
	}
	p.in.set(false)
	p.out.set(false)
	p.grpc = p.newGRPCServer()
	p.gateway = sync.OnceValues(p.newGateway)

	// There are no timeouts, because a connection has to outlast any pause.
	web := &http.Server{Handler: p, ErrorLog: log.New(io.Discard, "", 0)}
	go func() { _ = p.grpc.Serve(p.grpcConns) }()
	go func() { _ = web.Serve(p.httpConns) }()
	go p.accept()
	return p
}

// stop closes the port and its connections, as the operating system does when a process ends.
func (p *process) stop() {
	_ = p.listener.Close()
	p.mu.Lock()
	close(p.stopped)
	conns := p.conns
	p.conns = nil
	p.mu.Unlock()

	for c := range conns {
		_ = c.Close()
	}
	_ = p.httpConns.Close()
	_ = p.grpcConns.Close()
	go p.grpc.Stop()
}

// acceptRetry is the wait after an error such as "too many open files".
const acceptRetry = 50 * time.Millisecond

func (p *process) accept() {
	for {
		select {
		case p.slots <- struct{}{}:
		case <-p.stopped:
			return
		}

		raw, err := p.listener.Accept()
		switch {
		case errors.Is(err, net.ErrClosed):
			return
		case err != nil:
			<-p.slots
			time.Sleep(acceptRetry)
		default:
			p.server.cluster.Connected()
			go p.dispatch(raw)
		}

		// This wait comes last, so that even a port that is silent from the start notices its first program.
		if !p.in.wait(p.stopped) {
			return
		}
	}
}

// dispatch hands a connection to gRPC if it starts with HTTP/2's preface, and otherwise to the HTTP server.
func (p *process) dispatch(raw net.Conn) {
	c := &gatedConn{Conn: raw, in: &p.in, out: &p.out, closed: make(chan struct{})}
	c.onClose = func() { p.forget(c) }
	if !p.remember(c) {
		_ = c.Close()
		return
	}

	const preface = "PRI"
	start := make([]byte, len(preface))
	if _, err := io.ReadFull(c, start); err != nil {
		_ = c.Close()
		return
	}
	c.unread = start
	if string(start) == preface {
		p.grpcConns.give(c)
	} else {
		p.httpConns.give(c)
	}
}

// remember reports false if the process has stopped.
func (p *process) remember(c *gatedConn) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.conns != nil {
		p.conns[c] = struct{}{}
	}
	return p.conns != nil
}

func (p *process) forget(c *gatedConn) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.conns, c)
	<-p.slots
}
