package jq

import (
	stdjson "encoding/json"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/itchyny/gojq"

	"github.com/etcdscope/etcdscope/core/json"
)

// keyOrder restores the order of an object's keys, which gojq's maps lose. An object of the input has its own order. An
// object that the program built takes that of the most similar literal or input object, with other keys sorted last.
type keyOrder struct {
	inputs map[uintptr]inputObject
	shapes map[string][]string // by their sorted keys
	recent [][]string          // the first maxShapes shapes, which a new one is compared with
}

type inputObject struct {
	object map[string]any // kept so that its address is not reused
	keys   []string
}

const maxShapes = 200

func shapeOf(sortedKeys []string) string { return strings.Join(sortedKeys, "\x00") }

func (o *keyOrder) rememberShape(keys []string, literal bool) {
	shape := shapeOf(slices.Sorted(slices.Values(keys)))
	if _, known := o.shapes[shape]; known {
		return
	}
	o.shapes[shape] = keys
	if literal || len(o.recent) < maxShapes {
		o.recent = append(o.recent, keys)
	}
}

func (o *keyOrder) keys(object map[string]any) []string {
	if in, ok := o.inputs[reflect.ValueOf(object).Pointer()]; ok {
		return in.keys
	}
	keys := slices.Sorted(maps.Keys(object))
	shape := shapeOf(keys)
	if known, ok := o.shapes[shape]; ok && len(known) == len(keys) {
		return known
	}
	var shared []string
	for _, candidate := range o.recent {
		common := slices.DeleteFunc(slices.Clone(candidate), func(key string) bool {
			_, has := object[key]
			return !has
		})
		if len(common) >= len(shared) {
			shared = common
		}
	}
	placed := map[string]bool{}
	for _, key := range shared {
		placed[key] = true
	}
	keys = append(shared, slices.DeleteFunc(keys, func(key string) bool { return placed[key] })...)
	o.shapes[shape] = keys
	return keys
}

// decode converts a document to gojq's types.
func (o *keyOrder) decode(v json.Value) any {
	switch v.Kind {
	case json.IsNull:
		return nil
	case json.IsTrue, json.IsFalse:
		return v.Kind == json.IsTrue
	case json.IsNumber:
		return stdjson.Number(v.Text) // member IDs need all 64 bits
	case json.IsString:
		return v.Text
	case json.IsArray:
		list := make([]any, len(v.List))
		for i, element := range v.List {
			list[i] = o.decode(element)
		}
		return list
	}
	o.rememberShape(v.Keys, false)
	object := make(map[string]any, len(v.Keys))
	for i, key := range v.Keys {
		object[key] = o.decode(v.List[i])
	}
	o.inputs[reflect.ValueOf(object).Pointer()] = inputObject{object, v.Keys}
	return object
}

// encode converts a value of gojq's back, with sorted keys or in their restored order.
func (o *keyOrder) encode(value any, sorted bool) json.Value {
	switch v := value.(type) {
	case nil:
		return json.Value{}
	case bool:
		return json.Bool(v)
	case string:
		return json.String(v)
	case []any:
		list := make([]json.Value, len(v))
		for i, element := range v {
			list[i] = o.encode(element, sorted)
		}
		return json.Array(list...)
	case map[string]any:
		keys := o.keys(v)
		if sorted {
			keys = slices.Sorted(slices.Values(keys))
		}
		list := make([]json.Value, len(keys))
		for i, key := range keys {
			list[i] = o.encode(v[key], sorted)
		}
		return json.Object(keys, list...)
	}
	text, _ := gojq.Marshal(value) // it never fails for a number
	return json.Value{Kind: json.IsNumber, Text: string(text)}
}
