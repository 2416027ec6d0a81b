package world

import (
	"cmp"
	"path"
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/files"
	"github.com/etcdscope/etcdscope/core/internal/hosts"
	"github.com/etcdscope/etcdscope/core/internal/launch"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// placement works out where a process of etcd runs under hosts=, or why it exits. It has its own copy of the table, so
// a command line that fails leaves no machine behind.
type placement struct {
	w       *cluster
	table   hosts.Table
	process process

	machine sim.Host
	place   sim.Host
	data    *files.Member // what the data directory holds, or nil
	copied  bool          // it gets certificate files from the machine where its line was typed
}

// plan places a process that is started at a place. If fixed is not 0, it has to run as that member.
func (w *cluster) plan(p process, at place, fixed sim.Host) (*placement, *launch.Exit) {
	if exit := cmp.Or(p.options.Validate(), w.unsupportedFlag(p.options), p.options.CheckCiphers()); exit != nil {
		return nil, exit
	}

	pl := &placement{w: w, table: *w.table, process: p, place: fixed}
	listening, advertised := pl.ownHosts()
	pl.chooseMachine(at, p.options.Get("name"), listening, advertised)
	if pl.machine == 0 {
		return nil, tooManyMembers()
	}
	if exit := pl.checkOwnHosts(slices.Concat(listening, advertised)); exit != nil {
		return nil, exit
	}
	pl.process.files.machine = pl.machine
	pl.bringFiles(at.host)
	if exit := cmp.Or(pl.bind(), pl.loadTLS(hosts.Peers), p.options.CheckRetention(), pl.openDirectory()); exit != nil {
		return nil, exit
	}

	var exit *launch.Exit
	switch {
	case pl.data != nil:
		exit = pl.resume()
	case p.options.Joins():
		exit = pl.join()
	default:
		exit = pl.found()
	}
	if exit := cmp.Or(exit, pl.loadTLS(hosts.Clients), pl.loadTLS(hosts.Metrics)); exit != nil {
		return nil, exit
	}
	pl.table.Bind(pl.place, p.options.Listeners())
	return pl, nil
}

// unsupportedFlag refuses a flag, or a value of one, that etcd accepts and the simulator does not.
func (w *cluster) unsupportedFlag(o *launch.Options) *launch.Exit {
	if exit := cmp.Or(o.Unsupported(), o.UnsupportedTLS()); exit != nil {
		return exit
	}
	if name := o.Get("name"); !script.IsMemberName(name) || len(name) > script.FlagBytesMax {
		return launch.Refused("the member name "+strconv.Quote(name),
			"Use letters, digits, dots, dashes and underscores, and none of c1 to c4 or a1 to a3.")
	}
	if _, err := w.cfg.MemberAt(hosts.Console, o.Tuning()); err != nil && o.Validate() == nil {
		return launch.Refused("this value", "Here, "+msg.Of(err).String()+".")
	}
	return nil
}

func tooManyMembers() *launch.Exit {
	return launch.Refused("using more than "+strconv.Itoa(sim.MaxMembers)+" members or machines in a run",
		"Reuse an earlier address and peer port, or start a new run.")
}

// externalHosts returns the hosts in a list of URLs that say which machine is meant.
func externalHosts(urls string) (list []string) {
	for _, a := range hosts.ParseList(urls) {
		if !a.IsLocal() {
			list = append(list, a.Host)
		}
	}
	return list
}

// ownHosts returns the addresses that the process binds, and those under which it tells others to find it.
func (pl *placement) ownHosts() (listening, advertised []string) {
	o := pl.process.options
	listening = externalHosts(o.URLs("listen-peer-urls") + "," + o.URLs("listen-client-urls"))
	advertised = externalHosts(o.URLs("initial-advertise-peer-urls") + "," + o.URLs("advertise-client-urls"))
	if listening != nil {
		// An advertised IP address that it does not bind is more likely a mistake than its own.
		return listening, slices.DeleteFunc(advertised, hosts.IsIP)
	}
	if advertised == nil {
		advertised = externalHosts(pl.listedURLs())
	}
	return nil, advertised
}

// listedURLs returns the process's own peer URLs in --initial-cluster.
func (pl *placement) listedURLs() string {
	listed, _ := etcd.ParseInitialCluster(pl.process.options.InitialCluster()) // found and join report the error.
	for _, site := range listed {
		if site.Name == pl.process.options.Get("name") {
			return site.PeerURLs
		}
	}
	return ""
}

// chooseMachine finds the machine that has the addresses, and gives it those that are new. A command that was sent to a
// machine stays there.
func (pl *placement) chooseMachine(at place, member string, listening, advertised []string) {
	t, all := &pl.table, slices.Concat(listening, advertised)
	switch {
	case at.remote || len(all) == 0:
		pl.machine = at.host
	case t.Owner(all[0]) != 0:
		pl.machine = t.Owner(all[0])
	case len(advertised) > 0 && t.KnownOnlyAs(advertised[0]) != 0:
		pl.machine = t.KnownOnlyAs(advertised[0])
	case t.KnownOnlyAs(member) != 0:
		pl.machine = t.KnownOnlyAs(member)
	case pl.w.isUnclaimed(at.host):
		pl.machine = at.host
	default:
		pl.machine = t.AddMachine(all[0])
	}
	if pl.machine == 0 {
		return
	}

	keepsItsIP := at.remote && t.IP(pl.machine) != ""
	for _, host := range all {
		if !keepsItsIP || !hosts.IsIP(host) {
			t.Assign(pl.machine, host)
		}
	}
}

// checkOwnHosts refuses a process whose machine may exist twice here: once under the name or address that ssh was
// given, and once under the one that a cluster lists. Nothing has said whether the two are the same.
func (pl *placement) checkOwnHosts(own []string) *launch.Exit {
	t := pl.w.table
	for _, host := range own {
		other := t.Owner(host)
		if other == 0 || other == pl.machine || pl.w.machine(other).process != nil {
			continue
		}
		if t.IP(other) == "" || pl.table.IP(pl.machine) == "" {
			return launch.Refused("taking the address "+host+" from another machine",
				"To set this member up on that machine, run: ssh "+host)
		}
	}
	return nil
}

// bind returns how etcd exits if it cannot have one of its ports.
func (pl *placement) bind() *launch.Exit {
	var bound []hosts.Listener
	for _, h := range pl.w.table.On(pl.machine) {
		if pl.w.hasProcess(h) {
			bound = append(bound, pl.table[h].Listeners...)
		}
	}

	for _, l := range pl.process.options.Listeners() {
		port, err := strconv.ParseUint(cmp.Or(l.Port, "0"), 10, 16)
		noCertificate := pl.process.options.CheckTLS(l)
		switch {
		case noCertificate != nil && l.Serves != hosts.Peers:
			return noCertificate
		case err != nil:
			return launch.Failed("listen tcp: address " + l.Port + ": invalid port")
		case port == 0:
			return launch.Refused("listening on a random port", "Give each URL a port, such as 2379.")
		case pl.table.Route(pl.machine, l.Address) != pl.machine:
			return launch.Failed("listen tcp " + l.String() + ": bind: cannot assign requested address")
		case slices.ContainsFunc(bound, l.Conflicts):
			return launch.Failed("listen tcp " + l.String() + ": bind: address already in use")
		case noCertificate != nil:
			return noCertificate
		}
		bound = append(bound, l)
	}
	return nil
}

// openDirectory looks at what the data directory holds.
func (pl *placement) openDirectory() *launch.Exit {
	if pl.machine.Number() > len(pl.w.members) {
		return nil // The machine is new.
	}
	dir, t := pl.process.dataDir, pl.w.tree(pl.machine)
	for _, h := range pl.w.table.On(pl.machine) {
		if pl.w.hasProcess(h) && pl.w.isCurrent(h, dir) {
			return launch.Refused("waiting for the lock on "+dir+", which another etcd holds,",
				"Stop that one, or give this one its own --data-dir.")
		}
	}

	_, isText := t.Text(dir)
	if isText || slices.ContainsFunc(t.Backups, func(b files.Backup) bool { return b.Path() == dir }) {
		return &launch.Exit{Code: 1, Message: "failed to list data directory",
			Error: "readdirent " + pl.process.options.DataDir() + ": not a directory"}
	}
	if t.MemberAt(dir) != nil {
		return launch.Refused("a data directory inside a member's data, such as "+dir+",",
			"Name the directory that contains member/.")
	}
	if m := t.MemberAt(path.Join(dir, files.MemberDir)); m != nil && !m.Data.Empty() {
		pl.data = m
	}
	return nil
}

// canRunAs reports whether the process can take a place.
func (pl *placement) canRunAs(h sim.Host) bool {
	return pl.table[h].Machine == pl.machine && !pl.w.hasProcess(h) && cmp.Or(pl.place, h) == h
}

// reserve chooses a free place by the process's peer port.
func (pl *placement) reserve() *launch.Exit {
	if pl.place == 0 {
		port := hosts.ParseList(pl.process.options.URLs("initial-advertise-peer-urls"))[0].Port
		pl.place = pl.table.Reserve(pl.machine, port, pl.w.busyPlaces(pl.machine))
	}
	if pl.place == 0 {
		return tooManyMembers()
	}
	return nil
}

// resume places a member that has data, which says who it is.
func (pl *placement) resume() *launch.Exit {
	switch owner := pl.data.Data.Place(); {
	case pl.canRunAs(owner):
		pl.place = owner
		return nil
	case pl.data.Data.Portable():
		return pl.reserve()
	}
	return launch.Refused("starting member "+pl.data.Data.Whose()+" away from its machine and peer port, or twice,",
		"Restore a snapshot with this member's --name, --initial-cluster and --initial-advertise-peer-urls.")
}

// join places a new member where the cluster expects it.
func (pl *placement) join() *launch.Exit {
	flags := pl.process.bootstrap()
	listed, why := flags.Peers()
	if why != "" {
		return launch.Failed(why)
	}
	listed, rejected := pl.w.trustingPeers(&pl.table, &pl.process, listed)
	peer := pl.w.firstToAnswer(&pl.table, cmp.Or(pl.place, pl.machine), listed)
	if peer == nil {
		exit := launch.Failed(launch.NoPeerAnswers)
		exit.PeerError = rejected
		return exit
	}
	if why := flags.Mismatch(peer); why != "" {
		return launch.Failed(why)
	}
	if !peer.HasClusterVersion() {
		return launch.Failed("incompatible with current running cluster")
	}

	for _, known := range peer.Roster() {
		if h := sim.Member(known.Member.Machine()); known.PeerURL == pl.listedURLs() && pl.canRunAs(h) {
			pl.place = h
			return nil
		}
	}
	return launch.Refused("joining as the member at "+pl.listedURLs()+" from another machine, or twice,",
		"Use the peer URL that etcdctl member add was given.")
}

// found places a member of a new cluster, and reserves places for the other founders.
func (pl *placement) found() (exit *launch.Exit) {
	flags := pl.process.bootstrap()
	if _, why := flags.Peers(); why != "" {
		return launch.Failed(why)
	}
	if exit := pl.reserve(); exit != nil {
		return exit
	}
	pl.process.founding, exit = pl.reserveFounders(flags, pl.process.options.Get("initial-cluster-token"))
	return exit
}

// reserveFounders gives each other member of --initial-cluster a place, in the order of that list.
func (pl *placement) reserveFounders(flags etcd.Bootstrap, token string) (etcd.Founding, *launch.Exit) {
	places := map[string]sim.Host{cmp.Or(flags.Name, "default"): pl.place}
	taken := pl.place.Bit()
	listed, _ := etcd.ParseInitialCluster(flags.InitialCluster) // FoundingAt reports the error.
	for _, site := range listed {
		if places[site.Name] != 0 {
			continue
		}
		h := pl.table.ReserveAt(pl.place, site.Name, site.PeerURLs, taken)
		if h == 0 {
			return etcd.Founding{}, tooManyMembers()
		}
		places[site.Name] = h
		taken |= h.Bit()
	}

	var names []string
	f, why := flags.FoundingAt(token, func(members []etcd.Site) (list []sim.Host, _ string) {
		for _, site := range members {
			names = append(names, site.Name)
			list = append(list, places[site.Name])
		}
		return list, ""
	})
	if why != "" {
		return f, launch.Failed(why)
	}
	f.Named = true
	for i, name := range names {
		f.Members[i].Name = name
	}
	return f, nil
}
