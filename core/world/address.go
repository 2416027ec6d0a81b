package world

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/hosts"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Which member a client reaches at an address.
//
// Without hosts=, a member listens at its client URLs, and on port 2379 under its name and its alias, n1 to n9. Any
// other port of a known host refuses the connection. A host that the run does not have is not guessed at: see vet.go.

// address is the host and port of an endpoint. All loopback hosts are written "localhost".
type address struct{ host, port string }

const (
	clientPort = "2379"
	peerPort   = "2380"
	loopback   = "localhost"
)

func parseAddress(text string) address {
	parsed := hosts.Parse(text)
	a := address{parsed.Host, cmp.Or(parsed.Port, clientPort)}
	if slices.Contains([]string{"", "127.0.0.1", "0.0.0.0", "[::1]", "[::]"}, a.host) {
		a.host = loopback
	}
	return a
}

// resolver resolves the addresses of one command.
type resolver struct {
	w      *cluster
	local  sim.Host // the member on the machine that the command runs on
	inside bool     // it runs in that member's container
}

// resolve returns the member that listens for clients at an address, or 0.
func (r resolver) resolve(a address) sim.Host {
	isDefault := a == address{loopback, clientPort}
	if isDefault && r.inside {
		return r.local
	}
	for _, h := range r.w.hosts() {
		if slices.Contains(r.w.addresses(h), a) {
			return h
		}
	}
	if isDefault {
		return r.local
	}
	named := r.w.named(a.host)
	if named != 0 && (a.port == clientPort || a.port == parseAddress(r.w.sites.Of(named).ClientURLs).port) {
		return named
	}
	return 0
}

// owner returns the first member whose machine has a host name or an IP address, or 0.
func (r resolver) owner(host string) sim.Host {
	if host == loopback {
		return r.local
	}
	for _, h := range r.w.hosts() {
		site := r.w.sites.Of(h)
		for url := range strings.SplitSeq(site.ClientURLs+","+site.PeerURLs, ",") {
			if parseAddress(url).host == host {
				return h
			}
		}
	}
	return r.w.named(host)
}

// named returns the member that has a name or an alias, or 0.
func (w *cluster) named(name string) sim.Host {
	if h := w.sites.Named(name); h.Number() <= len(w.members) {
		return h
	}
	return 0
}

// ownURLs returns a member's client URLs, unless it has only the defaults.
func (w *cluster) ownURLs(h sim.Host) []string {
	if site := w.sites.Given(h); site.PeerURLs+site.ClientURLs == "" {
		return nil
	}
	return strings.Split(w.sites.Of(h).ClientURLs, ",")
}

// addresses returns those of ownURLs.
func (w *cluster) addresses(h sim.Host) (list []address) {
	for _, url := range w.ownURLs(h) {
		list = append(list, parseAddress(url))
	}
	return list
}

func lastDigit(name string) sim.Host {
	if n := len(name); n > 0 && name[n-1] >= '1' && name[n-1] <= '9' {
		return sim.Member(int(name[n-1] - '0'))
	}
	return 0
}
