package registry_test

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/internal/naming"
	"github.com/etcdscope/etcdscope/web/internal/views/access"
	"github.com/etcdscope/etcdscope/web/internal/views/registry"
)

func TestTheAccessExampleByButtons(t *testing.T) {
	u := open(t, "access")
	u.click("Start a new run with users")
	u.click("As shop…", "put /orders/3")
	u.sees("Allowed: shop has permission", "/orders/3")

	u.click("As shop…", "put /config/image")
	u.sees("cannot write", "etcdserver: permission denied")
	u.click("Read without a user")
	u.sees("Denied: the request names no user")
	u.click("Use a wrong password")
	u.sees("The login failed")
}

func TestTheAccessViewMarksTheRangesOfARequest(t *testing.T) {
	const users = `run until leader
shell 'etcdctl user add root:tulip; etcdctl user add mina:fern; etcdctl role add r; etcdctl user grant-role mina r'
shell 'etcdctl role grant-permission r read /a/ --prefix; etcdctl role grant-permission r write /a/b/ --prefix'
shell 'etcdctl role grant-permission r readwrite /z; etcdctl auth enable'
shell 'printf "\nget /z\n\nput /a/x v\n\n" > branches'
`
	const rows = "other keys|rest of /a/*|/a/b/*|rest of /a/*|other keys|/z|other keys"
	const revoke = "; ETCDCTL_USER=root:tulip etcdctl user revoke-role mina r"
	for _, c := range []struct{ command, rows, marks, verdict string }{
		{"get /a/ --prefix", rows, ".+++...", "Allowed"},
		{"get /a --prefix", rows, "r+++r..", "Denied"},
		{"get /z --from-key", rows, ".....+r", "Denied"},
		{"del /a/ --prefix", rows, ".w+w...", "Denied"},
		{"put /a/b/c v --prev-kv", rows, "..+....", "Allowed"},
		{"watch /b", rows, "....r..", "Denied"},
		{"txn < branches", rows, "...w.+.", "Denied"},
		{"get /z" + revoke, "all keys", "r", "would be denied now"},
	} {
		u := open(t, "access")
		u.run(users + "shell '{ ETCDCTL_USER=mina:fern etcdctl " + c.command + "; true; } 2>/dev/null'")
		u.sees(c.verdict)

		decoded, err := registry.Decode(u.frame)
		if err != nil {
			t.Fatal(err)
		}
		model := decoded.(*access.Model)
		if model.Request == nil {
			t.Fatalf("%s is not shown: %q", c.command, u.console)
		}
		var labels []string
		var marks []byte
		for i, row := range model.Rows {
			labels = append(labels, naming.Plain(row.Label))
			marks = append(marks, ".+rw"[model.Request.Marks[i]])
		}
		if got := strings.Join(labels, "|"); got != c.rows || string(marks) != c.marks {
			t.Errorf("%s has the rows %s and the marks %s", c.command, got, marks)
		}
	}
}
