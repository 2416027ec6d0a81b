package version

import "strings"

// Etcd is a minor version of etcd that the simulator models. The zero value is 3.6, which is what a run without the
// version setting gets.
type Etcd uint8

// The versions of etcd, oldest first.
const (
	Etcd36 Etcd = iota
	Etcd37
)

// LatestEtcd returns the version that new runs on the page use.
func LatestEtcd() Etcd { return Etcd(len(etcds) - 1) }

// Traits are the differences between versions of etcd. Code elsewhere tests a trait, never a version.
type Traits struct {
	Minor   int64  // 6 for etcd 3.6
	Name    string // as the version setting and "API version" give it
	Release string // the release that the simulator is tested against
	Cluster string // the cluster version and the storage version

	// Raft.

	NumberedReads bool // a heartbeat carries the count of ReadIndex requests, not the newest one's context
	SparseEntries bool // an entry's encoding leaves out the fields that were never set

	// The server.

	NoExperimentalFlags bool // the --experimental-* flags are gone
}

var etcds = [...]Traits{
	Etcd36: {Minor: 6, Name: "3.6", Release: "3.6.16", Cluster: "3.6.0"},
	Etcd37: {
		Minor: 7, Name: "3.7", Release: "3.7.5", Cluster: "3.7.0",
		NumberedReads: true, SparseEntries: true,
		NoExperimentalFlags: true,
	},
}

// UndefinedFlag returns the error with which etcd rejects a flag that it no longer has, or "" if it has the flag. The
// name has no dashes.
func (e Etcd) UndefinedFlag(name string) string {
	if e.Traits().NoExperimentalFlags && strings.HasPrefix(name, "experimental-") {
		return "flag provided but not defined: -" + name
	}
	return ""
}

// Traits returns the version's row of the table. It must not be modified.
func (e Etcd) Traits() *Traits { return &etcds[e] }

// String returns the version's name, such as 3.7.
func (e Etcd) String() string { return etcds[e].Name }

// Etcds returns all versions, oldest first.
func Etcds() []Etcd {
	list := make([]Etcd, len(etcds))
	for i := range list {
		list[i] = Etcd(i)
	}
	return list
}

// ParseEtcd returns the version with a name such as 3.7.
func ParseEtcd(name string) (Etcd, bool) {
	for _, e := range Etcds() {
		if e.String() == name {
			return e, true
		}
	}
	return 0, false
}
