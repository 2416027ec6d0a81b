package etcdconf

import (
	"strings"
	"testing"
)

const (
	peers = "cp-1=https://10.0.0.1:2380,cp-2=https://10.0.0.2:2380"
	want  = "config preset=etcd initial-cluster=" + peers +
		" n2.advertise-client-urls=https://10.0.0.2:4001 election-timeout=2500 pre-vote=false"
)

func TestEveryFormGivesTheSameCluster(t *testing.T) {
	for name, text := range map[string]string{
		"manifest": `apiVersion: v1
kind: Pod
spec:
  containers:
  - name: sidecar
    command: [backup, --name=other]
  - name: etcd
    env:
    - {name: IP, value: 10.0.0.2}
    - {name: ETCD_PRE_VOTE, value: "false"}
    command:
    - etcd
    - --advertise-client-urls=https://$(IP):4001
    - --election-timeout
    - "2500"
    - --initial-cluster=` + peers + `
    - --key-file=/etc/secret.key
    - --name=cp-2
`,
		"part of a manifest": "    - --name=cp-2\n    - --initial-cluster=" + peers + "\n    - --election-timeout=2500\n" +
			"    - --pre-vote=false\n    - --advertise-client-urls=https://10.0.0.2:4001\n    - --key-file=/etc/secret.key\n",
		"config file": "# etcd\nname: 'cp-2'\ninitial-cluster: " + peers + "\nelection-timeout: 2500\npre-vote: false\n" +
			"advertise-client-urls: https://10.0.0.2:4001\nwal-dir:\nclient-transport-security:\n  key-file: /etc/secret.key\n",
		"unit": "[Unit]\nDescription=etcd key-value store\n[Service]\nEnvironment=\"ETCD_PRE_VOTE=false\" IP=10.0.0.2\n" +
			"; --election-timeout=1\nExecStart=/usr/local/bin/etcd \\\n  --name cp-2 \\\n  --initial-cluster " + peers +
			" \\\n  --election-timeout=2500 --key-file=/etc/secret.key \\\n  --advertise-client-urls https://${IP}:4001\n",
		"variables": "\ufeffETCD_NAME=\"cp-2\"\r\nexport ETCD_INITIAL_CLUSTER='" + peers + "'\r\n#ETCD_SNAPSHOT_COUNT=1\r\n" +
			"ETCD_ELECTION_TIMEOUT=2500 # slow\r\nETCD_PRE_VOTE=false\r\nETCD_KEY_FILE=/etc/secret.key\r\n" +
			"ETCD_ADVERTISE_CLIENT_URLS=https://10.0.0.2:4001\r\n",
		"docker": "docker run --name box -e ETCD_PRE_VOTE=false quay.io/coreos/etcd:v3.6.0 /usr/local/bin/etcd --name cp-2 " +
			"--initial-cluster " + peers + " --election-timeout 2500 -key-file=/etc/secret.key --peer-auto-tls " +
			"--advertise-client-urls https://10.0.0.2:4001",
	} {
		imp, err := Read(text)
		got := strings.TrimSuffix(strings.ReplaceAll(imp.Line(), `"`, ""), " version=3.6") // Only an image has one.
		if err != nil || got != want {
			t.Errorf("%s: got %s (%v)", name, got, err)
		}
		tls := false
		for _, i := range imp.Ignored {
			tls = tls || i.Reason.String() == "TLS is not simulated in an imported cluster"
		}
		if !tls || len(imp.Used) != 5 {
			t.Errorf("%s: used %v, ignored %v", name, imp.Used, imp.Ignored)
		}
	}
}

func TestSettings(t *testing.T) {
	for text, want := range map[string]string{
		"etcd --name a --heartbeat-interval 50\netcd --name b --quota-backend-bytes -1": "members=2 heartbeat-interval=50 " +
			"n1.name=a n2.name=b n2.quota-backend-bytes=-1 n2.heartbeat-interval=100",
		"etcd --experimental-initial-corrupt-check --feature-gates=StopGRPCServiceOnDefrag=true,CompactHashCheck=true": "" +
			"members=1 feature-gates=CompactHashCheck=true initial-corrupt-check=true version=3.6",
		"etcd --max-learners=2 --data-dir=/var/lib/etcd --wal-dir /wal/etcd --pre-vote": "members=1 " +
			"data-dir=/var/lib/etcd max-learners=2 pre-vote=true",
		"```yaml\nmax-learners:\u00a02\n```\n": "members=1 max-learners=2",
		"watch-progress-notify-interval: 5000000000\nmax-txn-ops: 0": "members=1 " +
			"watch-progress-notify-interval=5000000us",
		"etcd --name $HOST --snapshot-count=$COUNT --max-learners=2": "members=1 max-learners=2",
	} {
		imp, err := Read(text)
		if got := strings.ReplaceAll(imp.Line(), `"`, ""); err != nil || got != "config preset=etcd "+want {
			t.Errorf("%s: got %s (%v)", text, got, err)
		}
	}
}

func TestErrors(t *testing.T) {
	for text, want := range map[string]string{
		"":         "No etcd settings",
		"ls --all": "No etcd settings",
		"services:\n\tkv:\n\t\tcommand: etcd --name cp-1": "not valid YAML",
		"apiVersion: v1\nspec: [":                         "not valid YAML",
		"etcd --heartbeat-interval=500":                   "should be at least as 5 times",
		strings.Repeat("x", BytesMax+1):                   "too long",
	} {
		if _, err := Read(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.40s: got %v", text, err)
		}
	}
}
