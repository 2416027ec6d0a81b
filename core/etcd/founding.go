package etcd

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/hosts"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/base/order"
)

// Founding is what the members of a new cluster know of each other, from --initial-cluster and --initial-cluster-token.
type Founding struct {
	Token   string // "": etcd's default
	Members []Founder
	Named   bool // the members know each other's names from the start, and not only once each has published its own
	Grown   bool // the others count as having joined the first member, whose ID alone decides the cluster's
}

// Founder is one of its members.
type Founder struct {
	Machine  int
	PeerURLs string // in order, with commas between; "": where the machine listens
	Name     string // "": the name that the machine has
}

// Founders returns the founding of a cluster of so many machines, each at its own address.
func Founders(machines int) (f Founding) {
	for i := range machines {
		f.Members = append(f.Members, Founder{Machine: i + 1})
	}
	return f
}

// Bootstrap is the flags of etcd and etcdutl that describe a member of a new cluster.
type Bootstrap struct {
	Name, InitialCluster, AdvertisePeerURLs string
}

// etcdutl's defaults (etcdutl/snapshot_command.go).
const (
	defaultName     = "default"
	defaultPeerURL  = "http://localhost:2380"
	defaultFounders = defaultName + "=" + defaultPeerURL
)

// named is a member of --initial-cluster with its addresses.
type named struct {
	name string
	urls []string
}

// Founding is FoundingAt for a cluster whose members are named n1 to n9.
func (b Bootstrap) Founding(token string) (f Founding, wrong string) {
	return b.FoundingAt(token, func(members []Site) ([]sim.Host, string) {
		var machines []sim.Host
		for _, m := range members {
			h := (*Sites)(nil).Named(m.Name)
			if h == 0 {
				return nil, "there is no machine " + m.Name + ": this run's are called n1 to n9"
			}
			machines = append(machines, h)
		}
		return machines, ""
	})
}

// FoundingAt returns what the flags say, and etcd's error if they are no good (etcdutl/snapshot, v3_snapshot.go,
// Restore; config/config.go, VerifyBootstrap). place chooses a machine for each member, or says why it cannot.
func (b Bootstrap) FoundingAt(token string, place func([]Site) ([]sim.Host, string)) (f Founding, wrong string) {
	if b.Name == "" {
		b.Name = defaultName
	}
	if b.AdvertisePeerURLs == "" {
		b.AdvertisePeerURLs = defaultPeerURL
	}
	if b.InitialCluster == "" {
		b.InitialCluster = defaultFounders
	}
	advertised, wrong := hosts.CheckURLs(strings.Split(b.AdvertisePeerURLs, ","))
	if wrong != "" {
		return f, wrong
	}
	members, wrong := parseCluster(b.InitialCluster)
	if wrong != "" {
		return f, wrong
	}
	if wrong = b.verify(members, advertised); wrong != "" {
		return f, wrong
	}
	f.Token = token
	var sites []Site
	for _, x := range members {
		sites = append(sites, Site{Name: x.name, PeerURLs: strings.Join(x.urls, ",")})
	}
	machines, wrong := place(sites)
	for i, h := range machines {
		x := Founder{Machine: h.Number(), PeerURLs: sites[i].PeerURLs}
		if name := sites[i].Name; name != h.String() && x.PeerURLs != defaultPeerURL {
			x.Name = name
		}
		f.Members = append(f.Members, x)
	}
	return f, wrong
}

// parseCluster reads "n1=http://n1:2380,n2=http://n2:2380" (pkg/types/urlsmap.go, NewURLsMap). The members come in the
// order of their names.
func parseCluster(text string) (members []named, wrong string) {
	for part := range strings.SplitSeq(text, ",") {
		if part == "" {
			continue
		}
		name, url, _ := strings.Cut(part, "=")
		at := slices.IndexFunc(members, func(m named) bool { return m.name == name })
		if at < 0 {
			at, members = len(members), append(members, named{name: name})
		}
		members[at].urls = append(members[at].urls, url)
	}
	for i := range members {
		if members[i].urls, wrong = hosts.CheckURLs(members[i].urls); wrong != "" {
			return nil, wrong
		}
	}
	order.Stable(members, func(a, b named) int { return strings.Compare(a.name, b.name) })
	return members, ""
}

// verify checks that the member is one of the cluster, with the addresses that it advertises, and that no two share
// one.
func (b Bootstrap) verify(members []named, advertised []string) string {
	at := slices.IndexFunc(members, func(m named) bool { return m.name == b.Name })
	if at < 0 {
		return `couldn't find local name "` + b.Name + `" in the initial cluster configuration`
	}
	if wrong := b.advertises(members[at].urls, advertised); wrong != "" {
		return wrong
	}
	var all, used []string
	for _, m := range members {
		for _, url := range m.urls {
			all, used = append(all, m.name+"="+url), append(used, url)
		}
	}
	slices.Sort(all)
	slices.Sort(used)
	if len(slices.Compact(slices.Clone(used))) != len(used) {
		return "initial cluster " + strings.Join(all, ",") + " has duplicate url"
	}
	return ""
}

// advertises compares the addresses of both flags (config/config.go, advertiseMatchesCluster; netutil.go,
// URLStringsEqual).
func (b Bootstrap) advertises(own, advertised []string) string {
	if slices.Equal(own, advertised) {
		return ""
	}
	why := difference(advertised, own)
	list := strings.Join(advertised, ",")
	if missing := missingFrom(advertised, own); len(missing) > 0 {
		return "--initial-cluster has " + pairs(b.Name, missing) + " but missing from --initial-advertise-peer-urls=" + list +
			" (" + why + ")"
	}
	if missing := missingFrom(own, advertised); len(missing) > 0 {
		return "--initial-advertise-peer-urls has " + strings.Join(missing, ",") + " but missing from --initial-cluster=" +
			pairs(b.Name, advertised)
	}
	return "failed to resolve " + list + " to match --initial-cluster=" + pairs(b.Name, advertised) + " (" + why + ")"
}

// difference says how two lists of URLs differ.
func difference(a, b []string) string {
	for i := range a {
		if len(a) == len(b) && a[i] != b[i] {
			return "resolved urls: " + strconv.Quote(a[i]) + " != " + strconv.Quote(b[i])
		}
	}
	return "len(" + quotedList(a) + ") != len(" + quotedList(b) + ")"
}

// quotedList writes a list as Go's %q does.
func quotedList(list []string) string {
	quoted := make([]string, len(list))
	for i, x := range list {
		quoted[i] = strconv.Quote(x)
	}
	return "[" + strings.Join(quoted, " ") + "]"
}

// missingFrom returns what of a list is not in the first.
func missingFrom(list, of []string) (missing []string) {
	for _, x := range of {
		if !slices.Contains(list, x) && !slices.Contains(missing, x) {
			missing = append(missing, x)
		}
	}
	return missing
}

func pairs(name string, urls []string) string {
	list := make([]string, len(urls))
	for i, url := range urls {
		list[i] = name + "=" + url
	}
	return strings.Join(list, ",")
}
