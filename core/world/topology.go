package world

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Sites as data centers: faults that name one, and machines that arrive in one. Such a fault becomes ordinary faults of
// the site's machines, so everything that reads or repairs a run sees the same state as if they had been typed.

const allMembers = sim.Set(1<<(sim.MaxMembers+1) - 2)

func namesSite(c script.Command) bool {
	return slices.ContainsFunc(script.Targets(c), script.Name.IsSite)
}

// isForProcesses reports whether a command does something to one machine, rather than to the network or to several.
func isForProcesses(c script.Command) bool {
	switch c.(type) {
	case script.Timers, script.Split:
		return false
	}
	return len(script.Targets(c)) == 1
}

func (n *network) siteNames() []string {
	if n.Topology == nil {
		return nil
	}
	return n.Topology.Names
}

// hostsOf returns the machine of a name, or all those in a site.
func (n *network) hostsOf(s *state, name script.Name) (sim.Set, error) {
	if !name.IsSite() {
		h, err := s.Host(name)
		if err != nil {
			return 0, err
		}
		return h.Bit(), nil
	}
	site, ok := n.Topology.Named(string(name))
	if !ok {
		return 0, msg.Wrap(ErrCommand, script.UnknownSite(name, n.siteNames()))
	}
	return n.Topology.Hosts[site], nil
}

// endOf returns what a command called the end of a link at which a host is.
func (n *network) endOf(c script.Command, h sim.Host) any {
	names := script.Targets(c)
	if namesSite(c) && !slices.Contains(names, script.Name(h.String())) {
		return n.Topology.NameOf(h)
	}
	return h
}

// siteFault is a command that names a site, while it is given to each of the site's machines.
type siteFault struct {
	command  script.Command
	site     string
	isMarked bool
}

// commandSite gives a command to each of a site's machines that can take it. Clients are spared, because they are
// where the user types, and would otherwise be unable to show what the fault does.
func (w *World) commandSite(c script.Command) error {
	site := script.Targets(c)[0]
	hosts, err := w.net.hostsOf(&w.state, site)
	if err != nil {
		return err
	}
	members := (hosts & allMembers).List()
	if start, is := c.(script.Restart); is && start.Force && len(members) > 1 {
		return refuse("--force-new-cluster would make a separate cluster of each member in %s. Name one member", site)
	}

	w.fault = siteFault{command: c, site: string(site)}
	defer func() { w.fault = siteFault{} }()

	var firstErr error
	isDone, cause := false, w.cause
	for _, h := range hosts.List() {
		one := script.Retargeted(c, func(script.Name) script.Name { return script.Name(h.String()) })
		if !h.IsMember() && !appliesToServer(one) {
			continue
		}
		w.cause = cause
		err := w.command(one)
		isDone = isDone || err == nil
		firstErr = cmp.Or(firstErr, err)
	}
	switch {
	case isDone:
		return nil
	case firstErr == nil:
		return refuse("%s has no members", site)
	}
	return firstErr
}

// appliesToServer reports whether a command names an API server, and has nothing that only etcd understands.
func appliesToServer(c script.Command) bool {
	switch c := c.(type) {
	case script.Restart:
		return script.ServerOf(c) != "" && c == script.Restart{Member: c.Member}
	case script.Crash:
		return script.ServerOf(c) != "" && !c.Clean
	}
	return script.ServerOf(c) != ""
}

func (w *World) commandPlace(c script.Place) error {
	h, err := w.Host(c.Machine)
	if err != nil {
		return err
	}
	site, isSite := w.net.Topology.Named(string(c.Site))
	switch {
	case w.net.Topology == nil:
		return refuse("this run has no sites. Start one with: config sites=east:3,west:2")
	case !isSite:
		return refuse("%s is not a site. The sites are: %s", c.Site, strings.Join(w.net.siteNames(), ", "))
	case w.net.Topology.Hosts[site].Has(h):
		return refuse("%v is already in %s", h, c.Site)
	case h.IsMember() && w.isUp(h, w.member(h)) == nil:
		return refuse("%v is running. To move it, first run: stop %v", h, h)
	}
	w.given(c)
	w.net.settle(h, site)
	w.net.relink(&w.state)
	w.aimClients()
	return nil
}

// aimClients makes a member in each client's site the one that it uses when a command needs just one.
func (w *cluster) aimClients() {
	for _, c := range w.clients {
		site, hasSite := w.net.Topology.SiteOf(c.Host)
		if !hasSite || !c.Host.IsClient() {
			continue
		}
		if members := (w.net.Topology.Hosts[site] & allMembers).List(); members != nil {
			c.Prefer(members[0])
		}
	}
}

// siteForNewMember returns the smallest site that has a running member, which is where an operator would add one.
func (w *cluster) siteForNewMember() (best int) {
	fewest := sim.MaxMembers + 1
	for site := range w.net.Topology.Len() {
		members := (w.net.Topology.Hosts[site] & allMembers).List()
		isAlive := slices.ContainsFunc(members, func(h sim.Host) bool { return w.member(h).Up() })
		if isAlive && len(members) < fewest {
			best, fewest = site, len(members)
		}
	}
	return best
}

// siteNote tells the user who adds a member where its machine is.
func (w *cluster) siteNote(c script.Call) []msg.Text {
	add, adds := c.Call.(api.MemberAdd)
	if !adds || w.net.Topology.Len() < 2 {
		return nil
	}
	h := sim.Member(int(add.Member))
	return []msg.Text{msg.New("%v is in %s. To move it before it starts, run: place %v SITE", h,
		w.net.Topology.NameOf(h), h)}
}

// siteForNewServer returns the site of the member that an API server will use, as on a stacked control plane node.
func (w *cluster) siteForNewServer(at *client.Client, c script.ServerAdd) int {
	if w.net.Topology == nil {
		return 0
	}
	member := at.Nearby().Host
	flags, _ := w.console.Takes(c)
	if to, err := w.endpoints(at.Host, flags); err == nil && len(to.endpoints) > 0 {
		member = to.endpoints[0].Host
	}
	site, _ := w.net.Topology.SiteOf(member)
	return site
}

// settle puts a machine in a site. It leaves the faults of its former site behind, and gets those of the new one.
func (n *network) settle(h sim.Host, site int) {
	if n.Topology == nil {
		return
	}
	neighbors := n.Topology.Hosts[site] &^ h.Bit()
	n.Topology = n.Topology.With(h, site)

	old := n.Rules()
	n.Remove(func(sim.Rule) bool { return true })
	for _, r := range old {
		switch {
		case !r.OfSite:
			n.Add(r)
		case r.Split:
			r.From, r.To = joined(r.From, neighbors, h), joined(r.To, neighbors, h)
			n.Add(r)
		case !r.From.Has(h) && !r.To.Has(h):
			n.Add(r)
			n.extend(old, r, neighbors, h)
		}
	}
}

// joined returns a set that has a host if it has all of the host's neighbors.
func joined(set, neighbors sim.Set, h sim.Host) sim.Set {
	if neighbors != 0 && set&neighbors == neighbors {
		return set | h.Bit()
	}
	return set &^ h.Bit()
}

// extend copies a rule about one of the neighbors' links for a host, if they all have the same fault on that link.
func (n *network) extend(rules []sim.Rule, r sim.Rule, neighbors sim.Set, h sim.Host) {
	if (r.From|r.To)&neighbors == 0 {
		return
	}
	copyFor := func(other sim.Host) sim.Rule {
		c := r
		if r.From&neighbors != 0 {
			c.From = other.Bit()
		} else {
			c.To = other.Bit()
		}
		return c
	}
	has := func(rules []sim.Rule, other sim.Host) bool {
		want := copyFor(other)
		return slices.ContainsFunc(rules, func(x sim.Rule) bool {
			return !x.Split && x.From == want.From && x.To == want.To && x.Fate == want.Fate && x.Takes == want.Takes
		})
	}

	lacksIt := func(other sim.Host) bool { return !has(rules, other) }
	if !slices.ContainsFunc(neighbors.List(), lacksIt) && !has(n.Rules(), h) {
		n.Add(copyFor(h))
	}
}

// ends returns the machines between which a connection runs. In a run with sites, a command that was given over ssh is
// where its member is, and not where the client is that typed it.
func (n *network) ends(s *state, from, to sim.Host, conn uint64) (sim.Host, sim.Host) {
	if n.Topology == nil {
		return from, to
	}
	switch {
	case from.IsClient():
		return cmp.Or(s.console.MachineOf(s.client(from).TaskOf(conn)), from), to
	case !to.IsClient():
		return from, to
	case conn != 0:
		return from, cmp.Or(s.console.MachineOf(s.client(to).TaskOf(conn)), to)
	}

	// A member's responses do not name their connection.
	for _, task := range s.client(to).TasksAt(from) {
		if machine := s.console.MachineOf(task); machine != 0 {
			return from, machine
		}
	}
	return from, to
}

// isTurnedAway reports whether a message is from a member that its receiver knows as removed. After
// --force-new-cluster, such a message mixes up no clusters, so the run can go on following the new one.
func (w *cluster) isTurnedAway(p *journal.Packet) bool {
	return p.From.IsMember() && w.member(p.To).Refuses(w.member(p.From))
}
