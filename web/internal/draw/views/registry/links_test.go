package registry_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/kubernetes"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/watches"
	"github.com/etcdscope/etcdscope/web/scene"
)

// Crashes and failed requests are in the mix because neither may look like a fault of the network.
const (
	memberLinks = "cut n2 > n1;cut n1 > n3;cut n2 - n3;mend n2 > n1;mend n3 > n2;split n1 | n2,n3;split n2 | n1,n3;" +
		"heal;heal;crash n#;restart n#;restart n#;"
	clientLinks = "cut c1 - n#;cut c2 > n#;cut n# > c2;mend c1 - n#;mend c2 > n#;split n1,c1 | n2,n3,c2;" +
		"split c1,c2 | n1,n2,n3;put image v%;put image v% --endpoint n# --client c2;compaction 999;pause c2;resume c2;"
	serverLinks = "cut a1 - n#;cut n# > a1;mend a1 - n#;cut c2 - a1;cut a1 > c1;mend c2 - a1;" +
		"split n1,a1 | n2,n3,c1,c2;split a1,c2 | n1,n2,n3;crash a1;restart a1;restart a1;heal;"
	controlPlane = "controlplane start;kubectl create deployment web --image=nginx"
)

// dashes counts the dashed lines of a shape.
func dashes(s *scene.Shape) (n int) {
	for _, e := range s.Body {
		if slices.ContainsFunc(e.Attrs, func(a scene.Attr) bool { return a.Name == "stroke-dasharray" }) {
			n++
		}
	}
	return n
}

// blockedWays counts the directions between two hosts that the network blocks.
func (m *moment) blockedWays(a, b string) (n int) {
	from, _ := sim.ParseHost(a)
	to, _ := sim.ParseHost(b)
	for _, cut := range []bool{m.w.Network().Cut(from, to), m.w.Network().Cut(to, from)} {
		if cut {
			n++
		}
	}
	return n
}

// isCutByHand reports whether a link is cut and no partition, which has a mark of its own, stands for that.
func (m *moment) isCutByHand(a, b string) bool {
	from, _ := sim.ParseHost(a)
	to, _ := sim.ParseHost(b)
	sides := m.w.Network().Sides()
	side := func(h sim.Host) int { return slices.IndexFunc(sides, func(s sim.Set) bool { return s&h.Bit() != 0 }) }
	parted := side(from) >= 0 && side(to) >= 0 && side(from) != side(to)
	return m.blockedWays(a, b) > 0 && !parted
}

// link checks the line between two hosts, which may have any of some IDs, and returns it if it is drawn.
func (m *moment) link(kind, a, b string, mustShow bool, ids ...string) (line *scene.Shape) {
	m.t.Helper()
	for _, id := range ids {
		s := m.shape(id)
		if len(s.Body) == 0 {
			continue
		}
		line = s
		if m.blockedWays(a, b) > 0 {
			m.check("broken "+kind, dashes(s) > 0, id)
		} else {
			m.check("working "+kind, dashes(s) == 0, id)
		}
	}
	m.check("missing "+kind, line != nil || !mustShow, a, b)
	return line
}

var memberPairs = [][2]string{{"n1", "n2"}, {"n1", "n3"}, {"n2", "n3"}}

func (m *moment) linksOfMembers() {
	for _, p := range memberPairs {
		m.link("member link", p[0], p[1], m.isCutByHand(p[0], p[1]), p[0]+"-"+p[1], p[1]+"-"+p[0])
	}
}

// linksOf checks the lines from a client or an API server to the one that it uses, and to the others that it could.
func (m *moment) linksOf(kind, host, used string, peers ...string) {
	for _, peer := range peers {
		id, mustShow := host+"-"+peer, m.isCutByHand(host, peer)
		if peer == used {
			id, mustShow = host+"-link", m.blockedWays(host, peer) > 0
		}
		if line := m.link(kind, host, peer, mustShow, id); line != nil {
			m.check("direction", dashes(line) == m.blockedWays(host, peer), id)
		}
	}
}

func TestTheClusterViewBreaksExactlyTheBlockedLinks(t *testing.T) {
	overRandomRuns(t, "cluster", "", memberLinks+clientLinks, func(m *moment) {
		m.linksOfMembers()
		for _, c := range m.Frame.Clients {
			m.linksOf("client link", c.Name, c.Endpoint, "n1", "n2", "n3")
		}
	}, "broken member link", "working member link", "broken client link", "working client link")
}

func TestTheClusterViewBreaksExactlyTheBlockedLinksOfAPIServers(t *testing.T) {
	overRandomRuns(t, "cluster", controlPlane, serverLinks+clientLinks, func(m *moment) {
		m.linksOf("server link", "a1", m.Frame.Servers[0].Endpoint, "n1", "n2", "n3")
		for _, c := range m.Frame.Clients {
			m.linksOf("client link", c.Name, c.Endpoint, "a1", "n1", "n2", "n3")
		}
	}, "broken server link", "working server link", "broken client link", "working client link")
}

func TestTheRaftViewBreaksExactlyTheBlockedLinks(t *testing.T) {
	overRandomRuns(t, "raft", "", memberLinks, func(m *moment) {
		m.linksOfMembers()
		m.check("partition", (dashes(m.shape("partition")) > 0) == (len(m.w.Network().Sides()) > 0))
	}, "broken member link", "working member link")
}

// linkOfCache checks the line that stands for a1's watch on etcd, if it has one.
func (m *moment) linkOfCache(resource, id string) {
	for _, x := range m.w.Callers()[len(m.w.Clients())].ServedWatches() {
		if x.Created && strings.HasPrefix(x.Request.Key, "/registry/"+resource+"/") {
			m.link("cache", "a1", x.Endpoint.String(), false, id)
		}
	}
}

func TestTheKubernetesViewBreaksExactlyTheBlockedLinks(t *testing.T) {
	overRandomRuns(t, "kubernetes", controlPlane, memberLinks+serverLinks, func(m *moment) {
		model := m.model.(*kubernetes.Model)
		for _, p := range memberPairs {
			m.link("member link", p[0], p[1], m.isCutByHand(p[0], p[1]), "wire "+p[1]+" "+p[0])
		}
		for _, member := range model.Servers[0].Members {
			m.link("server link", "a1", member, true, "wire a1 "+member, "wire a1 "+member+" watch")
		}
		m.link("client link", "a1", model.Command.Client, true, "wire a1 kubectl")
		for _, c := range model.Components {
			if c.Part == kubernetes.Scheduler && c.Server == "a1" {
				m.link("controller link", "a1", c.Client, true, "wire a1 scheduler")
			}
		}
	}, "broken member link", "working member link", "broken server link", "working server link", "broken client link",
		"working client link", "broken controller link", "working controller link")
}

func TestAnAPIServerWithSeveralMembersHasABrokenWatchOnlyIfItsOwnIsBlocked(t *testing.T) {
	overRandomRuns(t, "kubernetes", "apiserver add --etcd-servers n1,n2,n3", serverLinks, func(m *moment) {
		m.linkOfCache("pods", "wire a1 etcd watch")
	}, "broken cache", "working cache")
}

func TestTheWatchesViewBreaksExactlyTheBlockedLinks(t *testing.T) {
	setup := controlPlane + ";watch image --client c1;watch image --client c2 --endpoint n2"
	overRandomRuns(t, "watches", setup, memberLinks+clientLinks+serverLinks, func(m *moment) {
		model := m.model.(*watches.Model)
		for _, w := range model.Direct {
			host, _ := sim.ParseHost(w.Client)
			x := m.w.Clients()[host.Number()-1].Watches()[0]
			if x.Endpoint == 0 {
				continue
			}
			m.link("watch", w.Client, x.Endpoint.String(), true, "branch "+w.ID)
			label := textOf(m.shape("watcher", w.ID))
			connected := strings.Contains(label, "|connected|") || strings.Contains(label, "· connected")
			m.check("label", !connected || m.blockedWays(w.Client, x.Endpoint.String()) == 0, w.ID)
		}
		for _, c := range model.Caches {
			for _, w := range c.Watchers {
				m.link("informer", w.Client, c.Server, true, "branch "+w.ID)
			}
			m.linkOfCache(c.Resource, "branch a1 "+c.Resource)
		}
	}, "broken watch", "working watch", "broken informer", "working informer", "broken cache", "working cache")
}
