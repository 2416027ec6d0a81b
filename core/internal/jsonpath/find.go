package jsonpath

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/gojson"
	"github.com/etcdscope/etcdscope/core/json"
)

// ErrTooLarge is returned when a template visits or selects more than any real use of it would.
var ErrTooLarge = errors.New("the result is too large")

// The limits behind ErrTooLarge.
const (
	maxValues = 2_000_000
	maxBytes  = 256 << 20

	valueOverhead = 16 // the bytes that each value counts as, apart from its text
)

// Find returns the values that each action and each piece of text produces, with ranges unrolled. Unless allowMissing
// is set, it is an error if a field is in none of the values in which it is looked up.
func (t *Template) Find(root json.Value, allowMissing bool) ([][]json.Value, error) {
	f := finder{allowMissing: allowMissing}
	err := f.run(t.actions, root)
	return f.results, err
}

type finder struct {
	allowMissing  bool
	results       [][]json.Value
	values, bytes int // counted against the limits
}

func (f *finder) run(actions []path, current json.Value) error {
	for i := 0; i < len(actions); i++ {
		if actions[i].is("end") {
			return errors.New("not in range, nothing to end")
		}
		values, err := f.follow(actions[i], []json.Value{current})
		if err != nil {
			return err
		}
		if !actions[i].is("range") {
			f.results = append(f.results, values)
			if !f.fits(values) {
				return ErrTooLarge
			}
			continue
		}
		body := rangeBody(actions[i+1:])
		for _, v := range values {
			if err := f.run(body, v); err != nil {
				return err
			}
		}
		i += len(body) + 1
	}
	return nil
}

// fits counts the size of results, and reports whether it is still within the limit.
func (f *finder) fits(values []json.Value) bool {
	for i := range values {
		f.bytes += valueOverhead + len(values[i].Text)
		if f.bytes > maxBytes || !f.fits(values[i].List) {
			return false
		}
	}
	return true
}

// rangeBody returns the actions before the {end} that closes a range, or all of them if there is none.
func rangeBody(actions []path) []path {
	depth := 0
	for i, action := range actions {
		switch {
		case action.is("range"):
			depth++
		case action.is("end") && depth == 0:
			return actions[:i]
		case action.is("end"):
			depth--
		}
	}
	return actions
}

func (f *finder) follow(p path, values []json.Value) (_ []json.Value, err error) {
	for _, s := range p {
		values, err = f.step(s, values)
		if err != nil {
			return nil, err
		}
	}
	return values, nil
}

func (f *finder) step(s step, in []json.Value) (out []json.Value, err error) {
	switch s := s.(type) {
	case text:
		return []json.Value{json.String(string(s))}, nil
	case identifier:
		if s != "range" {
			return nil, errors.New("unrecognized identifier " + string(s))
		}
		return in, nil
	case union:
		for _, p := range s {
			found, err := f.follow(p, in)
			if err != nil {
				return nil, err
			}
			out = append(out, found...)
		}
		return out, nil
	}
	for _, v := range in {
		found, err := f.children(s, v)
		if err != nil {
			return nil, err
		}
		f.values += 1 + len(found)
		if f.values > maxValues {
			return nil, ErrTooLarge
		}
		out = append(out, found...)
	}
	if name, ok := s.(field); ok && len(out) == 0 && len(in) > 0 && !f.allowMissing {
		return nil, errors.New(string(name) + " is not found")
	}
	return out, nil
}

// children returns what a step selects from one value.
func (f *finder) children(s step, v json.Value) ([]json.Value, error) {
	switch s := s.(type) {
	case literal:
		return []json.Value{json.Value(s)}, nil
	case field:
		if i := slices.Index(v.Keys, string(s)); i >= 0 {
			return v.List[i : i+1], nil
		}
	case wildcard:
		return v.List, nil
	case descent:
		return containers(nil, v), nil
	case slice:
		return s.of(v)
	case filter:
		return f.filter(s, v)
	}
	return nil, nil
}

// containers appends v and everything in it that has elements or fields.
func containers(list []json.Value, v json.Value) []json.Value {
	if len(v.List) > 0 {
		list = append(list, v)
	}
	for _, child := range v.List {
		list = containers(list, child)
	}
	return list
}

// of returns the elements of an array that a slice selects.
func (s slice) of(v json.Value) (list []json.Value, err error) {
	if v.Kind == json.IsNull {
		return nil, nil
	}
	if v.Kind != json.IsArray {
		return nil, errors.New(gojson.TypeName(v) + " is not array or slice")
	}
	n := len(v.List)
	const strideIndex = 2
	bounds := [3]int{0, n, 1}
	for i, given := range s.bounds {
		if given != nil {
			bounds[i] = *given
			if i != strideIndex && *given < 0 { // A negative start or end counts from the end of the array.
				bounds[i] += n
			}
		}
	}
	start, end, stride := bounds[0], bounds[1], bounds[strideIndex]
	if s.single {
		end = start + 1
	}
	switch {
	case start == end:
		return nil, nil
	case start < 0 || start >= n:
		return nil, fmt.Errorf("array index out of bounds: index %d, length %d", start, n)
	case end < 0 || end > n:
		return nil, fmt.Errorf("array index out of bounds: index %d, length %d", end-1, n)
	case start > end:
		return nil, fmt.Errorf("starting index %d is greater than ending index %d", start, end)
	case stride <= 0:
		return nil, errors.New("step must be > 0")
	}
	for i := start; i < end; i += min(stride, n) { // A huge stride would overflow i.
		list = append(list, v.List[i])
	}
	return list, nil
}

func (f *finder) filter(condition filter, v json.Value) (list []json.Value, err error) {
	if v.Kind != json.IsArray {
		return nil, errors.New(gojson.Print(v) + " is not array or slice and cannot be filtered")
	}
	for _, element := range v.List {
		holds, err := f.holds(condition, element)
		if err != nil {
			return nil, err
		}
		if holds {
			list = append(list, element)
		}
	}
	return list, nil
}

func (f *finder) holds(condition filter, v json.Value) (bool, error) {
	var operands [2]json.Value
	for i, side := range [...]path{condition.left, condition.right} {
		switch found, err := f.follow(side, []json.Value{v}); {
		case condition.operator == "" && !errors.Is(err, ErrTooLarge):
			return len(found) > 0, nil // a missing field just fails the test
		case err != nil || len(found) == 0:
			return false, err
		case len(found) > 1:
			return false, errors.New("can only compare one element at a time")
		default:
			operands[i] = found[0]
		}
	}
	return compare(operands[0], condition.operator, operands[1])
}

func compare(a json.Value, operator string, b json.Value) (bool, error) {
	if !slices.Contains([]string{"==", "!=", "<", "<=", ">", ">="}, operator) {
		return false, errors.New("unrecognized filter operator " + operator)
	}
	isScalar := func(v json.Value) bool { return v.Kind != json.IsNull && v.Kind < json.IsArray }
	equality := operator == "==" || operator == "!="
	switch {
	case !isScalar(a) || !isScalar(b), !equality && gojson.TypeName(a) == "bool" && gojson.TypeName(b) == "bool":
		return false, errors.New("invalid type for comparison")
	case gojson.TypeName(a) != gojson.TypeName(b):
		return false, errors.New("incompatible types for comparison")
	}
	x, _ := a.Number() // 0 for anything else
	y, _ := b.Number()
	order := cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(x, y))
	if a.Kind == json.IsString {
		order = strings.Compare(a.Text, b.Text)
	}
	if operator == "!=" {
		return order != 0, nil
	}
	return strings.Contains(operator, [...]string{"<", "=", ">"}[order+1]), nil
}
