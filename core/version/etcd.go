package version

import "strings"

// Etcd is a minor version of etcd that the simulator models.
//
// To add a version:
//
//  1. Add a row to the table in this file, with a trait for each difference.
//  2. Add the source positions of its log lines to internal/etcdlog/callers.go.
//  3. Copy etcd37.mod in test/oracle and test/released, and add an adapter in test/oracle/release. Add the version to
//     ETCD in the Makefile, then run `make judges lockstep oracle ctl-lines` until nothing differs.
//  4. Add it to modules in test/oracle/runbook/main_test.go, and record its faults with `make faults RECORD=12`.
//  5. Teach Diagnose its messages, as internal/ops/diagnose/messages/messages.go explains.
//  6. Name it in script.CurrentDefaults, and in the default of the version setting.
type Etcd uint8

// The versions of etcd, oldest first.
const (
	Etcd36 Etcd = iota
	Etcd37
)

// LatestEtcd returns the version that a run gets unless it names another.
func LatestEtcd() Etcd { return Etcd(len(etcds) - 1) }

// Traits are the differences between versions of etcd. Code elsewhere tests a trait, never a version.
// Only the source positions in log lines are kept elsewhere, with the lines, in internal/etcdlog.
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
	FastLeaseKeepAlive  bool // has this feature gate, on by default: renewing a known lease does not wait for applies
	PriorityRequest     bool // has this feature gate, off by default: lease revocations tolerate twice the apply backlog
	DeposedLeaderYields bool // a stalled leader that Raft has deposed fails lease work at once, without a ReadIndex
	KeysOnlyFromIndex   bool // keys-only reads skip the database, so they return no lease IDs
	RangeStream         bool // has the RangeStream RPC, and etcdctl get --stream
	TxnChecksLeaseFirst bool // a transaction's put reports a missing lease before a missing key
	RequestDurations    bool // exports etcd_server_request_duration_seconds
	LogsCompactedKeys   bool // "finished scheduled compaction" has the field number-of-keys-compacted
	PeerReadTimeout     bool // a stream from another member is closed after five seconds of silence
	TrimmedProtoText    bool // an alarm, a range or a deletion prints without a trailing space
	LazyGateway         bool // the JSON gateway connects to its member at the first request, not at startup
	OpenAuthStatus      bool // anyone may ask whether authentication is enabled, not only root
	IntervalsByEnd      bool // the tree of a user's permissions orders those with the same key by their ends

	// etcdctl and etcdutl.

	GroupedHelp   bool // etcdctl has cobra's help in groups, and lists its global flags under "etcdctl options"
	TokenFlag     bool // etcdctl has --auth-jwt-token
	LockTimeout   bool // etcdutl has --timeout
	BoxTables     bool // tables are drawn in Unicode box characters, and long cells are not wrapped
	HexMemberJSON bool // --hex applies to the JSON of every member command, not only member list
	WatchReason   bool // a watch response in JSON has CancelReason, and null for no events
}

var etcds = [...]Traits{
	Etcd36: {Minor: 6, Name: "3.6", Release: "3.6.16", Cluster: "3.6.0"},
	Etcd37: {
		Minor: 7, Name: "3.7", Release: "3.7.5", Cluster: "3.7.0",
		NumberedReads: true, SparseEntries: true,
		NoExperimentalFlags: true, FastLeaseKeepAlive: true, PriorityRequest: true, DeposedLeaderYields: true,
		KeysOnlyFromIndex: true, RangeStream: true, RequestDurations: true, LogsCompactedKeys: true,
		TrimmedProtoText: true, TxnChecksLeaseFirst: true, PeerReadTimeout: true, OpenAuthStatus: true,
		IntervalsByEnd: true, LazyGateway: true,
		GroupedHelp: true, TokenFlag: true, LockTimeout: true, BoxTables: true, HexMemberJSON: true, WatchReason: true,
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
