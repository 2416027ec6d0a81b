package awk

import (
	"errors"
	"math"
	"strings"
)

type expression func() value

// operand is an expression that may also be the target of an assignment.
type operand struct {
	get   expression
	place func() *value // nil if it cannot be assigned to
	regex *string       // the source, if the operand is a /pattern/
}

func (p *parser) list() []expression {
	list := []expression{p.expression()}
	for p.take(",") {
		p.skipLines()
		list = append(list, p.expression())
	}
	return list
}

func (p *parser) expression() expression { return p.assignment().get }

func (p *parser) assignment() operand {
	defer func() { p.depth-- }()
	if !p.enter() {
		return constant(value{})
	}
	left := p.logical("||")
	if p.take("?") {
		then := p.expression()
		p.expect(":")
		otherwise := p.expression()
		return operand{get: func() value {
			if left.get().isTrue() {
				return then()
			}
			return otherwise()
		}}
	}
	for _, op := range []string{"=", "+=", "-=", "*=", "/=", "%="} {
		if left.place == nil && p.at(op) {
			p.m.refuse("assigning to a field or NF in awk")
		}
		if left.place != nil && p.take(op) {
			right := p.expression()
			return operand{get: func() value {
				v, place := right(), left.place()
				if op != "=" {
					v = p.m.calculate(op[0], *place, v)
				}
				*place = v
				return v
			}}
		}
	}
	return left
}

func (p *parser) logical(op string) operand {
	next := p.comparison
	if op == "||" {
		next = func() operand { return p.logical("&&") }
	}
	left := next()
	for p.take(op) {
		p.skipLines()
		a, b := left.get, next().get
		left = operand{get: func() value {
			if decided := a().isTrue(); decided == (op == "||") {
				return boolean(decided)
			}
			return boolean(b().isTrue())
		}}
	}
	return left
}

func (p *parser) comparison() operand {
	left := p.concatenation()
	if p.take("in") {
		keys := p.arrayName()
		return operand{get: func() value { return boolean(keys.values[left.get().String()] != nil) }}
	}
	for _, op := range []string{"~", "!~"} {
		if p.take(op) {
			source := p.concatenation().pattern()
			return operand{get: func() value {
				return boolean((p.m.find(source(), left.get().String(), 0) != nil) == (op == "~"))
			}}
		}
	}
	for _, c := range []struct {
		op    string
		holds [3]bool // if the left side is less, equal, greater
	}{
		{"==", [3]bool{false, true, false}}, {"!=", [3]bool{true, false, true}}, {"<=", [3]bool{true, true, false}},
		{">=", [3]bool{false, true, true}}, {"<", [3]bool{true, false, false}}, {">", [3]bool{false, false, true}},
	} {
		if (c.op != ">" || !p.printing) && p.take(c.op) {
			right := p.concatenation()
			return operand{get: func() value { return boolean(c.holds[compare(left.get(), right.get())+1]) }}
		}
	}
	return left
}

// pattern returns the operand as the source of a regular expression.
func (o operand) pattern() func() string {
	if o.regex != nil {
		return func() string { return *o.regex }
	}
	return func() string { return o.get().String() }
}

func (p *parser) concatenation() operand {
	first := p.arithmetic("+-")
	parts := []expression{first.get}
	for p.m.err == nil && !p.at("in") && (p.name() != "" || numberLength(p.rest) > 0 || p.at("$") || p.at(`"`) ||
		p.at("(")) {
		parts = append(parts, p.arithmetic("+-").get)
	}
	if len(parts) == 1 {
		return first
	}
	return operand{get: func() value { return text(p.m.join(parts, "")) }}
}

func (p *parser) arithmetic(operators string) operand {
	next := p.unary
	if operators == "+-" {
		next = func() operand { return p.arithmetic("*/%") }
	}
	left := next()
	for p.skip(); len(p.rest) > 1 && strings.Contains(operators, p.rest[:1]) && p.rest[1] != '='; p.skip() {
		op, a := p.rest[0], left.get
		if (op == '+' || op == '-') && p.rest[1] == op { // an increment of something that is not a variable
			p.refuse()
			break
		}
		p.rest = p.rest[1:]
		b := next().get
		left = operand{get: func() value { return p.m.calculate(op, a(), b()) }}
	}
	return left
}

func (m *machine) calculate(op byte, a, b value) value {
	m.spend(1)
	switch x, y := a.number, b.number; {
	case op == '+':
		return number(x + y)
	case op == '-':
		return number(x - y)
	case op == '*':
		return number(float64(x * y)) // the conversion keeps the compiler from fusing this with an addition
	case op == '^' && y == math.Trunc(y):
		return number(math.Pow(x, y))
	case op == '^':
		m.refuse("a fractional exponent in awk")
	case y == 0:
		m.fail(errors.New("division by zero attempted"))
	case op == '/':
		return number(x / y)
	default:
		return number(math.Mod(x, y))
	}
	return value{}
}

func (p *parser) unary() operand {
	defer func() { p.depth-- }()
	switch {
	case !p.enter():
		return constant(value{})
	case p.at("++") || p.at("--"):
		step := p.increment()
		return p.incremented(p.primary(), step, step)
	case p.take("!"):
		inner := p.unary()
		return operand{get: func() value { return boolean(!inner.get().isTrue()) }}
	case p.take("-"):
		inner := p.unary()
		return operand{get: func() value { return number(-inner.get().number) }}
	case p.take("+"):
		inner := p.unary()
		return operand{get: func() value { return number(inner.get().number) }}
	}
	base := p.primary()
	if base.place != nil && (p.at("++") || p.at("--")) {
		base = p.incremented(base, p.increment(), 0)
	}
	if p.take("^") {
		exponent := p.unary()
		return operand{get: func() value { return p.m.calculate('^', base.get(), exponent.get()) }}
	}
	return base
}

func (p *parser) increment() float64 {
	if p.take("++") {
		return 1
	}
	p.take("--")
	return -1
}

// incremented adds step to a variable, and evaluates to its old value plus offset.
func (p *parser) incremented(target operand, step, offset float64) operand {
	if target.place == nil {
		p.refuse()
	}
	return operand{get: func() value {
		place := target.place()
		old := place.number
		*place = number(old + step)
		return number(old + offset)
	}}
}

func constant(v value) operand { return operand{get: func() value { return v }} }

func (p *parser) primary() operand {
	defer func() { p.depth-- }()
	m := p.m
	switch name := p.name(); {
	case !p.enter():
	case name != "":
		return p.named(name)
	case numberLength(p.rest) > 0:
		size := numberLength(p.rest)
		n := input(p.rest[:size]).number
		p.rest = p.rest[size:]
		return constant(number(n))
	case p.take(`"`):
		return constant(text(unescape(p.delimited('"'))))
	case p.take("/"):
		source := p.delimited('/')
		m.find(source, "", 0) // reports a bad pattern before any input is read
		return operand{regex: &source, get: func() value { return boolean(m.find(source, m.record, 0) != nil) }}
	case p.take("$"):
		index := p.primary()
		return operand{get: func() value { return m.field(index.get().integer()) }}
	case p.take("("):
		defer p.nested()()
		inner := p.expression()
		p.expect(")")
		return operand{get: inner}
	default:
		p.refuse()
	}
	return constant(value{})
}

// nested starts a part in brackets, where > compares even inside a print statement. It returns what ends that part.
func (p *parser) nested() func() {
	printing := p.printing
	p.printing = false
	return func() { p.printing = printing }
}

// delimited reads up to a closing character that no backslash escapes.
func (p *parser) delimited(closing byte) string {
	for i := 0; i < len(p.rest); i++ {
		switch {
		case p.rest[i] == closing:
			s := p.rest[:i]
			p.rest = p.rest[i+1:]
			return s
		case p.rest[i] != '\\':
		case closing == '"' && i+1 < len(p.rest) && strings.Contains("01234567abfvx", p.rest[i+1:i+2]):
			p.rest = p.rest[i:]
			p.refuse()
		default:
			i++
		}
	}
	p.refuse()
	return ""
}

// reserved are the keywords and special variables that cannot be used as ordinary variables.
const reserved = " BEGIN END if else for in while do break continue next nextfile exit return function func delete " +
	"getline print printf ARGC ARGV ENVIRON FILENAME PROCINFO RSTART RLENGTH RS OFMT CONVFMT IGNORECASE FPAT FIELDWIDTHS "

func (p *parser) arrayName() *array {
	name := p.name()
	if name == "" || strings.Contains(reserved, " "+name+" ") {
		p.refuse()
	}
	p.take(name)
	return p.m.array(name)
}

// named reads a variable, an array element or a function call.
func (p *parser) named(name string) operand {
	m := p.m
	if strings.Contains(reserved, " "+name+" ") {
		p.refuse()
		return constant(value{})
	}
	p.take(name)
	if strings.HasPrefix(p.rest, "(") || strings.Contains(builtins, " "+name+" ") {
		defer p.nested()()
		return operand{get: p.call(name)}
	}
	v := m.variable(name)
	place := func() *value { return v }
	if p.take("[") {
		defer p.nested()()
		elements, subscripts := m.array(name), p.list()
		p.expect("]")
		place = func() *value {
			m.spend(4 * stepCost)
			return elements.at(m.join(subscripts, m.variable("SUBSEP").String()))
		}
	}
	o := operand{get: func() value { return *place() }}
	if name != "NF" {
		o.place = place
	}
	return o
}
