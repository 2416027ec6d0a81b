package kubectl

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/kubeapi"
)

// absentTypes lists the resource types that a real cluster has and this API server lacks, by API group. Each is
// written Kind:plural:short:short. A plural that is the lowercase kind plus "s" is left out.
var absentTypes = [...]struct{ group, versions, types string }{
	{"", "v1", "Binding ComponentStatus:componentstatuses:cs Endpoints:endpoints:ep LimitRange::limits " +
		"PersistentVolumeClaim::pvc PersistentVolume::pv PodTemplate ReplicationController::rc " +
		"ResourceQuota::quota ServiceAccount::sa"},
	{"admissionregistration.k8s.io", "v1", "MutatingAdmissionPolicy:mutatingadmissionpolicies " +
		"MutatingAdmissionPolicyBinding MutatingWebhookConfiguration ValidatingAdmissionPolicy:validatingadmissionpolicies " +
		"ValidatingAdmissionPolicyBinding ValidatingWebhookConfiguration"},
	{"apiregistration.k8s.io", "v1", "APIService"},
	{"apps", "v1", "ControllerRevision DaemonSet::ds StatefulSet::sts"},
	{"authentication.k8s.io", "v1", "SelfSubjectReview TokenReview"},
	{"authorization.k8s.io", "v1", "LocalSubjectAccessReview SelfSubjectAccessReview SelfSubjectRulesReview " +
		"SubjectAccessReview"},
	{"autoscaling", "v1 v2", "HorizontalPodAutoscaler::hpa"},
	{"batch", "v1", "CronJob::cj Job"},
	{"certificates.k8s.io", "v1", "CertificateSigningRequest::csr ClusterTrustBundle PodCertificateRequest"},
	{"discovery.k8s.io", "v1", "EndpointSlice"},
	{"events.k8s.io", "v1", "Event::ev"},
	{"flowcontrol.apiserver.k8s.io", "v1", "FlowSchema PriorityLevelConfiguration"},
	{"networking.k8s.io", "v1", "IngressClass:ingressclasses Ingress:ingresses:ing IPAddress:ipaddresses:ip " +
		"NetworkPolicy:networkpolicies:netpol ServiceCIDR"},
	{"node.k8s.io", "v1", "RuntimeClass:runtimeclasses"},
	{"policy", "v1", "PodDisruptionBudget::pdb"},
	{"rbac.authorization.k8s.io", "v1", "ClusterRoleBinding ClusterRole RoleBinding Role"},
	{"resource.k8s.io", "v1", "DeviceClass:deviceclasses DeviceTaintRule ResourceClaim ResourceClaimTemplate " +
		"ResourceSlice"},
	{"scheduling.k8s.io", "v1", "PriorityClass:priorityclasses:pc"},
	{"storage.k8s.io", "v1", "CSIDriver CSINode CSIStorageCapacity:csistoragecapacities StorageClass:storageclasses:sc " +
		"VolumeAttachment VolumeAttributesClass:volumeattributesclasses:vac"},
	{"storagemigration.k8s.io", "v1", "StorageVersionMigration"},
	// OpenShift's etcd runbooks use these.
	{"config.openshift.io", "v1", "ClusterOperator::co ClusterVersion"},
	{"route.openshift.io", "v1", "Route"},
	{"project.openshift.io", "v1", "Project"},
	{"machine.openshift.io", "v1beta1", "Machine MachineSet"},
	{"operator.openshift.io", "v1", "Etcd"},
}

// absentType is one entry of absentTypes.
type absentType struct {
	group, kind, plural string
	versions, shorts    []string
}

// findAbsent returns the first absent type that matches.
func findAbsent(match func(t *absentType) bool) (absentType, bool) {
	for _, g := range absentTypes {
		for entry := range strings.FieldsSeq(g.types) {
			names := strings.Split(entry, ":")
			t := absentType{group: g.group, kind: names[0], plural: strings.ToLower(names[0]) + "s",
				versions: strings.Fields(g.versions), shorts: names[min(2, len(names)):]}
			if len(names) > 1 && names[1] != "" {
				t.plural = names[1]
			}
			if match(&t) {
				return t, true
			}
		}
	}
	return absentType{}, false
}

// absentByName finds an absent type by a command-line name such as svc, jobs.batch or jobs.v1.batch.
func absentByName(arg string) (absentType, bool) {
	name, qualifier, _ := strings.Cut(strings.ToLower(arg), ".")
	return findAbsent(func(t *absentType) bool {
		group := qualifier
		if version, rest, _ := strings.Cut(qualifier, "."); slices.Contains(t.versions, version) {
			group = rest
		}
		return strings.HasPrefix(t.group, group) &&
			(name == t.plural || name == strings.ToLower(t.kind) || slices.Contains(t.shorts, name))
	})
}

// servedAs reports whether a type has an apiVersion such as batch/v1.
func (t *absentType) servedAs(apiVersion string) bool {
	return slices.ContainsFunc(t.versions, func(v string) bool {
		return apiVersion == strings.TrimPrefix(t.group+"/"+v, "/")
	})
}

// refusal is the error for any use of the type.
func (t *absentType) refusal() error {
	instead := simulatedTypes()
	switch t.kind {
	case "ComponentStatus":
		return notSimulated("this use of componentstatuses", "To list them, run: kubectl get componentstatuses")
	case "Event":
		return notSimulated("the API group events.k8s.io", "The same Events are in the core API: kubectl get events")
	case "Etcd", "ClusterOperator":
		instead = "To check etcd, run: etcdctl endpoint health --cluster"
	}
	return notSimulated("the resource type "+t.plural, instead)
}

// simulatedTypes returns a sentence that lists the resource types of this API server.
func simulatedTypes() string {
	var names []string
	for _, r := range kubeapi.AllResources() {
		names = append(names, r.Names().Plural)
	}
	return "The simulated types are " + strings.Join(names, ", ") + " and custom resources."
}
