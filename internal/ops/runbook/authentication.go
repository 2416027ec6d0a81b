package runbook

import "github.com/etcdscope/etcdscope/internal/msg"

// EnableAuthentication turns on etcd's own users and roles, once every client has a user.
var EnableAuthentication = Recipe{ID: "enable-authentication", Title: msg.Mark("Turn on authentication"),
	When: msg.Mark("Use this to limit each application to its own keys. The switch takes effect on all members at " +
		"once, and from then on etcd denies every client that has no user, so this creates the users first. It " +
		"needs a quorum, but no restart. Without TLS, passwords and tokens cross the network in the clear."),
	Steps: []Step{
		{Host: anyHost, Block: "backup",
			Say: msg.Mark("On any member, save a backup. Restoring it turns authentication off again, but also " +
				"loses every later write.")},
		{Host: sameHost, Block: "create-root",
			Say: msg.Mark("Choose a password for `root`, and store it somewhere that doesn't depend on this " +
				"cluster. If that user already exists, this replaces its password, so that you know it.")},
		{Host: sameHost, Block: "user-values",
			Say: msg.Mark("Choose a user name for an application, and the prefix of its keys. End the prefix with " +
				"a slash, because `/orders` also covers `/orders-archive`. If the application has a client " +
				"certificate and etcd has `--client-cert-auth`, use the certificate's common name and set " +
				"`APP_LOGIN=certificate`. That user gets no password.")},
		{Host: sameHost, Block: "create-user",
			Say: msg.Mark("Create that user, with a role of the same name, and check the permissions that it " +
				"prints. Repeat steps 3 and 4 for every application and every prefix, and change `readwrite` to " +
				"`read` where that is enough. Grants add up, and `etcdctl role revoke-permission` removes a wrong " +
				"one.")},
		{Host: everyHost, Block: "backup-user",
			Say: msg.Mark("Backups and the other recipes need the `root` role, so grant it to the client certificate " +
				"that etcdctl uses on each host, and on any host that you add later. Don't choose one that " +
				"applications share. This refuses etcd's server certificate, because the JSON gateway, which is on " +
				"by default, connects with it and can let other clients use its role. If a scheduled job uses " +
				"`server.crt`, switch it to a client certificate now, before you turn authentication on. If a job " +
				"that backs up, compacts or defragments has its own certificate, repeat this with that one in " +
				"`ETCDCTL_CERT` and `ETCDCTL_KEY`. Without `--client-cert-auth`, give those jobs " +
				"`ETCDCTL_USER=root:PASSWORD` now instead.")},
		{Host: anyHost, Block: "kubernetes-users", kubernetesOnly: true,
			Say: msg.Mark("If Kubernetes uses this etcd, create users for the certificates of the API server and " +
				"kubeadm, or the API will go down. They get the `root` role, because the API server compacts and " +
				"kubeadm changes members.")},
		{Say: msg.Mark("Give each application its user name and password now. etcd's Go client carries on while " +
			"authentication is off, but other libraries may fail to log in until the next step. " +
			"Clients of the JSON gateway need a token, and are rejected if their certificate has a common name.")},
		{Host: anyHost, Block: "enable-authentication",
			Say: msg.Mark("Turn it on, and then type root's password to check it. If the password is rejected, " +
				"authentication stays on, so paste this again. Don't leave a password empty here or in the next " +
				"step, because etcdctl would use your certificate instead.")},
		{Host: anyHost, Block: "check-logins",
			Say: msg.Mark("In the shell of step 3, check that the application's user can log in. Then check the " +
				"applications themselves. Watches that were already open keep working until they reconnect, so " +
				"restart one instance to be sure.")},
		{Host: kubectlHost, Block: "check-api-server", kubernetesOnly: true,
			Say: msg.Mark("If Kubernetes uses this etcd, check that the API server can still read from it.")},
		{Host: everyHost, Block: "backup",
			Say: msg.Mark("Check that backups still work on every host. If your jobs log in with a password, first " +
				"export the same `ETCDCTL_USER` here. Then run each scheduled job once and check its file, because " +
				"a job that etcd rejects can go unnoticed until you need a backup.")},
	},
	Undo: &Step{Host: anyHost, Block: "disable-authentication",
		Say: msg.Mark("If an application is locked out, turn authentication off while you fix its user. If root's " +
			"password is lost and etcd has `--client-cert-auth`, unset `ETCDCTL_USER` and run `etcdctl auth " +
			"disable` with any certificate whose user has the `root` role, such as the one from step 5.")}}
