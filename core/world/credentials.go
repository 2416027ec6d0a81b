package world

import (
	"path"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/files"
	"github.com/etcdscope/etcdscope/core/internal/kubeadm"
	"github.com/etcdscope/etcdscope/core/internal/launch"
	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/base/etcdflag"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// A kubeadm node's certificates are placeholders. etcd's pod needs them to exist, but nothing reads them.

func placeholderNote() msg.Text {
	return msg.New("etcd's own certificate files must exist. Otherwise, certificates and authentication are not checked")
}

// missingCertificate returns how etcd exits if its container lacks a file that a TLS listener needs, or nil.
func missingCertificate(pod *kubeadm.Pod, options *launch.Options, t *files.Tree) *launch.Exit {
	for _, listener := range []struct{ urls, prefix, message string }{
		{"listen-peer-urls", "peer-", launch.StartFailed},
		{"listen-client-urls", "", "listener failed"},
	} {
		if !strings.Contains(options.Get(listener.urls), "https://") {
			continue
		}
		for _, flag := range []string{"cert-file", "key-file", "trusted-ca-file"} {
			name := options.Get(listener.prefix + flag)
			onNode, _ := pod.Locate(name)
			if _, found := t.Text(onNode); name != "" && !found {
				return &launch.Exit{Code: 1, Message: listener.message, Error: "open " + name + ": no such file or directory"}
			}
		}
	}
	return nil
}

// notesOnChange says what a change to a node's files would do on a real node, but does not do here. The kubelet has no
// terminal, so this is the only chance to say it.
func (w *cluster) notesOnChange(node sim.Host, before *kubelet, q *probe.Question) (notes []msg.Text) {
	if isCredential(q.Path) || q.Topic == probe.Move && isCredential(q.From) {
		notes = append(notes, placeholderNote())
	}
	for c, pod := range w.machine(node).kubelet.wanted {
		if old := before.wanted[c]; pod != nil && (old == nil || old.Hash != pod.Hash) {
			notes = append(notes, w.notesOnPod(node, pod)...)
		}
	}
	return notes
}

func isCredential(name string) bool {
	isKubeconfig := path.Dir(name) == "/etc/kubernetes" && path.Ext(name) == ".conf"
	return isKubeconfig || files.Within(name, "/etc/kubernetes/pki")
}

// notesOnPod returns the notes about a pod's flags. It mentions certificates only if their use differs from kubeadm's.
func (w *cluster) notesOnPod(node sim.Host, pod *kubeadm.Pod) (notes []msg.Text) {
	if pod.Component == kubeadm.Etcd {
		if options, exit := w.optionsOfPod(pod, w.tree(node)); exit == nil {
			notes = slices.DeleteFunc(options.Notes(), func(note msg.Text) bool {
				return note.String() == unsupported.Credentials().String()
			})
		}
	}
	for _, arg := range w.machine(node).kubelet.node.ChangedArgs(pod) {
		flag, value, _ := strings.Cut(strings.TrimLeft(arg, "-"), "=")
		if etcdflag.IsTLS(flag) || flag != "listen-metrics-urls" && strings.Contains(value, "http://") {
			return append(notes, placeholderNote())
		}
	}
	return notes
}
