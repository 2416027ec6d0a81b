package kubeapi

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/text"
)

// Object is an object as an API server holds it. It is immutable.
type Object struct {
	Resource  Resource
	Namespace string
	Name      string
	UID       string
	Version   int64  // metadata.resourceVersion: the revision of etcd that wrote it; 0: it has not been written
	Text      string // JSON without the resourceVersion; see Stored
	Labels    []Label
	Owner     Owner
	Deleting  bool   // it has a deletionTimestamp
	Node      string // spec.nodeName of a pod
	Phase     string // status.phase of a pod
	Ready     bool   // a pod's condition
	Astray    bool   // it lies in etcd under a key that is not Key: somebody else has written it

	Custom *Definition // of a custom resource

	stored string // the value that a Secret was read from
}

// Owner is the controller that an object belongs to, by its ownerReferences. The zero Owner is nobody.
type Owner struct{ Kind, Name, UID string }

// Label is one of an object's labels. They are ordered by name.
type Label struct{ Name, Value string }

// Key returns where the object lies in etcd.
func (o *Object) Key() string { return o.Type().Key(o.Namespace, o.Name) }

// JSON returns the object as clients see it, with its resourceVersion.
func (o *Object) JSON() json.Value {
	v, _ := json.Parse(o.Text) // it was JSON when the object was read
	if o.Version != 0 {
		v = v.With(json.String(text.Decimal(o.Version)), "metadata", "resourceVersion")
	}
	return v
}

// Stored returns the object's value in etcd.
func (o *Object) Stored() string {
	switch {
	case o.Resource != Secrets:
		return o.Text
	case o.stored != "":
		return o.stored
	}
	v, _ := json.Parse(o.Text) // it was JSON when the object was read
	return encodeSecret(v)
}

// ReadObject reads what lies in etcd, or what a client sent: then Version is 0, and a resourceVersion in it is ignored.
func ReadObject(r Resource, text string, version int64) (*Object, error) {
	if r == Secrets && version != 0 {
		return readSecret(text, version)
	}
	v, err := json.Parse(text)
	if err != nil {
		return nil, err
	}
	return objectOf(r, v, text, version), nil
}

// readSecret reads a stored Secret. Like the real API server, it accepts one that somebody has stored as JSON.
func readSecret(stored string, version int64) (*Object, error) {
	decode := json.Parse
	if strings.HasPrefix(stored, ProtobufPrefix) {
		decode = decodeSecret
	}
	v, err := decode(stored)
	if err != nil {
		return nil, err
	}
	o := objectOf(Secrets, v, v.Compact(), version)
	o.stored = stored
	return o, nil
}

func objectOf(r Resource, v json.Value, text string, version int64) *Object {
	meta := v.Get("metadata")
	o := &Object{Resource: r, Namespace: meta.Get("namespace").Text, Name: meta.Get("name").Text,
		UID: meta.Get("uid").Text, Version: version, Text: text}
	if labels := meta.Get("labels").Sorted(); labels.Kind == json.IsObject {
		for i, name := range labels.Keys {
			o.Labels = append(o.Labels, Label{name, labels.List[i].Text})
		}
	}
	for _, ref := range meta.Get("ownerReferences").List {
		if ref.Get("controller").Kind == json.IsTrue {
			o.Owner = Owner{ref.Get("kind").Text, ref.Get("name").Text, ref.Get("uid").Text}
		}
	}
	o.Deleting = meta.Get("deletionTimestamp").Text != ""
	if r == Pods {
		o.Node, o.Phase = v.Get("spec", "nodeName").Text, v.Get("status", "phase").Text
		for _, c := range v.Get("status", "conditions").List {
			o.Ready = o.Ready || c.Get("type").Text == "Ready" && c.Get("status").Text == "True"
		}
	}
	return o
}
