package strategy

import (
	"cmp"
	"encoding/base64"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
)

// types has the fields of Go's types for objects, by the types' names (k8s.io/api; test/kube compares them). Behind a
// colon stands what a field holds if that is no text: i and l a number of 32 or 64 bits, b yes or no, y bytes in
// base64, t a time, q a quantity, o a number or a text, * anything, - a list, % a map, else a type; one that is not
// here is a text.
//
// The fields are in the order of their numbers in protobuf, and those behind + have one above 15. What is in
// parentheses is a message of its own there. A field with a question mark is left out if it has no value.
var types = map[string]string{
	"OwnerReference": "kind name uid:types.UID apiVersion controller?:b blockOwnerDeletion?:b",
	"ObjectMeta": "name generateName namespace selfLink uid:types.UID resourceVersion generation:l " +
		"creationTimestamp:t deletionTimestamp?:t deletionGracePeriodSeconds?:l labels:% annotations:% " +
		"ownerReferences:-OwnerReference finalizers:- + managedFields:-*",
	"HostPathVolumeSource":              "path type?:HostPathType",
	"EmptyDirVolumeSource":              "medium:StorageMedium sizeLimit?:q",
	"KeyToPath":                         "key path mode?:i",
	"SecretVolumeSource":                "secretName items:-KeyToPath defaultMode?:i optional?:b",
	"PersistentVolumeClaimVolumeSource": "claimName readOnly:b",
	"ConfigMapVolumeSource":             "( name ) items:-KeyToPath defaultMode?:i optional?:b",
	"Volume": "name ( hostPath?:HostPathVolumeSource emptyDir?:EmptyDirVolumeSource gcePersistentDisk?:* " +
		"awsElasticBlockStore?:* gitRepo?:* secret?:SecretVolumeSource nfs?:* iscsi?:* glusterfs?:* " +
		"persistentVolumeClaim?:PersistentVolumeClaimVolumeSource rbd?:* flexVolume?:* cinder?:* cephfs?:* " +
		"flocker?:* + downwardAPI?:* fc?:* azureFile?:* configMap?:ConfigMapVolumeSource vsphereVolume?:* " +
		"quobyte?:* azureDisk?:* photonPersistentDisk?:* portworxVolume?:* scaleIO?:* projected?:* storageos?:* " +
		"csi?:* ephemeral?:* image?:* )",
	"ContainerPort":         "name hostPort:i containerPort:i protocol:Protocol hostIP",
	"ConfigMapEnvSource":    "( name ) optional?:b",
	"SecretEnvSource":       "( name ) optional?:b",
	"EnvFromSource":         "prefix configMapRef?:ConfigMapEnvSource secretRef?:SecretEnvSource",
	"ObjectFieldSelector":   "apiVersion fieldPath",
	"ResourceFieldSelector": "containerName resource divisor:q",
	"ConfigMapKeySelector":  "( name ) key optional?:b",
	"SecretKeySelector":     "( name ) key optional?:b",
	"EnvVarSource": "fieldRef?:ObjectFieldSelector resourceFieldRef?:ResourceFieldSelector " +
		"configMapKeyRef?:ConfigMapKeySelector secretKeyRef?:SecretKeySelector fileKeyRef?:*",
	"EnvVar":               "name value valueFrom?:EnvVarSource",
	"ResourceRequirements": "limits:%q requests:%q claims:-*",
	"VolumeMount": "name readOnly:b mountPath subPath mountPropagation?:MountPropagationMode subPathExpr " +
		"recursiveReadOnly?:RecursiveReadOnlyMode",
	"VolumeDevice":    "name devicePath",
	"ExecAction":      "command:-",
	"HTTPHeader":      "name value",
	"HTTPGetAction":   "path port:o host scheme:URIScheme httpHeaders:-HTTPHeader",
	"TCPSocketAction": "port:o host",
	"GRPCAction":      "port:i service?",
	"Probe": "( exec?:ExecAction httpGet?:HTTPGetAction tcpSocket?:TCPSocketAction grpc?:GRPCAction ) " +
		"initialDelaySeconds:i timeoutSeconds:i periodSeconds:i successThreshold:i failureThreshold:i " +
		"terminationGracePeriodSeconds?:l",
	"SleepAction":      "seconds:l",
	"LifecycleHandler": "exec?:ExecAction httpGet?:HTTPGetAction tcpSocket?:TCPSocketAction sleep?:SleepAction",
	"Lifecycle":        "postStart?:LifecycleHandler preStop?:LifecycleHandler stopSignal?:Signal",
	"Capabilities":     "add:-Capability drop:-Capability",
	"SELinuxOptions":   "user role type level",
	"SeccompProfile":   "type:SeccompProfileType localhostProfile?",
	"AppArmorProfile":  "type:AppArmorProfileType localhostProfile?",
	"SecurityContext": "capabilities?:Capabilities privileged?:b seLinuxOptions?:SELinuxOptions runAsUser?:l " +
		"runAsNonRoot?:b readOnlyRootFilesystem?:b allowPrivilegeEscalation?:b runAsGroup?:l " +
		"procMount?:ProcMountType windowsOptions?:* seccompProfile?:SeccompProfile " +
		"appArmorProfile?:AppArmorProfile",
	"Container": "name image command:- args:- workingDir ports:-ContainerPort env:-EnvVar " +
		"resources:ResourceRequirements volumeMounts:-VolumeMount livenessProbe?:Probe readinessProbe?:Probe " +
		"lifecycle?:Lifecycle terminationMessagePath imagePullPolicy:PullPolicy securityContext?:SecurityContext + " +
		"stdin:b stdinOnce:b tty:b envFrom:-EnvFromSource terminationMessagePolicy:TerminationMessagePolicy " +
		"volumeDevices:-VolumeDevice startupProbe?:Probe resizePolicy:-* restartPolicy?:ContainerRestartPolicy " +
		"restartPolicyRules:-*",
	"Sysctl": "name value",
	"PodSecurityContext": "seLinuxOptions?:SELinuxOptions runAsUser?:l runAsNonRoot?:b supplementalGroups:-l " +
		"fsGroup?:l runAsGroup?:l sysctls:-Sysctl windowsOptions?:* fsGroupChangePolicy?:PodFSGroupChangePolicy " +
		"seccompProfile?:SeccompProfile appArmorProfile?:AppArmorProfile " +
		"supplementalGroupsPolicy?:SupplementalGroupsPolicy seLinuxChangePolicy?:PodSELinuxChangePolicy",
	"LocalObjectReference":    "name",
	"NodeSelectorRequirement": "key operator:NodeSelectorOperator values:-",
	"NodeSelectorTerm":        "matchExpressions:-NodeSelectorRequirement matchFields:-NodeSelectorRequirement",
	"NodeSelector":            "nodeSelectorTerms:-NodeSelectorTerm",
	"PreferredSchedulingTerm": "weight:i preference:NodeSelectorTerm",
	"NodeAffinity": "requiredDuringSchedulingIgnoredDuringExecution?:NodeSelector " +
		"preferredDuringSchedulingIgnoredDuringExecution:-PreferredSchedulingTerm",
	"LabelSelectorRequirement": "key operator:LabelSelectorOperator values:-",
	"LabelSelector":            "matchLabels:% matchExpressions:-LabelSelectorRequirement",
	"PodAffinityTerm": "labelSelector?:LabelSelector namespaces:- topologyKey namespaceSelector?:LabelSelector " +
		"matchLabelKeys:- mismatchLabelKeys:-",
	"WeightedPodAffinityTerm": "weight:i podAffinityTerm:PodAffinityTerm",
	"PodAffinity": "requiredDuringSchedulingIgnoredDuringExecution:-PodAffinityTerm " +
		"preferredDuringSchedulingIgnoredDuringExecution:-WeightedPodAffinityTerm",
	"PodAntiAffinity": "requiredDuringSchedulingIgnoredDuringExecution:-PodAffinityTerm " +
		"preferredDuringSchedulingIgnoredDuringExecution:-WeightedPodAffinityTerm",
	"Affinity":           "nodeAffinity?:NodeAffinity podAffinity?:PodAffinity podAntiAffinity?:PodAntiAffinity",
	"Toleration":         "key operator:TolerationOperator value effect:TaintEffect tolerationSeconds?:l",
	"HostAlias":          "ip hostnames:-",
	"PodDNSConfigOption": "name value?",
	"PodDNSConfig":       "nameservers:- searches:- options:-PodDNSConfigOption",
	"PodReadinessGate":   "conditionType:PodConditionType",
	"TopologySpreadConstraint": "maxSkew:i topologyKey whenUnsatisfiable:UnsatisfiableConstraintAction " +
		"labelSelector?:LabelSelector minDomains?:i nodeAffinityPolicy?:NodeInclusionPolicy " +
		"nodeTaintsPolicy?:NodeInclusionPolicy matchLabelKeys:-",
	"PodSpec": "volumes:-Volume containers:-Container restartPolicy:RestartPolicy " +
		"terminationGracePeriodSeconds?:l activeDeadlineSeconds?:l dnsPolicy:DNSPolicy nodeSelector:% " +
		"serviceAccountName serviceAccount nodeName hostNetwork:b hostPID:b hostIPC:b " +
		"securityContext?:PodSecurityContext imagePullSecrets:-LocalObjectReference + hostname subdomain " +
		"affinity?:Affinity schedulerName initContainers:-Container automountServiceAccountToken?:b " +
		"tolerations:-Toleration hostAliases:-HostAlias priorityClassName priority?:i dnsConfig?:PodDNSConfig " +
		"shareProcessNamespace?:b readinessGates:-PodReadinessGate runtimeClassName? enableServiceLinks?:b " +
		"preemptionPolicy?:PreemptionPolicy overhead:%q topologySpreadConstraints:-TopologySpreadConstraint " +
		"ephemeralContainers:-* setHostnameAsFQDN?:b os?:* hostUsers?:b schedulingGates:-* resourceClaims:-* " +
		"resources?:ResourceRequirements hostnameOverride? schedulingGroup?:*",
	"Pod":       "kind apiVersion metadata:ObjectMeta spec:PodSpec status:PodStatus",
	"ConfigMap": "kind apiVersion metadata:ObjectMeta data:% binaryData:%y immutable?:b",
	"Secret":    "kind apiVersion metadata:ObjectMeta data:%y type:SecretType stringData:% immutable?:b",
	"LeaseSpec": "holderIdentity? leaseDurationSeconds?:i acquireTime?:t renewTime?:t leaseTransitions?:i " +
		"strategy?:CoordinatedLeaseStrategy preferredHolder?",
	"Lease":                   "kind apiVersion metadata:ObjectMeta spec:LeaseSpec",
	"PodTemplateSpec":         "metadata:ObjectMeta spec:PodSpec",
	"RollingUpdateDeployment": "maxUnavailable?:o maxSurge?:o",
	"DeploymentStrategy":      "type:DeploymentStrategyType rollingUpdate?:RollingUpdateDeployment",
	"DeploymentSpec": "replicas?:i selector?:LabelSelector template:PodTemplateSpec strategy:DeploymentStrategy " +
		"minReadySeconds:i revisionHistoryLimit?:i paused:b progressDeadlineSeconds?:i",
	"Deployment":     "kind apiVersion metadata:ObjectMeta spec:DeploymentSpec status:DeploymentStatus",
	"ReplicaSetSpec": "replicas?:i selector?:LabelSelector template:PodTemplateSpec minReadySeconds:i",
	"ReplicaSet":     "kind apiVersion metadata:ObjectMeta spec:ReplicaSetSpec status:ReplicaSetStatus",
	"NamespaceSpec":  "finalizers:-FinalizerName",
	"Namespace":      "kind apiVersion metadata:ObjectMeta spec:NamespaceSpec status:NamespaceStatus",
	"PodIP":          "ip",
	"HostIP":         "ip",
	"PodCondition": "type:PodConditionType status:ConditionStatus lastProbeTime:t lastTransitionTime:t reason " +
		"message observedGeneration:l",
	"ContainerStateWaiting":    "reason message",
	"ContainerStateRunning":    "startedAt:t",
	"ContainerStateTerminated": "exitCode:i signal:i reason message startedAt:t finishedAt:t containerID",
	"ContainerState": "waiting?:ContainerStateWaiting running?:ContainerStateRunning " +
		"terminated?:ContainerStateTerminated",
	"ContainerStatus": "name state:ContainerState lastState:ContainerState ready:b restartCount:i image imageID " +
		"containerID started?:b allocatedResources:%q resources?:ResourceRequirements volumeMounts:-* user?:* " +
		"allocatedResourcesStatus:-* stopSignal?:Signal",
	"PodStatus": "phase:PodPhase conditions:-PodCondition message reason hostIP podIP startTime?:t " +
		"containerStatuses:-ContainerStatus qosClass:PodQOSClass initContainerStatuses:-ContainerStatus " +
		"nominatedNodeName podIPs:-PodIP ephemeralContainerStatuses:-ContainerStatus resize:PodResizeStatus " +
		"resourceClaimStatuses:-* + hostIPs:-HostIP observedGeneration:l extendedResourceClaimStatus?:* " +
		"allocatedResources:%q resources?:ResourceRequirements nodeAllocatableResourceClaimStatuses:-*",
	"DeploymentCondition": "type:DeploymentConditionType status:ConditionStatus reason message lastUpdateTime:t " +
		"lastTransitionTime:t",
	"DeploymentStatus": "observedGeneration:l replicas:i updatedReplicas:i availableReplicas:i " +
		"unavailableReplicas:i conditions:-DeploymentCondition readyReplicas:i collisionCount?:i " +
		"terminatingReplicas?:i",
	"ReplicaSetCondition": "type:ReplicaSetConditionType status:ConditionStatus lastTransitionTime:t reason " +
		"message",
	"ReplicaSetStatus": "replicas:i fullyLabeledReplicas:i observedGeneration:l readyReplicas:i " +
		"availableReplicas:i conditions:-ReplicaSetCondition terminatingReplicas?:i",
	"NamespaceCondition": "type:NamespaceConditionType status:ConditionStatus lastTransitionTime:t reason " +
		"message",
	"NamespaceStatus": "phase:NamespacePhase conditions:-NamespaceCondition",

	"ObjectReference": "kind namespace name uid:types.UID apiVersion resourceVersion fieldPath",
	"EventSource":     "component host",
	"EventSeries":     "count:i lastObservedTime:t",
	"Event": "kind apiVersion metadata:ObjectMeta involvedObject:ObjectReference reason message source:EventSource " +
		"firstTimestamp:t lastTimestamp:t count:i type eventTime:t series?:EventSeries action related?:ObjectReference " +
		"reportingComponent reportingInstance",
	"ServicePort":           "name protocol:Protocol port:i targetPort:o nodePort:i appProtocol?",
	"ClientIPConfig":        "timeoutSeconds?:i",
	"SessionAffinityConfig": "clientIP?:ClientIPConfig",
	"ServiceSpec": "ports:-ServicePort selector:% clusterIP type:ServiceType externalIPs:- " +
		"sessionAffinity:ServiceAffinity loadBalancerIP loadBalancerSourceRanges:- externalName " +
		"externalTrafficPolicy:ServiceExternalTrafficPolicy healthCheckNodePort:i publishNotReadyAddresses:b " +
		"sessionAffinityConfig?:SessionAffinityConfig + ipFamilyPolicy?:IPFamilyPolicy clusterIPs:- ipFamilies:-IPFamily " +
		"allocateLoadBalancerNodePorts?:b loadBalancerClass? internalTrafficPolicy?:ServiceInternalTrafficPolicy " +
		"trafficDistribution?",
	"LoadBalancerStatus": "ingress:-*",
	"ServiceStatus":      "loadBalancer:LoadBalancerStatus conditions:-*",
	"Service":            "kind apiVersion metadata:ObjectMeta spec:ServiceSpec status:ServiceStatus",
	"Taint":              "key value effect:TaintEffect timeAdded?:t",
	"NodeSpec":           "podCIDR externalID providerID unschedulable:b taints:-Taint configSource?:* podCIDRs:-",
	"NodeCondition": "type:NodeConditionType status:ConditionStatus lastHeartbeatTime:t lastTransitionTime:t reason " +
		"message",
	"NodeAddress":         "type:NodeAddressType address",
	"DaemonEndpoint":      "Port:i",
	"NodeDaemonEndpoints": "kubeletEndpoint:DaemonEndpoint",
	"NodeSystemInfo": "machineID systemUUID bootID kernelVersion osImage containerRuntimeVersion kubeletVersion " +
		"kubeProxyVersion operatingSystem architecture swap?:*",
	"ContainerImage": "names:- sizeBytes:l",
	"NodeStatus": "capacity:%q allocatable:%q phase:NodePhase conditions:-NodeCondition addresses:-NodeAddress " +
		"daemonEndpoints:NodeDaemonEndpoints nodeInfo:NodeSystemInfo images:-ContainerImage " +
		"volumesInUse:-UniqueVolumeName volumesAttached:-* config?:* runtimeHandlers:-* features?:* declaredFeatures:-",
	"Node": "kind apiVersion metadata:ObjectMeta spec:NodeSpec status:NodeStatus",
}

// DecodeAs is Decode for any type. Of a custom resource or its definition, it checks only the metadata.
func DecodeAs(t kubeapi.Type, v json.Value) (known json.Value, unknown []string, wrong string) {
	if !table[t.Resource].json {
		return Decode(t.Names().Kind, v)
	}
	var d decoder
	if v.Has("metadata") {
		v = v.With(d.value(v.Get("metadata"), "ObjectMeta", t.Names().Kind, ".metadata", "metadata"), "metadata")
	}
	return v, d.unknown, d.wrong
}

// Decode reads an object of a kind as Go does. What there is no field for is left out, and named. wrong is the error if
// a field holds another kind of value than Go's.
func Decode(kind string, v json.Value) (known json.Value, unknown []string, wrong string) {
	var d decoder
	known = d.object(v, kind, types[kind], "", "")
	return known, d.unknown, d.wrong
}

type decoder struct {
	unknown []string // paths of what was left out
	wrong   string   // the first value of another kind than its field holds
}

// fail records an error, unless there already is one.
func (d *decoder) fail(message string) { d.wrong = cmp.Or(d.wrong, message) }

// value reads what a field holds. It is the field of a type, and has a path with places in lists and one without.
func (d *decoder) value(v json.Value, holds, of, path, field string) json.Value {
	kind := holds
	if holds != "" && strings.Contains("-%", holds[:1]) {
		kind = holds[:1]
	}
	fields := types[kind]
	want := json.IsString
	switch {
	case kind == "q":
		return d.quantity(v, of == "ResourceRequirements")
	case kind != "" && strings.Contains("*to", kind) || v.Kind == json.IsNull:
		return v
	case kind == "i", kind == "l":
		want = json.IsNumber
	case kind == "b":
		want = json.IsTrue
	case kind == "-":
		want = json.IsArray
	case kind == "%", fields != "":
		want = json.IsObject
	}
	if v.Kind != want && (want != json.IsTrue || v.Kind != json.IsFalse) {
		if d.wrong == "" {
			kinds := [...]string{json.IsFalse: "bool", json.IsTrue: "bool", json.IsNumber: "number", json.IsString: "string",
				json.IsArray: "array", json.IsObject: "object"}
			d.wrong = "json: cannot unmarshal " + kinds[v.Kind] + " into Go struct field " + of + "." + field + " of type " +
				goType(holds)
		}
		return v
	}
	switch list := slices.Clone(v.List); {
	case kind == "y":
		if _, err := base64.StdEncoding.DecodeString(v.Text); err != nil {
			d.fail(err.Error())
		}
	case want == json.IsNumber:
		if n, ok := v.Number(); !ok || kind == "i" && n != int64(int32(n)) {
			d.fail("json: cannot unmarshal number " + v.Text + " into Go struct field " + of + "." + field + " of type " +
				goType(holds))
		}
	case kind == "-":
		for i := range list {
			list[i] = d.value(list[i], holds[1:], of, path+"["+strconv.Itoa(i)+"]", field)
		}
		v.List = list
	case kind == "%":
		for i := range list {
			list[i] = d.value(list[i], holds[1:], of, path+"."+v.Keys[i], field)
		}
		v.List = list
	case fields != "":
		return d.object(v, kind, fields, path, field)
	}
	return v
}

func (d *decoder) object(v json.Value, of, fields, path, field string) json.Value {
	known := json.Object(nil)
	for i, key := range v.Keys {
		holds, ok := holdsOf(fields, key)
		if !ok {
			d.unknown = append(d.unknown, strconv.Quote(strings.TrimPrefix(path+"."+key, ".")))
			continue
		}
		known.Keys = append(known.Keys, key)
		known.List = append(known.List, d.value(v.List[i], holds, of, path+"."+key, strings.TrimPrefix(field+"."+key, ".")))
	}
	return known
}

// holdsOf returns what a field of a type holds.
func holdsOf(fields, name string) (holds string, ok bool) {
	for field := range strings.FieldsSeq(fields) {
		if is, holds, _ := strings.Cut(field, ":"); name != "" && strings.TrimRight(is, "?+()") == name {
			return holds, true
		}
	}
	return "", false
}

// goType returns how Go calls what a field holds.
func goType(holds string) string {
	switch {
	case holds == "":
		return "string"
	case holds == "%q":
		return "v1.ResourceList"
	case holds[0] == '-':
		return "[]" + goType(holds[1:])
	case holds[0] == '%':
		return "map[string]" + goType(holds[1:])
	}
	if i := strings.Index("i l b y ", holds+" "); i >= 0 {
		return [...]string{"int32", "int64", "bool", "[]uint8"}[i/2]
	}
	if strings.Contains(holds, ".") {
		return holds
	}
	return "v1." + holds
}
