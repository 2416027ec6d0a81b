// Package fact answers what scripts, goals and lessons ask about a world: who leads, what a key holds, whether a
// client's last command failed. It only reads.
//
//	if value, ok := fact.Of(w, script.Fact{Name: "value", Key: "a"}); ok { … }
//
// The names of the facts are core/script's. fact.go has those of etcd, kubernetes.go those of API servers and their
// clients, metrics.go finds a figure by its name in Prometheus. ledger.go notices when an acknowledged write is lost.
package fact
