package plan

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
)

// container is a docker run command whose image starts etcd.
type container struct {
	name      string
	variables []string        // as they are written, such as ETCD_NAME="a"
	flags     codeblock.Words // of etcd
	written   []string        // the same, as they are written

	published bool // the host can reach a port of it
	onHost    bool // it shares the host's network
	remapped  bool // it publishes a port under another number
	bitnami   bool // that image has defaults and variables of its own
}

// dockerSwitches are the flags of docker run that take no value.
var dockerSwitches = strings.Fields("-d --detach --rm -i -t -it -itd -dit -ti -di -P --privileged --init --read-only")

// findContainer returns the container that a command starts last. etcd's release notes tidy up on the same line.
func findContainer(command *codeblock.Syntax) (c container, found bool) {
	calls := command.Main()
	if len(calls) == 0 || calls[len(calls)-1].InLoop {
		return c, false
	}
	return readContainer(calls[len(calls)-1].Words, command.Source)
}

func runsContainer(words codeblock.Words) bool {
	_, found := readContainer(words, func(w codeblock.Word) string { return w.Text })
	return found
}

// readContainer reads a call, and reports whether it runs etcd in a container.
func readContainer(words codeblock.Words, written func(codeblock.Word) string) (c container, found bool) {
	words = words.Bare()
	if !isAny(words, "docker", "podman", "rkt") || words.At(1) != "run" {
		return c, false
	}

	rest := words[2:]
	for ; len(rest) > 1 && strings.HasPrefix(rest.At(0), "-"); rest = rest[1:] {
		flag, value, glued := strings.Cut(written(rest[0]), "=")
		if !glued && !slices.Contains(dockerSwitches, flag) {
			rest = rest[1:]
			value = written(rest[0])
		}
		c.readOption(flag, value)
	}

	image := strings.ToLower(rest.At(0))
	isEtcd := strings.Contains(image, "etcd") || strings.Contains(image, "$")
	isOtherTool := strings.Contains(image, "keeper") ||
		strings.Contains(image, "etcd-") && !strings.Contains(image, "/etcd")
	if !isEtcd || isOtherTool {
		return c, false
	}
	c.bitnami = strings.Contains(image, "bitnami")
	c.flags = rest[1:]
	if isAny(words, "rkt") {
		c.flags = c.flags[c.flags.Index("--")+1:]
		c.onHost = true
	} else if isAny(c.flags, "etcd") {
		c.flags = c.flags[1:]
	}
	for _, w := range c.flags {
		c.written = append(c.written, written(w))
	}
	return c, len(c.flags) == 0 || strings.HasPrefix(c.flags.At(0), "-") && !c.flags.Has("--version")
}

func (c *container) readOption(flag, value string) {
	bare := strings.Trim(value, `"'`)
	switch flag {
	case "--name":
		c.name = bare
	case "-e", "--env":
		c.variables = append(c.variables, asAssignment(value))
	case "--net", "--network":
		c.onHost = bare == "host"
	case "-p", "--publish":
		ports := strings.Split(strings.TrimSuffix(bare, "/tcp"), ":")
		inner := ports[len(ports)-1]
		c.remapped = c.remapped || len(ports) > 1 && inner != ports[len(ports)-2]
		c.published = c.published || !strings.HasSuffix(inner, "2380")
	}
}

// asAssignment moves the quotes of "NAME=value" to the value.
func asAssignment(variable string) string {
	if mark := variable[:min(1, len(variable))]; mark == `"` || mark == "'" {
		return strings.Replace(variable[1:], "=", "="+mark, 1)
	}
	return variable
}

// command returns a line that runs the container's etcd directly.
func (c *container) command() string {
	variables := slices.Clone(c.variables)
	if c.bitnami {
		for _, standard := range []string{"ETCD_LISTEN_CLIENT_URLS=http://0.0.0.0:2379",
			"ETCD_ADVERTISE_CLIENT_URLS=http://127.0.0.1:2379"} {
			if name, _, _ := strings.Cut(standard, "="); c.variable(name) == "" {
				variables = append(variables, standard)
			}
		}
	}
	isImages := func(variable string) bool {
		return !strings.HasPrefix(variable, "ETCD_") || strings.HasPrefix(variable, "ETCD_ROOT_PASSWORD")
	}
	return strings.Join(slices.Concat(slices.DeleteFunc(variables, isImages), []string{"etcd"}, c.written), " ")
}

func (c *container) variable(name string) (value string) {
	for _, variable := range c.variables {
		if rest, found := strings.CutPrefix(variable, name+"="); found {
			value = rest
		}
	}
	return value
}

// isReachable reports whether a client on the host could connect. Here it always can, since etcd runs on the host.
func (c *container) isReachable() bool {
	urls := c.flags.Flag("--listen-client-urls") + c.flags.Flag("-listen-client-urls") +
		c.variable("ETCD_LISTEN_CLIENT_URLS")
	hasFile := c.flags.Mentions("config-file")
	listensOutside := hasFile || urls == "" && c.bitnami ||
		slices.ContainsFunc(strings.Split(urls, ","), func(url string) bool {
			return url != "" && !isLoopback(hostOf(url))
		})
	return c.onHost || c.published && listensOutside
}
