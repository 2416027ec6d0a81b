package etcd

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/hosts"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/base/order"
)

// Site is the name and the URLs that an operator has given a machine's member. An empty field has its default, such as
// n1 or http://n1:2380, and the default keeps working beside the operator's own.
type Site struct {
	Name       string // --name
	PeerURLs   string // --initial-advertise-peer-urls, with commas between
	ClientURLs string // --advertise-client-urls; by default the first peer URL with the port below
}

// Sites holds a Site for each machine. It is never written in place, and nil means that all have their defaults.
type Sites [sim.MaxMembers + 1]Site

// Given returns what the operator has set for a machine, without defaults.
func (s *Sites) Given(h sim.Host) Site {
	if s == nil || !h.IsMember() {
		return Site{}
	}
	return s[h]
}

// Of returns a machine's name and URLs, with defaults filled in.
func (s *Sites) Of(h sim.Host) Site {
	site := s.Given(h)
	return Site{
		Name:       cmp.Or(site.Name, h.String()),
		PeerURLs:   cmp.Or(site.PeerURLs, PeerURL(h)),
		ClientURLs: cmp.Or(site.ClientURLs, clientURLBeside(site.PeerURLs), clientURL(h)),
	}
}

// With returns the sites with the nonempty fields of a machine's replaced.
func (s *Sites) With(h sim.Host, site Site) *Sites {
	old := s.Given(h)
	site = Site{cmp.Or(site.Name, old.Name), cmp.Or(site.PeerURLs, old.PeerURLs), cmp.Or(site.ClientURLs, old.ClientURLs)}
	if site == old {
		return s
	}
	next := new(Sites)
	if s != nil {
		*next = *s
	}
	next[h] = site
	return next
}

// Without returns the sites with a machine's reset to the defaults.
func (s *Sites) Without(h sim.Host) *Sites {
	if s == nil {
		return nil
	}
	next := *s
	next[h] = Site{}
	return &next
}

// Named returns the machine that has a name or alias, or 0.
func (s *Sites) Named(name string) sim.Host {
	if h, ok := sim.ParseHost(name); ok && h.IsMember() {
		return h
	}
	for n := 1; s != nil && name != "" && n <= sim.MaxMembers; n++ {
		if s[n].Name == name {
			return sim.Member(n)
		}
	}
	return 0
}

// Listening returns the machine that listens at one of a member's peer URLs, or 0.
func (s *Sites) Listening(peerURLs string) sim.Host {
	for n := 1; s != nil && n <= sim.MaxMembers; n++ {
		for own := range strings.SplitSeq(s[n].PeerURLs, ",") {
			for url := range strings.SplitSeq(peerURLs, ",") {
				if url == own && own != "" {
					return sim.Member(n)
				}
			}
		}
	}
	return hostAt(peerURLs)
}

// Founders returns the founding of a cluster of the first machines, each at its own peer URLs.
func (s *Sites) Founders(machines int, token string) Founding {
	f := Founders(machines)
	f.Token = token
	for i := range f.Members {
		f.Members[i].PeerURLs = s.Given(sim.Member(i + 1)).PeerURLs
	}
	return f
}

// clientURLBeside returns the client URL that usually goes with a peer URL: port 2379 for port 2380.
func clientURLBeside(peerURLs string) string {
	url, _, _ := strings.Cut(peerURLs, ",")
	colon := strings.LastIndexByte(url, ':')
	port, err := strconv.Atoi(url[colon+1:])
	if err != nil {
		return ""
	}
	return url[:colon+1] + strconv.Itoa(port-1)
}

// ParseURLs checks a comma-separated list of URLs and returns it in etcd's order, or else etcd's error.
func ParseURLs(list string) (urls, wrong string) {
	sorted, wrong := hosts.CheckURLs(strings.Split(list, ","))
	return strings.Join(sorted, ","), wrong
}

// ParseInitialCluster returns the members that --initial-cluster lists, in its order, or else etcd's error.
func ParseInitialCluster(text string) (sites []Site, wrong string) {
	members, wrong := parseCluster(text)
	if wrong != "" || len(members) == 0 {
		return nil, wrong
	}
	wrong = (Bootstrap{Name: members[0].name}).verify(members, members[0].urls)
	if wrong != "" {
		return nil, wrong
	}
	for _, m := range members {
		sites = append(sites, Site{Name: m.name, PeerURLs: strings.Join(m.urls, ",")})
	}
	position := func(s Site) int { return strings.Index(","+text, ","+s.Name+"=") }
	order.Stable(sites, func(a, b Site) int { return position(a) - position(b) })
	return sites, ""
}

// Config returns the flags that the member was last started with. They are not to be changed.
func (m *Member) Config() *Config { return m.self.cfg }

// Configure replaces the member's flags. While its process runs, only the sites may differ.
func (m *Member) Configure(cfg *Config) { m.self.cfg = cfg }

// Site returns the member's name and URLs.
func (m *Member) Site() Site { return m.self.cfg.Sites.Of(m.self.host) }
