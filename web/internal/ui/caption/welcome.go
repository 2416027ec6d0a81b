package caption

import (
	"github.com/etcdscope/etcdscope/web/internal/action"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
)

// settle takes the first run, which starts just before its first election, to where the cluster serves requests.
const settle = "run until leader\nrun 200ms\n"

// Welcome returns the caption of the first screen.
func Welcome() []h.Node {
	return h.List(h.El("div", h.Class("say welcome"), h.El("div", h.Class("now"),
		h.El("p", tr.T("This is etcd, the database behind Kubernetes, simulated live in your browser."))),
		h.El("p", h.Class("next"), tr.T("Pick a starting point. You can pause, rewind and ask why at any moment."))))
}

// WaysIn returns the controls of the first screen.
func WaysIn() []h.Node {
	return toolbar(h.List(
		h.Button(action.Run{Script: settle + "put color blue"}, h.Class("primary"), tr.T("Watch a write")),
		h.Button(action.Run{Script: settle + "put color blue\nrun 200ms\ncrash leader", Play: true},
			tr.T("Break the cluster")),
		h.Button(action.All{action.Show{ID: "kubernetes"}, action.Run{Play: true,
			Script: settle + "controlplane start\nrun until a1.ready within 10s\nrun 1s\n" +
				"kubectl create deployment web --image=nginx --replicas=3"}},
			tr.T("See it with Kubernetes")),
		more(h.Class("only-wide"))))
}
