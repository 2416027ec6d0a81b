package runbook

import (
	"slices"

	"github.com/etcdscope/etcdscope/internal/msg"
)

// The distributions' own versions of the recipes, by the ID of the usual one. Each follows its makers' documentation.

// variant returns a recipe with the purpose of the usual one, and other steps.
func variant(usual *Recipe, steps ...Step) *Recipe {
	r := *usual
	r.Steps = steps
	r.Undo = nil // It refers to the usual steps.
	if usual == &Replace {
		r.When = msg.Mark("Use this when one member's data or machine is lost or damaged, and the others still have a " +
			"quorum.")
	}
	return &r
}

func byID(recipes ...*Recipe) map[string]*Recipe {
	all := map[string]*Recipe{}
	for _, r := range recipes {
		all[r.ID] = r
	}
	return all
}

var (
	defragmentEach = msg.Mark("Defragment each member in turn, a minute apart and with the leader last. If the " +
		"command times out, wait until that member answers again before you go on.")
	disarmOrRaise = msg.Mark("Disarm the alarm. If it comes back, the data is too large: raise the quota, " +
		"disarm it again, and then delete what has piled up.")
	compareMembers = msg.Mark("Compare the members. The damaged one differs from the majority, and is not always the " +
		"one that the alarm names. If no majority agrees, restore from a backup instead.")
	disarmHealthy = msg.Mark("Disarm the alarm through a healthy member.")
	oldAlarms     = msg.Mark("The database keeps any alarm that was on when it was saved. If writes still fail because " +
		"of one, disarm it.")

	checkBackup = Step{Host: backupHost, Block: "check-backup",
		Say: msg.Mark("Before you change anything, install etcdutl and check that the snapshot restores. If it is " +
			"compressed, unpack it first. The table should show about as many keys as you expect.")}
	// restartClients ends the procedures that have no way to choose the new revision.
	restartClients = Step{
		Say: msg.Mark("This procedure can move the revision backward, and a watch that outlives it then silently " +
			"misses writes. Restart every client that kept running, including any kubelets and controllers, each " +
			"time you follow it.")}
)

// rancherRecipes returns the recipes of k3s or RKE2, which share their code for etcd.
func rancherRecipes(id string) map[string]*Recipe {
	connect := Step{Say: msg.Mark("Install etcdctl on a healthy server, and set it up in a root shell."),
		Block: id + "/connect"}
	stop := Step{Say: msg.Mark("Stop every server."), Block: id + "/stop"}
	stopBroken := Step{Say: msg.Mark("Log in to the broken server, and stop it there."),
		Block: id + "/stop"}
	deleteNode := Step{Say: msg.Mark("On a healthy server, delete the broken one's Node, which also removes its member."),
		Block: id + "/delete-node"}
	join := Step{Say: msg.Mark("On the broken server, first set `server` to a healthy one, and `token` to the cluster's " +
		"token. Without `server`, it would start a new, empty cluster. Then move the old data aside and start it."),
		Block: id + "/rejoin"}
	rejoin := Step{Say: msg.Mark("Go on only once `kubectl get nodes` works on the first server. On each other one " +
		"in turn, set `server` to the first one and `token` to its token. Then move the old data aside and start it."),
		Block: id + "/rejoin"}
	raise := Step{Say: msg.Mark("If the servers keep exiting, raise `quota-backend-bytes` under `etcd-arg` on each " +
		"one and restart it. A starting server defragments its database and disarms the alarm.")}
	compare := Step{Say: msg.Mark("Compare the members, even if the alarm is gone: some releases disarm it when they " +
		"restart. The damaged one differs from the majority. If no majority agrees, restore from a backup instead."),
		Block: "hashes"}
	return byID(
		variant(&Defragment, append([]Step{connect}, Defragment.Steps...)...),
		variant(&NoSpace, append([]Step{raise, connect}, NoSpace.Steps...)...),
		variant(&Replace, stopBroken, deleteNode, join),
		variant(&Corrupt, connect, compare, stopBroken,
			Step{Say: msg.Mark("Back on the healthy server, disarm the alarm."),
				Block: "k3s/disarm"}, deleteNode, join),
		variant(&Survivor, stop,
			Step{Say: msg.Mark("On the survivor, take any `server` setting out of its configuration. Then copy the data, " +
				"make it the only member and start it."),
				Block: id + "/reset"}, rejoin, restartClients),
		variant(&Restore, checkBackup, stop,
			Step{Say: msg.Mark("On the first server, take any `server` setting out of its configuration. Then restore a " +
				"snapshot and start it. By default, one is taken every 12 hours."),
				Block: id + "/restore"}, rejoin, restartClients))
}

func talosRecipes() map[string]*Recipe {
	remove := Step{Say: msg.Mark("Save a snapshot from a healthy node, and remove the broken member through it, " +
		"which also stops it. Skip this if `talosctl etcd members` no longer lists it."),
		Block: "talos/remove"}
	wipeOne := Step{Say: msg.Mark("Wipe the broken node's data. It joins again by itself."),
		Block: "talos/wipe-removed"}
	wipeAll := Step{Say: msg.Mark("Wipe etcd's data on every control plane node that still runs, and wait until etcd is " +
		"`Preparing` on all of them. Keep the others off until their disks are wiped, or they can bring the old " +
		"cluster back."),
		Block: "talos/wipe"}
	noSpace := variant(&NoSpace, Step{Say: defragmentEach, Block: "talos/defragment"},
		Step{Say: disarmOrRaise, Block: "talos/disarm"})
	noSpace.When = msg.Mark("Use this when the NOSPACE alarm is on. It frees the unused space in each database file.")
	bootstrap := msg.Mark("Start a new cluster from the file, on one node.")
	return byID(
		variant(&Defragment, Step{Say: defragmentEach, Block: "talos/defragment"}),
		noSpace,
		variant(&Replace, remove, wipeOne),
		variant(&Corrupt, Step{Say: compareMembers, Block: "talos/hashes"}, remove,
			Step{Say: disarmHealthy, Block: "talos/disarm-healthy"}, wipeOne),
		variant(&Survivor,
			Step{Say: msg.Mark("Copy the survivor's database to your machine. Check that the table shows about as many keys " +
				"as you expect, because the next step erases the original."),
				Block: "talos/copy"},
			wipeAll, Step{Say: bootstrap, Block: "talos/recover-copy"},
			Step{Say: oldAlarms, Block: "talos/disarm"}, restartClients),
		variant(&Restore,
			Step{Say: msg.Mark("Check your snapshot. The table should show about as many keys as you expect. Talos takes no " +
				"snapshots by itself."),
				Block: "talos/check"},
			Step{Say: msg.Mark("Keep a copy of the old data, which the next step erases."),
				Block: "talos/keep"},
			wipeAll, Step{Say: bootstrap, Block: "talos/recover"},
			Step{Say: oldAlarms, Block: "talos/disarm"}, restartClients))
}

func openShiftRecipes() map[string]*Recipe {
	logIn := Step{Say: msg.Mark("While an alarm is on, `oc login` and `oc debug` fail, because they write. Use " +
		"the installer's kubeconfig, or log in to a healthy control plane node with SSH and run this as root."),
		Block: "openshift/log-in"}
	manual := msg.Mark("The steps differ between releases, so follow the linked procedure for yours. This is its " +
		"central command.")
	replace := Step{Say: msg.Mark("Replace the member. The steps differ between releases, so follow the linked " +
		"procedure for yours. This is its central command."),
		Block: "openshift/replace"}
	return byID(
		variant(&Defragment, Step{Say: defragmentEach, Block: "openshift/defragment"}),
		variant(&NoSpace, logIn, Step{Say: msg.Mark("Compact the history."), Block: "openshift/compact"},
			Step{Say: defragmentEach, Block: "openshift/defragment"},
			Step{Say: msg.Mark("Disarm the alarm. If it comes back, delete what has piled up and repeat these steps."),
				Block: "openshift/disarm"}),
		variant(&Replace, replace),
		variant(&Corrupt, logIn, Step{Say: compareMembers, Block: "openshift/hashes"},
			Step{Say: msg.Mark("Log in to the damaged node with SSH, and stop etcd there."),
				Block: "openshift/stop"},
			Step{Say: disarmHealthy, Block: "openshift/disarm"}, replace),
		variant(&Survivor, Step{Say: manual, Block: "openshift/quorum"}, restartClients),
		variant(&Restore, checkBackup, Step{Say: manual, Block: "openshift/restore"}, restartClients))
}

func dockerRecipes() map[string]*Recipe {
	connect := Step{Say: msg.Mark("Make etcdctl run inside a healthy container, in this shell."),
		Block: "docker/connect"}
	defragment := Step{Say: defragmentEach, Block: "docker/defragment"}
	stop := Step{Say: msg.Mark("Stop the broken container."), Block: "docker/stop"}
	replace := []Step{{Say: msg.Mark("Remove its member, and add it again."), Block: "docker/add-again"},
		{Say: msg.Mark("In the Compose file, give its service a new, empty volume, and keep the old one " +
			"for now. Set its initial cluster and initial cluster state to what the last step printed, and start it. " +
			"If Bitnami's image keeps logging `Failed to add self to cluster`, skip its setup with `command: env " +
			"/opt/bitnami/scripts/etcd/run.sh`, and rename any `ETCD_CFG_` variables to `ETCD_`."),
			Block: "docker/recreate"}}
	stopAll := Step{Say: msg.Mark("Stop every etcd container, and their clients. If one keeps its data outside a " +
		"volume, copy that out with `docker cp`, because starting it with a new mount deletes the container."),
		Block: "docker/stop-all"}
	restore := msg.Mark("Make a new data directory for each member. Use etcdutl from the latest patch release of " +
		"your version of etcd, or `command etcdctl` for 3.4.")
	start := Step{Say: msg.Mark("In the Compose file, mount each new directory as that member's `--data-dir`, and " +
		"keep the old volumes. Give the directories to the containers' user, which is 1001 in Bitnami's image. Then " +
		"start them."),
		Block: "docker/start-all"}
	chooseRevision := Restore.Steps[0]
	check := Step{Say: msg.Mark("Check that every member has the restored data."), Block: "docker/check-restore"}
	return byID(
		variant(&Defragment, connect, defragment),
		variant(&NoSpace, connect, Step{Say: compactHistory, Block: "docker/compact"}, defragment,
			Step{Say: disarmOrRaise, Block: "docker/disarm"}),
		variant(&Replace, append([]Step{connect, stop}, replace...)...),
		variant(&Corrupt, append([]Step{connect, {Say: compareMembers, Block: "docker/hashes"}, stop,
			{Say: disarmHealthy, Block: "docker/disarm"}}, replace...)...),
		variant(&Survivor, stopAll, Step{Say: msg.Mark("Copy the survivor's database."), Block: "docker/copy"},
			chooseRevision, Step{Say: restore, Block: "docker/restore-copy"}, start, connect, check, Step{Say: oldAlarms}),
		variant(&Restore, chooseRevision, Step{Say: restore, Block: "docker/restore"},
			stopAll, start, connect, check, Step{Say: oldAlarms}))
}

var compactHistory = msg.Mark("Compact the history, which etcd does not do by default.")

func bitnamiRecipes() map[string]*Recipe {
	connect := Step{Say: msg.Mark("Make etcdctl run inside a pod, in this shell."),
		Block: "bitnami/connect"}
	keep := Step{Say: msg.Mark("Copy the databases to your machine at once, and don't restart any pod. With " +
		"`disasterRecovery.enabled`, a pod that starts while the others are unhealthy deletes its data and restores the " +
		"last snapshot. A failing liveness probe can cause that too."),
		Block: "bitnami/keep"}
	letJoin := Step{Say: msg.Mark("If this prints a setting, an empty pod would not join. In that case, run `helm " +
		"upgrade` with `--reuse-values` and the release's current `--version`, and set " +
		"`initialClusterState=existing`, `startFromSnapshot.enabled=false` and `updateStrategy.type=OnDelete`. If " +
		"etcd is part of another chart, put `etcd.` before each. The last one keeps the other pods from " +
		"restarting, so change it back once all are healthy."),
		Block: "bitnami/can-join"}
	defragment := Step{Say: defragmentEach, Block: "bitnami/defragment"}
	replace := Step{Say: msg.Mark("Through a healthy pod, save a snapshot and remove the broken member. Then delete " +
		"its pod and volume. It joins again when it starts."),
		Block: "bitnami/replace"}
	restore := []Step{
		{Say: msg.Mark("Save the release's values. In the file, set `auth.rbac.rootPassword` to the old password, " +
			"and remove any `fullnameOverride` and `initialClusterState`. If etcd is part of another chart, keep " +
			"only what is under `etcd:`, and move it to the top level."),
			Block: "bitnami/values"},
		{Say: msg.Mark("Put the snapshot on a volume that all pods can mount, and install a new release from it."),
			Block: "bitnami/restore"},
		{Say: msg.Mark("Once it runs, check that it has about as many keys as you expect."),
			Block: "bitnami/count"},
		{Say: oldAlarms},
		{Say: msg.Mark("Point the clients at `etcd-restored`. Copy the snapshot elsewhere, because `disasterRecovery` " +
			"deletes old snapshots once it is on again. Then turn `startFromSnapshot` off, or a pod with an empty volume " +
			"will restore the old snapshot again.")},
		restartClients}
	return byID(
		variant(&Defragment, connect, defragment),
		variant(&NoSpace, keep, connect, Step{Say: compactHistory, Block: "bitnami/compact"}, defragment,
			Step{Say: disarmOrRaise, Block: "bitnami/disarm"}),
		variant(&Replace, connect, letJoin, replace),
		variant(&Corrupt, keep, connect, Step{Say: compareMembers, Block: "bitnami/hashes"}, letJoin,
			Step{Say: disarmHealthy, Block: "bitnami/disarm"}, replace),
		variant(&Survivor, slices.Concat([]Step{keep, {Say: msg.Mark("Turn the survivor's copy into a snapshot, with " +
			"etcd's own programs on your machine."),
			Block: "bitnami/save"}}, restore)...),
		variant(&Restore, append([]Step{checkBackup}, restore...)...))
}
