package registry_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/testkit/tier"
	"github.com/etcdscope/etcdscope/web/figure"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/internal/ui/header"
	"github.com/etcdscope/etcdscope/web/internal/ui/intent"
	"github.com/etcdscope/etcdscope/web/wire"
)

const trio = "ash=http://10.0.0.1:2380,elm=http://10.0.0.2:2380,oak=http://10.0.0.3:2380"

// launch returns the command that starts a member on a machine of its own.
func launch(name string, machine int, cluster string) string {
	return fmt.Sprintf("etcd --name %s --initial-cluster %s --listen-peer-urls %[3]s:2380 "+
		"--listen-client-urls %[3]s:2379 --initial-advertise-peer-urls %[3]s:2380 --advertise-client-urls %[3]s:2379 &",
		name, cluster, fmt.Sprint("http://10.0.0.", machine))
}

func onHosts(t *testing.T, hosts string, lines ...string) *tourist {
	u := newTourist(t)
	u.send(wire.Action{Kind: wire.Fresh, Text: "preset=etcd clients=3 hosts=" + hosts})
	for _, line := range lines {
		u.send(wire.Action(intent.Typed(line)))
		u.send(wire.Action{Kind: wire.Do, Text: "run 8s"})
	}
	return u
}

// rollBack restores an older snapshot under an API server that keeps running.
var rollBack = []string{"etcdctl snapshot save s.db", "run 60s", "kubectl create deployment new --image nginx",
	"etcdutl snapshot restore s.db --data-dir /restored",
	"sed -i 's,path: /var/lib/etcd,path: /restored,' /etc/kubernetes/manifests/etcd.yaml", afterShutdown}

// afterShutdown is one more wait, because etcd serves an API server's watches for 7 s before it exits.
const afterShutdown = "run 1s"

func TestWatchesShowEtcdsOwnRevision(t *testing.T) {
	t.Parallel()
	u := onHosts(t, "kubeadm members=1", rollBack...)
	u.send(wire.Action{Kind: wire.Panel, Text: "watches"})
	u.sees(fmt.Sprintf("1 to %d", u.frame.Members[0].Revision))
}

func TestTheTimelineNamesShellCommands(t *testing.T) {
	t.Parallel()
	u := onHosts(t, "empty", "A=1", "export B='x y'\nC=$B", "touch f", "A=2 sudo mv f \\\n g", "ls; ls", "vi g")
	u.send(wire.Action{Kind: wire.Paste, N: 1, Text: "text"})
	var labels []string
	for _, m := range u.frame.Timeline.Marks {
		labels = append(labels, m.Label)
	}
	if want := []string{"touch", "mv", "script", "vi", "g saved"}; !slices.Equal(labels, want) {
		t.Errorf("the labels are %q, want %q", labels, want)
	}
	if !strings.Contains(u.everything(), "You saved g") {
		t.Error("the story does not say that the file was saved")
	}
}

func TestThePageFollowsMembersAsTheyStart(t *testing.T) {
	ash := launch("ash", 1, trio)
	elm := launch("elm", 2, trio)
	alone := launch("default", 4, "default=http://10.0.0.4:2380")
	const moveAway = "mv /etc/kubernetes/manifests/etcd.yaml /tmp"
	for _, test := range []struct {
		name, hosts        string
		lines              []string
		verdict, says, not string
	}{
		{"nothing", "empty", nil, "Not started", "Type etcd in the console", "uorum"},
		{"a failed start", "empty", []string{"etcd --no-such-flag"}, "Not started", "No members yet", "uorum"},
		{"one", "empty", []string{action.OneMember}, "Healthy", "default is the leader", "restarted"},
		{"stopped", "empty", []string{"etcd &", "pkill etcd"}, "Unavailable", "No member is running", "only 0"},
		{"one founder", "empty", []string{elm}, "Starting", "needs 2 of its 3 members", "cannot write"},
		{"two founders", "empty", []string{elm, ash}, "Degraded", "not started yet", "added,"},
		{"the third is next", "empty", []string{elm, ash}, "Degraded", "Start oak next", "One more failure would stop all"},
		{"the third is not down", "empty", []string{elm, ash}, "Degraded", "not started", "\ndown\n"},
		{"nor restartable", "empty", []string{elm, ash}, "Degraded", "Start oak in the console", "Restart oak"},
		{"leases", "kubeadm members=1", []string{"run 1s"}, "etcd: Healthy", "is the leader,", "is idle"},
		{"rolled back", "kubeadm members=1", rollBack, "Stale cache", "ahead of etcd", "\nup to date"},
		{"rolled back and stopped", "kubeadm members=1", append(rollBack, moveAway, afterShutdown), "etcd: Unavailable",
			"stale cache", "\nup to date"},
		{"stopping", "kubeadm members=1", []string{moveAway}, "etcd: Degraded", "n1 is still shutting down", "stale"},
		{"only stopped", "kubeadm members=1", []string{rollBack[2], moveAway, afterShutdown}, "etcd: Unavailable",
			"not running", "stale"},
		{"refreshed", "kubeadm members=1", append(rollBack, "pkill kube-apiserver", "run 3m"), "etcd: Healthy",
			"up to date", "stale cache"},
		{"no API server", "kubeadm members=1", []string{"mv /etc/kubernetes/manifests/kube-apiserver.yaml /tmp"},
			"API server down", "a1 is down", "Watch behind"},
		{"only restarted", "kubeadm members=1", []string{rollBack[2], "pkill etcd", "run 30s"}, "etcd: Healthy",
			"up to date", "stale cache"},
		{"caught up", "kubeadm members=1", append(rollBack, "run 3m"), "Stale cache", "stale cache", "\nup to date"},
		{"three", "empty", []string{action.ThreeMembers}, "Healthy", "infra3", "You restarted"},
		{"two clusters", "empty", []string{"etcd &", alone}, "Separate clusters", "default (n2)", "old leader"},
		{"a stranger", "empty", []string{ash, alone}, "Separate clusters", "separate cluster", "still in term"},
		{"starting over", "empty", []string{"etcd &", "pkill etcd", ash, elm}, "Degraded", "2 of 3", "removed"},
		{"an abandoned list", "empty", []string{ash, "pkill etcd", alone}, "Healthy", "not a member", "not started yet"},
		{"kubeadm", "kubeadm members=1 n1.name=controlplane", nil, "etcd: Healthy", "leader controlplane", "\nYou "},
		{"no manifest", "kubeadm members=3", []string{moveAway, afterShutdown}, "etcd: Degraded", "kubelet stops etcd",
			"You stopped"},
	} {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			u := onHosts(t, test.hosts, test.lines...)
			if got := header.Verdict(u.frame); got != test.verdict {
				t.Errorf("the status is %q, want %q", got, test.verdict)
			}
			text := u.everything()
			if !strings.Contains(text, test.says) {
				t.Errorf("nothing says %q", test.says)
			}
			for _, line := range slices.Compact(slices.Sorted(strings.Lines(text))) {
				if strings.Contains("\n"+line, test.not) {
					t.Errorf("it says %q", line)
				}
			}
			for _, v := range registry.All {
				u.send(wire.Action{Kind: wire.Panel, Text: v.ID})
				checkLegible(t, u.draw(sizes[1]), sizes[1])
				checkLegible(t, u.draw(desktop), desktop)
			}
		})
	}
}

func TestFiguresStartFromEmptyMachines(t *testing.T) {
	t.Parallel()
	for _, v := range slices.Concat(registry.All, registry.Diagrams) {
		for _, lines := range []string{"", launch("elm", 2, trio), "etcd &\nrun 3s\npkill etcd"} {
			f, err := figure.New(figure.Spec{View: v.ID, Script: "config hosts=empty\n" + lines + "\nrun 3s"})
			if err != nil {
				t.Fatal(v.ID, err)
			}
			if strings.Contains(lines, "elm") && strings.Contains(f.SVG(figure.Wide), ">down<") {
				t.Errorf("%s calls a member down that was never started", v.ID)
			}
			if empty := strings.Contains(f.SVG(figure.Wide), "nothing is running"); empty != (lines == "") {
				t.Errorf("%s after %q: empty is %v", v.ID, lines, empty)
			}
		}
	}
}

func TestButtonsReachMembersWhereverTheyListen(t *testing.T) {
	pressButtons(t, "empty", launch("ash", 1, trio)+launch("elm", 2, trio)+launch("oak", 3, trio))
	if tier.Full() {
		pressButtons(t, "kubeadm members=3 n1.name=cp-1", "kubectl create deployment web --image=nginx")
	}
}

func pressButtons(t *testing.T, hosts, setup string) {
	for _, v := range registry.All {
		t.Run(hosts+" "+v.ID, func(t *testing.T) {
			t.Parallel()
			start := func() *tourist {
				u := onHosts(t, hosts, setup)
				u.send(wire.Action{Kind: wire.Panel, Text: v.ID})
				return u
			}
			p := start().draw(desktop)
			for _, control := range slices.Concat(p.Controls, p.More) {
				if _, runs := control.Action.(action.Run); !runs || control.Disabled {
					continue
				}
				u := start()
				requests, _ := intent.Requests(control.Action, u.frame)
				u.send(requests...)
				u.send(wire.Action{Kind: wire.Do, Text: "run 6s"})
				if len(u.errors) > 0 {
					t.Errorf("%s: %q ends in %q", control.Label, requests[0].Text, u.errors)
				}
			}
		})
	}
}

func TestTheDiskViewFillsAKubeadmCluster(t *testing.T) {
	t.Parallel()
	u := onHosts(t, "kubeadm members=1")
	u.send(wire.Action{Kind: wire.Panel, Text: "disk"})
	u.click("Fill the database")
	u.noErrors()
	u.sees("NOSPACE")
}
