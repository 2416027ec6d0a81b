package world

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Which machine a member with the operator's own name and URLs runs on, and with which flags.

// Aliases returns the operator's name for each machine, for n1 onward, and those of the clients if any has one.
func (w *cluster) Aliases() script.Aliases {
	names := make(script.Aliases, len(w.members))
	for i := range names {
		names[i] = w.sites.Given(sim.Member(i + 1)).Name
	}
	for i, name := range w.clientNames {
		if name != "" {
			names = names.With(script.NameClient{Client: script.ClientName(i + 1), Name: name})
		}
	}
	return names
}

// flagsOf returns what a machine's member is started with, given the flags of one more restart.
func (w *cluster) flagsOf(h sim.Host, more script.EtcdFlags) (*etcd.Config, script.EtcdFlags, error) {
	flags := w.machine(h).flags
	for key, value := range more.All() {
		flags = flags.With(key, value)
	}
	cfg, err := w.cfg.MemberAt(h, flags)
	if err == nil {
		cfg.Off = w.off
		cfg.Sites = w.sites.With(h, config.SiteOf(more))
		err = config.CheckSites(cfg.Sites)
	}
	if err != nil {
		return nil, "", msg.Wrap(ErrCommand, msg.Of(err))
	}
	return cfg, flags, nil
}

// relocate tells members and clients the machines' names and URLs.
func (w *cluster) relocate(sites *etcd.Sites) {
	w.sites = sites
	for _, m := range w.members {
		if cfg := *m.Config(); cfg.Sites != sites || cfg.Hosts != w.table {
			cfg.Sites = sites
			cfg.Hosts = w.table
			m.Configure(&cfg)
		}
	}
	if w.table != nil {
		return // etcdctl knows only the addresses that it is given.
	}
	for _, c := range w.clients {
		c.Sites = sites
	}
}

// machineAt returns the machine at a member's peer URLs, or 0. The port matters only where members share a host.
func (w *cluster) machineAt(peerURLs string) sim.Host {
	if h := w.sites.Listening(peerURLs); h != 0 || peerURLs == "" {
		return h
	}
	url, _, _ := strings.Cut(peerURLs, ",")
	host := parseAddress(url).host
	for i := range w.members {
		h := sim.Member(i + 1)
		same := func(a address) bool { return a.host == host }
		if host != loopback && slices.ContainsFunc(w.addresses(h), same) {
			return h
		}
	}
	return 0
}

// vacant reports whether a machine's member has been removed from the cluster, or was never added.
func (w *cluster) vacant(h sim.Host) bool {
	newest := w.observer.Newest(w.members)
	if newest == nil {
		return false
	}
	_, known := newest.Newest(h.Number())
	return !known
}

// machineFor chooses the machine for a member that is added: the one at its URL, or else a vacant one that has its
// name or no name, or else a new one.
func (w *cluster) machineFor(site etcd.Site) sim.Host {
	next := sim.Member(len(w.members) + 1)
	if h := w.sites.Listening(site.PeerURLs); h != 0 {
		return h // if it is taken, etcd rejects the URL
	}
	candidates := []sim.Host{w.machineAt(site.PeerURLs), w.sites.Named(site.Name)}
	if lastDigit(site.Name) != next {
		for _, h := range append([]sim.Host{lastDigit(site.Name)}, w.hosts()...) {
			if w.sites.Given(h).Name == "" {
				candidates = append(candidates, h)
			}
		}
	}
	for _, h := range candidates {
		if h != 0 && h < next && w.vacant(h) {
			return h
		}
	}
	return next
}

func (w *cluster) hosts() []sim.Host {
	list := make([]sim.Host, len(w.members))
	for i := range list {
		list[i] = sim.Member(i + 1)
	}
	return list
}

// placeFounders chooses a machine for each member of a restored cluster: the one with its name or URL, or else a free
// one. A single member goes on the machine that the command runs on.
func (w *cluster) placeFounders(members []etcd.Site, local sim.Host) ([]sim.Host, string) {
	hosts := make([]sim.Host, len(members))
	for _, choose := range []func(etcd.Site) sim.Host{
		func(m etcd.Site) sim.Host { return w.sites.Named(m.Name) },
		func(m etcd.Site) sim.Host { return w.machineAt(m.PeerURLs) },
		func(etcd.Site) sim.Host {
			free := slices.DeleteFunc(w.hosts(), func(h sim.Host) bool { return slices.Contains(hosts, h) })
			if len(members) == 1 {
				return local
			}
			return cmp.Or(free...)
		},
	} {
		for i, m := range members {
			if h := choose(m); hosts[i] == 0 && !slices.Contains(hosts, h) {
				hosts[i] = h
			}
		}
	}
	if slices.Contains(hosts, 0) {
		return nil, tooFewMachines + strconv.Itoa(len(members)) + " members in a run with " + strconv.Itoa(len(w.members))
	}
	return hosts, ""
}

const tooFewMachines = "restoring "

// machineNamed returns the machine that an etcd command line is for, or 0 if nothing in it says.
func (w *cluster) machineNamed(site etcd.Site, dataDir string) sim.Host {
	if h := cmp.Or(w.sites.Named(site.Name), w.machineAt(site.PeerURLs)); h != 0 {
		return h
	}
	for _, h := range w.hosts() {
		if d := w.shelved(h, cmp.Or(dataDir, site.Name+".etcd")); d != nil && d.Data.Site().Name == site.Name {
			return h
		}
	}
	return 0
}
