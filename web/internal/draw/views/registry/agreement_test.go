package registry_test

import (
	"strings"
	"testing"
)

// These tests check that two parts of the page tell the same story.

// prints runs a command, and returns what the console shows for it.
func (u *user) prints(command string) string {
	u.run(command + "\nrun 1s")
	return strings.Join(u.console, "\n")
}

func TestEtcdPodsAreExplainedWithoutAnAPIServer(t *testing.T) {
	for _, command := range []string{"kubectl get pods -A", "kubectl -n kube-system describe pod etcd-n1",
		"kubectl get pods -n kube-system | grep etcd"} {
		u := openPage(t, "cluster")
		if got := u.prints(command); !strings.Contains(got, "etcd-n1") || strings.Count(got, "no API server") != 1 {
			t.Errorf("%s printed %s", command, got)
		}
	}
}

func TestKubectlFindsTheNodesThatAreDrawn(t *testing.T) {
	for _, start := range []struct{ script, button string }{
		{"run 1s", "Start Kubernetes"},
		{"apiserver add\nrun 1s", "Start the control plane"},
	} {
		u := openPage(t, "kubernetes")
		u.run(start.script)
		u.click(start.button)
		u.run("run 2s")
		u.sees("node3")
		if got := u.prints("kubectl get nodes -o name"); strings.Count(got, "node/node") != 3 {
			t.Errorf("after %s, kubectl printed %s", start.button, got)
		}
	}
}

func TestALoadsConfigMapsAndSecretsHaveData(t *testing.T) {
	for _, resource := range []string{"configmaps", "secrets"} {
		u := openPage(t, "kubernetes")
		u.run("apiserver add\nrun 1s\nrequests add update " + resource + " 1/s --size 3000\nrun 2s")
		got := u.prints("kubectl get " + resource + ` --no-headers | awk '{print "keys=" $(NF-1)}'`)
		if !strings.Contains(got, "keys=1") {
			t.Errorf("%s: %s", resource, got)
		}
	}
}

func TestAPendingAlertSaysWhetherItsCauseIsOver(t *testing.T) {
	u := openPage(t, "metrics")
	u.click("All metrics")
	u.run("crash n3\nrun 15s")
	u.sees("fires if that still holds in")
	u.run("restart n3\nrun 30s")
	u.sees("No alert is firing", "because of earlier events")
	u.run("run 5m")
	u.sees("None of etcd's recommended alerts is firing.")
}

func TestHasLeaderLeadsWithTheMemberThatSawTheOutage(t *testing.T) {
	u := openPage(t, "metrics")
	u.run("split n1,n2 | n3\nrun 30s\nheal\nrun 5s")
	u.click("All metrics")
	u.sees("n3: 1 has leader")
}
