package strategy

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
)

// causes are what is wrong with an object, field by field.
type causes []string

func (c causes) status(t kubeapi.Type, v json.Value) *kubeapi.Status {
	return About(t).Invalid(About(t).Kind(), v.Get("metadata", "name").Text, slices.Compact(c)...)
}

func required(path string) string { return path + ": Required value" }

func invalid(path string, value json.Value, why string) string {
	return path + ": Invalid value: " + value.Compact() + ": " + why
}

// Sizes in bytes (apimachinery pkg/api/validation, pkg/apis/core/types.go).
const (
	annotationsMost = 256 << 10
	dataMost        = 1 << 20
)

func checkMeta(r kubeapi.Resource, v json.Value) causes {
	var all causes
	meta := v.Get("metadata")
	name := meta.Get("name")
	wrong := wrongDomain
	if table[r].label {
		wrong = wrongLabel
	}
	if name.Text == "" {
		all = append(all, "metadata.name: Required value: name or generateName is required")
	} else {
		for _, why := range wrong(name.Text) {
			all = append(all, invalid("metadata.name", name, why))
		}
	}
	all = append(all, checkLabels(meta.Get("labels"), "metadata.labels")...)
	annotations, size := meta.Get("annotations"), 0
	for i, key := range annotations.Keys {
		for _, why := range wrongKey(key) {
			all = append(all, invalid("metadata.annotations", text(key), why))
		}
		size += len(key) + len(annotations.List[i].Text)
	}
	if size > annotationsMost {
		all = append(all, "metadata.annotations: Too long: may not be more than "+strconv.Itoa(annotationsMost)+" bytes")
	}
	return all
}

func checkLabels(labels json.Value, path string) causes {
	var all causes
	for i, key := range labels.Keys {
		for _, why := range wrongKey(key) {
			all = append(all, invalid(path, text(key), why))
		}
		for _, why := range wrongValue(labels.List[i].Text) {
			all = append(all, invalid(path, labels.List[i], why))
		}
	}
	return all
}

func checkPod(v json.Value) causes { return checkPodSpec(v.Get("spec"), "spec") }

func checkPodSpec(spec json.Value, path string) causes {
	var all causes
	containers := spec.Get("containers")
	if len(containers.List) == 0 {
		all = append(all, required(path+".containers"))
	}
	var names []string
	for _, field := range [...]string{"containers", "initContainers"} {
		for i, c := range spec.Get(field).List {
			all = append(all, checkContainer(c, spec, names, path+"."+field+"["+strconv.Itoa(i)+"]")...)
			names = append(names, c.Get("name").Text)
		}
	}
	if policy := spec.Get("restartPolicy"); !slices.Contains([]string{"Always", "OnFailure", "Never"}, policy.Text) {
		all = append(all, path+".restartPolicy: Unsupported value: "+policy.Compact()+
			`: supported values: "Always", "Never", "OnFailure"`)
	}
	return all
}

// checkContainer checks one container of a spec. taken are the names of those before it.
func checkContainer(c, spec json.Value, taken []string, at string) (all causes) {
	switch name := c.Get("name"); {
	case name.Text == "":
		all = append(all, required(at+".name"))
	case slices.Contains(taken, name.Text):
		all = append(all, at+".name: Duplicate value: "+name.Compact())
	default:
		for _, why := range wrongLabel(name.Text) {
			all = append(all, invalid(at+".name", name, why))
		}
	}
	if c.Get("image").Text == "" {
		all = append(all, required(at+".image"))
	}
	for i, port := range c.Get("ports").List {
		switch n, path := port.Get("containerPort"), at+".ports["+strconv.Itoa(i)+"].containerPort"; {
		case whole(n) == 0:
			all = append(all, required(path))
		case whole(n) < 0 || whole(n) > 65535:
			all = append(all, invalid(path, n, "must be between 1 and 65535, inclusive"))
		}
	}
	for i, mount := range c.Get("volumeMounts").List {
		name := mount.Get("name")
		if !slices.ContainsFunc(spec.Get("volumes").List, func(v json.Value) bool { return v.Get("name").Equal(name) }) {
			all = append(all, at+".volumeMounts["+strconv.Itoa(i)+"].name: Not found: "+strconv.Quote(name.Text))
		}
	}
	if policy := c.Get("imagePullPolicy"); !slices.Contains([]string{"Always", "IfNotPresent", "Never"}, policy.Text) {
		all = append(all, at+".imagePullPolicy: Unsupported value: "+policy.Compact()+
			`: supported values: "Always", "IfNotPresent", "Never"`)
	}
	return append(all, checkResources(c.Get("resources"), at+".resources")...)
}

// fixedPod lets an update of a pod change its images, and little else.
func fixedPod(v, old json.Value) causes {
	plain := func(spec json.Value) json.Value {
		for _, name := range [...]string{"containers", "initContainers"} {
			list := slices.Clone(spec.Get(name).List)
			for i := range list {
				list[i] = list[i].Without("image")
			}
			spec = spec.With(json.Array(list...), name)
		}
		return trim(spec.Without("activeDeadlineSeconds").Without("tolerations"))
	}
	if plain(defaultPod(v).Get("spec")).Equal(plain(old.Get("spec"))) {
		return nil
	}
	return causes{"spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`," +
		"`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing " +
		"tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)"}
}

func checkConfigMap(v json.Value) causes {
	var all causes
	size := 0
	for _, name := range [...]string{"data", "binaryData"} {
		data := v.Get(name)
		for i, key := range data.Keys {
			for _, why := range wrongDataKey(key) {
				all = append(all, invalid(name+"["+key+"]", text(key), why))
			}
			if name == "data" {
				size += len(data.List[i].Text)
			} else {
				size += decodedLen(data.List[i].Text)
			}
		}
	}
	if size > dataMost {
		all = append(all, "[]: Too long: may not be more than "+strconv.Itoa(dataMost)+" bytes")
	}
	return all
}

func checkSecret(v json.Value) causes {
	var all causes
	data, size := v.Get("data"), 0
	for i, key := range data.Keys {
		for _, why := range wrongDataKey(key) {
			all = append(all, invalid("data["+key+"]", text(key), why))
		}
		size += decodedLen(data.List[i].Text)
	}
	if size > dataMost {
		all = append(all, "data: Too long: may not be more than "+strconv.Itoa(dataMost)+" bytes")
	}
	requiredKeys := map[string][]string{"kubernetes.io/tls": {"tls.crt", "tls.key"},
		"kubernetes.io/dockerconfigjson": {".dockerconfigjson"}, "kubernetes.io/ssh-auth": {"ssh-privatekey"}}
	for _, key := range requiredKeys[v.Get("type").Text] {
		if !data.Has(key) {
			all = append(all, required("data["+key+"]"))
		}
	}
	return all
}

// fixedData keeps what was declared immutable, and a Secret's type.
func fixedData(v, old json.Value) causes {
	var all causes
	if old.Get("type").Text != v.Get("type").Text {
		all = append(all, invalid("type", v.Get("type"), "field is immutable"))
	}
	if old.Get("immutable").Kind != json.IsTrue {
		return all
	}
	const why = ": Forbidden: field is immutable when `immutable` is set"
	if v.Get("immutable").Kind != json.IsTrue {
		all = append(all, "immutable"+why)
	}
	for _, name := range [...]string{"data", "binaryData"} {
		if !v.Get(name).Equal(old.Get(name)) {
			all = append(all, name+why)
		}
	}
	return all
}

func checkLease(v json.Value) causes {
	var all causes
	if d := v.Get("spec", "leaseDurationSeconds"); d.Kind == json.IsNumber && whole(d) <= 0 {
		all = append(all, invalid("spec.leaseDurationSeconds", d, "must be greater than 0"))
	}
	if n := v.Get("spec", "leaseTransitions"); n.Kind == json.IsNumber && whole(n) < 0 {
		all = append(all, invalid("spec.leaseTransitions", n, "must be greater than or equal to 0"))
	}
	return all
}

// checkReplicated checks a Deployment or a ReplicaSet.
func checkReplicated(v json.Value) causes {
	var all causes
	spec := v.Get("spec")
	if n := spec.Get("replicas"); whole(n) < 0 {
		all = append(all, invalid("spec.replicas", n, "must be greater than or equal to 0"))
	}
	selector, labels := spec.Get("selector"), spec.Get("template", "metadata", "labels")
	match := selector.Get("matchLabels")
	switch {
	case selector.Kind == json.IsNull:
		all = append(all, required("spec.selector"))
	case len(match.List)+len(selector.Get("matchExpressions").List) == 0:
		all = append(all, invalid("spec.selector", selector, "empty selector is invalid for deployment"))
	}
	for i, key := range match.Keys {
		if !labels.Has(key) || labels.Get(key).Text != match.List[i].Text {
			all = append(all, invalid("spec.template.metadata.labels", labels, "`selector` does not match template `labels`"))
			break
		}
	}
	all = append(all, checkLabels(spec.Get("template", "metadata", "labels"), "spec.template.labels")...)
	all = append(all, checkPodSpec(spec.Get("template", "spec"), "spec.template.spec")...)
	if policy := spec.Get("template", "spec", "restartPolicy"); policy.Text != "Always" {
		all = append(all, "spec.template.spec.restartPolicy: Unsupported value: "+policy.Compact()+
			`: supported values: "Always"`)
	}
	return append(all, checkRollout(spec)...)
}

// checkRollout checks the fields that control how pods are replaced.
func checkRollout(spec json.Value) (all causes) {
	switch kind := spec.Get("strategy", "type"); kind.Text {
	case "", "RollingUpdate":
	case "Recreate":
		if spec.Get("strategy", "rollingUpdate").Kind != json.IsNull {
			all = append(all, "spec.strategy.rollingUpdate: Forbidden: may not be specified when strategy `type` is 'Recreate'")
		}
	default:
		all = append(all, `spec.strategy: Unsupported value: {"Type":`+kind.Compact()+
			`,"RollingUpdate":null}: supported values: "Recreate", "RollingUpdate"`)
	}
	for _, name := range [...]string{"minReadySeconds", "revisionHistoryLimit"} {
		if n := spec.Get(name); whole(n) < 0 {
			all = append(all, invalid("spec."+name, n, "must be greater than or equal to 0"))
		}
	}
	return all
}

func fixedSelector(v, old json.Value) causes {
	if now := v.Get("spec", "selector"); !trim(now).Equal(trim(old.Get("spec", "selector"))) {
		return causes{invalid("spec.selector", now, "field is immutable")}
	}
	return nil
}

// selectorText writes labels as a selector.
func selectorText(labels json.Value) string {
	all := ""
	for i, key := range labels.Keys {
		if i > 0 {
			all += ","
		}
		all += key + "=" + labels.List[i].Text
	}
	return all
}

// checkEvent requires an Event to be in the namespace of its object, or in the default one if that has none.
func checkEvent(v json.Value) causes {
	of := v.Get("involvedObject", "namespace").Text
	if v.Get("eventTime").Text == "" && v.Get("metadata", "namespace").Text != cmp.Or(of, "default") {
		return causes{invalid("involvedObject.namespace", text(of), "does not match event.namespace")}
	}
	return nil
}
