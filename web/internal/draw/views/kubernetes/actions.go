package kubernetes

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/wire"
)

// flood fills a small quota, because the default one would take hours.
const flood = `config quota=2MiB
run until leader
controlplane start
` + inspect.AwaitServer + `
requests add create events 200/s
run until n1.alarms > 0 within 2m
requests remove
run 1s`

func (m *Model) complete() bool {
	return find(m.Components, Manager, "") != nil && find(m.Components, Scheduler, "") != nil &&
		find(m.Components, Kubelet, "") != nil
}

func item(label string, lines ...string) action.Control {
	return action.Control{Label: label, Action: inspect.Play(lines...)}
}

func (m *Model) offer(c *picture.Canvas) {
	f := c.Frame
	var sizes []action.Control
	for _, n := range [...]int{0, 1, 3, 4, 5, 6, 30} {
		command := "kubectl scale deployment " + m.Deployment
		if m.Deployment == "" {
			command = "kubectl create deployment web --image=nginx"
		}
		if n != m.Wanted {
			sizes = append(sizes, item(tr.N(n, "%d pod", "%d pods", n), command+" --replicas="+strconv.Itoa(n)+m.serverFlag(f)))
		}
	}
	first := action.Control{Label: tr.T("Scale"), Action: action.Menu{Title: cmp.Or(m.Deployment, "web"), Items: sizes}}
	if len(f.Servers) == 0 {
		first = action.Control{Label: tr.T("Start Kubernetes"),
			Action: inspect.Elected(f, action.KubernetesExample(len(f.Clients), otherControlPlanes(f)))}
	} else if !m.complete() {
		first = item(tr.T("Start the control plane"), "controlplane start")
	}
	remove := item(tr.T("Delete a pod"), "kubectl delete pod "+m.Pod+" --wait=false"+m.serverFlag(f))
	repairs := slices.Clone(m.Log.Repairs)
	first.Primary, remove.Disabled = true, m.Pod == ""
	for i := range m.Components {
		if repair := m.Components[i].Repair; repair != "" && !slices.Contains(repairs, repair) {
			repairs = append(repairs, repair)
		}
	}
	c.Controls = []action.Control{first, remove, inspect.CrashLeader(f), inspect.RepairAll(f, repairs)}
	if m.HasRealServer {
		c.Controls = c.Controls[2:] // The simulated Kubernetes cannot share its store.
	}
	if len(f.Servers) > 0 {
		m.offerMore(c)
	}
}

func (m *Model) offerMore(c *picture.Canvas) {
	list := func(label, command string) action.Control {
		return action.Control{Label: label, Action: action.Run{Script: command, Play: true, Output: true}}
	}
	c.More = []action.Control{list(tr.T("List pods"), "kubectl get pods -o wide"),
		list(tr.T("List the keys in etcd"), "get /registry/ --prefix --keys-only --limit 50"),
		list(tr.T("Count keys by resource"),
			"etcdctl get /registry --prefix --keys-only | grep / | cut -d/ -f3 | sort | uniq -c | sort -rn"),
		addServer(c.Frame), item(tr.T("Fill etcd with Events (new run)"), flood)}
	if m.Deployment != "" {
		c.More = append(c.More, item(tr.T("Delete deployment"), "kubectl delete deployment "+m.Deployment))
	}
	if m.Unreported {
		c.More = append(c.More, item(tr.T("Turn on Events and Nodes"), "controlplane start"))
	}
}

// linkItems slow down or cut the links from a host to its peers, or restore them. Who names what runs there.
func linkItems(f *wire.Frame, who, host string, peers ...string) (items []action.Control) {
	var cuts, mends, delays, restores []string
	for _, peer := range peers {
		pair := host + " - " + peer
		cuts = append(cuts, "cut "+pair)
		if slices.Contains(f.Links, wire.Link{From: host, To: peer, By: wire.CutBySplit}) {
			return []action.Control{item(tr.T("Heal the network"), "heal")}
		} else if cut(f, host, peer) {
			mends = append(mends, "mend "+pair)
		}
		delays = append(delays, "latency "+pair+" 300ms")
		if slowed(f, host, peer) {
			restores = append(restores, "latency "+pair+" default")
		}
	}
	if cuts == nil {
		return nil
	}
	items = []action.Control{item(tr.T("Slow down the network of %s", who), delays...),
		item(tr.T("Cut off %s", who), cuts...)}
	if restores != nil {
		items[0] = item(tr.T("Restore its network"), restores...)
	}
	if mends != nil {
		items[1] = item(tr.T("Reconnect"), mends...)
	}
	return items
}

func processItem(name string, up, paused bool) action.Control {
	switch {
	case !up:
		return item(tr.T("Restart %s", name), "restart "+name)
	case paused:
		return item(tr.T("Resume %s", name), "resume "+name)
	}
	return item(tr.T("Crash %s", name), "crash "+name)
}

func serverMenu(f *wire.Frame, s *wire.Server, members []string) action.Menu {
	return action.Menu{Title: tr.T("API server %s", s.Name),
		Items: append([]action.Control{processItem(s.Name, s.Up, s.Paused)}, append(linkItems(f, s.Name, s.Name, members...),
			addServer(f))...)}
}

// addServer is disabled under kubeadm, where API servers come from manifests.
func addServer(f *wire.Frame) action.Control {
	add := item(tr.T("Add an API server"), "apiserver add")
	add.Disabled = f.Run.Hosts == string(config.HostsKubeadm)
	return add
}

func (m *Model) memberMenu(f *wire.Frame, i int) action.Menu {
	member := &f.Members[i]
	if member.Unstarted {
		return inspect.UnstartedMenu(member.Name)
	}
	disk := "disk " + member.Name
	items := []action.Control{processItem(member.Name, member.Up, member.Paused),
		item(tr.T("Slow down its disk"), disk+" slow 500"), item(tr.T("Stall its disk"), disk+" stall")}
	if m.Stores[i].Trouble != "" {
		items = append(items, item(tr.T("Restore its disk"), disk+" ok"))
	}
	var peers []string
	for k := range f.Members {
		if k != i {
			peers = append(peers, f.Members[k].Name)
		}
	}
	return action.Menu{Title: member.Name + " · " + member.Role.Text(),
		Items: append(items, linkItems(f, member.Name, member.Name, peers...)...)}
}

// sharing names everything that runs on a client, because network faults affect all of it.
func (m *Model) sharing(client string) string {
	var names []string
	if m.Command.Client == client {
		names = []string{"kubectl"}
	}
	for i := range m.Components {
		if c := &m.Components[i]; c.Client == client && c.Part == Kubelet {
			names = append(names, c.Nodes...)
		} else if c.Client == client {
			names = append(names, cardOf(c.Part, ""))
		}
	}
	return strings.Join(names, ", ")
}

func (m *Model) componentMenu(f *wire.Frame, c *Component) action.Menu {
	name := cardOf(c.Part, "")
	if c.Part == Kubelet {
		name = readings.Kubelet(c.Nodes)
	}
	if c.Link == inspect.Canceled {
		return action.Menu{Title: name, Items: []action.Control{item(tr.T("Restart"), c.Repair)}}
	}
	do := func(label, verb string) action.Control { return item(label, "controller "+verb+c.Which) }
	const pauseItem, slowItem, cutItem = 1, 2, 3 // positions in items
	items := []action.Control{do(tr.T("Crash"), "remove"), do(tr.T("Pause"), "pause"),
		do(tr.T("Slow down its network"), "slow"), do(tr.T("Cut off"), "cut")}
	if c.Repair != "" {
		items[pauseItem] = item(tr.T("Resume"), c.Repair)
	}
	switch {
	case cut(f, c.Client, c.Server) || slowed(f, c.Client, c.Server):
		items = append(items[:slowItem], linkItems(f, m.sharing(c.Client), c.Client, c.Server)...)
	case c.Own == console.LinkSlow:
		items[slowItem] = do(tr.T("Restore its network"), "mend")
	case c.Own == console.LinkCut:
		items[cutItem] = do(tr.T("Reconnect"), "mend")
	}
	for i := range f.Servers {
		if server := f.Servers[i].Name; server != c.Server {
			items = append(items, item(tr.T("Restart it with API server %s", server), "controller remove"+c.Which,
				c.Start+" --server "+server))
		}
	}
	return action.Menu{Title: name, Items: items}
}

// serverFlag points kubectl at an API server that works, if its usual one does not.
func (m *Model) serverFlag(f *wire.Frame) string {
	if i := slices.IndexFunc(f.Servers, func(s wire.Server) bool { return m.serverTrouble(&s) == "" }); i > 0 {
		return " --server=https://" + f.Servers[i].Name + ":6443"
	}
	return ""
}
