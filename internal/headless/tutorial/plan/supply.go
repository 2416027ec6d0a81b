package plan

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// A ready cluster refuses addresses and certificates that it does not have. So that a page's commands run anyway, its
// Start is given those that they use. Nothing shows that they are right, so each is a guess.

var choosesURLs = lazy.Regexp(`(?:advertise-\w+-urls|initial-cluster)=`)

// supplyConnections completes the Start of a ready cluster, once the steps have been planned.
func (plan *Plan) supplyConnections(p Page) {
	if plan.Start.Config.Hosts != "" {
		return
	}
	connections := plan.connections()
	if !choosesURLs().MatchString(p.Config) { // Otherwise the page is checked against its author's.
		plan.Start.supplyAddresses(connections, p.Config)
	}
	if !strings.Contains(p.Setup, "issue-cert") && !plan.page.has(calling("issue-cert")) {
		plan.supplyCertificates(connections)
	}
}

// listener is a member, with what the page's connections need of it.
type listener struct {
	name       string
	urls       []endpoint // its own, or nil
	adopted    bool       // one of them has been added
	tls, plain bool       // the schemes that it has to take
}

func (l *listener) listensAt(e endpoint) bool { return slices.ContainsFunc(l.urls, e.sameAddress) }

func listenersOf(cfg config.Config) (list []*listener) {
	sites := cfg.Sites()
	for n := 1; n <= cfg.Members; n++ {
		h := sim.Member(n)
		l := &listener{name: sites.Of(h).Name}
		if given := sites.Given(h); given.PeerURLs+given.ClientURLs != "" {
			for url := range strings.SplitSeq(sites.Of(h).ClientURLs, ",") {
				l.urls = append(l.urls, parseEndpoint(url, false))
			}
		}
		list = append(list, l)
	}
	return list
}

func (start *Start) supplyAddresses(connections []connection, authors string) {
	members := listenersOf(start.Config)
	var guesses []msg.Text
	guess := func(text msg.Text) {
		if !slices.ContainsFunc(guesses, func(old msg.Text) bool { return old.String() == text.String() }) {
			guesses = append(guesses, text)
		}
	}

	var plain []endpoint
	for _, c := range connections {
		for _, e := range c.endpoints {
			if !e.tls && !slices.ContainsFunc(plain, e.sameAddress) && len(plain) < maxAddresses {
				plain = append(plain, e)
			}
		}
	}
	for _, c := range connections {
		for _, e := range c.endpoints {
			reached, isGuess := reach(members, e, c.endpoints)
			if isGuess && !strings.Contains(authors, "name="+e.host) {
				guess(msg.New("%s was taken for an address of %s.", e.String(), reached[0].name))
			}
			// Without certificates, https at a port that the page otherwise uses with http is a slip.
			isSlip := !c.hasFiles && slices.ContainsFunc(plain, e.sameAddress)
			if e.port == metricsPort || e.port == peerPort || e.tls && isSlip {
				continue
			}
			for _, l := range reached {
				l.tls = l.tls || e.tls
				l.plain = l.plain || e.saysHTTP && isGuess
			}
			if e.tls && reached != nil {
				guess(msg.New("The page connects with TLS, so the cluster was taken to serve https."))
			}
		}
	}

	var settings []string
	for i, l := range members {
		if urls := l.clientURLs(); urls != nil {
			settings = append(settings, fmt.Sprintf("n%d.advertise-client-urls=%s", i+1, strings.Join(urls, ",")))
		}
	}
	merged := merge(strings.Fields(start.Settings), settings)
	if cfg, err := configure(merged); err == nil { // Otherwise the run refuses the addresses, and says so.
		start.Settings, start.Config = merged, cfg
		start.Notes = append(start.Notes, guesses...)
		start.GuessesAddresses = guesses != nil
	}
}

// reach returns the members that an endpoint may lead to, and reports whether it is an address that only the page has.
// An unknown one is given to a member that has none yet.
func reach(members []*listener, e endpoint, list []endpoint) (reached []*listener, isGuess bool) {
	if e.port == metricsPort || e.port == peerPort {
		e.port = clientPort
	}
	// Several members on one host differ by port.
	sharesHost := slices.ContainsFunc(list, func(b endpoint) bool { return b.host == e.host && b.port != e.port })
	isDefault := isOwnMachine(e.host) && e.port == clientPort
	if e.host == "" || isDefault && (!sharesHost || len(list) == 1) {
		return members, false
	}

	for i, l := range members {
		switch {
		case e.host == fmt.Sprintf("n%d", i+1):
			return members[i : i+1], false
		case l.listensAt(e), e.host == l.name && e.port == clientPort:
			return members[i : i+1], !isDefault
		}
	}
	if l := adopter(members, e, list, sharesHost); l != nil {
		l.urls = append(l.urls, e)
		l.adopted = true
		return []*listener{l}, !isDefault
	}
	if isDefault {
		return members, false
	}
	return nil, false
}

// adopter chooses the member for an unknown address, or returns nil. In a list, addresses go to the members in order. A
// single one goes by its last digit, as cp-3, 10.0.0.13 and port 32379 suggest n3.
func adopter(members []*listener, e endpoint, list []endpoint, sharesHost bool) *listener {
	const legacyPort = "4001"
	sharesPort := slices.ContainsFunc(list, func(b endpoint) bool { return b.port == e.port && b.host != e.host })
	if !strings.Contains(e.port, "379") && e.port != legacyPort && !sharesHost && !sharesPort {
		return nil
	}
	for _, l := range members {
		hasHost := l.name == e.host || slices.ContainsFunc(l.urls, func(own endpoint) bool { return own.host == e.host })
		if hasHost && !sharesHost && !isOwnMachine(e.host) {
			return nil // The port is wrong.
		}
		if strings.HasPrefix(e.host, l.name+".") && len(l.urls) < maxAddresses {
			return l
		}
	}

	candidates := members
	numbered := shortName(e.host)
	if prefix, found := strings.CutSuffix(e.port, clientPort); found && prefix != "" {
		numbered = prefix
	}
	if n := int(numbered[len(numbered)-1] - '0'); len(list) == 1 && n >= 1 && n <= len(members) {
		candidates = append([]*listener{members[n-1]}, members...)
	}
	for _, l := range candidates {
		if l.urls == nil {
			return l
		}
	}
	return nil
}

// clientURLs returns what a member has to advertise, or nil if it does already.
func (l *listener) clientURLs() (urls []string) {
	hasTLS := slices.ContainsFunc(l.urls, func(e endpoint) bool { return e.tls })
	hasPlain := l.urls == nil || slices.ContainsFunc(l.urls, func(e endpoint) bool { return !e.tls })
	if !l.adopted && (hasTLS || !l.tls) && (hasPlain || !l.plain) {
		return nil
	}

	addresses := l.urls
	if addresses == nil {
		addresses = []endpoint{{host: l.name, port: clientPort}}
	}
	for _, e := range addresses {
		if l.plain || !l.tls {
			urls = append(urls, "http://"+e.String())
		}
		if l.tls {
			urls = append(urls, "https://"+e.String())
		}
	}
	return urls
}

// supplyCertificates issues the files that the page's clients name. A ready cluster has kubeadm's anyway.
func (plan *Plan) supplyCertificates(connections []connection) {
	const (
		directory = "/tmp/tutorial/"
		maxFiles  = 50
	)
	var files, commands []string
	isMissing := func(file string) bool { return file != "" && !meansKubeadms(file) && !slices.Contains(files, file) }
	issue := func(certificate, key string) {
		commands = append(commands, "issue-cert "+certificate+" --key "+key+" --ca "+directory+"ca.crt")
	}
	for _, c := range connections {
		if len(files) >= maxFiles {
			break
		}
		if isMissing(c.cert) && isMissing(c.key) {
			issue(c.cert, c.key)
			files = slices.Compact(append(files, c.cert, c.key))
		}
		if isMissing(c.ca) {
			issue(c.ca, directory+"unused.key") // It is only read, so any certificate will do.
			files = append(files, c.ca)
		}
	}

	p := &Planner{plan: plan, block: -1}
	var steps []*Step
	for _, text := range commands {
		steps = append(steps, p.step(codeblock.Command{Syntax: codeblock.Parse(text)}, Setup))
	}
	plan.Setup = append(steps, plan.Setup...)
	plan.Start.Setup = append(commands, plan.Start.Setup...)
	for _, file := range files {
		plan.Start.Notes = append(plan.Start.Notes, msg.New("The page assumes that %s exists, so it was issued.", file))
	}
}
