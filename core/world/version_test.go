package world_test

import "testing"

// Each script runs on both versions. The outcomes are those of etcd 3.6.16 and 3.7.5.
func TestVersions(t *testing.T) {
	for name, c := range map[string]struct{ script, on36, on37 string }{
		"endpoint status": {"endpoint status\nrun 1s",
			`expect c1.output contains "3.6.16, 3.6.0"`, `expect c1.output contains "3.7.5, 3.7.0"`},
		"etcdctl version": {"etcdctl version",
			`expect c1.output == "etcdctl version: 3.6.16\nAPI version: 3.6"`,
			`expect c1.output == "etcdctl version: 3.7.5\nAPI version: 3.7"`},
		"etcdutl in a pipe": {"etcdutl version | tail -1",
			`expect c1.output == "API version: 3.6"`, `expect c1.output == "API version: 3.7"`},
		"etcd --version": {"etcd --version",
			`expect c1.output contains "3.6.16"`, `expect c1.output contains "3.7.5"`},
		"/version": {"curl -s http://n1:2379/version",
			`expect c1.output contains '"etcdserver":"3.6.16","etcdcluster":"3.6.0","storage":"3.6.0"'`,
			`expect c1.output contains '"etcdserver":"3.7.5","etcdcluster":"3.7.0","storage":"3.7.0"'`},
		"the version metrics": {"curl -s http://n1:2379/metrics | grep _version",
			`expect c1.output contains 'server_version="3.6.16"' and c1.output contains 'cluster_version="3.6"'`,
			`expect c1.output contains 'server_version="3.7.5"' and c1.output contains 'cluster_version="3.7"'`},
		"snapshot status": {"snapshot save b.db\nrun 1s\netcdutl snapshot status b.db",
			`expect c1.output contains "3.6.0"`, `expect c1.output contains "3.7.0"`},
		"the image": {"kubectl get pod etcd-n1 -n kube-system -o yaml\nrun 1s",
			`expect c1.output contains "etcd:3.6.16-0"`, `expect c1.output contains "etcd:3.7.5-0"`},
		"migrate": {"crash n1\netcdutl migrate --data-dir n1.etcd --target-version 3.7 || true",
			`expect c1.output contains 'version "3.7.0" is not supported'`, `expect c1.output == none`},
		"restart with an experimental flag": {"crash n1",
			"restart n1 --experimental-corrupt-check-time 1m",
			`expect error "flag provided but not defined: -experimental-corrupt-check-time" from ` +
				"restart n1 --experimental-corrupt-check-time 1m"},
		"etcd with an experimental flag": {"crash n1\netcd --name n1 --experimental-memory-mlock; echo $?",
			`expect c1.output == "0"`, `expect c1.output == "2"`},
		"a put with two faults": {`txn then "put color --ignore-value --lease 7b"` + "\nrun 1s",
			`expect c1.output contains "key not found"`, `expect c1.output contains "lease not found"`},
		"etcdctl help": {"etcdctl --help",
			`expect c1.output contains "COMMANDS:"`, `expect c1.output contains "Key-value commands"`},
		"get --stream": {"put color red\nrun 1s\nget color --stream\nrun 1s",
			`expect c1.output contains "unknown flag: --stream"`, `expect c1.output == "color\nred"`},
		"the metrics of a stream": {"etcdctl get color --stream >/dev/null 2>&1 || true\n" +
			"curl -s http://n1:2379/metrics | grep -c RangeStream || true",
			`expect c1.output == 0`, `expect c1.output == 2`},
		"request durations": {"put color red\nrun 1s\ncurl -s http://n1:2379/metrics | grep -c request_duration || true",
			`expect c1.output == 0`, `expect c1.output == 19`},
		"a log line": {"put a 1\nrun 1s\nput a 2\nrun 1s\ncompaction 3\nrun 1s\njournalctl -u etcd | grep 'finished sched'",
			`expect c1.output contains "kvstore_compaction.go:70"`,
			`expect c1.output contains '"number-of-keys-compacted":1,'`},
		"a log line's caller": {"journalctl -u etcd | grep 'became leader'",
			`expect c1.output contains "v3@v3.6.0/raft.go:970"`, `expect c1.output contains "v3@v3.7.0/raft.go:"`},
		"etcd with an experimental variable": {"crash n1\nETCD_EXPERIMENTAL_CORRUPT_CHECK_TIME=1m etcd --name n1",
			"run until leader", "run until leader"},
	} {
		for version, outcome := range map[string]string{"3.6": c.on36, "3.7": c.on37} {
			t.Run(name+"/"+version, func(t *testing.T) {
				checkScript(t, "config members=1 version="+version+"\nrun 1s\n"+c.script+"\n"+outcome)
			})
		}
	}
}

// A defragmentation holds up the entries behind it. etcd 3.6 waits a second for them before it renews a lease.
func TestLeaseRenewalBehindABacklog(t *testing.T) {
	for settings, outcome := range map[string]string{
		"version=3.6": "expect c1.output == waited",
		"version=3.7": `expect c1.output contains "keepalived with TTL(600)"`,
		"version=3.7 feature-gates=FastLeaseKeepAlive=false": "expect c1.output == waited",
	} {
		t.Run(settings, func(t *testing.T) {
			checkScript(t, "config members=1 preset=etcd "+settings+`
				run 3s
				lease=$(etcdctl lease grant 600 | cut -d ' ' -f 2)
				load 100/s --val-size 100000 --client c2
				run 10s
				load off --client c2
				run 1s
				defrag --client c2
				run 10ms
				put color red --client c2
				run 20ms
				timeout 0.5 etcdctl lease keep-alive $lease --once || echo waited
				`+outcome)
		})
	}
}
