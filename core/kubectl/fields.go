package kubectl

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
)

const (
	required        = "requiredDuringSchedulingIgnoredDuringExecution"
	useNodeSelector = "To place a pod, use nodeName, or a nodeSelector on kubernetes.io/hostname."
	removeField     = "Remove the field; the object works without it."
)

// refusedPodFields lists the fields of a pod's spec that would change where or when the pod runs, and that the
// simulated scheduler and kubelet do not act on. In a path, [] stands for each element of a list.
var refusedPodFields = [...]struct {
	path    string
	value   string // only this value is refused; "": any
	instead string
}{
	{"affinity.nodeAffinity." + required, "", useNodeSelector},
	{"affinity.podAffinity." + required, "", useNodeSelector},
	{"affinity.podAntiAffinity." + required, "", useNodeSelector},
	{"topologySpreadConstraints.[].whenUnsatisfiable", "DoNotSchedule", "Use ScheduleAnyway."},
	{"containers.[].ports.[].hostPort", "", removeField},
	{"containers.[].lifecycle.preStop.sleep", "", "To delay a deletion, add a finalizer."},
	{"containers.[].lifecycle.postStart.sleep", "", "To delay readiness, set initialDelaySeconds in a readinessProbe."},
	{"readinessGates", "", "To delay readiness, set initialDelaySeconds in a readinessProbe."},
	{"schedulingGates", "", "To keep a pod pending, set schedulerName to another name."},
	{"volumes.[].persistentVolumeClaim", "", "Use an emptyDir volume."},
	{"volumes.[].ephemeral", "", "Use an emptyDir volume."},
	{"activeDeadlineSeconds", "", "To end the pod, run: kubectl delete pod"},
	{"ephemeralContainers", "", removeField},
	{"priorityClassName", "", removeField},
	{"runtimeClassName", "", removeField},
	{"resourceClaims", "", removeField},
	{"schedulingGroup", "", removeField},
}

// checkPodSecurity refuses a namespace, or a patch of one, whose label would make a real cluster reject pods.
func (p *Process) checkPodSecurity(r kubeapi.Resource, body string) error {
	const label = "pod-security.kubernetes.io/enforce"
	if r != kubeapi.Namespaces || p.dryRun() == "server" {
		return nil
	}
	o, _ := json.Parse(body) // the API server reports what is not JSON
	if level := o.Get("metadata", "labels", label).Text; level == "baseline" || level == "restricted" {
		return notSimulated("Pod Security admission", "Remove the label "+label+"; every pod is admitted.")
	}
	return nil
}

// checkFields refuses an object that sets a field whose effect is not simulated. A dry run has no effects anyway.
func (p *Process) checkFields(r kubeapi.Resource, o json.Value) error {
	if p.dry() || p.dryRun() == "server" || r.OnDemand() { // these have no effects either
		return nil
	}
	if err := p.checkPodSecurity(r, o.Compact()); err != nil {
		return err
	}
	spec, prefix := o.Get("spec"), "spec."
	if deadline := spec.Get("progressDeadlineSeconds"); r == kubeapi.Deployments && isSet(deadline) &&
		deadline.Text != "600" {
		return notSimulated("the field spec.progressDeadlineSeconds",
			"To limit a wait, run: kubectl rollout status --timeout=60s")
	}
	if r != kubeapi.Pods {
		spec, prefix = spec.Get("template", "spec"), "spec.template.spec."
	}
	for _, f := range refusedPodFields {
		if hasField(spec, strings.Split(f.path, "."), f.value) {
			name := strings.TrimSuffix(prefix+strings.ReplaceAll(f.path, ".[]", "[]")+"="+f.value, "=")
			return notSimulated("the field "+name, f.instead)
		}
	}
	return nil
}

func hasField(v json.Value, path []string, value string) bool {
	switch {
	case len(path) == 0:
		return isSet(v) && (value == "" || v.Text == value)
	case path[0] != "[]":
		return hasField(v.Get(path[0]), path[1:], value)
	}
	for _, element := range v.List {
		if hasField(element, path[1:], value) {
			return true
		}
	}
	return false
}

// isSet reports whether a value is not null, empty or zero.
func isSet(v json.Value) bool { return len(v.List) > 0 || v.Text != "" && v.Text != "0" }
