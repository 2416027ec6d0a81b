package kubectl

import (
	"cmp"
	"errors"
	"slices"

	"github.com/etcdscope/etcdscope/core/json"
)

// get is kubectl get (pkg/cmd/get/get.go).
func (p *Process) get() {
	output, _ := p.output()
	watch := p.line.Bool("watch") || p.line.Bool("watch-only")
	switch {
	case p.line.Text("raw") != "":
		p.raw()
		return
	case len(p.line.Args) == 0 && !watch && len(p.line.List("filename")) == 0:
		p.complain("You must specify the type of resource to get. Use \"kubectl api-resources\" for a complete list of " +
			"supported resources.\n\n")
		p.usage("Required resource not specified.\nUse \"kubectl explain <resource>\" for a detailed description of that " +
			"resource (e.g. kubectl explain pods).")
		return
	case p.line.Bool("show-labels") && output != "" && output != "wide":
		p.fail("--show-labels option cannot be used with " + p.line.Text("output") + " printer")
		return
	case p.line.Bool("output-watch-events") && !watch:
		p.fail("--output-watch-events option can only be used with --watch or --watch-only")
		return
	}
	if names, ok := componentNames(p.line.Args); ok {
		p.getComponents(names)
		return
	}
	list, alone, err := p.targets(choice{args: p.line.Args, bare: true, only: watch,
		everybody: p.line.Bool("all-namespaces"),
		selected:  p.line.Changed("selector") || p.line.Changed("field-selector")})
	switch {
	case err != nil:
		p.finish(err)
	case p.line.Text("subresource") != "" && (watch || p.line.Text("subresource") == "scale" && p.printsTable() ||
		slices.ContainsFunc(list, func(t target) bool { return t.name == "" })):
		p.refuse("this use of kubectl get --subresource", "Name the object, and print it once with -o json or -o yaml.")
	case watch && p.line.Text("sort-by") != "":
		p.refuse("kubectl get --watch with --sort-by", "Use one of the two flags.")
	case watch:
		p.watch(list)
	case p.printsTable():
		p.fetch(list, tables)
	default:
		p.fetch(list, func(p *Process, all []found) { p.printObjects(objects(allOf(all)), alone) })
	}
}

// tables prints what has been found, resource by resource.
func tables(p *Process, list []found) {
	l := p.layout()
	l.kinds = l.kinds || several(list)
	namespaced, printed := true, false
	for i := 0; i < len(list); {
		var all []json.Value
		r := list[i].resource
		for ; i < len(list) && list[i].resource == r; i++ {
			all = append(all, objects(list[i].items)...)
		}
		all, err := p.sorted(all)
		if _, missing := errors.AsType[missingSortFieldError](err); err != nil && !missing { // then it prints no table
			p.finish(err)
			return
		}
		if namespaced = namespaced && !r.Names().Cluster; len(all) == 0 {
			continue
		}
		if printed && !l.bare {
			p.print("\n")
		}
		var t table
		p.add(&t, &l, r, "", all...)
		printed = true
	}
	if !printed && len(p.errs) == 0 && !p.line.Bool("ignore-not-found") {
		if namespaced && !p.line.Bool("all-namespaces") {
			p.complain("No resources found in " + p.namespace + " namespace.\n")
		} else {
			p.complain("No resources found\n")
		}
		for _, f := range list {
			p.explainAbsence(f.resource.Resource)
		}
	}
	p.finish()
}

// several reports whether there are objects of more than one resource.
func several(list []found) bool {
	for _, f := range list {
		if f.resource != list[0].resource {
			return true
		}
	}
	return false
}

// printObjects prints one object, or a list of all, in a format other than the default table, and ends the process.
func (p *Process) printObjects(list []json.Value, alone bool) {
	if alone && len(p.errs) > 0 || len(list) == 0 && p.line.Bool("ignore-not-found") {
		p.finish()
		return
	}
	list, err := p.sorted(list)
	if err = cmp.Or(p.checkOutput(), err); err != nil {
		p.finish(err)
		return
	}
	v := json.Object([]string{"apiVersion", "items", "kind", "metadata"}, json.String("v1"), json.Array(list...),
		json.String("List"), json.Object([]string{"resourceVersion"}, json.String("")))
	if alone {
		v = list[0]
	}
	if text, ok := p.format(v.Sorted()); ok {
		p.print(text)
		p.finish()
	}
}
