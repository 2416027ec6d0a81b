// Package live is what `etcdscope cluster` runs: a simulated cluster that real programs connect to.
//
//	program ──gRPC, HTTP──▶ endpoint ──▶ realtime ──▶ core/world
//	test, page ───HTTP────▶ control ──▶    │
//	                         chaos ──▶     ├──▶ recording ──▶ a file, or the page
//	                                       └──▶ evidence ──▶ the closing report
//
// This package opens the ports and connects the parts.
package live

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"log"
	mathrand "math/rand/v2"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/headless/budget"
	"github.com/etcdscope/etcdscope/internal/live/control"
	"github.com/etcdscope/etcdscope/internal/live/endpoint"
	"github.com/etcdscope/etcdscope/internal/live/evidence"
	"github.com/etcdscope/etcdscope/internal/live/realtime"
)

// Options describe a cluster and its ports.
type Options struct {
	Config config.Config
	Host   netip.Addr
	Port   int    // on which c1 reaches n1; 0 picks free ports
	Token  string // "" makes a random one

	Log   *realtime.Log
	Pages http.Handler   // serves the site. It needs a Log that is kept
	Meter endpoint.Meter // nil measures this process

	Collects bool // evidence for a report, which costs CPU time and memory

	// Notify is given lines for the user. It must not block.
	Notify func(text string)
}

// Instance is a cluster with its ports open.
type Instance struct {
	Cluster *realtime.Cluster
	Layout  endpoint.Layout

	// Collector is nil unless the options ask for one. Use it only inside Cluster.Inspect.
	Collector *evidence.Collector

	options Options
	limits  *endpoint.Limits
	server  *endpoint.Server
	control net.Listener
}

// Open opens the ports and starts the members. Connections wait until Run is called.
func Open(o Options) (*Instance, error) {
	if o.Token == "" {
		o.Token = rand.Text()
	}
	if o.Meter == nil {
		o.Meter = budget.Process{}
	}
	notify := func(at sim.Time, text string) { o.Notify(fmt.Sprintf("[%.3fs] %s", float64(at)/1e6, text)) }
	var collector *evidence.Collector
	started := func(w *world.World) {
		if o.Collects {
			collector = evidence.Collect(w)
		}
	}
	cluster, err := realtime.New(realtime.Options{Config: o.Config, Log: o.Log, Notify: notify, Started: started})
	if err != nil {
		return nil, err
	}
	ports, listener, err := openPorts(o)
	if err != nil {
		return nil, err
	}

	limits := endpoint.NewLimits(o.Meter, o.Config.MemoryBudget())
	return &Instance{
		Cluster:   cluster,
		Layout:    ports.Layout,
		Collector: collector,
		options:   o,
		limits:    limits,
		server:    endpoint.NewServer(cluster, ports, limits, o.Notify),
		control:   listener,
	}, nil
}

// PortMax is the highest first port that leaves room for all the others.
const PortMax = 65535 - block

// A cluster's ports are a block that starts with its control port. Free blocks are looked for below the ports that the
// operating system gives to outgoing connections, which could take the port of a member while it is down.
const (
	block          = sim.MaxClients * endpoint.ClientStride
	firstFreeBlock = 10_100 // Browsers refuse to load the page from port 10080.
	freeBlocks     = 250
)

func openPorts(o Options) (ports *endpoint.Ports, controlPort net.Listener, err error) {
	if o.Port != 0 {
		return openBlock(o, o.Port)
	}
	for _, i := range mathrand.Perm(freeBlocks) {
		ports, controlPort, err = openBlock(o, firstFreeBlock+i*block+1)
		if err == nil {
			break
		}
	}
	return ports, controlPort, err
}

func openBlock(o Options, first int) (*endpoint.Ports, net.Listener, error) {
	layout := endpoint.Layout{Host: o.Host, First: first}
	controlPort, err := layout.Listen(first - 1)
	if err != nil {
		return nil, nil, err
	}
	ports, err := layout.Reserve(o.Config.Clients, o.Config.Members)
	if err != nil {
		_ = controlPort.Close()
		return nil, nil, err
	}
	return ports, controlPort, nil
}

// Close closes the ports of an instance that is not going to run.
func (i *Instance) Close() {
	i.server.Close()
	_ = i.control.Close()
}

// Run serves programs until ctx ends, which is no error, and then closes the ports.
func (i *Instance) Run(ctx context.Context) error {
	handler := control.New(i.Cluster, i.options.Token, i.options.Pages)
	web := &http.Server{Handler: handler, ReadHeaderTimeout: 10 * time.Second, ErrorLog: log.New(io.Discard, "", 0)}
	go func() { _ = web.Serve(i.control) }()

	group, ctx := errgroup.WithContext(ctx)
	group.Go(func() error { return i.Cluster.Run(ctx, i.server.Update) })
	group.Go(func() error { return i.limits.Watch(ctx, i.options.Notify) })
	err := group.Wait()

	i.server.Close()
	handler.Linger()
	return errors.Join(err, web.Close())
}

// ControlURL returns the address to which scripts are posted.
func (i *Instance) ControlURL() string {
	return i.home() + control.CommandsPath + "?token=" + url.QueryEscape(i.options.Token)
}

// PageURL returns the address of the page that shows the cluster.
func (i *Instance) PageURL() string {
	return i.home() + "/#cluster=" + url.QueryEscape(i.options.Token)
}

func (i *Instance) home() string { return i.Layout.URL(i.Layout.First - 1) }

// Endpoints returns the URLs at which a client machine reaches the first members.
func (i *Instance) Endpoints(client int) string {
	return i.Layout.Endpoints(client, i.options.Config.Members)
}

// Environment returns the variables that tell a program where the cluster is, as NAME=VALUE.
func (i *Instance) Environment() []string {
	list := []string{"ETCDCTL_ENDPOINTS=" + i.Endpoints(1)}
	for client := 2; client <= i.options.Config.Clients; client++ {
		list = append(list, fmt.Sprintf("ETCDSCOPE_C%d_ENDPOINTS=%s", client, i.Endpoints(client)))
	}
	return append(list, "ETCDSCOPE_CONTROL="+i.ControlURL())
}
