package plan

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
)

// A page that lists no members may still use one host in two ways, such as with ssh and as an endpoint. Both have to
// mean the same member, so a ready cluster is given the page's hosts.

// machines returns a member for each of the page's hosts, or nil if nothing depends on which is which.
func (s *survey) machines() (list []member) {
	const fewest, most = 3, 7
	var endpoints, visited, looped []string
	for _, host := range captures(etcdAddress().FindAllStringSubmatch(s.typed, -1)) {
		if !isLocal(host) && !s.addsFirst(host) {
			endpoints = append(endpoints, host)
		}
	}
	isEndpoint := func(host string) bool { return slices.ContainsFunc(endpoints, sameHostAs(host)) }
	for _, c := range s.commands {
		remote := remoteHosts(c.First().Words)
		isAboutEtcd := strings.Contains(c.Text, " etcd")
		if c.First().Is("ssh") && (isAboutEtcd || slices.ContainsFunc(remote, isEndpoint)) {
			visited = append(visited, remote...)
		}
		if isAboutEtcd {
			looped = append(looped, loopedHosts(c.Syntax)...)
		}
	}

	hosts := distinctHosts(slices.Concat(looped, endpoints, visited), s.addsFirst)
	isListed := func(host string) bool { return slices.ContainsFunc(hosts, sameHostAs(host)) }
	usesBoth := endpoints != nil && slices.ContainsFunc(visited, isListed)
	if looped == nil && !usesBoth && !slices.ContainsFunc(s.commands, searchesMembers) {
		return nil
	}
	if len(hosts) == 0 || len(hosts) > most || slices.ContainsFunc(hosts, machineName().MatchString) {
		return nil
	}

	for i := range max(len(hosts), fewest) {
		name := fmt.Sprintf("n%d", i+1)
		host := name
		if at := i - max(fewest-len(hosts), 0); at >= 0 {
			host = hosts[at]
		}
		if !ipAddress().MatchString(host) {
			name = shortName(host)
		}
		list = append(list, member{name: name, peerURL: "http://" + host + ":2380"})
	}
	return list
}

// loopedHosts returns the values of a for loop that logs in to each of them.
func loopedHosts(command *codeblock.Syntax) (hosts []string) {
	for _, loop := range command.Loops {
		logsIn := func(words codeblock.Words) bool {
			host := strings.NewReplacer("{", "", "}", "").Replace(words.Operands().At(0))
			return words.Is("ssh") && strings.HasSuffix(host, "$"+loop.Variable)
		}
		for _, w := range loop.Values {
			if plainHost().MatchString(w.Text) && anyCall(command.Calls, logsIn) {
				hosts = append(hosts, w.Text)
			}
		}
	}
	return hosts
}

// searchesMembers reports whether a command looks for an address in the member list.
func searchesMembers(c surveyed) bool {
	searches := func(words codeblock.Words) bool {
		return isAny(words, "grep", "awk") && ipAddress().MatchString(words.Join())
	}
	return anyCall(c.runs, calling("etcdctl", "member", "list")) && anyCall(c.runs, searches)
}

// addsFirst reports whether the page first mentions a host when it adds it as a member.
func (s *survey) addsFirst(host string) bool {
	for _, c := range s.commands {
		if ContainsWord(c.Text, host) {
			return anyCall(c.runs, calling("etcdctl", "member", "add"))
		}
	}
	return false
}

func shortName(host string) string {
	if ipAddress().MatchString(host) {
		return host
	}
	name, _, _ := strings.Cut(host, ".")
	return name
}

func sameHostAs(host string) func(string) bool {
	return func(other string) bool { return shortName(other) == shortName(host) }
}

// distinctHosts sorts the hosts that are written like the first, as addresses or as names. The others are probably the
// same machines again.
func distinctHosts(all []string, leaveOut func(string) bool) (hosts []string) {
	for _, host := range all {
		isAlike := ipAddress().MatchString(host) == ipAddress().MatchString(all[0])
		if isAlike && !isLocal(host) && !leaveOut(host) && !slices.ContainsFunc(hosts, sameHostAs(host)) {
			hosts = append(hosts, host)
		}
	}
	slices.Sort(hosts)
	return hosts
}
