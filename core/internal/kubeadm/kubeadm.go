// Package kubeadm has the files that kubeadm leaves on a control plane node, and reads static pod manifests as the
// kubelet does. test/hosts compares the files with those of the real kubeadm.
package kubeadm

import (
	"strconv"

	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/core/yaml"
)

// Component is a part of the control plane that runs as a static pod.
type Component uint8

// The components, in the order in which a node starts them.
const (
	Etcd Component = iota
	APIServer
	ControllerManager
	Scheduler
	Components // how many there are
)

// String returns the name of the component's program, which is also that of its pod and container.
func (c Component) String() string {
	return [...]string{"etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"}[c]
}

// Manifest returns where kubeadm writes the component's manifest.
func (c Component) Manifest() string { return ManifestDir + "/" + c.String() + ".yaml" }

// Where kubeadm puts things.
const (
	ManifestDir = "/etc/kubernetes/manifests"
	DataDir     = "/var/lib/etcd"
	ConfigDir   = "/etc/kubernetes"
	AdminConfig = "/etc/kubernetes/admin.conf"
	PKIDir      = "/etc/kubernetes/pki"
)

// Node is a control plane node. The first one ran kubeadm init, and the others joined it in order.
type Node struct {
	Names   []string // of the nodes up to and including this one
	Version version.Etcd
}

// Name returns the node's host name.
func (n Node) Name() string { return n.Names[len(n.Names)-1] }

// IP returns the node's address.
func (n Node) IP() string { return Address(len(n.Names)) }

// Address returns the IP address of a node by its number. They are the addresses in the guide's recipes.
func Address(node int) string { return "10.0.0.1" + strconv.Itoa(node) }

// PeerURL returns where the node's member listens to the others.
func (n Node) PeerURL() string { return "https://" + n.IP() + ":2380" }

// File is a text file with an absolute path.
type File struct{ Path, Content string }

// Files returns what kubeadm has written on the node.
func (n Node) Files() (list []File) {
	for c := range Components {
		list = append(list, File{c.Manifest(), yaml.Format(n.manifest(c).Sorted())})
	}
	return append(list, n.credentialFiles()...)
}
