package leases

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// What the buttons register, lock and campaign for.
const (
	Registry = "/services/"
	Lock     = "/jobs/billing"
	Election = "/leaders/scheduler"
)

// Example is a run with two kinds of service, a lock and a load balancer.
const Example = `config clients=4
run until leader
run 200ms
name c1 payments-1
name c2 payments-2
name c3 payments-3
name c4 load-balancer
watch /services/ --prefix --client c4
register /services/payments-1 10.0.0.1 --again --client c1
run 1100ms
register /services/payments-2 10.0.0.2 --again --client c2
run 1100ms
register /services/payments-3 10.0.0.3 --client c3
lock /jobs/billing --client c3
run 100ms
lock /jobs/billing --client c1
run 1s`

func example() action.Control {
	return action.Control{Label: tr.T("Start an example with three services"), Action: inspect.Play(Example)}
}

func play(label string, lines ...string) action.Control {
	return action.Control{Label: label, Action: inspect.Play(lines...)}
}

func (c *Client) flag() string { return " --client " + c.Host }

// Address returns an address for the client's service to register.
func (c *Client) Address() string { return "10.0.0." + strings.TrimPrefix(c.Host, "c") }

// named returns a client's name, and the line that gives it one if it has none.
func (all Clients) named(c *Client, stem string) (name string, lines []string) {
	if c.Name != "" {
		return c.Name, nil
	}
	name = all.UnusedName(stem)
	return name, []string{"name " + c.Host + " " + name}
}

func (all Clients) registrations(c *Client) []action.Control {
	name, lines := all.named(c, "payments")
	register := "register " + Registry + name + " " + c.Address()
	return []action.Control{
		play(tr.T("Register once"), append(slices.Clone(lines), register+c.flag())...),
		play(tr.T("Register, and again after losing the lease"), append(lines, register+" --again"+c.flag())...),
	}
}

func (all Clients) lock(c *Client) action.Action {
	_, lines := all.named(c, "worker")
	return inspect.Play(append(lines, "lock "+Lock+c.flag())...)
}

func (all Clients) campaign(c *Client) action.Action {
	name, lines := all.named(c, "worker")
	return inspect.Play(append(lines, "elect "+Election+" "+name+c.flag())...)
}

// follow watches the registry and lists it, as a load balancer does. In this order, no change is missed.
func (all Clients) follow(c *Client) action.Action {
	var lines []string
	if c.Name == "" && c.IsFree() {
		_, lines = all.named(c, "balancer")
	}
	return inspect.Play(append(lines, "watch "+Registry+" --prefix"+c.flag(), "get "+Registry+" --prefix"+c.flag())...)
}

// pausing pauses or resumes the client.
func (c *Client) pausing() action.Control {
	if c.IsPaused {
		return play(tr.T("Resume %s", c.Host), "resume "+c.Host)
	}
	return play(tr.T("Pause %s", c.Host), "pause "+c.Host)
}

// cutting cuts the client off from etcd, or reconnects it.
func (c *Client) cutting() action.Control {
	if c.Reconnect != nil {
		return play(tr.T("Reconnect %s", c.Host), c.Reconnect...)
	}
	return play(tr.T("Cut off %s", c.Host), c.CutOff...)
}

func (c *Client) registeringAgain() action.Control {
	return play(tr.T("Register %s again", c.Host), c.Again)
}

// Faults returns what can go wrong with the client's program, or be put right.
func (c *Client) Faults() []action.Control {
	faults := []action.Control{c.cutting(), c.pausing()}
	if !c.HasSession || c.IsPaused {
		return faults
	}
	if c.Again != "" {
		faults = append(faults, c.registeringAgain())
	}
	return append(faults, play(tr.T("Stop %s cleanly", c.Host), "interrupt"+c.flag()),
		play(tr.T("Kill %s", c.Host), "interrupt --kill"+c.flag()))
}

// Named returns the client with a name such as c1, or nil.
func (all Clients) Named(host string) *Client {
	if i := slices.IndexFunc(all, func(c Client) bool { return c.Host == host }); i >= 0 {
		return &all[i]
	}
	return nil
}

// menu is that of a click on a program.
func (all Clients) menu(host string) action.Menu {
	c := all.Named(host)
	items := c.Faults()
	if !c.IsReal && !c.IsPaused {
		if !c.IsService {
			items = append(items, all.registrations(c)...)
		}
		if !slices.Contains(c.Contests, Lock) {
			items = append(items, action.Control{Label: tr.T("Take a lock"), Action: all.lock(c)})
		}
		if !slices.Contains(c.Contests, Election) {
			items = append(items, action.Control{Label: tr.T("Campaign in an election"), Action: all.campaign(c)})
		}
		if !c.IsWatching {
			items = append(items, action.Control{Label: tr.T("Watch the services"), Action: all.follow(c)})
		}
	}
	rename := action.Draft{Line: "name " + host + " NAME", Blank: "NAME"}
	return action.Menu{Title: host, Items: append(items, action.Control{Label: tr.T("Rename…"), Action: rename})}
}

func leaseMenu(owner string, x *Lease) action.Menu {
	id := strconv.FormatInt(x.ID, 16)
	menu := action.Menu{Title: x.Title}
	if x.IsUntended {
		menu.Items = []action.Control{play(tr.T("Keep it alive"), "lease keep-alive "+id+" --client "+owner)}
	}
	explain := action.Explain{Selection: wire.Selection{Of: wire.SelectLease, Number: x.ID}}
	menu.Items = append(menu.Items, play(tr.T("Revoke"), "lease revoke "+id),
		action.Control{Label: tr.T("Explain"), Action: explain})
	return menu
}

// offer sets the view's buttons. The way back from a fault comes first.
func (m *Model) offer(c *picture.Canvas) {
	all := m.Clients
	start := action.Control{Label: tr.T("Start a program"), Action: all.startMenu()}
	pause, cut := action.Menu{Title: tr.T("Programs")}, action.Menu{Title: tr.T("Programs")}
	var repair action.Control
	for i := range all {
		x := &all[i]
		if !m.shows(x.Host) {
			continue
		}
		pause.Items, cut.Items = append(pause.Items, x.pausing()), append(cut.Items, x.cutting())
		if x.IsPaused {
			repair = x.pausing()
		} else if x.Reconnect != nil {
			repair = x.cutting()
		} else if x.Again != "" && repair.Action == nil && m.Etcd.Tone != wire.Bad {
			repair = x.registeringAgain()
		}
	}

	for _, w := range m.Watchers {
		if w.Again != nil && repair.Action == nil && m.Etcd.Tone != wire.Bad {
			repair = play(tr.T("Let %s watch again", w.Client), w.Again...)
		}
	}

	c.Controls = []action.Control{start}
	if !m.IsEmpty {
		c.Controls = []action.Control{{Label: tr.T("Cut off"), Action: cut}, {Label: tr.T("Pause"), Action: pause}, start}
	}
	if repair.Action != nil {
		repair.Primary = true
		c.Controls = slices.Insert(c.Controls, 0, repair)
	}
	c.More = append(m.outages(c.Frame), example())
}

func (m *Model) shows(host string) bool {
	return slices.ContainsFunc(m.Programs, func(p Program) bool { return p.Client == host }) ||
		slices.ContainsFunc(m.Watchers, func(w Watcher) bool { return w.Client == host })
}

// startMenu starts each kind of program on a free client. Without one, programs take on another job.
func (all Clients) startMenu() action.Menu {
	menu := action.Menu{Title: tr.T("Start a program")}
	add := func(label string, can func(*Client) bool, do func(*Client) action.Action) {
		on := all.Free()
		for i := range all {
			if c := &all[i]; !c.IsReal && !c.IsPaused && can(c) {
				on = cmp.Or(on, c)
			}
		}
		item := action.Control{Label: label, Action: inspect.Play(), Disabled: on == nil}
		if on != nil {
			item.Action = do(on)
		}
		menu.Items = append(menu.Items, item)
	}

	isNoService := func(c *Client) bool { return !c.IsService && !c.IsWatching }
	isOutside := func(contest string) func(*Client) bool {
		return func(c *Client) bool { return !slices.Contains(c.Contests, contest) && !c.IsWatching }
	}
	add(tr.T("A service that registers once"), isNoService,
		func(c *Client) action.Action { return all.registrations(c)[0].Action })
	add(tr.T("A service that registers again"), isNoService,
		func(c *Client) action.Action { return all.registrations(c)[1].Action })
	add(tr.T("A load balancer that watches them"), func(*Client) bool { return false }, all.follow)
	add(tr.T("A program that takes a lock"), isOutside(Lock), all.lock)
	add(tr.T("A candidate in an election"), isOutside(Election), all.campaign)

	if all.Free() == nil {
		menu.Title = tr.T("Every client is in use")
	}
	if all.Free() == nil && len(all) < sim.MaxClients {
		menu.Items = append(menu.Items,
			play(tr.T("Start over, with room for four programs"), "config clients=4", "run until leader"))
	}
	return menu
}

// outages returns the faults of etcd itself, which the picture has no members to click for.
func (m *Model) outages(f *wire.Frame) []action.Control {
	var crash, restart []string
	for i := range f.Members {
		switch x := &f.Members[i]; {
		case x.Standing.Outside() || x.Unstarted:
		case x.Up:
			crash = append(crash, "crash "+x.Name)
		default:
			restart = append(restart, "restart "+x.Name)
		}
	}
	spare := (len(crash) + len(restart)) / 2 // so many can run without being a quorum
	outage := play(tr.T("Crash members until there is no quorum"), crash[min(spare, len(crash)):]...)
	outage.Disabled = len(crash) <= spare
	leader := play(tr.T("Crash etcd's leader"), "crash leader")
	leader.Disabled = inspect.Leader(f) == nil
	back := play(tr.T("Restart the members"), restart...)
	back.Disabled = restart == nil
	return []action.Control{leader, outage, back}
}
