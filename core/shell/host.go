package shell

import (
	"cmp"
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
	if w.Question == nil && c.member != 0 {
		w.Question = &probe.Question{Topic: probe.Files, Member: c.member, Path: "/"}
	}
	defer func(status int) { c.status = status }(c.status)
	if !c.call(&w, streams{out: &strings.Builder{}, err: &strings.Builder{}}) {
		return Host{}, false
	}
	if h := c.answers[c.used-1].Host; h != nil {
		here := *h
		here.Member = cmp.Or(c.member, h.Member)
		return here, true
	}
	return Host{}, true
}

// files asks for the state of the machine that a path is on.
func (c *carrier) files(q probe.Question) (Host, bool) {
	q.Topic = cmp.Or(q.Topic, probe.Files)
	q.Member = cmp.Or(q.Member, c.member)
	h, ended := c.host(Wanted{Question: &q})
	if h.Answer != nil {
		for _, note := range h.Answer.Notes {
			c.addNote(note)
		}
	}
	return h, ended
}

// standardDirectories exist on every machine.
const standardDirectories = "/ /etc /etc/kubernetes /home /mnt /opt /root /srv /tmp /usr /var /var/lib /var/log " +
	"/var/tmp"

func isStandard(name string) bool { return slices.Contains(strings.Fields(standardDirectories), name) }

// children returns the names in a directory, sorted.
func (h *Host) children(dir string) (names []string) {
	for _, p := range slices.Concat(h.Files, h.Directories, strings.Fields(standardDirectories)) {
		if rest, ok := strings.CutPrefix(p, strings.TrimSuffix(dir, "/")+"/"); ok && rest != "" {
			name, _, _ := strings.Cut(rest, "/")
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

func (h *Host) isFile(name string) bool { return slices.Contains(h.Files, name) }

func (h *Host) isDirectory(name string) bool {
	return slices.Contains(h.Directories, name) || isStandard(name) ||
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
	return script.AbsolutePath(cmp.Or(dir, c.context.Home), name)
}

// isFileTest reports whether a flag of test asks about a file in a way that is simulated.
func isFileTest(flag string) bool {
	return len(flag) == 2 && flag[0] == '-' && strings.Contains("efsdrw", flag[1:])
}

func (c *carrier) testFile(flag, name string) (holds, ended bool) {
	h, ended := c.files(probe.Question{Path: c.absolute(name)})
	file, directory := h.isFile(c.absolute(name)), h.isDirectory(c.absolute(name))
	switch {
	case name == "":
		return false, ended
	case flag == "-f":
		return file, ended
	case flag == "-s" && file:
		found := h.file(c.absolute(name))
		return found == nil || !found.IsText || found.Size > 0, ended
	case flag == "-d":
		return directory, ended
	}
	// Without hosts=, the usual files in /etc do not exist, and a plain "no" would be misleading.
	missing := ended && !file && !directory
	if missing && c.context.Home == "" && strings.HasPrefix(c.absolute(name), "/etc/") {
		c.refuse(&unsupported.Error{What: "the file " + name,
			Instead: "Leave out the test: certificates and manifests are not needed here."})
	}
	return file || directory, ended
}

// changeDirectory is cd. Without hosts=, any directory will do, since runbooks assume that theirs exist.
func (c *carrier) changeDirectory(args []string, s streams) (ended bool) {
	if c.context.Home != "" && len(args) > 0 && !strings.HasPrefix(args[0], "-") {
		full := c.absolute(args[0])
		switch h, ended := c.files(probe.Question{Path: full}); {
		case !ended:
			return false
		case h.Blocked(full + "/"):
			c.complain(&s, 1, "sh: cd: "+args[0]+": "+notADirectory)
			return true
		case !h.isDirectory(full):
			c.complain(&s, 1, "sh: cd: "+args[0]+": "+noSuchFile)
			return true
		}
	}
	c.status = 0
	c.cd(args)
	return true
}

func (c *carrier) cd(args []string) {
	dir := cmp.Or(c.context.Home, "/")
	if len(args) > 0 {
		dir = c.absolute(args[0])
	}
	if len(args) > 0 && strings.HasPrefix(args[0], "-") {
		c.refuse(&unsupported.Error{What: "cd " + args[0], Instead: "Name the directory."})
		return
	}
	c.vars = c.vars.With(Var{Name: workingDirectory, Value: dir})
}

const wildcards = "*?"

// hasWildcard reports whether a word has a * or a ? outside quotes.
func (w word) hasWildcard() bool {
	return slices.ContainsFunc(w, func(p part) bool {
		return p.kind == literal && !p.quoted && strings.ContainsAny(p.text, wildcards)
	})
}

// glob replaces a pattern with the paths that match it. As in bash, a pattern that matches nothing stays.
func (c *carrier) glob(pattern string) (names []string, ended bool) {
	if c.context.Home == "" && !strings.ContainsAny(pattern, "/.") {
		return []string{pattern}, true // more likely a key or a sign than a file
	}
	return c.match(pattern)
}

// expandBare expands a pattern that glob has left alone, for a program whose arguments are files.
func (c *carrier) expandBare(name string) (names []string, ended bool) {
	if c.context.Home == "" && strings.ContainsAny(name, wildcards) && !strings.ContainsAny(name, "/.") {
		return c.match(name)
	}
	return []string{name}, true
}

// match is glob for a word that is known to be a path. It leaves out the standard directories, so that a key such as
// /* stays what it is.
func (c *carrier) match(pattern string) (names []string, ended bool) {
	full := c.absolute(pattern)
	h, ended := c.files(probe.Question{Path: full})
	depth, written := strings.Count(full, "/"), strings.Split(strings.TrimSuffix(pattern, "/"), "/")
	first := slices.IndexFunc(written, func(part string) bool { return strings.ContainsAny(part, wildcards) })
	for _, file := range slices.Concat(h.Files, h.Directories) {
		parts := strings.Split(file, "/")
		if first < 0 || len(parts) <= depth || len(written)-first > depth {
			continue
		}
		parts = parts[:depth+1]
		file = strings.Join(parts, "/")
		if strings.Count(file, "/.") > strings.Count(full, "/.") { // a wildcard does not match a leading dot
			continue
		}
		if matches, _ := path.Match(full, file); matches && !isStandard(file) { // a bad pattern matches nothing
			names = append(names, strings.Join(slices.Concat(written[:first], parts[depth+1-len(written)+first:]), "/"))
		}
	}
	slices.Sort(names)
	if names == nil {
		names = []string{pattern}
	}
	return slices.Compact(names), ended
}
