package kubectl

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/gojson"
	"github.com/etcdscope/etcdscope/core/internal/quantity"
	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/internal/base/order"
)

// missingSortFieldError is the error when no object has the field of --sort-by. Its value is the field's path.
type missingSortFieldError string

func (e missingSortFieldError) Error() string {
	return "couldn't find any field with path " + strconv.Quote(string(e)) + " in the list of objects"
}

// sorted orders objects by the field of --sort-by. Those that lack it come first.
func (p *Process) sorted(objects []json.Value) ([]json.Value, error) {
	if p.line.Text("sort-by") == "" || len(objects) == 0 {
		return objects, nil
	}
	field, source, err := parseField(p.line.Text("sort-by"))
	if err != nil {
		return nil, err
	}
	type keyed struct{ key, object json.Value }
	list, found := make([]keyed, len(objects)), false
	for i, o := range objects {
		values, err := findField(field, o)
		if err != nil {
			return nil, err
		}
		list[i].object = o
		if len(values) > 0 {
			list[i].key, found = values[0], true
		}
		key := list[i].key
		sortable := key.Kind == json.IsNull || key.Kind == json.IsNumber || key.Kind == json.IsString
		if len(objects) > 1 && !sortable { // A single object is never compared.
			return nil, textError("Field " + source + " is an unsortable type: " + gojson.TypeName(key))
		}
	}
	if !found {
		return nil, missingSortFieldError(source)
	}
	order.Stable(list, func(a, b keyed) int { return compareKeys(a.key, b.key) })
	ordered := make([]json.Value, len(list))
	for i := range list {
		ordered[i] = list[i].object
	}
	return ordered, nil
}

// compareKeys compares two values as amounts if both are numbers or quantities, and otherwise as strings.
func compareKeys(a, b json.Value) int {
	x, errX := quantity.Parse(a.Text)
	y, errY := quantity.Parse(b.Text)
	if errX == nil && errY == nil {
		return x.Compare(y)
	}
	return cmp.Or(cmp.Compare(a.Kind, b.Kind), strings.Compare(a.Text, b.Text))
}
