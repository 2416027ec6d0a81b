package world

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/internal/hosts"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// The machines of a run with hosts=. In other runs, each member is alone on its machine.

// machineOf returns the machine that a member's place is on.
func (s *state) machineOf(h sim.Host) sim.Host {
	if s.table == nil {
		return h
	}
	return s.table[h].Machine
}

// placesOn returns the places on a machine.
func (s *state) placesOn(machine sim.Host) []sim.Host {
	if s.table == nil {
		return []sim.Host{machine}
	}
	return s.table.On(machine)
}

// busyPlaces returns the places on a machine that have a process.
func (w *cluster) busyPlaces(machine sim.Host) (busy sim.Set) {
	for _, h := range w.placesOn(machine) {
		if w.hasProcess(h) {
			busy |= h.Bit()
		}
	}
	return busy
}

// isUnclaimed reports whether a machine can still take a tutorial's first address.
func (w *cluster) isUnclaimed(machine sim.Host) bool {
	return w.table[machine].Addresses == nil && w.busyPlaces(machine) == 0
}

// setTable replaces the table, and sets up the places that are new in it.
func (w *cluster) setTable(t hosts.Table) {
	w.table = &t
	for len(w.members) < t.Len() {
		w.enlist()
	}
	w.relocate(w.sites)
}

// announce names a place after the member that is expected there, unless another one has run in it.
func (w *cluster) announce(h sim.Host, site etcd.Site) {
	if w.machine(h).process == nil && script.IsMemberName(site.Name) {
		w.relocate(w.sites.Without(h).With(h, site))
	}
}

func (w *cluster) announceFounders(f etcd.Founding) {
	for _, x := range f.Members {
		w.announce(sim.Member(x.Machine), etcd.Site{Name: x.Name, PeerURLs: x.PeerURLs})
	}
}

// addressOf returns how a note refers to a machine.
func (w *cluster) addressOf(machine sim.Host) string {
	return cmp.Or(cmp.Or(w.table[machine].Addresses...), "localhost")
}

// ownIP returns a machine's IP address, or "". Without the hosts setting, that is one which its member advertises.
func (w *cluster) ownIP(machine sim.Host) string {
	if w.table != nil {
		return w.table.IP(machine)
	}
	site := w.sites.Given(machine)
	for _, address := range hosts.ParseList(site.PeerURLs + "," + site.ClientURLs) {
		if hosts.IsIP(address.Host) && !strings.HasPrefix(address.Host, "127.") && address.Host != "0.0.0.0" {
			return address.Host
		}
	}
	return ""
}

// hostname returns a machine's own name, or else that of its first member if it has an address.
func (w *cluster) hostname(machine sim.Host) string {
	if w.table == nil {
		return w.sites.Of(machine).Name
	}
	for _, host := range w.table[machine].Addresses {
		if !hosts.IsIP(host) {
			return host
		}
	}
	if ip := w.table.IP(machine); ip != "" {
		return cmp.Or(w.sites.Given(machine).Name, "ip-"+strings.ReplaceAll(ip, ".", "-"))
	}
	return "localhost"
}

// logIn returns the machine that ssh reaches under an address or a member's name, or 0. A new IP address gets a new
// machine. So does a new name until a member has started, after which it is more likely a mistake.
func (w *cluster) logIn(from sim.Host, host string) (sim.Host, []msg.Text) {
	if machine := cmp.Or(w.table.Route(from, hosts.Parse(host)), w.machineOf(w.sites.Named(host))); machine != 0 {
		return machine, nil
	}
	if w.machine(hosts.Console).kubelet != nil && slices.Contains(w.workers(), host) {
		return 0, []msg.Text{msg.New("%s is a worker node, and only the control plane's machines are simulated", host)}
	}
	if !hosts.IsIP(host) && (w.sites != nil || !script.IsMemberName(host)) {
		return 0, nil
	}
	t := *w.table
	if w.isUnclaimed(hosts.Console) {
		t.Assign(hosts.Console, host)
		w.setTable(t)
		return hosts.Console, []msg.Text{msg.New("Your own machine had no address yet, so it is now %s", host)}
	}
	machine := t.AddMachine(host)
	if machine == 0 {
		return 0, []msg.Text{msg.Raw(tooManyMembers().Reason())}
	}
	w.setTable(t)
	return machine, []msg.Text{msg.New("%s is a new machine, with etcd installed", host)}
}

// commandAddAt runs member add, and reserves the place that the new member's peer URL leads to.
func (w *World) commandAddAt(c script.Call, add api.MemberAdd) error {
	from, _, err := w.asks(c.Flags)
	if err != nil {
		return err
	}
	if add.PeerURL == "" {
		return refuse("give the new member's address, as in: etcdctl member add NAME --peer-urls=http://HOST:2380")
	}
	c.Name = cmp.Or(c.Name, string(script.MemberName(int(add.Member))))

	h := hosts.Console // Any place will do for URLs that etcd is going to reject.
	if urls, wrong := etcd.ParseURLs(add.PeerURL); wrong == "" {
		t := *w.table
		h = t.ReserveAt(w.placeOf(from, w.remote).host, c.Name, urls, w.placesOfOthers(urls))
		if h == 0 {
			return refuse("%s", strings.TrimSuffix(tooManyMembers().Reason(), "."))
		}
		w.setTable(t)
		w.announce(h, etcd.Site{Name: c.Name, PeerURLs: urls})
	}
	add.Member = api.Member(h.Number())
	c.Call = add
	return w.commandClient(c)
}

// placesOfOthers returns the places of the cluster's members, except the one that has some peer URLs.
func (w *cluster) placesOfOthers(urls string) (taken sim.Set) {
	leader := w.newestLeader()
	if leader == nil {
		return 0
	}
	for _, known := range leader.Roster() {
		if known.PeerURL != urls {
			taken |= sim.Member(known.Member.Machine()).Bit()
		}
	}
	return taken
}

// holderOf returns the place on a machine that starts from a data directory, or else the machine's first.
func (w *cluster) holderOf(machine sim.Host, dir string) sim.Host {
	for _, h := range w.placesOn(machine) {
		if w.isCurrent(h, dir) {
			return h
		}
	}
	return machine
}
