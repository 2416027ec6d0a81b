package rule

import "github.com/etcdscope/etcdscope/internal/msg"

// The rules. Those before the first blank line can be switched off by a run's configuration (Switchable). Their numbers
// stand in the hashes of runs and last for ever: a new rule takes the next free one, wherever it stands here, and the
// number of one that goes stays empty.
const (
	None                ID = 0
	PreVote             ID = 1
	CheckQuorum         ID = 2
	ElectionRestriction ID = 3
	CurrentTermCommit   ID = 4
	LogMatchingCheck    ID = 5
	PersistBeforeReply  ID = 6
	TermStepDown        ID = 7
	ReadIndexQuorum     ID = 8
	JointConsensus      ID = 9
	WatchBookmarkable   ID = 62

	ElectionSafety     ID = 10
	LeaderAppendOnly   ID = 11
	LogMatching        ID = 12
	LeaderCompleteness ID = 13
	StateMachineSafety ID = 14
	Linearizable       ID = 15

	OneVotePerTerm           ID = 16
	LeaderLease              ID = 17
	ElectionTimeout          ID = 18
	RandomizedTimeout        ID = 19
	HeartbeatsKeepLeadership ID = 20
	LeaderAppendsNoop        ID = 21
	QuorumCommits            ID = 22
	FollowerTruncates        ID = 23
	ConflictHint             ID = 24
	FollowerForwards         ID = 25
	NoLeaderNoProposal       ID = 26
	LeaderSendsWhileItSyncs  ID = 27
	SyncBeforeAck            ID = 28
	ApplyInOrder             ID = 29
	ReadWaitsForApply        ID = 30
	ServesAfterPublish       ID = 31
	RestartFromDisk          ID = 32
	UnsyncedLost             ID = 33
	LinkCut                  ID = 34
	MessageFault             ID = 35
	RequestTimeout           ID = 36
	ClientTimeout            ID = 37
	RevisionPerWrite         ID = 38
	TombstoneEndsGeneration  ID = 39
	MembershipOneAtATime     ID = 40
	SnapshotForLaggard       ID = 41
	LearnersDoNotVote        ID = 42
	LeadershipTransfer       ID = 43
	FlowControl              ID = 44
	PausedProcess            ID = 45
	LeaseMinimumTTL          ID = 46
	LeaseExpiresAtLeader     ID = 47
	LeaseRevokeRetried       ID = 48
	RenewalWaitsForRevoke    ID = 49
	LeaseExtendedByNewLeader ID = 50
	LeaseCheckpoints         ID = 51
	ReadsAreRepeated         ID = 52
	CompactionKeepsNewest    ID = 53
	CompactionKeepsPeriod    ID = 54
	CompactionKeepsRevisions ID = 55
	CompactionAtFixedTimes   ID = 56
	CompactionByAPIServer    ID = 57

	WatchOrdered        ID = 58
	WatchAtomic         ID = 59
	WatchReliable       ID = 60
	WatchResumable      ID = 61
	WatchSlowReceiver   ID = 63
	WatchCompaction     ID = 64
	WatchRequiresLeader ID = 65

	WatchFilter      ID = 66
	WatchUnique      ID = 67
	WatchPrevKV      ID = 68
	WatchIsCreate    ID = 69
	OneHistory       ID = 70
	AnswerAtRevision ID = 71
	LeaseKept        ID = 72
	QuotaAlarm       ID = 73
	DefragBlocks     ID = 74
	LeaseTakesKeys   ID = 75

	// Of Kubernetes.
	OneEtcdWatch        ID = 76
	WatchCacheWindow    ID = 77
	WatchCacheBudget    ID = 78
	ConsistentCacheRead ID = 79
	WatchList           ID = 80
	ViewIsHistory       ID = 81
	ListSeesWrites      ID = 82
	UpdateOfNewest      ID = 83
	ViewHasEachChange   ID = 84
	BookmarkIsReached   ID = 85

	ClientCancels         ID = 86
	RequestRequiresLeader ID = 87
)

var texts = [...]Text{
	None: {},
	PreVote: {"pre-vote",
		msg.Mark("A member checks that it could win before it raises its term, so an isolated member cannot disrupt a " +
			"healthy leader when it returns."),
		"Raft thesis §9.6; etcd --pre-vote"},
	CheckQuorum: {"check-quorum",
		msg.Mark("A leader that has not heard from a quorum for one election timeout steps down."),
		"Raft thesis §6.2; go.etcd.io/raft Config.CheckQuorum"},
	ElectionRestriction: {"election-restriction", msg.Mark("A member does not vote for a candidate whose log is less up " +
		"to date than its own: last term first, then last index."),
		"Raft §5.4.1"},
	CurrentTermCommit: {"current-term-commit",
		msg.Mark("A leader counts replicas only for entries of its own term; older entries are committed along with them."),
		"Raft §5.4.2"},
	LogMatchingCheck: {"log-matching-check",
		msg.Mark("A follower accepts an append only if its log has the entry that precedes it, with the same term."),
		"Raft §5.3"},
	PersistBeforeReply: {"persist-before-reply",
		msg.Mark("A member writes its term, vote and entries to disk before it responds."), "Raft §5.6, Figure 2"},
	TermStepDown: {"term-step-down", msg.Mark("A member that sees a higher term adopts it and becomes a follower."),
		"Raft §5.1"},
	ReadIndexQuorum: {"read-index-quorum",
		msg.Mark("Before it serves a linearizable read, a leader confirms with a quorum that it is still the leader."),
		"Raft §8; thesis §6.4"},
	JointConsensus: {"joint-consensus",
		msg.Mark("Changing several members at once goes through a phase that needs a quorum of both the old and the new " +
			"membership."), "Raft §6"},

	ElectionSafety: {"election-safety", msg.Mark("At most one leader can be elected in a term."), "Raft Figure 3, §5.2"},
	LeaderAppendOnly: {"leader-append-only",
		msg.Mark("A leader never overwrites or deletes entries in its log; it only appends new ones."),
		"Raft Figure 3, §5.3"},
	LogMatching: {"log-matching",
		msg.Mark("If two logs have an entry with the same index and term, they are identical up to that entry."),
		"Raft Figure 3, §5.3"},
	LeaderCompleteness: {"leader-completeness",
		msg.Mark("An entry committed in a term is in the log of every leader of a later term."), "Raft Figure 3, §5.4"},
	StateMachineSafety: {"state-machine-safety",
		msg.Mark("If a member has applied an entry at an index, no other member ever applies a different one there."),
		"Raft Figure 3, §5.4.3"},
	Linearizable: {"linearizable",
		msg.Mark("Every operation appears to take effect at a single instant between its request and its response."),
		"etcd API guarantees: strict serializability"},

	OneVotePerTerm: {"one-vote-per-term",
		msg.Mark("A member votes for at most one candidate per term, first come, first served."), "Raft §5.2"},
	LeaderLease: {"leader-lease",
		msg.Mark("A member that has heard from its leader within an election timeout ignores vote requests."),
		"Raft thesis §4.2.3; etcd raft.go Step"},
	ElectionTimeout: {"election-timeout",
		msg.Mark("A follower starts an election if its election timeout expires without a message from a leader."),
		"Raft §5.2"},
	RandomizedTimeout: {"randomized-timeout",
		msg.Mark("Election timeouts are randomized, so split votes are rare and resolve quickly."), "Raft §5.2"},
	HeartbeatsKeepLeadership: {"heartbeats",
		msg.Mark("A leader sends regular heartbeats to keep the followers from starting an election."),
		"Raft §5.2"},
	LeaderAppendsNoop: {"empty-entry",
		msg.Mark("A new leader appends an empty entry. Committing it also commits every earlier entry."), "Raft §8"},
	QuorumCommits: {"quorum-commits",
		msg.Mark("An entry of the leader's own term is committed once a majority of the voting members has it on disk."),
		"Raft §5.3"},
	FollowerTruncates: {"follower-truncates",
		msg.Mark("A follower replaces any entries that conflict with the leader's log."), "Raft §5.3"},
	ConflictHint: {"conflict-hint",
		msg.Mark("A follower that rejects an append says where the logs may match, so the leader can back up a whole term " +
			"at a time."),
		"Raft §5.3; etcd raft/log.go findConflictByTerm"},
	FollowerForwards: {"follower-forwards", msg.Mark("A follower forwards a client's write to the leader."),
		"Raft §5.1; etcd raft.go stepFollower"},
	NoLeaderNoProposal: {"no-leader-no-proposal",
		msg.Mark("Without a leader, a proposal waits on the member until one is elected or the request times out."),
		"etcd raft/node.go run"},
	LeaderSendsWhileItSyncs: {"leader-sends-while-it-syncs",
		msg.Mark("A leader sends entries to its followers in parallel with writing them to its own disk."),
		"Raft thesis §10.2.1; etcd etcdserver/raft.go start"},
	SyncBeforeAck: {"sync-before-ack", msg.Mark("A follower acknowledges entries only after they are synced to its disk."),
		"Raft §5.6; etcd etcdserver/raft.go start"},
	ApplyInOrder: {"apply-in-order", msg.Mark("Members apply committed entries in log order."), "Raft §5.3"},
	ServesAfterPublish: {"serves-after-publish",
		msg.Mark("A member starts serving clients only after it has published its name through the log."),
		"etcd server.go publishV3, embed/serve.go"},
	ReadWaitsForApply: {"read-waits-for-apply",
		msg.Mark("A linearizable read waits until the member has applied everything that was committed when the read " +
			"started."),
		"Raft thesis §6.4; etcd v3_server.go linearizableReadLoop"},
	RestartFromDisk: {"restart-from-disk",
		msg.Mark("A member restarts with the term, vote and log that it had synced to disk."),
		"Raft §5.6; etcd etcdserver/bootstrap.go"},
	UnsyncedLost: {"unsynced-lost", msg.Mark("A crash loses everything that was not synced to disk."),
		"etcd server/storage/wal"},
	LinkCut: {"link-cut",
		msg.Mark("Messages cannot cross a partition or a cut link. If their connection outlasts the fault, requests and " +
			"forwarded writes arrive afterward."),
		"docs/fidelity.md, network"},
	MessageFault: {"message-fault", msg.Mark("A command decided what happens to this message."),
		"docs/fidelity.md, network"},
	RequestTimeout: {"request-timeout",
		msg.Mark("A member gives up on a request after 5 s plus two election timeouts. The outcome is then unknown."),
		"etcd config.go ReqTimeout"},
	ClientTimeout: {"client-timeout",
		msg.Mark("A client that gets no response before its deadline cannot tell whether its write happened."),
		"etcd client/v3; docs/fidelity.md, clients"},
	ClientCancels: {"client-cancels",
		msg.Mark("When a client gives up, its member drops a write that is still waiting for a leader. A write that has " +
			"been proposed can still be committed."),
		"etcd v3_server.go processInternalRaftRequestOnce"},
	RequestRequiresLeader: {"request-requires-leader",
		msg.Mark("If a request requires a leader, a member that has none rejects it instead of waiting for an election."),
		"etcd v3rpc/interceptor.go; clientv3.WithRequireLeader"},
	RevisionPerWrite: {"revision-per-write",
		msg.Mark("Each transaction that changes the store increments the revision by one."),
		"etcd mvcc/kvstore_txn.go"},
	TombstoneEndsGeneration: {"tombstone",
		msg.Mark("Deleting a key leaves a tombstone. The next put creates the key again at version 1."),
		"etcd mvcc/key_index.go"},
	MembershipOneAtATime: {"one-change-at-a-time",
		msg.Mark("Members are added or removed one at a time, so the old and the new quorum always overlap."),
		"Raft thesis §4.1; etcd raft/confchange"},
	SnapshotForLaggard: {"snapshot-for-laggard",
		msg.Mark("A follower gets a snapshot if it needs entries that the leader has already discarded."), "Raft §7"},
	LearnersDoNotVote: {"learners-do-not-vote", msg.Mark("A learner receives the log but does not count toward quorum."),
		"Raft thesis §4.2.1; etcd learners"},
	LeadershipTransfer: {"leadership-transfer",
		msg.Mark("To transfer leadership, the leader brings the target up to date and tells it to start an election " +
			"immediately."), "Raft thesis §3.10"},
	FlowControl: {"flow-control",
		msg.Mark("A leader limits how many unacknowledged appends are in flight to each follower."),
		"etcd raft/tracker"},
	PausedProcess: {"paused-process",
		msg.Mark("A paused process does nothing. Messages to it queue up until it resumes."), "docs/fidelity.md, processes"},
	LeaseMinimumTTL: {"lease-minimum-ttl",
		msg.Mark("A lease's TTL is at least 1.5 election timeouts, so that it can outlast a leader change."),
		"etcd etcdserver/server.go NewServer; lease/lessor.go Grant"},
	LeaseExpiresAtLeader: {"lease-expires-at-leader",
		msg.Mark("Only the leader tracks lease expiry. It proposes revoking an expired lease, and the keys are deleted " +
			"when that is applied."),
		"etcd lease/lessor.go revokeExpiredLeases"},
	LeaseRevokeRetried: {"lease-revoke-retried",
		msg.Mark("If an expired lease still exists after a request timeout, the leader tries to revoke it again."),
		"etcd lease/lessor.go expireExists"},
	RenewalWaitsForRevoke: {"renewal-waits-for-revoke",
		msg.Mark("A keep-alive for an expired lease waits until the lease is revoked or the leader changes."),
		"etcd lease/lessor.go Renew"},
	LeaseExtendedByNewLeader: {"lease-extended-by-new-leader",
		msg.Mark("A new leader resets every lease to its full TTL, plus one election timeout."),
		"etcd lease/lessor.go Promote"},
	LeaseCheckpoints: {"lease-checkpoints",
		msg.Mark("With checkpoints enabled, the leader records the remaining TTL of long leases, so a new leader does not " +
			"reset them."),
		"etcd lease/lessor.go checkpointScheduledLeases, feature gate LeaseCheckpoint"},
	ReadsAreRepeated: {"reads-are-repeated",
		msg.Mark("A client retries a read when a member is unavailable. It never retries a write that may have taken " +
			"effect."), "etcd client/v3/retry.go, retry_interceptor.go"},
	CompactionKeepsNewest: {"compaction-keeps-newest",
		msg.Mark("Compacting to a revision keeps each key's value as of that revision, and every later change."),
		"etcd mvcc/key_index.go compact, kvstore.go Compact"},
	CompactionKeepsPeriod: {"compaction-keeps-period",
		msg.Mark("Periodic compaction keeps one retention period of history. It runs once per period, or hourly if the " +
			"period is longer."), "etcd etcdserver/api/v3compactor/periodic.go Run"},
	CompactionKeepsRevisions: {"compaction-keeps-revisions",
		msg.Mark("Revision-based compaction runs every five minutes and keeps the configured number of recent revisions."),
		"etcd etcdserver/api/v3compactor/revision.go Run"},
	CompactionAtFixedTimes: {"compaction-at-fixed-times",
		msg.Mark("History is compacted on a fixed schedule, keeping a fixed length of time."),
		"core/compact fixed.go; etcd has no such mode"},
	CompactionByAPIServer: {"compaction-by-api-server",
		msg.Mark("In each interval, the first API server to update compact_rev_key compacts to the revision that it saw " +
			"one interval earlier."), "kubernetes apiserver pkg/storage/etcd3/compact.go"},

	WatchOrdered: {"watch-ordered",
		msg.Mark("A watch delivers events in revision order."),
		"etcd API guarantees: Ordered"},
	WatchAtomic: {"watch-atomic", msg.Mark("A watch delivers all the events of one revision in a single response."),
		"etcd API guarantees: Atomic; mvcc/watchable_store.go notify"},
	WatchReliable: {"watch-reliable",
		msg.Mark("A watch never skips an event."),
		"etcd API guarantees: Reliable; mvcc/watchable_store.go syncWatchers"},
	WatchResumable: {"watch-resumable",
		msg.Mark("A watch can start at any revision that has not been compacted, and receives every event from there on."),
		"etcd API guarantees: Resumable; mvcc/watchable_store.go watch"},
	WatchBookmarkable: {"watch-bookmarkable",
		msg.Mark("A progress notification guarantees that every event up to its revision has been delivered."),
		"etcd API guarantees: Bookmarkable; mvcc/watchable_store.go progressIfSync"},
	WatchSlowReceiver: {"watch-slow-receiver",
		msg.Mark("A watcher whose stream is full is set aside and served later. No events are dropped."),
		"etcd mvcc/watchable_store.go notify, moveVictims"},
	WatchCompaction: {"watch-compaction",
		msg.Mark("If a watch's next revision has been compacted, the watch is canceled and told the compaction revision."),
		"etcd mvcc/watcher_group.go chooseAll"},
	WatchRequiresLeader: {"watch-requires-leader",
		msg.Mark("A stream that requires a leader is closed after its member has had no leader for three checks, one " +
			"election timeout apart."),
		"etcd v3rpc/interceptor.go monitorLeader"},

	WatchFilter: {"watch-filter", msg.Mark("A watch receives only the keys and event types that it asked for."),
		"etcd api/etcdserverpb WatchCreateRequest; tests/robustness validate/watch.go"},
	WatchUnique: {"watch-unique", msg.Mark("A watch never delivers the same event twice."), "etcd API guarantees: Unique"},
	WatchPrevKV: {"watch-prev-kv",
		msg.Mark("An event's previous value is the key's value one revision earlier. It is missing only if the key did not " +
			"exist or that revision has been compacted."), "etcd v3rpc/watch.go sendLoop; tests/robustness validate/watch.go"},
	WatchIsCreate: {"watch-is-create",
		msg.Mark("An event is marked as a creation exactly when the key did not exist one revision earlier."),
		"etcd client/v3 watch.go IsCreate; tests/robustness validate/watch.go"},
	OneHistory: {"one-history",
		msg.Mark("All members apply the same changes at the same revisions, in the same order."),
		"Raft Figure 3, State Machine Safety; etcd mvcc/kvstore_txn.go"},
	AnswerAtRevision: {"answer-at-revision",
		msg.Mark("A response reflects the store at the revision that it reports, whichever member sent it."),
		"etcd API guarantees; tests/robustness validate/operations.go"},
	LeaseKept: {"lease-kept",
		msg.Mark("A lease lasts for its full TTL after it is granted or renewed, unless a client revokes it."),
		"etcd API guarantees: leases; lease/lessor.go"},
	QuotaAlarm: {"quota-alarm",
		msg.Mark("A member whose database would exceed its quota raises the NOSPACE alarm. Until it is disarmed, every " +
			"member rejects writes that need space."), "etcd storage/quota.go; etcdserver/apply/apply.go applierV3Capped"},
	DefragBlocks: {"defrag-blocks",
		msg.Mark("While a member defragments, it cannot read or write its database. It still takes part in Raft."),
		"etcd storage/backend/backend.go defrag"},
	LeaseTakesKeys: {"lease-takes-keys",
		msg.Mark("When a lease ends, exactly the keys attached to it are deleted, all at one revision."),
		"etcd lease/lessor.go Revoke"},

	OneEtcdWatch: {"one-etcd-watch",
		msg.Mark("An API server keeps one etcd watch per resource and fans its events out to all of its clients."),
		"kubernetes apiserver pkg/storage/cacher/cacher.go"},
	WatchCacheWindow: {"watch-cache-window",
		msg.Mark("A watch cache keeps at least the last 100 events, and grows if they all arrived within 75 s. A watch " +
			"from an older version gets 410 Gone."), "kubernetes apiserver pkg/storage/cacher/watch_cache_history.go"},
	WatchCacheBudget: {"watch-cache-budget",
		msg.Mark("A client that stops reading its events can delay the others by at most 100 ms. Then its watch is closed."),
		"kubernetes apiserver pkg/storage/cacher/time_budget.go"},
	ConsistentCacheRead: {"consistent-cache-read",
		msg.Mark("Before it serves a list from its cache, an API server gets the current revision from etcd and waits for " +
			"the cache to reach it."),
		"Kubernetes KEP-2340"},
	WatchList: {"watch-list",
		msg.Mark("A client can receive all existing objects as the first events of its watch. A bookmark marks the end of " +
			"them."),
		"Kubernetes KEP-3157"},
	ViewIsHistory: {"view-is-history",
		msg.Mark("An informer's cache always matches what etcd had at some revision."),
		"Kubernetes API concepts: efficient detection of changes; client-go tools/cache/reflector.go"},
	ViewHasEachChange: {"view-has-each-change",
		msg.Mark("An informer receives every change exactly once and in order, across reconnects and API servers."),
		"Kubernetes API concepts: efficient detection of changes"},
	BookmarkIsReached: {"bookmark-is-reached",
		msg.Mark("A bookmark is sent only after every event up to its resourceVersion has been delivered."),
		"Kubernetes API concepts: watch bookmarks; KEP-956"},
	ListSeesWrites: {"list-sees-writes",
		msg.Mark("A list without a resourceVersion includes every write that completed before the request."),
		"Kubernetes API concepts: resource versions; KEP 2340"},
	UpdateOfNewest: {"update-of-newest",
		msg.Mark("An update with a resourceVersion succeeds only if the object is still at that version, so no change is " +
			"lost."),
		"Kubernetes API conventions: concurrency control and consistency"},
}
