package shell

import (
	"cmp"
	"encoding/base64"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/script"
)

// work is what each of them does.
var work = [...]struct {
	name string
	do   func(args []string, in string) result
}{
	{"grep", grep},
	{"egrep", egrep},
	{"fgrep", fgrep},
	{"cut", cut},
	{"head", head},
	{"tail", tail},
	{"wc", wc},
	{"sort", sortLines},
	{"uniq", uniq},
	{"sed", sed},
	{"tr", tr},
	{"jq", func(args []string, in string) result { return jqText(args, in, nil, "") }},
	{"awk", awkText},
	{"cat", cat},
	{"base64", base64Text},
	{"paste", paste},
}

// carry gives a filter its arguments and its input.
func (f *filter) carry(args []string, in string) result {
	for _, w := range work {
		if w.name == f.name {
			return w.do(args, in)
		}
	}
	return result{}
}

// filter gives a filter its input. While more is to come it sees whole lines only.
func (c *carrier) filter(argv []string, s streams) bool {
	f := findFilter(argv[0])
	if !s.in.given && needsInput(argv) {
		c.refuse(withoutPipe(argv[0]))
		return true
	}
	text := s.in.text
	if s.in.rest != nil {
		*s.in.rest = ""
	}
	if s.in.open {
		if !f.streams || counts(argv) {
			return false
		}
		text = text[:strings.LastIndexByte(text, '\n')+1]
	}
	var r result
	if argv[0] == "jq" {
		var now strings.Builder
		needsTime := strings.Contains(strings.Join(argv, " "), "now")
		if needsTime && !c.call(&Wanted{Date: "%s.%N"}, streams{out: &now, err: s.err}) {
			return false
		}
		r = jqText(argv[1:], text, c.vars.Environment(), strings.TrimRight(strings.TrimRight(now.String(), "0\n"), "."))
	} else {
		r = f.carry(argv[1:], text)
	}
	if s.in.open && (r.err != "" || r.refusal != nil) { // a mistake in its arguments: said once, at the end
		return false
	}
	if r.refusal != nil {
		c.refuse(r.refusal)
		return true
	}
	s.out.WriteString(c.bounded(r.out))
	s.err.WriteString(r.err)
	c.status = r.exit
	return !s.in.open
}

// needsInput reports whether a filter reads its standard input.
func needsInput(argv []string) bool {
	switch argv[0] {
	case "jq":
		c, _, _ := jqCommand(argv[1:])
		return !c.NullInput
	case "awk":
		return !slices.ContainsFunc(argv, func(arg string) bool { return strings.HasPrefix(arg, "BEGIN") })
	}
	return true
}

func withoutPipe(name string) *unsupported.Error {
	return &unsupported.Error{What: name + " reading a file or the terminal",
		Instead: "Pipe a command into it, as in: etcdctl get /config --prefix | " + name + " …"}
}

// counts reports whether a filter that prints at once has to see all first, for a flag that it has: grep -c, head -n
// -1.
func counts(argv []string) bool {
	switch argv[0] {
	case "grep", "egrep", "fgrep":
		s := parseFlags(argv[1:], grepPlain, "e", grepLong)
		return s.has('c') || s.has('q')
	case "awk":
		return slices.ContainsFunc(argv, func(arg string) bool { return strings.Contains(arg, "END") })
	case "head":
		s := parseFlags(numberFlag(argv[1:], "-n"), "q", "nc", amountLong)
		return strings.HasPrefix(s.value('n')+s.value('c'), "-")
	case "sed":
		s := parseFlags(argv[1:], sedPlain, "e", sedLong)
		prog, _ := s.sedProgram()
		for _, c := range prog {
			for _, a := range c.at {
				if a.last {
					return true
				}
			}
		}
	}
	return false
}

func cat(args []string, in string) result {
	f := parseFlags(args, "", "", "")
	if r, bad := f.refused("cat", 0); bad {
		return r
	}
	return result{out: in}
}

// paste joins lines.
func paste(args []string, in string) result {
	f := parseFlags(args, "s", "d", "--serial=s --delimiters=d")
	if r, bad := f.refused("paste", 0); bad || !f.has('s') || len(f.value('d')) > 1 {
		if bad {
			return r
		}
		return misused("paste")
	}
	by := "\t"
	if f.has('d') {
		by = f.value('d')
	}
	return result{out: strings.Join(split(in), by) + "\n"}
}

// base64Text writes a text as base64, 76 characters to a line, or reads it.
func base64Text(args []string, in string) result {
	f := parseFlags(args, "d", "w", "--decode=d --wrap=w")
	if r, bad := f.refused("base64", 0); bad {
		return r
	}
	if f.has('d') {
		plain, err := base64.StdEncoding.DecodeString(in)
		if err != nil {
			return result{out: string(plain), err: "base64: invalid input\n", exit: 1}
		}
		return result{out: string(plain)}
	}
	width, err := strconv.Atoi(cmp.Or(f.value('w'), "76"))
	if err != nil || width < 0 {
		return mistaken(1, "base64: invalid wrap size: "+script.Word(f.value('w')))
	}
	text := base64.StdEncoding.EncodeToString([]byte(in))
	if width == 0 {
		return result{out: text}
	}
	var b strings.Builder
	for ; text != ""; text = text[min(width, len(text)):] {
		b.WriteString(text[:min(width, len(text))] + "\n")
	}
	return result{out: b.String()}
}

// Filter carries out a filter by itself: its name and arguments, on a text.
func Filter(argv []string, in string) (stdout, stderr string, exit int) {
	f := findFilter(argv[0])
	if f == nil {
		return "", argv[0] + ": not found\n", exitUnknown
	}
	r := f.carry(argv[1:], in)
	if r.refusal != nil {
		return "", unsupported.Text(r.refusal.What, r.refusal.Instead), unsupported.Exit
	}
	return r.out, r.err, r.exit
}
