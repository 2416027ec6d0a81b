package gojson

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/json"
)

// TypeName returns the Go type that Kubernetes decodes a value to.
func TypeName(v json.Value) string {
	if _, whole := v.Number(); whole {
		return "int64"
	}
	return [...]string{json.IsNull: "interface {}", json.IsFalse: "bool", json.IsTrue: "bool", json.IsNumber: "float64",
		json.IsString: "string", json.IsArray: "[]interface {}", json.IsObject: "map[string]interface {}"}[v.Kind]
}

// KindName returns what encoding/json's errors call a value.
func KindName(v json.Value) string {
	return [...]string{json.IsNull: "null", json.IsFalse: "bool", json.IsTrue: "bool", json.IsNumber: "number",
		json.IsString: "string", json.IsArray: "array", json.IsObject: "object"}[v.Kind]
}

// Print writes a value as fmt's %v writes the decoded value, if its fields are sorted.
func Print(v json.Value) string {
	parts := make([]string, len(v.List))
	for i, x := range v.List {
		parts[i] = Print(x)
		if v.Kind == json.IsObject {
			parts[i] = v.Keys[i] + ":" + parts[i]
		}
	}
	switch v.Kind {
	case json.IsObject:
		return "map[" + strings.Join(parts, " ") + "]"
	case json.IsArray:
		return "[" + strings.Join(parts, " ") + "]"
	case json.IsNull:
		return "<nil>"
	case json.IsString:
		return v.Text
	}
	return v.Compact()
}

// Dump is like Print, for fmt's %#v.
func Dump(v json.Value) string {
	parts := make([]string, len(v.List))
	for i, x := range v.List {
		parts[i] = Dump(x)
		if v.Kind == json.IsObject {
			parts[i] = strconv.Quote(v.Keys[i]) + ":" + parts[i]
		}
	}
	switch v.Kind {
	case json.IsObject, json.IsArray:
		return TypeName(v) + "{" + strings.Join(parts, ", ") + "}"
	case json.IsNull:
		return "interface {}(nil)"
	case json.IsString:
		return strconv.Quote(v.Text)
	}
	return v.Compact()
}
