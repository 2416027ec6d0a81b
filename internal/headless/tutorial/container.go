package tutorial

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
)

// container is a docker run command whose image starts etcd.
type container struct {
	name      string
	variables []string // as they are written, such as ETCD_NAME="a"
	flags     []string // of etcd, likewise
	remapped  bool     // it publishes a port under another number
	bitnami   bool     // that image has defaults and variables of its own
}

// dockerSwitches are the flags of docker run that take no value.
var dockerSwitches = strings.Fields("-d --detach --rm -i -t -it -itd -dit -ti -di -P --privileged --init --read-only")

func isDocker(words codeblock.Words) bool {
	return words.Program() == "docker" || words.Program() == "podman"
}

func isCompose(words codeblock.Words) bool {
	return words.Program() == "docker-compose" || isDocker(words) && words.At(1) == "compose"
}

// readContainer reads one simple command of a text, and reports whether it runs etcd in a container.
func readContainer(text string, words codeblock.Words) (c container, found bool) {
	words = words.Bare()
	if !isDocker(words) && words.Program() != "rkt" || words.At(1) != "run" {
		return c, false
	}
	written := func(w codeblock.Word) string { return text[w.Start:w.End] }

	rest := words[2:]
	for ; len(rest) > 1 && strings.HasPrefix(rest.At(0), "-"); rest = rest[1:] {
		flag, value, glued := strings.Cut(written(rest[0]), "=")
		if !glued && !slices.Contains(dockerSwitches, flag) {
			rest = rest[1:]
			value = written(rest[0])
		}
		switch flag {
		case "--name":
			c.name = strings.Trim(value, `"'`)
		case "-e", "--env":
			c.variables = append(c.variables, asAssignment(value))
		case "-p", "--publish":
			ports := strings.Split(strings.TrimSuffix(strings.Trim(value, `"'`), "/tcp"), ":")
			c.remapped = c.remapped || len(ports) > 1 && ports[len(ports)-1] != ports[len(ports)-2]
		}
	}

	image := strings.ToLower(rest.At(0))
	if len(rest) == 0 || !strings.Contains(image, "etcd") && !strings.Contains(image, "$") ||
		strings.Contains(image, "keeper") || strings.Contains(image, "etcd-") && !strings.Contains(image, "/etcd") {
		return c, false
	}
	c.bitnami = strings.Contains(image, "bitnami")
	rest = rest[1:]
	if separator := rest.Index("--"); words.Program() == "rkt" {
		rest = rest[separator+1:]
	} else if rest.Program() == "etcd" {
		rest = rest[1:]
	}
	for _, w := range rest {
		c.flags = append(c.flags, written(w))
	}
	return c, len(rest) == 0 || strings.HasPrefix(rest.At(0), "-") && !rest.Has("--version")
}

// asAssignment moves the quotes of "NAME=value" to the value.
func asAssignment(variable string) string {
	if mark := variable[:min(1, len(variable))]; mark == `"` || mark == "'" {
		return strings.Replace(variable[1:], "=", "="+mark, 1)
	}
	return variable
}

// command returns a line that runs the container's etcd directly.
func (c container) command() string {
	variables := c.variables
	if c.bitnami {
		for _, standard := range []string{"ETCD_LISTEN_CLIENT_URLS=http://0.0.0.0:2379",
			"ETCD_ADVERTISE_CLIENT_URLS=http://127.0.0.1:2379"} {
			if name, _, _ := strings.Cut(standard, "="); c.variable(name) == "" {
				variables = append(variables, standard)
			}
		}
	}
	isOwn := func(variable string) bool {
		return !strings.HasPrefix(variable, "ETCD_") || strings.HasPrefix(variable, "ETCD_ROOT_PASSWORD")
	}
	return strings.Join(slices.Concat(slices.DeleteFunc(slices.Clone(variables), isOwn), []string{"etcd"}, c.flags), " ")
}

func (c container) variable(name string) (value string) {
	for _, variable := range c.variables {
		if rest, found := strings.CutPrefix(variable, name+"="); found {
			value = cmp.Or(rest, "''")
		}
	}
	return value
}

// remapsPorts reports whether the page's containers depend on Docker's port mapping, which is not simulated.
func (s *survey) remapsPorts() bool {
	for _, command := range s.commands {
		if c, found := readContainer(command.Text, firstWords(command.Text)); found && c.remapped {
			return true
		}
	}
	return false
}
