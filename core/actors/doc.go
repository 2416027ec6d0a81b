// Package actors is what makes a Kubernetes cluster live: the controller manager, a scheduler and kubelets, each just
// large enough that a Deployment becomes pods, pods run, and what is deleted goes.
//
// An Actor is a program on informers. It takes the outcomes of its calls and wakes, and makes calls of its own over the
// rest.Client that it is given. Inside it has one loop for each of its controllers, as Kubernetes' own have:
//
//	informers ──changed──▶ queue ──▶ up to so many workers: plan ──▶ calls ──▶ done, or again after a while
//
// A controller only decides which keys a change concerns, and what is to be done for a key by what the informers hold:
// calls in batches of 1, 2, 4 and so on, and a status to be written behind them. It remembers nothing but what it has
// done and not seen yet. An actor that takes part in an election starts its informers when it leads; when it has lost
// the lease it ends, as the real one does, and begins anew a second later.
//
// A Load is no controller: it makes requests of one kind at a steady rate.
//
// What differs from Kubernetes: controllers share one rate limit; there are no quotas or volumes; Events and Nodes are
// written only on request, and nothing reads them; pods are neither evicted nor restarted; a change of scale during a
// rollout goes to the new ReplicaSet alone.
//
// Reading order: actor.go, loop.go, owned.go, values.go, deployment.go, replicaset.go, collector.go, namespace.go,
// scheduler.go, kubelet.go, events.go, node.go, load.go.
package actors
