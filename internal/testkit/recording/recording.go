// Package recording is the text form of command lines with all that a program asked, was answered and printed.
// test/kubectl writes it down at the real kubectl; core/kubectl's test plays it to ours. A line's first character says
// what it is:
//
//	# a comment
//	$ kubectl create -f -
//	< a line of standard input
//	: POST /api/v1/namespaces/default/pods {"body": …}
//	= 201 {"answer": …}
//	~ {"an event of a watch": …}
//	> a line of standard output
//	! a line of standard error
//	x 1
//
// Text whose last line does not end has a backslash there. An exit code of 0 is not written. A program that is
// interrupted in the end has " &" behind its command line.
package recording

import (
	"fmt"
	"strconv"
	"strings"
)

// Exchange is a request and what came back.
type Exchange struct {
	Request string // the method, the address and the body, with spaces between
	Code    int
	Answer  string
	Events  []string // of a watch
}

// Line is a command line and what came of it.
type Line struct {
	Above     string // comments and empty lines
	Command   string
	Interrupt bool // it goes on until the end of the recording
	Stdin     string
	Exchanges []Exchange
	Stdout    string
	Stderr    string
	Exit      int
}

// Read reads a recording.
func Read(text string) ([]Line, error) {
	var list []Line
	above := ""
	for n, s := range strings.Split(strings.TrimSuffix(text, "\n"), "\n") {
		if s == "" || s[0] == '#' {
			above += s + "\n"
			continue
		}
		mark, rest := s[0], strings.TrimPrefix(s[1:], " ")
		if mark == '$' {
			command, interrupt := strings.CutSuffix(rest, " &")
			list = append(list, Line{Above: above, Command: command, Interrupt: interrupt})
			above = ""
			continue
		}
		if len(list) == 0 || !list[len(list)-1].add(mark, rest) {
			return nil, fmt.Errorf("line %d is none of a recording: %q", n+1, s)
		}
	}
	return list, nil
}

func (l *Line) add(mark byte, rest string) bool {
	last := len(l.Exchanges) - 1
	var err error
	switch {
	case mark == '<':
		l.Stdin += rest + "\n"
	case mark == '>':
		l.Stdout += ended(rest)
	case mark == '!':
		l.Stderr += ended(rest)
	case mark == 'x':
		l.Exit, err = strconv.Atoi(rest)
	case mark == ':':
		l.Exchanges = append(l.Exchanges, Exchange{Request: rest})
	case mark == '=' && last >= 0:
		code, answer, _ := strings.Cut(rest, " ")
		l.Exchanges[last].Answer = answer
		l.Exchanges[last].Code, err = strconv.Atoi(code)
	case mark == '~' && last >= 0:
		l.Exchanges[last].Events = append(l.Exchanges[last].Events, rest)
	default:
		return false
	}
	return err == nil
}

// ended returns a line with its end, unless it says that it has none.
func ended(s string) string {
	if open, ok := strings.CutSuffix(s, `\`); ok {
		return open
	}
	return s + "\n"
}

// Write is the inverse of Read.
func Write(list []Line) string {
	var b strings.Builder
	for i := range list {
		l := &list[i]
		b.WriteString(l.Above + "$ " + l.Command)
		if l.Interrupt {
			b.WriteString(" &")
		}
		b.WriteByte('\n')
		marked(&b, '<', l.Stdin)
		for _, e := range l.Exchanges {
			marked(&b, ':', e.Request)
			marked(&b, '=', strconv.Itoa(e.Code)+" "+e.Answer)
			for _, event := range e.Events {
				marked(&b, '~', event)
			}
		}
		marked(&b, '>', closed(l.Stdout))
		marked(&b, '!', closed(l.Stderr))
		if l.Exit != 0 {
			marked(&b, 'x', strconv.Itoa(l.Exit))
		}
	}
	return b.String()
}

func closed(text string) string {
	if text == "" || strings.HasSuffix(text, "\n") {
		return text
	}
	return text + `\`
}

// marked writes lines with a mark in front.
func marked(b *strings.Builder, mark byte, text string) {
	if text == "" {
		return
	}
	for s := range strings.SplitSeq(strings.TrimSuffix(text, "\n"), "\n") {
		b.WriteByte(mark)
		if s != "" {
			b.WriteString(" " + s)
		}
		b.WriteByte('\n')
	}
}

// Args cuts a command line at its spaces. What stands in quotes of either kind is one word; there are no escapes.
func Args(line string) []string {
	var list []string
	word, inWord, quote := "", false, byte(0)
	for i := range len(line) {
		switch c := line[i]; {
		case quote != 0 && c == quote:
			quote = 0
		case quote == 0 && (c == '\'' || c == '"'):
			quote, inWord = c, true
		case quote == 0 && c == ' ':
			if inWord {
				list = append(list, word)
			}
			word, inWord = "", false
		default:
			word, inWord = word+line[i:i+1], true
		}
	}
	if inWord {
		list = append(list, word)
	}
	return list
}
