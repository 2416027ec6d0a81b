package strategy

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/internal/base/order"
)

// sets are lists of texts to which a patch adds.
func isSet(list string) bool { return list == "finalizers" }

// Strategic lays a strategic merge patch over an object: as a merge patch, but lists whose elements have names are
// merged by them, and $patch, $retainKeys, $setElementOrder/LIST and $deleteFromPrimitiveList/LIST say more.
//
// Reference: apimachinery pkg/util/strategicpatch.
func Strategic(v, patch json.Value) json.Value {
	if patch.Kind != json.IsObject {
		return patch
	}
	if patch.Get("$patch").Text == "replace" {
		return patch.Without("$patch")
	}
	if v.Kind != json.IsObject {
		v = json.Object(nil)
	}
	if keep := patch.Get("$retainKeys"); keep.Kind == json.IsArray {
		for _, key := range slices.Clone(v.Keys) {
			if !slices.ContainsFunc(keep.List, func(k json.Value) bool { return k.Text == key }) {
				v = v.Without(key)
			}
		}
	}
	for i, key := range patch.Keys {
		x := patch.List[i]
		if name, ok := strings.CutPrefix(key, "$deleteFromPrimitiveList/"); ok {
			rest := slices.DeleteFunc(slices.Clone(v.Get(name).List), func(e json.Value) bool {
				return slices.ContainsFunc(x.List, e.Equal)
			})
			v = v.With(json.Array(rest...), name)
		}
		if strings.HasPrefix(key, "$") {
			continue
		}
		switch by := kubeapi.MergeKeyOf(key, x); {
		case x.Kind == json.IsNull:
			v = v.Without(key)
		case x.Kind == json.IsArray && isSet(key):
			v = v.With(union(v.Get(key), x), key)
		case x.Kind == json.IsArray && by != "":
			v = v.With(mergeList(v.Get(key), x, by, patch.Get("$setElementOrder/"+key)), key)
		default:
			v = v.With(Strategic(v.Get(key), x), key)
		}
	}
	return v
}

func union(list, more json.Value) json.Value {
	all := slices.Clone(list.List)
	for _, x := range more.List {
		if !slices.ContainsFunc(all, x.Equal) {
			all = append(all, x)
		}
	}
	return json.Array(all...)
}

// mergeList merges the elements of two lists by a field of theirs. New ones come last, unless an order is given.
func mergeList(list, patch json.Value, by string, sequence json.Value) json.Value {
	all := slices.Clone(list.List)
	for _, x := range patch.List {
		if x.Get("$patch").Text == "replace" && len(x.Keys) == 1 {
			all = nil
			continue
		}
		at := slices.IndexFunc(all, func(e json.Value) bool { return e.Get(by).Equal(x.Get(by)) })
		switch {
		case x.Get("$patch").Text == "delete":
			if at >= 0 {
				all = slices.Delete(all, at, at+1)
			}
		case at >= 0:
			all[at] = Strategic(all[at], x)
		default:
			all = append(all, Strategic(json.Value{}, x))
		}
	}
	if sequence.Kind == json.IsArray {
		place := func(e json.Value) int {
			i := slices.IndexFunc(sequence.List, func(o json.Value) bool { return o.Get(by).Equal(e.Get(by)) })
			if i < 0 {
				return len(sequence.List)
			}
			return i
		}
		order.Stable(all, func(a, b json.Value) int { return place(a) - place(b) })
	}
	return json.Array(all...)
}

// Operations carries out a JSON patch (RFC 6902). An error says which operation does not apply.
func Operations(v, patch json.Value) (json.Value, string) {
	const maxCopied = 3 << 20
	copied := 0
	for _, op := range patch.List {
		path := pointer(op.Get("path").Text)
		at, found := find(v, path)
		if text := op.Get("path").Text; text != "" && text[0] != '/' {
			return v, op.Get("op").Text + " operation does not apply: doc is missing path: \"" + text + "\": missing value"
		}
		ok := true
		switch name := op.Get("op").Text; name {
		case "add":
			v, ok = place(v, path, op.Get("value"), true)
		case "replace":
			if ok = found; ok {
				v, ok = place(v, path, op.Get("value"), false)
			}
		case "remove":
			if ok = found && len(path) > 0; ok {
				v = cut(v, path)
			}
		case "copy", "move":
			from := pointer(op.Get("from").Text)
			if at, ok = find(v, from); ok && name == "move" && len(from) > 0 {
				v = cut(v, from)
			}
			if ok {
				v, ok = place(v, path, at, true)
			}
			if copied += len(at.Compact()); copied > maxCopied {
				return v, "Unable to complete the copy, the accumulated size increase of copy is " + strconv.Itoa(copied) +
					", exceeding the limit " + strconv.Itoa(maxCopied)
			}
		case "test":
			if ok = found && at.Equal(op.Get("value")); !ok {
				return v, "testing value " + op.Get("path").Text + " failed: test failed"
			}
		default:
			return v, "Unexpected kind: " + name
		}
		if !ok {
			return v, op.Get("op").Text + " operation does not apply: doc is missing path: \"" + op.Get("path").Text +
				"\": missing value"
		}
	}
	return v, ""
}

// pointer splits a JSON pointer into the names on its path.
func pointer(text string) []string {
	path := strings.Split(text, "/")[1:]
	for i := range path {
		path[i] = strings.NewReplacer("~1", "/", "~0", "~").Replace(path[i])
	}
	return path
}

func find(v json.Value, path []string) (json.Value, bool) {
	for _, name := range path {
		if v.Kind == json.IsArray {
			i, err := strconv.Atoi(name)
			if err != nil || i < 0 || i >= len(v.List) {
				return v, false
			}
			v = v.List[i]
			continue
		}
		if !v.Has(name) {
			return v, false
		}
		v = v.Get(name)
	}
	return v, true
}

// place puts a value at a path, in a list before what is there if it is to be inserted.
func place(v json.Value, path []string, x json.Value, insert bool) (json.Value, bool) {
	if len(path) == 0 {
		return x, true
	}
	if v.Kind != json.IsArray {
		if len(path) > 1 && !v.Has(path[0]) || v.Kind != json.IsObject {
			return v, false
		}
		inner, ok := place(v.Get(path[0]), path[1:], x, insert)
		return v.With(inner, path[0]), ok
	}
	i, err := strconv.Atoi(path[0])
	if path[0] == "-" {
		i, err = len(v.List), nil
	}
	if err != nil || i < 0 || i > len(v.List) || i == len(v.List) && (len(path) > 1 || !insert) {
		return v, false
	}
	list := slices.Clone(v.List)
	if len(path) == 1 && insert {
		return json.Array(slices.Insert(list, i, x)...), true
	}
	inner, ok := place(list[i], path[1:], x, insert)
	list[i] = inner
	return json.Array(list...), ok
}

// cut takes out what lies at a path that is there.
func cut(v json.Value, path []string) json.Value {
	if v.Kind != json.IsArray {
		if len(path) == 1 {
			return v.Without(path[0])
		}
		return v.With(cut(v.Get(path[0]), path[1:]), path[0])
	}
	i, _ := strconv.Atoi(path[0]) // it was found
	list := slices.Clone(v.List)
	if len(path) == 1 {
		return json.Array(slices.Delete(list, i, i+1)...)
	}
	list[i] = cut(list[i], path[1:])
	return json.Array(list...)
}
