package messages

import "github.com/etcdscope/etcdscope/internal/msg"

// Meanings is all meanings, in the order of their groups in messages.txt.
var Meanings = []Meaning{
	// Remarks on the configuration.
	{ID: "deprecated", Harmless: true,
		Says: msg.Mark("A flag or feature that you use is deprecated, or no longer has any effect. Replace it before " +
			"your next upgrade.")},
	{ID: "single-port", Harmless: true,
		Says: msg.Mark("etcd serves gRPC and HTTP on the same port, which is the default. Under heavy load with TLS " +
			"this can delay watches, and `--listen-client-http-urls` separates them.")},
	{ID: "not-recommended", Harmless: true,
		Says: msg.Mark("A setting is missing or has a value that etcd does not recommend. The member still runs.")},
	{ID: "setting-ignored", Harmless: true,
		Says: msg.Mark("etcd ignored or adjusted a setting or parameter that is invalid or does not apply here. This " +
			"matters only if you rely on it.")},
	{ID: "tls-ignored", Harmless: true,
		Says: msg.Mark("A listen URL does not use TLS, so the certificate flags do not apply to it. Its traffic is " +
			"not encrypted, and certificates are not checked.")},
	{ID: "simple-token", Harmless: true,
		Says: msg.Mark("etcd uses its default kind of authentication token, which is not signed. It logs this at " +
			"startup even when authentication is off.")},
	{ID: "self-signed", Harmless: true,
		Says: msg.Mark("etcd generated a self-signed certificate because `--auto-tls` or `--peer-auto-tls` is set.")},
	{ID: "directory-mode", Harmless: true,
		Says: msg.Mark("A directory that etcd uses does not have the recommended mode `0700`, so other users may be " +
			"able to read it. The member still runs.")},

	// Startup and shutdown.
	{ID: "stopping", Harmless: true,
		Says: msg.Mark("A server or background task ended because the member is stopping. If you did not stop it, " +
			"look for the reason in this line's error and the lines before it.")},
	{ID: "start-failed",
		Says: msg.Mark("The member could not start, and the error says why. etcd calls most startup errors `discovery " +
			"failed`, even if you do not use discovery.")},
	{ID: "invalid-flags", Suggests: []string{"bad-flags"},
		Says: msg.Mark("A flag, environment variable or config file entry is invalid or conflicts with another, so " +
			"the member does not start.")},
	{ID: "initial-cluster", Suggests: []string{"bad-flags"},
		Says: msg.Mark("The member did not start because `--initial-cluster` does not match its own name and peer " +
			"URLs.")},
	{ID: "token-options", Suggests: []string{"bad-flags"},
		Says: msg.Mark("The value of `--auth-token` is invalid, or a key file that it names cannot be loaded. The " +
			"member does not start.")},
	{ID: "listener-failed",
		Says: msg.Mark("etcd could not set up one of its client or peer ports, or could not keep serving on it. The " +
			"error says why.")},
	{ID: "architecture",
		Says: msg.Mark("This version of etcd does not support the host's CPU architecture. It runs there only if " +
			"`ETCD_UNSUPPORTED_ARCH` is set.")},
	{ID: "discovery-token",
		Says: msg.Mark("The discovery service already has a member with this ID or name, so the member does not " +
			"start. A discovery token can bootstrap only one cluster, once.")},
	{ID: "discovery-service",
		Says: msg.Mark("The member could not find or join its cluster through discovery. This affects only its first " +
			"start.")},
	{ID: "name-not-resolved", Suggests: []string{"dns"},
		Says: msg.Mark("A DNS lookup for a peer URL or an SRV record failed. The member cannot start if it needs that " +
			"name and the lookup keeps failing.")},
	{ID: "cluster-info",
		Says: msg.Mark("A starting member could not get the member list from one of its peers. That is normal while a " +
			"new cluster forms, but a member that joins an existing one needs an answer.")},
	{ID: "publish-failed",
		Says: msg.Mark("A starting member could not commit its name and client URLs through Raft, usually because it " +
			"cannot reach a quorum. It keeps trying, and is not ready until it succeeds.")},
	{ID: "file-descriptors", Suggests: []string{"file-limit"},
		Says: msg.Mark("etcd's limit on open files is too low or nearly used up. At the limit, it can neither accept " +
			"connections nor open files.")},
	{ID: "monitoring-failed",
		Says: msg.Mark("etcd could not set up a metric or a peer probe, or could not tell systemd that it is ready. " +
			"It keeps running, but whatever monitors it may be misled.")},

	// Connections between members.
	{ID: "stream-changed", Harmless: true,
		Says: msg.Mark("A Raft stream to another member was opened, replaced or closed. This is normal whenever a " +
			"member starts, stops or reconnects.")},
	{ID: "close-failed", Harmless: true,
		Says: msg.Mark("etcd got an error while closing a connection or snapshot that it had finished with. This does " +
			"no harm on its own.")},
	{ID: "stream-lost",
		Says: msg.Mark("A connection to another member broke. This is expected when that member restarts, and " +
			"otherwise points to the network or a stalled process.")},
	{ID: "peer-inactive",
		Says: msg.Mark("This member could not exchange Raft messages with another member, and keeps trying. The error " +
			"shows whether the connection was refused, timed out or failed for another reason.")},
	{ID: "peer-probe",
		Says: msg.Mark("The regular health probe of another member failed. The warning repeats until that member can " +
			"be reached again.")},
	{ID: "peer-version-unknown",
		Says: msg.Mark("This member could not get another member's version or downgrade status. Usually that member " +
			"is down or unreachable, and the versions are fine.")},
	{ID: "clock-drift", Suggests: []string{"clock-drift"},
		Says: msg.Mark("Another member's clock seems to differ from this one's by more than a second. Raft is not " +
			"affected, and a slow link can distort the measurement.")},
	{ID: "send-buffer-full",
		Says: msg.Mark("Raft messages to another member were dropped because it is down or does not take them fast " +
			"enough. Raft recovers from lost messages, but that member may fall behind.")},
	{ID: "receive-buffer-full",
		Says: msg.Mark("This member dropped incoming Raft messages because it could not process them fast enough. " +
			"Requests can be delayed or time out as a result.")},
	{ID: "peer-message-failed",
		Says: msg.Mark("A request on the peer port could not be read or processed, often because the connection " +
			"broke. This matters only if it keeps happening.")},
	{ID: "snapshot-not-sent",
		Says: msg.Mark("The leader could not send its database to a member that needs a snapshot to catch up. It " +
			"tries again, and that member stays behind until a transfer succeeds.")},
	{ID: "snapshot-not-received",
		Says: msg.Mark("This member could not receive or store the leader's snapshot, so it has not caught up. The " +
			"error shows whether the network or the disk failed.")},
	{ID: "snapshot-slow",
		Says: msg.Mark("Sending the database to a member or a backup client is taking a long time. Until it ends, " +
			"free pages cannot be reused, so the file may grow.")},
	{ID: "unknown-peer", Harmless: true,
		Says: msg.Mark("A member that this one does not know yet tried to connect. This is normal for a moment after " +
			"a member is added, or while this one catches up.")},
	{ID: "wrong-member-id",
		Says: msg.Mark("This member received Raft traffic that was meant for another member ID. Its peer URL probably " +
			"belonged to a different member before, or is listed for one.")},
	{ID: "cluster-id", Suggests: []string{"cluster-id-mismatch"},
		Says: msg.Mark("Two members rejected each other's requests because they have different cluster IDs.")},

	// Membership and versions.
	{ID: "removed-peer", Suggests: []string{"member-removed"},
		Says: msg.Mark("A member that was removed from the cluster is still trying to connect. This is normal for a " +
			"moment after the removal.")},
	{ID: "removed-self", Suggests: []string{"member-removed"},
		Says: msg.Mark("This member learned that it has been removed from the cluster, and stopped. It cannot rejoin " +
			"with its current data directory.")},
	{ID: "membership-unsafe", Suggests: []string{"member-down", "member-not-started"},
		Says: msg.Mark("etcd refused a membership change that could cost the cluster its quorum, because some members " +
			"have not started, are down or have only just connected.")},
	{ID: "learner-not-ready", Suggests: []string{"learner-stuck"},
		Says: msg.Mark("A learner cannot be promoted yet because it has not caught up with the leader. This is normal " +
			"for a short time after it joins.")},
	{ID: "membership-failed",
		Says: msg.Mark("A request to add, remove, update or promote a member failed, and the error says why. A " +
			"restarting member can also log this when it replays an old change.")},
	{ID: "membership-settled", Harmless: true,
		Says: msg.Mark("etcd skipped a change to a member that is already removed, or corrected an outdated record in " +
			"its own copy of the member list.")},
	{ID: "membership-inconsistent",
		Says: msg.Mark("This member's stored member list is inconsistent, or could not be read or updated. Compare it " +
			"with the other members' lists, especially after a removal, restore or upgrade.")},
	{ID: "version-incompatible", Suggests: []string{"upgrade"},
		Says: msg.Mark("A member's version of etcd is not compatible with the cluster's version or with its data " +
			"directory.")},
	{ID: "mixed-versions", Harmless: true,
		Says: msg.Mark("Members run different versions of etcd. This is normal during a rolling upgrade or downgrade.")},
	{ID: "storage-version", Harmless: true,
		Says: msg.Mark("etcd could not read or update the storage version in its database yet. This is common on a " +
			"new member or during an upgrade, and matters only if it does not stop.")},
	{ID: "version-not-changed",
		Says: msg.Mark("etcd could not change the cluster's version, or could not start or end a downgrade. The " +
			"line's fields say why.")},
	{ID: "v2-data", Suggests: []string{"v2-api"},
		Says: msg.Mark("The member has data that was written through the v2 API, which etcd 3.6 no longer supports. " +
			"Remove that data with etcd 3.5 before you upgrade.")},

	// Latency and leadership.
	{ID: "slow-request",
		Says: msg.Mark("A request took longer than the warning threshold, which is 100 ms by default. A few are " +
			"normal, but many point to a slow disk or network, too little CPU, or large reads.")},
	{ID: "request-stats",
		Says: msg.Mark("A request took longer than the warning threshold, which is 300 ms by default. The line shows " +
			"the client's address and the size of the request and response.")},
	{ID: "slow-fsync", Suggests: []string{"slow-disk"},
		Says: msg.Mark("Syncing the write-ahead log (WAL) to disk took over a second. A stall that long delays writes " +
			"and can cause an election.")},
	{ID: "late-heartbeat",
		Says: msg.Mark("The leader sent a heartbeat late, usually because of a slow disk or too little CPU. If the " +
			"delay reaches the election timeout, followers start an election.")},
	{ID: "tick-missed",
		Says: msg.Mark("Raft's main loop was blocked for so long that it missed timer ticks. Its heartbeats and " +
			"election timeouts are late.")},
	{ID: "read-index-slow",
		Says: msg.Mark("Linearizable reads were delayed while the leader confirmed its commit index. This is brief " +
			"during an election, and otherwise points to a slow member or network.")},
	{ID: "read-index-failed",
		Says: msg.Mark("Linearizable reads failed because no leader confirmed its commit index in time. The member " +
			"may have no leader, or the leader may be slow or without a quorum.")},
	{ID: "stepped-down",
		Says: msg.Mark("The leader stepped down because it did not hear from a quorum within the election timeout.")},
	{ID: "cannot-campaign", Harmless: true,
		Says: msg.Mark("A member may not start an election yet, because it is not a voter or still has a snapshot or " +
			"a membership change to apply.")},
	{ID: "proposal-dropped",
		Says: msg.Mark("The leader dropped a write because too much of its log is still uncommitted.")},
	{ID: "transfer-failed",
		Says: msg.Mark("The leader could not hand over leadership before it shut down. The other members have to wait " +
			"for an election timeout instead.")},
	{ID: "no-longer-leader", Harmless: true,
		Says: msg.Mark("A member skipped work on leases because it could not confirm that it is still the leader. " +
			"Whichever member leads now takes care of them.")},
	{ID: "lease-failed",
		Says: msg.Mark("A member could not revoke or renew a lease, or could not confirm its leadership in order to " +
			"do so. This usually follows from a slow cluster or a lost leader.")},

	// Alarms, health checks and corruption checks.
	{ID: "over-quota", Suggests: []string{"no-space"},
		Says: msg.Mark("A write would take the database over its quota. etcd raises the NOSPACE alarm, and rejects " +
			"writes that need space until you disarm it.")},
	{ID: "alarm-active",
		Says: msg.Mark("The cluster has an alarm, which blocks writes and fails health checks until you disarm it. " +
			"NOSPACE means that the quota is full, and CORRUPT that members have different data.")},
	{ID: "alarm-disarmed", Harmless: true,
		Says: msg.Mark("An alarm was disarmed. It comes back if its cause has not been fixed.")},
	{ID: "health-no-leader",
		Says: msg.Mark("A health check failed because this member has no leader. This is brief during an election, " +
			"and lasts if the member cannot reach a quorum.")},
	{ID: "health-failed",
		Says: msg.Mark("A health check failed, and the line says which part. If it is a liveness probe and keeps " +
			"failing, Kubernetes restarts the member.")},
	{ID: "not-serving", Harmless: true,
		Says: msg.Mark("The member told gRPC health checks that it is not serving, so that clients use other members " +
			"while it is being defragmented.")},
	{ID: "hash-mismatch", Suggests: []string{"data-corrupt"},
		Says: msg.Mark("A corruption check found hashes or revisions that do not agree, so at least one member has " +
			"wrong data.")},
	{ID: "hash-skipped", Harmless: true,
		Says: msg.Mark("A corruption check skipped a member that did not answer or was at a different revision. This " +
			"is not a sign of corruption.")},
	{ID: "hash-failed",
		Says: msg.Mark("A corruption check could not get a member's hash, often because that member is down or still " +
			"starting. This is not a sign of corruption.")},

	// Clients, TLS and authentication.
	{ID: "request-failed", Harmless: true,
		Says: msg.Mark("A request returned an error to its client, such as an unknown lease or a compacted revision. " +
			"Whether that matters depends on the error.")},
	{ID: "client-stream", Harmless: true,
		Says: msg.Mark("A client's watch or lease keepalive stream ended with an error, usually because the client " +
			"disconnected.")},
	{ID: "http-failed",
		Says: msg.Mark("A request to one of etcd's HTTP APIs failed, or the v2 proxy could not update its member " +
			"list. The error says why.")},
	{ID: "host-rejected",
		Says: msg.Mark("etcd rejected an HTTP request because its `Host` header is not in `--host-whitelist`.")},
	{ID: "handshake-failed",
		Says: msg.Mark("An incoming connection failed its TLS handshake or certificate check. `EOF` usually comes " +
			"from a TCP health check, while other errors name a certificate or protocol problem.")},
	{ID: "certificate-unusable", Suggests: []string{"tls"},
		Says: msg.Mark("etcd could not load or generate its own certificate and key, so TLS connections that need " +
			"them fail.")},
	{ID: "token-rejected", Suggests: []string{"auth"},
		Says: msg.Mark("A client's token is invalid, has expired or predates a change to users or roles. Most clients " +
			"log in again by themselves.")},
	{ID: "access-denied", Suggests: []string{"auth"},
		Says: msg.Mark("etcd did not accept a request's credentials, or the user does not exist or lacks the " +
			"permission.")},
	{ID: "auth-change-refused", Harmless: true,
		Says: msg.Mark("etcd refused or ignored a change to users or roles, because it would remove root's access or " +
			"would have no effect.")},
	{ID: "auth-error",
		Says: msg.Mark("etcd hit an error of its own while handling tokens, passwords or permissions. Requests that " +
			"depend on them can fail.")},

	// The data directory.
	{ID: "file-skipped", Harmless: true,
		Says: msg.Mark("etcd came across a file that is left over, unexpected, still in use or just replaced, and " +
			"carried on without it.")},
	{ID: "data-dir-unusable",
		Says: msg.Mark("The member cannot start because it could not set up or open its data directory or write-ahead " +
			"log (WAL). Check the error, the directory's owner and the free space.")},
	{ID: "cleanup-failed",
		Says: msg.Mark("etcd could not close, release or delete files that it no longer needs. Some of these errors " +
			"stop the member, so check the disk and the directory's permissions.")},
	{ID: "wal-write-failed",
		Says: msg.Mark("The member could not write its write-ahead log (WAL) or a snapshot to disk, and cannot go on " +
			"without that. The usual reasons are a full, read-only or failing disk.")},
	{ID: "wal-damaged", Suggests: []string{"data-lost"},
		Says: msg.Mark("The member's write-ahead log (WAL) is damaged or incomplete, and etcd could not repair it. " +
			"The member cannot start.")},
	{ID: "wal-repair-failed",
		Says: msg.Mark("etcd tried to cut a partly written record off the end of its write-ahead log (WAL), and " +
			"failed. The error shows whether the file or the disk is at fault.")},
	{ID: "log-lost", Suggests: []string{"data-lost"},
		Says: msg.Mark("This member's Raft log does not match what it had stored or acknowledged before. Its data " +
			"directory was probably emptied, rolled back or damaged.")},
	{ID: "snapshot-unreadable",
		Says: msg.Mark("etcd could not load a Raft snapshot because it is unreadable or damaged. This matters if the " +
			"member then exits.")},
	{ID: "database-behind", Suggests: []string{"data-lost"},
		Says: msg.Mark("The member's database is missing or older than its latest Raft snapshot, and etcd could not " +
			"restore it from a `.snap.db` file. The member cannot run with this data directory.")},
	{ID: "applied-index",
		Says: msg.Mark("The database's record of the last applied entry is missing, or does not agree with the Raft " +
			"log. Compare this member's data with the others'.")},
	{ID: "entry-unreadable",
		Says: msg.Mark("etcd could not decode a log entry or stored record, or does not know its type. It is damaged " +
			"or comes from an incompatible version, and the member exits.")},

	// The database.
	{ID: "database-locked",
		Says: msg.Mark("etcd is waiting for its database file or could not lock it. Either another process is using " +
			"the same data directory, or a large file is slow to load.")},
	{ID: "database-not-opened",
		Says: msg.Mark("etcd could not open its database file or map it into memory. The error shows whether the " +
			"cause is permissions, memory or the file itself.")},
	{ID: "database-write-failed",
		Says: msg.Mark("A transaction on the database file failed, which usually makes the member exit. Check the " +
			"error for a full, read-only or failing disk.")},
	{ID: "database-damaged", Suggests: []string{"data-lost"},
		Says: msg.Mark("bbolt, etcd's storage engine, found invalid pages in the database file. The file is damaged, " +
			"often by a power failure or faulty storage.")},
	{ID: "record-unreadable",
		Says: msg.Mark("A record in the database is missing, out of order or cannot be decoded. The file may be " +
			"damaged, so compare this member's data with the others'.")},
	{ID: "lease-missing",
		Says: msg.Mark("A key refers to a lease that this member does not have. The key may not be deleted when it " +
			"should be.")},
	{ID: "defragment-failed",
		Says: msg.Mark("Defragmentation failed, for example because there was no disk space for a second copy of the " +
			"database. Check that the member is still running.")},
	{ID: "compaction-failed",
		Says: msg.Mark("A compaction did not finish, which can happen during a shutdown or an election. If " +
			"compactions keep failing, the database grows toward its quota.")},

	// Checks that should never fail.
	{ID: "bbolt-check",
		Says: msg.Mark("An internal check in bbolt, etcd's storage engine, failed. The cause is a damaged database " +
			"file, faulty hardware or a bug.")},
	{ID: "raft-check",
		Says: msg.Mark("An internal check in Raft failed. The cause is a bug, or a member whose log is damaged or " +
			"does not belong with the others'.")},
	{ID: "internal-check",
		Says: msg.Mark("An internal check in etcd failed, which points to a bug or to damaged data. Keep the log and " +
			"any stack trace, and search etcd's issues for the message.")},
}
