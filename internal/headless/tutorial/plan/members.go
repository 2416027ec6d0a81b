package plan

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
)

// The members that a page lists.

type member struct{ name, peerURL, clientURL string }

var (
	clusterList = lazy.Regexp(`(?:[\w.-]+=https?://[\w.-]+:\d+,?)+`)
	peerEntry   = lazy.Regexp(`([\w.-]+)=(https?://[\w.-]+:\d+)`)
	listedAfter = lazy.Regexp(`(?i)(?:cluster|peers)["']?[=: ]+["']?(\S+)`)
	// A row of etcdctl member list, in its simple format or as a table.
	memberRow = lazy.Regexp(`started *[,|] *([\w.-]+) *[,|] *(https?://[\w.-]+:\d+) *[,|] *(https?://[\w.-]+:\d+)`)
)

// clusters returns the members in each --initial-cluster of the page, wherever it is written, without those that the
// page adds later.
func (s *survey) clusters() (all [][]member) {
	additions := s.calls(calling("etcdctl", "member", "add"))
	for _, m := range listedAfter().FindAllStringSubmatch(s.shown, -1) {
		var list []member
		for _, entry := range peerEntry().FindAllStringSubmatch(clusterList().FindString(m[1]), -1) {
			if !anyCall(additions, func(call codeblock.Words) bool { return call.Has(entry[1]) }) {
				list = append(list, member{name: entry[1], peerURL: entry[2]})
			}
		}
		if list != nil {
			all = append(all, list)
		}
	}
	return all
}

// founders returns the members of the page's first cluster.
func (s *survey) founders() []member {
	if all := s.clusters(); all != nil {
		return all[0]
	}
	return nil
}

func (s *survey) largestCluster() (size int) {
	for _, list := range s.clusters() {
		size = max(size, len(list))
	}
	return size
}

// listedMembers returns those of the first member list in a text.
func listedMembers(text string) (list []member) {
	for line := range strings.Lines(text) {
		row := memberRow().FindStringSubmatch(line)
		if row == nil && list == nil {
			continue
		}
		if row == nil || slices.ContainsFunc(list, func(m member) bool { return m.name == row[1] }) {
			break
		}
		list = append(list, member{row[1], row[2], row[3]})
	}
	return list
}

// members returns those of the first member list that the page shows, or else its founders.
func (s *survey) members() []member {
	list := listedMembers(s.shown)
	s.otherCluster = s.listOfOtherCluster(list)
	if list == nil || s.otherCluster != nil {
		return s.founders()
	}
	// etcd lists members by ID, but the simulator reserves the name n2 for its second member.
	if !slices.ContainsFunc(list, func(m member) bool { return !simulatorName().MatchString(m.name) }) {
		slices.SortFunc(list, func(a, b member) int { return strings.Compare(a.name, b.name) })
	}
	return list
}

var simulatorName = lazy.Regexp(`^n\d$`)

// listOfOtherCluster returns the command that shows a list, if an earlier one has more endpoints than that has members,
// and none of them.
func (s *survey) listOfOtherCluster(list []member) *codeblock.Syntax {
	isListed := func(host string) bool {
		return isLocal(host) || slices.ContainsFunc(list, func(m member) bool { return hostOf(m.clientURL) == host })
	}
	hasMore := false
	for _, c := range s.commands {
		if hasMore && list != nil && slices.Equal(listedMembers(strings.Join(c.Output, "\n")), list) {
			return c.Syntax
		}
		hosts := captures(etcdAddress().FindAllStringSubmatch(c.typed, -1))
		hasMore = hasMore || anyCall(c.runs, needsCluster) && len(hosts) > len(list) && !slices.ContainsFunc(hosts, isListed)
	}
	return nil
}

// addresses reports whether the page's requests name a member by its own IP address.
func (s *survey) addresses(m member) bool {
	for _, url := range []string{m.clientURL, m.peerURL} {
		host := hostOf(url)
		names := func(c surveyed) bool { return anyCall(c.runs, isRequest) && ContainsWord(c.typed, host+":2379") }
		if ipAddress().MatchString(host) && !isLocal(host) && slices.ContainsFunc(s.commands, names) {
			return true
		}
	}
	return false
}

// containers returns the names of the numbered containers that the page works with, in order.
func (s *survey) containers() (names []string) {
	for _, c := range s.commands {
		for _, call := range c.Calls {
			names = append(names, numberedContainers(call.Words)...)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}
