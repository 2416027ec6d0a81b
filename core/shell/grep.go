package shell

import (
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
}

// grepPlain are the letters of grep's flags without a value.
const grepPlain = "EFGovicnwxqhsa"

const grepLong = "--only-matching=o --extended-regexp=E --fixed-strings=F --invert-match=v --ignore-case=i " +
	"--count=c --line-number=n --quiet=q --silent=q --regexp=e --word-regexp=w --line-regexp=x --text=a"

// grep prints the lines that match a pattern.
func grep(args []string, in string) result {
	s := search{flags: parseFlags(args, grepPlain, "e", grepLong)}
	files := 1
	if s.has('e') {
		files = 0
	}
	if r, bad := s.refused("grep", files); bad {
		return r
	}
	if files == 1 && len(s.rest) == 0 {
		return mistaken(exitUsage, "Usage: grep [OPTION]... PATTERNS [FILE]...")
	}
	if err := s.compile(); err != nil {
		return failure("grep", exitUsage, err)
	}
	r := s.lines(in)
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

func (s *search) lines(in string) result {
	var b strings.Builder
	count := 0
	for i, line := range split(in) {
		if _, _, ok := s.find(line, 0); ok == s.has('v') {
			continue
		}
		if count++; !s.has('c') && !s.has('q') {
			s.matched(&b, i, line)
		}
	}
	if s.has('c') && !s.has('q') {
		b.WriteString(strconv.Itoa(count) + "\n")
	}
	return result{out: b.String(), exit: 1 - signum(count)}
}

// matched prints a line that matches, or with -o what of it does.
func (s *search) matched(b *strings.Builder, i int, line string) {
	if !s.has('o') {
		s.print(b, i, line)
		return
	}
	for from := 0; !s.has('v') && from <= len(line); {
		lo, hi, ok := s.find(line, from)
		if !ok {
			return
		}
		if from = hi; lo == hi {
			from++
			continue
		}
		s.print(b, i, line[lo:hi])
	}
}

func (s *search) print(b *strings.Builder, i int, text string) {
	if s.has('n') {
		b.WriteString(strconv.Itoa(i+1) + ":")
	}
	b.WriteString(text + "\n")
}
