package awk

import (
	"slices"
	"strconv"
	"strings"
)

type statement func()

// parser compiles a program for one machine. After an error it is at the end of the source.
type parser struct {
	m        *machine
	rest     string
	depth    int
	printing bool // a > would redirect the output
}

const (
	maxDepth  = 64
	maxQuoted = 24   // bytes of the source in a refusal
	exitMask  = 0xff // An exit status has eight bits.
)

// refuse gives up at the current position. The text there may be valid awk or a mistake; either way it is not run.
func (p *parser) refuse() {
	p.skip()
	near, _, _ := strings.Cut(p.rest, "\n")
	if near == "" {
		p.m.refuse("an awk program that ends like this")
	} else {
		p.m.refuse("awk syntax such as " + strconv.Quote(strings.ToValidUTF8(near[:min(len(near), maxQuoted)], "")))
	}
	p.rest = ""
}

// enter counts one level of nesting. The caller decrements depth when it is done.
func (p *parser) enter() bool {
	p.depth++
	if p.depth > maxDepth {
		p.refuse()
	}
	return p.m.err == nil
}

// skip passes over blanks, escaped line breaks and a comment.
func (p *parser) skip() {
	for p.rest = strings.TrimLeft(p.rest, " \t"); strings.HasPrefix(p.rest, "\\\n"); {
		p.rest = strings.TrimLeft(p.rest[2:], " \t")
	}
	if strings.HasPrefix(p.rest, "#") {
		p.rest = p.rest[strings.IndexByte(p.rest+"\n", '\n'):]
	}
}

func (p *parser) skipLines() {
	for p.take("\n") {
	}
}

// name returns the identifier at the current position without consuming it.
func (p *parser) name() string {
	p.skip()
	end := strings.IndexFunc(p.rest, func(r rune) bool {
		return r != '_' && (r < 'a' || r > 'z') && (r < 'A' || r > 'Z') && (r < '0' || r > '9')
	})
	switch {
	case numberLength(p.rest) > 0:
		return ""
	case end < 0:
		return p.rest
	}
	return p.rest[:end]
}

func (p *parser) at(token string) bool {
	if name := p.name(); name != "" {
		return name == token
	}
	return strings.HasPrefix(p.rest, token)
}

func (p *parser) take(token string) bool {
	found := p.at(token)
	if found {
		p.rest = p.rest[len(token):]
	}
	return found
}

func (p *parser) expect(token string) {
	if !p.take(token) {
		p.refuse()
	}
}

// more passes over separators, and reports whether there is anything left to read.
func (p *parser) more() bool {
	for p.take(";") || p.take("\n") {
	}
	return p.rest != "" && p.m.err == nil
}

func (p *parser) program() (begin, rules, end []statement) {
	for p.more() {
		switch {
		case p.take("BEGIN"):
			begin = append(begin, p.block())
		case p.take("END"):
			end = append(end, p.block())
		case p.at("{"):
			rules = append(rules, p.block())
		default:
			condition, action := p.expression(), p.printer(nil)
			if p.at("{") {
				action = p.block()
			} else if !p.atEnd() {
				p.refuse()
			}
			rules = append(rules, choose(condition, action, func() {}))
		}
	}
	return begin, rules, end
}

func choose(condition expression, then, otherwise statement) statement {
	return func() {
		if condition().isTrue() {
			then()
		} else {
			otherwise()
		}
	}
}

func (p *parser) block() statement {
	var list []statement
	for p.expect("{"); p.more() && !p.at("}"); {
		list = append(list, p.statement())
	}
	p.expect("}")
	return func() { p.m.run(list) }
}

func (p *parser) atEnd() bool { return p.at(";") || p.at("\n") || p.at("}") || p.rest == "" }

func (p *parser) statement() statement {
	defer func() { p.depth-- }()
	p.skipLines()
	switch {
	case !p.enter():
		return func() {}
	case p.at("{"):
		return p.block()
	case p.take("if"):
		return p.conditional()
	case p.take("for"):
		return p.loop()
	}
	s := p.simple()
	if !p.atEnd() {
		p.refuse()
	}
	return s
}

func (p *parser) simple() statement {
	switch {
	case p.take("print"):
		return p.printer(p.printArguments())
	case p.take("printf"):
		format := p.formatter(p.printArguments())
		return func() { p.m.write(format().String()) }
	case p.take("next"):
		return func() { p.m.jump = nextRecord }
	case p.take("exit"):
		code := func() value { return number(float64(p.m.exit)) }
		if !p.atEnd() {
			code = p.expression()
		}
		return func() { p.m.exit, p.m.jump = code().integer()&exitMask, exiting }
	}
	e := p.expression()
	return func() { e() }
}

func (p *parser) conditional() statement {
	p.expect("(")
	condition := p.expression()
	p.expect(")")
	then, otherwise := p.statement(), func() {}
	if p.more() && p.take("else") {
		otherwise = p.statement()
	}
	return choose(condition, then, otherwise)
}

func (p *parser) loop() statement {
	m := p.m
	p.expect("(")
	start := p.rest
	if name := p.name(); name != "" && p.take(name) && p.take("in") {
		key, keys := m.variable(name), p.arrayName()
		p.expect(")")
		body := []statement{p.statement()}
		return func() {
			for _, k := range slices.Clone(keys.keys) {
				if m.jump != none {
					return
				}
				*key = text(k)
				m.run(body)
			}
		}
	}
	p.rest = start
	first := p.simple()
	p.expect(";")
	condition := p.expression()
	p.expect(";")
	step := p.simple()
	p.expect(")")
	body := []statement{p.statement(), step}
	return func() {
		for first(); m.jump == none && m.err == nil && condition().isTrue(); {
			m.run(body)
		}
	}
}

// printArguments reads the arguments of print or printf, with or without parentheses around them.
func (p *parser) printArguments() []expression {
	if p.atEnd() {
		return nil
	}
	if start := p.rest; p.take("(") {
		list := p.list()
		p.expect(")")
		if p.atEnd() {
			return list
		}
		p.rest = start // the parentheses were part of the first argument
	}
	p.printing = true
	defer func() { p.printing = false }()
	return p.list()
}

func (p *parser) printer(args []expression) statement {
	m := p.m
	if args == nil {
		args = []expression{func() value { return m.field(0) }}
	}
	return func() {
		if line := m.join(args, m.variable("OFS").String()); m.err == nil {
			m.write(line + m.variable("ORS").String())
		}
	}
}

func (m *machine) join(args []expression, separator string) string {
	parts := make([]string, len(args))
	for i, arg := range args {
		parts[i] = arg().String()
		if !m.spend(len(parts[i]) + len(separator)) {
			return ""
		}
	}
	return strings.Join(parts, separator)
}
