// Package hosts holds the addresses and ports of a run's machines.
//
// A member's process runs in one of nine places, n1 to n9, and its Raft ID is tied to that place. Several places can be
// on one machine, which is known by the first of them. For example, two members on localhost and one elsewhere:
//
//	place  machine  addresses  peer port
//	n1     n1                  2380
//	n2     n1                  22380
//	n3     n3       10.0.1.12  2380
//
// A place is reserved as soon as a cluster lists its peer URL, because the other members need its Raft ID by then.
package hosts

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Console is the machine on which the clients' terminals are.
const Console sim.Host = 1

// Service is what a port serves.
type Service uint8

// The services, in the order in which etcd binds their ports.
const (
	Peers Service = iota + 1
	Clients
	Metrics
)

// Listener is a port that a process has bound.
type Listener struct {
	Address
	Serves  Service
	AlsoTLS bool // the port accepts both http and https
}

// Conflicts reports whether two listeners cannot both be on one machine.
func (l Listener) Conflicts(other Listener) bool {
	return l.Port == other.Port && (l.Host == other.Host || l.IsWildcard() || other.IsWildcard())
}

// accepts reports whether a connection that has reached the listener's machine is for the listener.
func (l Listener) accepts(to Address) bool {
	switch {
	case l.Port != to.Port:
		return false
	case l.IsWildcard() || l.Host == to.Host:
		return true
	case to.IsWildcard():
		return l.Host == Loopback
	}
	return !l.IsLocal() && !IsIP(to.Host) // A machine's name resolves to its external address.
}

// Place is where one member runs. Its slices are replaced, never written in place.
type Place struct {
	Machine   sim.Host   // 0 if the place is unused
	Addresses []string   // the machine's IP addresses and names; set only in its first place
	PeerPort  string     // tells the places on one machine apart; "" until a member is meant to run here
	Listeners []Listener // of the latest process, until another one binds the same port
}

// Table has the places by number. A world shares its table with its clones, so it changes only a copy.
type Table [sim.MaxMembers + 1]Place

// New returns a table with only the console's machine, which has no address yet.
func New() *Table { return &Table{Console: {Machine: Console}} }

// Len returns the number of places in use.
func (t *Table) Len() (n int) {
	for n < sim.MaxMembers && t[n+1].Machine != 0 {
		n++
	}
	return n
}

// On returns the places on a machine.
func (t *Table) On(machine sim.Host) (places []sim.Host) {
	for n := range t {
		if machine != 0 && t[n].Machine == machine {
			places = append(places, sim.Member(n))
		}
	}
	return places
}

// Owner returns the machine that has an IP address or a name, or 0.
func (t *Table) Owner(host string) sim.Host {
	for n := range t {
		if slices.Contains(t[n].Addresses, host) {
			return t[n].Machine
		}
	}
	return 0
}

// IP returns a machine's first IP address, or "".
func (t *Table) IP(machine sim.Host) string {
	if i := slices.IndexFunc(t[machine].Addresses, IsIP); i >= 0 {
		return t[machine].Addresses[i]
	}
	return ""
}

// KnownOnlyAs returns the machine that has a name but no IP address yet, or 0.
func (t *Table) KnownOnlyAs(name string) sim.Host {
	if machine := t.Owner(name); t.IP(machine) == "" {
		return machine
	}
	return 0
}

// Route returns the machine that an address leads to from a place, or 0.
func (t *Table) Route(from sim.Host, to Address) sim.Host {
	if to.IsLocal() {
		return t[from].Machine
	}
	return t.Owner(to.Host)
}

// Dial returns the place that a connection reaches, and its listener. The place is 0 if nothing has bound the port.
func (t *Table) Dial(from sim.Host, to Address) (sim.Host, Listener) {
	machine := t.Route(from, to)
	for n := range t {
		for _, l := range t[n].Listeners {
			if t[n].Machine == machine && l.accepts(to) {
				return sim.Member(n), l
			}
		}
	}
	return 0, Listener{}
}

// Source returns the IP address that a machine's connection comes from, or "" if it has none, and its names.
func (t *Table) Source(machine sim.Host, to Address) (ip string, names []string) {
	if to.IsLocal() {
		return Loopback, []string{"localhost"}
	}
	return t.IP(machine), slices.DeleteFunc(slices.Clone(t[machine].Addresses), IsIP)
}

// ServesClientsOverTLS reports whether a member has a client port that requires TLS.
func (t *Table) ServesClientsOverTLS(h sim.Host) bool {
	return slices.ContainsFunc(t[h].Listeners, func(l Listener) bool { return l.Serves == Clients && l.TLS })
}

// Peer returns the place that a member reaches at another one's peer URLs, or 0.
func (t *Table) Peer(from sim.Host, urls string) sim.Host {
	for _, a := range ParseList(urls) {
		if h, l := t.Dial(from, a); l.Serves == Peers {
			return h
		}
	}
	return 0
}

// Assign gives a machine an address, unless some machine has it already.
func (t *Table) Assign(machine sim.Host, host string) {
	if t.Owner(host) == 0 {
		t[machine].Addresses = append(slices.Clip(t[machine].Addresses), host)
	}
}

// AddMachine returns a new machine with one address, or 0 if all places are in use.
func (t *Table) AddMachine(host string) sim.Host {
	if t.Len() == sim.MaxMembers {
		return 0
	}
	h := sim.Member(t.Len() + 1)
	t[h] = Place{Machine: h, Addresses: []string{host}}
	return h
}

// Reserve returns the place for a peer port on a machine, other than the taken ones, or 0 if all places are in use.
func (t *Table) Reserve(machine sim.Host, port string, taken sim.Set) sim.Host {
	for _, h := range t.On(machine) {
		if taken&h.Bit() == 0 && (t[h].PeerPort == port || t[h].PeerPort == "") {
			t[h].PeerPort = port
			return h
		}
	}
	if machine == 0 || t.Len() == sim.MaxMembers {
		return 0
	}
	h := sim.Member(t.Len() + 1)
	t[h] = Place{Machine: machine, PeerPort: port}
	return h
}

// ReserveAt is Reserve for the machine that a member's peer URLs lead to. A new address goes to the machine that is
// known only by the member's name, or else gets a new one.
func (t *Table) ReserveAt(from sim.Host, member, urls string, taken sim.Set) sim.Host {
	list := ParseList(urls)
	if len(list) == 0 {
		return 0
	}
	for _, a := range list {
		if machine := t.Route(from, a); machine != 0 {
			return t.Reserve(machine, a.Port, taken)
		}
	}
	if machine := t.KnownOnlyAs(member); machine != 0 {
		t.Assign(machine, list[0].Host)
		return t.Reserve(machine, list[0].Port, taken)
	}
	return t.Reserve(t.AddMachine(list[0].Host), list[0].Port, taken)
}

// Bind gives a place its listeners, and takes those ports from the processes that had them earlier.
func (t *Table) Bind(h sim.Host, listeners []Listener) {
	for _, other := range t.On(t[h].Machine) {
		t[other].Listeners = slices.DeleteFunc(slices.Clone(t[other].Listeners), func(l Listener) bool {
			return slices.ContainsFunc(listeners, l.Conflicts)
		})
	}
	t[h].Listeners = listeners
}

// Fold mixes the table into a hash.
func (t *Table) Fold(h uint64) uint64 {
	for _, p := range t {
		h = rng.Fold(h, uint64(p.Machine), rng.Name(p.PeerPort))
		for _, host := range p.Addresses {
			h = rng.Mix(h, rng.Name(host))
		}
		for _, l := range p.Listeners {
			h = rng.Fold(h, rng.Name(l.String()), uint64(l.Serves))
		}
	}
	return h
}
