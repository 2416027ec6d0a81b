package endpoint

import (
	"errors"
	"fmt"
	"io"
	"log"
	"maps"
	"net"
	"net/http"
	"slices"
	"strings"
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
	web       *http.Server
	grpcConns *handoff
	httpConns *handoff
	gateway   func() (http.Handler, error) // builds it on first use
	slots     chan struct{}                // has a value for each connection
	stopped   chan struct{}
	draining  sync.Once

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
	p.web = &http.Server{Handler: p, ErrorLog: log.New(io.Discard, "", 0)}
	go func() { _ = p.grpc.Serve(p.grpcConns) }()
	go func() { _ = p.web.Serve(p.httpConns) }()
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

// drain closes the port, and tells programs to take new calls elsewhere. Those that are open go on until stop.
func (p *process) drain() {
	p.draining.Do(func() {
		_ = p.listener.Close()
		go p.grpc.GracefulStop()
		go p.web.SetKeepAlivesEnabled(false) // This closes the idle connections.
	})
}

// reset breaks the connections, and leaves the port open.
func (p *process) reset() {
	p.mu.Lock()
	conns := slices.Collect(maps.Keys(p.conns))
	p.mu.Unlock()

	for _, c := range conns {
		if tcp, is := c.Conn.(*net.TCPConn); is {
			_ = tcp.SetLinger(0) // Close then sends RST instead of FIN.
		}
		_ = c.Close()
	}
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
	c.onHold = func() { p.server.cluster.Held(p.conn) }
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
	switch {
	case string(start) == preface:
		p.grpcConns.give(c)
	case strings.HasPrefix(string(start), tlsHandshake):
		p.refuseTLS(c)
	default:
		p.httpConns.give(c)
	}
}

// tlsHandshake is how a ClientHello starts: the record's type, and the major version.
const tlsHandshake = "\x16\x03"

// refuseTLS explains in the terminal, because a TLS client shows no text that comes before its handshake. The HTTP
// response is for those that recognize one, and then say that the server has no TLS.
func (p *process) refuseTLS(c net.Conn) {
	layout := p.server.layout
	advice := fmt.Sprintf("A program tried TLS, which etcdscope cluster does not have. Connect to %s, and give the "+
		"client no certificates.", layout.URL(layout.Port(p.conn.Link)))
	p.server.tlsHint.Do(func() { p.server.warn(advice) })

	_, _ = io.WriteString(c, "HTTP/1.0 400 Bad Request\r\n\r\n"+advice+"\n")
	// Closing with unread data would reset the connection, and the client might never see the response.
	_ = c.SetReadDeadline(time.Now().Add(time.Second))
	_, _ = io.Copy(io.Discard, c)
	_ = c.Close()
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
