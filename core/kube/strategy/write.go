package strategy

import (
	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Target is what a request is about.
type Target struct {
	Resource        kubeapi.Resource
	Namespace, Name string // Name: "" with a create
	Sub             string // the subresource
	Now             sim.Time
	Chance          rng.Stream // for UIDs and generated names: the same each time the request is tried

	Custom *kubeapi.Definition // of a custom resource
}

func (t *Target) typ() kubeapi.Type { return kubeapi.Type{Resource: t.Resource, Custom: t.Custom} }

// statusApart reports whether the status can only be written through its subresource.
func (t *Target) statusApart() bool {
	if t.Custom != nil {
		return t.Custom.HasStatus
	}
	return table[t.Resource].counted || t.Resource == kubeapi.Namespaces || t.Resource == kubeapi.Nodes ||
		t.Resource == kubeapi.Services
}

// counts returns the part of an object whose changes raise its generation.
func (t *Target) counts(v json.Value) json.Value {
	if t.Custom != nil {
		return v.Without("metadata")
	}
	return trim(v.Get("spec"))
}

// fits returns why an object is not of the kind and in the place that the request is about, and the object with its
// namespace.
func (t *Target) fits(v json.Value) (json.Value, *kubeapi.Status) {
	n := t.typ().Names()
	if v.Kind != json.IsObject {
		return v, BadRequest("the object provided is unrecognized (must be of type " + n.Kind + ")")
	}
	if version := v.Get("apiVersion").Text; !t.typ().Serves(version) && version != "" {
		return v, BadRequest("the API version in the data (" + version + ") does not match the expected API version (" +
			t.typ().APIVersion() + ")")
	}
	if kind := v.Get("kind").Text; kind != n.Kind && kind != "" {
		return v, BadRequest(kind + ` in version "` + t.typ().APIVersion() + `" cannot be handled as a ` + n.Kind +
			`: converting (v1.` + kind + `) to (v1.` + n.Kind + `): unknown conversion`)
	}
	v = v.With(json.String(n.Kind), "kind").With(json.String(t.typ().APIVersion()), "apiVersion")
	if name := v.Get("metadata", "name").Text; t.Name != "" && name != t.Name {
		if name != "" {
			return v, BadRequest("the name of the object (" + name + ") does not match the name on the URL (" + t.Name + ")")
		}
		v = v.With(json.String(t.Name), "metadata", "name")
	}
	if n.Cluster {
		return v, nil
	}
	switch v.Get("metadata", "namespace").Text {
	case t.Namespace:
	case "":
		v = v.With(json.String(t.Namespace), "metadata", "namespace")
	default:
		return v, BadRequest("the namespace of the provided object does not match the namespace sent on the request")
	}
	return v, nil
}

// Create returns the object that a create stores.
func Create(t Target, v json.Value) (*kubeapi.Object, *kubeapi.Status) {
	v, status := t.fits(v)
	if status != nil {
		return nil, status
	}
	rules := &table[t.Resource]
	for _, name := range [...]string{"resourceVersion", "deletionTimestamp", "deletionGracePeriodSeconds", "managedFields",
		"selfLink", "generation"} {
		v = v.Without("metadata", name)
	}
	if t.Resource != kubeapi.Nodes && (t.Custom == nil || t.Custom.HasStatus) { // a kubelet registers with its status
		v = v.Without("status")
	}
	v = v.With(json.String(UID(&t.Chance)), "metadata", "uid").
		With(json.String(kubeapi.Timestamp(t.Now)), "metadata", "creationTimestamp")
	if prefix := v.Get("metadata", "generateName").Text; prefix != "" && v.Get("metadata", "name").Text == "" {
		v = v.With(json.String(prefix+suffix(&t.Chance)), "metadata", "name")
	}
	if rules.counted {
		v = v.With(json.Int(1), "metadata", "generation")
	}
	if rules.counted && t.Custom == nil {
		v = v.With(json.Object(nil), "status")
	}
	if v = rules.defaults(v); t.Resource == kubeapi.Services {
		v = allocate(v, json.Value{}, &t.Chance)
	}
	if all := append(checkMeta(t.Resource, v), rules.check(v)...); len(all) > 0 {
		return nil, all.status(t.typ(), v)
	}
	return finish(t.typ(), v), nil
}

// Update returns the object that an update stores. The object was given up already, and nothing holds it any longer:
// gone.
func Update(t Target, old *kubeapi.Object, v json.Value) (o *kubeapi.Object, gone bool, status *kubeapi.Status) {
	if v, status = t.fits(v); status != nil {
		return nil, false, status
	}
	rules, was := &table[t.Resource], old.JSON()
	switch version := v.Get("metadata", "resourceVersion").Text; {
	case version == "" || version == "0":
		if rules.strict {
			return nil, false, About(t.typ()).Invalid(t.typ().String(), t.Name,
				"metadata.resourceVersion: Invalid value: 0: must be specified for an update")
		}
	case version != was.Get("metadata", "resourceVersion").Text:
		return nil, false, About(t.typ()).Conflict(t.typ().String(), t.Name, Modified)
	}
	v = inherit(v, was)
	if t.statusApart() {
		if v = v.With(was.Get("status"), "status"); !was.Has("status") {
			v = v.Without("status")
		}
	}
	if t.Resource == kubeapi.Namespaces && t.Sub != "finalize" {
		v = v.With(was.Get("spec"), "spec")
	}
	if v = rules.defaults(v); t.Resource == kubeapi.Services {
		v = allocate(v, was, &t.Chance)
	}
	if all := append(append(rules.fixed(v, was), rules.check(v)...), checkMeta(t.Resource, v)...); len(all) > 0 {
		return nil, false, all.status(t.typ(), v)
	}
	if rules.counted && (!t.counts(v).Equal(t.counts(was)) || t.Resource == kubeapi.Deployments &&
		!trim(v.Get("metadata", "annotations")).Equal(trim(was.Get("metadata", "annotations")))) {
		v = counted(v)
	}
	o = finish(t.typ(), v)
	return o, Finished(was, v), nil
}

// inherit gives an object what of its metadata no client can change.
func inherit(v, was json.Value) json.Value {
	v = v.Without("metadata", "resourceVersion").Without("metadata", "selfLink")
	for _, name := range [...]string{"uid", "creationTimestamp", "generation", "deletionTimestamp",
		"deletionGracePeriodSeconds", "managedFields"} {
		if x := was.Get("metadata", name); x.Kind != json.IsNull {
			v = v.With(x, "metadata", name)
		} else {
			v = v.Without("metadata", name)
		}
	}
	return v
}

// counted is an object with one more generation, if it has them.
func counted(v json.Value) json.Value {
	if n, ok := v.Get("metadata", "generation").Number(); ok {
		return v.With(json.Int(n+1), "metadata", "generation")
	}
	return v
}

// Status returns the object that an update of its status stores: all else stays.
func Status(t Target, old *kubeapi.Object, v json.Value) (*kubeapi.Object, *kubeapi.Status) {
	was := old.JSON()
	if version := v.Get("metadata", "resourceVersion").Text; version != "" &&
		version != was.Get("metadata", "resourceVersion").Text {
		return nil, About(t.typ()).Conflict(t.typ().String(), t.Name, Modified)
	}
	next := was.Without("metadata", "resourceVersion").With(v.Get("status"), "status")
	return finish(t.typ(), next), nil
}

// ScaleOf returns what the subresource scale of a Deployment or a ReplicaSet shows. It has the version of the object.
func ScaleOf(o *kubeapi.Object) *kubeapi.Object {
	v := o.JSON()
	meta := json.Object(nil)
	for _, name := range [...]string{"creationTimestamp", "name", "namespace", "resourceVersion", "uid"} {
		meta = meta.With(v.Get("metadata", name), name)
	}
	status := json.Object([]string{"replicas"}, json.Int(whole(v.Get("status", "replicas"))))
	if selector := selectorText(v.Get("spec", "selector", "matchLabels")); selector != "" {
		status = status.With(json.String(selector), "selector")
	}
	text := json.Object([]string{"apiVersion", "kind", "metadata", "spec", "status"}, json.String("autoscaling/v1"),
		json.String("Scale"), meta.Without("resourceVersion"),
		json.Object([]string{"replicas"}, json.Int(whole(v.Get("spec", "replicas")))), status)
	scale := *o
	scale.Text, scale.Labels = text.Compact(), nil
	return &scale
}

// Scale returns the object that an update of its scale stores.
func Scale(t Target, old *kubeapi.Object, scale json.Value) (*kubeapi.Object, *kubeapi.Status) {
	was := old.JSON()
	if version := scale.Get("metadata", "resourceVersion").Text; version != "" &&
		version != was.Get("metadata", "resourceVersion").Text {
		return nil, About(t.typ()).Conflict(t.typ().String(), t.Name, Modified)
	}
	replicas := whole(scale.Get("spec", "replicas"))
	if replicas < 0 {
		return nil, About(t.typ()).Invalid("Scale.autoscaling", t.Name, "spec.replicas: Invalid value: "+
			json.Int(replicas).Text+": must be greater than or equal to 0")
	}
	next := was.Without("metadata", "resourceVersion").With(json.Int(replicas), "spec", "replicas")
	if whole(was.Get("spec", "replicas")) != replicas {
		next = counted(next)
	}
	return finish(t.typ(), next), nil
}

// Bind returns the pod that a scheduler's binding stores.
func Bind(t Target, old *kubeapi.Object, binding json.Value) (*kubeapi.Object, *kubeapi.Status) {
	v := old.JSON()
	why := ""
	switch {
	case v.Get("metadata", "deletionTimestamp").Text != "":
		why = "pod " + t.Name + " is being deleted, cannot be assigned to a host"
	case old.Node != "":
		why = "pod " + t.Name + " is already assigned to node " + quoted(old.Node)
	}
	if why != "" {
		return nil, About(t.typ()).Conflict("pods/binding", t.Name, why)
	}
	v = v.Without("metadata", "resourceVersion").With(binding.Get("target", "name"), "spec", "nodeName")
	scheduled := json.Object([]string{"type", "status", "lastProbeTime", "lastTransitionTime"},
		json.String("PodScheduled"),
		json.String("True"), json.Value{}, json.String(kubeapi.Timestamp(t.Now)))
	v = v.With(json.Array(append(v.Get("status", "conditions").List[:0:0], scheduled)...), "status", "conditions")
	return finish(t.typ(), v), nil
}

// whole returns a number, 0 if there is none.
func whole(v json.Value) int64 {
	n, _ := v.Number()
	return n
}
