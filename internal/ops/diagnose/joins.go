package diagnose

import (
	"strings"

	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/diagnose/input"
)

// A join can fail at each of its steps: the installer's health check, `member add`, the new member's request for the
// member list, and its first contact with the leader. Each failure is a form of a more general cause.

var joinRules = []Rule{
	{ID: "join-check", Points: Points{MemberDown: 9}, Ambiguous: true, When: isJoinCheck,
		Source: "kubeadm, phases/etcd/local.go", Messages: []string{"etcd cluster is not healthy"},
		Says: msg.Mark("kubeadm refused to add a node, because a member in etcd's list did not answer.")},
	{ID: "stale-member", Points: Points{MemberDown: 4, DataLost: 4}, Hint: true, Unusual: true,
		Source: "k3s, pkg/etcd/etcd.go, join; etcdserver/api/membership/cluster.go",
		Says: msg.Mark("A server could not join, because the member list still has an old member with its " +
			"name or address."),
		Messages: []string{"duplicate node name found", "Peer URLs already exists", "member ID already exist",
			"member already exists with the same peer"}},
	{ID: "join-failed", Points: Points{Partition: 3, BadFlags: 3, QuorumLost: 2}, Hint: true, Unusual: true,
		Source: "etcdserver/bootstrap.go, bootstrapExistingClusterNoWAL", Messages: []string{"cannot fetch cluster info"},
		Says: msg.Mark("A member that was told to join an existing cluster got no answer from any of its " +
			"peers.")},
	{ID: "join-refused", Points: Points{BadFlags: 3, QuorumLost: 3}, Hint: true, Unusual: true, Find: joinRefused,
		Source: "etcdserver/cluster_util.go, getClusterFromRemotePeers",
		Says:   msg.Mark("Nothing was listening at a peer URL in `--initial-cluster`.")},
	{ID: "join-wrong-port", Points: Points{BadFlags: 6}, Source: "etcdserver/cluster_util.go, getClusterFromRemotePeers",
		Messages: []string{"failed to unmarshal cluster response", "could not unmarshal cluster response"},
		Says: msg.Mark("A URL in `--initial-cluster` answered, but not as a peer would. It may be a client " +
			"port or a proxy.")},
	{ID: "join-mismatch", Points: Points{BadFlags: decisive}, Local: true,
		Source:   "etcdserver/api/membership/cluster.go, ValidateClusterAndAssignIDs",
		Messages: []string{"error validating peerURLs", "member count is unequal", "unmatched member while checking"},
		Says:     msg.Mark("A joining member's `--initial-cluster` differs from the cluster's member list.")},
	{ID: "join-gave-up", When: isJoinTimeout, Source: "k3s, pkg/etcd/etcd.go, join",
		Messages: []string{"etcd cluster join failed"}, Says: msg.Mark("A server gave up joining the cluster.")},
	{ID: "join-blocked", Points: Points{Partition: 8, MemberDown: 3}, Ambiguous: true, Find: joinBlocked,
		Source: "k3s, pkg/etcd/etcd.go, join",
		Says:   msg.Mark("A server gave up joining, because its packets did not reach a member's client port.")},
	{ID: "join-timeout", Points: Points{MemberNotStarted: 8}, Ambiguous: true, Source: "kubeadm, util/etcd/etcd.go",
		Messages: []string{"timeout waiting for etcd cluster to be available"},
		Says:     msg.Mark("kubeadm added a member, and then waited in vain for it to answer.")},
}

var joinForms = []form{
	{cause: Partition, applies: citing("join-blocked"), checks: []string{"own-status", "reach-peer"},
		title:    msg.Mark("A firewall blocks a joining server"),
		sentence: msg.Mark("A server cannot join, because it cannot reach etcd's client port on another server."),
		explanation: msg.Mark("A joining server asks a member on port 2379 to add it. A firewall that rejects the " +
			"connection often causes `no route to host`, and one that drops it causes a timeout."),
		tellApart: msg.Mark("If the host in the error does not answer on any port, it is down or the address is wrong."),
		look:      msg.Mark("Run it on the server in the error. If etcd answers there, the network is at fault."),
		fix:       msg.Mark("Allow TCP ports 2379 and 2380 between all servers, in both directions. Then join again."),
		risks:     msg.Mark("Open these ports only to the other servers, because etcd holds all of the cluster's data.")},
	{cause: MemberDown, applies: citing("join-check"), checks: []string{"health", "members"}, noRecipe: true,
		sentence: msg.Mark("A node cannot join, because a member in etcd's list does not answer."),
		explanation: msg.Mark("kubeadm checks every member before it adds one. A node that was deleted or " +
			"reinstalled stays in the list until someone removes it, and `kubeadm reset` can fail to do that."),
		fix: msg.Mark("If that member should be running, start it, and check that the new node can reach " +
			"its client port. If it is gone for good, run `etcdctl member remove` with its ID. Then join again.")},
	{cause: MemberDown, applies: citing("stale-member"), checks: []string{"members", "health"},
		sentence: msg.Mark("A member cannot join, because the list already has one with its name or peer URL."),
		explanation: msg.Mark("The entry is left from an earlier attempt to join, or from before the host was " +
			"reinstalled."),
		look: msg.Mark("Find the row with that name or peer URL, and check that no running member is using " +
			"it."),
		fix: msg.Mark("If the row says `unstarted`, the member is already added, so just start it. " +
			"Otherwise, remove the old member and join again with an empty data directory.")},
	{cause: BadFlags, applies: citing("join-mismatch"), checks: []string{"own-members"},
		sentence: msg.Mark("A member cannot join, because its flags do not match the cluster's member list."),
		explanation: msg.Mark("A member must be added before it starts, and its `--initial-cluster` must have " +
			"exactly the peer URLs in the list, including its own."),
		look: msg.Mark("Run it against a member that works, and compare the peer URLs with " +
			"`--initial-cluster`."),
		fix: msg.Mark("If the new member is not listed, run `etcdctl member add --learner`. Remove any " +
			"entry that is left from a failed attempt. Then start the member with the flags that `member add` " +
			"printed.")},
	{cause: BadFlags, applies: citing("join-failed", "join-wrong-port"), checks: []string{"own-members", "reach-peer"},
		sentence: msg.Mark("A member cannot join, because it finds no running member at the URLs that it was " +
			"given."),
		explanation: msg.Mark("With `--initial-cluster-state existing` and no data, etcd asks the other members in " +
			"`--initial-cluster` for the member list, and exits if none answers."),
		look: msg.Mark("Run it against a member that works, and compare the peer URLs with " +
			"`--initial-cluster`."),
		fix: msg.Mark("List every member's peer URL in `--initial-cluster`, usually with port 2380, and " +
			"check that they are running. Use `--initial-cluster-state new` only if the cluster has never " +
			"existed.")},
}

func isJoinCheck(e *input.Entry) bool { return strings.Contains(e.Message, "check-etcd") }

func joinRefused(a *Analysis, e *Evidence) {
	if a.hit("join-failed").count == 0 {
		return
	}
	for _, l := range a.hit("peer-connection").lines {
		if strings.Contains(l.Text, "connection refused") {
			e.quote(l)
		}
	}
}

func isJoinTimeout(e *input.Entry) bool {
	return containsAny(e.Message, "deadline exceeded", "no route to host", "i/o timeout")
}

func joinBlocked(a *Analysis, e *Evidence) {
	gaveUp, unroutable := a.hit("join-gave-up"), a.hit("client-unroutable")
	if gaveUp.count > 0 && unroutable.count > 0 {
		e.quote(unroutable.lines[0], gaveUp.lines[0])
	}
}
