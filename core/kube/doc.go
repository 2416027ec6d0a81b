// Package kube is one Kubernetes API server as a machine: requests of clients go in, and what it asks of etcd comes
// out.
//
//	client ──Request──▶ serve ──▶ cache ──────────────▶ Response, Frames of a watch
//	                      │         ▲
//	                      │         │ feed: a list, then a watch for each resource
//	                      └──Ask──▶ etcd
//
// A request is a call that goes from step to step. Between two of them it waits for an answer of etcd, or for its cache
// to reach a version: while anybody does, etcd is asked every 100 ms how far it is. What of a read is served from the
// cache, and what goes to etcd, is decided in read.go. A write is a transaction that holds only if the object is still
// what the new one was made of; the first attempt goes by the cache, the next by etcd.
//
// The server has no connections. Its caller carries out what Output says: the asks with an etcd client for each
// resource, the sends on the network, the wakes. A crash is Stop.
//
// What it leaves out: authentication and authorization, admission but for namespaces, priority and fairness, other
// versions of the API than the stored one, and the fields that are managed by several. An object is stored as JSON, not
// as protobuf, unless it is a Secret.
//
// Reference: k8s.io/apiserver v0.36 and v0.37.
//
// Reading order: ask.go (what goes in and out), server.go, call.go, options.go, read.go, create.go, write.go, watch.go,
// storage.go, feed.go, source.go, compactions.go; dryrun.go, ondemand.go, custom.go, eventlease.go; about.go,
// health.go, metrics.go, usage.go and exposition.go tell about the server itself, words.go what its log says. Below it
// are core/kube/cache and core/kube/strategy.
package kube
