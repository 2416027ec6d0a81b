package kubectl

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
)

// difference returns the strategic merge patch that makes an object as it is wanted: what differs from what is there,
// and what has gone since the text that was applied before. What is there and was never asked for stays (apimachinery
// pkg/util/strategicpatch, CreateThreeWayMergePatch). If strategic is false, it replaces whole lists.
func difference(before, wanted, now json.Value, strategic bool) json.Value {
	patch := json.Object(nil)
	for i, name := range wanted.Keys {
		w, n := wanted.List[i], now.Get(name)
		key := kubeapi.MergeKeyOf(name, w)
		switch {
		case w.Kind == json.IsObject && n.Kind == json.IsObject:
			if d := difference(before.Get(name), w, n, strategic); len(d.Keys) > 0 {
				patch = patch.With(d, name)
			}
		case w.Kind == json.IsArray && n.Kind == json.IsArray && key != "" && strategic:
			if d, order := elements(before.Get(name), w, n, key); len(d.List) > 0 {
				patch = patch.With(order, "$setElementOrder/"+name).With(d, name)
			}
		case !now.Has(name) || !w.Equal(n):
			patch = patch.With(w, name)
		}
	}
	for _, name := range before.Keys {
		if !wanted.Has(name) && now.Has(name) {
			patch = patch.With(json.Value{}, name)
		}
	}
	return patch
}

// elements compares lists whose elements are identified by a field.
func elements(before, wanted, now json.Value, key string) (patch, order json.Value) {
	patch, order = json.Array(), json.Array()
	of := func(list json.Value, name json.Value) json.Value {
		i := slices.IndexFunc(list.List, func(x json.Value) bool { return x.Get(key).Equal(name) })
		if i < 0 {
			return json.Value{}
		}
		return list.List[i]
	}
	for _, w := range wanted.List {
		name := w.Get(key)
		order.List = append(order.List, json.Object([]string{key}, name))
		n := of(now, name)
		if n.Kind == json.IsNull {
			patch.List = append(patch.List, w)
		} else if d := difference(of(before, name), w, n, true); len(d.Keys) > 0 {
			patch.List = append(patch.List, d.With(name, key))
		}
	}
	for _, b := range before.List {
		name := b.Get(key)
		if of(wanted, name).Kind == json.IsNull && of(now, name).Kind != json.IsNull {
			patch.List = append(patch.List, json.Object([]string{"$patch", key}, json.String("delete"), name))
		}
	}
	return patch, order
}
