package awk

import (
	"errors"
	"fmt"
	"math"
	"strconv"
	"strings"
)

// builtins are all of awk's functions, simulated or not. A space may come between their name and the parenthesis.
const builtins = " length int substr split sprintf index tolower toupper sub gsub gensub match system close fflush " +
	"sin cos atan2 exp log sqrt rand srand strftime systime mktime asort asorti "

// call reads the arguments of a function.
func (p *parser) call(name string) expression {
	switch name {
	case "length":
		return p.length()
	case "split":
		return p.split()
	}
	p.expect("(")
	args := p.list()
	p.expect(")")
	switch {
	case name == "sprintf":
		return p.formatter(args)
	case name == "int" && len(args) == 1:
		return func() value { return number(math.Trunc(args[0]().number)) }
	case name == "substr" && (len(args) == 2 || len(args) == 3):
		return func() value {
			s, start := args[0]().String(), args[1]().integer()-1
			end := len(s)
			if len(args) == 3 {
				end = min(end, start+args[2]().integer())
			}
			start = max(start, 0)
			if start >= end {
				return text("")
			}
			return text(s[start:end])
		}
	}
	p.m.refuse("the awk function " + name)
	p.rest = ""
	return nil
}

func (p *parser) length() expression {
	m := p.m
	arg, name := func() value { return m.field(0) }, ""
	if p.take("(") && !p.take(")") {
		name = p.name()
		if !strings.HasPrefix(strings.TrimLeft(p.rest[len(name):], " "), ")") {
			name = ""
		}
		arg = p.expression()
		p.expect(")")
	}
	return func() value {
		if elements := m.arrays[name]; elements != nil {
			return number(float64(len(elements.keys)))
		}
		return number(float64(len(arg().String())))
	}
}

func (p *parser) split() expression {
	m := p.m
	p.expect("(")
	s := p.expression()
	p.expect(",")
	parts, separator := p.arrayName(), func() string { return m.variable("FS").String() }
	if p.take(",") {
		separator = p.assignment().pattern()
	}
	p.expect(")")
	return func() value {
		whole := s().String()
		fields := m.split(whole, separator())
		*parts = array{}
		if m.spend(len(whole) + stepCost*len(fields)) {
			for i, field := range fields {
				*parts.at(strconv.Itoa(i + 1)) = input(field)
			}
		}
		return number(float64(len(fields)))
	}
}

// formatter compiles the arguments of printf or sprintf.
func (p *parser) formatter(args []expression) expression {
	if len(args) == 0 {
		p.refuse()
	}
	m := p.m
	return func() value {
		var out strings.Builder
		format, rest := args[0]().String(), args[1:]
		for m.err == nil {
			before, after, found := strings.Cut(format, "%")
			out.WriteString(before)
			if !m.spend(len(before)+1) || !found {
				break
			}
			size := len(after) - len(strings.TrimLeft(after, "-+ #0123456789."))
			switch {
			case size == len(after):
				m.refuse("a printf format that ends in %")
			case after[size] == '%':
				out.WriteByte('%')
				format = after[size+1:]
			case len(rest) == 0:
				m.fail(errors.New("not enough arguments to satisfy format string"))
			default:
				out.WriteString(m.formatted(after[:size], after[size], rest[0]()))
				format, rest = after[size+1:], rest[1:]
			}
		}
		return text(out.String())
	}
}

// formatted applies one printf conversion.
func (m *machine) formatted(flags string, verb byte, v value) (s string) {
	const (
		maxFlagBytes = 6                     // including the width and the precision
		maxUnsigned  = math.MaxUint64 - 2047 // the largest float64 that fits in a uint64
	)
	switch {
	case len(flags) > maxFlagBytes || strings.Count(flags, ".") > 1:
		m.refuse("the printf format %" + flags + string(rune(verb)))
	case verb == 's':
		s = fmt.Sprintf("%"+flags+"s", v.String())
	case verb == 'd' || verb == 'i':
		if width, _, _ := strings.Cut(flags, "."); math.Abs(v.number) >= maxInteger { // a member's ID
			s = fmt.Sprintf("%"+width+".0f", v.number)
		} else {
			s = fmt.Sprintf("%"+flags+"d", v.integer())
		}
	case verb == 'x' || verb == 'X' || verb == 'o':
		s = fmt.Sprintf("%"+flags+string(rune(verb)), uint64(max(min(v.number, maxUnsigned), 0)))
	case verb == 'f' || verb == 'e' || verb == 'g':
		if !strings.Contains(flags, ".") {
			flags += ".6"
		}
		s = fmt.Sprintf("%"+flags+string(rune(verb)), v.number)
	default:
		m.refuse("the printf format %" + flags + string(rune(verb)))
	}
	m.spend(len(s))
	return s
}
