package world

import (
	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// command carries out a command. It checks first and changes nothing if it returns an error.
func (w *World) command(c script.Command) error {
	if rpc, is := c.(script.RPC); is {
		return w.commandRPC(rpc)
	}
	if hasRole(c) {
		_, err := w.castRoles(c, w.command)
		return err
	}
	if isForProcesses(c) && script.Targets(c)[0].IsSite() {
		return w.commandSite(c)
	}
	defer w.noteObstacle()
	c = script.For(c, w.cfg.Version)
	if w.table != nil {
		return w.commandOnMachines(c)
	}
	return w.dispatch(c)
}

// commandOnMachines takes the commands that mean something else under hosts=.
func (w *World) commandOnMachines(c script.Command) error {
	switch c := c.(type) {
	case script.Restart:
		if c.By == "" {
			return w.commandRelaunch(c)
		}
	case script.Crash:
		err := w.dispatch(c)
		if err == nil && c.By == "" {
			w.holdDown(c.Member)
		}
		return err
	case script.SnapshotRestore:
		return w.restoreOnMachine(c)
	case script.Call:
		if add, ok := c.Call.(api.MemberAdd); ok {
			return w.commandAddAt(c, add)
		}
	}
	return w.dispatch(c)
}

func (w *World) dispatch(c script.Command) error {
	if script.ServerOf(c) != "" {
		return w.commandClient(c)
	}
	if name, pauses := script.PausedClient(c); name != "" {
		return w.commandPause(c, name, pauses)
	}
	switch c := c.(type) {
	case script.Described:
		from, _ := w.net.hostsOf(&w.state, c.From) // A machine that does not exist has sent nothing.
		to, _ := w.net.hostsOf(&w.state, c.To)
		for _, f := range w.InFlight() {
			if f.Kind() == c.Kind && from.Has(f.From) && to.Has(f.To) {
				return w.command(c.Numbered(f.ID))
			}
		}
		return refuse("no %s message is in flight from %s to %s", c.Kind, c.From, c.To)
	case script.ControlPlaneStart:
		return w.commandControlPlane(c)
	case script.ServerAdd:
		return w.commandServer(c)
	case script.Call:
		return w.commandCall(c)
	case script.FileHash:
		return w.commandFileHash(c)
	case script.SnapshotStatus:
		return w.commandStatus(c)
	case script.SnapshotRestore:
		return w.commandRestore(c)
	case script.Corrupt:
		return w.commandCorrupt(c)
	case script.ExpireCert:
		return w.commandExpire(c)
	case script.OfflineDefrag:
		return w.commandOfflineDefrag(c)
	case script.Migrate:
		return w.commandMigrate(c)
	case script.Restart:
		if undefined := w.cfg.Version.UndefinedFlag(c.Experimental); undefined != "" {
			return refuse("%s", undefined)
		}
		return w.commandRestart(c)
	case script.SwitchRule:
		return w.commandRule(c)
	case script.Timers:
		return w.commandTimers(c)
	case script.Reset:
		return w.commandReset(c)
	case script.DropNext:
		return w.commandDropNext(c)
	case script.AutoCompact:
		return w.commandAutoCompact(c)
	case script.Password:
		if c.StandIn != "" {
			return w.commandStandIn(c)
		}
	case script.ExpireTokens:
		return w.commandExpireTokens(c)
	case script.Place:
		return w.commandPlace(c)
	case script.NameClient:
		return w.commandName(c)
	case script.Wipe:
		return w.commandWipe(c)
	case script.Crash, script.Pause, script.Resume, script.Campaign, script.Disk, script.Drift:
		return w.commandMember(c)
	case script.Split, script.Cut, script.Mend, script.Heal, script.Latency:
		return w.net.command(&w.state, c)
	case script.Drop, script.Delay, script.Duplicate, script.Deliver, script.Hold:
		return w.net.commandMessage(&w.state, c)
	}
	return w.commandClient(c)
}

// commandCall lets a client make a call, if members can carry it out.
func (w *World) commandCall(c script.Call) error {
	if add, ok := c.Call.(api.MemberAdd); ok {
		return w.commandAdd(c, add)
	}
	if m, _ := api.Subject(c.Call); m != 0 {
		if _, err := w.Host(script.MemberName(int(m))); err != nil {
			return err
		}
	}
	return w.commandClient(c)
}

// commandAdd also sets up the machine that the new member will run on. It stands by until it is started. A person names
// a machine; etcd wants the ID of the member that is there now.
func (w *World) commandAdd(c script.Call, add api.MemberAdd) error {
	site := etcd.Site{Name: c.Name}
	if c.Name != "" { // one of ours is called after its machine
		site.PeerURLs, _ = etcd.ParseURLs(add.PeerURL)
		add.Member = api.Member(w.machineFor(site))
	} else if own := w.sites.Given(sim.Member(int(add.Member))); add.PeerURL == "" && own.PeerURLs != "" {
		add.PeerURL, c.Name = own.PeerURLs, own.Name
	}
	c.Call = add
	if err := w.prepareMachine(int(add.Member), site, c.Flags); err != nil {
		return err
	}
	return w.commandClient(c)
}

// prepareMachine gives machine n the site of a member that a client with some flags is about to add.
func (w *World) prepareMachine(n int, site etcd.Site, by script.Flags) error {
	if next := len(w.members) + 1; n > next || n > sim.MaxMembers {
		return refuse("members are added in order, and the next one is %v", sim.Member(min(next, sim.MaxMembers)))
	}
	if _, _, err := w.asks(by); err != nil {
		return err
	}
	if n > len(w.members) {
		w.enlist()
	}
	if h := sim.Member(n); site.PeerURLs != "" && w.vacant(h) {
		if !script.IsMemberName(site.Name) || w.sites.Without(h).Named(site.Name) != 0 {
			site.Name = ""
		}
		sites := w.sites
		if sites.Given(h).PeerURLs != site.PeerURLs {
			sites = sites.Without(h)
		}
		w.relocate(sites.With(h, site))
	}
	return nil
}

// Paused reports whether a client is paused.
func (s *state) Paused(h sim.Host) bool { return s.paused.Has(h) }

func (s *state) commandPause(c script.Command, name script.Name, pauses bool) error {
	switch h, err := s.Host(name); {
	case err != nil:
		return err
	case pauses && s.Paused(h):
		return refuse("%v is already paused", h)
	case !pauses && !s.Paused(h):
		return refuse("%v is not paused", h)
	case pauses:
		s.paused.Pause(h)
	default:
		s.paused.Resume(h, &s.queue, s.now)
	}
	s.given(c)
	return nil
}
