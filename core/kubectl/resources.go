package kubectl

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/internal/base/order"
)

// resources is kubectl api-resources. It lists the types that this API server has.
func (p *Process) resources() {
	group, sortBy := p.line.Text("api-group"), p.line.Text("sort-by")
	_, realGroup := findAbsent(func(t *absentType) bool { return t.group == group })
	switch {
	case len(p.line.Args) > 0:
		p.usage("unexpected arguments: [" + strings.Join(p.line.Args, " ") + "]")
		return
	case sortBy != "" && sortBy != "name" && sortBy != "kind":
		p.fail("--sort-by accepts only name or kind")
		return
	case realGroup && !slices.ContainsFunc(p.types(), func(r kubeapi.Type) bool {
		return r.Names().Group == group
	}):
		p.refuse("the API group "+group, simulatedTypes())
		return
	}
	list := slices.DeleteFunc(p.types(), func(r kubeapi.Type) bool { return !p.selectsResource(r) })
	order.Stable(list, func(a, b kubeapi.Type) int {
		x, y := a.Names(), b.Names()
		byName := strings.Compare(x.Plural, y.Plural)
		switch sortBy {
		case "name":
			return byName
		case "kind":
			return cmp.Or(strings.Compare(x.Kind, y.Kind), byName)
		}
		return cmp.Or(strings.Compare(x.Group, y.Group), byName)
	})
	p.printResources(list)
	p.finish()
}

func (p *Process) selectsResource(r kubeapi.Type) bool {
	containsAll := func(have, want []string) bool {
		return !slices.ContainsFunc(want, func(s string) bool { return !slices.Contains(have, s) })
	}
	return (!p.line.Changed("api-group") || p.line.Text("api-group") == r.Names().Group) &&
		(!p.line.Changed("namespaced") || p.line.Bool("namespaced") != r.Names().Cluster) &&
		containsAll(verbsOf(r), p.line.List("verbs")) && containsAll(categoriesOf(r), p.line.List("categories"))
}

func (p *Process) printResources(list []kubeapi.Type) {
	output, _ := p.output()
	var rows [][]string
	add := func(cells ...string) {
		if output != "wide" {
			cells = cells[:len(cells)-2]
		}
		rows = append(rows, cells)
	}
	if output != "name" && !p.line.Bool("no-headers") {
		add("NAME", "SHORTNAMES", "APIVERSION", "NAMESPACED", "KIND", "VERBS", "CATEGORIES")
	}
	for _, r := range list {
		if n := r.Names(); output == "name" {
			rows = append(rows, []string{r.String()})
		} else {
			add(n.Plural, shortNamesOf(r), r.APIVersion(), strconv.FormatBool(!n.Cluster), n.Kind,
				strings.Join(verbsOf(r), ","), strings.Join(categoriesOf(r), ","))
		}
	}
	p.print(new(table).write(rows))
}

func verbsOf(r kubeapi.Type) []string {
	if r.Resource == kubeapi.Namespaces {
		return strings.Fields("create delete get list patch update watch")
	}
	return strings.Fields("create delete deletecollection get list patch update watch")
}

func categoriesOf(r kubeapi.Type) []string {
	switch r.Resource {
	case kubeapi.Pods, kubeapi.Services, kubeapi.Deployments, kubeapi.ReplicaSets:
		return []string{"all"}
	case kubeapi.CustomResources:
		return r.Custom.Categories
	}
	return nil
}

func shortNamesOf(r kubeapi.Type) string {
	switch r.Resource {
	case kubeapi.CustomResourceDefinitions:
		return "crd,crds"
	case kubeapi.CustomResources:
		return strings.Join(r.Custom.ShortNames, ",")
	}
	return r.Names().Short
}
