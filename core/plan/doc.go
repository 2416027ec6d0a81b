// Package plan finds out what an etcd cluster must be like for a Kubernetes cluster that somebody expects: how large
// its database gets, how long writes take, how many there may be, and which limit is met first.
//
// A Plan is what is expected, in the words of who runs Kubernetes and in etcd's. A Simulation fills a store as that
// cluster would (Filling) and lets simulated members have its writes and reads (Trial), in steps, so that a page stays
// alive. Rows are the results; each says whether it was simulated, scaled up from less, or calculated, and how.
//
// Reading order: plan.go, traffic.go, store.go, trial.go, simulation.go, result.go.
package plan
