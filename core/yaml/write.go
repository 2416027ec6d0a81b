package yaml

import (
	"strconv"

	library "go.yaml.in/yaml/v2"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/internal/base/order"
)

// Format writes a value as kubectl -o yaml does.
func Format(v json.Value) string {
	text, err := library.Marshal(plain(v))
	if err != nil {
		panic(err) // plain returns only types that the library can write
	}
	return string(text)
}

// plain converts a value to the library's types. Objects become sorted slices: the library's own ordering of a map's
// keys is not transitive, so its result could depend on the map's iteration order.
func plain(v json.Value) any {
	switch v.Kind {
	case json.IsTrue, json.IsFalse:
		return v.Kind == json.IsTrue
	case json.IsString:
		return v.Text
	case json.IsNumber:
		return plainNumber(v.Text)
	case json.IsArray:
		list := make([]any, len(v.List))
		for i := range list {
			list[i] = plain(v.List[i])
		}
		return list
	case json.IsObject:
		sorted := make([]int, len(v.Keys))
		for i := range sorted {
			sorted[i] = i
		}
		order.Stable(sorted, func(a, b int) int { return natural(v.Keys[a], v.Keys[b]) })
		fields := make(library.MapSlice, len(sorted))
		for i, at := range sorted {
			fields[i] = library.MapItem{Key: v.Keys[at], Value: plain(v.List[at])}
		}
		return fields
	}
	return nil
}

func plainNumber(text string) any {
	if n, err := strconv.ParseInt(text, 10, 64); err == nil {
		return n
	}
	if n, err := strconv.ParseUint(text, 10, 64); err == nil {
		return n
	}
	if f, err := strconv.ParseFloat(text, 64); err == nil {
		return f
	}
	return text
}
