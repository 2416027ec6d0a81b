package shell

import (
	"path"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
)

// mkdir, touch, rm, rmdir, mv and cp. They decide here what GNU coreutils would do, and have the world do it.

const (
	noSuchFile = "No such file or directory"
	notEmpty   = "Directory not empty"
)

// fileCommand is one run of such a program.
type fileCommand struct {
	*carrier
	streams
	program string
	flags   string // the letters of its flags
	exit    int
}

// fileFlags lists the flags of each program by letter and long name.
var fileFlags = [...]struct{ program, flags string }{
	{"mkdir", "p=--parents v=--verbose m=--mode"},
	{"rm", "r=--recursive R= f=--force d=--dir v=--verbose"},
	{"rmdir", "v=--verbose"},
	{"mv", "f=--force n=--no-clobber T=--no-target-directory v=--verbose"},
	{"cp", "a=--archive r=--recursive R= p=--preserve f=--force n=--no-clobber T=--no-target-directory v=--verbose"},
	{"ls", "l= a=--all A=--almost-all d=--directory h=--human-readable t= r=--reverse 1=--color"},
}

// letterOf returns the letter of a program's flag, or "" if the flag is not simulated.
func letterOf(program, flag string) string {
	for _, p := range fileFlags {
		for pair := range strings.FieldsSeq(p.flags) {
			if p.program == program && (flag == "-"+pair[:1] || flag == pair[2:]) {
				return pair[:1]
			}
		}
	}
	return ""
}

func (f *fileCommand) has(letters string) bool { return strings.ContainsAny(f.flags, letters) }

// fail prints an error and lets the program go on to its next operand.
func (f *fileCommand) fail(text string) bool {
	f.streams.err.WriteString(f.program + ": " + text + "\n")
	f.exit = 1
	return true
}

func (f *fileCommand) verbose(text string) {
	if f.has("v") && f.abandoned == 0 {
		f.out.WriteString(text + "\n")
	}
}

func (c *carrier) fileProgram(program string, args []string, s streams) (ended bool) {
	f := &fileCommand{carrier: c, streams: s, program: program}
	// -t DIR names the target first.
	if (program == "mv" || program == "cp") && len(args) > 2 && args[0] == "-t" {
		args = slices.Concat(args[2:], []string{args[1] + "/"})
	}
	var names []string
	for _, a := range arguments(args, "-m --mode") {
		switch letter := letterOf(program, a.flag); {
		case a.flag == "":
			matches, ended := c.expandBare(a.value)
			names = append(names, matches...)
			if !ended {
				return false
			}
		case letter != "":
			f.flags += letter
		case a.flag != "--":
			return c.refuseFlag(program, a)
		}
	}
	switch {
	case program == "ls":
		ended = f.ls(names)
	case program == "sha256sum":
		ended = f.checksums(names)
	case len(names) == 0:
		ended = program == "rm" && f.has("f") || f.fail("missing operand")
	case program == "mkdir":
		ended = f.each(names, f.mkdir)
	case program == "touch":
		ended = f.each(names, f.touch)
	case program == "rmdir":
		ended = f.each(names, f.rmdir)
	case program == "rm":
		ended = f.rm(names)
	default:
		ended = f.transferAll(names[:len(names)-1], names[len(names)-1])
	}
	if c.abandoned == 0 {
		c.status = f.exit
	}
	return ended
}

// each runs a function for each operand, with its absolute path and the files of the machine that it is on.
func (f *fileCommand) each(names []string, do func(name, full string, h *Host) bool) (ended bool) {
	for _, name := range names {
		full := f.absolute(name)
		if name == "" { // an unset variable, which must not stand for the working directory
			full = "/" + open
		}
		h, ended := f.files(probe.Question{Path: full})
		if !ended || !do(name, full, &h) {
			return false
		}
		if f.abandoned != 0 {
			break
		}
	}
	return true
}

// change has the world change a path.
func (f *fileCommand) change(topic probe.Topic, from, name string) (ended bool) {
	return f.request(probe.Question{Topic: topic, From: from, Path: name})
}

func (f *fileCommand) mkdir(name, full string, h *Host) bool {
	cannot := "cannot create directory '" + name + "': "
	switch {
	case h.isFile(full) || h.isDirectory(full) && !f.has("p"):
		return f.fail(cannot + "File exists")
	case h.Blocked(full + "/"):
		return f.fail(cannot + "Not a directory")
	case name == "" || !h.isDirectory(path.Dir(full)) && !f.has("p"):
		return f.fail(cannot + noSuchFile)
	case h.isDirectory(full):
		return true
	}
	after, ended := f.host(Wanted{Directories: []string{full}})
	if ended && after.Answer != nil && after.Answer.Refusal != nil {
		f.refuse(after.Answer.Refusal)
	} else if ended {
		f.verbose("mkdir: created directory '" + name + "'")
	}
	return ended
}

func (f *fileCommand) touch(name, full string, h *Host) bool {
	if file := h.file(full); h.isDirectory(full) || file != nil && !file.IsText {
		return true
	}
	if problem := h.cannotCreate(name, full); problem != "" {
		return f.fail("cannot touch '" + name + "': " + problem)
	}
	return f.change(probe.Append, "", full)
}

func (f *fileCommand) rmdir(name, full string, h *Host) bool {
	cannot := "failed to remove '" + name + "': "
	switch {
	case h.isFile(full):
		return f.fail(cannot + "Not a directory")
	case !h.isDirectory(full):
		return f.fail(cannot + noSuchFile)
	case len(h.children(full)) > 0:
		return f.fail(cannot + notEmpty)
	}
	f.verbose("rmdir: removing directory, '" + name + "'")
	return f.remove(full)
}

func (f *fileCommand) remove(full string) bool {
	if isStandard(full) {
		f.refuse(&unsupported.Error{What: "removing " + full, Instead: "Name a data directory or a backup."})
		return true
	}
	return f.change(probe.Remove, "", full)
}

func (f *fileCommand) rm(names []string) bool {
	var emptied []string
	named := func(full string) bool {
		return slices.ContainsFunc(names, func(name string) bool { return f.absolute(name) == full })
	}
	return f.each(names, func(name, full string, h *Host) bool {
		cannot, parent := "cannot remove '"+name+"': ", path.Dir(full)
		switch isDirectory := h.isDirectory(full); {
		case slices.Contains(emptied, parent):
			return true
		case !isDirectory && !h.isFile(full):
			return f.has("f") || f.fail(cannot+noSuchFile)
		case isDirectory && !f.has("rRd"):
			return f.fail(cannot + "Is a directory")
		case isDirectory && !f.has("rR") && len(h.children(full)) > 0:
			return f.fail(cannot + notEmpty)
		case path.Base(name) == "." || path.Base(name) == "..":
			return f.fail("refusing to remove '.' or '..' directory: skipping '" + name + "'")
		case h.isFile(parent+"/snap/db") && named(parent+"/snap") && named(parent+"/wal"): // rm -r member/*
			emptied = append(emptied, parent)
			return f.remove(parent) && (f.abandoned != 0 || f.change(probe.Make, "", parent))
		}
		if !f.remove(full) {
			return false
		}
		f.verbose("removed '" + name + "'")
		return true
	})
}

// transferAll is mv and cp.
func (f *fileCommand) transferAll(sources []string, target string) bool {
	if len(sources) == 0 {
		return f.fail("missing destination file operand after '" + target + "'")
	}
	return f.each(sources, func(name, from string, h *Host) bool {
		if !h.isFile(from) && !h.isDirectory(from) {
			if isSystemFile(from, f.context) {
				f.refuse(systemFile(name))
				return true
			}
			return f.fail("cannot stat '" + name + "': " + noSuchFile)
		}
		there, ended := f.files(probe.Question{From: from, Path: f.absolute(target)})
		switch into := there.isDirectory(f.absolute(target)) && !f.has("T"); {
		case !ended:
			return false
		case target == "" || !into && len(sources) > 1:
			return f.fail("target '" + target + "': " + noSuchFile)
		case into:
			return f.transfer(name, strings.TrimSuffix(target, "/")+"/"+path.Base(name), h.isFile(from), &there)
		}
		return f.transfer(name, target, h.isFile(from), &there)
	})
}

// transfer moves or copies one path to exactly another.
func (f *fileCommand) transfer(name, target string, isFile bool, there *Host) bool {
	from, to := f.absolute(name), f.absolute(target)
	topic, cannot, done := probe.Move, "cannot move '"+name+"' to '"+target+"': ", "renamed "
	if f.program == "cp" {
		topic = probe.Copy
		cannot = "cannot create directory '" + target + "': "
		done = ""
		if isFile {
			cannot = "cannot create regular file '" + target + "': "
		}
	}
	inside := strings.HasPrefix(to, strings.TrimSuffix(from, "/")+"/")
	switch exists := there.isFile(to) || there.isDirectory(to); {
	case !isFile && topic == probe.Copy && !f.has("arR"):
		return f.fail("-r not specified; omitting directory '" + name + "'")
	case from == to:
		return f.fail("'" + name + "' and '" + target + "' are the same file")
	case inside && topic == probe.Move:
		return f.fail("cannot move '" + name + "' to a subdirectory of itself, '" + target + "'")
	case inside:
		return f.fail("cannot copy a directory, '" + name + "', into itself, '" + target + "'")
	case exists && f.has("n"):
		return true
	case !there.isDirectory(path.Dir(to)), isFile && strings.HasSuffix(target, "/"):
		return f.fail(cannot + noSuchFile)
	case exists && isFile && !there.isFile(to):
		return f.fail("cannot overwrite directory '" + target + "' with non-directory")
	case !isFile && there.isFile(to):
		return f.fail("cannot overwrite non-directory '" + target + "' with directory '" + name + "'")
	case topic == probe.Move && len(there.children(to)) > 0:
		return f.fail(cannot + notEmpty)
	case isStandard(from):
		f.refuse(&unsupported.Error{What: f.program + " " + name, Instead: "Name a data directory or a backup."})
		return true
	}
	if !f.change(topic, from, to) {
		return false
	}
	f.verbose(done + "'" + name + "' -> '" + target + "'")
	return true
}
