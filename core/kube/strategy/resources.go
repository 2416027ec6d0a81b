package strategy

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/quantity"
	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
)

// Requests and limits of containers: their canonical form, defaults, validation and warnings.

// quantity returns a quantity in canonical form. Those in a list of resources are rounded up to a thousandth.
func (d *decoder) quantity(v json.Value, inList bool) json.Value {
	if v.Kind == json.IsNull {
		return v
	}
	q, err := quantity.Parse(strings.TrimSpace(v.Text))
	if err != nil {
		d.fail(err.Error())
		return v
	}
	if inList {
		q = q.RoundToMilli()
	}
	return json.String(q.String())
}

// defaultRequests makes a pod's containers request their limits, unless they request something else.
func defaultRequests(spec json.Value) json.Value {
	for _, field := range [...]string{"containers", "initContainers"} {
		containers := slices.Clone(spec.Get(field).List)
		for i := range containers {
			limits := containers[i].Get("resources", "limits")
			for j, name := range limits.Keys {
				containers[i] = or(containers[i], limits.List[j], "resources", "requests", name)
			}
		}
		if len(containers) > 0 {
			spec = spec.With(json.Array(containers...), field)
		}
	}
	return spec
}

// checkResources validates a container's resources, which are at path.
func checkResources(resources json.Value, path string) (all causes) {
	for _, field := range [...]string{"limits", "requests"} {
		list := resources.Get(field)
		for i, name := range list.Keys {
			at, amount := path+"."+field+"["+name+"]", list.List[i]
			if !isContainerResource(name) {
				all = append(all, invalid(at, text(name), "must be a standard resource type or fully qualified"),
					invalid(at, text(name), "must be a standard resource for containers"))
			}
			q, err := quantity.Parse(amount.Text)
			if err != nil {
				continue // Decode reports it
			}
			if q.Negative() {
				all = append(all, invalid(at, amount, "must be greater than or equal to 0"))
			}
			if limit, err := quantity.Parse(resources.Get("limits", name).Text); err == nil && q.Compare(limit) > 0 {
				all = append(all, invalid(path+".requests", amount,
					"must be less than or equal to "+name+" limit of "+limit.String()))
			}
		}
	}
	return all
}

func isContainerResource(name string) bool {
	return name == "cpu" || name == "memory" || name == "ephemeral-storage" || strings.HasPrefix(name, "hugepages-") ||
		strings.Contains(name, "/")
}

// Warnings returns what the API server warns about when it creates an object: amounts of memory or storage that are not
// whole bytes, as in 100m written for 100Mi.
func Warnings(o *kubeapi.Object) (list []string) {
	if !strings.Contains(o.Text, `m"`) { // spares most objects the parsing
		return nil
	}
	spec, path := o.JSON().Get("spec"), "spec"
	if o.Resource != kubeapi.Pods {
		spec, path = spec.Get("template", "spec"), "spec.template.spec"
	}
	for i, c := range spec.Get("containers").List {
		for _, name := range [...]string{"memory", "ephemeral-storage"} {
			for _, field := range [...]string{"limits", "requests"} {
				if q, err := quantity.Parse(c.Get("resources", field, name).Text); err == nil && !q.Whole() {
					list = append(list, path+".containers["+strconv.Itoa(i)+"].resources."+field+"["+name+
						"]: fractional byte value "+strconv.Quote(q.String())+" is invalid, must be an integer")
				}
			}
		}
	}
	return list
}
