package etcdlog

import "github.com/etcdscope/etcdscope/internal/msg"

// Level is how serious a line is.
type Level uint8

// The levels, in ascending order.
const (
	Info Level = iota
	Warn
	Error
	Panic
	Fatal
)

func (l Level) String() string { return [...]string{"info", "warn", "error", "panic", "fatal"}[l] }

// Kind is a place in etcd's code that logs.
type Kind uint8

// The kinds. Each has a row in the table below.
const (
	SlowApply Kind = iota
	Trace
	RequestStats
	SlowSync
	LateHeartbeat
	ReadIndexRetry
	ReadIndexTimeout
	ReadIndexOutOfDate
	RevokeFailed

	ProberUnhealthy
	ClockDrift
	StreamLost
	PeerInactive
	PeerActive
	PeerURLUnreachable
	VersionUnknown
	ClusterMismatch
	IgnoredByPeer
	RejectedRemoved

	ElectedLeader
	ChangedLeader
	LostLeader
	ElectionStarted
	BecameFollower
	BecamePreCandidate
	BecameCandidate
	BecameLeader
	VoteRequested
	SteppedDown
	ProposalDropped
	ReadDropped
	CommitOutOfRange

	QuotaExceeded
	ApplyFailed
	CompactionFinished
	Defragmenting
	Defragmented
	DefragFailed
	SnapshotSaved
	SnapshotSent
	SnapshotApplied
	HashMismatch

	HealthNoLeader
	HealthAlarm
	HealthRange
	HealthFailed
	HealthCheckFailed

	AuthEnabled
	AuthAlreadyEnabled
	AuthDisabled
	UserAdded
	UserDeleted
	PasswordChanged
	RoleGranted
	RoleRevoked
	RoleAdded
	RoleDeleted
	PermissionGranted
	PermissionRevoked
	RoleAlreadyGranted
	RootUserKept
	RootGrantKept
	RootRoleKept
	InvalidPassword
	LoginFailed
	LoginRepeated
	OldAuthRevision
	UnknownUser
	InvalidToken

	Starting
	StartingMember
	RestartingMember
	Published
	PublishFailed
	MemberAdded
	MemberRemoved
	StartFailed
	ServerError
	RemoveDataDir
	WriteFailed
	SignalReceived
	TransferStarting
	TransferFinished
	TransferFailed
	ServerClosed
	RejectedClient
	RejectedPeer

	kinds
)

// Level returns the level of the lines of a kind.
func (k Kind) Level() Level { return rows[k].level }

// Exits reports whether the line says why etcd is about to exit.
func (k Kind) Exits() bool { return k.Level() >= Panic || k == ServerError }

// Explanation says in plain words what a line of this kind means.
func (k Kind) Explanation() msg.Text { return msg.Marked(rows[k].explanation) }

// Explanations that several kinds share.
const (
	aboutAuthSwitch = "While authentication is on, every request needs a token or a client certificate."
	aboutAuthChange = "This member has applied a change to users or roles, which raises the auth revision."
	aboutAuthRace   = "Users or roles changed while a request was in progress, so it has to be checked again."
	aboutRoot       = "While authentication is on, the user root must exist and have the role root."
	aboutLogin      = "A client tried to log in with an unknown user name or a wrong password."

	aboutVersion = "The leader regularly asks every member for its version, and one did not respond. " +
		"It is down, not started yet, or unreachable."
	aboutMismatch = "Two members belong to different clusters, so they reject each other's messages. One was " +
		"started with another token or member list, or was restored by itself."
	aboutLeader = "This member now follows a new leader, or has become the leader. One such line per election " +
		"is normal. Frequent ones point to a slow disk or network."
	aboutRole = "This member has changed its role. A pre-candidate first checks that it could win, so that " +
		"it does not disturb a working leader."
	aboutDropped = "This member knows no leader, so it cannot pass the request on."
	aboutDefrag  = "Defragmentation rewrites the database file without its free pages. Until it finishes, this " +
		"member neither reads keys nor applies entries."
	aboutSnapshot = "A follower needed entries that the leader no longer keeps, so the leader sent it " +
		"the whole database instead."
	aboutHealth = "A health probe failed. The line gives the reason: no leader, an active alarm, or a " +
		"read that did not finish in time."
	aboutTLS = "A TLS handshake failed. If the error begins with \"remote error\", the other side has rejected " +
		"this member's certificate."
	aboutStart    = "The process has started. The fields show its identity and its flags."
	aboutMembers  = "This member has applied a membership change, which may change the size of the quorum."
	aboutShutdown = "The member was asked to stop. A leader transfers its leadership before it exits."
	aboutRemoved  = "A member that was removed from the cluster can never rejoin with its old data. Wipe " +
		"its data directory, add it again with member add, and start it."
)

// rows has etcd 3.6.16's level, caller and message for each kind.
var rows = [kinds]struct {
	level                        Level
	caller, message, explanation string
}{
	SlowApply: {Warn, "txn/util.go:93", "apply request took too long",
		msg.Mark("A request was slow. With the prefix read-only range it was a read, and the time includes waiting for " +
			"the leader, so the cause can be the network, a missing leader or a large result. Without a prefix, a write " +
			"waited for this member's disk.")},
	Trace: {Info, "traceutil/trace.go:172", "trace[%d] %s",
		msg.Mark("A request took more than 100 ms. The steps show where the time went.")},
	RequestStats: {Warn, "v3rpc/interceptor.go:202", "request stats",
		msg.Mark("A request took a long time, and may have failed. The line shows which request, but not why.")},
	SlowSync: {Warn, "wal/wal.go:845", "slow fdatasync",
		msg.Mark("One write to the write-ahead log took more than a second. This measures the disk directly. A healthy " +
			"disk needs less than 10 ms.")},
	LateHeartbeat: {Warn, "etcdserver/raft.go:387",
		"leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk",
		msg.Mark("More than two heartbeat intervals passed between the leader's heartbeats. A slow disk is the usual " +
			"cause, but etcd only guesses that: a paused or starved process logs the same line.")},
	ReadIndexRetry: {Warn, "etcdserver/v3_server.go:1016", "waiting for ReadIndex response took too long, retrying",
		msg.Mark("A linearizable read needs the leader's commit index, and none arrived for 500 ms. There is no leader, " +
			"or the network or a disk is slow.")},
	ReadIndexTimeout: {Warn, "etcdserver/v3_server.go:1030",
		"timed out waiting for read index response (local node might have slow network)",
		msg.Mark("This member gave up waiting for the leader, and its linearizable reads failed. It is isolated, or the " +
			"cluster has lost quorum.")},
	ReadIndexOutOfDate: {Warn, "etcdserver/v3_server.go:992",
		"ignored out-of-date read index response; local node read indexes queueing up and waiting to be in sync with leader",
		msg.Mark("The leader responded to a request that this member had already repeated. The leader is reachable, but " +
			"slowly.")},
	RevokeFailed: {Warn, "etcdserver/server.go:900", "failed to revoke lease",
		msg.Mark("A lease expired, but the leader could not commit its revocation. Its keys remain until a retry succeeds.")},

	AuthEnabled: {Info, "auth/store.go:297", "enabled authentication", msg.Mark(aboutAuthSwitch)},
	AuthAlreadyEnabled: {Info, "auth/store.go:270", "authentication is already enabled; ignored auth enable request",
		msg.Mark(aboutAuthSwitch)},
	AuthDisabled:    {Info, "auth/store.go:320", "disabled authentication", msg.Mark(aboutAuthSwitch)},
	UserAdded:       {Info, "auth/store.go:464", "added a user", msg.Mark(aboutAuthChange)},
	UserDeleted:     {Info, "auth/store.go:489", "deleted a user", msg.Mark(aboutAuthChange)},
	PasswordChanged: {Info, "auth/store.go:531", "changed a password of a user", msg.Mark(aboutAuthChange)},
	RoleGranted:     {Info, "auth/store.go:575", "granted a role to a user", msg.Mark(aboutAuthChange)},
	RoleRevoked:     {Info, "auth/store.go:646", "revoked a role from a user", msg.Mark(aboutAuthChange)},
	RoleAdded:       {Info, "auth/store.go:786", "created a role", msg.Mark(aboutAuthChange)},
	RoleDeleted:     {Info, "auth/store.go:760", "deleted a role", msg.Mark(aboutAuthChange)},
	PermissionGranted: {Info, "auth/store.go:849", "granted/updated a permission to a user",
		msg.Mark(aboutAuthChange)},
	PermissionRevoked: {Info, "auth/store.go:710", "revoked a permission on range", msg.Mark(aboutAuthChange)},
	RoleAlreadyGranted: {Warn, "auth/store.go:558", "ignored grant role request to a user",
		msg.Mark("The user already has this role, so nothing changed.")},
	RootUserKept:    {Error, "auth/store.go:470", "cannot delete 'root' user", msg.Mark(aboutRoot)},
	RootGrantKept:   {Error, "auth/store.go:608", "'root' user cannot revoke 'root' role", msg.Mark(aboutRoot)},
	RootRoleKept:    {Error, "auth/store.go:721", "cannot delete 'root' role", msg.Mark(aboutRoot)},
	InvalidPassword: {Info, "auth/store.go:390", "invalid password", msg.Mark(aboutLogin)},
	LoginFailed: {Warn, "etcdserver/v3_server.go:630", "invalid authentication was requested",
		msg.Mark(aboutLogin)},
	LoginRepeated: {Info, "etcdserver/v3_server.go:659", "revision when password checked became stale; retrying",
		msg.Mark(aboutAuthRace)},
	OldAuthRevision: {Warn, "auth/store.go:871", "request auth revision is less than current node auth revision",
		msg.Mark(aboutAuthRace)},
	UnknownUser: {Error, "auth/store.go:885", "cannot find a user for permission check",
		msg.Mark("No user has the common name of the client's certificate, so its request was denied.")},
	InvalidToken: {Warn, "auth/store.go:1079", "invalid auth token",
		msg.Mark("This member does not know the client's token. The token has expired, the member has restarted, or " +
			"the password has changed. The client must log in again.")},

	ProberUnhealthy: {Warn, "rafthttp/probing_status.go:68", "prober detected unhealthy status",
		msg.Mark("This member cannot connect to a peer. \"Connection refused\" means that the peer's machine is up, but " +
			"etcd is not running on it. A timeout points to the network.")},
	ClockDrift: {Warn, "rafthttp/probing_status.go:82", "prober found high clock drift",
		msg.Mark("The clocks of two members differ by more than a second. Raft does not depend on them, but check NTP.")},
	StreamLost: {Warn, "rafthttp/stream.go:420", "lost TCP streaming connection with remote peer",
		msg.Mark("A connection to a peer has closed, usually because the peer's process has ended.")},
	PeerInactive: {Warn, "rafthttp/peer_status.go:66", "peer became inactive (message send to peer failed)",
		msg.Mark("This member can no longer send to a peer. The cluster keeps working as long as a quorum is connected.")},
	PeerActive: {Info, "rafthttp/peer_status.go:53", "peer became active",
		msg.Mark("This member has connected to a peer.")},
	PeerURLUnreachable: {Warn, "etcdserver/cluster_util.go:261", "failed to reach the peer URL", msg.Mark(aboutVersion)},
	VersionUnknown:     {Warn, "etcdserver/cluster_util.go:162", "failed to get version", msg.Mark(aboutVersion)},
	ClusterMismatch:    {Warn, "rafthttp/http.go:511", "request cluster ID mismatch", msg.Mark(aboutMismatch)},
	IgnoredByPeer: {Warn, "rafthttp/stream.go:652", "request sent was ignored by remote peer due to cluster ID mismatch",
		msg.Mark(aboutMismatch)},
	RejectedRemoved: {Warn, "rafthttp/http.go:405", "rejected stream from remote peer because it was removed",
		msg.Mark(aboutRemoved)},

	ElectedLeader: {Info, "v3@v3.6.0/node.go:370", "raft.node: %x elected leader %x at term %d", msg.Mark(aboutLeader)},
	ChangedLeader: {Info, "v3@v3.6.0/node.go:372", "raft.node: %x changed leader from %x to %x at term %d",
		msg.Mark(aboutLeader)},
	LostLeader: {Info, "v3@v3.6.0/node.go:376", "raft.node: %x lost leader %x at term %d",
		msg.Mark("This member no longer knows a leader. It cannot serve writes or linearizable reads until it finds one.")},
	ElectionStarted: {Info, "v3@v3.6.0/raft.go:988", "%x is starting a new election at term %d",
		msg.Mark("This member's election timeout expired without a heartbeat. If the line repeats, the member cannot " +
			"reach a quorum.")},
	BecameFollower:     {Info, "v3@v3.6.0/raft.go:897", "%x became follower at term %d", msg.Mark(aboutRole)},
	BecamePreCandidate: {Info, "v3@v3.6.0/raft.go:930", "%x became pre-candidate at term %d", msg.Mark(aboutRole)},
	BecameCandidate:    {Info, "v3@v3.6.0/raft.go:912", "%x became candidate at term %d", msg.Mark(aboutRole)},
	BecameLeader:       {Info, "v3@v3.6.0/raft.go:970", "%x became leader at term %d", msg.Mark(aboutRole)},
	VoteRequested: {Info, "v3@v3.6.0/raft.go:1064", "%x [logterm: %d, index: %d] sent %s request to %x at term %d",
		msg.Mark("This member asks a peer for its vote. The peer refuses if its own log is more up to date.")},
	SteppedDown: {Warn, "v3@v3.6.0/raft.go:1275", "%x stepped down to follower since quorum is not active",
		msg.Mark("The leader heard from fewer than a quorum for a whole election timeout, so it gave up. The other " +
			"members are down, or it is isolated from them.")},
	ProposalDropped: {Info, "v3@v3.6.0/raft.go:1717", "%x no leader at term %d; dropping proposal",
		msg.Mark(aboutDropped)},
	ReadDropped: {Info, "v3@v3.6.0/raft.go:1761", "%x no leader at term %d; dropping index reading msg",
		msg.Mark(aboutDropped)},
	CommitOutOfRange: {Panic, "v3@v3.6.0/log.go:324", "%s",
		msg.Mark("The leader remembers entries that this member has lost, because its data directory was emptied. " +
			"Remove the member, add it again, and start it with an empty directory.")},

	QuotaExceeded: {Warn, "etcdserver/server.go:2023", "message exceeded backend quota; raising alarm",
		msg.Mark("The database file has reached its quota. The cluster rejects writes until you compact, defragment and " +
			"disarm the NOSPACE alarm.")},
	ApplyFailed: {Warn, "txn/util.go:46", "failed to apply request",
		msg.Mark("A committed request was rejected. The error field says why.")},
	CompactionFinished: {Info, "mvcc/kvstore_compaction.go:70", "finished scheduled compaction",
		msg.Mark("Old revisions have been deleted. The size in use drops, but the file shrinks only when you defragment.")},
	Defragmenting: {Info, "backend/backend.go:522", "defragmenting", msg.Mark(aboutDefrag)},
	Defragmented:  {Info, "backend/backend.go:592", "finished defragmenting directory", msg.Mark(aboutDefrag)},
	DefragFailed: {Warn, "v3rpc/maintenance.go:122", "failed to defragment",
		msg.Mark("Defragmentation needs free disk space for a second copy of the database.")},
	SnapshotSaved: {Info, "etcdserver/server.go:2260", "saved snapshot to disk",
		msg.Mark("This member no longer needs its older log entries to restart. This is routine, and it is not a backup.")},
	SnapshotSent:    {Info, "rafthttp/snapshot_sender.go:82", "sending database snapshot", msg.Mark(aboutSnapshot)},
	SnapshotApplied: {Info, "etcdserver/server.go:1021", "applied snapshot", msg.Mark(aboutSnapshot)},
	HashMismatch: {Error, "etcdserver/corrupt.go:378", "Detected compaction hash mismatch",
		msg.Mark("Members have different data at the same revision. The leader raises the CORRUPT alarm, and the damaged " +
			"member must be replaced.")},

	RejectedClient: {Warn, "embed/config_logging.go:194", "rejected connection on client endpoint", msg.Mark(aboutTLS)},
	RejectedPeer:   {Warn, "embed/config_logging.go:194", "rejected connection on peer endpoint", msg.Mark(aboutTLS)},

	HealthNoLeader:    {Warn, "etcdhttp/health.go:214", "serving /health false; no leader", msg.Mark(aboutHealth)},
	HealthAlarm:       {Warn, "etcdhttp/health.go:202", "serving /health false due to an alarm", msg.Mark(aboutHealth)},
	HealthRange:       {Warn, "etcdhttp/health.go:229", "serving /health false; Range fails", msg.Mark(aboutHealth)},
	HealthFailed:      {Warn, "etcdhttp/health.go:101", "/health error", msg.Mark(aboutHealth)},
	HealthCheckFailed: {Error, "etcdhttp/health.go:345", "Health check error", msg.Mark(aboutHealth)},

	Starting:         {Info, "embed/etcd.go:323", "starting an etcd server", msg.Mark(aboutStart)},
	StartingMember:   {Info, "etcdserver/bootstrap.go:499", "starting local member", msg.Mark(aboutStart)},
	RestartingMember: {Info, "etcdserver/bootstrap.go:599", "restarting local member", msg.Mark(aboutStart)},
	Published: {Info, "etcdserver/server.go:1834", "published local member to cluster through raft",
		msg.Mark("This member has announced its name and client URLs through Raft, and now serves clients.")},
	PublishFailed: {Warn, "etcdserver/server.go:1844", "failed to publish local member to cluster through raft",
		msg.Mark("This member has started but cannot reach a quorum, so it does not serve clients yet. It keeps trying.")},
	MemberAdded:   {Info, "membership/cluster.go:424", "added member", msg.Mark(aboutMembers)},
	MemberRemoved: {Info, "membership/cluster.go:460", "removed member", msg.Mark(aboutMembers)},
	StartFailed: {Fatal, "etcdmain/etcd.go:183", "discovery failed",
		msg.Mark("The process could not start. Despite the message, this is rarely about discovery: read the error field.")},
	ServerError: {Warn, "etcdserver/server.go:860", "server error", msg.Mark(aboutRemoved)},
	RemoveDataDir: {Warn, "etcdserver/server.go:861", "data-dir used by this member must be removed",
		msg.Mark(aboutRemoved)},
	SignalReceived:   {Info, "osutil/interrupt_unix.go:65", "received signal; shutting down", msg.Mark(aboutShutdown)},
	TransferStarting: {Info, "etcdserver/server.go:1257", "leadership transfer starting", msg.Mark(aboutShutdown)},
	TransferFinished: {Info, "etcdserver/server.go:1274", "leadership transfer finished", msg.Mark(aboutShutdown)},
	ServerClosed:     {Info, "embed/etcd.go:428", "closed etcd server", msg.Mark(aboutShutdown)},
	TransferFailed: {Warn, "etcdserver/server.go:1336", "leadership transfer failed",
		msg.Mark("The leader is shutting down, and no other member has taken over. The others have to hold an election.")},
	WriteFailed: {Fatal, "etcdserver/raft.go:255", "%s",
		msg.Mark("The disk is full. etcd exits rather than acknowledge data that it could not write.")},
}
