package engine

import (
	"slices"
	"testing"

	"github.com/etcdscope/etcdscope/internal/testkit/tier"
)

func TestTheUsualMistakesFailTheKubeadmDrill(t *testing.T) {
	const (
		manifest = " /etc/kubernetes/manifests/etcd.yaml"
		flag     = " s,data-dir=/var/lib/etcd,data-dir=/var/lib/new,"
		volume   = " 's,path: /var/lib/etcd,path: /var/lib/new,'"
		pods     = "crictl stop $(crictl ps -q --name kube)"
		restart  = pods + "; sleep 5; systemctl restart kubelet"
	)
	repeats := []string{"every path", "not the mount", "a copy of the manifest"} // Others end at the same checks.
	for name, c := range map[string]struct {
		commands []string
		passed   int // how many of the first checks
	}{
		"the volume":             {[]string{"sed -i" + volume + manifest, restart}, 4},
		"every path":             {[]string{"sed -i s,lib/etcd,lib/new," + manifest, restart}, 4},
		"only the flag":          {[]string{"sed -i" + flag + manifest, restart}, 1},
		"not the mount":          {[]string{"sed -i -e" + flag + " -e" + volume + manifest}, 1},
		"a copy of the manifest": {[]string{"sed -i.bak" + volume + manifest, restart}, 1},
		"a stale API server":     {[]string{"sed -i" + volume + manifest, "sleep 10"}, 2},
		"stale kubelets":         {[]string{"sed -i" + volume + manifest, pods}, 3},
	} {
		if !tier.WantsAll() && slices.Contains(repeats, name) {
			continue
		}
		t.Run(name, func(t *testing.T) {
			l := onCallIn(t, "O11", 1)
			l.waits(120)
			l.types("P=/etc/kubernetes/pki/etcd",
				"etcdctl --cacert $P/ca.crt --cert $P/peer.crt --key $P/peer.key snapshot save /opt/backup/before-restore.db",
				"etcdutl snapshot restore /opt/backup/nightly.db --data-dir /var/lib/new")
			l.types(c.commands...)
			if got := l.handsBack(l.drill().Cause); slices.Index(append(got, false), false) != c.passed {
				t.Errorf("the checks are %v, want the first %d to pass", got, c.passed)
			}
		})
	}
}

// A member that does not listen at its peer URL still looks healthy, because it connects to the others.
func TestTheBootstrapDrillNeedsEveryPeerPort(t *testing.T) {
	l := onCallIn(t, "O10", 1)
	l.types("crash n1", "crash n2", "crash n3", "for i in 1 2 3; do etcd --name etcd$i "+
		"--listen-client-urls http://10.0.1.$i:2379 --advertise-client-urls http://10.0.1.$i:2379 "+
		"--listen-peer-urls http://10.0.1.$i:$((2380 + i / 3)) --initial-advertise-peer-urls http://10.0.1.$i:2380 "+
		"--initial-cluster etcd1=http://10.0.1.1:2380,etcd2=http://10.0.1.2:2380,etcd3=http://10.0.1.3:2380; done",
		"sleep 10")
	l.waits(10)
	if got := l.handsBack(l.drill().Cause); !slices.Equal(got, []bool{true, true, false}) {
		t.Errorf("the checks are %v", got)
	}
}

func TestTheDebriefListsCommandsAsTheyWereTyped(t *testing.T) {
	const restore = "etcdutl snapshot restore /opt/backup/nightly.db --data-dir /var/lib/new"
	l := onCallIn(t, "O11", 1)
	l.types(restore)
	editor := editorPage{t, l.engine}
	if problem := editor.save(editor.open("vi notes"), "restored"); problem != "" {
		t.Fatal(problem)
	}

	l.says("show", 0)

	if _, yours := l.moves(); !slices.Equal(yours, []string{restore, "vi notes"}) {
		t.Errorf("the debrief lists %q", yours)
	}
}
