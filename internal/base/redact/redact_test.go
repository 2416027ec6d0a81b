package redact

import (
	"strings"
	"testing"
)

// In these, «…» is what must be replaced, and ‹…› what must be dropped.
var samples = []string{
	`ETCD_ROOT_PASSWORD=«tulip»`,
	`export ETCD_ROOT_PASSWORD=«correct horse»`,
	`ETCD_ROOT_PASSWORD=«tu"lip» etcd --name cp-1`,
	`Environment="ETCD_ROOT_PASSWORD=«two words»" "ETCD_NAME=cp-1"`,
	`docker run -e DB_PASS='«a b»' -e AWS_SECRET_ACCESS_KEY=«a/b+c» etcd`,
	`password = "«tulip»"`,
	`{"args":["etcd","--discovery-password=«tulip»","--password","«a b»","--name=cp-1"]}`,
	`{"msg":"invalid auth token","token":"«kXcR.12»","user":"root"}`,
	`{"log":"{\"password\":\"«a\\\"b»\",\"name\":\"root\"}\n"}`,
	`{"password": "«a\"b\\»", "name": "root"}`,
	`auth: invalid auth token: «kXcR.12»`,
	`Password: «tulip»`,
	"auth:\n  rootPassword: «two words»\n  token: &shared «tulip»\n  secret: *shared",
	"password: |\n  «one»\n  «two»\nname: cp-1",
	"- name: ETCD_ROOT_PASSWORD\n  value: \"«tulip»\"\n- name: ETCD_NAME\n  value: cp-1",
	`[{"name":"API_KEY","value":"«tulip»"},{"name":"ETCD_NAME","value":"cp-1"}]`,
	"- --discovery-password\n- «tulip»\n- --name\n- cp-1",
	"etcdctl --user \\\n  root:«tulip» get /a",
	`$ etcdctl --user root:«tulip» --endpoints https://cp-1:2379 put /db «'two words'» --lease 12`,
	`etcdctl put --lease 12 /db «pw» && etcdctl get /db && etcdctl put /b «pw»`,
	`$ echo «-n pw» | etcdctl put /db`,
	`etcdctl --user=root --password «tulip» user add shop:«fern»`,
	`ETCDCTL_USER=root:«tulip» etcdctl get /a`,
	`curl -u root:«tulip» -H 'Authorization: Bearer «abc»' cp-1:2379/v3/kv/put -d '{"key":"YQ==","value":"«Yg==»"}'`,
	`request "put:<key:\"/db\" value:\"«pw»\" >" took too long`,
	`kubectl create secret generic db --from-literal=«pw=tulip»`,
	`kubeadm join --token «abc.def» --certificate-key «0f0f»`,
	`cannot parse «eyJhbGc.eyJzdWI.c2ln» today`,
	`client-key-data: «LS0tLS1CRUdJTiBS+/==»`,
	"-----BEGIN EC PRIVATE KEY-----\n«MHcCAQ»\n«EE+/==»\n-----END EC PRIVATE KEY-----\nOK",
	`--initial-cluster=a=https://‹root:t@u/lip@›a:2380,b=https://‹token@›b:2380/x@y`,
	`--discovery https://discovery.etcd.io/«3e86b5» --name cp-1`,

	`--auth-token=simple --auth-token-ttl=300 --key-file=/pki/server.key --initial-cluster-token=etcd-cluster`,
	`failed to get token: context deadline exceeded`,
	`open /var/run/secrets/token: Permission denied`,
	`dial tcp etcd-secret:2379: connect: connection refused`,
	`--initial-cluster top-secret=https://10.0.0.1:2380`,
	`image: docker://registry.k8s.io/etcd@sha256:abc`,
	"ALLOW_EMPTY_PASSWORD=yes\nsecret:\n  secretName: etcd-certs",
	`--initial-cluster-token ${TOKEN} --password --name cp-1`,
	`journalctl -u etcd`,
	`request "authenticate:<name:root simple_token:>" took too long`,
	`{"metric":{"name":"token"},"value":[1700000000,"0.5"]}`,
	`put:<key:"/registry/secrets/shop/default-token" value_size:12 >`,
}

// marked replaces each part of a text that is between two marks.
func marked(text, opening, closing, with string) string {
	for {
		before, rest, found := strings.Cut(text, opening)
		if !found {
			return text
		}
		_, after, _ := strings.Cut(rest, closing)
		text = before + with + after
	}
}

var unmarked = strings.NewReplacer("«", "", "»", "", "‹", "", "›", "")

func TestOnlySecretsAreRemoved(t *testing.T) {
	for _, sample := range samples {
		want := marked(marked(sample, "«", "»", StandIn), "‹", "›", "")
		if got := Text(unmarked.Replace(sample)); got != want {
			t.Errorf("got:\n%s\nwant:\n%s", got, want)
		}
	}
}

func TestClusterTokensStayDifferent(t *testing.T) {
	got := Text("--initial-cluster-token=a\nETCD_INITIAL_CLUSTER_TOKEN=b\ninitial-cluster-token: a")
	if got != "--initial-cluster-token=REDACTED\nETCD_INITIAL_CLUSTER_TOKEN=REDACTED-2\ninitial-cluster-token: REDACTED" {
		t.Error(got)
	}
}

func FuzzText(f *testing.F) {
	for _, sample := range samples {
		f.Add(unmarked.Replace(sample))
	}
	f.Fuzz(func(t *testing.T, text string) {
		if got := Text(text); strings.Count(got, "\n") != strings.Count(text, "\n") {
			t.Errorf("the lines have moved: %q", got)
		}
	})
}

func BenchmarkLogLine(b *testing.B) {
	const line = `{"level":"warn","ts":"2026-01-01T00:00:01.779271Z","caller":"txn/util.go:93","msg":"apply request ` +
		`took too long","took":"134.281ms","request":"put:<key:\"/registry/secrets/shop/16\" value_size:2 >"}`
	b.SetBytes(int64(len(line)))
	var f Filter
	for b.Loop() {
		f.Line(line)
	}
}
