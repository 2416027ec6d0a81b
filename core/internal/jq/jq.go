// Package jq runs jq programs on gojq, deterministically: time is the run's, and a step budget replaces a timeout.
package jq

import (
	"cmp"
	"errors"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/itchyny/gojq"

	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/json"
)

// Command is a jq command line.
type Command struct {
	Program   string
	Arguments []Argument
	Environ   []string
	Now       string // seconds since the epoch, as a decimal number

	Indent                                 string // empty for -c
	RawInput, NullInput, Slurp             bool
	RawOutput, Join, SortKeys, ExitByValue bool
}

// Argument is a variable set with --arg or --argjson.
type Argument struct {
	Name  string
	Value json.Value
}

// jq's exit codes.
const (
	exitFalse    = 1
	exitCompile  = 3
	exitNoOutput = 4
	exitError    = 5
)

const (
	exitMask  = 0xff // An exit status has eight bits.
	maxQuoted = 20   // bytes of the input in a parse error
)

// missing are functions of jq that gojq lacks, or whose last bits depend on the processor.
const missing = " input_line_number $__loc__ $__prog_args get_search_list modulemeta debug stderr ascii " +
	"sin cos tan asin acos atan atan2 sinh cosh tanh asinh acosh atanh cbrt exp exp2 exp10 expm1 pow10 log log2 log10 " +
	"log1p gamma lgamma tgamma lgamma_r erf erfc j0 j1 jn y0 y1 yn hypot "

// run is one execution of a command.
type run struct {
	Command
	*budget
	order    keyOrder
	in       json.Reader
	out, err strings.Builder
	exit     int
	slurped  bool
	broken   bool // the input is not JSON
}

// Run runs the command on its input. If refusal is set, the other results are empty.
func (c Command) Run(in string) (stdout, stderr string, exit int, refusal *unsupported.Error) {
	r := &run{Command: c, budget: newBudget(), in: json.Reader{Text: in},
		order: keyOrder{inputs: map[uintptr]inputObject{}, shapes: map[string][]string{}}}
	if c.ExitByValue {
		r.exit = exitNoOutput
	}
	code, values, err := r.compile()
	switch {
	case r.refusal != nil:
	case err != nil:
		return "", "jq: error: " + err.Error() + "\njq: 1 compile error\n", exitCompile, nil
	case c.NullInput:
		r.evaluate(code, nil, values)
	default:
		for v, ok := r.Next(); ok && r.evaluate(code, v, values); v, ok = r.Next() {
		}
	}
	if r.refusal != nil {
		return "", "", 0, r.refusal
	}
	if r.broken {
		near := r.in.Text[min(r.in.Pos, len(in)):]
		r.err.WriteString("jq: parse error: invalid JSON at " + strconv.Quote(near[:min(len(near), maxQuoted)]) + "\n")
		r.exit = exitError
	}
	return r.out.String(), r.err.String(), r.exit, nil
}

// compile returns the program and the values of its variables.
func (r *run) compile() (*gojq.Code, []any, error) {
	program, err := gojq.Parse(cmp.Or(strings.TrimSpace(r.Program), "."))
	if err != nil {
		return nil, nil, err
	}
	if program.Term == nil && program.Op == 0 { // only definitions or a comment
		program.Term = &gojq.Term{Type: gojq.TermTypeIdentity}
	}
	w := rewriter{order: &r.order}
	w.walk(reflect.ValueOf(program))
	// Names that begin with an underscore are internal, and include the functions that enforce the budget.
	for _, name := range w.called {
		if (name[0] == '_' || strings.Contains(missing, " "+name+" ")) && !slices.Contains(w.defined, name) {
			r.stop("the jq function "+name, "Most other built-in functions of jq 1.7 work.")
		}
	}
	if w.imports || slices.ContainsFunc(w.defined, func(name string) bool { return strings.HasPrefix(name, "_sim") }) {
		r.stop("a jq module", "Define the function in the program.")
	}
	definitions, err := gojq.Parse(prelude + ".")
	if err != nil {
		return nil, nil, err
	}
	program.FuncDefs = append(definitions.FuncDefs, program.FuncDefs...)
	named := map[string]any{}
	names, values := []string{"$ARGS"}, []any{map[string]any{"named": named, "positional": []any{}}}
	for _, a := range r.Arguments {
		named[a.Name] = r.order.decode(a.Value)
		names, values = append(names, "$"+a.Name), append(values, named[a.Name])
	}
	code, err := gojq.Compile(program, append(r.functions(), gojq.WithVariables(names), gojq.WithInputIter(r),
		gojq.WithEnvironLoader(func() []string { return r.Environ }))...)
	return code, values, err
}

// functions returns the parts of the prelude that are written in Go.
func (r *run) functions() []gojq.CompilerOption {
	return []gojq.CompilerOption{
		gojq.WithFunction("_sim_now", 0, 0, func(any, []any) any {
			return r.order.decode(json.Value{Kind: json.IsNumber, Text: cmp.Or(r.Now, "0")})
		}),
		gojq.WithFunction("_sim_keys", 0, 0, func(v any, _ []any) any {
			object, _ := v.(map[string]any)
			keys := []any{}
			for _, key := range r.order.keys(object) {
				keys = append(keys, key)
			}
			return keys
		}),
		gojq.WithFunction("_sim_tojson", 0, 0, func(v any, _ []any) any { return r.order.encode(v, false).Compact() }),
		gojq.WithFunction("_sim_weigh", 0, 0, func(v any, _ []any) any {
			r.weigh(v, 0)
			return v
		}),
		gojq.WithFunction("_sim_pay", 1, 1, func(v any, args []any) any {
			r.payFor(args[0])
			return v
		}),
		gojq.WithFunction("_sim_refuse", 1, 1, func(v any, args []any) any {
			what, _ := args[0].(string)
			r.stop(what, "Use whole numbers.")
			return v
		}),
	}
}

// Next returns the next input, for the main loop and for the functions input and inputs.
func (r *run) Next() (any, bool) {
	switch {
	case !r.Slurp:
		return r.read()
	case r.slurped:
		return nil, false
	}
	r.slurped = true
	if r.RawInput {
		return r.in.Text, true
	}
	all := []any{}
	for v, ok := r.read(); ok; v, ok = r.read() {
		all = append(all, v)
	}
	return all, !r.broken
}

func (r *run) read() (any, bool) {
	if r.RawInput {
		rest := r.in.Text[min(r.in.Pos, len(r.in.Text)):]
		line, _, _ := strings.Cut(rest, "\n")
		r.in.Pos += len(line) + 1
		return line, rest != ""
	}
	if r.broken || !r.in.More() {
		return nil, false
	}
	v, ok := r.in.Next()
	r.broken = !ok
	return r.order.decode(v), ok
}

// evaluate runs the program on one input, and reports whether to go on with the next.
func (r *run) evaluate(code *gojq.Code, input any, variables []any) bool {
	if !r.ExitByValue {
		r.exit = 0 // as in jq, the last input decides
	}
	for results := code.RunWithContext(r.budget, input, variables...); ; {
		v, more := results.Next()
		if !more || r.refusal != nil {
			return r.refusal == nil
		}
		if err, failed := v.(error); failed {
			return r.report(err)
		}
		r.print(v)
	}
}

// report prints a runtime error, and reports whether to go on with the next input.
func (r *run) report(err error) bool {
	var halt *gojq.HaltError
	if errors.As(err, &halt) {
		if text, ok := halt.Value().(string); ok {
			r.err.WriteString(text)
		} else if halt.Value() != nil {
			r.err.WriteString(r.order.encode(halt.Value(), false).Compact() + "\n")
		}
		r.exit = halt.ExitCode() & exitMask
		return false
	}
	text := strings.TrimPrefix(err.Error(), "error: ")
	if strings.HasPrefix(text, "invalid regular expression") && strings.Contains(text, "unsupported Perl syntax") {
		r.stop("lookaround in a jq pattern", "Use capture with a named group.")
	}
	line := strings.Count(r.in.Text[:min(r.in.Pos+1, len(r.in.Text))], "\n")
	r.err.WriteString("jq: error (at <stdin>:" + strconv.Itoa(line) + "): " + text + "\n")
	r.exit = exitError

	// Counting the lines has scanned the input so far, which is cheaper than building as much text.
	const scanDiscount = 16
	return r.pay(1 + (len(text)+r.in.Pos/scanDiscount)/unitBytes)
}

func (r *run) print(v any) {
	if !r.weigh(v, 0) {
		return
	}
	text, isString := v.(string)
	if !isString || !r.RawOutput {
		text = r.order.encode(v, r.SortKeys).Indent(r.Indent)
	}
	if !r.Join {
		text += "\n"
	}
	if r.pay(len(text) / printedUnitBytes) {
		r.out.WriteString(text)
	}
	r.exit = 0
	if r.ExitByValue && (v == nil || v == false) {
		r.exit = exitFalse
	}
}
