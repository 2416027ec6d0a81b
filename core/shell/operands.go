package shell

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/probe"
)

// Filters that are given files instead of standard input.

// operand is a file that a filter has tried to read.
type operand struct{ name, text, problem string }

// filterFiles runs a filter on the files that it names.
func (c *carrier) filterFiles(argv []string, f *flags, s streams) (ended bool) {
	if s.in.open {
		return false
	}
	var files []operand
	for _, name := range f.files {
		more, ended := c.operands(name, f, s)
		if !ended || c.abandoned != 0 {
			return ended
		}
		files = append(files, more...)
	}
	readable := slices.DeleteFunc(slices.Clone(files), func(o operand) bool { return o.problem != "" })

	r, ended := c.filterOperands(argv, f, readable)
	if !ended || c.abandoned != 0 {
		return ended
	}
	matched := f.program == "grep" && f.has('q') && r.exit == 0
	for _, o := range files {
		if o.problem == "" {
			continue
		}
		text, exit := cannotRead(f.program, o)
		if f.program != "grep" || !f.has('s') {
			r.err += f.program + ": " + text + "\n"
		}
		if f.program == "sort" {
			r.out = ""
		}
		if !matched {
			r.exit = exit
		}
	}
	c.printResult(r, s)
	return true
}

// operands reads what one argument names.
func (c *carrier) operands(name string, f *flags, s streams) (files []operand, ended bool) {
	if name == "-" || name == standardInput {
		if !s.in.given {
			c.refuse(readingTerminal(f.program))
		}
		return []operand{{name: name, text: s.in.take()}}, true
	}
	if size, inBytes, ok := f.amount(); f.program == "head" && isDevice(name) && ok && inBytes && size >= 0 {
		text, ended := c.readDevice(name, size)
		return []operand{{name: name, text: text}}, ended
	}

	names, ended := c.expandBare(name)
	if !ended {
		return nil, false
	}
	for _, name := range names {
		text, problem, ended := c.load(name)
		more := []operand{{name, c.bounded(text), problem}}
		if problem == isADirectory && f.recurses() {
			more, ended = c.filesBelow(name)
		}
		if !ended {
			return nil, false
		}
		files = append(files, more...)
	}
	return files, true
}

// filesBelow reads a directory for grep -r.
func (c *carrier) filesBelow(dir string) (files []operand, ended bool) {
	full := c.absolute(dir)
	h, ended := c.files(probe.Question{Path: full})
	for _, file := range h.Files {
		relative, below := strings.CutPrefix(file, strings.TrimSuffix(full, "/")+"/")
		if !below {
			continue
		}
		if !h.file(file).IsText {
			c.refuse(bytesOf(file))
		}
		files = append(files, operand{name: strings.TrimSuffix(dir, "/") + "/" + relative, text: h.file(file).Text})
	}
	return files, ended
}

func (c *carrier) filterOperands(argv []string, f *flags, files []operand) (r result, ended bool) {
	several := len(f.files) > 1 || len(files) > 1
	switch name := f.program; {
	case name == "grep":
		r = grepFiles(*f, files)
		for _, o := range files {
			r = c.explainOmitted(argv, o.text, r)
		}
		return r, true
	case name == "wc":
		return countFiles(*f, files, several), true
	case name == "sed" && f.has('i'):
		return c.sedInPlace(argv, f.value('i'), files)
	case name == "head", name == "tail":
		return filterEach(argv, files, several && !f.has('q')), true
	case name == "paste", name == "sed" && f.has('s'):
		return filterEach(argv, files, false), true
	case several && (name == "uniq" || name == "base64"):
		return notSimulated(name+" with several files", "Name one file."), true
	case several && name == "awk" && strings.Contains(f.rest[0], "FNR"):
		return notSimulated("FNR with several files", "Name one file."), true
	}

	var all strings.Builder
	readsLines := f.program != "cat" && f.program != "hexdump" && f.program != "jq"
	for _, o := range files {
		if readsLines && all.Len() > 0 && o.text != "" && !strings.HasSuffix(all.String(), "\n") {
			all.WriteByte('\n')
		}
		all.WriteString(o.text)
	}
	return c.filterText(argv, all.String())
}

// filterEach runs a filter on each file by itself.
func filterEach(argv []string, files []operand, headings bool) result {
	var parts []string
	for _, o := range files {
		r := findFilter(argv[0]).carry(argv[1:], o.text)
		if r.refusal != nil || r.exit != 0 {
			return r
		}
		if headings {
			r.out = "==> " + o.title("standard input") + " <==\n" + r.out
		}
		parts = append(parts, r.out)
	}
	if headings {
		return result{out: strings.Join(parts, "\n")}
	}
	return result{out: strings.Join(parts, "")}
}

// title returns the file's name, or what a program calls its standard input.
func (o operand) title(input string) string {
	if o.name == "-" {
		return input
	}
	return o.name
}

// sedInPlace is sed -i. The backup is written first, so that the old text is never lost.
func (c *carrier) sedInPlace(argv []string, suffix string, files []operand) (r result, ended bool) {
	for _, o := range files {
		edited := sed(argv[1:], o.text)
		if edited.refusal != nil || edited.exit != 0 {
			return edited, true
		}
		writes := []operand{{name: o.name, text: edited.out}}
		if suffix != "" {
			writes = append([]operand{{name: o.name + suffix, text: o.text}}, writes...)
		}
		for _, w := range writes {
			problem, ended := c.writeFile(w.name, w.text)
			if !ended || c.abandoned != 0 {
				return r, ended
			}
			if problem != "" {
				return mistaken(exitSedIO, "sed: cannot rename "+path.Clean(o.name)+": "+problem), true
			}
		}
	}
	return r, true
}

// cannotRead returns a filter's message and exit code for a file that it cannot read.
func cannotRead(program string, o operand) (text string, exit int) {
	var subject string
	exit = exitUsage
	switch program {
	case "grep":
	case "sed":
		subject = "can't read " + o.name
	case "sort":
		subject = "cannot read: " + o.name
	case "jq":
		subject = "error: Could not open file " + o.name
	case "awk":
		subject = "fatal: cannot open file `" + o.name + "' for reading"
	case "head", "tail":
		subject = "cannot open '" + o.name + "' for reading"
		exit = 1
	default:
		exit = 1
	}
	return cmp.Or(subject, o.name) + ": " + o.problem, exit
}
