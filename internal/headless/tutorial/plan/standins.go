package plan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// The shell refuses Docker, goreman and etcd's gateway. Tutorials use them only to get at etcd, so these rules do that
// another way.

func (p *Planner) replaceContainers(s *Step) {
	words := s.words()
	c, starts := findContainer(s.Syntax)
	verb := words.Index("stop", "kill", "rm", "start", "restart")
	controls := (isDocker(words) || isCompose(words)) && verb > 0 && verb <= 2
	switch {
	case s.Method != Shell:
	case starts:
		p.runContainer(s, c)
	case p.isReady() && isComposeUp(words):
		p.resumeServices(s, words)
	case controls && p.isReady():
		p.controlMembers(s, words.At(verb), strings.Fields(words[verb+1:].Join()))
	case controls:
		p.controlServers(s, words.At(verb), words[verb+1:])
	case (isDocker(words) || isKubectl(words)) && words.Has("exec", "run"):
		p.enterContainer(s, words)
	}
}

func (p *Planner) runContainer(s *Step, c container) {
	if len(s.Syntax.Main()) > 1 {
		s.remark(Guess, msg.New("Only the last command of this line was run"))
	}
	p.rewrite(s, c.command())
	s.Method = StartServer
	s.Shown = nil // Docker prints the container's ID.
	s.Service.Names = []string{c.name}
	s.remark(Guess, msg.New("Containers are not simulated, so etcd runs directly, with the container's flags and "+
		"variables"))
	if password := c.variable("ETCD_ROOT_PASSWORD"); c.bitnami && password != "" {
		s.Service.Commands = []string{"etcdctl user add root:" + password +
			" && etcdctl user grant-role root root && etcdctl auth enable"}
	}
	p.progress.containers = push(p.progress.containers, c.name)
	p.progress.isolated = !c.isReachable()
}

// enterContainer handles docker exec and kubectl exec where the shell would refuse them.
func (p *Planner) enterContainer(s *Step, words codeblock.Words) {
	if isAny(words[len(words)-1:], "sh", "bash") {
		if isDocker(words) || words.Mentions("etcd") {
			s.decline(Skip, msg.New("There is no separate shell in the container. The next commands run on its host"))
			p.progress.isolated = false
		}
		return
	}
	inner := codeblock.InContainer(words)
	isRefused := p.plan.Start.Config.Hosts == config.HostsEmpty || words.At(1) == "run"
	if !isDocker(words) || !isRefused || inner == nil {
		return
	}

	var variables []string
	for i, w := range words[:len(words)-len(inner)] {
		if previous := words.At(i - 1); previous == "-e" || previous == "--env" {
			variables = append(variables, asAssignment(s.Syntax.Source(w)))
		}
	}
	if words.At(1) == "exec" {
		p.checkContainer(s, words.Operands().At(1))
	}
	text := s.Syntax.Text
	p.rewrite(s, text[:words[0].Start]+strings.Join(append(variables, text[inner[0].Start:]), " "))
	s.remark(Guess, msg.New("Docker is not simulated, so this runs on the host"))
}

var containerName = lazy.Regexp(`^[a-z][\w.-]*$`)

// checkContainer reports a name that the page has given to none of its containers.
func (p *Planner) checkContainer(s *Step, name string) {
	started := p.progress.containers
	isPlain := func(other string) bool { return containerName().MatchString(other) }
	names := func(words codeblock.Words) bool { return isDocker(words) && words.Flag("--name") == name }
	// A container without a name, or with a variable for one, might be this one. So might an ID.
	isOpen := slices.ContainsFunc(started, func(other string) bool { return !isPlain(other) }) || len(started) == 0 ||
		!isPlain(name) || LongID().MatchString(name)
	if !isOpen && !p.plan.page.hasWritten(names) {
		s.remark(Correction, msg.New("The page has started the container %s, and not %s", strings.Join(started, ", "), name))
	}
}

// controlServers stops or starts the servers that the page has given names.
func (p *Planner) controlServers(s *Step, verb string, arguments codeblock.Words) {
	for _, w := range arguments {
		if slices.Contains(p.progress.containers, w.Text) {
			s.Service.Names = append(s.Service.Names, w.Text)
		}
	}
	if s.Service.Names != nil {
		s.Method, s.Service.Verb, s.Shown = ControlServers, verb, nil
	}
}

// controlMembers rewrites docker stop and docker start for a ready cluster, if each container has a member's name.
func (p *Planner) controlMembers(s *Step, verb string, containers []string) {
	format := map[string]string{"stop": "stop %[1]v", "kill": "crash %[1]v", "start": "restart %[1]v",
		"restart": "stop %[1]v; sleep 1; restart %[1]v"}[verb]
	var commands []string
	for _, name := range containers {
		i := slices.IndexFunc(p.plan.Start.members, func(m member) bool { return m.name == name })
		if i < 0 || format == "" {
			return
		}
		commands = append(commands, fmt.Sprintf(format, fmt.Sprintf("n%d", i+1)))
	}
	if commands == nil {
		return
	}

	p.rewrite(s, strings.Join(commands, "; "))
	s.Shown = nil
	s.remark(Guess, msg.New("Docker is not simulated, so this acts on the members directly"))
	var stopped []string
	for _, name := range p.progress.stopped {
		if !slices.Contains(containers, name) {
			stopped = append(stopped, name)
		}
	}
	if verb == "stop" || verb == "kill" {
		stopped = append(stopped, containers...)
	}
	p.progress.stopped = stopped
}

// resumeServices has docker compose up start the members that are down. If it names some, the others stay down.
func (p *Planner) resumeServices(s *Step, words codeblock.Words) {
	named := slices.DeleteFunc(slices.Clone(p.progress.stopped), func(name string) bool { return !words.Has(name) })
	if len(named) == 0 {
		named = p.progress.stopped
	}
	p.controlMembers(s, "start", named)
}

func startsProcfile(words codeblock.Words) bool {
	file := words.Flag("-f")
	return words.Is("goreman") && words.Has("start") && !words.Has("run") && (file == "" || file == "Procfile")
}

// replaceGoreman runs the three members of the Procfile in etcd's repository.
func (p *Planner) replaceGoreman(s *Step) {
	words := s.words()
	if !isAny(words, "goreman") || p.isReady() {
		return
	}
	if at := words.Index("run"); at >= 0 && at+2 < len(words) {
		p.controlServers(s, words.At(at+1), words[at+2:])
	}
	if !startsProcfile(words) || p.progress.hasMade("Procfile") || p.plan.page.hasProcfile() {
		return
	}

	const peers = "infra1=http://127.0.0.1:12380,infra2=http://127.0.0.1:22380,infra3=http://127.0.0.1:32380"
	s.Method, s.Shown = StartProcfile, nil
	s.remark(Guess, msg.New("goreman is not simulated, so these are the members of the Procfile in etcd's repository"))
	for i, port := range []int{2379, 22379, 32379} {
		command := fmt.Sprintf("etcd --name infra%[1]d --listen-client-urls http://127.0.0.1:%[2]d "+
			"--advertise-client-urls http://127.0.0.1:%[2]d --listen-peer-urls http://127.0.0.1:%[1]d2380 "+
			"--initial-advertise-peer-urls http://127.0.0.1:%[1]d2380 --initial-cluster-token etcd-cluster-1 "+
			"--initial-cluster %[3]s", i+1, port, peers)
		s.Service.Commands = append(s.Service.Commands, command)
		s.Service.Names = append(s.Service.Names, fmt.Sprintf("etcd%d", i+1))
	}
	p.progress.containers = push(p.progress.containers, s.Service.Names...)
}

// Process returns the step for one of the servers that StartProcfile runs.
func (s *Step) Process(i int) *Step {
	command := codeblock.Command{Syntax: codeblock.Parse(s.Service.Commands[i]), Line: s.Command.Line}
	return &Step{Command: command, Origin: s.Origin, Action: Run, Syntax: command.Syntax, Calls: command.Calls,
		Method: StartServer, Endless: true, Patience: requestPatience, Service: Service{Names: s.Service.Names[i : i+1]},
		Needs: []Need{{Kind: FreePort}}}
}

// clientRecord is a DNS record as dig prints it.
var clientRecord = lazy.Regexp(`_etcd-client\S*\._tcp\.(\S+)\.\s.*\bSRV\s+\d+\s+\d+\s+(\d+)\s+(\S+)\.`)

// clientRecords returns the endpoints that the page's DNS records give for a domain.
func (p *Planner) clientRecords(domain string) (endpoints []string) {
	for _, b := range p.plan.Blocks {
		for _, m := range clientRecord().FindAllStringSubmatch(b.Text, -1) {
			if m[1] == domain {
				endpoints = append(endpoints, m[3]+":"+m[2])
			}
		}
	}
	return endpoints
}

// gatewayFlags are those whose effect is simulated.
var gatewayFlags = []string{"--endpoints", "--listen-addr", "--discovery-srv"}

// replaceGateway uses the fact that a gateway only passes each connection on to an endpoint that accepts it. So there
// is no process for it, and a command that names its address gets a blank for such an endpoint.
func (p *Planner) replaceGateway(s *Step) {
	words := s.words()
	isOther := func(w codeblock.Word) bool {
		name, _, _ := strings.Cut(w.Text, "=")
		return !w.IsLiteral() || strings.HasPrefix(name, "-") && !slices.Contains(gatewayFlags, name)
	}
	if !words.Is("etcd", "gateway", "start") || slices.ContainsFunc(words, isOther) {
		return
	}

	const usualAddress = "127.0.0.1:23790"
	address := cmp.Or(words.Flag("--listen-addr"), usualAddress)
	g := &Gateway{Port: address[strings.LastIndex(address, ":")+1:]}
	g.Endpoints = strings.Split(cmp.Or(words.Flag("--endpoints"), "127.0.0.1:2379"), ",")
	if domain := words.Flag("--discovery-srv"); domain != "" {
		g.Endpoints = p.clientRecords(domain)
	}
	if g.Endpoints == nil || g.Port == "2379" {
		return
	}

	s.Method, s.Service.Gateway, s.Shown = StartGateway, g, nil // What the page shows is a log.
	s.remark(Guess, msg.New("The gateway has no process here. Commands for %s go straight to one of these: %s", address,
		strings.Join(g.Endpoints, ", ")))
	p.progress.gateways = push(p.progress.gateways, g)
}
