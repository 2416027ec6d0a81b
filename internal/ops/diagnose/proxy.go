package diagnose

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/diagnose/input"
)

// Go's HTTP and gRPC clients obey HTTP_PROXY and HTTPS_PROXY, so a proxy that was set up for pulling images also gets
// etcd's traffic.

// proxyErrors name the proxy. Go, gRPC, Python and curl print them.
var proxyErrors = []string{"proxyconnect tcp", "failed to do connect handshake", "ProxyError", "CONNECT tunnel failed"}

// proxyStatuses are all that Go reports when a proxy refuses to open a tunnel for HTTPS.
var proxyStatuses = []string{"Forbidden", "Proxy Authentication Required", "Bad Gateway", "Service Unavailable",
	"Gateway Timeout"}

var proxyRules = []Rule{
	{ID: "peer-proxy", Points: Points{Partition: 14}, Local: true, When: isPeerProxied,
		Source: "client/pkg/transport/transport.go, NewTransport", Messages: slices.Concat(proxyErrors, proxyStatuses),
		Says: msg.Mark("A member's request to a peer failed at an HTTP proxy.")},
	{ID: "client-proxy", Points: Points{EtcdUnreachable: 9, MemberDown: -4}, When: isClientProxied,
		Source: "Go, net/http.ProxyFromEnvironment", Messages: proxyErrors,
		Says: msg.Mark("A client's request to etcd failed at an HTTP proxy.")},
}

var proxyForms = []form{
	{cause: Partition, applies: citing("peer-proxy"), checks: []string{"own-members", "own-status"},
		title:    msg.Mark("An HTTP proxy is between the members"),
		sentence: msg.Mark("A member sends its peer requests to an HTTP proxy, which does not pass them on."),
		explanation: msg.Mark("etcd obeys `HTTP_PROXY` and `HTTPS_PROXY`, and often inherits them from a service " +
			"or an installer that needs them to pull images. The other members may well be running."),
		tellApart: msg.Mark("The error says `proxyconnect`, or is a bare HTTP status such as `Forbidden`. To see a " +
			"process's variables, run `grep -zi _proxy /proc/PID/environ`."),
		look: msg.Mark("`NO_PROXY` must cover the host of every peer URL."),
		fix: msg.Mark("Add every member's address to `NO_PROXY` in the unit or manifest that starts etcd, or remove " +
			"the proxy's variables there. Then restart the members one at a time."),
		risks: msg.Mark("Do not remove or replace the members that seem to be down. The proxy does not harm " +
			"their data.")},
	{cause: EtcdUnreachable, applies: citing("client-proxy"), checks: []string{"own-status"},
		sentence: msg.Mark("A client sends its requests for etcd to an HTTP proxy, which does not pass them on."),
		explanation: msg.Mark("Most clients obey `HTTP_PROXY` and `HTTPS_PROXY`, even for addresses on their own " +
			"network."),
		tellApart: msg.Mark("The error names the proxy, and etcd answers on its own host."),
		look:      msg.Mark("If etcd answers here, only the client's route to it is wrong."),
		fix:       msg.Mark("Add etcd's addresses to `NO_PROXY` in the client's environment, and restart the client."),
		risks:     msg.Mark("Do not change etcd or its data because of this error.")},
}

func isProxyError(problem string) bool {
	isStatus := func(status string) bool { return problem == status || strings.HasSuffix(problem, ": "+status) }
	return containsAny(problem, proxyErrors...) || slices.ContainsFunc(proxyStatuses, isStatus)
}

func isPeerProxied(e *input.Entry) bool {
	isAboutPeer := peerOf(e) != "" || strings.Contains(e.Message, "cluster response")
	return e.Server && isAboutPeer && isProxyError(problem(e))
}

func isClientProxied(e *input.Entry) bool {
	return !isPeerProxied(e) && (e.Client || mentionsEtcd(problem(e)))
}
