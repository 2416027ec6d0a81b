package world

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/internal/hosts"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/etcdlog"
)

// The log of a node's API server has only its failures to connect to etcd.

// logAPIServer adds a line in klog's format. Level is W or E.
func (w *cluster) logAPIServer(node sim.Host, level, caller, text string) {
	date, clock, _ := strings.Cut(strings.TrimSuffix(etcdlog.Timestamp(w.now), "Z"), "T")
	monthAndDay := strings.ReplaceAll(date[len("2026-"):], "-", "")
	line := etcdlog.Line{At: w.now, Plain: true,
		Message: fmt.Sprintf("%s%s %s       1 %s] %s", level, monthAndDay, clock, caller, text)}

	log := w.logs.servers[node.Number()]
	w.logs.servers[node.Number()] = append(slices.Clip(log[max(len(log)-kubeletLinesKept, 0):]), line)
}

func (w *cluster) logAPIServerExit(node sim.Host, why string) {
	w.logAPIServer(node, "E", "run.go:72", fmt.Sprintf(`"command failed" err=%q`, "error creating storage factory: "+why))
}

// logAPIServerDial logs an event of a client, if it is a node's API server that has failed to connect.
func (w *cluster) logAPIServerDial(h sim.Host, e *client.Event) {
	pod, node := w.podAt(h)
	if pod == nil || e.Until == w.now { // A connection that has broken is dialed again at once, without a log line.
		return
	}
	for _, endpoint := range w.console.Endpoints(h) {
		if endpoint.Host == e.Endpoint {
			address := hosts.Parse(endpoint.Name).String()
			w.logAPIServer(node, "W", "logging.go:55", fmt.Sprintf("[core] [Channel #1 SubChannel #2] grpc: "+
				"addrConn.createTransport failed to connect to {Addr: %q, ServerName: %[1]q, }. Err: %s", address,
				client.DialError(e.Text, address)))
			return
		}
	}
}
