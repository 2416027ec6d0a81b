package runbook

import (
	"os/exec"
	"strings"
	"testing"
)

// mocks stand in for the programs of a cluster of three. They print DESTROYED when they delete data. A command that
// contains $FAIL fails, and member 3 is listed unless $REMOVED is set.
const mocks = `
fails() { [[ -n ${FAIL-} && $* == *"$FAIL"* ]]; }
talosctl() {
  fails "$@" && return 1
  case $* in
  *10.0.0.9*machinetype) echo worker ;;
  *10.0.0.8*machinetype) echo init ;;
  *machinetype) echo controlplane ;;
  *members) echo "a1 https://10.0.0.1:2380"; echo "a2 https://10.0.0.2:2380"
    [[ -n ${REMOVED-} ]] || echo "a3 https://10.0.0.3:2380" ;;
  *status) echo NODE MEMBER; echo "$2 a${2: -1}" ;;
  *reset*) echo DESTROYED ;;
  esac
}
etcdutl() { ! fails "$@"; }
etcdctl() {
  fails "$@" && return 1
  [[ $* != 'member list' ]] || for i in 0 1 2; do echo "a$i, started, etcd-$i, peer-$i, client-$i, false"; done
}
systemctl() { echo "${STATE-active}"; [[ ${STATE-active} == active ]]; }
pgrep() { return 1; }
[() { [[ $* != '! -d /var/lib/rancher/'* ]] && builtin [ "$@"; } # The server has data.
mv() { echo DESTROYED; }
kubectl() { fails "$@" && return 1; case $1 in delete) echo DESTROYED ;; set) echo "${SETTING-}" ;; esac; }
`

func TestDataIsDeletedOnlyWhenThatIsSafe(t *testing.T) {
	const talos, bitnami = "HEALTHY=10.0.0.1 ", "POD=etcd-0 "
	const survivor, restore = "talos/copy talos/wipe", "talos/check talos/wipe"
	for _, c := range []struct {
		name, variables, blocks string
		deletes                 bool
	}{
		{"a removed node", talos + "BROKEN=10.0.0.3 REMOVED=1", "talos/wipe-removed", true},
		{"a node that was not removed", talos + "BROKEN=10.0.0.3", "talos/wipe-removed", false},
		{"another node", talos + "BROKEN=10.0.0.2 REMOVED=1", "talos/wipe-removed", false},
		{"another node, by its second address", talos + "BROKEN=192.168.0.2 REMOVED=1", "talos/wipe-removed", false},
		{"a worker", talos + "BROKEN=10.0.0.9 REMOVED=1", "talos/wipe-removed", false},
		{"a node that would start a new cluster", talos + "BROKEN=10.0.0.8 REMOVED=1", "talos/wipe-removed", false},
		{"a list with such a node", "FILE=f WIPE=10.0.0.1,10.0.0.8", restore, false},
		{"a stopped k3s server", "STATE=inactive", "k3s/rejoin", true},
		{"a running k3s server", "", "k3s/rejoin", false},
		{"a stopped RKE2 server", "STATE=failed", "rke2/rejoin", true},
		{"a k3s server that waits for a quorum", "STATE=activating", "k3s/rejoin", false},
		{"a running RKE2 server", "", "rke2/rejoin", false},
		{"no member list", talos + "BROKEN=10.0.0.3 REMOVED=1 FAIL=members", "talos/wipe-removed", false},
		{"a sound copy", "NODE=a WIPE=a", survivor, true},
		{"a failed copy after an earlier check", "NODE=a WIPE=a CHECKED=old FAIL=cp", survivor, false},
		{"a damaged copy", "NODE=a WIPE=a FAIL=restore", survivor, false},
		{"a sound snapshot", "FILE=f WIPE=a", restore, true},
		{"a damaged snapshot", "FILE=f WIPE=a CHECKED=old FAIL=restore", restore, false},
		{"an unchecked snapshot", "FILE=f WIPE=a", "talos/wipe", false},
		{"a broken pod", bitnami + "BROKEN=etcd-2 FAIL=client-2", "bitnami/replace", true},
		{"the pod that runs etcdctl", bitnami + "BROKEN=etcd-0", "bitnami/replace", false},
		{"a healthy pod while another is down", bitnami + "BROKEN=etcd-1 FAIL=client-2", "bitnami/replace", false},
		{"a pod of another release", bitnami + "BROKEN=postgresql-0", "bitnami/replace", false},
		{"a pod that would bootstrap", bitnami + "BROKEN=etcd-2 SETTING=ETCD_INITIAL_CLUSTER_STATE=new", "bitnami/replace",
			false},
		{"a pod that would restore", bitnami + "BROKEN=etcd-2 SETTING=ETCD_START_FROM_SNAPSHOT=yes", "bitnami/replace",
			false},
		{"no snapshot", bitnami + "BROKEN=etcd-2 FAIL=snapshot", "bitnami/replace", false},
		{"a failed removal", bitnami + "BROKEN=etcd-2 FAIL=remove", "bitnami/replace", false},
	} {
		dir := t.TempDir()
		shell := exec.CommandContext(t.Context(), "bash", "-c",
			mocks+"export TMPDIR=$PWD "+c.variables+"\n"+Join(strings.Fields(c.blocks)...).Text)
		shell.Dir = dir
		out, err := shell.CombinedOutput()
		if strings.Contains(string(out), "DESTROYED") != c.deletes {
			t.Errorf("%s: want deletion %v, got %v:\n%s", c.name, c.deletes, err, out)
		}
	}
}
