package readings

import (
	"testing"

	"github.com/etcdscope/etcdscope/core/pb"
)

func TestARealObjectsStatusIsNotReadFromItsAnnotation(t *testing.T) {
	object := pb.AppendBytes(nil, 1, `{"spec":{"replicas":2},"status":{"phase":"Running"}}`)
	object = pb.AppendBytes(object, 2, pb.AppendNumber(nil, 1, 7))
	object = pb.AppendBytes(object, 3, pb.AppendNumber(nil, 7, 3))
	stored := string(pb.AppendBytes([]byte("k8s\x00"), 2, object))

	for resource, want := range map[string]string{"deployments": "3/7 ready", "replicasets": "", "pods": ""} {
		key := "/registry/" + resource + "/default/web"
		if got := objectStatus(key, stored); got != want {
			t.Errorf("%s: got %q, want %q", resource, got, want)
		}
		if got := objectStatus(key, stored[:len(stored)/2]); got != "" {
			t.Errorf("half of one of the %s: got %q", resource, got)
		}
	}
}
