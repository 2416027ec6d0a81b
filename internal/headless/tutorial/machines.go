package tutorial

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// A page that lists no members may still use one host in two ways, such as with ssh and as an endpoint. Both have to
// mean the same member, so a ready cluster is given the page's hosts.

var (
	hostLoop       = lazy.Regexp(`(?s)\bfor (\w+) in ([\w. -]+)[;\n].*?\bssh +(?:[\w.-]+@)?"?\$\{?(\w+)\}?"? .*etcd`)
	searchesRoster = lazy.Regexp(`member list[^\n]*\| *(?:grep|awk)[^\n]*\d\.\d`)
)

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
		words := firstWords(c.Text).Bare()
		remote := remoteHosts(words)
		if words.Program() == "ssh" && (strings.Contains(c.Text, " etcd") || slices.ContainsFunc(remote, isEndpoint)) {
			visited = append(visited, remote...)
		}
		if m := hostLoop().FindStringSubmatch(c.Text); m != nil && m[1] == m[3] {
			looped = append(looped, strings.Fields(m[2])...)
		}
	}

	hosts := distinctHosts(slices.Concat(looped, endpoints, visited), s.addsFirst)
	isListed := func(host string) bool { return slices.ContainsFunc(hosts, sameHostAs(host)) }
	usesBoth := endpoints != nil && slices.ContainsFunc(visited, isListed)
	if looped == nil && !usesBoth && !searchesRoster().MatchString(s.typed) {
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

// addsFirst reports whether the page first mentions a host when it adds it as a member.
func (s *survey) addsFirst(host string) bool {
	for _, c := range s.commands {
		if replaceWord(c.Text, host, "") != c.Text {
			return strings.Contains(c.Text, "member add")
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

var guessedHost = lazy.Regexp(`^Using (n\d) for [\w.-]+$`)

// doubtMergedHosts warns if ssh has taken several hosts for the same machine.
func (s *Session) doubtMergedHosts(r *Result) {
	var machines []string
	for _, note := range r.Notes {
		m := guessedHost().FindStringSubmatch(note.String())
		if m == nil {
			continue
		}
		if slices.Contains(machines, m[1]) {
			r.end(NotSimulated, msg.New("Several hosts were taken for the same machine. Call them n1, n2 and n3"))
			return
		}
		machines = append(machines, m[1])
	}
}
