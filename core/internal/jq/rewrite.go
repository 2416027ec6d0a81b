package jq

import (
	"reflect"
	"slices"
	"strings"

	"github.com/itchyny/gojq"
)

// rewriter prepares a program's syntax tree: it makes the program pay for the values that it builds, makes .[] follow
// the order of an object's keys, and notes the key order of each object literal.
type rewriter struct {
	order   *keyOrder
	defined []string // by the program
	called  []string
	imports bool
}

// walk visits the children of a node before the node, so that what a visit adds is not visited again.
func (r *rewriter) walk(v reflect.Value) {
	switch v.Kind() {
	case reflect.Slice:
		for i := range v.Len() {
			r.walk(v.Index(i))
		}
	case reflect.Struct:
		for i := range v.NumField() {
			r.walk(v.Field(i))
		}
	case reflect.Pointer:
		if !v.IsNil() {
			r.walk(v.Elem())
			r.visit(v.Interface())
		}
	}
}

func (r *rewriter) visit(node any) {
	switch n := node.(type) {
	case *gojq.Import:
		r.imports = true
	case *gojq.FuncDef:
		r.defined = append(append(r.defined, n.Name), n.Args...)
	case *gojq.Func:
		r.called = append(r.called, n.Name)
		if (n.Name == "sub" || n.Name == "gsub") && len(n.Args) > 1 {
			n.Args[1] = weighed(n.Args[1])
		}
	case *gojq.String:
		for _, part := range n.Queries {
			if part.Term != nil && part.Term.Query != nil {
				part.Term.Query = weighed(part.Term.Query)
			}
		}
	case *gojq.Object:
		r.order.rememberShape(literalKeys(n), true)
	case *gojq.Term:
		indexAsJqDoes(n)
	case *gojq.Query:
		payForResult(n)
	}
}

func literalKeys(o *gojq.Object) (keys []string) {
	for _, kv := range o.KeyVals {
		key := strings.TrimPrefix(kv.Key, "$")
		if kv.KeyString != nil {
			key = kv.KeyString.Str
		}
		if key != "" && !slices.Contains(keys, key) {
			keys = append(keys, key)
		}
	}
	return keys
}

func call(name string, args ...*gojq.Query) *gojq.Query {
	return &gojq.Query{Term: &gojq.Term{Type: gojq.TermTypeFunc, Func: &gojq.Func{Name: name, Args: args}}}
}

func pipe(left, right *gojq.Query) *gojq.Query {
	return &gojq.Query{Term: &gojq.Term{Type: gojq.TermTypeQuery,
		Query: &gojq.Query{Left: left, Op: gojq.OpPipe, Right: right}}}
}

func weighed(q *gojq.Query) *gojq.Query { return pipe(q, call("_sim_weigh")) }

// indexAsJqDoes turns a[].b into (a | _each).b, and a[0] into (a | _indexable)[0].
func indexAsJqDoes(t *gojq.Term) {
	computed := func(i *gojq.Index) bool { return i != nil && i.Start != nil && !i.IsSlice }
	if computed(t.Index) {
		*t = gojq.Term{Type: gojq.TermTypeIdentity, SuffixList: append([]*gojq.Suffix{{Index: t.Index}}, t.SuffixList...)}
	}
	for i := 0; i < len(t.SuffixList); i++ {
		suffix, rest := t.SuffixList[i], t.SuffixList[i+1:]
		optional := len(rest) > 0 && rest[0].Optional
		var step string
		switch {
		case suffix.Iter && optional:
			step, rest = "_each_optional", rest[1:]
		case suffix.Iter:
			step = "_each"
		case computed(suffix.Index) && optional:
			step, rest = "_indexable_optional", t.SuffixList[i:]
		case computed(suffix.Index):
			step, rest = "_indexable", t.SuffixList[i:]
		default:
			continue
		}
		head := *t
		head.SuffixList = t.SuffixList[:i]
		*t = *pipe(&gojq.Query{Term: &head}, call(step)).Term
		t.SuffixList = rest
		// Go on with the remaining suffixes. An index, unlike .[], is still the first of them and must be skipped.
		i = 0
		if suffix.Iter {
			i = -1
		}
	}
}

// free are common functions that build nothing.
const free = " select not empty recurse type length has first last values objects arrays strings numbers scalars "

// payForResult wraps a query that can build a value larger than its input.
func payForResult(q *gojq.Query) {
	inner := &gojq.Query{Term: q.Term, Left: q.Left, Op: q.Op, Right: q.Right}
	switch t := q.Term; {
	case t != nil:
		builds := t.Array != nil || t.Object != nil || t.Format != "" ||
			t.Func != nil && t.Func.Name[0] != '$' && !strings.Contains(free, " "+t.Func.Name+" ")
		if !builds {
			return
		}
	case q.Op == gojq.OpAdd:
	case q.Op == gojq.OpMul:
		inner = call("_times", q.Left, q.Right)
	case q.Op == gojq.OpUpdateMul:
		inner = pipe(pipe(call("_pay_for_paths", q.Left), payForRepeat(q.Left, q.Right)), inner)
	case q.Op >= gojq.OpAssign && q.Op <= gojq.OpUpdateAlt: // the other assignments, such as = and +=
		inner = pipe(call("_pay_for_paths", q.Left), inner)
	default:
		return
	}
	*q = gojq.Query{FuncDefs: q.FuncDefs, Term: weighed(inner).Term}
}

// payForRepeat evaluates left * right for its cost alone, and passes its input on.
func payForRepeat(left, right *gojq.Query) *gojq.Query {
	identity := &gojq.Query{Term: &gojq.Term{Type: gojq.TermTypeIdentity}}
	return &gojq.Query{Left: pipe(call("_pay_for_repeat", left, right), call("empty")), Op: gojq.OpComma, Right: identity}
}
