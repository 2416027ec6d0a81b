package shell

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/posixre"
)

func egrep(args []string, in string) result { return grep(append([]string{"-E"}, args...), in) }
func fgrep(args []string, in string) result { return grep(append([]string{"-F"}, args...), in) }

// search is a grep with its flags.
type search struct {
	flags
	patterns []*posixre.Pattern

	before, after int // lines of context
	most          int // matching lines of each file

	label string // the name before each line of the current file, if any
	out   strings.Builder
	err   strings.Builder
}

// grepPlain are the letters of grep's flags without a value.
const grepPlain = "EFGovicnwxqhsarRlH"

const grepLong = "--only-matching=o --extended-regexp=E --fixed-strings=F --invert-match=v --ignore-case=i " +
	"--count=c --line-number=n --quiet=q --silent=q --regexp=e --word-regexp=w --line-regexp=x --text=a " +
	"--after-context=A --before-context=B --context=C --max-count=m --recursive=r --files-with-matches=l " +
	"--with-filename=H --no-filename=h"

// grep prints the lines that match a pattern.
func grep(args []string, in string) result {
	return grepFiles(filterFlags("grep", args), []operand{{name: "-", text: in}})
}

func grepFiles(f flags, files []operand) result {
	s := search{flags: f}
	if r, bad := s.refused(); bad {
		return r
	}
	if !s.readNumbers() || s.has('o') && s.hasContext() {
		return misused("grep")
	}
	if !s.has('e') && len(s.rest) == 0 {
		return mistaken(exitUsage, "Usage: grep [OPTION]... PATTERNS [FILE]...")
	}
	if err := s.compile(); err != nil {
		return failure("grep", exitUsage, err)
	}
	r := result{exit: 1}
	for _, file := range files {
		if s.searchFile(file) {
			r.exit = 0
		}
	}
	if !s.has('q') {
		r.out, r.err = s.out.String(), s.err.String()
	}
	for _, p := range s.patterns {
		if err := p.Err(); err != nil {
			return failure("grep", exitUsage, err)
		}
	}
	return r
}

// numberFlag gives -3 its letter.
func numberFlag(args []string, letter string) []string {
	for i, a := range args {
		if len(a) > 1 && a[0] == '-' && strings.Trim(a[1:], "0123456789") == "" {
			out := append([]string(nil), args...)
			out[i] = letter + a[1:]
			return out
		}
	}
	return args
}

func (s *search) compile() error {
	texts := s.rest
	if s.has('e') {
		texts = nil
		for i, letter := range []byte(s.set) {
			if letter == 'e' {
				texts = append(texts, s.values[i])
			}
		}
	} else {
		texts = texts[:1]
	}
	o := posixre.Options{IgnoreCase: s.has('i'), Word: s.has('w'), Line: s.has('x')}
	switch i := strings.LastIndexAny(s.set, "EFG"); {
	case i >= 0 && s.set[i] == 'E':
		o.Dialect = posixre.Extended
	case i >= 0 && s.set[i] == 'F':
		o.Dialect = posixre.Fixed
	}
	for _, text := range texts {
		for line := range strings.SplitSeq(text, "\n") {
			p, err := posixre.Compile(line, o)
			if err != nil {
				return err
			}
			s.patterns = append(s.patterns, p)
		}
	}
	return nil
}

// find returns where the next match at or behind an offset is: the leftmost, of those the longest.
func (s *search) find(line string, from int) (lo, hi int, ok bool) {
	for _, p := range s.patterns {
		if m := p.Find(line, from); m != nil && (!ok || m[0] < lo || (m[0] == lo && m[1] > hi)) {
			lo, hi, ok = m[0], m[1], true
		}
	}
	return lo, hi, ok
}

func (s *search) hasContext() bool { return strings.ContainsAny(s.set, "ABC") }

// readNumbers reads the flags that take a count, and reports whether they are valid.
func (s *search) readNumbers() (ok bool) {
	ok = true
	number := func(choices ...string) int {
		n, err := strconv.ParseUint(cmp.Or(choices...), 10, 30)
		ok = ok && err == nil
		return int(n)
	}
	s.before = number(s.value('B'), s.value('C'), "0")
	s.after = number(s.value('A'), s.value('C'), "0")
	s.most = number(s.value('m'), strconv.Itoa(deviceBytesMost))
	return ok
}

// searchFile prints what grep has to say about a file, and reports whether any line was selected.
func (s *search) searchFile(file operand) bool {
	name := file.title("(standard input)")
	if s.implied {
		name = strings.TrimPrefix(name, "./")
	}
	several := s.readsFiles() && !slices.Equal(s.files, []string{file.name})
	if s.has('H') || several && !s.has('h') {
		s.label = name
	}

	lines := split(file.text)
	var selected []int
	for i := 0; i < len(lines) && len(selected) < s.most; i++ {
		if _, _, ok := s.find(lines[i], 0); ok != s.has('v') {
			selected = append(selected, i)
		}
	}

	switch {
	case s.has('l') && len(selected) > 0:
		s.out.WriteString(name + "\n")
	case s.has('l'), s.has('q'):
	case s.has('c'):
		s.printLabel(":")
		s.out.WriteString(strconv.Itoa(len(selected)) + "\n")
	case len(selected) > 0 && !s.has('a') && strings.Contains(file.text, "\x00"):
		s.err.WriteString("grep: " + name + ": binary file matches\n")
	default:
		s.printSelected(lines, selected)
	}
	return len(selected) > 0
}

// printSelected prints lines with their context, and -- between groups that do not touch.
func (s *search) printSelected(lines []string, selected []int) {
	next := 0 // the first line that has not been printed
	for k, at := range selected {
		from := max(at-s.before, next)
		if s.hasContext() && s.out.Len() > 0 && (k == 0 || from > next) {
			s.out.WriteString("--\n")
		}
		next = min(at+s.after+1, len(lines))
		if k+1 < len(selected) {
			next = min(next, selected[k+1])
		}
		for i := from; i < next && s.out.Len() <= outputMost; i++ {
			if i == at {
				s.matched(i, lines[i])
			} else {
				s.print(i, "-", lines[i])
			}
		}
	}
}

// matched prints a line that matches, or with -o what of it does.
func (s *search) matched(i int, line string) {
	if !s.has('o') {
		s.print(i, ":", line)
		return
	}
	for from := 0; !s.has('v') && from <= len(line) && s.out.Len() <= outputMost; {
		lo, hi, ok := s.find(line, from)
		if !ok {
			return
		}
		if from = hi; lo == hi {
			from++
			continue
		}
		s.print(i, ":", line[lo:hi])
	}
}

func (s *search) print(i int, separator, text string) {
	s.printLabel(separator)
	if s.has('n') {
		s.out.WriteString(strconv.Itoa(i+1) + separator)
	}
	s.out.WriteString(text + "\n")
}

func (s *search) printLabel(separator string) {
	if s.label != "" {
		s.out.WriteString(s.label + separator)
	}
}
