package diagnose

import "github.com/etcdscope/etcdscope/internal/msg"

// Scenario is a cause as a script for the simulator. Symptom and Recovery fail unless Fault and Fix have had their
// effect, which the tests check for each scenario.
//
// In the scripts, $M is the affected member, with its $ALIAS and peer $URL. $PEER is another member, and $NEW one that
// does not exist yet. A line with $EACH is repeated for all members but $M, one with $ALL for all (the leader last),
// and one with $DOWN for as many as it takes to lose the quorum. $CLUSTER is --initial-cluster, and $WAIT enough for
// some elections.
type Scenario struct {
	Settings string // replace the operator's
	Peers    bool   // it needs at least three members
	Leads    bool   // $M is the leader rather than a follower
	Kubeadm  bool   // it runs on kubeadm nodes with their own names and flags, in the certificate directory of $M
	View     string // the view that shows it best; without one, the Cluster view shows /config/image=v1

	Shows, Fixed string // what there is to see before and after the fix, marked for translation

	Fault, Symptom, Fix, Recovery string

	Alone *Scenario // replaces this one for a cluster of one member, whose fix is different
}

const (
	lightLoad = "load 5/s --reads 50% --key-space-size 100 --client c2 --endpoint $ALIAS\n"
	probe     = "put /config/image v2 --endpoint $M\n"
	succeeds  = probe + "run until c1.last == acknowledged within $WAIT\n"
	caughtUp  = "put /config/image v3 --endpoint $PEER\nrun until $M.value /config/image == v3 within $WAIT\nrun 1s\n"
	exits     = "run until not $M.up within $WAIT\nrun 6s\nexpect not $M.up\n"
	rejoin    = "wipe $M\nrun 6s\netcdctl member add $M --learner --peer-urls $URL --endpoints $PEER\n" +
		"run until c1.exit == 0 within $WAIT\nrestart $M --initial-cluster-state existing\n" +
		"run until $M.applied > 0 within $WAIT\nrun 6s\nmember promote $M --endpoint $PEER\n" +
		"run until $M.role == follower within $WAIT\n"
	remove     = "member remove $M --endpoint $PEER\nrun until c1.exit == 0 within $WAIT\n"
	fillUp     = "load 20/s --key-space-size 8 --val-size 100000 --client c2\n"
	compactAll = "rev=$(etcdctl endpoint status --endpoints $M -w json | jq '.[0].Status.header.revision')\n" +
		"etcdctl compaction --physical $rev\nrun until c1.exit == 0 within $WAIT\n"
	defragAll = "etcdctl defrag --endpoints $ALL\nrun until c1.exit == 0 within $WAIT\n"
	register  = "id=$(etcdctl lease grant 10 | cut -d' ' -f2); etcdctl put /service/web up --lease $id"
	readAll   = "sleep 0.5; etcdctl get '' --prefix --endpoints $M | wc -c\n"
	slowReads = "kubectl -n kube-system logs etcd-$ALIAS --since 4s | " +
		"awk '/took too long/ {n++} END {print n+0, \"slow reads\"}'\n"
	serverReady = "run until a1.ready within $WAIT\n"
	fileSize    = "$M.metric etcd_mvcc_db_total_size_in_bytes"
	fastAgain   = "run 30s\n" + succeeds + "expect c1.took < 50\n"
)

var slowDiskScenario = Scenario{Leads: true, View: "latency",
	Shows:    msg.Mark("One member's disk is slow. Here it is the leader, so every write waits for it."),
	Fixed:    msg.Mark("The disk is fast again, so writes take milliseconds. Note the charts' new scale."),
	Fault:    "disk $M slow 200\nload 1/s --key-space-size 100 --client c2 --endpoint $ALIAS\nrun 25500ms\n",
	Symptom:  probe + "run until c1.took > 0 within $WAIT\nexpect c1.took > 60 and leader == $M\n",
	Fix:      "# Move the member to a fast disk.\ndisk $M ok\n",
	Recovery: fastAgain}

var slowSpellScenario = func() Scenario {
	s := slowDiskScenario
	s.Shows = msg.Mark("This is one of the disk's slow spells. Here the member is the leader, so every write waits.")
	return s
}()

var slowDisksScenario = Scenario{Peers: true, Leads: true, View: "latency",
	Shows:    msg.Mark("Here every member's disk is slow, so a different leader would not help."),
	Fixed:    msg.Mark("The disks are fast again, so writes take milliseconds. Note the charts' new scale."),
	Fault:    "disk $ALL slow 50\nload 1/s --key-space-size 100 --client c2 --endpoint $ALIAS\nrun 25500ms\n",
	Symptom:  succeeds + "expect c1.took > 15\n",
	Fix:      "# Move the members to fast disks.\ndisk $ALL ok\n",
	Recovery: fastAgain + "expect c1.took < 15\n"}

var slowNetworkScenario = Scenario{Peers: true, Leads: true, View: "latency",
	Shows:    msg.Mark("The leader's links are slow, so writes spend their time on the network."),
	Fixed:    msg.Mark("The links are repaired, so writes take milliseconds. Note the charts' new scale."),
	Fault:    "latency $M - $EACH 300ms\n" + lightLoad + "run 15s\n",
	Symptom:  probe + "run until c1.took > 0 within $WAIT\nexpect c1.took > 500\n",
	Fix:      "# Repair the links.\nlatency $M - $EACH default\n",
	Recovery: fastAgain}

var onlyMemberDownScenario = Scenario{
	Shows:    msg.Mark("The only member has crashed, so every request fails."),
	Fixed:    msg.Mark("The member was started with its data, and accepts writes again."),
	Fault:    "crash $M\n",
	Symptom:  probe + "run until c1.error contains \"deadline exceeded\" within $WAIT\n",
	Fix:      "restart $M\n",
	Recovery: "run 10s\n" + succeeds}

var memberDownScenario = Scenario{Peers: true, Alone: &onlyMemberDownScenario,
	Shows:    msg.Mark("One member has crashed. The others carry on without it."),
	Fixed:    msg.Mark("The member was started with its data, and has caught up."),
	Fault:    "crash $M\nrun 35s\n",
	Symptom:  "endpoint health --cluster --endpoint $PEER\nrun until c1.output contains \"is unhealthy\" within $WAIT\n",
	Fix:      "restart $M\n",
	Recovery: caughtUp}

var quorumLostScenario = Scenario{Peers: true, View: "quorum",
	Shows: msg.Mark("So many members have crashed that the rest cannot elect a leader."),
	Fixed: msg.Mark("The members were started with their data, and the cluster has a leader again."),
	Fault: "crash $DOWN\n",
	Symptom: "run until leaders == 0 within $WAIT\nput /config/image v2 --endpoint $PEER\n" +
		"expect leaders == 0 for $WAIT\n",
	Fix:      "restart $DOWN\n",
	Recovery: "run until $PEER.leader != none within $WAIT\n" + caughtUp}

var partitionScenario = Scenario{Peers: true,
	Shows: msg.Mark("One member is cut off. It has no leader, and its client's write is stuck."),
	Fixed: msg.Mark("The network is healed, and the member has caught up."),
	Fault: "cut $M - $EACH\n",
	Symptom: "run until $M.leader == none within $WAIT\n" + probe +
		"expect leaders == 1 and $M.leader == none for $WAIT\n",
	Fix: "heal\n",
	// etcd 3.6 waits for TCP's next retransmission, which can be two minutes away.
	Recovery: "run until $M.leader != none within 3m\n" + caughtUp}

var stalledScenario = Scenario{Peers: true, Leads: true,
	Shows:    msg.Mark("The leader's process is frozen, so the others have elected a new leader."),
	Fixed:    msg.Mark("The process runs again, and has caught up as a follower."),
	Fault:    "pause $M\n",
	Symptom:  "run until leader != $M and leader != none within $WAIT\nrun 15s\n",
	Fix:      "# Give the process its CPU back.\nresume $M\n",
	Recovery: caughtUp}

var noSpaceScenario = Scenario{Settings: "quota-backend-bytes=8388608 auto-compaction-retention=0", View: "disk",
	Shows:    msg.Mark("Old revisions have filled the quota, and writes are rejected."),
	Fixed:    msg.Mark("After compacting, defragmenting and disarming the alarm, writes succeed again."),
	Fault:    fillUp + "run 8s\nload off --client c2\n",
	Symptom:  probe + "run until c1.error contains \"database space exceeded\" within $WAIT\n",
	Fix:      compactAll + defragAll + "etcdctl alarm disarm\nrun until c1.exit == 0 within $WAIT\n",
	Recovery: succeeds}

var fragmentedScenario = Scenario{Settings: "quota-backend-bytes=33554432 auto-compaction-retention=0", View: "disk",
	Shows:    msg.Mark("Compaction has freed most of the pages, but the file is as large as before."),
	Fixed:    msg.Mark("Defragmenting each member has shrunk its file."),
	Fault:    fillUp + "run 8s\nload off --client c2\nrun 1s\n" + compactAll + "run 1s\n" + succeeds + "run 1s\n",
	Symptom:  "expect " + fileSize + " > 16000000 and $M.metric etcd_mvcc_db_total_size_in_use_in_bytes < 4000000\n",
	Fix:      defragAll,
	Recovery: "expect " + fileSize + " < 4000000\n"}

var expensiveReadsScenario = Scenario{Settings: "quota-backend-bytes=2147483648", View: "logs",
	Shows: msg.Mark("A client reads every key at once, and each read takes over 100 ms."),
	Fixed: msg.Mark("The client now reads 500 keys at a time, and there are no new warnings."),
	Fault: "load 4000/s --key-space-size 1000000 --val-size 2200 --client c2\nrun 1800ms\nload off --client c2\nrun 1s\n" +
		"# Read all 7,200 keys at once.\n" + readAll + readAll + readAll,
	Symptom:  slowReads + "run until c1.output == \"3 slow reads\" within $WAIT\n",
	Fix:      "# Read one page at a time.\nsleep 5\netcdctl get '' --prefix --limit 500 --endpoints $M | wc -c\n",
	Recovery: slowReads + "run until c1.output == \"0 slow reads\" within $WAIT\n"}

var onlyDataLostScenario = Scenario{
	Shows: msg.Mark("The only member's data is gone, so it is down and every request fails."),
	Fixed: msg.Mark("The member was restored from the backup. It has v1 again, but the later write of v2 is lost."),
	Fault: "snapshot save backup.db --endpoint $M\nrun until c1.exit == 0 within $WAIT\n" + succeeds +
		"crash $M\nwipe $M\n",
	Symptom: "get /config/image\nrun until c1.error contains \"deadline exceeded\" within $WAIT\n",
	Fix: "snapshot restore backup.db --name $M --initial-cluster $CLUSTER " +
		"--initial-advertise-peer-urls $URL " +
		"--data-dir restored\nrun until c1.exit == 0 within $WAIT\nrestart $M --data-dir restored\n",
	Recovery: "run until $M.up and $M.leader != none within $WAIT\nrun 1s\nget /config/image\n" +
		"run until c1.output contains v1 within $WAIT\n"}

var dataLostScenario = Scenario{Peers: true, Alone: &onlyDataLostScenario,
	Shows:    msg.Mark("One member lost its data directory, and exits whenever it starts."),
	Fixed:    msg.Mark("The member was removed and added again, and the leader has sent it the data."),
	Fault:    "crash $M\nwipe $M\nrestart $M --initial-cluster-state existing\n",
	Symptom:  exits,
	Fix:      remove + rejoin,
	Recovery: caughtUp}

var memberRemovedScenario = Scenario{Peers: true,
	Shows:    msg.Mark("One member was removed, and exits whenever it starts with its old data."),
	Fixed:    msg.Mark("The member was wiped and added again, and the leader has sent it the data."),
	Fault:    "run 6s\n" + remove + "run until not $M.up within $WAIT\nrestart $M\n",
	Symptom:  exits,
	Fix:      rejoin,
	Recovery: caughtUp}

var mismatchScenario = Scenario{Peers: true,
	Shows: msg.Mark("One member was restored alone. It runs, but the others reject its messages."),
	Fixed: msg.Mark("The member was removed, wiped and added again, and the leader has sent it the data."),
	Fault: "# A restore with another token gets a new cluster ID.\nsnapshot save backup.db --endpoint $M\n" +
		"run until c1.exit == 0 within $WAIT\ncrash $M\nwipe $M\n" +
		"snapshot restore backup.db --name $M --initial-cluster $CLUSTER --initial-advertise-peer-urls $URL " +
		"--initial-cluster-token other --data-dir restored\nrun until c1.exit == 0 within $WAIT\n" +
		"restart $M --data-dir restored\nrun 1s\n",
	Symptom:  "expect $M.up and $M.leader == none and leaders == 1 for 15s\n",
	Fix:      "crash $M\n" + remove + rejoin,
	Recovery: caughtUp}

var notStartedScenario = Scenario{View: "quorum",
	Shows:    msg.Mark("A member was added but has not started, and it already counts toward the quorum."),
	Fixed:    msg.Mark("The new member was started, and has joined the cluster."),
	Fault:    "run 6s\nmember add $NEW\nrun until c1.exit == 0 within $WAIT\nrun 15s\n",
	Symptom:  "member list --consistency s --endpoint $M\nrun until c1.output contains unstarted within $WAIT\n",
	Fix:      "restart $NEW --initial-cluster-state existing\n",
	Recovery: "run until $NEW.applied > 0 and leaders == 1 within $WAIT\n" + succeeds}

var learnerScenario = Scenario{
	Shows: msg.Mark("A new member receives the log as a learner, but has no vote and refuses writes."),
	Fixed: msg.Mark("The learner was promoted, and now votes. Installers do this once it is reachable and has caught up."),
	Fault: "run 6s\nmember add $NEW --learner\nrun until c1.exit == 0 within $WAIT\n" +
		"restart $NEW --initial-cluster-state existing\nrun until $NEW.applied > 0 within $WAIT\nrun 6s\n",
	Symptom: "member list --endpoint $M\nrun until c1.output contains \", true\" within $WAIT\n" +
		"put /config/image v2 --endpoint $NEW\nrun until c1.error contains learner within $WAIT\n",
	Fix:      "member promote $NEW --endpoint $M\n",
	Recovery: "run until $NEW.role == follower within $WAIT\n"}

var killedScenario = Scenario{Leads: true,
	Shows:    msg.Mark("The leader was told to stop, and shut down cleanly."),
	Fixed:    msg.Mark("The member was started again. On a real cluster, first find out what stopped it."),
	Fault:    "# A supervisor sends SIGTERM.\nstop $M\n",
	Symptom:  exits,
	Fix:      "restart $M\n",
	Recovery: "run until $M.up and $M.leader != none within $WAIT\n" + succeeds}

var unreachableScenario = Scenario{
	Shows:    msg.Mark("One of several possible reasons: the client's member is frozen."),
	Fixed:    msg.Mark("The member runs again, and the client's write succeeds."),
	Fault:    "# One of many reasons: the client's member is frozen.\npause $M\n",
	Symptom:  probe + "run until c1.error contains \"deadline exceeded\" within $WAIT\n",
	Fix:      "resume $M\n",
	Recovery: "run 10s\n" + succeeds}

var diskFullScenario = Scenario{
	Shows:    msg.Mark("One member's disk is full, so it exited at its next write."),
	Fixed:    msg.Mark("Space was freed, and the member was started again."),
	Fault:    "disk $M full\n" + probe,
	Symptom:  exits,
	Fix:      "# Free some space.\ndisk $M ok\nrestart $M\n",
	Recovery: "run until $M.up and $M.leader != none within $WAIT\n" + succeeds}

var corruptScenario = Scenario{Settings: "corrupt-check-time=5s", Peers: true,
	Shows: msg.Mark("One member has a different value, and the CORRUPT alarm now blocks writes."),
	Fixed: msg.Mark("The damaged member was stopped, the alarm was disarmed, and the member was replaced."),
	Fault: "corrupt $M /config/image v7\n",
	Symptom: "run until $PEER.alarms > 0 within $WAIT\nrun 1s\nput /config/image v2 --endpoint $PEER\n" +
		"run until c1.error contains corrupt within $WAIT\n",
	Fix:      "crash $M\nalarm disarm --endpoint $PEER\nrun until c1.exit == 0 within $WAIT\n" + remove + rejoin,
	Recovery: caughtUp + "expect $PEER.alarms == 0 for 10s\n"}

var electionsScenario = Scenario{Settings: "heartbeat-interval=20 election-timeout=100", Peers: true,
	View:     "metrics",
	Shows:    msg.Mark("Ordinary disk delays exceed the election timeout, so the leader keeps changing."),
	Fixed:    msg.Mark("All members were restarted with longer timeouts, and the leader is now stable."),
	Fault:    "disk $ALL slow 60\nload 50/s --client c2\n",
	Symptom:  "run until term > 5 within 2m\n",
	Fix:      "crash $ALL\nrestart $ALL --heartbeat-interval 250 --election-timeout 2500\nrun 1s\n",
	Recovery: "run until leaders == 1 within 2m\nrun 2s\nexpect leaders == 1 for 15s\n"}

var overloadedScenario = Scenario{Settings: "quota-backend-bytes=8589934592", View: "latency",
	Shows:    msg.Mark("Many clients write at once, so every write waits in a queue."),
	Fixed:    msg.Mark("The clients now write less often, and the queue is gone. Note the charts' new scale."),
	Fault:    "load --clients 200 --key-space-size 100 --val-size 320000 --client c2\nrun 300ms\n",
	Symptom:  succeeds + "expect c1.took > 80\n",
	Fix:      "# Slow the client down.\nload 2/s --key-space-size 100 --val-size 320000 --client c2\n",
	Recovery: "run 15s\n" + succeeds + "expect c1.took < 40\n"}

var tooLargeScenario = Scenario{Settings: "max-request-bytes=1572864",
	Shows:    msg.Mark("A client sends a value of 2 MB, and etcd rejects it."),
	Fixed:    msg.Mark("The client now splits the value into two keys of 1 MB each."),
	Fault:    "put /config/bundle --size 2000000\n",
	Symptom:  "run until c1.error contains \"request is too large\" within $WAIT\n",
	Fix:      "put /config/part-a --size 1000000\nrun until done\nput /config/part-b --size 1000000\n",
	Recovery: "run until c1.last == acknowledged within $WAIT\n"}

var compactedScenario = Scenario{View: "keys",
	Shows:    msg.Mark("A client asks for a revision that has been compacted."),
	Fixed:    msg.Mark("The client has read the current revision instead."),
	Fault:    "put /config/image v1\nrun until done\n" + succeeds + caughtUp + compactAll,
	Symptom:  "get /config/image --rev 2\nrun until c1.error contains compacted within $WAIT\n",
	Fix:      "# Start again from the current state.\nget /config/image\n",
	Recovery: "run until c1.last == acknowledged within $WAIT\n"}

var watchCacheScenario = Scenario{View: "watches",
	Shows: msg.Mark("The API server restarted while a client was offline, so its watch cannot resume."),
	Fixed: msg.Mark("The client reconnected, was told that its version was too old, and listed everything again."),
	Fault: "apiserver add\n" + serverReady + "informer add configmaps --client c2\nrun 1s\n" +
		"kubectl create configmap settings\nrun 1s\ncut c2 - a1\nrun 30s\n" +
		"kubectl create configmap flags\nrun 1s\ncrash a1\nrestart a1\n" + serverReady + "run 1s\n",
	Symptom:  "expect c2.objects configmaps == 1\n",
	Fix:      "mend c2 - a1\n",
	Recovery: "run until c2.states configmaps == 2 and c2.objects configmaps == 2 within 2m\nrun 1s\n"}

var leaseScenario = Scenario{View: "keys",
	Shows:    msg.Mark("Nothing renewed the lease, so it expired and its key was deleted."),
	Fixed:    msg.Mark("The client now keeps its lease alive, so the key stays."),
	Fault:    register + "\n",
	Symptom:  "run until value /service/web == up within $WAIT\nrun until value /service/web == none within $WAIT\n",
	Fix:      register + "; etcdctl lease keep-alive $id &\n",
	Recovery: "run until value /service/web == up within $WAIT\nexpect value /service/web == up for 20s\n"}

var authScenario = Scenario{View: "access",
	Shows: msg.Mark("As an example, this user may write only under /orders/, so etcd denies a write elsewhere."),
	Fixed: msg.Mark("The user's role now covers the key, and the same write succeeds."),
	Fault: "shell 'etcdctl user add root:tulip; etcdctl user add shop:fern; etcdctl role add app'\n" +
		"shell 'etcdctl role grant-permission app readwrite /orders/ --prefix; etcdctl user grant-role shop app'\n" +
		"shell 'etcdctl auth enable'\n",
	Symptom:  writeAsShop + "run until c1.error contains \"permission denied\" within $WAIT\n",
	Fix:      "shell 'etcdctl --user root:tulip role grant-permission app readwrite /config/ --prefix'\n",
	Recovery: writeAsShop + "run until c1.last == acknowledged within $WAIT\n"}

const writeAsShop = "put /config/image v2 --user shop:fern\n"
