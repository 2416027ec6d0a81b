package strategy

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/json"
)

// CustomResourceDefinitions. Reference: k8s.io/apiextensions-apiserver, pkg/apis/apiextensions.

// defaultDefinition fills in the names, and the status that a real API server's controllers write moments later.
func defaultDefinition(v json.Value) json.Value {
	kind := v.Get("spec", "names", "kind").Text
	v = or(or(v, text(strings.ToLower(kind)), "spec", "names", "singular"), text(kind+"List"), "spec", "names", "listKind")
	v = or(v, text("None"), "spec", "conversion", "strategy")
	stored := json.Array()
	for _, version := range v.Get("spec", "versions").List {
		if version.Get("storage").Kind == json.IsTrue {
			stored.List = append(stored.List, version.Get("name"))
		}
	}
	created := v.Get("metadata", "creationTimestamp").Text
	return v.With(json.Filled(`{"acceptedNames":#,"storedVersions":#,"conditions":[`+
		`{"type":"NamesAccepted","status":"True","reason":"NoConflicts","message":"no conflicts found",`+
		`"lastTransitionTime":$},{"type":"Established","status":"True","reason":"InitialNamesAccepted",`+
		`"message":"the initial names have been accepted","lastTransitionTime":$}]}`,
		v.Get("spec", "names").Compact(), stored.Compact(), created, created), "status")
}

func checkDefinition(v json.Value) causes {
	var all causes
	spec, name := v.Get("spec"), v.Get("metadata", "name")
	group, plural := spec.Get("group"), spec.Get("names", "plural")
	if name.Text != plural.Text+"."+group.Text {
		all = append(all, invalid("metadata.name", name, `must be spec.names.plural+"."+spec.group`))
	}
	for _, path := range [...]string{"group", "scope", "names.plural", "names.kind"} {
		if spec.Get(strings.Split(path, ".")...).Text == "" {
			all = append(all, required("spec."+path))
		}
	}
	if group.Text != "" && !strings.Contains(group.Text, ".") {
		all = append(all, invalid("spec.group", group, "should be a domain with at least one dot"))
	}
	protected := strings.HasSuffix("."+group.Text, ".k8s.io") || strings.HasSuffix("."+group.Text, ".kubernetes.io")
	if protected && !v.Get("metadata", "annotations").Has("api-approved.kubernetes.io") {
		all = append(all, required("metadata.annotations[api-approved.kubernetes.io]")+": protected groups must have "+
			`approval annotation "api-approved.kubernetes.io", see https://github.com/kubernetes/enhancements/pull/1111`)
	}
	if scope := spec.Get("scope"); scope.Text != "" {
		all = append(all, oneOf("spec.scope", scope, "Cluster Namespaced")...)
	}
	versions := spec.Get("versions")
	for i, version := range versions.List {
		if version.Get("schema", "openAPIV3Schema").Kind != json.IsObject {
			all = append(all, required("spec.versions["+strconv.Itoa(i)+"].schema.openAPIV3Schema"))
		}
	}
	if len(v.Get("status", "storedVersions").List) != 1 {
		all = append(all, invalid("spec.versions", versions, "must have exactly one version marked as storage version"))
	}
	return all
}

func fixedDefinition(v, old json.Value) (all causes) {
	for _, path := range [...]string{"spec.scope", "spec.names.kind"} {
		if now := v.Get(strings.Split(path, ".")...); !now.Equal(old.Get(strings.Split(path, ".")...)) {
			all = append(all, invalid(path, now, "field is immutable"))
		}
	}
	return all
}
