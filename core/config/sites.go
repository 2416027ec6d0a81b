package config

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// The flags that give members their names and URLs.

const initialCluster = "initial-cluster"

func isSiteFlag(key string) bool {
	return key == "name" || key == "initial-advertise-peer-urls" || key == "advertise-client-urls"
}

func checkSiteFlag(key string, p Pair) error {
	wrong := ""
	switch key {
	case "name":
		if !script.IsMemberName(p.Value) {
			return p.wants("a name made of letters, digits, dots, dashes and underscores, and not that of a client")
		}
	case initialCluster:
		var sites []etcd.Site
		sites, wrong = etcd.ParseInitialCluster(p.Value)
		for _, s := range sites {
			if err := checkSiteFlag("name", Pair{"name", s.Name}); err != nil {
				return err
			}
		}
		if wrong == "" && (len(sites) == 0 || len(sites) > sim.MaxMembers) {
			return invalid(p.Key, msg.New("a list of 1 to %d members", sim.MaxMembers), p.Value)
		}
	default:
		_, wrong = etcd.ParseURLs(p.Value)
	}
	if wrong != "" {
		return etcdError("--%s: %s", key, wrong)
	}
	return nil
}

// SiteOf returns the name and URLs among a member's flags.
func SiteOf(flags script.EtcdFlags) etcd.Site {
	peers, _ := etcd.ParseURLs(flags.Get("initial-advertise-peer-urls"))
	clients, _ := etcd.ParseURLs(flags.Get("advertise-client-urls"))
	return etcd.Site{Name: flags.Get("name"), PeerURLs: peers, ClientURLs: clients}
}

// Sites returns the names and URLs that the members start with, or nil if all have the defaults.
func (c Config) Sites() (sites *etcd.Sites) {
	if c.Flags == "" {
		return nil
	}
	listed, _ := etcd.ParseInitialCluster(c.Flags.Get(initialCluster))
	for n := 1; n <= sim.MaxMembers; n++ {
		if n <= len(listed) {
			sites = sites.With(sim.Member(n), listed[n-1])
		}
		sites = sites.With(sim.Member(n), SiteOf(c.FlagsOf(sim.Member(n), "")))
	}
	return sites
}

func (c Config) checkSites() error {
	if listed, _ := etcd.ParseInitialCluster(c.Flags.Get(initialCluster)); len(listed) > c.Members {
		return msg.Wrap(ErrInvalid, msg.New("initial-cluster lists %d members, but members is %d", len(listed), c.Members))
	}
	return CheckSites(c.Sites())
}

// CheckSites returns an error if a name or a peer URL would stand for two machines.
func CheckSites(sites *etcd.Sites) error {
	for n := 1; n <= sim.MaxMembers; n++ {
		h := sim.Member(n)
		site := sites.Without(h)
		own := sites.Given(h)
		if other := site.Named(own.Name); other != 0 && other != h {
			return msg.Wrap(ErrInvalid, msg.New("%v cannot be named %s, because that is the name of %v", h, own.Name, other))
		}
		for url := range strings.SplitSeq(own.PeerURLs, ",") {
			if other := site.Listening(url); other != 0 && other != h {
				return msg.Wrap(ErrInvalid, msg.New("%v cannot use %s, because %v listens there", h, url, other))
			}
		}
	}
	return nil
}
