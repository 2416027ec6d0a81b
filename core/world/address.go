package world

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/hosts"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Which member a client reaches at an address.
//
// A member listens at its client URLs, and on port 2379 under its name and its alias, n1 to n9. Runbooks use addresses
// of other clusters, so a member that has no URLs of its own takes the first unknown address that is used, and keeps it
// for the rest of the run. Nobody listens at any other address.

// address is the host and port of an endpoint. All loopback hosts are written "localhost".
type address struct{ host, port string }

const (
	clientPort = "2379"
	peerPort   = "2380"
	legacyPort = "4001" // the client port of early releases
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

// adopted holds, for each machine, the address that it has taken.
type adopted [sim.MaxMembers + 1]address

// resolver resolves the addresses of one command. Its adopted addresses count only if the command is carried out.
type resolver struct {
	w       *cluster
	local   sim.Host // the member on the machine that the command runs on
	inside  bool     // it runs in that member's container
	adopted adopted
	notes   []msg.Text
}

func (w *cluster) resolver(local sim.Host) *resolver {
	return &resolver{w: w, local: local, adopted: w.adopted}
}

// resolve returns the member at each address, or 0 where nobody listens.
func (r *resolver) resolve(texts []string) []sim.Host {
	list := make([]address, len(texts))
	for i, text := range texts {
		list[i] = parseAddress(text)
	}
	hosts, known := make([]sim.Host, len(list)), make([]bool, len(list))
	for i, a := range list {
		hosts[i], known[i] = r.known(a, list)
	}
	for i, a := range list {
		if !known[i] {
			hosts[i], known[i] = r.known(a, list) // If it is listed twice, it may have been adopted by now.
			if !known[i] {
				hosts[i] = r.adopt(a, list, hosts)
			}
		}
		switch {
		case hosts[i] == 0:
			r.notes = append(r.notes, msg.New("No member listens at %s. To list their addresses, run: member list", texts[i]))
		case r.adopted[hosts[i]] == a:
			r.notes = append(r.notes, msg.New("Using %s for %s", hosts[i], texts[i]))
		}
	}
	return hosts
}

// known looks an address up. It returns 0 and true for a wrong port on a known host.
func (r *resolver) known(a address, list []address) (h sim.Host, ok bool) {
	if r.inside && a == (address{loopback, clientPort}) {
		return r.local, true
	}
	for i := range r.w.members {
		at := sim.Member(i + 1)
		for _, own := range r.addresses(at) {
			if own == a {
				return at, true
			}
			ok = ok || own.host == a.host
		}
	}
	label, _, _ := strings.Cut(a.host, ".")
	named := r.w.sites.Named(a.host)
	if named == 0 {
		named = r.w.sites.Named(label)
	}
	if named != 0 && named.Number() <= len(r.w.members) {
		if a.port == clientPort || a.port == parseAddress(r.w.sites.Of(named).ClientURLs).port {
			return named, true
		}
		return 0, true
	}
	// Several members on one host differ by port.
	shared := slices.ContainsFunc(list, func(b address) bool { return b.host == a.host && b.port != a.port })
	if a == (address{loopback, clientPort}) && !shared {
		return r.local, true
	}
	return 0, ok && !shared && a.host != loopback
}

// addresses returns those that a machine was given or has taken.
func (r *resolver) addresses(h sim.Host) (list []address) {
	if r.hasURLs(h) {
		for url := range strings.SplitSeq(r.w.sites.Of(h).ClientURLs, ",") {
			list = append(list, parseAddress(url))
		}
	}
	if a := r.adopted[h]; a != (address{}) {
		list = append(list, a)
	}
	return list
}

func (r *resolver) hasURLs(h sim.Host) bool {
	site := r.w.sites.Given(h)
	return site.PeerURLs+site.ClientURLs != ""
}

// adopt gives an unknown address to a member that has none, and returns that member or 0. In a list the addresses go
// to the members in order. A single address goes by its last digit, as cp-3 and 10.0.0.13 suggest n3.
func (r *resolver) adopt(a address, list []address, taken []sim.Host) sim.Host {
	patterned := slices.ContainsFunc(list, func(b address) bool {
		return b != a && (b.host == a.host || b.port == a.port)
	})
	likeClientPort := strings.Contains(a.port, "379") || a.port == legacyPort
	if a.port == peerPort || !likeClientPort && !patterned || strings.HasSuffix(a.host, ".invalid") {
		return 0
	}
	var candidates []sim.Host
	if len(list) == 1 {
		candidates = []sim.Host{numbered(a), r.local}
	}
	for i := range r.w.members {
		candidates = append(candidates, sim.Member(i+1))
	}
	for _, h := range candidates {
		if h != 0 && h.Number() <= len(r.w.members) && r.addresses(h) == nil && !slices.Contains(taken, h) {
			r.adopted[h] = a
			return h
		}
	}
	return 0
}

// numbered returns the member whose number an address suggests, or 0.
func numbered(a address) sim.Host {
	if prefix, ok := strings.CutSuffix(a.port, clientPort); ok && prefix != "" { // 22379
		return lastDigit(prefix)
	}
	label, _, _ := strings.Cut(a.host, ".")
	if strings.Trim(label, "0123456789") == "" {
		return lastDigit(a.host)
	}
	return lastDigit(label)
}

func lastDigit(name string) sim.Host {
	if n := len(name); n > 0 && name[n-1] >= '1' && name[n-1] <= '9' {
		return sim.Member(int(name[n-1] - '0'))
	}
	return 0
}
