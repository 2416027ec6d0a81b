package console

import "github.com/etcdscope/etcdscope/core/script"

// Cluster is what a command can find out about the machines without sending a request.
type Cluster interface {
	EtcdView
	// Running reports, for n1 onward, whether each member's process exists. A paused process does.
	Running() []bool
	// Aliases returns the names that the operator has given the members.
	Aliases() script.Aliases
	// Backups returns the absolute paths of the saved snapshots.
	Backups() []string
	// DataDirs returns the absolute paths of the data directories that hold something.
	DataDirs() []string
	// Metrics returns the samples whose names start with prefix, from each member and API server that responds.
	Metrics(prefix string) string
}
