package launch

import (
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/internal/testkit/golden"
)

// start reads and validates a line as a shell would pass it: variables first, and then flags. The file is etcd.yaml.
func start(line, file string) (*Options, *Exit) {
	words := strings.Fields(line)
	variables := 0
	for variables < len(words) && strings.HasPrefix(words[variables], "ETCD_") {
		variables++
	}
	files := func(name string) (string, bool) { return file, name == "etcd.yaml" }
	o, exit := Read(words[variables:], words[:variables], files, version.Etcd36)
	if exit == nil {
		exit = o.Validate()
	}
	return o, exit
}

func TestWhereAValueComesFrom(t *testing.T) {
	for _, c := range []struct {
		line, file, name string
		unused           []string
	}{
		{"", "", "default", nil},
		{"--name infra0", "", "infra0", nil},
		{"-name=infra0 --name=infra1 --", "", "infra1", nil},
		{"ETCD_NAME=infra0 ETCD_NAME=infra1 ETCD_NAEM=x", "", "infra1", []string{"ETCD_NAEM"}},
		{"--config-file etcd.yaml --name infra0", "name: infra2\nnaem: x", "infra2", []string{"--name", "naem"}},
		{"ETCD_CONFIG_FILE=etcd.yaml ETCD_NAME=infra0", "", "default", nil},
	} {
		o, exit := start(c.line, c.file)
		if exit != nil {
			t.Errorf("%s: %s", c.line, exit.Reason())
		} else if o.Get("name") != c.name || o.DataDir() != c.name+".etcd" || !slices.Equal(o.Unused, c.unused) {
			t.Errorf("%s: got %s in %s, and %q unused", c.line, o.Get("name"), o.DataDir(), o.Unused)
		}
	}
}

// test/hosts compares such errors with those of real etcd.
func TestHowEtcdExits(t *testing.T) {
	for _, c := range []struct {
		line, file string
		code       int
		reason     string
	}{
		{"--nmae a", "", 2, "flag provided but not defined: -nmae"},
		{"--name", "", 2, "flag needs an argument: -name"},
		{"---name a", "", 2, "bad flag syntax"},
		{"--client-cert-auth true", "", 1, `"true" is not a valid flag`},
		{"--client-cert-auth=maybe", "", 2, "invalid boolean value"},
		{"--snapshot-count many", "", 2, `invalid value "many" for flag -snapshot-count: parse error`},
		{"ETCD_SNAPSHOT_COUNT=many", "", 1, `invalid value "many" for ETCD_SNAPSHOT_COUNT`},
		{"ETCD_NAME=a --name b", "", 1, "conflicting environment variable"},
		{"--initial-cluster-state old", "", 2, "invalid value"},
		{"--listen-peer-urls http://infra0:2380", "", 1, "expected IP in URL for binding"},
		{"--listen-client-urls http://10.0.0.1:2379", "", 1, "--advertise-client-urls is required"},
		{"--heartbeat-interval 201", "", 1, "should be at least as 5 times as"},
		{"--election-timeout 50001", "", 1, "is too long"},
		{"--auto-compaction-mode hourly", "", 1, "unknown auto-compaction-mode"},
		{"--log-format xml", "", 1, "unknown log format"},
		{"--config-file other.yaml", "", 1, "no such file or directory"},
		{"--config-file etcd.yaml", "- name", 1, "cannot unmarshal array into Go value"},
		{"--config-file etcd.yaml", "name: 1", 1, "cannot unmarshal number into Go struct field configYAML.Config.name"},
		{"--config-file etcd.yaml", "initial-cluster-state: old", 1, "unexpected clusterState"},
	} {
		_, exit := start(c.line, c.file)
		if exit == nil || exit.Code != c.code || !strings.Contains(exit.Reason(), c.reason) {
			t.Errorf("%s %s: got %+v, want %d and %q", c.line, c.file, exit, c.code, c.reason)
		}
	}
}

func TestTheLimitsThemselvesAreValid(t *testing.T) {
	for _, line := range []string{"--heartbeat-interval 200", "--election-timeout 50000"} {
		if _, exit := start(line, ""); exit != nil {
			t.Errorf("%s: %s", line, exit.Reason())
		}
	}
}

func TestWhatIsNotSimulatedIsRefused(t *testing.T) {
	for _, line := range []string{"grpc-proxy start", "--listen-peer-urls unix://etcd:2380"} {
		if _, exit := start(line, ""); exit == nil || exit.Refusal == nil {
			t.Errorf("%s: got %+v, want a refusal", line, exit)
		}
	}
}

func TestAFileHasSectionsForCertificates(t *testing.T) {
	o, exit := start("--config-file etcd.yaml", `
listen-client-urls: http://10.0.0.1:2379
client-transport-security: {cert-file: server.crt}
peer-transport-security: {cert-file: peer.crt, allowed-cn: [a, b]}`)
	if exit != nil {
		t.Fatal(exit.Reason())
	}
	got := []string{o.Get("cert-file"), o.Get("peer-cert-file"), o.Get("peer-cert-allowed-cn")}
	if want := []string{"server.crt", "peer.crt", "a,b"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestTheDefaultClusterFollowsOnlyANamedMember(t *testing.T) {
	const peers = " --initial-advertise-peer-urls http://10.0.0.2:2380,http://10.0.0.1:2380"
	for line, want := range map[string]string{
		peers:              "default=http://localhost:2380",
		"--name a" + peers: "a=http://10.0.0.1:2380,a=http://10.0.0.2:2380",
		"--name a --initial-cluster b=http://10.0.0.3:2380": "b=http://10.0.0.3:2380",
	} {
		if o, _ := start(line, ""); o.InitialCluster() != want {
			t.Errorf("%s: got %s, want %s", line, o.InitialCluster(), want)
		}
	}
}

func TestOneClientPortCanServeBothSchemes(t *testing.T) {
	o, _ := start("--listen-client-urls https://10.0.0.1:2379,http://10.0.0.1:2379,http://127.0.0.1:2379", "")
	var both []bool
	for _, l := range o.Listeners() {
		both = append(both, l.AlsoTLS)
	}
	if want := []bool{false, true, false}; !slices.Equal(both, want) { // The peer port comes first.
		t.Errorf("got %v, want %v", both, want)
	}
}

func TestHelp(t *testing.T) {
	for _, v := range []version.Etcd{version.Etcd36, version.Etcd37} {
		_, exit := Read([]string{"--help"}, nil, nil, v)
		golden.Record(t, exit.Stdout)
	}
}
