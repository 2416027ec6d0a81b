package runbook

import "github.com/etcdscope/etcdscope/internal/msg"

// Backup saves a snapshot.
var Backup = Recipe{ID: "backup", Title: msg.Mark("Take a backup"),
	When: msg.Mark("Do this at least hourly, and before any upgrade or repair. It needs no quorum, only one member " +
		"that still answers. But a member that is isolated from the others saves stale data, so prefer one that has " +
		"a quorum."),
	Steps: []Step{
		{Host: anyHost, Block: "backup",
			Say: msg.Mark("Save a snapshot in the current directory. Check that the table shows about as many " +
				"keys as you expect. If it ends with a warning, keep the file, and take another backup on a healthy " +
				"member. In a scheduled job, alert on that warning.")},
		{Say: msg.Mark("Copy the file off the machine, and protect it, because it has all your Secrets. On " +
			"Kubernetes, also keep a copy of `/etc/kubernetes/pki`, and of the file or KMS key that " +
			"`--encryption-provider-config` refers to. Without the encryption keys, nobody can read the " +
			"restored Secrets. Store these copies apart from the snapshots, because `pki` may hold the " +
			"encryption key too, and anyone who has both can read the Secrets."),
			plainSay: msg.Mark("Copy the file off the machine, and protect it, because it has all your data.")},
		{Host: backupHost, Block: "check-backup",
			Say: msg.Mark("Check that the copy restores. This needs disk space for a second copy, and doesn't " +
				"touch the cluster. `etcdutl snapshot status` alone is not enough, because it doesn't verify the " +
				"file's checksum.")},
	}}

// Restore makes a new cluster out of a snapshot.
var Restore = Recipe{ID: "restore", Title: msg.Mark("Restore from a backup"),
	Destructive: true,
	When: msg.Mark("Use this when no member has good data. Every write since the backup is lost. Finish each step " +
		"on all hosts before you start the next. To restore again, even from the same backup, start over from the " +
		"first step."),
	Steps: []Step{
		{Host: oneHost, Block: "choose-revision",
			Say: msg.Mark("Choose the revision at which the restored cluster will start. It must be higher than " +
				"any that a client has seen, or watches can silently miss writes. This takes it from the clock, so " +
				"check the date that it prints. Run it only once, and use the result for all members.")},
		{Host: everyHost, Block: "restore-values",
			Say: msg.Mark("Copy the same backup to every host. On each, paste the `REVISION=` line that step 1 " +
				"printed, and set these. `NAME` is that host's member. `CLUSTER` lists all members with their peer " +
				"URLs, and is the same everywhere. Keep these shells open.")},
		{Host: everyHost, Block: "restore",
			Say: msg.Mark("Restore into a new directory on every host. This proves that the backup restores, and " +
				"leaves etcd and its data alone. Go on only if the table shows about as many keys as you expect, " +
				"and the last line is the same on all hosts.")},
		{Host: everyNode, Block: "stop-kubernetes",
			Say:      msg.Mark("On Kubernetes, stop the control plane on every node."),
			plainSay: stopClients},
		{Host: everyHost, Block: "stop-etcd",
			Say: msg.Mark("Stop etcd on every host.")},
		{Host: everyHost, Block: "use-restored",
			Say: msg.Mark("Put the restored data in place on every host. The old data is kept in " +
				"`/var/lib/etcd-old-…`. If etcd runs as its own user, `/var/lib/etcd` must already belong to that " +
				"user.")},
		{Host: everyHost, Block: "start-etcd",
			Say: msg.Mark("Start etcd on every host.")},
		{Host: anyHost, Block: "check-restore",
			Say: msg.Mark("On any host, check that there is one cluster with all its members, and that each has " +
				"the restored data. The last line is the number of keys. If it reports `Active Alarm(s)`, the alarm " +
				"was carried over from the old cluster. Run `etcdctl alarm disarm`, and check again.")},
		{See: &EncryptSecrets, kubernetesOnly: true,
			Say: msg.Mark("If the backup is from before you turned on encryption at rest or changed its key, the " +
				"API servers need the old encryption configuration to read its Secrets. On every node, keep a copy " +
				"of the current file, and put back one that has the backup's key, or the `identity` provider if it " +
				"was not encrypted. The recipe for encrypting Secrets saves these as " +
				"`/etc/kubernetes/pki/encryption.json.old-…`. The restored Secrets stay unencrypted, or keep the " +
				"old key, until you follow that recipe again. It reuses the newest key in that file, so follow it " +
				"twice if you had retired that key. The restore also rolls back the `kubeadm-config` ConfigMap, so " +
				"once the API server is up, check that `apiServer.extraArgs` still has " +
				"`encryption-provider-config`, or the next upgrade will drop the flag.")},
		{Host: everyNode, Block: "start-kubernetes",
			Say: msg.Mark("Start the control plane on every node. Then restart the kubelets and your own " +
				"controllers, so that they rebuild their caches."),
			plainSay: startClients},
	}}

// RecoverObject copies one key from a backup into a running cluster.
var RecoverObject = Recipe{ID: "recover-object", Title: msg.Mark("Recover one deleted object"),
	When: msg.Mark("Use this to bring back one deleted key without rolling back anything else. The cluster keeps " +
		"running. If you still have a Kubernetes object's manifest, apply that instead. This recipe writes directly " +
		"to etcd, which keeps the object's UID, but skips validation and admission, and doesn't check that a " +
		"Service's IP address is still free. Use a backup from the same version of Kubernetes, and of the object's " +
		"CRD if it has one."),
	plainWhen: msg.Mark("Use this to bring back one deleted key without rolling back anything else. The cluster " +
		"keeps running."),
	Steps: []Step{
		{Host: anyHost, Block: "object-values",
			Say: msg.Mark("Copy a backup from before the deletion to a member's host, and set these. Most " +
				"Kubernetes objects have the key `/registry/RESOURCE/NAMESPACE/NAME`. Recover a deleted namespace, " +
				"CRD or owner first: the garbage collector deletes an object whose owner is gone."),
			plainSay: msg.Mark("Copy a backup from before the deletion to a member's host, and set these.")},
		{Host: sameHost, Block: "read-object",
			Say: msg.Mark("Read the key from the backup into `recovered.json`. This runs a temporary etcd that is " +
				"not on the network, so it needs the `etcd` program from your release, and disk space for a copy of " +
				"the backup. If the key isn't there, it lists those with a similar name.")},
		{Host: sameHost, Block: "check-object", kubernetesOnly: true,
			Say: msg.Mark("For a Kubernetes object, check that it is encrypted like the others of its kind, " +
				"because one object that the API server can't decrypt breaks every list that includes it. If this " +
				"fails, go on only once every API server's encryption configuration has the backup's key, or " +
				"`identity` if it was not encrypted.")},
		{Host: sameHost, Block: "put-object",
			Say: msg.Mark("Write the key back. This never overwrites a key that exists. Afterward, delete " +
				"`recovered.json` if the value is secret.")},
		{Host: kubectlHost, Block: "show-object", kubernetesOnly: true,
			Say: msg.Mark("For a Kubernetes object, check that the API server can read it. If it can't, remove " +
				"the key again at once with `etcdctl del`.")},
	}}
