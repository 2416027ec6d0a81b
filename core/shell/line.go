package shell

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/script"
)

// Line understands what a person has typed or pasted: a command of the language, a line for etcdctl, or more than that,
// which becomes a script.Shell. vars are the variables that the line can see. The reading has no command if there is
// nothing but a comment. Its error is an *Error or a *script.Error.
func Line(text string, vars Vars) (script.Reading, error) {
	clean, notes := notation(text)
	own := strings.TrimSpace(clean)
	first, _, _ := strings.Cut(own, " ")
	if isOwn(own) && !vars.hasAlias(first) && !strings.Contains(own, "\n") {
		r, err := script.ParseLine(own)
		if err == nil {
			return r.WithRemarks(notes), nil
		}
		if p, e := vars.Read(text); e != nil || p.own() {
			return script.Reading{}, err
		}
	}
	p, err := vars.Read(text)
	switch {
	case err != nil:
		return script.Reading{}, err
	case len(p.items) == 0:
		return script.Reading{}.WithRemarks(p.Remarks), nil
	}
	_, moved := vars.Get(workingDirectory)
	pristine := len(flagsOf(vars.Environment())) == 0 && !moved && vars.Login() == 0
	if c := p.plain(); c != nil && pristine && !vars.hasAlias(c.name()) {
		if r, ok, err := c.reading(); ok {
			return r.WithRemarks(p.Remarks), err
		}
	}
	return script.Reading{Command: script.Shell{Text: text}}, nil
}

// isOwn reports whether a line begins as one of the language's. timeout 5 etcdctl get a does not, as timeout n1 does.
// Neither does cut -f2 FILE.
func isOwn(line string) bool {
	words := append(strings.Fields(line), "", "")
	isLimit := words[0] == "timeout" && words[1] != "" && strings.IndexByte("-.0123456789", words[1][0]) >= 0
	return script.IsOwn(line) && !isLimit && !isNamesake(beforeComment(line))
}

// own reports whether a program is one command of the language, and no program's: cut -d, is not ours, as cut n1 is.
func (p *Program) own() bool {
	c := p.plain()
	if c == nil {
		return false
	}
	return find(c.fixedWords(), false).kind == language
}

// plain returns the only command of a program, if it needs no shell: its words are fixed, and nothing is redirected but
// a text to its input.
func (p *Program) plain() *command {
	if len(p.items) != 1 || len(p.items[0].pipes) != 1 || p.items[0].background || p.items[0].pipes[0].not ||
		len(p.items[0].pipes[0].commands) != 1 {
		return nil
	}
	c := &p.items[0].pipes[0].commands[0]
	for _, w := range c.words {
		if _, ok := w.fixed(); !ok {
			return nil
		}
	}
	for _, a := range c.assigns {
		if _, ok := a.value.fixed(); !ok {
			return nil
		}
	}
	for _, d := range c.redirects {
		if d.op != "<<" {
			return nil
		}
		if _, ok := d.body.fixed(); !ok {
			return nil
		}
	}
	if c.group != nil || c.flow != nil || c.raw != "" || len(c.words) == 0 {
		return nil
	}
	return c
}

// fixedWords returns the words of a plain command.
func (c *command) fixedWords() (argv []string) {
	for _, w := range c.words {
		text, _ := w.fixed()
		argv = append(argv, text)
	}
	return argv
}

// reading reads a plain command. ok is false if a shell has to carry it out after all: because there is no such
// command, because it has only so much time, or because what etcdctl carries out sees variables that are set for this
// line.
func (c *command) reading() (r script.Reading, ok bool, err error) {
	m := find(c.fixedWords(), false)
	w := Wanted{Argv: m.argv}
	switch m.kind {
	case tool:
		if m.within > 0 || m.container != nil || m.argv[0] == "etcdutl" && slices.ContainsFunc(c.words, word.hasWildcard) {
			return r, false, nil
		}
	case language:
		w = Wanted{Line: line(m.argv)}
	default:
		return r, false, nil
	}
	env := m.env
	for _, a := range c.assigns {
		text, _ := a.value.fixed()
		env = env.With(Var{a.name, text, true})
	}
	w.Env = env.Environment()
	for _, d := range c.redirects {
		text, _ := d.body.fixed()
		w.Stdin = &text
	}
	r, err = w.Command("")
	if len(r.Asked) > 0 { // Only a shell can prompt for a password.
		return r, false, nil
	}
	return r, len(env) == 0 || len(script.ExecOf(r.Command)) == 0, err
}
