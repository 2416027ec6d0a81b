// Package awk implements enough of awk to select, count and sum by column: patterns, BEGIN and END, variables, arrays,
// arithmetic, if, for, print and printf. It refuses the rest.
//
// A program is compiled to closures. Existing Go implementations loop over arrays in map order, which would make a run
// nondeterministic.
package awk

import (
	"cmp"
	"errors"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/posixre"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
)

// Scope names what is simulated, for use in a refusal.
const Scope = "Use patterns, BEGIN, END, variables, arrays, arithmetic, if, for, print and printf."

// budget bounds a program's work. A step of the program costs stepCost, and a byte of text that it builds costs one.
const (
	budget      = 1 << 26
	stepCost    = 8
	compileCost = 1 << 14 // of a regular expression
)

// machine is the state of a running program.
type machine struct {
	variables map[string]*value
	arrays    map[string]*array
	patterns  map[string]*posixre.Pattern
	record    string
	fields    []string
	out       strings.Builder
	left      int
	jump      jump
	exit      int
	err       error
}

// jump says why statements are being skipped.
type jump uint8

const (
	none jump = iota
	nextRecord
	exiting
)

// Run runs a program on its input. Assignments have the form NAME=VALUE. The error is an *unsupported.Error if the
// program needs more than is simulated.
func Run(source string, assignments []string, in string) (out string, exit int, err error) {
	m := &machine{variables: map[string]*value{}, arrays: map[string]*array{}, patterns: map[string]*posixre.Pattern{},
		left: budget}
	*m.variable("FS"), *m.variable("OFS"), *m.variable("ORS") = text(" "), text(" "), text("\n")
	*m.variable("NR"), *m.variable("NF"), *m.variable("SUBSEP") = number(0), number(0), text("\x1c")
	for _, a := range assignments {
		name, v, ok := strings.Cut(a, "=")
		if !ok {
			return "", 0, errors.New("improper assignment: -v " + a)
		}
		m.checkAssignable(name)
		*m.variable(name) = input(unescape(v))
	}
	p := parser{m: m, rest: source}
	begin, rules, end := p.program()
	if m.err != nil {
		return "", 0, m.err
	}
	m.run(begin)
	for line := range strings.Lines(in) {
		// A program that has only BEGIN blocks does not read its input.
		if m.jump == exiting || len(rules)+len(end) == 0 {
			break
		}
		m.jump, m.record = none, strings.TrimSuffix(line, "\n")
		m.fields = m.split(m.record, m.variable("FS").String())
		*m.variable("NR"), *m.variable("NF") = number(m.variable("NR").number+1), number(float64(len(m.fields)))
		m.run(rules)
	}
	if m.err == nil {
		m.jump = none
		m.run(end)
	}
	return m.out.String(), m.exit, m.err
}

func (m *machine) run(list []statement) {
	for _, s := range list {
		m.spend(stepCost)
		if m.jump != none || m.err != nil {
			return
		}
		s()
	}
}

func (m *machine) fail(err error) {
	if err != nil {
		m.err, m.jump = cmp.Or(m.err, err), exiting
	}
}

func (m *machine) refuse(what string) { m.fail(&unsupported.Error{What: what, Instead: Scope}) }

// spend charges for work, and reports whether the program may go on.
func (m *machine) spend(cost int) bool {
	m.left -= cost
	if m.left < 0 {
		m.fail(&unsupported.Error{What: "an awk program that runs this long", Instead: "Give it less input."})
	}
	return m.err == nil
}

func (m *machine) write(s string) {
	if m.spend(len(s)) {
		m.out.WriteString(s)
	}
}

func (m *machine) variable(name string) *value {
	if name == "FNR" { // there is only one input
		name = "NR"
	}
	if m.variables[name] == nil {
		m.variables[name] = new(value)
	}
	return m.variables[name]
}

// checkAssignable refuses the special variables whose effect is not simulated.
func (m *machine) checkAssignable(name string) {
	if strings.Contains(" NF RS OFMT CONVFMT IGNORECASE FPAT FIELDWIDTHS ", " "+name+" ") {
		m.refuse("setting awk's " + name)
	}
}

func (m *machine) array(name string) *array {
	if m.arrays[name] == nil {
		m.arrays[name] = new(array)
	}
	return m.arrays[name]
}

func (m *machine) field(n int) value {
	switch {
	case n < 0:
		m.fail(errors.New("negative field index"))
	case n == 0:
		return input(m.record)
	case n <= len(m.fields):
		return input(m.fields[n-1])
	}
	return text("")
}

// find returns the first match of an extended regular expression at or after an offset.
func (m *machine) find(source, s string, from int) []int {
	p := m.patterns[source]
	if p == nil {
		var err error
		plain := strings.NewReplacer(`\\`, `\\`, `\t`, "\t", `\n`, "\n", `\/`, "/").Replace(source)
		p, err = posixre.Compile(plain, posixre.Options{Dialect: posixre.Extended})
		if !m.spend(compileCost) || err != nil {
			m.fail(err)
			return nil
		}
		m.patterns[source] = p
	}
	match := p.Find(s, from)
	m.fail(p.Err())
	return match
}

// split cuts a string at blanks, at one character, or at the matches of a pattern.
func (m *machine) split(s, separator string) (fields []string) {
	switch {
	case s == "":
		return nil
	case separator == " ":
		return strings.FieldsFunc(s, func(r rune) bool { return r == ' ' || r == '\t' || r == '\n' })
	case len(separator) <= 1:
		return strings.Split(s, separator)
	}
	start := 0
	for from := 0; from < len(s); {
		match := m.find(separator, s, from)
		if match == nil {
			break
		}
		from = match[1]
		if match[0] == match[1] { // An empty match separates nothing.
			from++
			continue
		}
		fields, start = append(fields, s[start:match[0]]), match[1]
	}
	return append(fields, s[start:])
}

func unescape(s string) string {
	return strings.NewReplacer(`\\`, `\`, `\t`, "\t", `\n`, "\n", `\r`, "\r", `\"`, `"`, `\/`, "/").Replace(s)
}
