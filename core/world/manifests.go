package world

import (
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/files"
	"github.com/etcdscope/etcdscope/core/internal/kubeadm"
	"github.com/etcdscope/etcdscope/core/internal/launch"
	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/etcdlog"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// kubelet is what a node's kubelet has found in the manifest directory. It is replaced, never written in place.
type kubelet struct {
	node      kubeadm.Node
	manifests []files.Text
	wanted    [kubeadm.Components]*kubeadm.Pod
	invalid   string // the path of a manifest that it could not read
	log       []etcdlog.Line
}

const kubeletLinesKept = 200

// logged returns the kubelet with one more line in its log.
func (k kubelet) logged(now sim.Time, format string, values ...any) *kubelet {
	line := etcdlog.Line{At: now, Plain: true, Message: k.node.Name() + " kubelet: " + fmt.Sprintf(format, values...)}
	k.log = append(slices.Clip(k.log[max(len(k.log)-kubeletLinesKept, 0):]), line)
	return &k
}

// readManifests returns the kubelet after it has read a node's files. It reads every file whose name does not begin
// with a dot, and of two that define the same pod, the later name wins. So etcd.yaml.bak overrides etcd.yaml.
func (w *cluster) readManifests(old *kubelet, t *files.Tree) (*kubelet, *unsupported.Error) {
	k := &kubelet{node: old.node, log: old.log}
	for _, text := range t.Texts {
		if dir, name := path.Split(text.Path); dir == kubeadm.ManifestDir+"/" && !strings.HasPrefix(name, ".") {
			k.manifests = append(k.manifests, text)
		}
	}
	if slices.Equal(k.manifests, old.manifests) {
		return old, nil
	}

	for _, text := range k.manifests {
		pod, err := k.node.ReadPod(text.Content)
		if refusal, is := errors.AsType[*unsupported.Error](err); is {
			return nil, refusal
		}
		if err != nil {
			k = k.logged(w.now, `"Could not process manifest file" err=%q path=%q`, err.Error(), text.Path)
			k.invalid = text.Path
			continue
		}
		if refusal := w.unsupportedPod(pod, t); refusal != nil {
			return nil, refusal
		}
		k.wanted[pod.Component] = pod
	}
	return k, nil
}

func (w *cluster) unsupportedPod(pod *kubeadm.Pod, t *files.Tree) *unsupported.Error {
	if pod.Component != kubeadm.Etcd {
		return nil
	}
	options, exit := w.optionsOfPod(pod, t)
	if exit == nil {
		exit = w.unsupportedFlag(options)
	}
	if exit == nil {
		return nil
	}
	return exit.Refusal
}

func (w *cluster) optionsOfPod(pod *kubeadm.Pod, t *files.Tree) (*launch.Options, *launch.Exit) {
	return launch.Read(pod.Args, pod.Env, func(name string) (string, bool) {
		onNode, _ := pod.Locate(name)
		return t.Text(onNode)
	}, w.cfg.Version)
}

// showKubelet lets a node's kubelet see files that are about to be stored. The kubelet acts later, when nobody could be
// told, so a manifest that asks for something that is not simulated is refused now.
func (w *cluster) showKubelet(t *files.Tree) *unsupported.Error {
	machine := w.machine(t.Host)
	if machine.kubelet == nil {
		return nil
	}
	k, refusal := w.readManifests(machine.kubelet, t)
	if refusal == nil {
		machine.kubelet = k
	}
	return refusal
}

// notesOnChange says what a change to a node's files would do on a real node, but does not do here. The kubelet has no
// terminal, so this is the only chance to say it.
func (w *cluster) notesOnChange(node sim.Host, before *kubelet, q *probe.Question) (notes []msg.Text) {
	unchecked := func(name string) bool { return kubeadm.IsCredential(name) && !strings.Contains(name, "etcd") }
	if unchecked(q.Path) || q.Topic == probe.Move && unchecked(q.From) {
		notes = append(notes, msg.New("Apart from connections to etcd, only the dates of apiserver.crt and admin.conf "+
			"are checked"))
	}

	pod, old := w.machine(node).kubelet.wanted[kubeadm.Etcd], before.wanted[kubeadm.Etcd]
	if pod == nil || old != nil && old.Hash == pod.Hash {
		return notes
	}
	if options, exit := w.optionsOfPod(pod, w.tree(node)); exit == nil {
		notes = append(notes, options.Notes(true)...)
	}
	return notes
}
