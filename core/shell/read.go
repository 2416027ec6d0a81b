package shell

import (
	"errors"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// The limits of a program: it may come from a stranger.
const (
	depthMost    = 16  // groups and substitutions in each other
	commandsMost = 200 // of one item: it is carried out anew for each answer
)

// Error is a mistake in a text, or something in it that is not carried out.
type Error struct {
	Mistake script.Error
	More    bool   // the text may go on: an open quote, a | or a \ at its end, a here-document
	Paste   *Paste // always nil, since commands read files themselves

	NotSimulated bool // a real shell might run the text, but it has a program or a construct that this one lacks
}

// Paste is what a text wants that reads a file: the file's text instead. Text puts it in.
type Paste struct {
	File          string
	before, after string
}

// Text returns the program with the text in place of the file.
func (p *Paste) Text(text string) string {
	if !strings.HasSuffix(text, "\n") {
		text += "\n"
	}
	line, rest, _ := strings.Cut(p.after, "\n")
	return p.before + hereDocument(text, line) + "\n" + rest
}

// Error returns the mistake with its place.
func (e *Error) Error() string { return e.Mistake.Error() }

// Message is Error for translation.
func (e *Error) Message() msg.Text { return e.Mistake.Message() }

// Unwrap lets errors.As find the mistake as the language's own.
func (e *Error) Unwrap() error { return &e.Mistake }

// Read reads a text of one or more lines.
func Read(text string) (*Program, error) { return Vars(nil).Read(text) }

// Read is the function Read for a shell that may have aliases.
func (vs Vars) Read(text string) (*Program, error) { return vs.read(text, false) }

// read is Read for a text that may be fed standard input, as in: ssh n2 'cat > f' <<EOF.
func (vs Vars) read(text string, fed bool) (*Program, error) {
	if len(text) > script.ShellBytesMax {
		return nil, &Error{Mistake: *script.NewError(1, 1,
			msg.New("The script is %d bytes long. The limit is %d.", len(text), script.ShellBytesMax))}
	}
	clean, notes := notation(text)
	r := &reader{text: clean, notes: notes, vars: vs}
	r.strange()
	items := r.all()
	if r.problem() == nil {
		checker{r}.items(items, fed)
	}
	if r.problem() != nil {
		return nil, r.problem()
	}
	return &Program{Notes: msg.Strings(r.notes), Remarks: r.notes, items: items, text: clean, vars: r.vars}, nil
}

// all reads the whole text.
func (r *reader) all() []item {
	items := r.list("")
	if len(r.docs) > 0 {
		r.unfinished(r.docs[0].at, "The here-document is not closed. End it with a line that has only %s.", r.docs[0].end)
	}
	if r.err == nil && r.pos < len(r.text) {
		r.fail(r.pos, "Unexpected %q. If it is text, quote it.", r.text[r.pos:r.pos+1])
	}
	return items
}

// list reads items up to the end, or one of the closing marks: ")", "}" or "elif else fi".
func (r *reader) list(closing string) []item {
	if r.depth++; r.depth > depthMost {
		r.fail(r.pos, "Commands are nested too deeply. The limit is %d.", depthMost)
	}
	var list []item
	for r.lines(); r.pos < len(r.text) && r.closed(closing) == ""; r.lines() {
		list = append(list, r.item())
		if r.closed(closing) == "" && r.take(";") && r.at(";") {
			r.fail(r.pos, "Unexpected ;;. Use a single semicolon.")
		}
	}
	r.depth--
	return list
}

// closed returns which of the marks that can end a list stands here. All but ) and ;; are words: they end one only
// if they stand alone.
func (r *reader) closed(closing string) string {
	rest := r.rest()
	for word := range strings.FieldsSeq(closing) {
		behind, ok := strings.CutPrefix(rest, word)
		if ok && (word == ")" || word == ";;" || behind == "" || strings.IndexByte(ends, behind[0]) >= 0) {
			return word
		}
	}
	return ""
}

// item reads an and-or list and the mark behind it.
func (r *reader) item() item {
	if r.depth == 1 {
		r.commands = 0
	}
	start := r.pos
	it := item{}
	it.line, _ = place(r.text, start)
	for {
		it.pipes = append(it.pipes, r.pipeline())
		r.blanks()
		or := r.at("||")
		if !or && !r.at("&&") {
			break
		}
		mark := r.pos
		r.pos += 2
		it.or = append(it.or, or)
		r.goesOn(mark)
	}
	it.text = strings.TrimSpace(r.text[start:r.pos])
	if r.at("&") {
		r.pos++
		it.background = true
	}
	return it
}

// goesOn refuses the end of the text behind a mark.
func (r *reader) goesOn(mark int) {
	r.lines()
	if r.pos == len(r.text) {
		r.unfinished(mark, "The line ends with %s. Add a command after it.",
			strings.TrimSpace(r.text[mark:min(mark+2, len(r.text))]))
	}
}

func (r *reader) pipeline() pipeline {
	var p pipeline
	if r.at("! ") {
		r.pos += 2
		p.not = true
		r.blanks()
	}
	for {
		if len(p.commands) == 0 {
			if c, ok := r.raw(); ok {
				p.commands = append(p.commands, c)
				return p
			}
		}
		p.commands = append(p.commands, r.command())
		r.blanks()
		if !r.at("|") || r.at("||") {
			return p
		}
		mark := r.pos
		if r.pos++; r.at("&") {
			r.refuse(mark, msg.Raw("|&"), msg.Mark("Use: 2>&1 |"))
			r.pos++
		}
		r.goesOn(mark)
	}
}

// raw reads a command of the language whose own marks mean something else to a shell: split n1 | n2, cut n1 > n2.
func (r *reader) raw() (c command, ok bool) {
	rest := r.rest()
	starts := func(name string) bool { return strings.HasPrefix(rest, name) }
	names := []string{"split", "cut", "mend", "latency"}
	if !slices.ContainsFunc(names, starts) { // Splitting the whole text for every command would be slow.
		return c, false
	}
	list := strings.Fields(rest)
	if len(list) < 2 || !slices.Contains(names, list[0]) || list[1][0] == '-' {
		return c, false
	}
	n := strings.IndexAny(rest, "\n;&#)")
	if n < 0 {
		n = len(rest)
	}
	if isNamesake(strings.Fields(rest[:n])) {
		return c, false
	}
	c = command{at: r.pos, raw: strings.TrimSpace(rest[:n])}
	if _, err := script.Parse(c.raw); err != nil {
		var e *script.Error
		if errors.As(err, &e) {
			r.objectWith(min(r.pos+e.Col-1, len(r.text)), e.Problem(), false)
		}
	}
	for field := range strings.FieldsSeq(c.raw) {
		start := r.pos + strings.Index(r.text[r.pos:], field)
		r.pos = start + len(field)
		c.written = append(c.written, spelled{r.since(start), word{{text: field}}})
	}
	r.pos = c.at + n
	return c, true
}

// command reads a simple command or a group.
func (r *reader) command() command {
	r.blanks()
	c := command{at: r.pos}
	if r.commands++; r.commands > commandsMost {
		r.fail(r.pos, "This line has more than %d commands. Split it into several lines.", commandsMost)
	}
	if r.reserved(&c) {
		return c
	}
	for {
		r.blanks()
		switch {
		case r.redirect(&c), r.assignment(&c):
		case r.pos == len(r.text) || strings.IndexByte("\n;&|)", r.text[r.pos]) >= 0:
			if len(c.words)+len(c.assigns)+len(c.redirects) == 0 {
				r.fail(r.pos, "A command is missing here. Add one, such as etcdctl get color.")
			}
			r.brackets(&c)
			return c
		case r.at("("):
			if r.parenthesis(&c) {
				return c
			}
		case len(c.words) > 0 && c.isBare():
			c.words = append(c.words, r.wordOf(&c))
		default:
			c.words = append(c.words, r.braces(r.wordOf(&c))...)
		}
	}
}

// wordOf reads a word, and keeps it in the command as it is written.
func (r *reader) wordOf(c *command) word {
	start := r.pos
	w := r.word()
	c.written = append(c.written, spelled{r.since(start), w})
	return w
}

// isBare reports whether the command is written in the script language, whose words have no braces to expand.
func (c *command) isBare() bool {
	first, _ := c.words[0].fixed()
	if first == "cut" && len(c.words) > 1 { // The network's cut has no flags.
		second, _ := c.words[1].fixed()
		return !isFlag(second)
	}
	return first != "kubectl" && (script.IsCommand(first) || first == "[[")
}

// brackets makes [[ … ]] a command whose words are not split, as [ "$x" = a ] is one.
func (r *reader) brackets(c *command) {
	name := func(i int) string {
		text, _ := c.words[i].fixed()
		return text
	}
	n := len(c.words) - 1
	if n < 0 || name(0) != "[[" {
		return
	}
	if name(n) != "]]" {
		r.refuse(c.at, msg.New("[[ … ]] containing && or ||"), msg.Mark("Use: [[ … ]] && [[ … ]]"))
		return
	}
	for i, w := range c.words {
		for k := range w {
			pattern := w[k].kind == literal && !w[k].quoted && strings.ContainsAny(w[k].text, "*?[")
			if pattern && i > 0 || name(i) == "=~" {
				r.refuse(c.at, msg.New("[[ … ]] with a pattern"), msg.Mark("Use: COMMAND | grep -q PATTERN"))
				return
			}
			w[k].quoted = true
		}
	}
}

// parenthesis refuses one that stands behind a word. It reports whether that ends the command.
func (r *reader) parenthesis(c *command) bool {
	switch {
	case len(c.words) == 1 && len(c.assigns) == 0 && strings.HasPrefix(strings.TrimLeft(r.text[r.pos+1:], " "), ")"):
		r.refuse(c.at, msg.New("defining a function"), msg.Mark("Paste the function's commands where it is called."))
		r.function(c, c.words[0])
		return true
	case slices.ContainsFunc(c.words, func(w word) bool { text, _ := w.fixed(); return text == "=~" }):
		r.refuse(c.at, msg.New("[[ … ]] with a pattern"), msg.Mark("Use: COMMAND | grep -q PATTERN"))
	case len(c.words) == 0:
		r.refuse(r.pos, msg.New("a list in parentheses"), msg.Mark("Put the values in one quoted string."))
	default:
		r.object(r.pos,
			"Unexpected parenthesis. If you copied a choice such as (A|B) from a manual, pick one. If it is text, quote it.")
	}
	start := r.pos
	r.skipBalanced('(', ')')
	c.written = append(c.written, spelled{r.since(start), word{{text: r.text[start:r.pos]}}})
	return false
}

// assignment reads NAME=VALUE in front of a command.
func (r *reader) assignment(c *command) bool {
	n := 0
	rest := r.rest()
	for n < len(rest) && isName(rest[:n+1]) {
		n++
	}
	if len(c.words) > 0 || n == 0 || !strings.HasPrefix(rest[n:], "=") {
		return false
	}
	start := r.pos
	r.pos += n + 1
	a := assign{name: rest[:n]}
	if r.at("(") {
		r.refuse(r.pos, msg.New("an array"), msg.Mark("Put the values in one quoted string."))
		r.skipBalanced('(', ')')
	}
	if r.pos < len(r.text) && strings.IndexByte(" \t\n;&|)", r.text[r.pos]) < 0 {
		a.value = r.word()
	}
	c.assigns = append(c.assigns, a)
	c.written = append(c.written, spelled{r.since(start), append(word{{text: a.name + "="}}, a.value...)})
	return true
}

func isName(s string) bool {
	for i, b := range []byte(s) {
		if b != '_' && (b < 'a' || b > 'z') && (b < 'A' || b > 'Z') && (i == 0 || b < '0' || b > '9') {
			return false
		}
	}
	return s != ""
}

// redirect reads a redirection.
func (r *reader) redirect(c *command) bool {
	rest := r.rest()
	d := redirect{fd: -1}
	if rest != "" && rest[0] >= '0' && rest[0] <= '9' && len(rest) > 1 && (rest[1] == '<' || rest[1] == '>') {
		d.fd = int(rest[0] - '0')
		rest = rest[1:]
	}
	both := strings.HasPrefix(rest, "&>") // as bash has it
	for _, op := range []string{"&>>", "&>", "<<<", "<<-", "<<", "<&", "<>", ">>", ">&", ">|", "<(", ">(", "<", ">"} {
		if strings.HasPrefix(rest, op) {
			d.op = op
			break
		}
	}
	if d.op == "" {
		return false
	}
	mark := r.pos
	if d.fd > 2 {
		r.refuse(mark, msg.New("file descriptor %d", d.fd), msg.Mark("Use standard output or standard error."))
	}
	r.pos = len(r.text) - len(rest) + len(d.op)
	if d.fd < 0 && d.op[0] != '<' {
		d.fd = 1
	}
	r.redirected(c, d, mark, both)
	return true
}

// redirected reads what stands behind the mark of a redirection.
func (r *reader) redirected(c *command, d redirect, mark int, both bool) {
	switch d.op {
	case "<&", "<>", ">|":
		r.refuse(mark, msg.Raw(d.op), msg.Mark("Use a pipe or <<EOF."))
	case "<(", ">(":
		r.refuse(mark, msg.Raw(d.op+"…)"), msg.Mark("Use a pipe, or write the output to a file first."))
		r.pos--
		r.skipBalanced('(', ')')
		return
	}
	dash := d.op == "<<-"
	if r.blanks(); r.pos == len(r.text) || strings.IndexByte("\n;&|()<>", r.text[r.pos]) >= 0 {
		r.fail(mark, "There is nothing after %s. Add a file name.", d.op)
		return
	}
	start := r.pos
	d.target = r.word()
	d.span = r.since(mark)
	switch d.op {
	case "<<", "<<-":
		d.op = "<<"
		d.body = r.document(d.target, r.text[start:r.pos], start, dash)
	case "<<<":
		body := append(d.target[:len(d.target):len(d.target)], part{text: "\n", quoted: true})
		d.op, d.target, d.body = "<<", nil, &body
	case "&>", "&>>":
		d.op = d.op[1:]
	case ">&":
		if to, ok := d.target.fixed(); ok && to != "1" && to != "2" {
			if strings.Trim(to, "-0123456789") == "" {
				r.refuse(mark, msg.Raw(d.op+to), msg.Mark("Use: 2>&1"))
			}
			d.op, both = ">", true
		}
	}
	c.redirects = append(c.redirects, d)
	if both {
		c.redirects = append(c.redirects, redirect{fd: 2, op: ">&", target: word{{text: "1"}}})
	}
}
