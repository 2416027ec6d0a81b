package console

import (
	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Cluster is what a command can find out about the machines without sending a request.
type Cluster interface {
	EtcdView
	// Running reports, for n1 onward, whether each member's process exists. A paused process does.
	Running() []bool
	// Aliases returns the names that the operator has given the members.
	Aliases() script.Aliases
	// HostNames returns the host in each member's address, or "" if it has the default.
	HostNames() []string
	// Probe answers a question of a program on a client.
	Probe(client sim.Host, q *probe.Question) *probe.Answer
	// Backups returns the absolute paths of the saved snapshots.
	Backups() []string
	// DataDirs returns the absolute paths of the data directories that hold something.
	DataDirs() []string
	// Metrics returns the samples whose names start with prefix, from each member and API server that responds.
	Metrics(prefix string) string
}
