//go:build runbook && linux

package runbook

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/ops/runbook"
)

// check runs a block that only looks. What matters is what it prints, since many report a fault by failing.
func (o *operator) check(h host, name, pattern string) {
	o.Helper()
	text := runbook.Join(name).Text
	if out, _ := o.try(h, text); !regexp.MustCompile(pattern).MatchString(out) {
		o.Errorf("on %s:\n%s\nwant %q, got:\n%s", h.name(), text, pattern, out)
	}
}

// Blocks that the tests cannot run have to say so. For the others, this looks for a call that runs them.
func TestEveryBlockIsRunOrMarked(t *testing.T) {
	files, err := filepath.Glob("*_test.go")
	must(t, err)
	var source []byte
	for _, file := range files {
		content, err := os.ReadFile(file)
		must(t, err)
		source = append(source, content...)
	}
	for _, name := range runbook.Names() {
		call := regexp.MustCompile(`\.(paste\(|typing\(|undo\(|check\(cp\d, |watch\(|run\(h, runbook.Join\()"` + name + `"`)
		if run, marked := call.Match(source), runbook.Join(name).Follows != nil; run == marked {
			t.Errorf("the block %s is run: %v, and marked as untested: %v", name, run, marked)
		}
	}
}

func TestChecksOfEtcd(t *testing.T) {
	optional(t)
	rehearse(t, func(o *operator) {
		o.check(cp1, "status", `(?s)IS LEADER.*(10.0.0.1\d:2379.*){3}`)
		o.check(cp1, "cluster-id", `"ClusterID" : \d+\n"Revision" : 3`)
		o.check(cp1, "health", threeHealthy)
		o.check(cp1, "alarms", `^$`)
		o.check(cp1, "both-reads", `^(/registry/namespaces/default\n\n){2}$`)
		o.check(cp1, "revisions", `(?s)^3\n.*"create_revision": 2,.*"mod_revision": 2,.*"version": 1`)
		o.check(cp1, "version", `"etcdserver":"3\.`)
		o.check(cp1, "metrics", `etcd_server_has_leader 1`)
		o.check(cp1, "disk-metrics", `(?s)backend_commit_duration_seconds_bucket.*wal_fsync_duration_seconds_bucket`)
		o.eventually(cp1, "curl -sS http://127.0.0.1:2381/metrics | grep peer_round_trip") // Peers are probed now and then.
		o.check(cp1, "network-metrics", `(?s)wal_fsync_duration_seconds_bucket.*peer_round_trip_time_seconds_bucket`)
		o.check(cp1, "election-metrics", `etcd_server_leader_changes_seen_total [1-9]`)
		o.check(cp1, "size-metrics", `(?s)db_total_size_in_bytes \d.*db_total_size_in_use_in_bytes \d`)
		o.check(cp1, "write-metrics", `(?s)etcd_mvcc_put_total [1-9].*proposals_applied_total [1-9]`)
		o.eventually(cp1, "etcdctl compact 3")
		o.check(cp1, "compaction-metrics", `compact_revision 3`)
		o.variables[cp1] = "LEASE=$(etcdctl lease grant 600 | cut -d' ' -f2)\n"
		o.check(cp1, "lease", `granted with TTL\(600s\)`)
		o.check(cp1, "data-files", `db\n`)
	})
}

// The simulator has neither these programs nor authentication.
func TestChecksOfTheHost(t *testing.T) {
	optional(t)
	onReal(t, func(t *testing.T, c *realCluster) {
		o := newOperator(t, c)
		o.variables[cp1] = "PEER=10.0.0.12 NAME=localhost ETCD_USER=web FILE=value\nprintf 12345 >value\n"
		o.check(cp1, "ping", `20 packets transmitted, 20 received`)
		o.check(cp1, "iostat", `avg-cpu`)
		o.check(cp1, "fio", `(?s)fdatasync.*sync percentiles.*99.00th`)
		o.check(cp1, "pressure", `(?s) si +so .* st\b.*some avg10.*\n[SR]\S* +etcd\n`)
		o.check(cp1, "disk-space", `(?s)Use%.*IUse%.*member/snap.*member/wal`)
		o.check(cp1, "ports", `10.0.0.11:2380 .*"etcd"`)
		o.check(cp1, "open-files", `^Max open files +\d+ .*\nOpen now: [1-9]\d+\n$`)
		o.check(cp1, "plain/connect", `^$`)
		o.check(cp1, "plain/count-keys", `1 /config/image\n`)
		o.check(cp1, "plain/version", `"etcdserver":"3\.`)
		o.check(cp1, "resolve", `localhost`)
		o.check(cp1, "addresses", `10\.0\.0\.11/`)
		o.check(cp1, "owners", `(?s)drwx------.*member/wal.*OPTIONS.*rw`)
		o.check(cp1, "file-size", `^5 value`)
		o.check(cp1, "certificate", `(?s)notAfter=.*issuer=CN ?= ?etcd-ca.*IP Address:10.0.0.11`)
		o.eventually(cp1, "etcdctl user add web --no-password")
		o.check(cp1, "auth", `(?s)Authentication Status: false.*User: web`)
		o.watch("watch-keys", "etcdctl put /registry/pods/default/web running", "/registry/pods/default/web\r\n")

		o.variables[cp1] = "FILE=" + pki + "server.crt\n"
		o.check(cp1, "plain/certificate", `(?s)notAfter=.*IP Address:10.0.0.11`)
		o.stop(cp1)
		o.start(cp1, "--listen-client-urls=http://127.0.0.1:2379")
		o.variables[cp1] = "unset ${!ETCDCTL_*}\n"
		o.status(cp1)
		o.check(cp1, "plain/metrics", `etcd_server_has_leader 1`)
		o.check(cp1, "plain/version", `"etcdserver":"3\.`)
	})
}

// watch runs a block in a terminal, and repeats a change until the block has printed something.
func (o *operator) watch(name, change, want string) {
	o.Helper()
	c, text := o.cluster.(*realCluster), runbook.Join("connect", name).Text
	must(o.T, checkAddresses(text))
	must(o.T, os.WriteFile(c.machines[cp1].file("/root/watch.sh"), []byte(text), 0o600))
	c.background(cp1, "bash", "-c", "sleep infinity | script --flush --command 'bash watch.sh' watched")
	o.await(name+" has printed "+want, func() bool {
		o.eventually(cp1, change)
		out, _ := os.ReadFile(c.machines[cp1].file("/root/watched"))
		return strings.Contains(string(out), want)
	})
}
