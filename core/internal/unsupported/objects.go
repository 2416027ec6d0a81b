package unsupported

import "github.com/etcdscope/etcdscope/internal/msg"

// MirrorPods is the note for a read that would find the control plane's pods in a real etcd.
func MirrorPods() msg.Text {
	return msg.New("Static pods are not stored in etcd here, so this leaves them out")
}

// LateService is the note for a read of the Service that a real API server creates when it starts.
func LateService() msg.Text {
	return msg.New("Here, service/kubernetes is created when kubectl first uses Services. " +
		"A real cluster has it from the start")
}
