package etcdconf

import (
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/etcdflag"
)

// owner says whose flags the scanner is reading.
type owner uint8

const (
	anyone       owner = iota // no command has been named, as in a part of a manifest
	etcdCommand               // etcd's
	dockerRun                 // those before the image
	otherProgram              // until the end of the line
)

// scanner reads the members from the words of a script, a unit or a list of variables.
type scanner struct {
	list      []string // the words that are left
	owner     owner
	variables map[string]string
	local     map[string]bool // assigned, but not exported
	exporting bool            // the line is an export
	envFile   bool            // a unit loads a file of variables, so they are all exported

	members  []*member
	commands int // how many have been read
	current  *member
	passed   []string        // the variables that docker run gives to it alone
	started  bool            // the current member has an etcd command
	used     map[string]bool // the variables that its flags refer to
}

// fromWords reads variables and flags, and returns at least one member. Each further etcd command begins another.
func fromWords(list []string, exported map[string]string) []*member {
	s := scanner{list: list, variables: map[string]string{}, local: map[string]bool{}, current: newMember(),
		used: map[string]bool{}}
	maps.Copy(s.variables, exported)
	s.envFile = slices.ContainsFunc(list, func(w string) bool { return strings.HasPrefix(w, "EnvironmentFile=") })
	for len(s.list) > 0 && s.commands < replicasMax {
		s.read(s.next())
	}
	s.finish()
	return s.members
}

func (s *scanner) next() (word string) {
	word, s.list = s.list[0], s.list[1:]
	return word
}

// peek returns the next word, even if it is on the next line.
func (s *scanner) peek() string {
	for _, w := range s.list[:min(2, len(s.list))] {
		if w != endOfLine {
			return w
		}
	}
	return ""
}

func (s *scanner) read(word string) {
	name, value, glued := strings.Cut(strings.TrimPrefix(word, "--env="), "=")
	switch program := path.Base(word); {
	case word == endOfLine:
		s.exporting = false
		if s.owner == otherProgram || !isFlag(s.peek()) {
			s.owner = anyone
		}
	case word == "export":
		s.exporting = true
	case s.exporting && isVariable(word):
		s.local[word] = false
	case glued && isVariable(name):
		s.assign(name, value)
	case name == "--etcd-arg":
		name, value, _ = strings.Cut(s.value(value, glued), "=")
		s.current.setEtcdArg(name, value)
	case (program == "docker" || program == "podman" || program == "nerdctl") && s.peek() == "run":
		s.begin()
		s.owner = dockerRun
	case s.owner == dockerRun:
		s.readDocker(word)
	case isEtcd(word) && s.hasEtcdFlags():
		s.begin()
		s.owner, s.started = etcdCommand, true
	case isOtherProgram(word):
		s.owner = otherProgram
	case s.owner == otherProgram:
	case isFlag(word):
		s.readFlag(name, value, glued)
	case s.owner == etcdCommand && unresolved(word): // such as $DAEMON_ARGS
		s.current.hidden = true
	default:
		s.owner = anyone
	}
}

func isEtcd(word string) bool {
	return word == "etcd" || strings.HasSuffix(word, "/etcd") && !strings.ContainsAny(word, "=:")
}

// isOtherProgram reports whether a word is a program that has flags with the same names as etcd's.
func isOtherProgram(word string) bool {
	return !strings.Contains(word, "=") && slices.Contains([]string{"etcdctl", "etcdutl", "grpc-proxy", "gateway", "k3s",
		"rke2", "get.k3s.io", "kubectl", "docker", "curl"}, path.Base(word))
}

// hasEtcdFlags reports whether the next words are etcd's flags, which they are not in journalctl -u etcd --since today.
func (s *scanner) hasEtcdFlags() bool {
	const lookahead = 100
	ahead := s.list[:min(lookahead, len(s.list))]
	for i, w := range ahead {
		if w == endOfLine && i+1 < len(ahead) && !isFlag(ahead[i+1]) {
			break
		}
		if name, _, _ := strings.Cut(w, "="); isFlag(w) && isConfigKey(strings.TrimLeft(name, "-")) {
			return isFlag(s.peek())
		}
	}
	return false
}

// readDocker skips the options of docker run, up to and including the image.
func (s *scanner) readDocker(word string) {
	switches := []string{"-d", "-i", "-t", "-it", "-itd", "-dit", "--detach", "--init", "--interactive", "--privileged",
		"--read-only", "--rm", "--tty", "-e", "--env"} // the last two are followed by an assignment
	switch {
	case strings.HasPrefix(word, "--env-file"):
		s.current.hidden = true
	case !isFlag(word):
		if strings.Contains(strings.ToLower(word), "etcd") || unresolved(word) {
			s.owner, s.started = etcdCommand, true
			s.current.bitnami = strings.Contains(word, "bitnami")
			return
		}
	}
	if isFlag(word) && !strings.Contains(word, "=") && !slices.Contains(switches, word) && len(s.list) > 0 {
		s.next()
	}
}

func (s *scanner) assign(name, value string) {
	if _, again := s.variables[name]; again && s.current.args["name"] != "" && name != "ETCD_NAME" {
		s.begin() // the next member's variables
	}
	_, exported := s.variables[name]
	s.local[name] = !s.exporting && s.owner != dockerRun && (s.local[name] || !exported)
	s.variables[name] = expand(value, s.variables)
	if s.owner == dockerRun {
		s.passed = append(s.passed, name)
	}
}

// value returns a flag's value, from the next word if it was not given with an equals sign.
func (s *scanner) value(value string, glued bool) string {
	if next := s.peek(); !glued && (next == "" || isFlag(next)) {
		return "true"
	} else if !glued {
		for value = s.next(); value == endOfLine; {
			value = s.next()
		}
	}
	for _, reference := range strings.Split(value, "$")[1:] {
		name := strings.TrimLeft(reference, "{(")
		s.used[strings.TrimSuffix(name, strings.TrimLeft(name, variableLetters))] = true
	}
	return expand(strings.TrimRight(value, ",];"), s.variables)
}

func (s *scanner) readFlag(name, value string, glued bool) {
	m, flag := s.current, strings.TrimLeft(name, "-")
	certain := s.owner == etcdCommand
	if flag == "" || !isConfigKey(flag) && !certain && (s.started || !strings.HasPrefix(name, "--")) {
		return
	}
	if _, isSwitch := etcdflag.Lookup(flag, 0); isSwitch && !glued {
		if next := s.peek(); certain && (next == "true" || next == "false") {
			m.stray = name + " " + s.value("", false)
		}
		value, glued = "true", true
	}
	m.args[flag] = s.value(value, glued)
	if certain {
		m.command = append(m.command, flag)
	}
}

// begin starts another member if the current one already has its command.
func (s *scanner) begin() {
	if m := s.current; s.started && (len(m.command) > 0 || s.owner != etcdCommand) {
		s.finish()
		for _, name := range s.passed {
			delete(s.variables, name)
		}
		s.current, s.started, s.used, s.passed = newMember(), false, map[string]bool{}, nil
	} else if !s.started {
		clear(m.args) // they belong to whatever runs etcd
	}
}

func (s *scanner) finish() {
	m := s.current
	s.commands++
	env := maps.Clone(s.variables)
	// In a shell, ETCD_NAME=x followed by etcd --name $ETCD_NAME does not put the variable into etcd's environment.
	maps.DeleteFunc(env, func(name, _ string) bool { return s.local[name] && s.used[name] && !s.envFile })
	m.setEnv(env)
	m.hidden = m.hidden || s.envFile && len(m.env) == 0
	// Two commands with the same name are two ways to start one member, such as the branches of an if.
	s.members = slices.DeleteFunc(s.members, func(o *member) bool { return o.flags()["name"] == m.flags()["name"] })
	s.members = append(s.members, m)
}
