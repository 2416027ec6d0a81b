package shell

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/unsupported"
)

// Commands that loops are made with: read, break, continue, seq, and xargs, which is one itself.

// leave is break or continue.
func (c *carrier) leave(argv []string, s streams) {
	switch {
	case len(argv) > 1 && argv[1] != "1":
		c.refuse(&unsupported.Error{What: argv[0] + " " + argv[1], Instead: "Use " + argv[0] + " without a number."})
	case c.loops == 0:
		s.err.WriteString("sh: " + argv[0] + ": only meaningful in a loop\n")
	case argv[0] == "break":
		c.leaving = breaks
	default:
		c.leaving = continues
	}
}

// readLine is read [-r] NAME …: it takes a line off the input. separators are those of IFS.
func (c *carrier) readLine(args []string, separators string, s streams) {
	raw := false
	for len(args) > 0 && args[0] == "-r" {
		args, raw = args[1:], true
	}
	if !s.in.given || len(args) == 0 || slices.ContainsFunc(args, func(name string) bool { return !isName(name) }) {
		c.refuse(&unsupported.Error{What: "this form of read", Instead: "Use: COMMAND | while read -r NAME; do … done"})
		return
	}
	line, rest, whole := strings.Cut(s.in.text, "\n")
	if !raw && strings.Contains(line, `\`) {
		c.refuse(&unsupported.Error{What: "read without -r on a line with a backslash", Instead: "Use: read -r"})
		return
	}
	if s.in.rest != nil {
		*s.in.rest = rest
	}
	if !whole {
		c.status = 1
	}
	spaces := strings.Map(func(r rune) rune {
		if isSpace(r) {
			return r
		}
		return -1
	}, separators)
	line = strings.Trim(line, spaces)
	for i, name := range args {
		value := line
		if n := strings.IndexAny(line, separators); n >= 0 && i < len(args)-1 {
			value, line = line[:n], strings.TrimLeft(line[n:], spaces)
			if line != "" && strings.IndexByte(separators, line[0]) >= 0 {
				line = strings.TrimLeft(line[1:], spaces)
			}
		} else {
			line = ""
		}
		c.vars = c.vars.With(Var{Name: name, Value: value})
	}
}

// seqMost bounds how many numbers seq prints.
const seqMost = 1 << 17

// seq prints the numbers of a row.
func (c *carrier) seq(args []string, s streams) {
	row := []int{1, 1, 0} // first, step, last
	switch list := numbers(args); {
	case len(list) == 1:
		row[2] = list[0]
	case len(list) == 2:
		row[0], row[2] = list[0], list[1]
	case len(list) == 3 && list[1] != 0:
		row = list
	default:
		c.refuse(&unsupported.Error{What: "this form of seq", Instead: "Use: seq [FIRST [STEP]] LAST"})
		return
	}
	for n, count := row[0], 0; (row[1] > 0) == (n <= row[2]) || n == row[2]; n += row[1] {
		if count++; count > seqMost {
			c.refuse(&unsupported.Error{What: "seq with more than " + strconv.Itoa(seqMost) + " numbers",
				Instead: "To write many keys, run: load 100/s"})
			return
		}
		s.out.WriteString(c.bounded(strconv.Itoa(n) + "\n"))
	}
}

// numbers reads whole numbers. It returns none if one is not.
func numbers(args []string) (list []int) {
	for _, a := range args {
		n, err := strconv.ParseInt(a, 10, 32)
		if err != nil {
			return nil
		}
		list = append(list, int(n))
	}
	return list
}

// xargsFlags takes off the flags of xargs: the command is behind them.
func xargsFlags(args []string) (f flags, command []string) {
	n := 0
	for ; n < len(args) && strings.HasPrefix(args[n], "-"); n++ {
		if len(args[n]) == 2 && strings.Contains("nIPL", args[n][1:]) {
			n++
		}
	}
	n = min(n, len(args))
	return parseFlags(args[:n], "r", "nIPL", "--no-run-if-empty=r --max-args=n"), args[n:]
}

// xargsMade returns the commands that xargs makes of a text: one with all of it as arguments, -n with so many each, or
// -I one a line, with the line in the place of a mark.
func xargsMade(args []string, text string) (all [][]string, ok bool) {
	f, command := xargsFlags(args)
	size, err := strconv.Atoi(cmp.Or(f.value('n'), f.value('L'), "0"))
	if f.bad != "" || err != nil {
		return nil, false
	}
	if len(command) == 0 {
		command = []string{"echo"}
	}
	if mark := f.value('I'); mark != "" {
		for _, line := range xargsWords(text, "\n") {
			if line = strings.TrimLeft(line, " \t"); line != "" {
				argv := make([]string, len(command))
				for i, a := range command {
					argv[i] = strings.ReplaceAll(a, mark, line)
				}
				all = append(all, argv)
			}
		}
		return all, true
	}
	if f.has('L') {
		lines := slices.DeleteFunc(split(text), func(line string) bool { return strings.TrimSpace(line) == "" })
		for group := range slices.Chunk(lines, max(size, 1)) {
			all = append(all, slices.Concat(command, xargsWords(strings.Join(group, "\n"), " \t\n")))
		}
		return all, true
	}
	list := xargsWords(text, " \t\n")
	for first := !f.has('r'); first || len(list) > 0; first = false {
		n := len(list)
		if size > 0 {
			n = min(size, n)
		}
		all = append(all, append(command[:len(command):len(command)], list[:n]...))
		list = list[n:]
	}
	return all, true
}

// xargsWords splits a text at separators, and removes quotes and backslashes as xargs does.
func xargsWords(text, separators string) (words []string) {
	var word []byte
	quote, started := byte(0), false
	for i := 0; i <= len(text); i++ {
		switch {
		case i == len(text) || quote == 0 && strings.IndexByte(separators, text[i]) >= 0:
			if started {
				words = append(words, string(word))
			}
			word, started = word[:0], false
			continue
		case quote != 0 && text[i] == quote:
			quote = 0
		case quote == 0 && (text[i] == '"' || text[i] == '\''):
			quote = text[i]
		case quote == 0 && text[i] == '\\' && i+1 < len(text):
			i++
			fallthrough
		default:
			word = append(word, text[i])
		}
		started = true
	}
	return words
}
