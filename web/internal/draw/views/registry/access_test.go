package registry_test

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/internal/draw/views/access"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/internal/narrate/membernames"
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
	const rows = "rest of prefix /a/|prefix /a/b/|key /z|other keys"
	for _, c := range []struct{ command, marks, verdict string }{
		{"get /a/ --prefix", "++..", "Allowed"},
		{"get /a --prefix", "++.r", "Denied"},
		{"get /z --from-key", "..+r", "Denied"},
		{"del /a/ --prefix", "w+..", "Denied"},
		{"put /a/b/c v --prev-kv", ".+..", "Allowed"},
		{"watch /b", "...r", "Denied"},
		{"txn < branches", "w.+.", "Denied"},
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
			labels = append(labels, membernames.Plain(row.Label))
			marks = append(marks, ".+rw"[model.Request.Marks[i]])
		}
		if got := strings.Join(labels, "|"); got != rows || string(marks) != c.marks {
			t.Errorf("%s has the rows %s and the marks %s", c.command, got, marks)
		}
	}
}

func TestTheAccessViewExplainsTheLatestRequestOfAnyKind(t *testing.T) {
	u := open(t, "access")
	u.click("Start a new run with users")
	for _, c := range []struct{ command, says string }{
		{"--user root:wrong get /orders/1", "The login failed"},
		{"--user root:tulip role revoke-permission app /orders/", "not for lack of a permission"},
		{"--user shop:fern user list", "this request needs the root role"},
		{"--user shop:fern defrag", "this request needs the root role"},
		{"--user root:tulip role grant-permission app readwrite /stock/*", "key /stock/*"},
		{"--user shop:fern put /stock/tea 4", "The permission on /stock/* covers only that one key"},
		{"--user root:tulip role grant-permission app readwrite /stock/ --prefix", "prefix /stock/"},
		{"--user shop:fern get /stock --prefix", "also matches keys such as /stock2. Ask for /stock/ instead"},
		{"--user root:tulip role grant-permission app read a c", "[a, c)"},
	} {
		u.run("shell 'etcdctl " + c.command + " 2>/dev/null; true'\nrun 1s")
		u.sees(c.says)
	}
}

func TestALockedOutAPIServerIsMentionedUntilItHasItsRole(t *testing.T) {
	const warning = "etcd has denied a request"
	u := open(t, "cluster")
	u.run(`config hosts=kubeadm members=1
run 8s
shell 'user add root:tulip; user add kube-apiserver-etcd-client --no-password; role add k8s'
shell 'role grant-permission k8s readwrite /registry/ --prefix; user grant-role kube-apiserver-etcd-client k8s'
shell 'auth enable'
run 6m`)
	u.sees(warning) // It may use its objects, but not compact.

	u.run("user grant-role kube-apiserver-etcd-client root --user root:tulip\nrun 20s")
	if strings.Contains(u.shown(), warning) {
		t.Error(u.shown())
	}
}

func TestTheAccessViewShowsALockedOutAPIServerWhateverWasTypedSince(t *testing.T) {
	const asRoot = " --user root:tulip\nrun 3s\n"
	u := open(t, "access")
	u.run("config hosts=kubeadm members=1\nrun 8s\nshell 'user add root:tulip; auth enable'\nrun 3s")
	u.run("role add k8s" + asRoot)
	u.sees("A request from a1 is denied", "there is no user named kube-apiserver-etcd-client")
	u.run("put image v1" + asRoot)
	u.sees("A request from a1 is denied", "Allowed: root has permission")

	u.run("user add kube-apiserver-etcd-client --no-password" + asRoot +
		"role grant-permission k8s readwrite /registry --prefix" + asRoot +
		"user grant-role kube-apiserver-etcd-client k8s" + asRoot + "run 6m\nget image" + asRoot)
	u.sees("The API server cannot compact", "until it reaches its quota", "Allowed: root has permission")
}

func TestOverlappingPermissionsGetARowForWhatTheyShare(t *testing.T) {
	u := open(t, "access")
	u.run(`run until leader
shell 'user add mina:fern; role add r; user grant-role mina r'
shell 'role grant-permission r read a m; role grant-permission r write f t'`)
	u.sees("rest of [a, m)", "[f, m)", "rest of [f, t)", "read, write")
}

func TestTheAccessViewShowsAWatchThatOutlivesItsPermission(t *testing.T) {
	const warning = "A watch has outlived its permission"
	u := open(t, "access")
	u.click("Start a new run with users")
	u.run("shell 'etcdctl --user shop:fern --endpoints n1 watch /orders/ --prefix &'\nrun 1s")
	if strings.Contains(u.shown(), warning) {
		t.Error(u.shown())
	}
	u.run("user revoke-role shop app --user root:tulip\nrun 1s")
	u.sees(warning, "shop still receives events")
}

func TestTheAccessViewSaysWhyACertificateNamesNoUser(t *testing.T) {
	u := open(t, "access")
	u.run(`config hosts=empty
issue-cert server.crt 127.0.0.1 --key server.key --ca ca.crt
export ETCD_LISTEN_CLIENT_URLS=https://127.0.0.1:2379 ETCD_ADVERTISE_CLIENT_URLS=https://127.0.0.1:2379
etcd --cert-file server.crt --key-file server.key --trusted-ca-file ca.crt &
run 3s
export ETCDCTL_CACERT=ca.crt ETCDCTL_CERT=server.crt ETCDCTL_KEY=server.key
etcdctl user add root:tulip; etcdctl auth enable; etcdctl get image 2>/dev/null || true`)
	u.sees("the request names no user", "only if it runs with --client-cert-auth")
	u.run("unset ETCDCTL_CERT ETCDCTL_KEY; etcdctl get image 2>/dev/null || true\nrun 6s")
	u.sees("The TLS handshake failed", "not sent")
}
