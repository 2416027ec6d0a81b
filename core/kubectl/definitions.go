package kubectl

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
)

// The tables of CustomResourceDefinitions and of custom resources (k8s.io/apiextensions-apiserver, tableconvertor).

func definitionCells(_ sim.Time, o json.Value) []string {
	spec := o.Get("spec")
	var versions []string
	for _, v := range spec.Get("versions").List {
		switch name := v.Get("name").Text; {
		case v.Get("served").Kind != json.IsTrue:
		case v.Get("storage").Kind == json.IsTrue:
			versions = append(versions, name+"(storage)")
		default:
			versions = append(versions, name)
		}
	}
	slices.Sort(versions)
	return []string{spec.Get("scope").Text, strings.Join(versions, ","), o.Get("metadata", "creationTimestamp").Text,
		spec.Get("group").Text, spec.Get("names", "kind").Text, joined(spec.Get("names", "shortNames")),
		strconv.FormatBool(hasCondition(o, "Established", "True"))}
}

// customTable returns the columns after NAME: a definition's additionalPrinterColumns, or else the age.
func customTable(d *kubeapi.Definition, wide bool) (heads []string, row cells) {
	if len(d.Columns.List) == 0 {
		return []string{"AGE"}, func(now sim.Time, o json.Value) []string { return []string{born(now, o)} }
	}
	shown := slices.DeleteFunc(slices.Clone(d.Columns.List), func(c json.Value) bool {
		return !wide && count(c.Get("priority")) != "0"
	})
	for _, c := range shown {
		heads = append(heads, strings.ToUpper(c.Get("name").Text))
	}
	return heads, func(now sim.Time, o json.Value) (list []string) {
		for _, c := range shown {
			list = append(list, customCell(now, c, o))
		}
		return list
	}
}

// customCell is empty if the column's path is invalid or selects nothing.
func customCell(now sim.Time, column, o json.Value) string {
	path, _, err := parseField(column.Get("jsonPath").Text)
	if err != nil {
		return ""
	}
	switch values, err := findField(path, o); {
	case err != nil || len(values) == 0:
		return ""
	case column.Get("type").Text == "date":
		return since(now, values[0].Text)
	case values[0].Kind == json.IsString:
		return values[0].Text
	default:
		return values[0].Compact()
	}
}
