package diagnose

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
)

// said returns all the words of the best finding.
func said(r *Report) string {
	if len(r.Findings) == 0 {
		return string(r.Verdict)
	}
	f := r.Findings[0]
	all := answer(r) + told(f)
	for _, e := range f.Evidence {
		all += e.Message().String()
	}
	return all
}

func TestTheAnswerNamesWhatIsWrong(t *testing.T) {
	paste := func(name string) string { return pastes(t)[name].logs[0] }
	const undefined = "flag provided but not defined: -"
	const noProxy = "proxyconnect tcp: dial tcp 10.0.0.9:3128: connect: connection refused"
	for _, c := range []struct{ input, cause, says string }{
		{paste("peers-through-proxy"), "partition", "NO_PROXY"},
		{every(5, 4, unhealthy("b2", "Forbidden")), "partition", "HTTP proxy"},
		{every(5, 4, unhealthy("b2", "Proxy Authentication Required")), "partition", "HTTP proxy"},
		{every(5, 4, unhealthy("b2", noProxy)), "partition", "HTTP proxy"},
		{`Get "https://10.0.0.1:2379/health": ` + noProxy, "etcd-unreachable", "NO_PROXY"},

		{paste("snap-removed-flag"), "upgrade", "`--enable-v2` is gone as of etcd 3.6"},
		{undefined + "experimental-initial-corrupt-check", "upgrade", "--feature-gates=InitialCorruptCheck"},
		{undefined + "experimental-compaction-batch-limit", "upgrade", "3.7; use `--compaction-batch-limit`"},
		{undefined + "enable-v3", "bad-flags", "Correct the flag"},

		{paste("harvester-dhcp-member-list"), "address-changed", "[hv3-cccc3333]"},
		{paste("k3s-join-firewall"), "partition", "2379"},
		{paste("manager-lease-lost"), "etcd-unreachable", "could not renew its Lease"},
		{paste("patroni-demoted"), "etcd-unreachable", "read-only"},
		{paste("patroni-demoted"), "etcd-unreachable", "slow etcd is enough"},
		{paste("patroni-gateway-off"), "bad-flags", "enable-grpc-gateway"},
		{"$ curl -X POST http://10.0.0.1:2379/v3/kv/range\n404 page not found", "bad-flags", "enable-grpc-gateway"},
	} {
		r := diagnose(t, c.input)
		if first(r) != c.cause || !strings.Contains(said(r), c.says) {
			t.Errorf("%.200s\nwant %s and %q, got %.300s", c.input, c.cause, c.says, said(r))
		}
	}
}

func TestLookalikesAreNotBlamedOnEtcd(t *testing.T) {
	const election = "E0302 09:14:07.120000 1 leaderelection.go:448] error retrieving resource lock kube-system/web: "
	for _, input := range []string{
		election + `leases.coordination.k8s.io "web" is forbidden: User "web" cannot get resource "leases"`,
		election + `Get "https://10.0.0.1:6443/apis": dial tcp 10.0.0.1:6443: connect: connection refused`,
		"Mar 02 09:14:07 cp-1 billing[9]: flag provided but not defined: -debug",
		"Mar 02 09:14:07 cp-1 billing[9]: flag provided but not defined: -name",
		"Mar 02 09:14:07 cp-1 etcd-backup[9]: write /mnt/copy: no space left on device",
		`Mar 02 09:14:07 cp-1 dockerd[9]: Get "https://example.com/v2/": proxyconnect tcp: EOF`,
		"a1, started, a, http://10.1.0.1:2380, http://10.0.0.1:2379, false\n" + // Peers have their own network.
			"b2, started, b, http://10.1.0.2:2380, http://10.0.0.2:2379, false\n",
	} {
		if r := diagnose(t, input); first(r) != "" {
			t.Errorf("%s\ngot %v", input, ids(r))
		}
	}
}

func TestAJournalsTagDoesNotChangeTheCause(t *testing.T) {
	inputs := []string{
		"flag provided but not defined: -listen-metric-urls\nUsage:\n\n  etcd [flags]\n",
		"flag provided but not defined: -debug\nUsage:\n\n  etcd [flags]\n",
		"invalid value \"fast\" for flag -heartbeat-interval: parse error\nUsage:\n\n  etcd [flags]\n",
		"flag provided but not defined: -enable-v2\n",
	}
	tagged := regexp.MustCompile(` (etcd|microk8s\.daemon-etcd)\[\d+\]: `)
	for i, input := range inputs {
		inputs[i] = regexp.MustCompile(`(?m)^(.)`).ReplaceAllString(input, "Mar 02 09:14:07 cp-1 etcd[9]: $1")
	}
	for _, c := range pastes(t) {
		if tagged.MatchString(c.logs[0]) {
			inputs = append(inputs, c.logs[0])
		}
	}

	for _, input := range inputs {
		want := first(diagnose(t, tagged.ReplaceAllString(input, " etcd[9]: ")))
		for _, tag := range []string{"microk8s.daemon-etcd", "etcd-wrapper", "docker/etcd", "bash", "3f2a9c1b7d4e"} {
			r := diagnose(t, tagged.ReplaceAllString(input, fmt.Sprintf(" %s[9]: ", tag)))
			if first(r) != want || want == "" {
				t.Errorf("as %s: got %v, want %q for:\n%.300s", tag, ids(r), want, input)
			}
		}
	}
}

func TestAnUnknownMessageIsNotCalledUnderstood(t *testing.T) {
	for input, understood := range map[string]bool{
		logged(1, "warn", "something new has happened"):        false,
		`{"level":"warn","ts":1,"msg":"fail`:                   false,
		"ERROR: the etcd plugin has an unheard-of problem":     false,
		info(3) + lateHeartbeat(1):                             true,
		`{"level":"warn","ts":1,"msg":"leader failed to send>`: true,
	} {
		got := diagnose(t, input).Coverage().String()
		if strings.Contains(got, "All were understood") != understood {
			t.Errorf("%s\ngot %s", input, got)
		}
	}
}
