package shell

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/internal/gateway"
	"github.com/etcdscope/etcdscope/core/internal/hosts"
	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// How curl connects to a member, and which of the member's handlers responds. Each step reports whether it has ended,
// and leaves its outcome in the transfer.

// curlPatience ends a request that would otherwise hang for good. It does not apply to an open watch.
const curlPatience = 20 * sim.Second

const (
	apiServerPort = "6443"
	plainText     = "text/plain; charset=utf-8"
)

// limit returns how long the user lets the transfer take, or 0.
func (t *transfer) limit() sim.Time {
	return min(cmp.Or(t.options.limit, t.killAfter), cmp.Or(t.killAfter, t.options.limit))
}

func (t *transfer) patience() sim.Time { return cmp.Or(t.limit(), curlPatience) }
func (t *transfer) deadline() sim.Time { return t.began + t.patience() }

func (t *transfer) timeOut() {
	if t.patience() == t.killAfter {
		t.abort(ExitLate, "")
		return
	}
	t.abort(curlTimedOut, fmt.Sprintf("Operation timed out after %d milliseconds with %d bytes received",
		int64(t.patience()/sim.Millisecond), len(t.response.Body)))
}

func (t *transfer) disconnect() {
	if t.response.Status == 0 {
		t.abort(curlEmptyReply, "Empty reply from server")
		return
	}
	t.abort(curlPartial, "transfer closed with outstanding read data remaining")
}

func (t *transfer) respond(status int, contentType, body string) {
	t.response = probe.Response{Status: status, ContentType: contentType, Body: body}
}

// exchange connects, and waits for as long as the member takes to respond.
func (c *carrier) exchange(t *transfer) bool {
	to, ended := c.connect(t)
	if to == nil {
		return ended
	}

	method := t.options.httpMethod()
	forClients := to.Serves == hosts.Clients
	hasGateway := forClients && !to.NoGateway
	if forClients && method == "OPTIONS" {
		t.respond(200, "", "")
		return true
	}
	if t.redirect(hasGateway) {
		return true
	}

	switch root, _, _ := strings.Cut(t.path[1:], "/"); {
	case hasGateway && gateway.Serves(t.path):
		return c.callGateway(t, to)
	case forClients && root == "debug":
		c.refuse(t.refusal("There are no profiles or traces. Use /metrics."))
	case to.Serves == hosts.Peers && strings.Contains(" members raft leases downgrade ", " "+root+" "):
		c.refuse(t.refusal("Peer URLs serve only /version here."))
	case !servesPath(to.Serves, root, t.path):
		t.respond(404, plainText, "404 page not found\n")
	case method != "GET" && t.path != "/metrics":
		t.header = "Allow: GET\n"
		t.respond(405, plainText, "Method Not Allowed\n")
	default:
		return c.get(t, to)
	}
	return true
}

func servesPath(listener hosts.Service, root, path string) bool {
	if path == "/version" {
		return listener != hosts.Metrics
	}
	monitors := path == "/metrics" || path == "/health" || root == "livez" || root == "readyz"
	return monitors && listener != hosts.Peers
}

// redirect does what Go's ServeMux does with a path such as //health. It reports whether that is the final response.
func (t *transfer) redirect(hasGateway bool) bool {
	clean := path.Clean(t.path)
	if clean != "/" && strings.HasSuffix(t.path, "/") || hasGateway && clean == "/v3" {
		clean += "/"
	}
	moved := strings.Contains(t.path, "//") || clean == t.path+"/" // curl resolves "." and ".." itself
	t.path = clean
	if !moved || t.options.follow {
		return false
	}

	t.header = "Location: " + t.target() + "\n"
	t.respond(307, "", "")
	if t.options.httpMethod() == "GET" {
		t.respond(307, "text/html; charset=utf-8", `<a href="`+t.target()+`">Temporary Redirect</a>.`+"\n\n")
	}
	return true
}

// connect returns the listener once it responds, and nil until then or if it never does.
func (c *carrier) connect(t *transfer) (to *probe.Answer, ended bool) {
	caller := probe.Caller{TLS: t.options.tls, Dir: c.absolute(".")}
	caller.TLS.Forced = strings.HasPrefix(t.url, "https://")
	question := probe.Question{Topic: probe.Connect, Address: t.address, Caller: &caller, Gateway: gateway.Serves(t.path)}
	to = c.ask(question)
	if to == nil {
		return nil, false
	}
	host, port, _ := strings.CutLast(t.address, ":")
	if instead := beyondMembers(host, port); instead != "" && to.Member == 0 {
		c.refuse(t.refusal(instead))
		return nil, true
	}
	for _, note := range to.Notes {
		c.addNote(note)
	}

	t.began = to.Now
	cannotConnect := "Failed to connect to " + host + " port " + port
	for to.Hangs && !to.Refused {
		deadline := t.deadline()
		if to.Unreachable && t.options.connectLimit > 0 {
			deadline = min(deadline, t.began+t.options.connectLimit)
		}
		switch {
		case to.Now >= t.deadline():
			t.timeOut()
			return nil, true
		case to.Now >= deadline:
			t.abort(curlTimedOut, cannotConnect+": Timeout was reached")
			return nil, true
		}
		if !c.call(&Wanted{Sleep: min(max(t.patience()/40, sim.Second/2), deadline-to.Now)}, captured()) {
			return nil, false
		}
		to = c.ask(question)
		if to == nil {
			return nil, false
		}
	}
	switch {
	case to.Refused:
		t.abort(curlCannotConnect, cannotConnect+": Connection refused")
	case to.Refusal != nil:
		c.refuse(to.Refusal)
	case to.CurlExit != 0:
		t.abort(to.CurlExit, to.Failure)
	default:
		return to, true
	}
	return nil, true
}

// componentPorts are those of the kubelet, the controller manager and the scheduler.
const componentPorts = "10248 10250 10257 10259"

// beyondMembers returns advice if a real curl would probably find something at an address where no member listens.
func beyondMembers(host, port string) string {
	isDomain := strings.Contains(host, ".") && strings.Trim(host, "0123456789.") != ""
	switch {
	case port == apiServerPort:
		return "For an API server, use: kubectl get --raw /readyz"
	case slices.Contains(strings.Fields(componentPorts), port):
		return "The kubelet, the scheduler and the controller manager serve no HTTP here."
	case isDomain && (port == "80" || port == "443"):
		return "curl reaches only members, and etcd is already installed."
	}
	return ""
}

func captured() streams { return streams{out: &strings.Builder{}, err: &strings.Builder{}} }

// get requests the version, the metrics or a health check.
func (c *carrier) get(t *transfer, to *probe.Answer) bool {
	q := probe.Question{Topic: probe.Get, Member: to.Member, Path: t.target()}
	a := c.ask(q)
	if a != nil && a.Response.Needs != (probe.Reads{}) {
		needs := a.Response.Needs
		limit := min(to.Timeout, t.deadline()-a.Now)
		ended := true
		if needs.Serializable {
			q.Reads.Serializable, ended = c.timesOut(to.Member, "s", limit)
		}
		if needs.Linearizable && !q.Reads.Serializable && ended {
			q.Reads.Linearizable, ended = c.timesOut(to.Member, "l", limit)
		}
		if !ended {
			return false
		}
		q.Tried = true
		a = c.ask(q)
	}

	switch {
	case a == nil:
		return false
	case a.Refused:
		t.disconnect()
	case a.Now >= t.deadline() && q.Tried:
		t.timeOut()
	default:
		t.response = a.Response
	}
	return true
}

// timesOut tries the read of a health check, as a client's request so that it takes the time that a read takes.
func (c *carrier) timesOut(member int, consistency string, limit sim.Time) (fails, ended bool) {
	s := captured()
	ended = c.call(&Wanted{healthCheck: true,
		Argv: []string{"etcdctl", "get", "health", "--keys-only", "--consistency", consistency,
			"--endpoint", string(script.MemberName(member)), "--command-timeout", max(limit, 1).String()}}, s)
	// The real check reads as root. This one is turned away only once its read could have been served.
	return c.status != 0 && !strings.Contains(s.err.String(), api.ErrUserEmpty), ended
}
