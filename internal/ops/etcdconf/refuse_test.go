package etcdconf

import (
	"strings"
	"testing"
)

// Lines that give a text its version.
const v34, v36, v37 = "ETCD_VER=v3.4.16\n", "ETCD_VER=v3.6.16\n", "ETCD_VER=v3.7.5\n"

func TestRefusals(t *testing.T) {
	const conflict = "ETCD_NAME and --name are both set"
	for _, c := range [][2]string{
		{"export ETCD_NAME=cp-1\netcd --name $ETCD_NAME", conflict},
		{"ETCD_NAME=\netcd --name cp-1", conflict},
		{"EnvironmentFile=/etc/etcd.env\nExecStart=/usr/bin/etcd --name ${ETCD_NAME}\nETCD_NAME=cp-1", conflict},
		{"docker run -e ETCD_NAME=cp-1 etcd --name cp-1", conflict},
		{"spec:\n  containers:\n  - name: etcd\n    args: [--name=cp-1]\n    env: [{name: ETCD_NAME, valueFrom: {}}]",
			conflict},
		{"etcd --quota-backend-bytes=8GiB", `must be an integer without a unit, not "8GiB"`},
		{"etcd --quota-backend-bytes=", "must be an integer"},
		{"etcd --quota-backend-bytes=8G --config-file=/etc/etcd.yaml", "must be an integer"},
		{"ETCD_MAX_REQUEST_BYTES=10MB", "must be a non-negative integer"},
		{"etcd --backend-batch-interval=5", "must be a duration"},
		{"etcd --pre-vote false", "Write --pre-vote=false"},
		{"etcd --name cp-1 --heartbeat-intervall=50", "not defined: -heartbeat-intervall"},
		{v36 + "etcd --name cp-1 --enable-v2", "not defined: -enable-v2"},
		{v34 + "etcd --max-learners=2", "not defined: -max-learners"},
		{v37 + "etcd --experimental-initial-corrupt-check", "not defined: -experimental-initial-corrupt-check"},
		{v36 + "etcd --feature-gates=PriorityRequest=true", "unrecognized feature gate: PriorityRequest"},
		{"etcd --feature-gates=InitialCorruptCheck", "true or false"},
		{"etcd --feature-gates=LeaseCheckpointPersist=true", "requires enabling"},
		{"etcd --feature-gates=InitialCorruptCheck=true --experimental-initial-corrupt-check", "both set"},
		{"etcd --corrupt-check-time=1m --experimental-corrupt-check-time=1m", "both set"},
		{"etcd --auto-compaction-mode=daily", "periodic, revision"},
		{"etcd --auto-compaction-retention=1d", "a duration such as 30m"},
		{"etcd --initial-cluster-state=old", "new, existing"},
		{"etcd --listen-client-urls=http://127.0.0.1:2379", "--advertise-client-urls is required"},
		{"etcd --listen-peer-urls=http://cp-1.invalid:2380", "expected IP in URL"},
		{"etcd --advertise-client-urls=http://10.0.0.1", "host:port"},
		{"etcd --initial-cluster=cp-1=http://10.0.0.1:2380 --discovery-srv=etcd.invalid", "both set"},
		{"etcd-arg: election-timeout=2000", "5 times as --heartbeat-interval[500ms]"},
		{`heartbeat-interval: "100"`, "must not be in quotes"},
		{"auto-compaction-retention: 1", "must be in quotes"},
		{"backend-batch-interval: 5s", "nanoseconds"},
	} {
		imp, err := Read(c[0])
		fails := c[1] == conflict || strings.Contains(c[0], "--quota") || strings.Contains(c[0], "--auto-compaction") ||
			strings.Contains(c[1], "5 times") || strings.HasPrefix(c[0], v37)
		if (err != nil) != fails || len(imp.Flags) == 0 ||
			len(imp.Refusals) != 1 || !strings.Contains(imp.Refusals[0].String(), c[1]) {
			t.Errorf("%s\ngot %v (%v) with flags %v, want %s", c[0], imp.Refusals, err, imp.Flags, c[1])
		}
	}
}

func TestWhatEtcdAccepts(t *testing.T) {
	for _, c := range [][2]string{
		{"ETCD_NAME=cp\netcd --name ${ETCD_NAME}-1", "members=1 n1.name=cp-1"},
		{"export ETCD_VERSION=latest\netcd --quota-backend-bytes -1", "members=1 quota-backend-bytes=-1"},
		{"etcd --quota-backend-bytes=0x10000000", "members=1 quota-backend-bytes=268435456"},
		{"etcd --heartbeat-interval=500 --election-timeout=$TIMEOUT", "members=1"},
		{"etcd --listen-client-urls=http://[::]:2379 $ARGS", "members=3"},
		{"etcd --discovery-srv=etcd.invalid --name cp-1", "members=3 n1.name=cp-1"},
		{"ETCD_NAME=cp-1\netcd --name cp-2 --heartbeat-interval=900 --config-file=/etc/etcd.yaml", "members=3"},
		{"ETCD_CONFIG_FILE=/etc/etcd.yaml\nETCD_MAX_LEARNERS=2\n---\nsnapshot-count: 77", "members=1 snapshot-count=77"},
		{"journalctl -u etcd --since today\netcdctl get / --name x\nETCD_MAX_LEARNERS=2", "members=1 max-learners=2"},
		{"docker run -e ETCD_NAME=a etcd\ndocker run --name box etcd --name b", "members=2 n1.name=a n2.name=b"},
		{"etcd --experimental-enable-lease-checkpoint --feature-gates=CompactHashCheck=true",
			"members=1 feature-gates=CompactHashCheck=true,LeaseCheckpoint=true version=3.6"},
		{"spec:\n  replicas: '5'\n  containers: [{image: etcd}]", "members=5"},
		{v34 + "ETCD_MAX_LEARNERS=2", "members=1 pre-vote=false snapshot-count=100000 version=3.6"},
		{v34 + "etcd --pre-vote --snapshot-count=5", "members=1 pre-vote=true snapshot-count=5 version=3.6"},
	} {
		imp, err := Read(c[0])
		if got := strings.ReplaceAll(imp.Line(), `"`, ""); err != nil || imp.Refusals != nil ||
			got != "config preset=etcd "+c[1] {
			t.Errorf("%s\ngot %s (%v), want %s", c[0], got, err, c[1])
		}
	}
}

// Each of these is the valid neighbor of something that TestRefusals rejects.
func TestValidFlagsAreNotRefused(t *testing.T) {
	for _, flags := range []string{
		"--listen-client-urls=http://localhost:2379 --advertise-client-urls=http://localhost:2379",
		"--listen-peer-urls=http://localhost:2380",
		"--listen-peer-urls=http://127.0.0.1:2380,http://[::1]:2380",
		"--listen-metrics-urls=http://0.0.0.0:2381",
		"--listen-peer-urls=unix://cp-1:2380",
		"--advertise-client-urls=http://cp-1.invalid:2379",
		"--initial-cluster-state=new",
		"--initial-cluster-state=existing",
		"--auto-compaction-mode=periodic --auto-compaction-retention=30m",
		"--auto-compaction-mode=revision --auto-compaction-retention=1000",
		"--heartbeat-interval=200 --election-timeout=1000",
		"--backend-batch-interval=5ms",
		"--pre-vote=false",
	} {
		if imp, err := Read("etcd --name cp-1 " + flags); err != nil || len(imp.Refusals) > 0 {
			t.Errorf("%s: refused with %v (%v)", flags, imp.Refusals, err)
		}
	}
}
