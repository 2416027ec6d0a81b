package strategy

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/internal/base/order"
)

// Who has set which fields of an object stands in its managedFields: an entry for each manager, with a set of fields.
// An update makes its manager that of the fields that it changes. Server-side apply is refused if it would change what
// others manage, and takes away what its manager wanted earlier and nobody else manages.
//
//	{"f:spec": {"f:containers": {"k:{\"name\":\"web\"}": {"f:image": {}, "f:name": {}}}}}
//
// Requests that name no manager, as those of controllers here, leave that as it is.
//
// Reference: structured-merge-diff merge/update.go, apimachinery pkg/util/managedfields.

// unmanaged are fields that have no manager (managedfields/internal/stripmeta.go), and the status, which is written by
// itself.
var unmanaged = [...]string{"apiVersion", "kind", "status", "metadata name", "metadata namespace",
	"metadata creationTimestamp", "metadata uid", "metadata generation", "metadata managedFields",
	"metadata resourceVersion"}

// changes returns the set of an object's fields that another does not have, or has with another value.
func changes(v, was json.Value) json.Value {
	for _, path := range unmanaged {
		v = v.Without(strings.Fields(path)...)
	}
	return differing(v, was)
}

func differing(v, was json.Value) json.Value {
	set := json.Object(nil)
	for i, name := range v.Keys {
		x, y, inner := v.List[i], was.Get(name), json.Object(nil)
		by := kubeapi.MergeKeyOf(name, x)
		switch {
		case x.Kind >= json.IsArray && len(x.List) == 0: // it is left out
		case by != "":
			for _, e := range x.List {
				at := slices.IndexFunc(y.List, func(o json.Value) bool { return o.Get(by).Equal(e.Get(by)) })
				var before json.Value
				if at >= 0 {
					before = y.List[at]
				}
				if d := differing(e, before); len(d.Keys) > 0 {
					inner = inner.With(d, element(e, by))
				}
			}
		case len(x.Keys) > 0 && name != "selector":
			inner = differing(x, y)
		case !x.Equal(y):
			set = set.With(inner, "f:"+name)
		}
		if len(inner.Keys) > 0 {
			set = set.With(inner, "f:"+name)
		}
	}
	return set
}

// element names an element of a list in a set.
func element(e json.Value, by string) string {
	return "k:" + json.Object([]string{by}, e.Get(by)).Compact()
}

// minus returns the fields of a set that another does not have.
func minus(set, other json.Value) json.Value {
	rest := json.Object(nil)
	for i, name := range set.Keys {
		if x := minus(set.List[i], other.Get(name)); len(x.Keys) > 0 || !other.Has(name) {
			rest = rest.With(x, name)
		}
	}
	return rest
}

// prune takes the fields of a set out of an object, and an element of a list with the field that names it.
func prune(v, set json.Value) json.Value {
	for i, field := range set.Keys {
		name, inner := field[len("f:"):], set.List[i]
		x, by := v.Get(name), kubeapi.MergeKeyOf(name, v.Get(name))
		switch {
		case len(inner.Keys) == 0:
			v = v.Without(name)
		case by != "":
			var rest []json.Value
			for _, e := range x.List {
				if s := inner.Get(element(e, by)); !s.Has("f:" + by) {
					rest = append(rest, prune(e, s))
				}
			}
			v = v.With(json.Array(rest...), name)
		default:
			v = v.With(prune(x, inner), name)
		}
	}
	return v
}

// paths lists the fields of a set.
func paths(set json.Value, before string) (list []string) {
	for i, field := range set.Keys {
		name := "." + field[len("f:"):]
		if key, ok := strings.CutPrefix(field, "k:"); ok {
			v, _ := json.Parse(key) // element has written it
			name = "[" + v.Keys[0] + "=" + v.List[0].Compact() + "]"
		}
		if inner := set.List[i]; len(inner.Keys) > 0 {
			list = append(list, paths(inner, before+name)...)
		} else {
			list = append(list, before+name)
		}
	}
	return list
}

// applied is the manager of what kubectl apply has patched. To go on with --server-side is no conflict
// (managedfields/internal/lastappliedmanager.go).
const applied = "kubectl-client-side-apply"

// Apply lays the fields that a manager wants to have over an object.
func Apply(old, config json.Value, by *kubeapi.Patching) (json.Value, *kubeapi.Status) {
	next := Strategic(old, config)
	if kind := config.Get("kind").Text; kind != "" && types[kind] == "" { // the lists of a custom resource are atomic
		next = old.Merge(config)
	}
	touched, gone, others := changes(next, old).Sorted(), json.Value{}, json.Object(nil)
	var clashes []string
	count := 0
	entries := slices.Clone(old.Get("metadata", "managedFields").List)
	order.Stable(entries, func(a, b json.Value) int { return strings.Compare(who(a), who(b)) })
	for _, e := range entries {
		set, manager := e.Get("fieldsV1"), e.Get("manager").Text
		if manager == by.Manager && e.Get("operation").Text == "Apply" {
			gone = minus(set, changes(config, json.Value{}))
			continue
		}
		others = others.Merge(set)
		if list := paths(minus(touched, minus(touched, set)), ""); len(list) > 0 && manager != applied {
			count += len(list)
			name := strconv.Quote(manager)
			if sub := e.Get("subresource").Text; sub != "" {
				name += " with subresource " + strconv.Quote(sub)
			}
			if e.Get("operation").Text == "Update" {
				name += " using " + e.Get("apiVersion").Text
			}
			clashes = append(clashes, "conflicts with "+name+":\n- "+strings.Join(list, "\n- "))
		}
	}
	if text := strings.Join(clashes, "\n"); count > 0 && !by.Force {
		if count == 1 {
			text = strings.NewReplacer("conflicts", "conflict", "\n-", "").Replace(text)
			return next, clash("1 conflict: " + text)
		}
		return next, clash(strconv.Itoa(count) + " conflicts: " + text)
	}
	return prune(next, minus(gone, others)), nil
}

// who tells entries apart, and is their order.
func who(entry json.Value) string {
	return entry.Get("manager").Text + " " + entry.Get("operation").Text + " " + entry.Get("subresource").Text
}

func clash(text string) *kubeapi.Status {
	return &kubeapi.Status{Code: 409, Reason: kubeapi.Conflict, Message: "Apply failed with " + text}
}

// Manage notes who has made an object of another, or from nothing. Config is what was applied, if it was.
func Manage(t Target, old, o *kubeapi.Object, config json.Value, by *kubeapi.Patching) *kubeapi.Object {
	v, was, operation := parse(o), json.Value{}, "Update"
	if old != nil {
		was = parse(old)
	}
	mine, lost := changes(v, was), changes(was, v)
	if old == nil && t.Resource == kubeapi.Pods { // what admission adds has no manager
		for _, name := range [...]string{"preemptionPolicy", "priority", "tolerations"} {
			if !config.Get("spec").Has(name) {
				mine = mine.Without("f:spec", "f:"+name)
			}
		}
	}
	if by.PatchType == kubeapi.Apply {
		operation, mine = "Apply", changes(config, json.Value{})
	}
	entry := json.Object([]string{"apiVersion", "fieldsType", "manager", "operation", "time"},
		json.String(t.typ().APIVersion()), json.String("FieldsV1"), json.String(by.Manager), json.String(operation),
		json.String(kubeapi.Timestamp(t.Now)))
	if t.Sub != "" {
		entry = entry.With(json.String(t.Sub), "subresource")
	}
	var list []json.Value
	for _, e := range v.Get("metadata", "managedFields").List {
		set := minus(e.Get("fieldsV1"), lost)
		if who(e) == who(entry) {
			if operation == "Update" {
				mine = set.Merge(mine)
			}
			if mine = mine.Sorted(); mine.Equal(e.Get("fieldsV1")) {
				list = append(list, e)
				mine = json.Value{}
			}
			continue
		}
		if len(set.Keys) > 0 {
			list = append(list, e.With(set, "fieldsV1"))
		}
	}
	if len(mine.Keys) > 0 {
		list = append(list, entry.With(mine.Sorted(), "fieldsV1").Sorted())
	}
	return finish(t.typ(), v.With(json.Array(list...), "metadata", "managedFields"))
}
