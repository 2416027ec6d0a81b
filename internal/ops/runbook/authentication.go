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
				"certificate and etcd has `--client-cert-auth`, use the certificate's common name, and it will " +
				"need no password.")},
		{Host: sameHost, Block: "create-user",
			Say: msg.Mark("Create that user, with a role of the same name. Repeat steps 3 and 4 for every " +
				"application and every prefix, and change `readwrite` to `read` where that is enough. Grants add " +
				"up, so undo a wrong one with `etcdctl role revoke-permission`. Jobs that take backups, " +
				"compact or defragment need the `root` role instead.")},
		{Host: sameHost, Block: "kubernetes-users", kubernetesOnly: true,
			Say: msg.Mark("If Kubernetes uses this etcd, create users for the certificates of the API server and " +
				"kubeadm, or the API will go down. They get the `root` role, because the API server compacts and " +
				"kubeadm changes members.")},
		{Say: msg.Mark("Give each application its user name and password now. etcd's Go client carries on while " +
			"authentication is off, but other libraries may fail to log in until the next step. " +
			"Clients of the JSON gateway need a token, and are rejected if their certificate has a common name.")},
		{Host: sameHost, Block: "enable-authentication",
			Say: msg.Mark("Turn it on, and type root's password. The warning that authentication is not enabled " +
				"comes from etcdctl's login, and is expected.")},
		{Host: sameHost, Block: "check-logins",
			Say: msg.Mark("Check that root and the application's user can log in, and that the user has only the " +
				"permissions you meant to grant. Then check the applications themselves. Watches that were already " +
				"open keep working until they reconnect, so restart one instance to be sure.")},
		{Host: kubectlHost, Block: "check-api-server", kubernetesOnly: true,
			Say: msg.Mark("If Kubernetes uses this etcd, check that the API server can still read from it.")},
		{Host: sameHost, Block: "disable-authentication",
			Say: msg.Mark("If an application is locked out, turn authentication off while you fix its user. If " +
				"root's password is lost and etcd has `--client-cert-auth`, a certificate with the common name " +
				"`root` works in its place: run `etcdctl auth disable` with that.")},
	}}
