package messages

import (
	"strings"

	"github.com/etcdscope/etcdscope/internal/msg"
)

// LookupError returns the meaning of an error of etcd's API that is anywhere in a text, or nil.
func LookupError(text string) *Meaning {
	for i := range apiErrors {
		for _, known := range apiErrors[i].texts {
			if strings.Contains(text, known) {
				return &apiErrors[i].meaning
			}
		}
	}
	return nil
}

// apiErrors is the errors that no rule of Diagnose matches. Most are about one request, not about the cluster.
var apiErrors = []struct {
	texts   []string
	meaning Meaning
}{
	{[]string{"etcdserver: key is not provided"},
		Meaning{ID: "empty-key", Refusal: true,
			Says: msg.Mark("The request has an empty key. Look for an unset variable or prefix in the client.")}},
	{[]string{"etcdserver: key not found", "etcdserver: value is provided",
		"etcdserver: lease is provided"},
		Meaning{ID: "keep-value", Refusal: true,
			Says: msg.Mark("A put asked to keep the key's value or lease, as with `--ignore-value` or " +
				"`--ignore-lease`. The key must then exist, and the put must leave out what it keeps.")}},
	{[]string{"etcdserver: duplicate key given in txn request"},
		Meaning{ID: "duplicate-key", Refusal: true,
			Says: msg.Mark("A transaction writes the same key twice, or both writes and deletes it. Merge those " +
				"operations, or use two transactions.")}},
	{[]string{"etcdserver: invalid sort option", "etcdserver: invalid client api version",
		"etcdserver: unknown method", "RangeStream does not support",
		`"leader" field must be provided`},
		Meaning{ID: "invalid-request", Refusal: true,
			Says: msg.Mark("The request has a missing or invalid option, or one that this version of etcd does not " +
				"support. Check the client's code and the version of its library.")}},
	{[]string{"required revision is a future revision"},
		Meaning{ID: "future-revision", Refusal: true,
			Says: msg.Mark("The client asked for a revision that this member has not reached. If the cluster was " +
				"restored or recreated, restart its clients. Otherwise, compare the revisions in `etcdctl endpoint " +
				"status --cluster -w json`.")}},
	{[]string{"etcdserver: lease already exists"},
		Meaning{ID: "lease-exists", Refusal: true,
			Says: msg.Mark("The client asked for a lease ID that is taken, perhaps by its own earlier try. With ID " +
				"0, etcd chooses a free one.")}},
	{[]string{"etcdserver: too large lease TTL"},
		Meaning{ID: "lease-ttl", Refusal: true,
			Says: msg.Mark("A lease's TTL is in seconds, and can be at most 9,000,000,000. The client may be passing " +
				"nanoseconds.")}},
	{[]string{"mvcc: watcher range is empty", "mvcc: duplicate watch ID",
		"mvcc: watcher does not exist"},
		Meaning{ID: "invalid-watch", Refusal: true,
			Says: msg.Mark("A watch request has a range that does not end after its start, or a watch ID that is " +
				"taken or unknown. Check the client's code.")}},
	{[]string{"etcdserver: request canceled", "etcdserver: request cancelled",
		"etcdserver: watch canceled"},
		Meaning{ID: "canceled", Refusal: true,
			Says: msg.Mark("The request or watch was canceled, usually because its client gave up or disconnected. A " +
				"canceled write may still have been applied.")}},
	{[]string{"etcdserver: given member URLs are invalid"},
		Meaning{ID: "member-urls", Refusal: true,
			Says: msg.Mark("A peer URL needs a scheme, a host and a port, and no path, as in " +
				"`https://10.0.0.4:2380`.")}},
	{[]string{"etcdserver: member not found"},
		Meaning{ID: "member-not-found", Refusal: true,
			Says: msg.Mark("No member has that ID, so it was mistyped or has been removed. `etcdctl member list` " +
				"shows the current IDs.")}},
	{[]string{"etcdserver: can only promote a learner member"},
		Meaning{ID: "not-learner", Refusal: true,
			Says: msg.Mark("That member already votes, so it needs no promotion.")}},
	{[]string{"etcdserver: not leader"},
		Meaning{ID: "not-leader", Refusal: true,
			Says: msg.Mark("Only the leader can do this. For `etcdctl move-leader`, put the leader's address in " +
				"`--endpoints`.")}},
	{[]string{"etcdserver: bad leader transferee"},
		Meaning{ID: "transferee", Refusal: true,
			Says: msg.Mark("Leadership can only go to a voting member. Check the ID in `etcdctl member list`.")}},
	{[]string{"etcdserver: not capable"},
		Meaning{ID: "not-capable", Refusal: true,
			Says: msg.Mark("The member does not know the cluster's version yet, so it serves no requests. If this " +
				"lasts after startup, check that it reaches a quorum.")}},
	{[]string{"etcdserver: server stopped"},
		Meaning{ID: "server-stopped", Refusal: true, Suggests: []string{"member-down"},
			Says: msg.Mark("The member was shutting down when the request arrived. Its own log says why.")}},
	{[]string{"etcdserver: root user does not exist", "etcdserver: root user does not have root role"},
		Meaning{ID: "no-root", Refusal: true, Suggests: []string{"auth"},
			Says: msg.Mark("Authentication cannot be enabled until there is a user `root` with the role `root`.")}},
	{[]string{"etcdserver: user name already exists", "etcdserver: role name already exists"},
		Meaning{ID: "auth-exists", Refusal: true,
			Says: msg.Mark("That user or role already exists. This is normal when a setup script runs again.")}},
	{[]string{"etcdserver: role name not found", "etcdserver: role name is empty",
		"etcdserver: role is not granted to the user", "etcdserver: permission is not granted to the role",
		"etcdserver: permission not given"},
		Meaning{ID: "auth-missing", Refusal: true, Suggests: []string{"auth"},
			Says: msg.Mark("A change to users or roles names a role or a permission that is missing or was never " +
				"granted. Check it with `etcdctl user get` and `etcdctl role get`.")}},
	{[]string{"etcdserver: invalid auth management"},
		Meaning{ID: "auth-management", Refusal: true, Suggests: []string{"auth"},
			Says: msg.Mark("etcd refused to take away root's access while authentication is on, or to grant an " +
				"invalid key range.")}},
	{[]string{"password was given for no password user", "token signing attempted with verify-only key"},
		Meaning{ID: "cannot-log-in", Refusal: true, Suggests: []string{"auth"},
			Says: msg.Mark("Logging in with a password is not possible, because the user has none or the member has " +
				"no private key to sign tokens with.")}},
	{[]string{"etcdserver: wrong downgrade target version format", "etcdserver: invalid downgrade target version"},
		Meaning{ID: "downgrade-target", Refusal: true,
			Says: msg.Mark("A downgrade must name the minor version just below the cluster's, such as `3.6` for a " +
				"cluster on 3.7.")}},
	{[]string{"etcdserver: cluster has a downgrade job in progress", "etcdserver: no inflight downgrade job",
		"etcdserver: cluster version not found during downgrade"},
		Meaning{ID: "downgrade-state", Refusal: true,
			Says: msg.Mark("A downgrade can be enabled only once, when the cluster's version is known, and canceled " +
				"only while it is enabled. `etcdctl endpoint status -w table` shows its state.")}},
}
