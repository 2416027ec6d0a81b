// Package json is JSON as values: what an API server stores, what kubectl prints, what jq takes apart.
//
// A Value is immutable by agreement: With, Without and Merge return changed copies that share what did not change. So
// the clones of a run share their objects. Numbers stay as they are written: 64 bits do not fit into a float.
// Objects keep the order of their fields, which encoding/json's maps would lose.
//
// Reading order: value.go, read.go, write.go, change.go, fill.go.
package json

import (
	"slices"
	"strconv"
	"strings"
)

// Kind says what a value is.
type Kind uint8

// The kinds. The zero Value is null.
const (
	IsNull Kind = iota
	IsFalse
	IsTrue
	IsNumber
	IsString
	IsArray
	IsObject
)

// Value is a JSON value.
type Value struct {
	Kind Kind
	Text string   // of a number, as it was written, or of a string
	List []Value  // of an array, or the values of an object's fields
	Keys []string // of an object, beside List; each stands there once
}

// String returns a string's value, Int a number's, Bool true or false.
func String(s string) Value { return Value{Kind: IsString, Text: s} }

// Int returns a whole number.
func Int(n int64) Value { return Value{Kind: IsNumber, Text: strconv.FormatInt(n, 10)} }

// Bool returns true or false.
func Bool(b bool) Value {
	if b {
		return Value{Kind: IsTrue}
	}
	return Value{Kind: IsFalse}
}

// Array returns an array.
func Array(list ...Value) Value { return Value{Kind: IsArray, List: list} }

// Object returns an object with one field for each of the names, in their order.
func Object(keys []string, values ...Value) Value {
	return Value{Kind: IsObject, Keys: keys, List: values}
}

// Get returns what lies under a path of fields; null if there is no such thing.
func (v Value) Get(path ...string) Value {
	for _, name := range path {
		i := slices.Index(v.Keys, name)
		if i < 0 {
			return Value{}
		}
		v = v.List[i]
	}
	return v
}

// Has reports whether an object has a field, even if that is null.
func (v Value) Has(name string) bool { return slices.Contains(v.Keys, name) }

// Number returns a whole number; ok is false if the value is none, or does not fit.
func (v Value) Number() (n int64, ok bool) {
	if v.Kind != IsNumber {
		return 0, false
	}
	n, err := strconv.ParseInt(v.Text, 10, 64)
	return n, err == nil
}

// Equal reports whether two values are the same. The order of an object's fields does not matter.
func (v Value) Equal(w Value) bool {
	if v.Kind != w.Kind || v.Text != w.Text || len(v.List) != len(w.List) {
		return false
	}
	for i := range v.List {
		at := i
		if v.Kind == IsObject {
			if at = slices.Index(w.Keys, v.Keys[i]); at < 0 {
				return false
			}
		}
		if !v.List[i].Equal(w.List[at]) {
			return false
		}
	}
	return true
}

// Compact writes a value on one line, without spaces.
func (v Value) Compact() string {
	var b strings.Builder
	v.write(&b, 0, "")
	return b.String()
}

// Indent writes a value over several lines, each level indented once more.
func (v Value) Indent(indent string) string {
	var b strings.Builder
	v.write(&b, 0, indent)
	return b.String()
}
