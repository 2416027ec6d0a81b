package script

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/msg"
)

// Category groups the verbs in help and documentation.
type Category string

// The categories, in the order in which help lists them.
const (
	Data       Category = "keys and values"
	Following  Category = "watches, leases and locks"
	Processes  Category = "members"
	Membership Category = "membership and maintenance"
	Network    Category = "network"
	Messages   Category = "single messages"
	Workload   Category = "workload"
	Kubernetes Category = "Kubernetes"
	Scripting  Category = "script lines"

	access Category = "users and roles"
)

var categories = [...]Category{Data, Following, Membership, access, Processes, Network, Messages, Workload,
	Kubernetes, Scripting}

// Message returns the category's heading.
func (c Category) Message() msg.Text {
	switch c {
	case Data:
		return msg.New("keys and values")
	case Following:
		return msg.New("watches, leases and locks")
	case Processes:
		return msg.New("members")
	case Membership:
		return msg.New("membership and maintenance")
	case access:
		return msg.New("users and roles")
	case Network:
		return msg.New("network")
	case Messages:
		return msg.New("individual messages")
	case Workload:
		return msg.New("workload")
	case Scripting:
		return msg.New("script statements")
	}
	return msg.Raw(string(c))
}

// Verb is the first word of a line, or the first two, with all there is to say about it.
type Verb struct {
	Name     string
	Category Category
	Usage    string
	Help     string // one sentence
	Examples []string

	args    []kind // what stands behind the verb, for completion
	flags   []string
	etcdctl bool // it also has the flags of each of etcdctl's commands
}

// kind is what an argument names. Completion offers things of that kind.
type kind uint8

const (
	aSwitch kind = iota // nothing: of a flag without a value
	aText               // free text: nothing to offer
	aKey
	aMember
	aClient
	aPlace // whatever messages travel between
	aArrow
	aLatency
	aGroups
	aMessage
	aRate
	aDisk
	aNumber
	aShare
	aLease
	aTime
	aChoice  // of a flag with choices
	aBlock   // if, then or else
	aProcess // a member or an API server
	aServer
	aResource
	aController
	aVerb
	aRule
	aCertificate
	aPermission
	aMachine // a place, but not a site
	aSite
)

// common are the flags of each of etcdctl's commands, commonUsage how its line shows them.
var common = []string{"--hex", "-w", "--client", "--endpoint"}

const commonUsage = " [-w simple|fields|json|table] [--hex] [--client c1] [--endpoint n2]"

// allFlags returns the flags of a verb, with those that all commands of etcdctl have.
func (v *Verb) allFlags() []string {
	if v.etcdctl {
		return slices.Concat(v.flags, common)
	}
	return v.flags
}

// verbs is the one table of the language. Parsing checks flags against it; help, completion, suggestions and the
// documentation are made from it. What it calls Scripting are statements: ParseScript knows them, Parse does not.
var verbs = [...]Verb{
	{
		Name: "put", Category: Data,
		Usage: "put KEY VALUE|--size N|--ignore-value [--lease ID] [--prev-kv] [--ignore-lease]" + commonUsage,
		Help:  msg.Mark("Writes a value to a key."),
		Examples: []string{"put /pods/pod1 data1", `put greeting "hello world" --endpoint n2`,
			"put a 1 --lease 694d9c3b2f1a0c05 --prev-kv", "put big --size 1400000"},
		args: []kind{aKey, aText}, flags: []string{"--lease", "--prev-kv", "--ignore-value", "--ignore-lease", "--size"},
		etcdctl: true,
	}, {
		Name: "get", Category: Data,
		Usage: "get KEY [RANGE_END] [--prefix] [--from-key] [--rev N] [--consistency l|s] [--order ASCEND|DESCEND] " +
			"[--sort-by " +
			"CREATE|KEY|MODIFY|VALUE|VERSION] [--limit N] [--keys-only] [--count-only] [--min-create-rev N] " +
			"[--max-create-rev N] " +
			"[--min-mod-rev N] [--max-mod-rev N] [--print-value-only]" + commonUsage,
		Help: msg.Mark("Reads a key, a range of keys, or all keys with a prefix, at the current or an earlier revision."),
		Examples: []string{"get /pods/pod1", "get /pods/ --prefix --rev 4", "get a c --consistency s --endpoint n3",
			"get a --from-key --order DESCEND --sort-by MODIFY --limit 3", `get "" --prefix --count-only -w fields`},
		args: []kind{aKey, aKey},
		flags: []string{"--prefix", "--from-key", "--rev", "--consistency", "--order", "--sort-by", "--limit", "--keys-only",
			"--count-only",
			"--min-create-rev", "--max-create-rev", "--min-mod-rev", "--max-mod-rev", "--print-value-only"}, etcdctl: true,
	}, {
		Name: "del", Category: Data, Usage: "del KEY [RANGE_END] [--prefix] [--from-key] [--prev-kv] [--range]" + commonUsage,
		Help:     msg.Mark("Deletes a key, a range of keys, or all keys with a prefix."),
		Examples: []string{"del /pods/pod1", "del /pods/ --prefix", "del a c --prev-kv --range"},
		args:     []kind{aKey, aKey}, flags: []string{"--prefix", "--from-key", "--prev-kv", "--range"}, etcdctl: true,
	}, {
		Name: "txn", Category: Data, Usage: "txn [if COMPARE …] [then OPERATION …] [else OPERATION …]" + commonUsage,
		Help: msg.Mark("Runs a transaction: the then operations if all comparisons are true, otherwise the else " +
			"operations. Quote " +
			"each comparison and operation."),
		Examples: []string{`txn if 'mod("a") = "0"' then "put a 1" else "get a"`,
			`txn if 'value("lock") = "me"' 'version("lock") < "5"' then "del lock" "get b --prefix"`},
		args: []kind{aBlock}, etcdctl: true,
	}, {
		Name: "shell", Category: Data, Usage: "shell TEXT [--client c1]",
		Help: msg.Mark("Runs shell commands, with variables, pipes, files, aliases and jobs. In the console, you can " +
			"omit the word shell, and vi FILE opens an editor."),
		Examples: []string{`shell "etcdctl get a | wc -l"`, `shell 'x=$(etcdctl get a); etcdctl put b "$x"' --client c2`},
		args:     []kind{aText}, flags: []string{"--client"},
	}, {
		Name: "compaction", Category: Data, Usage: "compaction REVISION [--physical]" + commonUsage,
		Help:     msg.Mark("Compacts the key-value history, discarding superseded versions before a revision."),
		Examples: []string{"compaction 7", "compaction 7 --physical"}, args: []kind{aNumber}, flags: []string{"--physical"},
		etcdctl: true,
	}, {
		Name: "watch", Category: Following,
		Usage: "watch KEY [RANGE_END] [--prefix] [--rev N] [--prev-kv] [--progress-notify] [--filter-put] " +
			"[--filter-delete] [--fragment] [--watchers N]" +
			commonUsage + " [-- COMMAND …]",
		Help: msg.Mark("Watches keys for changes, starting now or at a revision, and can run a command for each event. Use " +
			"--watchers to simulate many watchers on one connection. The --filter-put, --filter-delete and --fragment " +
			"flags match the Go client's options."),
		Examples: []string{"watch /pods/ --prefix", "watch a --rev 4 --prev-kv", "watch /pods/ --prefix --watchers 1000"},
		args:     []kind{aKey, aKey}, etcdctl: true,
		flags: []string{"--prefix", "--rev", "--prev-kv", "--progress-notify", "--filter-put", "--filter-delete",
			"--fragment", "--watchers"},
	}, {
		Name: "unwatch", Category: Following, Usage: "unwatch [NUMBER] [--client c1]",
		Help:     msg.Mark("Cancels one of a client's watches (numbered from 1), or all of them."),
		Examples: []string{"unwatch", "unwatch 2 --client c2"}, flags: []string{"--client"},
	}, {
		Name: "progress", Category: Following, Usage: "progress [NUMBER] [--client c1]",
		Help:     msg.Mark("Requests a progress notification for a client's watches, like progress in etcdctl watch -i."),
		Examples: []string{"progress", "progress 2 --client c2"}, flags: []string{"--client"},
	}, {
		Name: "lease grant", Category: Following, Usage: "lease grant SECONDS" + commonUsage,
		Help:     msg.Mark("Creates a lease. Keys attached to the lease are deleted when it expires."),
		Examples: []string{"lease grant 10"}, args: []kind{aNumber}, etcdctl: true,
	}, {
		Name: "lease revoke", Category: Following, Usage: "lease revoke ID" + commonUsage,
		Help:     msg.Mark("Revokes a lease and deletes its keys."),
		Examples: []string{"lease revoke 694d9c3b2f1a0c05"}, args: []kind{aLease}, etcdctl: true,
	}, {
		Name: "lease timetolive", Category: Following, Usage: "lease timetolive ID [--keys]" + commonUsage,
		Help:     msg.Mark("Shows a lease's remaining TTL and, with --keys, its attached keys."),
		Examples: []string{"lease timetolive 694d9c3b2f1a0c05 --keys"}, args: []kind{aLease}, flags: []string{"--keys"},
		etcdctl: true,
	}, {
		Name: "lease keep-alive", Category: Following, Usage: "lease keep-alive ID [--once]" + commonUsage,
		Help:     msg.Mark("Renews a lease continuously, or just once with --once."),
		Examples: []string{"lease keep-alive 694d9c3b2f1a0c05", "lease keep-alive 694d9c3b2f1a0c05 --once"},
		args:     []kind{aLease}, flags: []string{"--once"}, etcdctl: true,
	}, {
		Name: "lease list", Category: Following, Usage: "lease list" + commonUsage,
		Help:     msg.Mark("Lists all leases."),
		Examples: []string{"lease list"}, etcdctl: true,
	}, {
		Name: "lock", Category: Following, Usage: "lock NAME [COMMAND …] [--ttl SECONDS]" + commonUsage,
		Help: msg.Mark("Acquires a lock, waiting if necessary, and holds it until interrupted or until the given command " +
			"finishes."),
		Examples: []string{"lock mutex", "lock mutex put a 1", "lock mutex --ttl 30 --client c2"}, args: []kind{aText},
		flags: []string{"--ttl"}, etcdctl: true,
	}, {
		Name: "elect", Category: Following, Usage: "elect NAME PROPOSAL, or elect NAME --listen" + commonUsage,
		Help:     msg.Mark("Campaigns in a leader election among clients until interrupted, or observes it with --listen."),
		Examples: []string{"elect boss me", "elect boss --listen"}, args: []kind{aText, aText}, flags: []string{"--listen"},
		etcdctl: true,
	}, {
		Name: "register", Category: Following, Usage: "register KEY VALUE [--ttl SECONDS] [--again] [--client c1]",
		Help: msg.Mark("Starts a service that writes a key with a lease, and renews the lease as the Go client does. " +
			"If it loses the lease, it keeps running without one. With --again, it registers again. " +
			"Repeating the command replaces the service."),
		Examples: []string{"register /services/payments-1 10.0.0.7", "register /services/web 10.0.0.8 --ttl 5 --again"},
		args:     []kind{aKey, aText}, flags: []string{"--ttl", "--again", "--client"},
	}, {
		Name: "interrupt", Category: Following, Usage: "interrupt [--kill] [--client c1]",
		Help: msg.Mark("Ends a client's commands, like Ctrl-C, but not its background jobs. With --kill, its locks, " +
			"elections, registrations and keep-alives end without giving up their keys, as in a crash."),
		Examples: []string{"interrupt", "interrupt --kill --client c2"}, flags: []string{"--kill", "--client"},
	}, {
		Name: "name", Category: Following, Usage: "name CLIENT NAME",
		Help:     msg.Mark("Gives a client a name, which the views show and later commands accept."),
		Examples: []string{"name c1 payments-1"}, args: []kind{aClient, aText},
	}, {
		Name: "member list", Category: Membership, Usage: "member list [--consistency l|s]" + commonUsage,
		Help:     msg.Mark("Lists the cluster's members."),
		Examples: []string{"member list -w table", "member list --consistency s"}, flags: []string{"--consistency"},
		etcdctl: true,
	}, {
		Name: "member add", Category: Membership, Usage: "member add MEMBER [--peer-urls URL,URL…] [--learner]" + commonUsage,
		Help:     msg.Mark("Adds a member to the cluster. Use restart to start the new member."),
		Examples: []string{"member add n4 --learner", "member add n3 --peer-urls http://n3:2380,http://n3:12380"},
		args:     []kind{aMember}, flags: []string{"--peer-urls", "--learner"}, etcdctl: true,
	}, {
		Name: "member remove", Category: Membership, Usage: "member remove MEMBER" + commonUsage,
		Help:     msg.Mark("Permanently removes a member from the cluster."),
		Examples: []string{"member remove n2"}, args: []kind{aMember}, etcdctl: true,
	}, {
		Name: "member promote", Category: Membership, Usage: "member promote MEMBER" + commonUsage,
		Help:     msg.Mark("Promotes a learner to a voting member."),
		Examples: []string{"member promote n4"}, args: []kind{aMember}, etcdctl: true,
	}, {
		Name: "member update", Category: Membership, Usage: "member update MEMBER --peer-urls URL" + commonUsage,
		Help:     msg.Mark("Updates a member's peer URLs."),
		Examples: []string{"member update n2 --peer-urls http://n2:12380"}, args: []kind{aMember},
		flags: []string{"--peer-urls"}, etcdctl: true,
	}, {
		Name: "move-leader", Category: Membership, Usage: "move-leader MEMBER" + commonUsage,
		Help:     msg.Mark("Transfers leadership to another member. The endpoint must be the current leader."),
		Examples: []string{"move-leader n2 --endpoint n1"}, args: []kind{aMember}, etcdctl: true,
	}, {
		Name: "endpoint status", Category: Membership, Usage: "endpoint status [--cluster]" + commonUsage,
		Help: msg.Mark("Shows the version, database size, leader, term and indexes of one member, or of all with " +
			"--cluster."),
		Examples: []string{"endpoint status --cluster -w table"}, flags: []string{"--cluster"}, etcdctl: true,
	}, {
		Name: "endpoint health", Category: Membership, Usage: "endpoint health [--cluster]" + commonUsage,
		Help:     msg.Mark("Checks that a member can commit a proposal and that no alarms are active."),
		Examples: []string{"endpoint health --cluster"}, flags: []string{"--cluster"}, etcdctl: true,
	}, {
		Name: "endpoint hashkv", Category: Membership, Usage: "endpoint hashkv [--rev N] [--cluster]" + commonUsage,
		Help: msg.Mark("Prints the hash of the key-value history up to a revision, for one member or for all with " +
			"--cluster."),
		Examples: []string{"endpoint hashkv --rev 5 --cluster"}, flags: []string{"--rev", "--cluster"}, etcdctl: true,
	}, {
		Name: "alarm list", Category: Membership, Usage: "alarm list" + commonUsage,
		Help:     msg.Mark("Lists the active alarms."),
		Examples: []string{"alarm list"}, etcdctl: true,
	}, {
		Name: "alarm disarm", Category: Membership, Usage: "alarm disarm" + commonUsage,
		Help:     msg.Mark("Clears all alarms."),
		Examples: []string{"alarm disarm"}, etcdctl: true,
	}, {
		Name: "defrag", Category: Membership, Usage: "defrag [--cluster]" + commonUsage,
		Help:     msg.Mark("Defragments a member's database file to release its unused space."),
		Examples: []string{"defrag --endpoint n3", "defrag --cluster"}, flags: []string{"--cluster"}, etcdctl: true,
	}, {
		Name: "snapshot save", Category: Membership, Usage: "snapshot save FILE" + commonUsage,
		Help:     msg.Mark("Saves a snapshot of a member's database to a file."),
		Examples: []string{"snapshot save backup.db"}, args: []kind{aText}, etcdctl: true,
	}, {
		Name: "snapshot restore", Category: Membership,
		Usage: "snapshot restore FILE [--name NAME --initial-cluster NAME=URL,… --initial-advertise-peer-urls URL] " +
			"[--initial-cluster-token TEXT] " +
			"[--data-dir DIR] [--skip-hash-check] [--bump-revision N --mark-compacted] " +
			"[--client c1]",
		Help: msg.Mark("Restores a snapshot into the data directory of a new cluster's member. With no flags, it restores " +
			"every member. The bump is added to the snapshot's revision, so a second restore needs a larger one."),
		Examples: []string{"snapshot restore backup.db",
			"snapshot restore backup.db --bump-revision 1000000 --mark-compacted",
			"snapshot restore backup.db --name n1 --data-dir n1.new --initial-cluster n1=http://n1:2380 " +
				"--initial-advertise-peer-urls http://n1:2380"},
		args: []kind{aText}, flags: []string{"--name", "--initial-cluster", "--initial-advertise-peer-urls",
			"--initial-cluster-token", "--data-dir",
			"--skip-hash-check", "--bump-revision", "--mark-compacted", "-w", "--client"},
	}, {
		Name: "snapshot status", Category: Membership, Usage: "snapshot status FILE" + commonUsage,
		Help:     msg.Mark("Shows a snapshot file's hash, revision, key count and size."),
		Examples: []string{"snapshot status backup.db -w table"}, args: []kind{aText}, etcdctl: true,
	}, {
		Name: "hashkv", Category: Membership, Usage: "hashkv FILE [--rev N]" + " [-w simple|fields|json|table] [--client c1]",
		Help:     msg.Mark("Prints the hash of the key-value history in a snapshot file."),
		Examples: []string{"hashkv backup.db", "hashkv backup.db --rev 5 -w json"}, args: []kind{aText},
		flags: []string{"--rev", "-w", "--client"},
	}, {
		Name: "check perf", Category: Membership, Usage: "check perf [--load s|m|l|xl] [--prefix KEY] [--auto-compact] " +
			"[--auto-defrag]" + commonUsage,
		Help: msg.Mark("Runs a one-minute load test against the cluster, then deletes the keys it wrote."),
		Examples: []string{"check perf", "check perf --load m",
			"check perf --prefix /perf/ --auto-compact --auto-defrag"},
		flags: []string{"--load", "--prefix", "--auto-compact", "--auto-defrag"}, etcdctl: true,
	}, {
		Name: "auth enable", Category: access, etcdctl: true, Usage: "auth enable" + commonUsage,
		Help: msg.Mark("Turns authentication on, which needs a user named root. From then on, give each command " +
			"--user NAME:PASSWORD, or export ETCDCTL_USER."),
		Examples: []string{"auth enable"},
	}, {
		Name: "auth disable", Category: access, etcdctl: true, Usage: "auth disable" + commonUsage,
		Help:     msg.Mark("Turns authentication off. Users and roles are kept."),
		Examples: []string{"auth disable --user root:tulip"},
	}, {
		Name: "auth status", Category: access, etcdctl: true, Usage: "auth status" + commonUsage,
		Help:     msg.Mark("Shows whether authentication is on, and the auth revision."),
		Examples: []string{"auth status"},
	}, {
		Name: "user add", Category: access, etcdctl: true,
		Usage:    "user add NAME[:PASSWORD] [--new-user-password TEXT] [--no-password]" + commonUsage,
		Help:     msg.Mark("Creates a user. With --no-password, only a client certificate identifies the user."),
		Examples: []string{"user add mina:fern", "user add kube-apiserver-etcd-client --no-password"},
		args:     []kind{aText}, flags: []string{"--new-user-password", "--no-password"},
	}, {
		Name: "user delete", Category: access, etcdctl: true, Usage: "user delete NAME" + commonUsage,
		Help:     msg.Mark("Deletes a user."),
		Examples: []string{"user delete mina"}, args: []kind{aText},
	}, {
		Name: "user get", Category: access, etcdctl: true,
		Usage:    "user get NAME [--detail]" + commonUsage,
		Help:     msg.Mark("Shows a user's roles, and with --detail their permissions."),
		Examples: []string{"user get mina --detail"},
		args:     []kind{aText}, flags: []string{"--detail"},
	}, {
		Name: "user list", Category: access, etcdctl: true, Usage: "user list" + commonUsage,
		Help:     msg.Mark("Lists the users."),
		Examples: []string{"user list"},
	}, {
		Name: "user passwd", Category: access, etcdctl: true, Usage: "user passwd NAME" + commonUsage,
		Help:     msg.Mark("Changes a user's password, which invalidates their tokens."),
		Examples: []string{"user passwd mina --interactive=false <<< moss"}, args: []kind{aText},
	}, {
		Name: "user grant-role", Category: access, etcdctl: true,
		Usage:    "user grant-role NAME ROLE" + commonUsage,
		Help:     msg.Mark("Gives a role to a user."),
		Examples: []string{"user grant-role mina shop"}, args: []kind{aText, aText},
	}, {
		Name: "user revoke-role", Category: access, etcdctl: true,
		Usage:    "user revoke-role NAME ROLE" + commonUsage,
		Help:     msg.Mark("Takes a role away from a user."),
		Examples: []string{"user revoke-role mina shop"}, args: []kind{aText, aText},
	}, {
		Name: "role add", Category: access, etcdctl: true, Usage: "role add ROLE" + commonUsage,
		Help:     msg.Mark("Creates a role without permissions."),
		Examples: []string{"role add shop"}, args: []kind{aText},
	}, {
		Name: "role delete", Category: access, etcdctl: true, Usage: "role delete ROLE" + commonUsage,
		Help:     msg.Mark("Deletes a role, and takes it away from its users."),
		Examples: []string{"role delete shop"}, args: []kind{aText},
	}, {
		Name: "role get", Category: access, etcdctl: true, Usage: "role get ROLE" + commonUsage,
		Help:     msg.Mark("Shows which keys a role may read and write."),
		Examples: []string{"role get shop"}, args: []kind{aText},
	}, {
		Name: "role list", Category: access, etcdctl: true, Usage: "role list" + commonUsage,
		Help:     msg.Mark("Lists the roles."),
		Examples: []string{"role list"},
	}, {
		Name: "role grant-permission", Category: access, etcdctl: true,
		Usage:    "role grant-permission ROLE read|write|readwrite KEY [RANGE_END] [--prefix] [--from-key]" + commonUsage,
		Help:     msg.Mark("Gives a role access to a key or a range of keys."),
		Examples: []string{"role grant-permission shop readwrite /shop/ --prefix"},
		args:     []kind{aText, aPermission, aKey, aKey}, flags: []string{"--prefix", "--from-key"},
	}, {
		Name: "role revoke-permission", Category: access, etcdctl: true,
		Usage:    "role revoke-permission ROLE KEY [RANGE_END] [--prefix] [--from-key]" + commonUsage,
		Help:     msg.Mark("Removes a permission. The range must be exactly the one that was granted."),
		Examples: []string{"role revoke-permission shop /shop/ --prefix"},
		args:     []kind{aText, aKey, aKey}, flags: []string{"--prefix", "--from-key"},
	}, {
		Name: "password", Category: access, Usage: "password TEXT [--stand-in TEXT] [--client c1]",
		Help: msg.Mark("Answers the password prompt of an etcdctl in a shell. In the console, type only the password, " +
			"and the run gets a stand-in for it. With --stand-in, it only says which password that stand-in replaced."),
		Examples: []string{"password fern"}, args: []kind{aText}, flags: []string{"--stand-in", "--client"},
	}, {
		Name: "crash", Category: Processes, Usage: "crash MEMBER [--torn] [--drop]",
		Help: msg.Mark("Crashes a member, which loses its in-memory state and any writes not yet synced to disk. With " +
			"--torn, half of the write in progress reaches the disk. With --drop, its Raft messages that are still in " +
			"flight are lost too. In this and every other fault, a member can also be named as leader or follower, and a " +
			"site's name stands for its members and API servers."),
		Examples: []string{"crash n1", "crash leader", "crash follower", "crash west", "crash n1 --torn"},
		args:     []kind{aProcess}, flags: []string{"--torn", "--drop"},
	}, {
		Name: "stop", Category: Processes, Usage: "stop MEMBER",
		Help: msg.Mark("Shuts a member down cleanly, as systemctl stop does. It refuses new connections, and serves " +
			"open streams for up to 7 s. A leader then transfers its leadership."),
		Examples: []string{"stop n1", "stop leader"}, args: []kind{aMember},
	}, {
		Name: "restart", Category: Processes,
		Usage: "restart MEMBER [--data-dir DIR] [--initial-cluster-state new|existing] [--force-new-cluster] " +
			"[--ETCD-FLAG VALUE …]",
		Help: msg.Mark("Starts a stopped member with the identity stored in its data directory. If the directory is " +
			"empty, the member joins as a new member, or bootstraps a cluster with --initial-cluster-state new. If " +
			"the member has been removed and added again, its old data is set aside and it joins with a new directory. Use " +
			"--force-new-cluster to start it as a single-member cluster. It also takes etcd's own flags, such as " +
			"--election-timeout or --quota-backend-bytes, which stay in force. With those, a running member is crashed first."),
		Examples: []string{"restart n1", "restart n3 --data-dir n3.etcd", "restart n3 --initial-cluster-state existing",
			"restart n1 --force-new-cluster", "restart n2 --election-timeout 2500 --heartbeat-interval 250"},
		args: []kind{aProcess}, flags: []string{"--data-dir", "--initial-cluster-state", "--force-new-cluster"},
	}, {
		Name: "wipe", Category: Processes, Usage: "wipe MEMBER [--data-dir DIR]",
		Help:     msg.Mark("Erases a stopped member's data directory."),
		Examples: []string{"wipe n3", "wipe n3 --data-dir n3.etcd"}, args: []kind{aMember}, flags: []string{"--data-dir"},
	}, {
		Name: "corrupt", Category: Processes, Usage: "corrupt MEMBER KEY VALUE, or corrupt FILE",
		Help: msg.Mark("Simulates disk corruption by changing a key's value in one member's database, or by damaging a " +
			"snapshot " +
			"file."),
		Examples: []string{"corrupt n2 /pods/pod1 damaged", "corrupt backup.db"}, args: []kind{aMember, aKey, aText},
	}, {
		Name: "expire-cert", Category: Processes, Usage: "expire-cert MEMBER peer|server|NAME|FILE",
		Help: msg.Mark("Backdates a certificate on a member's machine so that it has just expired, in a run with the " +
			"hosts setting. Open connections keep working. NAME is kubeadm's name for a certificate."),
		Examples: []string{"expire-cert n2 peer", "expire-cert n1 apiserver-etcd-client", "expire-cert n1 /root/client.crt"},
		args:     []kind{aMember, aCertificate},
	}, {
		Name: "expire-tokens", Category: Processes, Usage: "expire-tokens",
		Help:     msg.Mark("Makes every auth token expire now, so that clients have to log in again."),
		Examples: []string{"expire-tokens"},
	}, {
		Name: "auto-compact", Category: Processes, Usage: "auto-compact",
		Help: msg.Mark("Makes the leader compact the history up to the current revision, as auto-compaction would. " +
			"A watch that resumes from an earlier revision is canceled."),
		Examples: []string{"auto-compact"},
	}, {
		Name: "pause", Category: Processes, Usage: "pause MEMBER|CLIENT",
		Help:     msg.Mark("Pauses a member or client. Incoming messages queue up until it resumes."),
		Examples: []string{"pause n2", "pause leader", "pause c1"}, args: []kind{aPlace},
	}, {
		Name: "resume", Category: Processes, Usage: "resume MEMBER|CLIENT",
		Help:     msg.Mark("Resumes a paused member or client."),
		Examples: []string{"resume n2"}, args: []kind{aPlace},
	}, {
		Name: "timeout", Category: Processes, Usage: "timeout MEMBER",
		Help:     msg.Mark("Makes a member's election timeout expire immediately."),
		Examples: []string{"timeout n2"}, args: []kind{aMember},
	}, {
		Name: "timers align", Category: Processes, Usage: "timers align [MEMBER …]",
		Help: msg.Mark("Restarts the election timers so that the given members, or all, time out together. " +
			"Without a leader, this can split the vote."),
		Examples: []string{"timers align", "timers align n2 n3"}, args: []kind{aMember, aMember},
	}, {
		Name: "timers spread", Category: Processes, Usage: "timers spread [MEMBER …]",
		Help:     msg.Mark("Restarts the election timers so that the first member times out well before the rest."),
		Examples: []string{"timers spread", "timers spread n3"}, args: []kind{aMember, aMember},
	}, {
		Name: "rule off", Category: Processes, Usage: "rule off RULE",
		Help:     msg.Mark("Turns a rule of the protocol off on all members, to show what breaks without it."),
		Examples: []string{"rule off election-restriction"}, args: []kind{aRule},
	}, {
		Name: "rule on", Category: Processes, Usage: "rule on RULE",
		Help:     msg.Mark("Turns a rule back on. This does not undo what happened without it."),
		Examples: []string{"rule on election-restriction"}, args: []kind{aRule},
	}, {
		Name: "disk", Category: Processes, Usage: "disk MEMBER|all ok|slow N|stall|full",
		Help:     msg.Mark("Slows down, stalls or fills a member's disk, or restores it to normal."),
		Examples: []string{"disk n1 slow 20", "disk n1 stall", "disk n1 full", "disk n1 ok", "disk all slow 10"},
		args:     []kind{aMember, aDisk},
	}, {
		Name: "drift", Category: Processes, Usage: "drift MEMBER PERCENT",
		Help:     msg.Mark("Makes a member's clock run fast or slow."),
		Examples: []string{"drift n2 +20%", "drift n2 -10%", "drift n2 0%"}, args: []kind{aMember, aText},
	}, {
		Name: "place", Category: Network, Usage: "place MACHINE SITE",
		Help:     msg.Mark("Moves a client, an API server or a stopped member to another site."),
		Examples: []string{"place c2 west", "place n6 west"}, args: []kind{aMachine, aSite},
	}, {
		Name: "split", Category: Network, Usage: "split NAMES | NAMES [| NAMES …]",
		Help: msg.Mark("Partitions the network into groups that cannot reach each other. A site's name includes " +
			"its clients. If you name the leader or a follower, the members that you leave out join the last group."),
		Examples: []string{"split n1 | n2,n3", "split n1,c1 | n2,n3,c2", "split east | west", "split leader | follower"},
		args:     []kind{aGroups},
	}, {
		Name: "cut", Category: Network, Usage: "cut FROM > TO, or cut A - B",
		Help:     msg.Mark("Blocks messages between two hosts or sites, in one direction (>) or both (-)."),
		Examples: []string{"cut n1 > n2", "cut n1 - n2", "cut east - west"}, args: []kind{aPlace, aArrow, aPlace},
	}, {
		Name: "mend", Category: Network, Usage: "mend FROM > TO, or mend A - B",
		Help:     msg.Mark("Restores a link that was blocked with cut."),
		Examples: []string{"mend n1 > n2", "mend n1 - n2"}, args: []kind{aPlace, aArrow, aPlace},
	}, {
		Name: "latency", Category: Network,
		Usage: "latency FROM > TO TIME|default, or latency A - B TIME|default, or latency all TIME|default",
		Help: msg.Mark("Sets the one-way latency between two hosts or sites, in one direction (>) or both (-), or " +
			"between all members. Use default to restore the normal latency."),
		Examples: []string{"latency n1 > n2 80ms", "latency n1 - n2 default", "latency a1 - c2 200ms", "latency all 20ms",
			"latency east - west 20ms"},
		args: []kind{aPlace, aArrow, aPlace, aLatency},
	}, {
		Name: "heal", Category: Network, Usage: "heal",
		Help: msg.Mark("Heals all partitions and restores all cut links. Members hear from each other again when TCP " +
			"next retransmits, or at once with tcp-backoff=false."),
		Examples: []string{"heal"},
	}, {
		Name: "reset", Category: Network, Usage: "reset CLIENT [MEMBER]",
		Help:     msg.Mark("Resets a client's connections to one member or to all, which breaks its requests and streams."),
		Examples: []string{"reset c1", "reset c1 n2"}, args: []kind{aClient, aMember},
	}, {
		Name: "drop-next-answer", Category: Messages, Usage: "drop-next-answer CLIENT [--write]",
		Help: msg.Mark("Loses the answer to a client's next successful request, and resets that connection. With " +
			"--write, it waits for a request that has changed a key. Until then, heal cancels it."),
		Examples: []string{"drop-next-answer c1 --write"}, args: []kind{aClient}, flags: []string{"--write"},
	}, {
		Name: "drop", Category: Messages, Usage: "drop MESSAGE",
		Help:     msg.Mark("Drops an in-flight message."),
		Examples: []string{"drop m17", "drop append-answer n2 > n1"}, args: []kind{aMessage},
	}, {
		Name: "delay", Category: Messages, Usage: "delay MESSAGE TIME",
		Help:     msg.Mark("Delays an in-flight message."),
		Examples: []string{"delay m17 50ms", "delay vote n1 > n3 1s"}, args: []kind{aMessage, aText},
	}, {
		Name: "duplicate", Category: Messages, Usage: "duplicate MESSAGE",
		Help:     msg.Mark("Duplicates an in-flight message, so that it arrives twice."),
		Examples: []string{"duplicate m17"}, args: []kind{aMessage},
	}, {
		Name: "deliver", Category: Messages, Usage: "deliver MESSAGE",
		Help:     msg.Mark("Delivers an in-flight or held message immediately."),
		Examples: []string{"deliver m17"}, args: []kind{aMessage},
	}, {
		Name: "hold", Category: Messages, Usage: "hold MESSAGE",
		Help:     msg.Mark("Holds an in-flight message until you deliver or drop it."),
		Examples: []string{"hold m17", "hold append n1 > n2"}, args: []kind{aMessage},
	}, {
		Name: "grpc", Category: Messages,
		Usage: "grpc CLIENT MEMBER ID METHOD [BASE64] [--timeout TIME] [--token TEXT] [--require-leader] [--continued] " +
			"[--local]",
		Help: msg.Mark("Sends a real program's protobuf request. " +
			"Recordings of etcdscope cluster consist of these lines."),
		Examples: []string{"grpc c1 n1 1 Put CgVpbWFnZRICdjI= --timeout 5s"}, args: []kind{aClient, aMember},
		flags: []string{"--timeout", "--token", "--require-leader", "--continued", "--local"},
	}, {
		Name: "load", Category: Workload,
		Usage: "load N/s|--clients N [--key-size N] [--val-size N] [--key-space-size N] [--hot N%] " +
			"[--reads N% [--consistency l|s]] [--update KEY] " +
			"[--auto-sync TIME] [--user NAME:PASSWORD] [--client c1] [--endpoint n2], or load off [--client c1]",
		Help: msg.Mark("Generates continuous load from a client: at a fixed rate, with a fixed number of concurrent " +
			"requests " +
			"(--clients), or both. With --update, it writes v1, v2 and so on to one key. Use load off to stop it."),
		Examples: []string{"load 1000/s", "load --clients 25", "load 150/s --clients 50 --key-size 256 --val-size 1024",
			"load 500/s --key-space-size 1000 --hot 10% --reads 70% --consistency s --client c2", "load 100/s --auto-sync 30s",
			"load 1/s --update image", "load off"},
		args: []kind{aRate},
		flags: []string{"--clients", "--key-size", "--val-size", "--key-space-size", "--hot", "--reads", "--consistency",
			"--auto-sync", "--client",
			"--endpoint", "--update", "--user"},
	}, {
		Name: "compactor start", Category: Workload, Usage: "compactor start [--interval TIME] [--client c1]",
		Help: msg.Mark("Starts periodic compaction from a client, as the Kubernetes API server does. If several clients " +
			"run a " +
			"compactor, only one compacts in each interval."),
		Examples: []string{"compactor start", "compactor start --interval 60s --client c2"},
		flags:    []string{"--interval", "--client"},
	}, {
		Name: "compactor stop", Category: Workload, Usage: "compactor stop [--client c1]",
		Help:     msg.Mark("Stops a client's periodic compaction."),
		Examples: []string{"compactor stop", "compactor stop --client c2"}, flags: []string{"--client"},
	}, {
		Name: "controlplane start", Category: Kubernetes,
		Usage: "controlplane start [--events=false] [--register-nodes=false] [--event-ttl 1h]",
		Help: msg.Mark("Starts everything that pods need in order to run: an API server, the controller manager, the " +
			"scheduler and three nodes. It skips the parts that already exist. The scheduler and kubelets write Events, " +
			"and kubelets create their Nodes and renew a Lease for each every 10 s, unless you turn that off."),
		Examples: []string{"controlplane start", "controlplane start --events=false --register-nodes=false"},
		flags:    []string{"--events", "--register-nodes", "--event-ttl"},
	}, {
		Name: "apiserver add", Category: Kubernetes,
		Usage: "apiserver add [--endpoint n2 | --etcd-servers n1,n2,n3] [--event-ttl 1h] " +
			"[--feature-gates " + skipFallback + "]",
		Help: msg.Mark("Starts a Kubernetes API server (a1 to a3) that stores its objects in etcd, using its local member, " +
			"another member, or several in round-robin order. You can crash, restart, pause and isolate it like a member. " +
			"Events expire after --event-ttl."),
		Examples: []string{"apiserver add", "apiserver add --endpoint n2", "apiserver add --etcd-servers n1,n2,n3",
			"apiserver add --event-ttl 600s"},
		flags: []string{"--endpoint", "--etcd-servers", "--event-ttl", "--feature-gates"},
	}, {
		Name: "informer add", Category: Kubernetes,
		Usage: "informer add RESOURCE [--namespace NAME] [--count N] [--list-first] [--server a1] " +
			"[--client c1]",
		Help: msg.Mark("Starts an informer that lists and watches a resource, as controllers and kubelets do, and retries " +
			"and " +
			"relists like client-go. Use --count to simulate many identical informers. Use --list-first to start with a " +
			"list request, as client-go did before 1.35."),
		Examples: []string{"informer add pods", "informer add pods --count 1000 --server a2 --client c2",
			"informer add configmaps --namespace default"},
		args: []kind{aResource}, flags: []string{"--namespace", "--count", "--list-first", "--server", "--client"},
	}, {
		Name: "informer remove", Category: Kubernetes, Usage: "informer remove [NUMBER] [--client c1]",
		Help:     msg.Mark("Stops one of a client's informers (numbered from 1), or all of them."),
		Examples: []string{"informer remove", "informer remove 2 --client c2"}, flags: []string{"--client"},
	}, {
		Name: "informer pause", Category: Kubernetes, Usage: "informer pause [NUMBER] [--client c1]",
		Help:     msg.Mark("Pauses a client's informers, so that they stop reading from the API server."),
		Examples: []string{"informer pause", "informer pause 2 --client c2"}, flags: []string{"--client"},
	}, {
		Name: "informer resume", Category: Kubernetes, Usage: "informer resume [NUMBER] [--client c1]",
		Help:     msg.Mark("Resumes a client's paused informers."),
		Examples: []string{"informer resume", "informer resume 2 --client c2"}, flags: []string{"--client"},
	}, {
		Name: "controller add", Category: Kubernetes,
		Usage: "controller add controller-manager|scheduler|kubelet [--nodes NAMES] [--elect=false] " +
			"[--events=false] [--register-nodes=false] [--server a1] [--client c1]",
		Help: msg.Mark("Starts a Kubernetes component: the controller manager creates pods for Deployments, the scheduler " +
			"assigns " +
			"them to nodes, and the kubelet runs them. The first two work only while they hold their leader election " +
			"Lease, unless you give --elect=false. The other flags are those of controlplane start."),
		Examples: []string{"controller add controller-manager", "controller add scheduler --client c2",
			"controller add kubelet --nodes node1", "controller add kubelet --events=false"},
		args:  []kind{aController},
		flags: []string{"--nodes", "--elect", "--events", "--register-nodes", "--server", "--client"},
	}, {
		Name: "controller remove", Category: Kubernetes, Usage: "controller remove [NUMBER] [--client c1]",
		Help:     msg.Mark("Stops one of a client's controllers (numbered from 1), or all of them."),
		Examples: []string{"controller remove", "controller remove 2 --client c2"}, flags: []string{"--client"},
	}, {
		Name: "controller pause", Category: Kubernetes, Usage: "controller pause [NUMBER] [--client c1]",
		Help:     msg.Mark("Pauses a client's controllers, which do not notice that time has passed."),
		Examples: []string{"controller pause", "controller pause 2 --client c2"}, flags: []string{"--client"},
	}, {
		Name: "controller resume", Category: Kubernetes, Usage: "controller resume [NUMBER] [--client c1]",
		Help:     msg.Mark("Resumes a client's paused controllers."),
		Examples: []string{"controller resume", "controller resume 2 --client c2"}, flags: []string{"--client"},
	}, {
		Name: "controller cut", Category: Kubernetes, Usage: "controller cut [NUMBER] [--client c1]",
		Help:     msg.Mark("Cuts a controller off from its API server, as if it had a machine of its own. It keeps running."),
		Examples: []string{"controller cut", "controller cut 2 --client c2"}, flags: []string{"--client"},
	}, {
		Name: "controller slow", Category: Kubernetes, Usage: "controller slow [NUMBER] [--client c1]",
		Help:     msg.Mark("Delays each message between a controller and its API server by 300 ms."),
		Examples: []string{"controller slow", "controller slow 2 --client c2"}, flags: []string{"--client"},
	}, {
		Name: "controller mend", Category: Kubernetes, Usage: "controller mend [NUMBER] [--client c1]",
		Help:     msg.Mark("Restores a controller's network after controller cut or controller slow."),
		Examples: []string{"controller mend", "controller mend 2 --client c2"}, flags: []string{"--client"},
	}, {
		Name: "requests add", Category: Kubernetes,
		Usage: "requests add get|list|create|update|delete RESOURCE N/s [--size N] [--resource-version N] [--server a1] " +
			"[--client c1]",
		Help: msg.Mark("Generates load on an API server by simulating N callers that each send one request per second and " +
			"wait " +
			"for the response. Each caller has its own object, holding --size bytes of data. With --resource-version 0, " +
			"gets and lists are served from the watch cache and may be stale. Name a custom resource as PLURAL.GROUP, " +
			"after applying its CustomResourceDefinition."),
		Examples: []string{"requests add list pods 20/s", "requests add list pods 20/s --resource-version 0 --server a2",
			"requests add update leases 100/s --client c2", "requests add create configmaps 50/s --size 10000",
			"requests add create events 200/s", "requests add create widgets.example.com 50/s --size 10000"},
		args: []kind{aVerb, aResource, aRate}, flags: []string{"--size", "--resource-version", "--server", "--client"},
	}, {
		Name: "requests remove", Category: Kubernetes, Usage: "requests remove [NUMBER] [--client c1]",
		Help: msg.Mark("Stops one of a client's request workloads (numbered from 1), or all of them. The objects are " +
			"kept."),
		Examples: []string{"requests remove", "requests remove 2 --client c2"}, flags: []string{"--client"},
	}, {
		Name: "config", Category: Scripting, Usage: "config KEY=VALUE …",
		Help: msg.Mark("Configures the run. It must be the first line of the script. Without it, a run has three " +
			"members of the latest etcd, with etcd's default flags."),
		Examples: []string{"config members=5 clients=2 seed=7"},
	}, {
		Name: "run", Category: Scripting,
		Usage: "run TIME, or run until leader|quiet|done|mark KIND [within TIME], " +
			"or run until EXPR [for TIME] [within TIME]",
		Help: msg.Mark("Advances simulated time by a duration, or until a condition is true."),
		Examples: []string{"run 300ms", "run until leader within 5s", "run until n2.commit == 4 within 2s",
			"run until done", "run until mark election", "run until leaders == 0 for 20s within 60s"},
	}, {
		Name: "expect", Category: Scripting, Usage: "expect EXPR [for TIME], or expect error TEXT from COMMAND",
		Help: msg.Mark("Asserts that a condition is true or that a command is rejected, and fails the script otherwise."),
		Examples: []string{"expect leaders == 1 and term >= 2", "expect value /pods/pod1 == data1",
			`expect c1.output contains "is healthy"`, "expect leader == n2 or not n1.value a == n2.value a",
			"expect leader == n1 for 20s", `expect error "already running" from restart n1`},
	}, {
		Name: "at", Category: Scripting, Usage: "at TIME COMMAND",
		Help:     msg.Mark("Runs a command at the given simulated time."),
		Examples: []string{"at 1.2s crash n1"},
	},
}

// synonyms are words that people bring from elsewhere. They are no verbs, but the error for them names the right one.
var synonyms = [...]struct{ word, verb string }{
	{"delete", "del"}, {"remove", "del"}, {"rm", "del"}, {"set", "put"}, {"write", "put"}, {"read", "get"},
	{"kill", "crash"}, {"start", "restart"}, {"recover", "restart"}, {"freeze", "pause"},
	{"unpause", "resume"}, {"campaign", "timeout"}, {"partition", "split"},
	{"isolate", "split"}, {"disconnect", "cut"}, {"connect", "mend"}, {"slow", "latency"}, {"lag", "latency"},
	{"lose", "drop"}, {"dup", "duplicate"},
	{"release", "deliver"}, {"workload", "load"}, {"wait", "run"}, {"assert", "expect"}, {"compact", "compaction"},
	{"transaction", "txn"}, {"unlock", "interrupt"}, {"resign", "interrupt"}, {"status", "endpoint status"},
	{"health", "endpoint health"},
}

// Verbs returns the table of the language, in the order in which help lists it.
func Verbs() []Verb { return slices.Clone(verbs[:]) }

// subcommands returns the second words of the verbs that begin with the given one.
func subcommands(first string) []string {
	var out []string
	for _, v := range verbs {
		if word, ok := strings.CutPrefix(v.Name, first+" "); ok {
			out = append(out, word)
		}
	}
	return out
}

// subcommandsOfEtcdctl reports whether the verbs that begin with a word are etcdctl's.
func subcommandsOfEtcdctl(first string) bool {
	for _, v := range verbs {
		if strings.HasPrefix(v.Name, first+" ") {
			return v.Category != Workload && v.Category != Kubernetes
		}
	}
	return false
}

// oneOf lists choices in words.
func oneOf(list []string) msg.Text { return msg.New("one of: %s", strings.Join(list, ", ")) }

// findVerb returns the row of a verb; nil if there is no such verb.
func findVerb(name string) *Verb {
	for i := range verbs {
		if verbs[i].Name == name {
			return &verbs[i]
		}
	}
	return nil
}

// Help returns the whole language as text: each verb with its usage, its sentence and its examples, by category; then
// what expressions can name.
func Help() string {
	var b strings.Builder
	for i, c := range categories {
		if i > 0 {
			b.WriteString("\n")
		}
		b.WriteString(c.Message().String() + "\n")
		for _, v := range verbs {
			if v.Category != c {
				continue
			}
			b.WriteString("  " + v.Usage + "\n      " + v.Help + "\n")
			for _, e := range v.Examples {
				b.WriteString("      > " + e + "\n")
			}
		}
	}
	b.WriteString("\nFacts that an EXPR can use\n")
	for _, f := range Facts() {
		b.WriteString("  " + f[0] + "\n      " + f[1] + "\n")
	}
	return b.String()
}
