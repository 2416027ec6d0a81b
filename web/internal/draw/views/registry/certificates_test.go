package registry_test

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/certificates"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/scene"
)

func TestACertificateExpiresAndIsRenewedByButtons(t *testing.T) {
	u := open(t, "certificates")
	u.click("Start a new run with kubeadm")
	u.click("Expire…", "n2's peer certificate")
	u.run("run 5s")
	u.sees("n1 is still connected to n2")

	u.click("Restart…", "Restart n2")
	u.run("run 5s")
	u.sees("n1 cannot connect to n2")
	u.click("Show the checks from n1 to n2: rejected")
	u.click("Show the checks from n2 to n1: rejected")
	u.sees("n2 cannot connect to n1: n2's certificate has expired")

	u.click("Renew all")
	u.run("run 5s")
	u.sees("No connection is failing", "n2 is connected to n1")
	u.click("Connect…", "With the right files")
	u.run("run 1s")
	u.sees("etcdctl · c1")
}

func TestTheCertificatesViewMarksTheCheckThatFails(t *testing.T) {
	const etcdctl = "etcdctl --cacert ca.crt --cert client.crt --key client.key member list"
	for _, c := range []struct{ command, marks, reason string }{
		{etcdctl, "++++ +++", "etcdctl connected"},
		{"expire-cert n1 server; " + etcdctl, "x--- ---", "certificate has expired"},
		{"issue-cert server.crt 10.0.0.9; " + etcdctl, "+x-- ---", "does not list 127.0.0.1"},
		{"issue-cert server.crt --ca other/ca.crt; " + etcdctl, "++x- ---", "etcdctl does not trust"},
		{"issue-cert server.crt --usage client; " + etcdctl, "+++x ---", "is not for servers"},
		{"cp client.key server.key; " + etcdctl, "x ---", "cannot load its certificate and key"},
		{"rm server.crt; " + etcdctl, "x ---", "missing or damaged"},
		{"expire-cert n1 client.crt; " + etcdctl, "++++ x--", "etcdctl's certificate has expired"},
		{"issue-cert client.crt --ca other.crt; " + etcdctl, "++++ +x-", "signed by other, not by ca"},
		{"issue-cert client.crt --usage server; " + etcdctl, "++++ ++x", "is not for clients"},
		{"etcdctl --cacert ca.crt member list", "++++ x", "has no client certificate"},
		{"curl https://127.0.0.1:2379/health", "x--- -", "curl does not trust"},
		{"curl -k https://127.0.0.1:2379/health", " x", "curl accepts any certificate"},
	} {
		u := open(t, "certificates")
		u.run("config hosts=empty\nshell 'issue-cert server.crt; issue-cert client.crt; etcd --cert-file server.crt " +
			"--key-file server.key --trusted-ca-file ca.crt --listen-client-urls https://127.0.0.1:2379 " +
			"--advertise-client-urls https://127.0.0.1:2379'\nrun 3s\nshell '" + c.command + " 2>/dev/null; true'\nrun 6s")
		u.click("Show checks")
		u.sees(c.reason)

		model, err := registry.Decode(u.frame)
		if err != nil {
			t.Fatal(err)
		}
		var marks []byte
		for _, card := range model.(*certificates.Model).Detail.Cards {
			for _, row := range card.Rows {
				states := []certificates.State{certificates.Open, certificates.Failed, certificates.Closed}
				marks = append(marks, "+x-"[slices.Index(states, row.State)])
			}
			marks = append(marks, ' ')
		}
		if string(marks) != c.marks+" " {
			t.Errorf("after %s, the checks are %q, want %q", c.command, marks, c.marks)
		}
	}
}

func TestTheBadgesOfCrossingConnectionsStayApart(t *testing.T) {
	u := open(t, "certificates")
	u.run("config hosts=kubeadm members=3\nrun 8s\nshell 'cd /etc/kubernetes/pki/etcd; " +
		"etcdctl --cacert ca.crt --cert server.crt --key server.key endpoint health --cluster'\nrun 1s")
	for _, size := range []scene.Size{{W: 1080, H: 500}, {W: 390, H: 500}} {
		var badges []picture.Spot
		for _, s := range u.draw(size).Spots {
			if !strings.HasPrefix(s.ID, "connection ") {
				continue
			}
			for _, other := range badges {
				if apart := math.Hypot(s.Box.X-other.Box.X, s.Box.Y-other.Box.Y); apart < 24 {
					t.Errorf("at %v, %s is only %.0f from %s", size, s.ID, apart, other.ID)
				}
			}
			badges = append(badges, s)
		}
		if len(badges) != 9 {
			t.Errorf("at %v, there are %d badges", size, len(badges))
		}
	}
}

func TestCurlToAPeerPortIsNotDrawnAsAClientConnection(t *testing.T) {
	const curl = "shell 'cd /etc/kubernetes/pki/etcd; curl -s --cacert ca.crt https://10.0.0.11:2380/version %s; true'"
	u := open(t, "certificates")
	u.run("config hosts=kubeadm members=1\nrun 8s\n" + fmt.Sprintf(curl, "--cert peer.crt --key peer.key"))
	if strings.Contains(u.shown(), "curl") {
		t.Error(u.shown())
	}

	u.run(fmt.Sprintf(curl, "") + "\nrun 1s")
	u.sees("curl has no client certificate")
	if strings.Contains(u.shown(), "curl · c1") {
		t.Error(u.shown())
	}
}

// kubeadm's certificates end on a day that is past in the real world, so "valid until" needs the run's own date.
func TestTheCertificatesViewShowsTheSimulatedDate(t *testing.T) {
	u := open(t, "certificates")
	u.click("Start a new run with kubeadm")
	u.run("run 5s")
	u.click("Show checks")
	u.sees("valid until 2027-01-01", "Simulated date: 2026-01-01")
}

func TestTheChecksAreAPressAway(t *testing.T) {
	u := open(t, "certificates")
	u.run("config hosts=kubeadm members=3\nrun 8s")
	showsChecks := func(size scene.Size) bool {
		card := shapeOf(u.draw(size), "card 0")
		return card.ID != "" && boxOf(card, 1).Y < size.H/2
	}
	for _, step := range []struct {
		press string
		want  bool
	}{{"", false}, {"Show the checks from n1 to n2", true}, {"Hide checks", false}, {"Show checks", true}} {
		if step.press != "" {
			u.click(step.press)
		}
		if showsChecks(desktop) != step.want || showsChecks(scene.Size{W: 390, H: 400}) != step.want {
			t.Errorf("after pressing %q, it shows: %s", step.press, u.shown())
		}
	}
}
