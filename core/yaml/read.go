package yaml

import (
	"cmp"
	"encoding"
	"fmt"
	"math"
	"strconv"
	"strings"

	library "go.yaml.in/yaml/v2"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/internal/base/order"
)

// Error says why a text cannot be read as YAML.
type Error struct {
	Line, Column int // from 1, or 0 if unknown; the library reports no columns
	Text         string
}

// Error returns the message that kubectl shows.
func (e *Error) Error() string {
	if e.Line == 0 {
		return "yaml: " + e.Text
	}
	return "yaml: line " + strconv.Itoa(e.Line) + ": " + e.Text
}

// A document may nest maxDepth levels, and aliases may add maxExpansion bytes to it. That is more than the API server
// accepts in one request.
const (
	maxDepth     = 100
	maxExpansion = 4 << 20
)

// Parse reads the first document of a text, with the fields of maps ordered by name. An empty document is null.
func Parse(text string) (json.Value, error) {
	var document any
	if err := library.Unmarshal([]byte(text), &document); err != nil {
		return json.Value{}, errorOf(err)
	}
	c := converter{budget: 2*len(text) + maxExpansion}
	return c.value(document, 0)
}

func errorOf(err error) *Error {
	text := strings.TrimPrefix(err.Error(), "yaml: ")
	place, rest, _ := strings.Cut(text, ": ")
	if line, err := strconv.Atoi(strings.TrimPrefix(place, "line ")); err == nil {
		return &Error{Line: line, Text: rest}
	}
	return &Error{Text: text}
}

// converter turns the library's values into JSON. The library limits how many nodes aliases may add, but not how many
// bytes, because it shares their strings.
type converter struct {
	budget int // bytes that may still be produced
}

func (c *converter) value(v any, depth int) (json.Value, error) {
	switch c.budget--; {
	case c.budget < 0:
		return json.Value{}, &Error{Text: "document contains excessive aliasing"}
	case depth > maxDepth:
		return json.Value{}, &Error{Text: "exceeded max depth of " + strconv.Itoa(maxDepth)}
	}
	switch v := v.(type) {
	case []any:
		list := json.Array()
		for _, element := range v {
			x, err := c.value(element, depth+1)
			if err != nil {
				return x, err
			}
			list.List = append(list.List, x)
		}
		return list, nil
	case map[any]any:
		return c.object(v, depth)
	}
	x, err := scalar(v)
	if c.budget -= len(x.Text); c.budget < 0 {
		return json.Value{}, &Error{Text: "document contains excessive aliasing"}
	}
	return x, err
}

func (c *converter) object(m map[any]any, depth int) (json.Value, error) {
	type field struct {
		name       string
		key, value any
	}
	fields := make([]field, 0, len(m))
	for key, value := range m { //tidy:unordered the fields are sorted below
		fields = append(fields, field{keyText(key), key, value})
	}
	order.Stable(fields, func(a, b field) int { return cmp.Compare(a.name, b.name) })
	object := json.Object(nil)
	for i, f := range fields {
		if i > 0 && f.name == fields[i-1].name { // as 1 and "1" are; kubectl would keep either
			return json.Value{}, &Error{Text: "two keys are both " + strconv.Quote(f.name) + " in JSON"}
		}
		object.Keys = append(object.Keys, f.name)
		c.budget -= len(f.name)
	}
	for _, f := range fields {
		switch f.key.(type) {
		case nil, uint64:
			return json.Value{}, &Error{Text: "unsupported map key: " + f.name}
		}
		x, err := c.value(f.value, depth+1)
		if err != nil {
			return x, err
		}
		object.List = append(object.List, x)
	}
	return object, nil
}

func keyText(key any) string {
	if f, ok := key.(float64); ok {
		names := strings.NewReplacer("+Inf", ".inf", "-Inf", "-.inf", "NaN", ".nan")
		return names.Replace(strconv.FormatFloat(f, 'g', -1, 32))
	}
	return fmt.Sprint(key)
}

func scalar(v any) (json.Value, error) {
	switch v := v.(type) {
	case nil:
		return json.Value{}, nil
	case bool:
		return json.Bool(v), nil
	case string:
		return json.String(string([]rune(v))), nil // !!binary can hold invalid UTF-8
	case float64:
		return number64(v)
	case encoding.TextMarshaler: // !!timestamp
		text, err := v.MarshalText()
		return json.String(string(text)), err
	}
	return json.Value{Kind: json.IsNumber, Text: fmt.Sprint(v)}, nil
}

// number64 writes a float as encoding/json does.
func number64(f float64) (json.Value, error) {
	if math.IsInf(f, 0) || math.IsNaN(f) {
		return json.Value{}, &Error{Text: "JSON has no number " + strconv.FormatFloat(f, 'g', -1, 64)}
	}
	text := strconv.FormatFloat(f, 'f', -1, 64)
	if size := math.Abs(f); size != 0 && (size < 1e-6 || size >= 1e21) {
		text = strings.Replace(strconv.FormatFloat(f, 'e', -1, 64), "e-0", "e-", 1)
	}
	return json.Value{Kind: json.IsNumber, Text: text}, nil
}
