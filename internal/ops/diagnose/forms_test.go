package diagnose

import (
	"fmt"
	"strings"
	"testing"
)

// answer returns the best cause's ID, members and sentence, or the verdict if there is no cause.
func answer(r *Report) string {
	if len(r.Findings) == 0 {
		return string(r.Verdict)
	}
	f := r.Findings[0]
	return fmt.Sprint(f.Cause.ID, " ", f.Members, " ", f.Cause.Sentence)
}

func TestJoinsAndLimitsOfRealMembers(t *testing.T) {
	all := captures(t, "limits")
	if len(all) < 26 {
		t.Errorf("there are only %d captures", len(all))
	}
	says := map[string]string{"join-not-added": "do not match", "join-wrong-url": "do not match",
		"join-no-peers": "no running member", "join-client-port": "no running member", "join-twice": "already has one",
		"size-client": "never reached etcd", "size-server": "server's size limit", "size-grpc": "server's size limit",
		"size-response": "response is over the client's"}
	for name, c := range all {
		_, kind, _ := strings.Cut(name, "-")
		if r := diagnose(t, c.logs...); first(r) != c.want || !strings.Contains(answer(r), says[kind]) {
			t.Errorf("%s: got %s, want %s and %q", name, answer(r), c.want, says[kind])
		}
	}
}

func TestWhoseLimitItIs(t *testing.T) {
	const received = "grpc: received message larger than max (5000000 vs. 4194304)"
	for pasted, want := range map[string]string{
		received: "response is over the client's",
		logged(1, "warn", "retrying of unary invoker failed", "method", "/KV/Put", "error", received): "server's size",
		"Sent message larger than max (5000000 vs. 4194304)":                                          "never reached etcd",
		"Request entity too large: limit is 3145728":                                                  "Kubernetes' own",
		"etcdserver: too many operations in txn request":                                              "more operations",
		"dial tcp 10.0.0.1:2379: socket: too many open files":                                         "one of its clients",
		"accept tcp [::]:2379: accept4: too many open files":                                          "etcd is running out",
		"E0302 09:14:08.1 820 a.go:9] accept tcp [::]:10250: too many open files":                     "not-understood",
	} {
		if got := answer(diagnose(t, pasted)); !strings.Contains(got, want) {
			t.Errorf("%s: got %s, want %q", pasted, got, want)
		}
	}
}

func TestTablesCombineWithLogLines(t *testing.T) {
	row := func(id string, n int) string {
		return fmt.Sprintf("%s, started, cp-%d, http://10.0.0.%[2]d:2380, http://10.0.0.%[2]d:2379, false\n", id, n)
	}
	hashes := func(third string) string {
		return "| 10.0.0.1:2379 | 1084519789 | 70 |\n| 10.0.0.2:2379 | 1084519789 | 70 |\n| 10.0.0.3:2379 | " + third + " |\n"
	}
	others, stuck := row("b2", 2)+row("c3", 3), every(2, 8, campaigns)
	members, sizes := row("a1", 1)+others, pastes(t)["hash-diverged-status"].logs[0]
	for _, c := range []struct{ table, lines, want string }{
		{members, "dial tcp 10.0.0.3:2379: connect: connection refused\n", "member-down [cp-3]"},
		{members, "dial tcp 10.0.0.9:2379: connect: connection refused\n", "not in the member list"},
		{members, "dial tcp 127.0.0.1:2379: connect: connection refused\n", "gets no answer"},
		{others, stuck, "member-removed [a1]"},
		{members + "10.0.0.2:2379, b2, 3.5.9, 1 MB, true, false, 2, 9, 9, \n", stuck, "partition [cp-1]"},
		{members, hashes("2223334445 | 70"), "data-corrupt [cp-3]"},
		{members, hashes("2223334445 | 71"), "inconclusive"},
		{sizes, "", "differ in size"},
		{sizes, hashes("1084519789 | 70"), "fragmented"},
	} {
		for _, pasted := range []string{c.table + c.lines, c.lines + c.table} {
			if r := diagnose(t, pasted); !strings.Contains(answer(r), c.want) || r.Counts.Unknown > 0 {
				t.Errorf("%sgot %s and %+v, want %q", pasted, answer(r), r.Counts, c.want)
			}
		}
	}
}

func TestARefusalIsExplained(t *testing.T) {
	r := diagnose(t, "Error: etcdserver: duplicate key given in txn request")
	if got := fmt.Sprint(r.Headline(), r.Remarks[0].Message()); !strings.Contains(got, "refused a request") ||
		!strings.Contains(got, "same key twice") {
		t.Errorf("got %s", got)
	}
}

func TestAnIgnoredExperimentalSettingIsNotHarmless(t *testing.T) {
	for variable, harmless := range map[string]bool{"ETCD_EXPERIMENTAL_CORRUPT_CHECK_TIME=1h": false, "ETCD_X=1": true} {
		r := diagnose(t, logged(1, "warn", "unrecognized environment variable", "environment-variable", variable))
		if r.Remarks[0].IsHarmless() != harmless {
			t.Errorf("%s: got %v", variable, r.Remarks[0].Message())
		}
	}
}

func TestChangedPeerURL(t *testing.T) {
	const moved, other = "2adb321f4fcc4895", "a6d2206f9b107408"
	peerLog := logged(1, "info", "added member", "local-member-id", other, "added-peer-id", moved,
		"added-peer-peer-urls", "http://10.0.0.3:2380") +
		logged(9, "warn", "peer became inactive (message send to peer failed)", "peer-id", moved,
			"error", "dial tcp 10.0.0.3:2380: connect: connection refused")
	for _, address := range []string{"10.0.0.3:2390", "10.0.0.3:23800", "10.0.0.4:2380", "110.0.0.3:2380"} {
		r := diagnose(t, peerLog+logged(9, "info", "now serving peer/client/metrics", "local-member-id", moved,
			"initial-advertise-peer-urls", "http://"+address))
		if first(r) != "address-changed" || strings.Contains(answer(r), "IP address") {
			t.Errorf("%s: got %s", address, answer(r))
			continue
		}

		advice := r.advise(&r.Findings[0])
		if !strings.Contains(advice.Checks[0].Text, "member list") {
			t.Errorf("%s: the first check is %s", address, advice.Checks[0].Name)
		}
		for _, text := range []string{advice.Risks, advice.Recipe.When} {
			if !strings.Contains(text, "fresh snapshot") || strings.Contains(text, "rebuild") {
				t.Errorf("%s: unsafe advice for a lost quorum: %s", address, text)
			}
		}
	}
}
