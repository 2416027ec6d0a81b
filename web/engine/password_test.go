package engine

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/panels"
	"github.com/etcdscope/etcdscope/web/wire"
)

func TestPasswordPrompts(t *testing.T) {
	for _, start := range []string{"config preset=etcd", "config hosts=empty\netcd &"} {
		lines := append(strings.Split(start, "\n"), "run 4s",
			"etcdctl user add root", "two words", "two words",
			"user add mina", "fern\nmoss",
			"etcdctl auth enable",
			"etcdctl --user root put image v1", "two words",
			"etcdctl --user root get image", "\x03", "etcdctl --user root get image", "crash n1")
		got := typeLines(t, lines...)
		for part, want := range map[string]int{"User root created": 1, "passwords are different": 1, "out OK": 1,
			"exit code 130": 1, "invalid user ID or password": 1, "are not secret": 0, "two words": 0} {
			if n := strings.Count(got, part); n != want {
				t.Errorf("%q appears %d times, want %d:\n%s", part, n, want, got)
			}
		}
	}
}

func TestADenialPointsToTheAccessViewOnce(t *testing.T) {
	got := typeLines(t, "user add root:tulip", "auth enable", "get image", "get image")
	if strings.Count(got, "user name is empty") < 2 || strings.Count(got, "The Access view") != 1 {
		t.Error(got)
	}
}

func TestCertificateToolsReportProgressWithoutAnError(t *testing.T) {
	got := typeLines(t, "config hosts=empty", "openssl req -new -newkey rsa:2048 -nodes -keyout k -subj /CN=a -out csr",
		"openssl x509 -req -in csr -signkey k -out crt", "openssl x509 -in missing")
	before, after, _ := strings.Cut(got, "in openssl x509 -in missing")
	if !strings.Contains(before, "out Certificate request self-signature ok") || strings.Contains(before, "\nerr ") ||
		!strings.Contains(after, "\nerr ") {
		t.Error(got)
	}
}

// The line is typed before the replay of the link has begun.
func TestAPromptCanBeAnsweredAfterALinkIsOpened(t *testing.T) {
	p := editorPage{t, New(panels.Views())}
	p.enter("config preset=etcd\nrun 5s\nput image v7\nrun 1s")
	p.enter("etcdctl --user mina get image")
	link := p.send(wire.Action{Kind: wire.Share}).Link

	e := New(panels.Views())
	actions := []wire.Action{{Kind: wire.Open, Text: link},
		{Kind: wire.Do, Text: "fern", Typed: true, AtOnce: true, Then: wire.UntilAnswered}}
	var got string
	for range 50 {
		r, _ := e.Tick(wire.Tick{Version: wire.Version, Elapsed: 100_000, Actions: actions})
		actions = nil
		for _, line := range r.Lines {
			got += line.Text + "\n"
		}
	}
	if !strings.Contains(got, "image\nv7") {
		t.Error(got)
	}
}

func TestTheConsoleSaysWhichUserWasNotFound(t *testing.T) {
	const etcdctl = "etcdctl --cacert ca.crt --cert server.crt --key server.key "
	got := typeLines(t, "config hosts=kubeadm members=1", "run 8s", "cd /etc/kubernetes/pki/etcd",
		etcdctl+"user add root:tulip", etcdctl+"auth enable", etcdctl+"user add mina:fern",
		etcdctl+"--user root:tulip user get mina")
	if strings.Count(got, "Error: etcdserver: user name not found") != 2 || strings.Count(got, "common name") != 1 {
		t.Error(got)
	}
}

func TestAWatchThatOvertakesItsLoginIsExplained(t *testing.T) {
	lines := []string{"config preset=etcd", "run until leader", "user add root:tulip", "auth enable"}
	for range 40 {
		lines = append(lines, "timeout 1 etcdctl --user root:tulip watch image")
	}
	got := typeLines(t, lines...)
	failures := strings.Count(got, "invalid auth token")
	if failures == 0 || strings.Count(got, "has not applied the login yet") != failures {
		t.Error(got)
	}
}

func TestAnIgnoredCommonNameIsExplained(t *testing.T) {
	got := typeLines(t, "config hosts=empty", "issue-cert s.crt 127.0.0.1 --key s.key --ca ca.crt",
		"export ETCD_LISTEN_CLIENT_URLS=https://127.0.0.1:2379 ETCD_ADVERTISE_CLIENT_URLS=https://127.0.0.1:2379",
		"etcd --cert-file s.crt --key-file s.key --trusted-ca-file ca.crt &", "run 3s",
		"export ETCDCTL_CACERT=ca.crt ETCDCTL_CERT=s.crt ETCDCTL_KEY=s.key",
		"etcdctl user add root:tulip", "etcdctl auth enable", "etcdctl get image")
	if !strings.Contains(got, "only if it runs with --client-cert-auth") {
		t.Error(got)
	}
}
