package tutorial

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// The shell refuses Docker and goreman. Tutorials use them only to get etcd running, so a session does that another
// way, and says what it has done.

// server is an etcd that Docker or goreman has a name for.
type server struct {
	command string
	result  *Result
}

// standIn carries out a command that the shell lacks, and reports whether it did. It may also just rewrite the command.
func (s *Session) standIn(r *Result) bool {
	words := firstWords(r.Text).Bare()
	c, runsContainer := readContainer(r.Text, words)
	isCompose := isCompose(words)
	verb := words.Index("stop", "kill", "rm", "start", "restart")
	switch {
	case !s.hasHosts() && isCompose && words.Has("up") && s.resumeServices(r, words):
		return false
	case !s.hasHosts() && runsContainer:
		s.skipServer(r)
	case !s.hasHosts() && isCompose && words.Has("up"):
		r.end(Skipped, alreadyRunning())
	case !s.hasHosts() && startsService(words) && words.Has("--now") && s.allMembersUp():
		r.end(Skipped, alreadyRunning())
	case !s.hasHosts() && startsService(words) && s.allMembersUp():
		r.note(msg.New("This cluster was started in advance, so it does not read unit files or configuration files"))
		return false
	case !s.hasHosts() && words.Program() == "systemctl" && words.Has("disable") && words.Has("--now") &&
		words.Has("etcd", "etcd.service"):
		r.Text = "systemctl stop etcd"
		return false
	case !s.hasHosts() && words.Program() == "systemctl" && words.Has("status") && words.Has("etcd", "etcd.service"):
		r.Text = "systemctl is-active etcd"
		r.Command.Output = nil
		r.note(msg.New("This cluster has no unit files, so this only says whether etcd is running"))
		return false
	case words.Program() == "etcd" && words.At(1) == "gateway" && words.At(2) == "start":
		return s.startGateway(r, words)
	case words.Program() == "source" && r.block.Block >= 0 && !s.exists(words.At(1)):
		r.end(NotSimulated, msg.New("The page does not show this file: %s", words.At(1)))
	case words.Program() == "ssh" && len(words) == 2:
		r.Command.Output = nil // It is the greeting of the author's machine.
		return false
	case runsContainer:
		s.runContainer(r, c)
	case words.Program() == "goreman" && s.hasHosts():
		return s.goreman(r, words)
	case (isDocker(words) || isCompose) && verb > 0 && verb <= 2 && s.hasHosts():
		return s.control(r, words.At(verb), words[verb+1:])
	case (isDocker(words) || isCompose) && verb > 0 && verb <= 2:
		s.controlMembers(r, words.At(verb), words[verb+1:])
		return false
	case (isDocker(words) || isKubectl(words)) && words.Has("exec", "run"):
		return s.enterContainer(r, words)
	default:
		return false
	}
	return true
}

func isKubectl(words codeblock.Words) bool {
	return words.Program() == "kubectl" || words.Program() == "k"
}

func (s *Session) runContainer(r *Result, c container) {
	r.Text = c.command()
	r.Command.Output = nil // Docker prints the container's ID.
	r.note(msg.New("Containers are not simulated, so etcd runs directly, with the container's flags and variables"))
	s.servers[c.name] = &server{r.Text, r}
	s.startServer(r, r.Text)
	if password := c.variable("ETCD_ROOT_PASSWORD"); c.bitnami && password != "" && r.state == Running {
		s.quietly("etcdctl user add root:" + password + " && etcdctl user grant-role root root && etcdctl auth enable")
	}
}

// enterContainer handles docker exec and kubectl exec where the shell would refuse them.
func (s *Session) enterContainer(r *Result, words codeblock.Words) bool {
	last := words[len(words)-1:]
	if program := last.Program(); program == "sh" || program == "bash" {
		if isKubectl(words) && !strings.Contains(r.Text, "etcd") {
			return false
		}
		r.end(Skipped, msg.New("There is no separate shell in the container. The next commands run on its host"))
		return true
	}
	if !isDocker(words) || s.world().Config().Hosts != config.HostsEmpty && words.At(1) != "run" {
		return false
	}

	var variables []string
	for i, w := range words {
		if name := words[i : i+1].Program(); slices.Contains([]string{"etcd", "etcdctl", "etcdutl", "sh", "bash"}, name) &&
			!isContainerName(words, i) {
			r.Text = r.Text[:words[0].Start] + strings.Join(append(variables, r.Text[w.Start:]), " ")
			r.note(msg.New("Docker is not simulated, so this runs on the host"))
			break
		}
		if previous := words.At(i - 1); previous == "-e" || previous == "--env" {
			variables = append(variables, asAssignment(r.Text[w.Start:w.End]))
		}
	}
	return false
}

// isContainerName reports whether a word of docker exec is followed by the program to run, and so is not that itself.
func isContainerName(words codeblock.Words, at int) bool {
	return slices.ContainsFunc([]string{"etcd", "etcdctl", "etcdutl", "sh", "bash"}, func(program string) bool {
		return words[at+1:].Program() == program || words.At(at-1) == "--name"
	})
}

// control stops or starts servers by name, and reports whether it knows them.
func (s *Session) control(r *Result, verb string, arguments codeblock.Words) (known bool) {
	for _, w := range arguments {
		named := s.servers[w.Text]
		if named == nil {
			continue
		}
		known = true
		r.Command.Output = nil
		if r.state == Working {
			r.state = Ran
		}
		if verb != "start" && named.result.state == Running {
			s.stopAndWait(named.result)
			r.note(msg.New("%s was stopped", w.Text))
		}
		if (verb == "start" || verb == "restart") && named.result.state != Running {
			named.result = r
			s.startServer(r, named.command)
		}
	}
	return known
}

// controlMembers rewrites docker stop and docker start for a ready cluster, if each container has a member's name.
func (s *Session) controlMembers(r *Result, verb string, containers codeblock.Words) {
	format := map[string]string{"stop": "stop %[1]v", "kill": "crash %[1]v", "start": "restart %[1]v",
		"restart": "stop %[1]v; sleep 1; restart %[1]v"}[verb]
	var commands []string
	for _, w := range containers {
		i := slices.IndexFunc(s.members(), func(m liveMember) bool { return m.name == w.Text })
		if i < 0 || format == "" {
			return
		}
		commands = append(commands, fmt.Sprintf(format, s.members()[i].host))
	}
	if commands != nil {
		r.Text = strings.Join(commands, "; ")
		r.Command.Output = nil
		r.note(msg.New("Docker is not simulated, so this acts on the members directly"))
	}
}

// resumeServices rewrites docker compose up to start the members that are down, and reports whether there are any. If
// it names some, the others stay down.
func (s *Session) resumeServices(r *Result, words codeblock.Words) bool {
	members := s.members()
	namesSome := slices.ContainsFunc(members, func(m liveMember) bool { return words.Has(m.name) })
	var stopped codeblock.Words
	for _, m := range members {
		if !m.up && m.name != "" && (!namesSome || words.Has(m.name)) {
			stopped = append(stopped, codeblock.Word{Text: m.name})
		}
	}
	s.controlMembers(r, "start", stopped)
	return stopped != nil
}

func startsProcfile(words codeblock.Words) bool {
	file := words.Flag("-f")
	return words.Program() == "goreman" && words.Has("start") && !words.Has("run") && (file == "" || file == "Procfile")
}

// goreman runs the three members of the Procfile in etcd's repository.
func (s *Session) goreman(r *Result, words codeblock.Words) bool {
	if at := words.Index("run"); at >= 0 && at+2 < len(words) {
		return s.control(r, words.At(at+1), words[at+2:])
	}
	if !startsProcfile(words) || s.exists("Procfile") {
		return false
	}

	const peers = "infra1=http://127.0.0.1:12380,infra2=http://127.0.0.1:22380,infra3=http://127.0.0.1:32380"
	r.state = Ran
	r.note(msg.New("goreman is not simulated, so these are the members of the Procfile in etcd's repository"))
	r.Command.Output = nil
	for i, port := range []int{2379, 22379, 32379} {
		command := fmt.Sprintf("etcd --name infra%[1]d --listen-client-urls http://127.0.0.1:%[2]d "+
			"--advertise-client-urls http://127.0.0.1:%[2]d --listen-peer-urls http://127.0.0.1:%[1]d2380 "+
			"--initial-advertise-peer-urls http://127.0.0.1:%[1]d2380 --initial-cluster-token etcd-cluster-1 "+
			"--initial-cluster %[3]s", i+1, port, peers)
		process := s.begin(r.block, codeblock.Command{Line: r.Command.Line, Text: command})
		s.servers[fmt.Sprintf("etcd%d", i+1)] = &server{command, process}
		s.startServer(process, command)
	}
	return true
}
