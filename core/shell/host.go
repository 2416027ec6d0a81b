package shell

import (
	"path"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/script"
)

// Host is what a shell can see of the machine it runs on. Paths are absolute.
type Host struct {
	Running     []bool // whether each member's process exists, for n1 onward
	Member      int    // the number of the member that shares this machine
	Files       []string
	Directories []string // each implies its parents

	Names, HostNames []string      // that the operator has given the members; "" for the default
	Answer           *probe.Answer // to the question that was asked, if any
}

// name returns a member's own name, or else n1 to n9.
func (h *Host) name(member int) string {
	if member >= 1 && member <= len(h.Names) && h.Names[member-1] != "" {
		return h.Names[member-1]
	}
	return string(script.MemberName(member))
}

// host asks for the state of the machine. It reports false while there is no answer.
func (c *carrier) host(w Wanted) (Host, bool) {
	w.Host = true
	defer func(status int) { c.status = status }(c.status)
	if !c.call(&w, streams{out: &strings.Builder{}, err: &strings.Builder{}}) {
		return Host{}, false
	}
	if h := c.answers[c.used-1].Host; h != nil {
		return *h, true
	}
	return Host{}, true
}

// standardDirectories exist on every machine.
const standardDirectories = "/ /etc /etc/kubernetes /home /mnt /opt /root /srv /tmp /usr /var /var/lib /var/tmp"

func (h *Host) isFile(name string) bool { return slices.Contains(h.Files, name) }

func (h *Host) isDirectory(name string) bool {
	return slices.Contains(h.Directories, name) || slices.Contains(strings.Fields(standardDirectories), name) ||
		slices.ContainsFunc(slices.Concat(h.Files, h.Directories), func(p string) bool {
			return strings.HasPrefix(p, name+"/")
		})
}

// Blocked reports whether nothing can be created at an absolute path, because it is a directory or is inside a file.
func (h *Host) Blocked(name string) bool {
	inside := func(file string) bool { return strings.HasPrefix(name, file+"/") }
	return !strings.HasSuffix(name, "/") && h.isDirectory(name) || slices.ContainsFunc(h.Files, inside)
}

// workingDirectory is the variable in which cd records where the shell is.
const workingDirectory = "PWD"

func (c *carrier) absolute(name string) string {
	dir, _ := c.vars.Get(workingDirectory)
	return script.AbsolutePath(dir, name)
}

// isFileTest reports whether a flag of test asks about a file in a way that is simulated.
func isFileTest(flag string) bool {
	return len(flag) == 2 && flag[0] == '-' && strings.Contains("efsdrw", flag[1:])
}

func (c *carrier) testFile(flag, name string) (holds, ended bool) {
	h, ended := c.host(Wanted{})
	file, directory := h.isFile(c.absolute(name)), h.isDirectory(c.absolute(name))
	switch {
	case name == "":
		return false, ended
	case flag == "-f":
		return file, ended
	case flag == "-d":
		return directory, ended
	}
	if !file && !directory && strings.HasPrefix(c.absolute(name), "/etc/") {
		c.refuse(&unsupported.Error{What: "the file " + name,
			Instead: "Leave out the test: certificates and manifests are not needed here."})
	}
	return file || directory, ended
}

// mkdir records directories, so that test -d finds them. A snapshot can be saved in any directory, made or not.
func (c *carrier) mkdir(args []string, s streams) bool {
	var w Wanted
	h, ended := c.host(w)
	if !ended {
		return false
	}
	c.status = 0
	for _, name := range args[flagsEnd(args, 0, "-m --mode"):] {
		if h.Blocked(c.absolute(name) + "/") {
			c.complain(&s, 1, "mkdir: cannot create directory '"+name+"': File exists")
		} else if !strings.HasPrefix(name, "-") {
			w.Directories = append(w.Directories, c.absolute(name))
		}
	}
	_, ended = c.host(w)
	return ended
}

func (c *carrier) cd(args []string) {
	dir := "/"
	if len(args) > 0 {
		dir = c.absolute(args[0])
	}
	if len(args) > 0 && strings.HasPrefix(args[0], "-") {
		c.refuse(&unsupported.Error{What: "cd " + args[0], Instead: "Name the directory."})
		return
	}
	c.vars = c.vars.With(Var{Name: workingDirectory, Value: dir})
}

// hasWildcard reports whether a word has a * outside quotes.
func (w word) hasWildcard() bool {
	return slices.ContainsFunc(w, func(p part) bool {
		return p.kind == literal && !p.quoted && strings.Contains(p.text, "*")
	})
}

// glob replaces a pattern with the snapshots that match it. As in bash, a pattern that matches nothing stays.
func (c *carrier) glob(pattern string) (names []string, ended bool) {
	if !strings.ContainsAny(pattern, "/.") {
		return []string{pattern}, true // more likely a key or a sign than a file
	}
	h, ended := c.host(Wanted{})
	for _, file := range slices.Sorted(slices.Values(h.Files)) {
		if matches, _ := path.Match(c.absolute(pattern), file); !matches { // a bad pattern matches nothing
			continue
		}
		if !path.IsAbs(pattern) && pattern[0] != '~' {
			file = pattern[:strings.LastIndexByte(pattern, '/')+1] + path.Base(file)
		}
		names = append(names, file)
	}
	if names == nil {
		names = []string{pattern}
	}
	return names, ended
}
