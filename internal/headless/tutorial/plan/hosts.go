package plan

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// The addresses and names of the author's own machines. A ready cluster is given them, unless the page has listed
// its members. Elsewhere, this run's take the place of the page's.

var (
	etcdAddress = lazy.Regexp(`(?:^|[\s/=,"'])((?:[A-Za-z]|\d+[A-Za-z_.-])[\w.-]*):23(?:79|80)\b`)
	ipAddress   = lazy.Regexp(`\b(\d{1,3}(?:\.\d{1,3}){3})\b`)
	machineName = lazy.Regexp(`^n[1-9]$`)
	plainHost   = lazy.Regexp(`^[A-Za-z0-9][\w.-]*$`)
)

func isLoopback(host string) bool { return host == "localhost" || strings.HasPrefix(host, "127.") }

func isLocal(host string) bool { return isLoopback(host) || host == "0.0.0.0" }

func hostOf(url string) string {
	_, rest, _ := strings.Cut(url, "://")
	host, _, _ := strings.Cut(rest, ":")
	return host
}

// remoteHosts returns the hosts that ssh or scp is to connect to.
func remoteHosts(words codeblock.Words) (hosts []string) {
	operands := words.Operands()
	switch words.Program() {
	case "ssh":
		operands = operands[:min(1, len(operands))]
	case "scp":
		operands = slices.DeleteFunc(operands, func(w codeblock.Word) bool { return !strings.Contains(w.Text, ":") })
	default:
		return nil
	}
	for _, w := range operands {
		host, _, _ := strings.Cut(w.Text[strings.Index(w.Text, "@")+1:], ":")
		if plainHost().MatchString(host) {
			hosts = append(hosts, host)
		}
	}
	return hosts
}

func (p *Planner) pairHosts(s *Step) {
	if p.plan.Start.Config.Hosts != config.HostsEmpty { // There, ssh makes a machine for any name.
		for _, host := range remoteHosts(s.words()) {
			p.pair(s, host, func(m member) string { return m.name })
		}
	}
	if p.isReady() {
		p.pairContainers(s)
	} else {
		for _, entry := range p.plan.page.loopbacks {
			p.replace(s, "//"+entry.name+":", "//"+entry.address+":")
		}
	}

	text := s.Syntax.Text
	hasPeerURL := strings.Contains(text, ":2380")
	namesNewMember := hasPeerURL && !s.words().Has("restore")
	if !p.plan.Start.hasAddresses || s.Syntax.HasDocument() || namesNewMember {
		return
	}
	found := etcdAddress().FindAllStringSubmatch(text, -1)
	if isAny(s.words(), "", "export") {
		found = append(ipAddress().FindAllStringSubmatch(text, -1), found...)
	}
	for _, host := range captures(found) {
		p.pair(s, host, func(m member) string {
			if client := hostOf(m.clientURL); client != "" && !isLocal(client) && !hasPeerURL {
				return client
			}
			return hostOf(m.peerURL)
		})
	}
}

// pair gives one of the author's hosts to a member. They are paired in order of appearance, addresses and names
// separately, because a page rarely says which name has which address. Two hosts never become the same member.
func (p *Planner) pair(s *Step, host string, value func(member) string) {
	g, members := &p.progress, p.plan.Start.members
	isOwn := func(m member) bool {
		return slices.Contains([]string{m.name, hostOf(m.peerURL), hostOf(m.clientURL)}, host)
	}
	isKnown := slices.ContainsFunc(members, isOwn) || slices.Contains(g.knownHosts, host)
	if isKnown || isLocal(host) || machineName().MatchString(host) || inCapitals().MatchString(host) {
		return
	}
	if i := slices.IndexFunc(members, func(m member) bool { return strings.HasPrefix(host, m.name+".") }); i >= 0 {
		p.replaceHost(s, host, value(members[i]))
		return
	}

	seen := &g.names
	if ipAddress().MatchString(host) {
		seen = &g.addresses
		// A page that reaches its members at their own addresses would not call them anything else.
		if slices.ContainsFunc(members, p.plan.page.addresses) {
			return
		}
	}
	if !slices.Contains(*seen, host) {
		*seen = push(*seen, host)
	}
	if i := slices.Index(*seen, host); i < len(members) {
		p.replaceHost(s, host, value(members[i]))
	} else {
		s.GuessesHost = true
		s.decline(NotSimulated, msg.New("The page has more hosts than this cluster has members, so there is none for %s",
			host))
	}
}

func (p *Planner) replaceHost(s *Step, written, value string) {
	before := len(s.Replacements)
	p.replace(s, written, value)
	s.GuessesHost = s.GuessesHost || len(s.Replacements) > before
}

// pairContainers gives each container the member that has its name, or its host name, or else its last digit.
func (p *Planner) pairContainers(s *Step) {
	members := p.plan.Start.members
	for _, name := range numberedContainers(s.words()) {
		for _, matches := range []func(member) bool{
			func(m member) bool { return m.name == name },
			func(m member) bool { return hostOf(m.peerURL) == name },
			func(m member) bool { return strings.HasSuffix(m.name, name[len(name)-1:]) },
		} {
			if i := slices.IndexFunc(members, matches); i >= 0 {
				p.replace(s, name, members[i].name)
				break
			}
		}
	}
}

var numberedName = lazy.Regexp(`^[\w-]*etcd[\w-]*\d$`)

// numberedContainers returns the containers that a call of Docker works with, if they are named like etcd1.
func numberedContainers(words codeblock.Words) (names []string) {
	verb := words.Index("exec", "stop", "start", "kill", "restart")
	if !isDocker(words) && !isCompose(words) || verb < 0 {
		return nil
	}
	for _, w := range words[verb+1 : len(words)-len(codeblock.InContainer(words[verb:]))] {
		if numberedName().MatchString(w.Text) {
			names = append(names, w.Text)
		}
	}
	return names
}
