package shell

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Expanding words: variables, substitutions, arithmetic, field splitting and wildcards.

// fields expands words to arguments. What comes out of variables and substitutions without quotes is split at its
// spaces.
func (c *carrier) fields(words []word) (argv []string, ended bool) {
	for _, w := range words {
		list, ended := c.split(w)
		if !ended {
			return nil, false
		}
		if len(list) == 1 && c.dropsUnset(w, list[0]) {
			continue
		}
		if len(list) == 1 && w.hasWildcard() {
			list, ended = c.glob(list[0])
			if !ended {
				return nil, false
			}
		}
		argv = append(argv, list...)
	}
	return argv, true
}

// dropsUnset drops an --endpoints= that names nobody, because its variable is not set.
func (c *carrier) dropsUnset(w word, text string) bool {
	if text != "--endpoints=" || len(w) < 2 {
		return false
	}
	c.addNote(msg.New("--endpoints= is empty, so the client uses its default endpoints"))
	return true
}

func (c *carrier) addNote(text msg.Text) {
	for _, n := range c.notes {
		if n.String() == text.String() {
			return
		}
	}
	c.notes = append(c.notes, text)
}

func (c *carrier) split(w word) (list []string, ended bool) {
	var b strings.Builder
	has := false
	cut := func() {
		if has {
			list = append(list, b.String())
			b.Reset()
		}
		has = false
	}
	w = c.chosen(w)
	for i := range w {
		text, ended := c.part(&w[i])
		if !ended {
			return nil, false
		}
		if w[i].quoted {
			b.WriteString(text)
			has = true
			continue
		}
		separators, set := c.vars.Get("IFS")
		if !set || w[i].kind == literal {
			separators = " \t\n"
		}
		afterBlank := false // a comma after a blank does not end a second field
		for _, char := range []byte(text) {
			switch {
			case strings.IndexByte(separators, char) < 0:
				b.WriteByte(char)
				has, afterBlank = true, false
			case isSpace(rune(char)):
				afterBlank = afterBlank || has
				cut()
			default:
				has, afterBlank = !afterBlank, false
				cut()
			}
		}
	}
	cut()
	return list, true
}

func isSpace(r rune) bool { return r == ' ' || r == '\t' || r == '\n' }

// value expands a word to one text.
func (c *carrier) value(w word) (text string, ended bool) {
	var b strings.Builder
	w = c.chosen(w)
	for i := range w {
		s, ended := c.part(&w[i])
		if !ended {
			return "", false
		}
		b.WriteString(s)
	}
	return b.String(), true
}

// chosen puts the word of ${name:-word} and its relatives in its place, where it is taken.
func (c *carrier) chosen(w word) word {
	var out word
	for _, p := range c.expandTilde(w) {
		if p.op == "" {
			out = append(out, p)
			continue
		}
		value, set := c.vars.Get(p.text)
		if strings.HasPrefix(p.op, ":") {
			set = set && value != ""
		}
		// ${name-word} takes the word if the variable is not set, and ${name+word} if it is.
		switch other := strings.HasSuffix(p.op, "-") != set; {
		case strings.HasSuffix(p.op, "?"):
			if set {
				p.op, p.other = "", nil
			}
			out = append(out, p)
		case other:
			out = append(out, c.chosen(p.other)...)
		case p.quoted || set:
			p.op, p.other = "", nil
			if !set {
				p = part{quoted: true}
			}
			out = append(out, p)
		}
	}
	return out
}

// expandTilde replaces a leading ~ with the home directory. Without hosts=, paths keep it, and it means the root.
func (c *carrier) expandTilde(w word) word {
	if c.context.Home == "" || len(w) == 0 || w[0].kind != literal || w[0].quoted ||
		w[0].text != "~" && !strings.HasPrefix(w[0].text, "~/") {
		return w
	}
	return append(word{{text: c.context.Home + w[0].text[1:]}}, w[1:]...)
}

// part expands a part of a word.
func (c *carrier) part(p *part) (text string, ended bool) {
	switch p.kind {
	case variable:
		if p.text == "?" {
			return strconv.Itoa(c.status), true
		}
		if p.text == "!" {
			return c.lastJob()
		}
		if p.op != "" { // chosen leaves only a ${name:?text} that is not set
			text, ended = c.value(p.other)
			if ended {
				c.abandon(1, "sh: "+p.text+": "+cmp.Or(text, "parameter null or not set")+"\n")
				c.quits, c.fails = true, true
			}
			return "", ended
		}
		return trimmed(c.lookup(p.text), p.trim), true
	case sum:
		text := p.text
		if p.other != nil { // it has commands in it
			text, ended = c.value(p.other)
			if !ended {
				return "", false
			}
		}
		n, msg := evaluate(text, func(name string) string { return c.lookup(name) })
		if msg != "" {
			c.abandon(1, "sh: "+msg+"\n")
			return "", true
		}
		return strconv.FormatInt(n, 10), true
	case output:
		if c.abandoned != 0 {
			return "", true
		}
		var b strings.Builder
		back := c.apart()
		c.mode = GoesOn // as in bash
		if !c.items(p.items, input{}, &b) {
			return "", false
		}
		back()
		c.taken++
		return c.bounded(strings.TrimRight(b.String(), "\n")), true
	}
	return p.text, true
}

// bounded refuses text once the item has made too much of it.
func (c *carrier) bounded(text string) string {
	c.made += len(text)
	if c.made > outputMost && text != "" {
		c.refuse(tooMuchText())
		return ""
	}
	return text
}

// lookup returns the value of a variable. Handbooks take for granted that some are set: NODE1, HOST_2 and the like are
// members here.
func (c *carrier) lookup(name string) string {
	value, set := c.vars.Get(name)
	if set {
		return c.bounded(value)
	}
	for _, prefix := range []string{"NODE", "NODE_", "HOST_", "HOST", "NAME_"} {
		if n, ok := strings.CutPrefix(name, prefix); ok && len(n) == 1 && n[0] >= '1' && n[0] <= '9' {
			c.addNote(msg.New("$%s is not set, so n%s was used instead", name, n))
			return "n" + n
		}
	}
	switch name { // bash sets these itself
	case workingDirectory:
		return c.absolute(".")
	case "HOME":
		if c.context.Home != "" {
			return c.context.Home
		}
	case "UID", "EUID":
		return "0"
	case "RANDOM", "SRANDOM", "SECONDS", "EPOCHSECONDS", "LINENO", "PPID", "PIPESTATUS", "HOSTNAME", "BASH_SOURCE":
		c.refuse(&unsupported.Error{What: "$" + name, Instead: "Set it yourself, as in: " + name + "=1"})
		return ""
	}
	if c.options.Nounset && name != "HOME" {
		c.abandon(1, "sh: "+name+": unbound variable\n")
		c.quits, c.fails = true, true
		return ""
	}
	c.addNote(msg.New("$%s is not set, so it expands to nothing", name))
	return ""
}
