package shell

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// The exit codes of a shell.
const (
	exitUsage   = 2
	exitUnknown = 127
)

// builtins are the commands that a shell carries out itself, or that might as well be.
var builtins = [...]string{":", "true", "false", "echo", "printf", "export", "readonly", "unset", "set", "sleep",
	"date", "wait", "exit", "test", "[", "[[", "read", "break", "continue", "seq", "xargs", "cd", "pwd", "mkdir",
	"alias", "unalias", "source", ".", "jobs", "kill", "tee", "touch", "dd", "scp", "vi", "vim", "nano",
	"rm", "rmdir", "mv", "cp", "ls", "sha256sum", "hostname", "pgrep", "pidof", "env", "dirname", "basename"}

func isBuiltin(name string) bool {
	for _, b := range builtins {
		if b == name {
			return true
		}
	}
	return false
}

// run carries out a command with its arguments.
func (c *carrier) run(argv []string, env Vars, s streams, piped bool) bool {
	m := c.find(argv, piped || s.in.given && !script.IsCommand(argv[0]))
	if m.container != nil && m.kind != refused {
		return c.inContainer(m, s)
	}
	return c.dispatch(m, env, s)
}

func (c *carrier) dispatch(m meant, env Vars, s streams) bool {
	if refusal := c.outsideVolumes(m); refusal != nil {
		c.refuse(refusal)
		return true
	}
	switch m.kind {
	case refused:
		c.refuse(m.refusal)
		return true
	case operated:
		return c.operate(m, env, s)
	case listing:
		return c.ps(m.argv, s)
	case metric:
		return c.call(&Wanted{Metric: m.argv[0]}, s)
	case located:
		c.locate(m.argv, s)
		return true
	case scripted:
		return c.runFile(m, env, s)
	case rootLogin:
		if c.context.Home != "" {
			c.vars = c.vars.enterRootLogin()
		}
		c.status = 0
		return true
	case tool:
		return c.tool(m, env, s)
	case language:
		if s.in.open {
			return false
		}
		return c.call(&Wanted{Line: line(m.argv), Stdin: s.in.whole()}, s)
	case filtered:
		return c.filter(m.argv, s)
	case builtin:
		return c.builtin(m.argv, env, s)
	case texted:
		return c.text(m, env, s)
	case nothing:
		if len(m.argv) > 0 {
			c.addNote(msg.New("%s has no effect here", base(m.argv[0])))
		}
		c.status = 0
		return true
	}
	c.complain(&s, exitUnknown, "sh: "+m.argv[0]+": not found")
	return true
}

// locate is which and command -v.
func (c *carrier) locate(names []string, s streams) {
	c.status = 1 - signum(len(names))
	for _, name := range names {
		switch {
		case name == "-a":
		case find([]string{base(name)}, true).kind == unknown, absent(base(name)) != nil:
			c.status = 1
		default:
			s.out.WriteString("/usr/local/bin/" + base(name) + "\n")
		}
	}
}

// find remembers what has been found: a loop asks for the same commands over and over.
func (c *carrier) find(argv []string, piped bool) meant {
	key := strings.Join(argv, "\x00")
	if piped {
		key += "\x00|"
	}
	m, ok := c.found[key]
	if !ok {
		if m = find(argv, piped); c.found == nil {
			c.found = map[string]meant{}
		}
		c.found[key] = m
	}
	return m
}

// line writes arguments as a line of the language.
func line(argv []string) string {
	words := make([]string, len(argv))
	for i, a := range argv {
		if words[i] = script.Word(a); strings.HasPrefix(a, "-") {
			words[i] = a
		}
	}
	return strings.Join(words, " ")
}

func (in *input) whole() *string {
	if !in.given {
		return nil
	}
	return &in.text
}

// tool carries out etcdctl or etcdutl.
func (c *carrier) tool(m meant, env Vars, s streams) bool {
	if s.in.open {
		return false
	}
	all := c.vars
	for _, list := range []Vars{m.env, env} {
		for _, v := range list {
			all = all.With(v)
		}
	}
	if m.within == 0 {
		m.within, m.killed = c.limit.within, c.limit.killed
	}
	w := &Wanted{Argv: m.argv, Env: all.Environment(), Within: m.within, Killed: m.killed, Stdin: s.in.whole()}
	w.home = c.context.Home
	w.pod = c.pod
	w.shorthand = m.shorthand != ""
	if w.Dir, _ = c.vars.Get(workingDirectory); c.member != 0 {
		w.Member = script.MemberName(c.member)
	}
	return c.call(w, s)
}

// call wants a command carried out, or takes what it has answered.
func (c *carrier) call(w *Wanted, s streams) bool {
	if c.used == len(c.answers) {
		if c.want == nil && (c.used == 0 || c.answers[c.used-1].Ended) {
			c.want = w
		}
		return false
	}
	a := c.answers[c.used]
	c.used++
	c.recordFailure(w, a)
	if s.out == s.err && a.isHelp() { // etcdctl prints its error first, which shows if both go to one place
		a.Out, a.Err = a.Err+a.Out, ""
	}
	s.out.WriteString(c.bounded(a.Out))
	if a.Ended && unsupported.Is(a.Err, a.Exit) {
		c.abandon(a.Exit, a.Err)
		return true
	}
	s.err.WriteString(c.bounded(a.Err))
	c.status = a.Exit
	return a.Ended
}

// text carries out sh -c TEXT.
func (c *carrier) text(m meant, env Vars, s streams) bool {
	if s.in.open {
		return false
	}
	text, flags, given := shellArguments(m.argv)
	if !given {
		text, s.in = s.in.text, input{given: true}
		if letters := strings.NewReplacer("-", "", "s", "").Replace(strings.Join(m.argv[1:], "")); letters != "" {
			flags = []string{"-" + letters}
		}
	}
	p := c.readScript(text, nil, s)
	if p == nil {
		return true
	}
	if m.within > 0 && (len(p.items) != 1 || len(p.items[0].pipes) != 1 || p.items[0].pipes[0].commands[0].words == nil) {
		c.refuse(timeoutAround("several commands"))
		return true
	}
	c.nested++
	c.status = 0
	back, limit := c.apart(), c.limit
	if m.within > 0 {
		c.limit = m
	}
	c.mode, c.options, c.tests = GoesOn, Options{}, 0
	c.vars = slices.DeleteFunc(slices.Clone(c.vars), func(v Var) bool { return !v.Exported && v.Name != workingDirectory })
	if flags != nil {
		c.set(flags)
	}
	for _, list := range []Vars{m.env, env} {
		for _, v := range list {
			c.vars = c.vars.With(v)
		}
	}
	done := c.abandoned != 0 || c.compound(&command{group: p.items}, s)
	c.limit = limit
	back()
	c.nested--
	return done
}

// xargs carries out a command with what it reads as arguments.
func (c *carrier) xargs(args []string, s streams) bool {
	if s.in.open {
		return false
	}
	all, ok := xargsMade(args, s.in.text)
	if !ok || !s.in.given {
		c.refuse(&unsupported.Error{What: "this form of xargs", Instead: "Use: COMMAND | xargs [-r] [-n N] [-I {}] COMMAND"})
		return true
	}
	if s.in.rest != nil {
		*s.in.rest = ""
	}
	s.in = input{given: true}
	worst := 0
	for _, argv := range all {
		if c.rounds++; c.rounds > roundsMost {
			c.refuse(tooManyRounds("xargs"))
			return true
		}
		if ended := c.run(argv, nil, s, false); !ended || c.abandoned != 0 {
			return ended
		}
		if c.status != 0 {
			worst = 123
		}
	}
	c.status = worst
	return true
}

func (c *carrier) builtin(argv []string, env Vars, s streams) bool {
	args := argv[1:]
	switch argv[0] {
	case "sleep":
		return c.sleep(args, s)
	case "date":
		return c.date(args, s)
	case "wait":
		return c.wait(args, s)
	case "jobs":
		return c.jobs(args, s)
	case "kill":
		return c.kill(args, s)
	case "source", ".":
		return c.source(args, s)
	case "tee":
		return c.tee(args, s)
	case "dd":
		return c.dd(args, s)
	case "scp":
		return c.scp(args, s)
	case "vi", "vim", "nano":
		return c.editor(argv[0], args, s)
	case "cd":
		return c.changeDirectory(args, s)
	case "xargs":
		return c.xargs(args, s)
	case "test", "[", "[[":
		return c.test(argv, s)
	case "mkdir", "rm", "rmdir", "mv", "cp", "ls", "sha256sum", "touch":
		return c.fileProgram(argv[0], args, s)
	case "hostname":
		return c.hostname(args, s)
	case "pgrep", "pidof":
		return c.pgrep(argv[0], args, s)
	}
	before := c.status
	c.status = 0
	switch argv[0] {
	case "false":
		c.status = 1
	case "echo":
		c.echo(args, s)
	case "printf":
		c.printf(args, s)
	case "export", "readonly":
		c.export(args)
	case "env":
		c.printEnvironment(env, s)
	case "unset":
		for _, name := range args {
			c.vars = c.vars.Without(name)
		}
	case "set":
		c.set(args)
	case "exit":
		c.status = before
		c.exit(args, s)
	case "alias":
		c.alias(args, s)
	case "unalias":
		c.unalias(args, s)
	case "pwd":
		s.out.WriteString(c.absolute(".") + "\n")
	case "read":
		separators, ok := env.Get("IFS")
		if !ok {
			separators, ok = c.vars.Get("IFS")
		}
		if !ok {
			separators = " \t\n"
		}
		c.readLine(args, separators, s)
	case "break", "continue":
		c.leave(argv, s)
	case "seq":
		c.seq(args, s)
	case "dirname", "basename":
		c.pathPart(argv[0], args, s)
	}
	return true
}

// echo prints its arguments. Like bash it knows -n and -e, and without -e prints backslashes as they are.
func (c *carrier) echo(args []string, s streams) {
	end, plain := "\n", true
	for len(args) > 0 && len(args[0]) > 1 && args[0][0] == '-' && strings.Trim(args[0][1:], "neE") == "" {
		if strings.Contains(args[0], "n") {
			end = ""
		}
		plain = plain && !strings.Contains(args[0], "e")
		args = args[1:]
	}
	text := strings.Join(args, " ")
	if !plain {
		text = unescaped(text)
	}
	s.out.WriteString(c.bounded(text + end))
}

// unescaped reads the backslashes of a text as C does. One that means nothing stays.
func unescaped(text string) string {
	var b strings.Builder
	for i := 0; i < len(text); i++ {
		if text[i] != '\\' {
			b.WriteByte(text[i])
			continue
		}
		s, n := script.Unescape(text[i+1:])
		if n == 0 {
			s = `\`
		}
		b.WriteString(s)
		i += n
	}
	return b.String()
}

// printEnvironment is env without arguments. given are the variables in front of it.
func (c *carrier) printEnvironment(given Vars, s streams) {
	c.addNote(msg.New("env lists only the variables that were exported in this run"))
	all := c.vars
	for _, v := range given {
		all = all.With(Var{v.Name, v.Value, true})
	}
	for _, line := range all.Environment() {
		s.out.WriteString(line + "\n")
	}
}

func (c *carrier) export(args []string) {
	if len(args) == 0 || strings.HasPrefix(args[0], "-") {
		c.refuse(&unsupported.Error{What: "this form of export", Instead: "Use: export NAME=VALUE"})
		return
	}
	for _, a := range args {
		name, value, ok := strings.Cut(a, "=")
		if !ok {
			value, _ = c.vars.Get(name)
		}
		if isName(name) {
			c.vars = c.vars.With(Var{name, value, true})
		}
	}
}

func (c *carrier) exit(args []string, s streams) {
	c.quits = true
	if len(args) == 0 {
		return
	}
	n, err := strconv.ParseUint(args[0], 10, 8)
	if c.status = int(n); err != nil {
		c.complain(&s, exitUsage, "sh: exit: "+args[0]+": numeric argument required")
	}
}
