package runbook

import "github.com/etcdscope/etcdscope/internal/msg"

// Upgrade replaces etcd on one member at a time.
var Upgrade = Recipe{ID: "upgrade", Title: msg.Mark("Upgrade etcd"),
	When: msg.Mark("Use this to move a healthy cluster to a later patch release, or from the latest patch to the " +
		"next minor version. Read that version's upgrade guide first. With three or more members, the cluster keeps " +
		"working. If kubeadm manages etcd, do only the first and last steps. In between, run `kubeadm upgrade " +
		"apply` with a Kubernetes version on one control plane node, then `kubeadm upgrade node` on each of the " +
		"others. That upgrades Kubernetes too, so follow its upgrade guide. By default, kubeadm chooses etcd's " +
		"version."),
	plainWhen: msg.Mark("Use this to move a healthy cluster to a later patch release, or from the latest patch to " +
		"the next minor version. Read that version's upgrade guide first. With three or more members, the cluster " +
		"keeps working."),
	Steps: []Step{
		{Host: anyHost, Block: "before-upgrade",
			Say: msg.Mark("On any member, check the cluster's health and save a backup. Copy it off the machine. " +
				"The table shows each member's version, and which one is the leader.")},
		{Host: upgradedHost, Block: "stop-etcd",
			Say: msg.Mark("Stop etcd on one member. Begin with a follower, and leave the leader for last.")},
		{Host: upgradedHost, Block: "start-etcd",
			Say: msg.Mark("There, install the new etcd, etcdctl and etcdutl, and keep the data directory. For a " +
				"static pod, you install etcd by changing the image in `/etc/kubernetes/stopped-etcd.yaml`. Replace " +
				"any flags that the new version has dropped, which for 3.7 means all that begin with " +
				"`--experimental-`. Also replace `ETCD_EXPERIMENTAL_` variables and `experimental-` settings in a " +
				"configuration file: 3.7 starts with those, but ignores them. Then start etcd."),
			plainSay: msg.Mark("There, install the new etcd, etcdctl and etcdutl, and keep the data directory. " +
				"Replace any flags that the new version has dropped, which for 3.7 means all that begin with " +
				"`--experimental-`. Also replace `ETCD_EXPERIMENTAL_` variables and `experimental-` settings in a " +
				"configuration file: 3.7 starts with those, but ignores them. Then start etcd.")},
		{Host: upgradedHost, Block: "await-members",
			Say: msg.Mark("Wait until all members are healthy, and check this one's `VERSION`. If it doesn't come " +
				"back, read its log. As long as another member has yet to be upgraded, you can put the old version " +
				"back.")},
		{Say: msg.Mark("Repeat steps 2 to 4 for each of the other members. Once the last one runs a new minor " +
			"version, the old version no longer starts with this data.")},
		{Host: anyHost, Block: "version",
			Say: msg.Mark("Check that `etcdserver` is the new release, and that `etcdcluster` has the same minor " +
				"version. That can take a few seconds.")},
	}}

// RenewCertificates renews the certificates that kubeadm issued.
var RenewCertificates = Recipe{ID: "renew-certificates", Title: msg.Mark("Renew certificates"),
	kubernetesOnly: true,
	When: msg.Mark("Use this on a kubeadm cluster with etcd on its control plane nodes, before the certificates " +
		"expire or after. It needs the CAs' keys in `/etc/kubernetes/pki`, but neither a quorum nor an API server, " +
		"and it doesn't touch etcd's data."),
	Steps: []Step{
		{Host: everyNode, Block: "kubeadm-certificates",
			Say: msg.Mark("On every control plane node, check the dates, and that the clock is right. If a " +
				"certificate authority in the second table has expired or is externally managed, this recipe won't " +
				"help.")},
		{Host: everyNode, Block: "renew-certificates",
			Say: msg.Mark("Renew on every control plane node. This keeps the old files in " +
				"`/root/old-certificates-…`. If the API server is down, kubeadm reports that it can't read the " +
				"cluster's configuration, and carries on.")},
		{Host: oneNode, Block: "await-members",
			Say: msg.Mark("On any node, wait until all members are healthy.")},
		{Host: everyNode, Block: "served-certificate",
			Say: msg.Mark("On each node, check that etcd presents the new date. Although kubeadm says to restart " +
				"it, etcd reads its certificate again for every new connection.")},
		{Host: eachNodeInTurn, Block: "restart-kubernetes",
			Say: msg.Mark("Restart the rest of the control plane, which does need it. Take one node at a time, " +
				"and wait for `ok`. A kubelet that hasn't reached an API server since it started won't stop static " +
				"pods, so if they don't stop, wait a minute and run this again. If that fails too, read the " +
				"kubelet's log, because its own certificate may have expired.")},
		{Say: msg.Mark("If your `~/.kube/config` is a copy of `/etc/kubernetes/admin.conf`, copy it again. Do " +
			"the same for any certificates that you copied for backups or monitoring. The kubelets' own " +
			"certificates are not renewed here, so if a node stays `NotReady`, read its kubelet's log.")},
	}}

// EncryptSecrets turns on encryption at rest, or rotates its key.
var EncryptSecrets = Recipe{ID: "encrypt-secrets", Title: msg.Mark("Encrypt Secrets, or rotate their key"),
	kubernetesOnly: true,
	When: msg.Mark("Use this to turn on encryption at rest with kubeadm, and again whenever you want a new key. " +
		"Take a backup first. Finish each step on all control plane nodes before you start the next, or one API " +
		"server will write Secrets that another can't read. If you have only one, the API is down during each " +
		"restart."),
	Steps: []Step{
		{Host: oneNode, Block: "new-encryption-key",
			Say: msg.Mark("On one node, create a key. It goes last in the file, where it can decrypt but is not " +
				"used to encrypt. Keep a copy of the file off the cluster, because losing it loses the Secrets. " +
				"From now on, store copies of `/etc/kubernetes/pki` apart from your etcd backups.")},
		{Host: eachNodeInTurn, Block: "restart-kubernetes",
			Say: msg.Mark("One node at a time, copy that file to the same path, readable only by root. Add " +
				"`--encryption-provider-config=/etc/kubernetes/pki/encryption.json` to " +
				"`/etc/kubernetes/manifests/kube-apiserver.yaml` if it isn't there yet, restart, and wait for `ok`. " +
				"Also add the flag to `apiServer.extraArgs` in the `kubeadm-config` ConfigMap, or the next upgrade " +
				"will drop it. Any control plane node that joins later needs the file too.")},
		{Host: everyNode, Block: "compare-encryption-keys",
			Say: msg.Mark("Check that every node prints the same two lines.")},
		{Host: everyNode, Block: "use-encryption-key",
			Say: msg.Mark("On every node, move the new key to the front, so that it encrypts.")},
		{Host: eachNodeInTurn, Block: "restart-kubernetes",
			Say: msg.Mark("Restart one node at a time, and wait for `ok`.")},
		{Host: oneNode, Block: "rewrite-secrets",
			Say: msg.Mark("On any node, rewrite all Secrets by annotating them with the current time. If any of " +
				"them fails, it is safe to run this again.")},
		{Host: everyNode, Block: "retire-encryption-key",
			Say: msg.Mark("On every node, stop accepting plaintext or the old key. This first checks every Secret " +
				"in etcd. If it lists any, go back to step 4. Save the `encryption.json.old-…` that it leaves, " +
				"because you need that file to restore an earlier backup.")},
		{Host: eachNodeInTurn, Block: "restart-kubernetes",
			Say: msg.Mark("Restart one node at a time, and wait for `ok`.")},
		{Host: oneNode, Block: "compact",
			Say: msg.Mark("The old values are still in etcd's history, so compact it, from any node. Watchers " +
				"that are behind must list again. This saves a backup first, which has the old values too.")},
		{Host: oneNode, Block: "defragment",
			Say: msg.Mark("They can now remain in free pages, which backups include, so defragment. Each member " +
				"serves no requests during its turn.")},
		{Host: oneNode, Block: "backup",
			Say: msg.Mark("Take a new backup. The old values are still in all earlier backups, in copies of the " +
				"data directory, and in the WAL files until etcd purges those. Never delete WAL files yourself. If " +
				"any of these may have leaked, change the passwords and tokens themselves.")},
	}}
