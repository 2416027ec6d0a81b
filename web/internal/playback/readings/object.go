package readings

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/pb"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// Field returns the first number or plain string with a name in a stored object, or "". The spec precedes the status.
// A real API server's objects have none: the only JSON in them is an annotation, which may be out of date.
func Field(object, name string) string {
	if strings.HasPrefix(object, kubeapi.ProtobufPrefix) {
		return ""
	}
	_, rest, _ := strings.Cut(object, `"`+name+`":`)
	return strings.Trim(rest[:max(strings.IndexAny(rest, ",}"), 0)], `"`)
}

// objectStatus tells the successive writes to a pod, a Deployment or a ReplicaSet apart.
func objectStatus(key, object string) string {
	is := func(r kubeapi.Resource) bool { return strings.HasPrefix(key, r.Prefix()) }
	field := func(name string) string { return Key(Field(object, name)) }
	message, isReal := strings.CutPrefix(object, kubeapi.ProtobufPrefix)
	switch {
	case isReal && is(kubeapi.Deployments):
		return realDeploymentStatus([]byte(message))
	case (is(kubeapi.Deployments) || is(kubeapi.ReplicaSets)) && Field(object, "replicas") != "":
		return tr.T("%s/%s ready", Key(cmp.Or(Field(object, "readyReplicas"), "0")), field("replicas"))
	case !is(kubeapi.Pods) || Field(object, "phase") == "":
		return ""
	case Field(object, "deletionTimestamp") != "":
		return "Terminating"
	case field("phase") == "Pending" && Field(object, "nodeName") != "":
		return "→" + field("nodeName")
	}
	return field("phase")
}

// The numbers of the protobuf fields that lead to a Deployment's replicas.
const (
	envelopeObject      = 2
	objectSpec          = 2
	objectStatusField   = 3
	specReplicas        = 1
	statusReadyReplicas = 7
)

func realDeploymentStatus(envelope []byte) string {
	object := protobufField(envelope, envelopeObject).Bytes
	wanted := protobufField(protobufField(object, objectSpec).Bytes, specReplicas)
	if wanted.Field == 0 {
		return ""
	}
	ready := protobufField(protobufField(object, objectStatusField).Bytes, statusReadyReplicas)
	return tr.T("%s/%s ready", strconv.FormatUint(ready.Number, 10), strconv.FormatUint(wanted.Number, 10))
}

// protobufField returns the zero field if a message has none with that number.
func protobufField(message []byte, number int) pb.Field {
	for {
		field, rest, ok := pb.Next(message)
		if !ok {
			return pb.Field{}
		}
		if field.Field == number {
			return field
		}
		message = rest
	}
}
