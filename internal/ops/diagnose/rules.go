package diagnose

import (
	"strings"

	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/diagnose/input"
)

// Rule is an observation and what it says about each cause. It has either Messages or Find.
type Rule struct {
	ID     string
	Says   string // the observation, marked for translation
	Points Points
	Source string // where etcd 3.6.16 produces or documents it; Go files are below server/ unless noted
	Hint   bool   // it can rank a cause, but is too common to establish one

	Messages []string                // any of these, starting at a word in a line's message or error
	When     func(*input.Entry) bool // a further condition on the line
	Repeats  int                     // the occasions within five minutes that it takes to count
	Measure  string                  // the field with a duration whose maximum is reported
	Local    bool                    // the affected member is the one that wrote the line

	Find func(*Analysis, *Evidence) // quotes at least one line if the rule applies
}

// Points is how much an observation speaks for each cause, or against it.
type Points [causeCount]int8

// Suggests returns the causes that get the most points from a rule, or nearly as many.
func (r *Rule) Suggests() (list []*Cause) {
	best := int8(1)
	for _, points := range r.Points {
		best = max(best, points)
	}
	for points := best; points >= max(1, best-1); points-- {
		for id := range causeCount {
			if r.Points[id] == points {
				list = append(list, &Causes[id])
			}
		}
	}
	return list
}

// Rules is all rules.
var Rules = []Rule{
	// Messages that have one meaning.
	{ID: "nospace", Points: Points{NoSpace: decisive}, Source: "etcdserver/server.go, applyEntryNormal",
		Says:     msg.Mark("The database has exceeded its quota, and etcd rejects writes."),
		Messages: []string{"database space exceeded", "NOSPACE", "exceeded backend quota", "etcdserver: no space"}},
	{ID: "enospc", Points: Points{DiskFull: decisive}, Local: true, Source: "etcdserver/raft.go, raftNode.start",
		Says:     msg.Mark("A write failed because the file system is full."),
		Messages: []string{"no space left on device", "disk quota exceeded"}},
	{ID: "log-lost", Points: Points{DataLost: decisive}, Local: true, Source: "go.etcd.io/raft, log.go, commitTo",
		Says:     msg.Mark("The leader expects a member to have log entries that it no longer has."),
		Messages: []string{"Was the raft log corrupted, truncated, or lost?", "tocommit("}},
	{ID: "bootstrapped", Points: Points{DataLost: decisive}, Local: true, Source: "etcdserver/bootstrap.go",
		Says:     msg.Mark("A member started with an empty data directory, but the cluster already knows it."),
		Messages: []string{"has already been bootstrapped"}},
	{ID: "files-damaged", Points: Points{DataLost: decisive}, Local: true,
		Source: "etcdserver/bootstrap.go, recoverSnapshot; storage/wal/wal.go",
		Says:   msg.Mark("Files in a member's data directory are missing or damaged."),
		Messages: []string{"failed to recover v3 backend from snapshot", "recovering backend from snapshot error",
			"failed to find database snapshot file", "of the backend is missing", "does not match with snapshot",
			"wal: file not found", "wal: snapshot not found", "crc mismatch", "cannot be repaired",
			"freepages: failed to get all reachable pages", "invalid database"}},
	{ID: "hash-mismatch", Points: Points{Corrupt: decisive}, Source: "etcdserver/corrupt.go",
		Says: msg.Mark("Members have different data at the same revision."),
		Messages: []string{"CORRUPT", "etcdserver: corrupt cluster", "found data inconsistency with peers",
			"found different hash values", "found hash mismatch", "mismatched hashes"}},
	{ID: "removed", Points: Points{MemberRemoved: decisive}, Local: true, Source: "etcdserver/server.go, run",
		Says:     msg.Mark("A member found out that it has been removed from the cluster."),
		Messages: []string{"has been permanently removed from the cluster", "data-dir used by this member must be removed"}},
	{ID: "removed-peer", Points: Points{MemberRemoved: 6}, Source: "etcdserver/api/rafthttp/http.go",
		Says:     msg.Mark("A removed member is still trying to connect."),
		Messages: []string{"rejected stream from remote peer because it was removed", "message from removed member"}},
	{ID: "cluster-id", Points: Points{ClusterIDMismatch: decisive}, Source: "etcdserver/api/rafthttp/http.go",
		Says:     msg.Mark("Members reject each other because their cluster IDs differ."),
		Messages: []string{"cluster ID mismatch"}},
	{ID: "cluster-ids", Points: Points{ClusterIDMismatch: 12}, Find: clusterIDsDiffer, Source: "etcdctl endpoint status",
		Says: msg.Mark("The endpoints report different cluster IDs.")},
	{ID: "unstarted", Points: Points{MemberNotStarted: decisive}, Find: unstarted, Source: "etcdctl member list",
		Says: msg.Mark("The member list has a member that has never started.")},
	{ID: "unpublished", Points: Points{MemberNotStarted: 9, ClusterIDMismatch: 1, BadFlags: 1, TLS: 1}, Find: unpublished,
		Source: "etcdserver/server.go, publishV3",
		Says:   msg.Mark("A member has no client URL in the member list, so it has never joined the cluster.")},
	{ID: "not-enough-started", Points: Points{MemberNotStarted: 5, MemberDown: 4},
		Source:   "etcdserver/server.go, mayAddMember",
		Says:     msg.Mark("etcd refused a membership change because some members are not running."),
		Messages: []string{"not enough started members", "etcdserver: unhealthy cluster"}},
	{ID: "bad-flags", Points: Points{BadFlags: decisive}, Local: true,
		Source: "embed/config.go, Validate; config/config.go; etcdserver/bootstrap.go",
		Says:   msg.Mark("etcd refused to start with these flags."),
		Messages: []string{"error validating peerURLs", "member count is unequal", "couldn't find local name",
			"but missing from --initial", "has duplicate url", "should be at least as 5 times", "address already in use",
			"cannot assign requested address", "flag provided but not defined", "error verifying flags",
			"failed to verify flags", "conflicting environment variable", "cannot access data directory"}},
	{ID: "bad-timers", Points: Points{BadFlags: decisive}, Find: badTimers, Source: "embed/config.go, Validate",
		Says: msg.Mark("The election timeout must be at least 5 heartbeat intervals, and at most 50 s.")},
	{ID: "crash", Points: Points{MemberDown: 4}, Find: crashed, Source: "etcdmain/etcd.go",
		Says: msg.Mark("A member exited with a panic or a fatal error.")},

	// Size.
	{ID: "near-quota", Points: Points{NoSpace: 6}, Find: nearQuota, Source: "etcdctl endpoint status; storage/quota.go",
		Says: msg.Mark("The database is above 80% of its quota.")},
	{ID: "mostly-free", Points: Points{Fragmented: 9}, Find: mostlyFree,
		Source: "etcdctl endpoint status; storage/backend/backend.go, SizeInUse",
		Says:   msg.Mark("Most of the database file is free space.")},

	// Members that cannot be reached.
	{ID: "peer-down", Points: Points{MemberDown: 7, QuorumLost: 1}, Find: peerDown,
		Source: "etcdserver/api/rafthttp/probing_status.go",
		Says:   msg.Mark("Connections to a member were closed or refused, and it did not come back.")},
	{ID: "peer-unroutable", Points: Points{Partition: 5, MemberDown: 5}, Find: peerUnroutable,
		Source: "etcdserver/api/rafthttp/probing_status.go", Says: msg.Mark("A member cannot be reached.")},
	{ID: "peer-silent", Points: Points{ProcessStalled: 5, Partition: 4, MemberDown: 1}, Find: peerSilent,
		Source: "etcdserver/cluster_util.go, getVersion",
		Says:   msg.Mark("Requests to a member timed out, although its port did not refuse them.")},
	{ID: "peer-returned", Points: Points{MemberDown: 2}, Hint: true, Find: peerReturned,
		Source: "etcdserver/api/rafthttp/peer_status.go", Says: msg.Mark("A member was down and came back.")},
	{ID: "peer-never-joined", Points: Points{MemberNotStarted: 16}, Find: peerNeverJoined,
		Source: "etcdserver/api/membership/cluster.go, AddMember",
		Says:   msg.Mark("A member was added, and no member has heard from it since.")},
	{ID: "peer-never-probed", Points: Points{MemberNotStarted: 8}, Find: peerNeverProbed,
		Source: "etcdserver/api/rafthttp/probing_status.go",
		Says:   msg.Mark("The round-trip time to a member is 0s, so it has not answered once since this member started.")},
	{ID: "majority-down", Points: Points{QuorumLost: 14}, Find: majorityDown,
		Source: "go.etcd.io/raft, quorum/majority.go",
		Says:   msg.Mark("So many members are down that the rest are not a majority.")},
	{ID: "majority-returned", Points: Points{QuorumLost: 8}, Find: majorityReturned,
		Source: "go.etcd.io/raft, quorum/majority.go",
		Says:   msg.Mark("There was no leader while a majority was down. The members have since come back.")},
	{ID: "peer-connection", Points: Points{MemberDown: 1, Partition: 1, ProcessStalled: 1}, Hint: true,
		Source: "etcdserver/api/rafthttp/stream.go", Says: msg.Mark("Connections between members failed."),
		Messages: []string{"lost TCP streaming connection", "peer became inactive", "prober detected unhealthy status",
			"failed to reach the peer URL", "cannot fetch cluster info from peer urls"}},
	{ID: "buffer-full", Points: Points{SlowNetwork: 3, MemberDown: 2, ProcessStalled: 2, Overloaded: 2}, Hint: true,
		Source: "etcdserver/api/rafthttp/peer.go, send", Messages: []string{"buffer is full"},
		Says: msg.Mark("Raft messages were dropped because a member did not take them fast enough.")},
	{ID: "restart-loop", Points: Points{MemberDown: 6}, Find: restartLoop, Source: "etcdserver/bootstrap.go",
		Says: msg.Mark("A member restarted at least four times within 15 minutes.")},
	{ID: "shutdown", Points: Points{MemberDown: 1}, Hint: true, Local: true, Source: "pkg/osutil/interrupt_unix.go",
		Says: msg.Mark("A member was told to shut down."), Messages: []string{"received signal; shutting down"}},
	{ID: "endpoint-silent", Points: Points{MemberDown: 5, ProcessStalled: 3, Partition: 2, QuorumLost: 2},
		Find: endpointSilent, Source: "etcdctl endpoint status", Says: msg.Mark("An endpoint did not answer etcdctl.")},
	{ID: "endpoint-hangs", Points: Points{ProcessStalled: 4}, Find: endpointHangs,
		Source: "client/v3/retry_interceptor.go",
		Says:   msg.Mark("The status request timed out without a connection error. It does not need a quorum.")},
	{ID: "endpoint-not-listed", Points: Points{MemberRemoved: 12}, Find: endpointNotListed, Source: "etcdctl member list",
		Says: msg.Mark("The endpoint that does not answer is not in the member list.")},
	{ID: "endpoints-silent", Points: Points{QuorumLost: 12}, Find: mostEndpointsSilent, Source: "etcdctl endpoint health",
		Says: msg.Mark("Half or more of the endpoints did not answer, and none is healthy.")},

	// Leaders.
	{ID: "no-election", Points: Points{Partition: 6, QuorumLost: 5, ClusterIDMismatch: 1}, Find: noElection,
		Source: "go.etcd.io/raft, raft.go, hup",
		Says:   msg.Mark("A member started election after election without finding a leader.")},
	{ID: "isolated", Points: Points{Partition: 8}, Find: memberIsolated, Source: "go.etcd.io/raft, raft.go, hup",
		Says: msg.Mark("A member without a leader was running, and so were others that could not reach it.")},
	{ID: "votes-ignored", Points: Points{Partition: 6}, Repeats: stuckAfter + 1, Source: "go.etcd.io/raft, raft.go, Step",
		Says:     msg.Mark("A member keeps asking for votes while the others still hear from the leader."),
		Messages: []string{"lease is not expired"}},
	{ID: "stepped-down", Points: Points{QuorumLost: 3, Partition: 3, SlowNetwork: 1}, Hint: true,
		Source: "go.etcd.io/raft, raft.go, stepLeader", Messages: []string{"since quorum is not active"},
		Says: msg.Mark("The leader stepped down because it did not hear from a majority.")},
	{ID: "some-have-no-leader", Points: Points{Partition: 10}, Find: someHaveNoLeader,
		Source: "etcdserver/api/v3rpc/maintenance.go, Status",
		Says:   msg.Mark("A running member has no leader, while another member has one.")},
	{ID: "none-has-leader", Points: Points{QuorumLost: 7, Partition: 5}, Find: noneHasLeader,
		Source: "etcdserver/api/v3rpc/maintenance.go, Status", Says: msg.Mark("No member that answered has a leader.")},
	{ID: "quorum-works", Points: Points{QuorumLost: -decisive}, Find: quorumWorks, Source: "etcdctl endpoint health",
		Says: msg.Mark("A member has a leader, so a majority is running.")},
	{ID: "no-leader", Points: Points{QuorumLost: 3, Partition: 2}, Hint: true,
		Source: "api/v3rpc/rpctypes/error.go; etcdserver/api/etcdhttp/health.go",
		Says:   msg.Mark("Requests failed because a member had no leader."),
		Messages: []string{"etcdserver: no leader", "no leader at term", "false; no leader", "error; no leader",
			"RAFT NO LEADER"}},
	{ID: "no-consensus", Points: Points{QuorumLost: 2, Partition: 2, SlowDisk: 1, SlowNetwork: 1}, Hint: true,
		Source: "etcdserver/v3_server.go", Says: msg.Mark("Requests timed out waiting for the other members."),
		Messages: []string{"timed out waiting for read index response", "failed to publish local member",
			"failed to revoke", "Range fails", "QGET fail"}},
	{ID: "frequent-elections", Find: frequentElections, Source: "go.etcd.io/raft, node.go, run",
		Points: Points{FrequentElections: 6, SlowDisk: 2, SlowNetwork: 2, ProcessStalled: 2},
		Says:   msg.Mark("The cluster lost its leader several times within 15 minutes.")},
	{ID: "leader-lost", Points: Points{ProcessStalled: 1, SlowDisk: 1, MemberDown: 1, FrequentElections: 1}, Hint: true,
		Source: "go.etcd.io/raft, node.go, run", Says: msg.Mark("The leader changed."),
		Messages: []string{"lost leader", "etcdserver: leader changed", "due to previous leader failure"}},
	{ID: "leader-transfer", Source: "go.etcd.io/raft, raft.go, stepLeader", Messages: []string{"received MsgTimeoutNow"},
		Says: msg.Mark("Leadership was transferred on purpose.")},

	// Latency.
	{ID: "slow-fdatasync", Points: Points{SlowDisk: 10}, Repeats: 2, Measure: "took", Local: true,
		Source: "storage/wal/wal.go, sync", Messages: []string{"slow fdatasync"},
		Says: msg.Mark("Syncing the write-ahead log (WAL) to disk took over a second.")},
	{ID: "disk-stall", Points: Points{SlowDisk: 5, ProcessStalled: 3}, Find: diskStall, Source: "storage/wal/wal.go, sync",
		Says: msg.Mark("One sync of the write-ahead log (WAL) took seconds.")},
	{ID: "slow-fsync", Points: Points{SlowDisk: 10}, Find: slowFsync, Source: "storage/wal/metrics.go",
		Says: msg.Mark("WAL fsync is slow. Its p99 should be under 10 ms.")},
	{ID: "marginal-fsync", Points: Points{SlowDisk: 2}, Hint: true, Find: marginalFsync, Source: "storage/wal/metrics.go",
		Says: msg.Mark("The p99 of WAL fsync is above the recommended 10 ms.")},
	{ID: "slow-commit", Points: Points{SlowDisk: 4}, Find: slowCommit, Source: "storage/backend/metrics.go",
		Says: msg.Mark("Backend commits are slow. Their p99 should be under 25 ms.")},
	{ID: "fast-fsync", Points: Points{SlowDisk: -4}, Find: fastFsync, Source: "storage/wal/metrics.go",
		Says: msg.Mark("WAL fsync is not slow on the members whose metrics you gave.")},
	{ID: "slow-writes", Points: Points{SlowDisk: 5, ProcessStalled: 2, Overloaded: 2, ExpensiveReads: 1}, Repeats: 5,
		Measure: "took", Local: true, Messages: []string{tookTooLong}, When: isSlowWrite, Source: "etcdserver/txn/util.go",
		Says: msg.Mark("Applying committed writes was slow. This step does not use the network.")},
	{ID: "waiting-for-apply", Points: Points{SlowDisk: 3, Overloaded: 2}, Repeats: 4, Measure: "duration", Local: true,
		Messages: []string{"linearizableReadLoop"}, When: isWaitingForApply,
		Source: "etcdserver/v3_server.go, linearizableReadLoop",
		Says:   msg.Mark("Reads waited for their own member to apply earlier writes.")},
	{ID: "late-heartbeats", Points: Points{SlowDisk: 4, ProcessStalled: 3, ExpensiveReads: 1}, Repeats: 6, Local: true,
		Measure: "exceeded-duration", Messages: []string{"failed to send out heartbeat on time"},
		Source: "etcdserver/raft.go, processMessages",
		Says:   msg.Mark("The leader sent heartbeats late. etcd blames the disk without measuring it.")},
	{ID: "long-pause", Points: Points{ProcessStalled: 9}, Find: longPause, Source: "etcdserver/raft.go, processMessages",
		Says: msg.Mark("The leader sent nothing for over a second, and no slow fsync accounts for it.")},
	{ID: "long-request", Points: Points{ProcessStalled: 4, SlowDisk: 2}, Find: longRequest,
		Source: "etcdserver/txn/util.go",
		Says:   msg.Mark("A small request took seconds, while few others were slow.")},
	{ID: "long-defrag", Points: Points{ProcessStalled: 3}, Hint: true, Measure: "took", Local: true, When: tookSeconds,
		Messages: []string{"finished defragmenting directory"}, Source: "storage/backend/backend.go, defrag",
		Says: msg.Mark("A defragmentation blocked a member for seconds.")},
	{ID: "slow-small-requests", Points: Points{SlowNetwork: 4, SlowDisk: 4, ExpensiveReads: 1, Overloaded: 1}, Repeats: 8,
		Measure: "took", Local: true, Messages: []string{tookTooLong, "trace["}, When: isSlowSmallRequest,
		Source: "etcdserver/v3_server.go, Range", Says: msg.Mark("Small requests were slow, mostly from waiting for Raft.")},
	{ID: "read-index", Points: Points{SlowNetwork: 2, SlowDisk: 2, Partition: 1, QuorumLost: 1}, Hint: true, Local: true,
		Source: "etcdserver/v3_server.go, requestCurrentIndex",
		Says:   msg.Mark("Reads waited over 500 ms for the leader to confirm its commit index."),
		Messages: []string{"waiting for ReadIndex response took too long", "ignored out-of-date read index response",
			"timed out sending read state"}},
	{ID: "reads-stuck", Points: Points{SlowDisk: 4, SlowNetwork: 4}, Find: readsStuck,
		Source: "etcdserver/v3_server.go, requestCurrentIndex",
		Says:   msg.Mark("Reads were held up again and again, with no sign of an election or a missing member.")},
	{ID: "slow-request", Points: Points{SlowDisk: 2, SlowNetwork: 1, ExpensiveReads: 1}, Hint: true, When: lacksDetail,
		Messages: []string{tookTooLong, "request stats"}, Source: "etcdserver/api/v3rpc/interceptor.go",
		Says: msg.Mark("Requests were slow, and these lines do not say why.")},
	{ID: "steady-delay", Points: Points{SlowNetwork: 3}, Find: steadyDelay, Source: "etcdserver/txn/util.go",
		Says: msg.Mark("The slow requests took nearly the same time, as a fixed round trip would cause.")},
	{ID: "only-raft-slow", Points: Points{SlowNetwork: 2}, Find: onlyRaftIsSlow, Source: "etcdserver/txn/util.go",
		Says: msg.Mark("Hardly any of the time was spent on a member's own disk work.")},
	{ID: "slow-round-trip", Points: Points{SlowNetwork: 8}, Find: slowRoundTrip,
		Source: "etcdserver/api/rafthttp/metrics.go",
		Says:   msg.Mark("Round trips between members take longer than the default heartbeat interval.")},
	{ID: "marginal-round-trip", Points: Points{SlowNetwork: 3}, Find: marginalRoundTrip,
		Source: "etcdserver/api/rafthttp/metrics.go", Says: msg.Mark("Round trips between members take over 50 ms.")},
	{ID: "fast-round-trip", Points: Points{SlowNetwork: -4}, Find: fastRoundTrip,
		Source: "etcdserver/api/rafthttp/metrics.go",
		Says:   msg.Mark("Round trips are fast between the members whose metrics you gave.")},
	{ID: "endpoint-slow", Points: Points{SlowDisk: 4, SlowNetwork: 4}, Find: endpointSlow,
		Source: "etcdctl endpoint health",
		Says:   msg.Mark("A running member failed its health check, or was slow to pass it.")},
	{ID: "large-reads", Points: Points{ExpensiveReads: 8}, Repeats: 3, Measure: "took", Local: true,
		Messages: []string{tookTooLong}, When: isLargeRead, Source: "etcdserver/txn/util.go",
		Says: msg.Mark("Slow reads returned at least 500 keys or 1 MiB each.")},
	{ID: "large-scans", Points: Points{ExpensiveReads: 7}, Repeats: 3, Measure: "duration", Local: true,
		Messages: []string{"trace["}, When: isLargeScan, Source: "storage/mvcc/kvstore_txn.go, rangeKeys",
		Says: msg.Mark("Large reads spent their time fetching keys, not waiting for Raft.")},
	{ID: "blocked-reads", Points: Points{SlowDisk: 3, ExpensiveReads: 2, ProcessStalled: 2}, Repeats: 4, Local: true,
		Measure: "duration", Messages: []string{"trace["}, When: isBlockedRead, Source: "storage/mvcc/kvstore_txn.go, Read",
		Says: msg.Mark("Small reads were slow on the member itself, as when a commit holds the store's lock.")},
	{ID: "apply-lag", Points: Points{Overloaded: 5, SlowDisk: 4}, Find: applyLag, Source: "etcdserver/v3_server.go",
		Says: msg.Mark("A member has over 1,000 log entries that it has not applied yet.")},
	{ID: "too-many-requests", Points: Points{Overloaded: 8, SlowDisk: 3}, Source: "etcdserver/v3_server.go",
		Says:     msg.Mark("etcd rejected requests because it is 5,000 entries behind in applying them."),
		Messages: []string{"etcdserver: too many requests"}},
	{ID: "clock-drift", Points: Points{ClockDrift: 6}, Repeats: 3, Measure: "clock-drift",
		Source: "etcdserver/api/rafthttp/probing_status.go", Messages: []string{"prober found high clock drift"},
		Says: msg.Mark("Two members' clocks differ by more than a second.")},

	// Errors that clients see.
	{ID: "request-timeout", Points: Points{SlowDisk: 2, QuorumLost: 2, Partition: 1, SlowNetwork: 1}, Hint: true,
		Source: "api/v3rpc/rpctypes/error.go", Messages: []string{"etcdserver: request timed out"},
		Says: msg.Mark("A request reached etcd but was not committed in time.")},
	{ID: "client-timeout", Points: Points{QuorumLost: 2, MemberDown: 1, ProcessStalled: 1, Partition: 1, SlowDisk: 1},
		Hint: true, When: isEtcdClient, Source: "client/v3/retry_interceptor.go",
		Messages: []string{"context deadline exceeded", "[-]etcd failed", "etcd-readiness failed", "curl: (28)"},
		Says:     msg.Mark("A client gave up waiting for etcd.")},
	{ID: "client-refused", Points: Points{MemberDown: 4}, Hint: true, When: isEtcdClient,
		Messages: []string{"connection refused", "curl: (7)"}, Source: "client/v3/retry_interceptor.go",
		Says: msg.Mark("Nothing was listening at the address that a client used.")},
	{ID: "client-unroutable", Points: Points{MemberDown: 3, Partition: 2}, Hint: true, When: isEtcdClient,
		Messages: []string{"no route to host", "no such host", "i/o timeout"}, Source: "client/v3/retry_interceptor.go",
		Says: msg.Mark("A client could not reach a member's host.")},
	{ID: "too-large", Points: Points{RequestTooLarge: 7},
		Source:   "etcdserver/v3_server.go, processInternalRaftRequestOnce",
		Says:     msg.Mark("A request was over the size limit."),
		Messages: []string{"etcdserver: request is too large", "message larger than max", "Request entity too large"}},
	{ID: "compacted", Points: Points{Compacted: 5}, Hint: true, Source: "storage/mvcc/kvstore.go, ErrCompacted",
		Says:     msg.Mark("A client asked for a revision that has been compacted."),
		Messages: []string{"required revision has been compacted"}},
	{ID: "too-old", Points: Points{WatchCacheExpired: 5}, Hint: true, Source: "Kubernetes, storage/cacher/watch_cache.go",
		Says:     msg.Mark("A client asked for a version that the watch cache no longer has."),
		Messages: []string{"too old resource version"}},
	{ID: "lease-not-found", Points: Points{LeaseExpired: 5}, Hint: true, Source: "api/v3rpc/rpctypes/error.go",
		Says: msg.Mark("A client used a lease that no longer exists."), Messages: []string{"requested lease not found"}},

	// What the simulator does not cover.
	{ID: "certificate", Points: Points{TLS: decisive}, When: concernsEtcd, Source: "embed/config_logging.go",
		Says:     msg.Mark("A certificate was rejected."),
		Messages: []string{"x509: ", "authentication handshake failed", "tls: expired certificate"}},
	{ID: "handshake", Points: Points{TLS: 6}, Repeats: 5, When: concernsEtcd, Source: "embed/config_logging.go",
		Says: msg.Mark("TLS handshakes failed."),
		Messages: []string{"tls: ", "error reading server preface", "HTTP response to HTTPS client",
			"does not match any of DNSNames"}},
	{ID: "rejected-connection", Points: Points{TLS: 1}, Hint: true, Source: "embed/config_logging.go",
		Says:     msg.Mark("A connection ended during the TLS handshake. TCP health checks cause this too."),
		Messages: []string{"rejected connection"}},
	{ID: "auth", Points: Points{Auth: 7}, Repeats: 3, Source: "auth/store.go",
		Says: msg.Mark("etcd rejected a user's credentials or permissions."),
		Messages: []string{"etcdserver: permission denied", "auth: permission denied", "invalid auth token",
			"user name is empty", "invalid user ID or password", "revision of auth store is old"}},
	{ID: "version", Points: Points{Upgrade: decisive}, Source: "etcdserver/version/downgrade.go; etcdserver/bootstrap.go",
		Says: msg.Mark("A member's version is not compatible with the cluster or with its data."),
		Messages: []string{"invalid downgrade; server version is lower", "cluster cannot be downgraded",
			"incompatible with current running cluster", "version incompatib", "illegal v2store content",
			"detected disallowed custom content in v2store"}},
	{ID: "versions", Points: Points{Upgrade: 3}, Find: versionsDiffer, Source: "etcdctl endpoint status",
		Says: msg.Mark("Members run different minor versions.")},
}

// concernsEtcd leaves out network errors that are about something else, such as kubectl's about the API server.
func concernsEtcd(e *input.Entry) bool {
	const bareError = 120 // A line this short has no room for a program's own context.
	return e.Server || e.Client || containsAny(e.Message, "etcd", "2379") || len(e.Line.Text) < bareError &&
		!strings.Contains(e.Message, "6443")
}

func isEtcdClient(e *input.Entry) bool { return !e.Server && concernsEtcd(e) }

func tookSeconds(e *input.Entry) bool { return e.Duration("took") >= 2*second }

func lacksDetail(e *input.Entry) bool { return e.Field("took") == "" }
