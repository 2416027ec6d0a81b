package kubeapi

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/json"
)

// Type identifies a built-in resource or a custom one. Its methods answer like those of Resource, but also know the
// names of custom resources.
type Type struct {
	Resource Resource
	Custom   *Definition // set if and only if Resource is CustomResources
}

// Type returns the type of a built-in resource.
func (r Resource) Type() Type { return Type{Resource: r} }

// Names returns what the type is called.
func (t Type) Names() *Names {
	if t.Custom != nil {
		return &t.Custom.Names
	}
	return t.Resource.Names()
}

// String returns the plural with the group: "pods", "widgets.example.com".
func (t Type) String() string {
	if t.Custom != nil {
		return t.Custom.Name
	}
	return t.Resource.String()
}

// Version returns the API version without the group: "v1".
func (t Type) Version() string {
	if t.Custom != nil {
		return t.Custom.Version
	}
	return "v1"
}

// APIVersion returns the apiVersion of the type's objects: "v1", "example.com/v1alpha1".
func (t Type) APIVersion() string {
	if t.Custom != nil {
		return t.Custom.Names.Group + "/" + t.Custom.Version
	}
	return t.Resource.APIVersion()
}

// Serves reports whether the type is available under an apiVersion.
func (t Type) Serves(apiVersion string) bool {
	if t.Custom == nil {
		return apiVersion == t.APIVersion()
	}
	group, version, _ := strings.Cut(apiVersion, "/")
	return group == t.Custom.Names.Group && slices.Contains(t.Custom.Served, version)
}

// Prefix returns the prefix of the type's keys in etcd: "/registry/example.com/widgets/".
func (t Type) Prefix() string {
	if d := t.Custom; d != nil {
		return "/registry/" + d.Names.Group + "/" + d.Names.Plural + "/"
	}
	return t.Resource.Prefix()
}

// Key returns an object's key in etcd. With an empty name it is the prefix of a namespace, and with both empty the
// prefix of the type.
func (t Type) Key(namespace, name string) string {
	if t.Names().Cluster || namespace == "" {
		return t.Prefix() + name
	}
	return t.Prefix() + namespace + "/" + name
}

// Read is ReadObject for any type.
func (t Type) Read(text string, version int64) (*Object, error) {
	o, err := ReadObject(t.Resource, text, version)
	if err == nil {
		o.Custom = t.Custom
	}
	return o, err
}

// Definition is what a CustomResourceDefinition says about its resource. It is immutable.
type Definition struct {
	Name       string // PLURAL.GROUP
	UID        string
	Revision   int64 // the resourceVersion of the CustomResourceDefinition
	Names      Names
	ShortNames []string
	Categories []string
	Served     []string   // versions
	Version    string     // the one in which objects are stored and returned
	HasStatus  bool       // it has the status subresource
	Columns    json.Value // additionalPrinterColumns
}

// DefinitionOf reads a stored CustomResourceDefinition.
func DefinitionOf(crd *Object) *Definition {
	spec := crd.JSON().Get("spec")
	names := spec.Get("names")
	d := &Definition{Name: crd.Name, UID: crd.UID, Revision: crd.Version, ShortNames: texts(names.Get("shortNames")),
		Categories: texts(names.Get("categories")),
		Names: Names{Plural: names.Get("plural").Text, Singular: names.Get("singular").Text, Kind: names.Get("kind").Text,
			Group: spec.Get("group").Text, Cluster: spec.Get("scope").Text == "Cluster"}}
	for _, v := range spec.Get("versions").List {
		if v.Get("served").Kind != json.IsTrue {
			continue
		}
		d.Served = append(d.Served, v.Get("name").Text)
		// If the storage version is not served, the first version that is takes its place.
		if d.Version == "" || v.Get("storage").Kind == json.IsTrue {
			d.Version, d.HasStatus = v.Get("name").Text, v.Get("subresources").Has("status")
			d.Columns = v.Get("additionalPrinterColumns")
		}
	}
	return d
}

// Type returns the type that the definition defines.
func (d *Definition) Type() Type { return Type{CustomResources, d} }

func texts(list json.Value) (all []string) {
	for _, v := range list.List {
		all = append(all, v.Text)
	}
	return all
}

// Type returns the type of the object.
func (o *Object) Type() Type { return Type{o.Resource, o.Custom} }

// Type returns the type that the request is about.
func (r *Request) Type() Type { return Type{r.Resource, r.Custom} }

// ResourceSet is a set of resources.
type ResourceSet uint16

// Has reports whether a resource is in the set.
func (s ResourceSet) Has(r Resource) bool { return s&(1<<r) != 0 }

// With returns the set with a resource added.
func (s ResourceSet) With(r Resource) ResourceSet { return s | 1<<r }
