package gateway_test

import (
	"bytes"
	"encoding/json"
	"os"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/internal/gateway"
	"github.com/etcdscope/etcdscope/internal/testkit/curltest"
)

// To record again, run test/oracle/gateway with -record for each version.
func TestRecordedResponses(t *testing.T) {
	for _, name := range []string{"3.6", "3.7", "auth-3.6", "auth-3.7", "locks-3.6", "locks-3.7"} {
		version := name[strings.Index(name, "3."):]
		recording, err := os.ReadFile("testdata/etcd-" + name + ".jsonl")
		if err != nil {
			t.Fatal(err)
		}
		cluster := curltest.New(t, version)
		for line := range bytes.Lines(recording) {
			var e curltest.Exchange
			if err := json.Unmarshal(line, &e); err != nil {
				t.Fatal(err)
			}
			if got := cluster.Send(e); got != e.Response {
				t.Fatalf("etcd %s: %s %s %s\n got %s\nwant %s", version, e.Method, e.Path, e.Body, got, e.Response)
			}
		}
	}
}

func TestCurl(t *testing.T) {
	const (
		get     = "curl n1:2379/v3/kv/range "
		watch   = "curl n1:2379/v3/watch "
		create  = `-d '{"create_request":{"key":"YQ=="}}' `
		metrics = "curl -s n1:2379/metrics | "
		note    = "note: Certificates are not checked\n"
	)
	deep := strings.Repeat(`{"success":[{"request_txn":`, 200) + "{}" + strings.Repeat("}]}", 200)
	for _, test := range []struct{ line, want string }{
		{`echo '{"key":"YQ=="}' | ` + get + "-d @- | jq .count", `"1"`},
		{get + `--json '{"key":' --json '"YQ=="}' | jq .count`, `"1"`},
		{get + `-d '{"key":' -d '"YQ=="}'`, "invalid character '&'"},
		{get + `--data-urlencode '{"key":"YQ"}'`, "invalid character '%'"},
		{"curl n1:2379/version -o v.json; echo -n saved; " + get + "-d @v.json", `saved{"code":3,"message":"etcdserver`},
		{get + "-d @absent.json; echo $?", "26\n"},
		{"curl n1:2379/version -o /no/such/file", "curl: (23)"},
		{get + "-f -d {}", "curl: (22) The requested URL returned error: 400"},
		{get + "-i", "HTTP/1.1 501 Not Implemented"},
		{"curl -v n1:2379/health 2>/dev/null | jq .health", `"true"`},
		{"curl -L n1:2379//health", `"health":"true"`},
		{"curl n1:2381/v3/kv/range -d {}", "404 page not found"},
		{"curl n1:2380/health", "404 page not found"},
		{"pause n1; curl --retry 1 -m 0.1 n1:2379/health", "Will retry in 1 seconds"},
		{"split c1 | n1\ncurl --connect-timeout 0.1 n1:2379/health", "Timeout was reached"},

		{watch + create + "| jq -c .result.events[0].kv.value &\nsleep 0.1; etcdctl put a c >/dev/null", "null\n\"Yw==\""},
		{watch + create + "&\nsleep 0.1; crash n1", "curl: (18)"},
		{watch + create + "& sleep 0.0001; crash n1", "curl: (52)"},
		{"timeout 0.2 " + watch + create + "; echo $?", "true}}\n124\n"},
		{watch + `-d '{"create_request":{}} {"progress_request":{}}'`, `"watch_id":"-1"`},
		{watch + create + ">w.txt &\nsleep 0.1; kill %1; etcdctl del a; sleep 0.1; wc -l w.txt", "1 w.txt"},
		{watch + create + "| jq '.result.events[].type' &\nsleep 0.1; etcdctl del a", `"DELETE"`},
		{watch + "-d {}", "no valid create_request"},

		{"curl https://n1:2379/health" + kubeadmFiles, note},
		{"etcdctl --endpoints https://n1:2379 get a" + kubeadmFiles, note},

		{"curl n1:2379/v3/kv/txn -d '" + deep + "'", "levels deep is not simulated"},
		{get + "-w '%{time_total}'", "is not simulated"},
		{get + "-H 'Grpc-Timeout: 1S'", "is not simulated"},
		{"curl https://127.0.0.1:6443/readyz", "kubectl get --raw"},
		{"curl -L https://example.com/etcd.tar.gz -o etcd.tar.gz", "is not simulated"},

		{metrics + "grep process_resident", "the metric process_resident_memory_bytes is not simulated"},
		{metrics + "grep -v '^#' | grep -ci GO_GOROUTINES", "the metric go_goroutines is not simulated"},
		{metrics + "grep -E 'has_leader|open_fds'", "has_leader 1\nnote: Real etcd also has process_open_fds,"},
		{metrics + "awk '/^process_open_fds/ {print $2}'", "the metric process_open_fds is not simulated"},
		{metrics + "cat >m.txt; grep open_fds m.txt", "the metric process_open_fds is not simulated"},
		{"process_open_fds", "the metric process_open_fds is not simulated"},
	} {
		cluster := curltest.New(t, "3.6")
		cluster.Shell("etcdctl put a b")
		if got := cluster.Shell(test.line); !strings.Contains(got, test.want) {
			t.Errorf("%.200s\n got %q\nwant %q", test.line, got, test.want)
		}
	}
}

func TestOtherSearchesGetNoNoteAboutMetrics(t *testing.T) {
	cluster := curltest.New(t, "3.6")
	for _, line := range []string{
		"echo etcd_server | grep process",
		"curl n1:2379/metrics | grep -v debugging",
		"curl n1:2379/metrics | grep no_such_metric",
		"curl n1:2379/metrics | grep wal_fsync | grep sum",
	} {
		if got := cluster.Shell(line); strings.Contains(got, "note: ") || strings.Contains(got, "not simulated") {
			t.Errorf("%s printed %s", line, got)
		}
	}
}

func FuzzParse(f *testing.F) {
	f.Add(`{"compare":[{"target":"MOD","key":"YQ","modRevision":"1e1"}],"success":[{"request_put":{"x":[{}]}}]}`)
	f.Add(`{"create_request":{"filters":[0,"NODELETE"]}} {"progress_request":{}}`)
	f.Fuzz(func(t *testing.T, body string) {
		for _, path := range []string{"/v3/kv/txn", "/v3/watch"} {
			if r, err := gateway.Parse("POST", path, body); err == nil && !r.Watches && len(r.Calls) != 1 {
				t.Errorf("%s has neither a call nor an error", path)
			}
		}
	})
}

const kubeadmFiles = " --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt" +
	" --key /etc/kubernetes/pki/etcd/server.key"
