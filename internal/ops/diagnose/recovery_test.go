package diagnose

import (
	"fmt"
	"strings"
	"testing"
)

func checkCurrent(t *testing.T, name string, r *Report) {
	t.Helper()
	for _, f := range r.Findings {
		if f.Recovery != nil {
			t.Errorf("%s: %s is called over", name, f.Cause.ID)
		}
	}
}

// statusAt returns healthy status rows in a Raft term. The first member is the leader.
func statusAt(term int, members ...string) (rows string) {
	for i, id := range members {
		rows += fmt.Sprintf("| %s:2379 | %s | 3.6.16 | 2 MB | %t | false | %d | 9 | 9 | |\n", id, id, i == 0, term)
	}
	return rows
}

// quorumLoss returns a1's log of losing both its peers.
func quorumLoss(at float64, term int) string {
	lines := logged(at, "info", fmt.Sprint("raft.node: a1 lost leader b2 at term ", term))
	for i := range 6 {
		now := at + float64(i)
		lines += logged(now, "info", fmt.Sprint("a1 is starting a new election at term ", term)) +
			unhealthy("b2", connectionRefused)(now) + unhealthy("c3", connectionRefused)(now)
	}
	return lines
}

func TestOnlyARepairedFaultIsOver(t *testing.T) {
	const over, maybe, current = "Appears to be over", "May be over", "current"
	active := func(id string) string { return logged(120, "info", "peer became active", "peer-id", id) }
	full := func(at float64) string { return logged(at, "warn", "message exceeded backend quota; raising alarm") }
	mismatch := func(at float64) string { return logged(at, "warn", "request cluster ID mismatch") }
	start := func(at float64, name string) string {
		return logged(at, "info", "starting an etcd server", "name", name)
	}
	wiped := func(at float64, name string) string {
		return start(at, name) + logged(at, "fatal", "member c3 has already been bootstrapped")
	}
	rejoined := logged(200, "info", "published local member to cluster through raft", "local-member-id", "c3",
		"local-member-attributes", "{Name:n3 ClientURLs:[]}")
	elected := logged(121, "info", "raft.node: a1 elected leader a1 at term 3")
	outage := quorumLoss(100, 2)
	healed := outage + active("b2") + active("c3") + elected
	freed := full(100) + logged(200, "info", "finished defragmenting directory")
	disarmed := logged(210, "warn", "alarm disarmed", "alarm", "NOSPACE")
	rejected := logged(205, "warn", "failed to apply request", "error", "etcdserver: no space")
	corrupt := logged(100, "warn", "found different hash values from remote peer")
	table := statusAt(3, "a1", "b2", "c3")
	hashes := "a1:2379, 123456\nb2:2379, 123456\n"

	checkCurrent(t, "lost again, old table", diagnose(t, healed+quorumLoss(300, 3)+table))
	for _, c := range []struct{ name, input, cause, want string }{
		{"members back", healed, "quorum-lost", over},
		{"newer table", outage + table, "quorum-lost", maybe},
		{"older table", outage + statusAt(2, "a1", "b2", "c3"), "quorum-lost", current},
		{"lost again", healed + quorumLoss(300, 3), "quorum-lost", current},
		{"failed check", healed + "a1:2379 is unhealthy: context deadline exceeded\n", "quorum-lost", current},
		{"undated error", healed + "Error: etcdserver: no leader\n", "quorum-lost", current},
		{"one still down", outage + active("b2") + elected, "member-down", current},
		{"another fault", wiped(50, "n3") + rejoined + every(30, 9, lateHeartbeat), "slow-disk", current},

		{"freed", freed + table, "no-space", over},
		{"disarmed", freed + rejected + disarmed, "no-space", over},
		{"errors until disarmed", freed + rejected + table, "no-space", maybe},
		{"only defragmented", freed, "no-space", current},
		{"full again", freed + full(300) + table, "no-space", current},
		{"alarm listed", freed + table + "memberID:1 alarm:NOSPACE\n", "no-space", current},
		{"no errors column", freed + strings.ReplaceAll(table, "| |", "|"), "no-space", current},
		{"only health", freed + "a1:2379 is healthy: took = 9ms\n", "no-space", current},

		{"reunited", mismatch(100) + rejoined + table, "cluster-id-mismatch", over},
		{"partial table", mismatch(100) + rejoined + statusAt(3, "a1", "b2"), "cluster-id-mismatch", current},
		{"own cluster", mismatch(100) + rejoined + statusAt(3, "c3"), "cluster-id-mismatch", current},
		{"stray process", mismatch(100) + table, "cluster-id-mismatch", current},
		{"mismatch again", mismatch(100) + rejoined + mismatch(300) + table, "cluster-id-mismatch", current},

		{"rejoined", wiped(100, "n3") + rejoined, "data-lost", over},
		{"another member started", wiped(100, "n4") + rejoined + table, "data-lost", current},
		{"wiped again", wiped(100, "n3") + rejoined + wiped(300, "n3") + table, "data-lost", current},
		{"same hashes", corrupt + rejoined + table + hashes + "c3:2379, 123456\n", "data-corrupt", over},
		{"a hash is missing", corrupt + rejoined + table + hashes, "data-corrupt", current},
	} {
		r := diagnose(t, c.input)
		got := current
		if r.leadsWithRecovery() {
			got, _, _ = strings.Cut(r.Headline().String(), ":")
		}
		if first(r) != c.cause || got != c.want {
			t.Errorf("%s: got %v (%s), want %s (%s)", c.name, ids(r), got, c.cause, c.want)
			continue
		}
		if advice := r.Findings[0].Advice; got != current && advice.Recipe != nil && !advice.Withheld {
			t.Errorf("%s: the recipe is offered again", c.name)
		}
	}
}

func TestALostQuorumLeadsWithTheSafeFix(t *testing.T) {
	r := diagnose(t, quorumLoss(100, 2))
	f := r.Findings[0]
	if !f.Likely || !f.Advice.Withheld || !strings.HasPrefix(r.Advice().String(), "First bring the stopped members") {
		t.Errorf("got %v: %v; withheld: %t", r.Headline(), r.Advice(), f.Advice.Withheld)
	}
}

func TestAWipedMemberIsNotClearedByItsHealthAlone(t *testing.T) {
	r := diagnose(t, logged(100, "info", "starting an etcd server", "name", "n3")+
		logged(100, "fatal", "member c3 has already been bootstrapped")+
		logged(200, "info", "published local member to cluster through raft", "local-member-id", "c3",
			"local-member-attributes", "{Name:n3 ClientURLs:[]}"))
	if look := r.Findings[0].Advice.Look; !strings.Contains(look, "under its old ID") {
		t.Errorf("got %q", look)
	}
}

func TestAMessageWithoutARuleIsCurrent(t *testing.T) {
	healed := quorumLoss(100, 2) + statusAt(3, "a1", "b2", "c3")
	for _, before := range []string{"", healed} {
		r := diagnose(t, before+"Error: etcdserver: root user does not exist\n")
		if r.isOver(Auth) || before == "" && first(r) != "auth" {
			t.Errorf("got %v: %v", ids(r), r.Headline())
		}
	}
}

func TestMembersFromBeforeARestoreAreNotDown(t *testing.T) {
	peer := func(at float64, id, url string) string {
		return logged(at, "info", "added remote peer", "remote-peer-id", id, "remote-peer-urls", url) +
			logged(at, "info", "peer became active", "peer-id", id)
	}
	const url = "http://10.0.0.2:2380"
	before := peer(10, "b2", url) + every(5, 6, unhealthy("b2", connectionRefused))
	for _, c := range []struct {
		name, after string
		down        bool
	}{
		{"restored", peer(200, "e5", url), false},
		{"another address", peer(200, "e5", "http://10.0.0.5:2380"), true},
		{"old cluster still running", peer(200, "e5", url) + unhealthy("b2", connectionRefused)(300), true},
		{"down after the restore", peer(200, "e5", url) + unhealthy("e5", connectionRefused)(300), true},
	} {
		if r := diagnose(t, before+c.after); r.lists(MemberDown) != c.down {
			t.Errorf("%s: got %v", c.name, ids(r))
		}
	}
}

func TestLostDataComesBeforeAPossibleLossOfQuorum(t *testing.T) {
	r := diagnose(t, every(2, 8, func(at float64) string {
		return campaigns(at) + unhealthy("b2", connectionRefused)(at) + unhealthy("c3", connectionRefused)(at) +
			logged(at, "warn", "failed to publish local member to cluster through raft")
	})+logged(200, "panic", "a1 state.commit 51 is out of range [0, 5]"))
	if first(r) != "data-lost" || !r.lists(QuorumLost) {
		t.Errorf("got %v", ids(r))
	}
}
