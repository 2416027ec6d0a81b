package etcdlog

import (
	"cmp"

	"github.com/etcdscope/etcdscope/core/version"
)

// movedCallers has the source positions that differ from those in rows, for each later version of etcd.
var movedCallers = [...][kinds]string{
	version.Etcd37: {
		Trace:              "traceutil/trace.go:195",
		RequestStats:       "v3rpc/interceptor.go:203",
		SlowSync:           "wal/wal.go:885",
		LateHeartbeat:      "etcdserver/raft.go:390",
		ReadIndexRetry:     "read/read.go:206",
		ReadIndexTimeout:   "read/read.go:220",
		ReadIndexOutOfDate: "read/read.go:182",
		LoginFailed:        "etcdserver/v3_server.go:856",
		LoginRepeated:      "etcdserver/v3_server.go:885",
		RevokeFailed:       "etcdserver/server.go:889",
		StreamLost:         "rafthttp/stream.go:425",
		ClusterMismatch:    "rafthttp/http.go:512",
		IgnoredByPeer:      "rafthttp/stream.go:658",
		RejectedRemoved:    "rafthttp/http.go:406",
		ElectedLeader:      "v3@v3.7.0/node.go:370",
		ChangedLeader:      "v3@v3.7.0/node.go:372",
		LostLeader:         "v3@v3.7.0/node.go:376",
		ElectionStarted:    "v3@v3.7.0/raft.go:988",
		BecameFollower:     "v3@v3.7.0/raft.go:897",
		BecamePreCandidate: "v3@v3.7.0/raft.go:930",
		BecameCandidate:    "v3@v3.7.0/raft.go:912",
		BecameLeader:       "v3@v3.7.0/raft.go:970",
		VoteRequested:      "v3@v3.7.0/raft.go:1064",
		SteppedDown:        "v3@v3.7.0/raft.go:1283",
		ProposalDropped:    "v3@v3.7.0/raft.go:1722",
		ReadDropped:        "v3@v3.7.0/raft.go:1766",
		CommitOutOfRange:   "v3@v3.7.0/log.go:326",
		QuotaExceeded:      "etcdserver/server.go:1994",
		CompactionFinished: "mvcc/kvstore_compaction.go:71",
		Defragmenting:      "backend/backend.go:537",
		Defragmented:       "backend/backend.go:612",
		DefragFailed:       "v3rpc/maintenance.go:125",
		SnapshotSaved:      "etcdserver/server.go:2139",
		SnapshotApplied:    "etcdserver/server.go:1017",
		Starting:           "embed/etcd.go:321",
		StartingMember:     "etcdserver/bootstrap.go:519",
		RestartingMember:   "etcdserver/bootstrap.go:630",
		Published:          "etcdserver/server.go:1835",
		PublishFailed:      "etcdserver/server.go:1845",
		MemberAdded:        "membership/cluster.go:408",
		MemberRemoved:      "membership/cluster.go:441",
		StartFailed:        "etcdmain/etcd.go:157",
		ServerError:        "etcdserver/server.go:849",
		RemoveDataDir:      "etcdserver/server.go:850",
		TransferStarting:   "etcdserver/server.go:1260",
		TransferFinished:   "etcdserver/server.go:1277",
		ServerClosed:       "embed/etcd.go:424",
		TransferFailed:     "etcdserver/server.go:1339",
		WriteFailed:        "etcdserver/raft.go:257",
	},
}

func (l *Line) caller() string { return cmp.Or(movedCallers[l.Version][l.Kind], rows[l.Kind].caller) }
