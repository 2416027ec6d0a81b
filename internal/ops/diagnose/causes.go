package diagnose

import (
	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/runbook"
)

// CauseID is a position in Causes. Of two causes with the same points, the earlier one is ranked first.
type CauseID uint8

// The causes.
const (
	SlowDisk CauseID = iota
	SlowNetwork
	MemberDown
	QuorumLost
	Partition
	ProcessStalled
	NoSpace
	Fragmented
	ExpensiveReads
	DataLost
	MemberRemoved
	ClusterIDMismatch
	MemberNotStarted
	DiskFull
	Corrupt
	FrequentElections
	Overloaded
	RequestTooLarge
	Compacted
	WatchCacheExpired
	LeaseExpired
	ClockDrift
	BadFlags
	TLS
	Auth
	Upgrade
	causeCount
)

// Cause is something that goes wrong with etcd. Its texts are marked for translation, and have code in backticks.
type Cause struct {
	ID          string // stable, for programs
	Title       string
	Explanation string
	TellApart   string   // what distinguishes it from causes with the same symptoms
	Checks      []string // names of blocks in the runbook
	Fix         string
	Recipe      *runbook.Recipe // nil if the fix needs none
	Risks       string

	Scenario     *Scenario // nil if the simulator cannot show it
	NotSimulated string    // why not
	Explains     []CauseID // its usual consequences, which are not reported beside it
}

// Reference returns the cause's place in the troubleshooting reference, as a URL relative to the guide.
func (c *Cause) Reference() string { return "errors/#" + c.ID }

var down = []CauseID{MemberDown}

// Causes is all causes.
var Causes = [causeCount]Cause{
	SlowDisk: {ID: "slow-disk", Title: msg.Mark("Slow disk"), Scenario: &slowDiskScenario,
		Explanation: msg.Mark("Every write waits for fsync. A member with a slow disk answers late, and as the leader it " +
			"also sends heartbeats late, which can cause elections."),
		TellApart: msg.Mark("A slow network causes the same warnings, and `slow fdatasync` appears only after a full " +
			"second. Check the member's fsync histogram, whose p99 should be under 10 ms."),
		Checks: []string{"disk-metrics", "iostat"},
		Fix: msg.Mark("Give etcd its own SSD or more provisioned IOPS, and move other heavy I/O away from it. Until then, " +
			"keep leadership on another member with `etcdctl move-leader`."),
		Risks: msg.Mark("Move one member at a time. Longer timeouts reduce elections but do not make requests faster. " +
			"Never turn off fsync.")},
	SlowNetwork: {ID: "slow-network", Title: msg.Mark("Slow network between members"), Scenario: &slowNetworkScenario,
		Explanation: msg.Mark("Writes and linearizable reads each need a round trip between members, so latency or " +
			"packet loss slows down even the smallest request."),
		TellApart: msg.Mark("A slow disk causes the same warnings. With a slow network, the round-trip histogram is high, " +
			"fsync is fast, and reads with `--consistency=s` stay fast."),
		Checks: []string{"network-metrics", "ping"},
		Fix: msg.Mark("Repair the link, or move the members closer together. If the distance is intended, set " +
			"`--heartbeat-interval` to about one round trip and `--election-timeout` to at least ten."),
		Risks: msg.Mark("Use the same values on all members. A longer election timeout makes every failover take longer.")},
	MemberDown: {ID: "member-down", Title: msg.Mark("A member is down"), Scenario: &memberDownScenario,
		Explanation: msg.Mark("A member's process or machine has stopped. The cluster works as long as a majority runs, " +
			"but it can now survive one failure fewer."),
		TellApart: msg.Mark("`connection refused` means that the host is up and nothing listens at that address. Timeouts " +
			"can also be a partition or a stalled process. The end of the member's own log says why it stopped."),
		Checks: []string{"health", "log", "out-of-memory"},
		Fix: msg.Mark("Fix what stopped the member, and start it again with its data directory. It catches up by " +
			"itself. Replace it only if its data or machine is gone."),
		Recipe: &runbook.Replace,
		Risks: msg.Mark("Do not restart other members in the meantime. Remove the old member before you add a new one, " +
			"because adding first raises the quorum.")},
	QuorumLost: {ID: "quorum-lost", Title: msg.Mark("Quorum is lost"), Scenario: &quorumLostScenario,
		Explanation: msg.Mark("Fewer than a majority of the members are running. They cannot elect a leader, so all " +
			"writes and linearizable reads fail."),
		TellApart: msg.Mark("An isolated member logs the same messages. Ask every member for its status on its own host: " +
			"if any has a leader, the cluster still has a quorum."),
		Checks: []string{"own-status", "log"},
		Fix: msg.Mark("Start the stopped members with their data directories. Only if they are gone for good, " +
			"rebuild the cluster from a surviving member. If none has its data, restore from a backup."),
		Recipe: &runbook.Survivor,
		Risks: msg.Mark("Copy the data directories first. A restore loses the writes since the snapshot. " +
			"`--force-new-cluster` can lose writes too, and splits the cluster if the others are still running.")},
	Partition: {ID: "partition", Title: msg.Mark("Network partition"), Scenario: &partitionScenario,
		Explanation: msg.Mark("A member is running but cannot exchange messages with the others. It has no leader, so " +
			"its clients time out, while a majority on the other side keeps working."),
		TellApart: msg.Mark("From the isolated member it looks like a lost quorum, and from the others like a member that " +
			"is down. Compare both sides: an isolated member answers `endpoint status` and keeps starting elections."),
		Checks: []string{"own-status", "reach-peer"},
		Fix: msg.Mark("Restore traffic on the peer port in both directions. Check firewalls, routes, DNS and the MTU. The " +
			"member rejoins by itself."),
		Risks: msg.Mark("Do not use `--force-new-cluster` on the isolated member: you would have two clusters. Until it " +
			"rejoins, its serializable reads and watches are stale.")},
	ProcessStalled: {ID: "process-stalled", Title: msg.Mark("A member's process stalled"), Scenario: &stalledScenario,
		Explanation: msg.Mark("etcd did not run for a while. Common reasons are CPU starvation or throttling, swapping, " +
			"and a virtual machine that was paused for a snapshot or a migration."),
		TellApart: msg.Mark("A stalled leader also logs `likely from slow disk`, but its fsync times are normal. Unlike an " +
			"isolated member, it logs nothing during the stall."),
		Checks: []string{"pressure"},
		Fix: msg.Mark("Reserve CPU and memory for etcd, remove its CPU limit and turn off swap. Do not snapshot or migrate " +
			"its virtual machine while it runs."),
		Risks: msg.Mark("A longer `--election-timeout` rides out short stalls, but makes every failover take longer.")},
	NoSpace: {ID: "no-space", Title: msg.Mark("The database has filled its quota"), Scenario: &noSpaceScenario,
		Explanation: msg.Mark("When the database file reaches `--quota-backend-bytes`, etcd raises the NOSPACE alarm and " +
			"accepts only reads and deletes. Usually history was never compacted, or one kind of object has piled up."),
		TellApart: msg.Mark("This is etcd's own limit, not a full disk. If little of the file is in use, defragment it " +
			"and disarm the alarm. If most is in use even after a compaction, the live data is too large."),
		Checks: []string{"alarms", "status", "count-keys"},
		Fix: msg.Mark("Compact, defragment each member and disarm the alarm, waiting for each step to finish. " +
			"Afterward, schedule compaction, delete what piled up or raise the quota."),
		Recipe: &runbook.NoSpace,
		Risks: msg.Mark("Compaction discards history, and defragmentation blocks the member. If you only disarm the " +
			"alarm, it comes back.")},
	Fragmented: {ID: "fragmented", Title: msg.Mark("The database is fragmented"), Scenario: &fragmentedScenario,
		Explanation: msg.Mark("Compaction frees pages inside the database file, but the file never shrinks. etcd reuses " +
			"those pages, yet the quota counts the whole file."),
		TellApart: msg.Mark("Compare the file's size with the size in use. Fragmentation causes no warnings in the log, " +
			"and does not explain slow requests."),
		Checks: []string{"status", "size-metrics"},
		Fix:    msg.Mark("Defragment one member at a time, with the leader last."),
		Recipe: &runbook.Defragment,
		Risks: msg.Mark("A member serves no requests while it is being defragmented, and needs disk space for a second " +
			"copy of the data in use.")},
	ExpensiveReads: {ID: "expensive-reads", Title: msg.Mark("Expensive reads"), Scenario: &expensiveReadsScenario,
		Explanation: msg.Mark("A client reads very many keys at once, such as all pods in the cluster. That takes CPU and " +
			"memory on the member, and delays other requests."),
		TellApart: msg.Mark("The slow requests have a high `range_response_count` or `size`. If reads of a single key are " +
			"just as slow, look at the disk and the network."),
		Checks: []string{"request-stats", "count-keys"},
		Fix: msg.Mark("Find the client, and have it read in pages or use a watch. On Kubernetes, the audit log shows who " +
			"sends the lists, and API Priority and Fairness can limit them."),
		Risks: msg.Mark("A throttled controller falls behind. More members do not help if the client keeps using one.")},
	DataLost: {ID: "data-lost", Title: msg.Mark("A member lost its data"), Scenario: &dataLostScenario, Explains: down,
		Explanation: msg.Mark("A member's data directory was deleted, damaged or rolled back. It cannot rejoin under its " +
			"old ID, because the cluster relies on the log entries and votes that it had stored."),
		TellApart: msg.Mark("The member exits soon after every start, and is still in the member list. First check that " +
			"its volume is mounted and that `--data-dir` is right."),
		Checks: []string{"members", "health", "data-files"},
		Fix:    msg.Mark("Remove the member and add it again with an empty data directory, which gives it a new ID."),
		Recipe: &runbook.Replace,
		Risks: msg.Mark("This needs a healthy majority. Without one, rebuild from a surviving member, and restore a " +
			"backup only if none has its data. Check twice which member's directory you move.")},
	MemberRemoved: {ID: "member-removed", Title: msg.Mark("A removed member is still in use"), Explains: down,
		Scenario: &memberRemovedScenario,
		Explanation: msg.Mark("Somebody removed this member from the cluster. Its ID is banned for good, so it exits " +
			"whenever it starts with its old data directory."),
		TellApart: msg.Mark("Unlike a member that is down, it is missing from the member list. These lines are also normal " +
			"for a moment after a planned removal."),
		Checks: []string{"members"},
		Fix: msg.Mark("If the removal was intended, stop the service and take the endpoint out of your clients. " +
			"Otherwise add it again with an empty data directory."),
		Recipe: &runbook.Replace,
		Risks:  msg.Mark("Adding a member raises the quorum before it has started. Add it as a learner to be safe.")},
	ClusterIDMismatch: {ID: "cluster-id-mismatch", Title: msg.Mark("Members belong to different clusters"),
		Explains: []CauseID{MemberDown, Partition}, Scenario: &mismatchScenario,
		Explanation: msg.Mark("A cluster's ID comes from `--initial-cluster` and `--initial-cluster-token` at the first " +
			"start. A member that began with other values, or was restored alone, is in a cluster of its own."),
		TellApart: msg.Mark("The network works, since the requests arrive and are rejected. The odd member is the one " +
			"whose cluster ID differs from the majority's."),
		Checks: []string{"cluster-id", "own-members"},
		Fix:    msg.Mark("Remove the odd member from the real cluster, and add it again with an empty data directory."),
		Recipe: &runbook.Replace,
		Risks: msg.Mark("Correcting the flags is not enough, because the ID is stored with the data. Anything that " +
			"clients wrote to the odd member is lost.")},
	MemberNotStarted: {ID: "member-not-started", Title: msg.Mark("A member was added but never started"),
		Explains: down, Scenario: &notStartedScenario,
		Explanation: msg.Mark("A voting member counts toward the quorum from the moment it is added. Until it starts, the " +
			"cluster is as fragile as with a member down. A learner does not count, but cannot be promoted until it " +
			"has started and caught up."),
		TellApart: msg.Mark("The member list shows it as `unstarted`, with no name or client URL. A member that is down " +
			"has both."),
		Checks: []string{"own-members", "reach-peer"},
		Fix: msg.Mark("Start it with the flags that `etcdctl member add` printed. If it is a learner, let it catch up " +
			"before you promote it. If it was a mistake or has the wrong peer URL, run `etcdctl member remove`."),
		Risks: msg.Mark("An unstarted voting member can break the quorum that you need to remove it. A learner can't.")},
	DiskFull: {ID: "disk-full", Title: msg.Mark("The disk is full"), Explains: down, Scenario: &diskFullScenario,
		Explanation: msg.Mark("The file system with the data directory has no space left. etcd exits when it cannot write."),
		TellApart:   msg.Mark("This error comes from the operating system. etcd's own quota says `database space exceeded`."),
		Checks:      []string{"disk-space"},
		Fix:         msg.Mark("Free space or enlarge the volume, and start the member again."),
		Risks:       msg.Mark("Never delete files in `member/wal` or `member/snap` to make room.")},
	Corrupt: {ID: "data-corrupt", Title: msg.Mark("Members have different data"), Explains: down,
		Scenario: &corruptScenario,
		Explanation: msg.Mark("A corruption check found that one member's database differs from the others'. etcd raises " +
			"the CORRUPT alarm and rejects writes, but the damaged member still answers reads."),
		TellApart: msg.Mark("Compare the members' hashes at the same revision. The one that differs from the majority is " +
			"damaged."),
		Checks: []string{"alarms", "hashes"},
		Fix: msg.Mark("Stop the damaged member at once. Then disarm the alarm, and replace the member with an " +
			"empty one."),
		Recipe: &runbook.Corrupt,
		Risks:  msg.Mark("Keep a copy of its data directory. If no majority agrees, restore a snapshot instead.")},
	FrequentElections: {ID: "frequent-elections", Title: msg.Mark("The election timeout is too short"),
		Scenario: &electionsScenario,
		Explanation: msg.Mark("Ordinary delays exceed the election timeout, so followers keep replacing a leader that is " +
			"still running. Requests fail during each election."),
		TellApart: msg.Mark("Elections are often only a symptom. Rule out a slow disk, a slow network and a stalled " +
			"process before you change the timeout."),
		Checks: []string{"election-metrics"},
		Fix:    msg.Mark("Raise `--election-timeout` and `--heartbeat-interval`, restarting one member at a time."),
		Risks:  msg.Mark("Use the same values on all members. A longer election timeout makes every failover take longer.")},
	Overloaded: {ID: "overloaded", Title: msg.Mark("More writes than etcd can apply"), Scenario: &overloadedScenario,
		Explanation: msg.Mark("Writes arrive faster than a member applies them. They queue up, and beyond 5,000 entries " +
			"etcd rejects new ones."),
		TellApart: msg.Mark("The write rate is unusually high. If it is the same as always, look at the disk and the CPU."),
		Checks:    []string{"write-metrics", "count-keys"},
		Fix: msg.Mark("Find the client that writes the most and slow it down. On Kubernetes, consider a separate etcd " +
			"cluster for Events."),
		Risks: msg.Mark("More members make writes slower, not faster.")},
	RequestTooLarge: {ID: "request-too-large", Title: msg.Mark("A request is too large"), Scenario: &tooLargeScenario,
		Explanation: msg.Mark("etcd rejects a request above `--max-request-bytes`, which is 1.5 MiB by default. gRPC and " +
			"the API server have limits of their own."),
		TellApart: msg.Mark("Only this request fails, and it fails every time. The cluster itself is fine."),
		Checks:    []string{"file-size"},
		Fix:       msg.Mark("Split the value, or keep large data outside etcd. As a last resort, raise the limit."),
		Risks:     msg.Mark("Large requests delay all others, and every version of the value counts toward the quota.")},
	Compacted: {ID: "history-compacted", Title: msg.Mark("A client fell behind compaction"), Scenario: &compactedScenario,
		Explanation: msg.Mark("A client read or watched from a revision that compaction has discarded. This is normal " +
			"after a client has been disconnected for a while."),
		TellApart: msg.Mark("It is a problem only if one client reports it again and again."),
		Checks:    []string{"compaction-metrics"},
		Fix: msg.Mark("Have the client read the current state and watch from that revision. Kubernetes informers do this " +
			"by themselves."),
		Risks: msg.Mark("Keeping more history makes the database larger.")},
	WatchCacheExpired: {ID: "watch-cache-expired", Title: msg.Mark("A client fell behind the watch cache"),
		Scenario: &watchCacheScenario,
		Explanation: msg.Mark("A Kubernetes client resumed a watch from a version that the API server's watch cache no " +
			"longer has. The cache keeps only recent changes, and starts with none when the API server restarts."),
		TellApart: msg.Mark("It is a problem only if one client reports it again and again. Check whether the API server " +
			"has just restarted, or keeps closing watches that are too slow."),
		Checks: []string{"watch-cache"},
		Fix: msg.Mark("Have the client list again and watch from there, and ask for bookmarks. Kubernetes " +
			"informers do both by themselves."),
		Risks: msg.Mark("Keeping more history in etcd does not help. Many clients that list at once can overload the " +
			"API server.")},
	LeaseExpired: {ID: "lease-expired", Title: msg.Mark("A lease expired"), Scenario: &leaseScenario,
		Explanation: msg.Mark("A client did not renew its lease in time, so etcd deleted the lease and its keys."),
		TellApart:   msg.Mark("If many clients lose their leases at once, look for an outage of etcd or of the network."),
		Checks:      []string{"lease"},
		Fix:         msg.Mark("Have the client grant a new lease, keep it alive and write its keys again."),
		Risks:       msg.Mark("A longer TTL also keeps the keys and locks of a dead client for longer.")},
	ClockDrift: {ID: "clock-drift", Title: msg.Mark("Members' clocks differ"),
		NotSimulated: msg.Mark("The simulator does not model the time of day on each host."),
		Explanation: msg.Mark("Raft does not depend on the time of day, but certificates do, and logs become hard to " +
			"compare."),
		TellApart: msg.Mark("A stalled member or a slow link can distort the measurement. Real drift stays about the same " +
			"from line to line."),
		Checks: []string{"clock"},
		Fix:    msg.Mark("Run NTP on every host."),
		Risks:  msg.Mark("A sudden jump of the clock can upset other programs on the host.")},
	BadFlags: {ID: "bad-flags", Title: msg.Mark("A member's flags are wrong"), Explains: down,
		NotSimulated: msg.Mark("To try your flags, paste them under New run."),
		Explanation: msg.Mark("etcd exits at startup if its flags contradict each other, the host or the cluster that it " +
			"is joining."),
		TellApart: msg.Mark("The member exits at once, and its last line names the problem."),
		Checks:    []string{"log", "members", "ports"},
		Fix: msg.Mark("Correct the flag that the error names. A joining member's `--initial-cluster` must list exactly the " +
			"members and peer URLs in the member list."),
		Risks: msg.Mark("Change one member at a time, and wait until it is healthy.")},
	TLS: {ID: "tls", Title: msg.Mark("A TLS problem"),
		NotSimulated: msg.Mark("The simulator does not cover TLS."),
		Explanation: msg.Mark("A certificate has expired, lacks the host's name or comes from another CA, or one side " +
			"speaks plain HTTP."),
		TellApart: msg.Mark("The connection opens and then fails at once. The error names the problem."),
		Checks:    []string{"certificate", "kubeadm-certificates"},
		Fix: msg.Mark("Renew or reissue the certificate. Check that clients use `https://` with `--cacert`, `--cert` and " +
			"`--key`."),
		Risks: msg.Mark("If you replace the CA, all members and clients must trust both CAs until you are done.")},
	Auth: {ID: "auth", Title: msg.Mark("An authentication problem"),
		NotSimulated: msg.Mark("The simulator does not cover authentication."),
		Explanation:  msg.Mark("A client has no credentials, wrong ones, an expired token or too few permissions."),
		TellApart:    msg.Mark("The cluster is healthy, and other users' requests succeed."),
		Checks:       []string{"auth"},
		Fix:          msg.Mark("Give the client valid credentials, and grant its role the keys that it needs."),
		Risks:        msg.Mark("Turning authentication off lets every client read and change every key.")},
	Upgrade: {ID: "upgrade", Title: msg.Mark("Incompatible versions"), Explains: down,
		NotSimulated: msg.Mark("The simulator does not cover upgrades or downgrades."),
		Explanation: msg.Mark("etcd upgrades one minor version at a time. Once all members have upgraded, an older " +
			"version cannot simply be started again."),
		TellApart: msg.Mark("Two adjacent minor versions are normal during a rolling upgrade."),
		Checks:    []string{"own-status", "version"},
		Fix:       msg.Mark("Run the cluster's version on this member, then follow etcd's upgrade or downgrade guide."),
		Risks:     msg.Mark("Take a snapshot before you change versions.")},
}
