package server

import (
	"cmp"
	"os"
	"strconv"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/test/oracle/release"
)

// runWithAuth fails the test if the two sides differ.
func runWithAuth(t *testing.T, o Options) AuthTally {
	t.Helper()
	seed, err := strconv.ParseUint(cmp.Or(os.Getenv("SEED"), "1"), 10, 64)
	if err != nil {
		t.Fatal(err)
	}
	o.Seed = seed
	o.Auth = true
	o.Wire = 30
	report, err := Run(o)
	if err != nil {
		t.Fatal(err)
	}

	for i := range report.Found {
		var text strings.Builder
		report.Found[i].Print(&text)
		t.Error(text.String())
	}
	return report.Auth
}

func TestAuth(t *testing.T) {
	tally := runWithAuth(t, Options{Calls: EnoughForCheck})
	if err := tally.Print(t.Output()); err != nil {
		t.Fatal(err)
	}
	if err := tally.Check(); err != nil {
		t.Error(err)
	}
}

// Watches and leases come in phases that a short run may miss.
func TestAuthOfWatchesAndLeases(t *testing.T) {
	only := map[string]bool{"watch": true, "lease": true, "put": true}
	tally := runWithAuth(t, Options{Calls: 4 * runLength, Only: only})
	for _, method := range []string{"Watch", "LeaseRevoke", "LeaseKeepAlive", "LeaseTimeToLive", "LeaseLeases"} {
		for _, result := range []outcome{succeeded, denied} {
			if tally[tallyKey{limitedUser, method, result}] == 0 {
				t.Errorf("no %s of a limited user was counted as %q", method, result)
			}
		}
	}
}

// This is the bug of TestSplit with another cause. The member that answers denies a transaction for one of its ranges,
// but the others drop the ranges before they check permissions, and so they apply its writes. etcd 3.7 has fixed this.
func TestDeniedReadSplitsMembers(t *testing.T) {
	g, err := startGroup(3)
	if err != nil {
		t.Fatal(err)
	}
	defer g.close()

	var login answer
	for _, call := range []api.Auth{
		{Op: api.UserAdd, User: root, Password: "secret"},
		{Op: api.UserGrantRole, User: root, Role: root},
		{Op: api.UserAdd, User: "mina", Password: "secret"},
		{Op: api.RoleAdd, Role: "shop"},
		{Op: api.RoleGrantPermission, Role: "shop", Permission: api.Permission{Type: api.PermitWrite, Key: "a"}},
		{Op: api.UserGrantRole, User: "mina", Role: "shop"},
		{Op: api.AuthEnable},
		{Op: api.Authenticate, User: "mina", Password: "secret"},
	} {
		login, err = g.do(1, call)
		if err != nil || login.Err != "" {
			t.Fatalf("%s: %s, %v", literal(call), login, err)
		}
	}

	txn := api.Txn{Success: []api.Call{api.Range{Key: "b"}, api.Put{Key: "a"}}}
	a, err := g.doAs(1, login.Reply.Body.(api.AuthReply).Token, txn)
	if err != nil || a.Err != api.ErrPermissionDenied {
		t.Fatalf("%s, %v", a, err)
	}
	first := g.members[0].server.Server.KV().Rev()
	second := g.members[1].server.Server.KV().Rev()
	if split := first != second; split != release.TxnReadSplitsMembers {
		t.Errorf("n1 is at revision %d, and n2 at %d", first, second)
	}
}
