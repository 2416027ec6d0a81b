package diagnose

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/internal/ops/diagnose/messages"
	"github.com/etcdscope/etcdscope/internal/ops/runbook"
)

func diagnose(t testing.TB, files ...string) *Report {
	t.Helper()
	a := New()
	for _, content := range files {
		if err := a.Read("file", strings.NewReader(content)); err != nil {
			t.Fatal(err)
		}
	}
	return a.Report()
}

func ids(r *Report) (list []string) {
	for _, f := range r.Findings {
		list = append(list, f.Cause.ID)
	}
	return list
}

// first returns the ID of the best cause, or "".
func first(r *Report) string { return append(ids(r), "")[0] }

func isTied(r *Report, id string) bool {
	return slices.ContainsFunc(r.Findings, func(f Finding) bool { return f.Cause.ID == id && f.Tied })
}

// logged returns a JSON log line, some seconds into a day. The fields are names and values in turn.
func logged(seconds float64, level, message string, fields ...string) string {
	at := time.Date(2026, 3, 2, 0, 0, 0, 0, time.UTC).Add(time.Duration(seconds * float64(time.Second)))
	line := fmt.Sprintf(`{"level":%q,"ts":%q,"msg":%q`, level, at.Format(time.RFC3339Nano), message)
	for pair := range slices.Chunk(fields, 2) {
		line += fmt.Sprintf(`,%q:%q`, pair[0], pair[1])
	}
	return line + "}\n"
}

// every returns lines that are some seconds apart.
func every(seconds float64, times int, line func(at float64) string) (lines string) {
	for i := range times {
		lines += line(100 + seconds*float64(i))
	}
	return lines
}

func lateHeartbeat(at float64) string {
	return logged(at, "warn", "leader failed to send out heartbeat on time; took too long", "exceeded-duration", "80ms")
}

func unhealthy(id, problem string) func(float64) string {
	return func(at float64) string {
		return logged(at, "warn", "prober detected unhealthy status", "remote-peer-id", id, "rtt", "1ms", "error", problem)
	}
}

func campaigns(at float64) string {
	return logged(at, "info", "a1 is starting a new election at term 2")
}

const connectionRefused = "dial tcp 10.0.0.2:2380: connect: connection refused"

// quiet is a stretch of a log in which nothing happens.
var quiet = every(300, longLog, func(at float64) string { return logged(at, "info", "compact tree index") })

func voters(n int) string {
	return logged(0, "info", "a1 switched to configuration voters=("+strings.Repeat("1 ", n)+")")
}

func TestOneMessageIsEnough(t *testing.T) {
	for message, want := range map[string]string{
		"Error: etcdserver: mvcc: database space exceeded":                         "no-space",
		"Error from server: etcdserver: request is too large":                      "request-too-large",
		"Error from server: etcdserver: request timed out":                         "slow-disk quorum-lost ?",
		"Error: context deadline exceeded":                                         "etcd-unreachable quorum-lost",
		"etcdserver: no leader":                                                    "quorum-lost partition ?",
		"etcdserver: leader changed":                                               "slow-disk member-down ?",
		"rpc error: code = ResourceExhausted desc = etcdserver: too many requests": "overloaded",
		"too old resource version: 2 (5)":                                          "watch-cache-expired",
		"watch chan error: etcdserver: mvcc: required revision has been compacted": "history-compacted",
		"Error: etcdserver: requested lease not found":                             "lease-expired",
		"dial tcp 127.0.0.1:2379: connect: connection refused": "etcd-unreachable " +
			"member-down ?",
		"apply request took too long":                                                        "slow-disk slow-network ?",
		"member 8e9e05c52164694d has already been bootstrapped":                              "data-lost",
		"panic: tocommit(44) is out of range [lastIndex(0)]. Was the raft log corrupted":     "data-lost",
		"error validating peerURLs {ClusterID:1 Members:[]}: member count is unequal":        "bad-flags",
		"open /var/lib/etcd/member/wal/0.tmp: no space left on device":                       "disk-full",
		"memberID:1 alarm:CORRUPT":                                                           "data-corrupt",
		"transport: authentication handshake failed: x509: certificate has expired":          "tls",
		"Error: etcdserver: user name is empty":                                              "auth",
		"cluster cannot be downgraded (current version: 3.4.1 is lower than determined 3.5)": "upgrade",
		"etcd --name a --heartbeat-interval 500 --election-timeout 1000":                     "bad-flags",
		lateHeartbeat(1):                      "slow-disk process-stalled ?",
		unhealthy("b2", connectionRefused)(1): "member-down",
		"2019-07-24 07:20:15.927753 W | etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout for " +
			"80ms, to b2)\n" +
			"2019-07-24 07:20:15.927754 W | etcdserver: server is likely overloaded": "slow-disk process-stalled ?",
	} {
		r := diagnose(t, message)
		want, undecided := strings.CutSuffix(want, " ?")
		if !strings.HasPrefix(strings.Join(ids(r), " "), want) || undecided != (r.Verdict == Undecided) ||
			r.Counts.Unknown > 0 {
			t.Errorf("%s\ngot %s: %v, %+v", message, r.Verdict, ids(r), r.Counts)
		}
	}
}

func TestWhatHappensNextDecides(t *testing.T) {
	refusing := func(id string) string { return every(5, 4, unhealthy(id, connectionRefused)) }
	back := func(at float64, id string) string { return logged(at, "info", "peer became active", "peer-id", id) }
	lost := logged(99, "info", "raft.node: a1 lost leader b2 at term 2")
	elected := func(at float64) string { return logged(at, "info", "raft.node: a1 elected leader b2 at term 3") }
	added := logged(90, "info", "added member", "added-peer-id", "b2")
	flap := func(at float64) string {
		return logged(at, "info", "raft.node: a1 lost leader b2 at term 2") + elected(at+1)
	}
	readIndex := func(at float64) string { return logged(at, "warn", "waiting for ReadIndex response took too long") }
	scan := func(keys int) func(float64) string {
		return func(at float64) string {
			return logged(at, "info", "trace[1] range", "detail", fmt.Sprintf("{range_end:/a0; response_count:%d; }", keys),
				"duration", "400ms", "steps", "trace[1] 'range keys from in-memory index tree'  (duration: 390ms)")
		}
	}
	for _, c := range []struct{ name, input, want string }{
		{"a peer stays down", refusing("b2"), "member-down"},
		{"it comes back", refusing("b2") + back(120, "b2"), ""},
		{"it comes back in a log that was pasted first", back(120, "b2") + refusing("b2"), ""},
		{"a last probe is logged after it is back", refusing("b2") + back(112, "b2"), ""},
		{"it reports a healthy status", refusing("b2") + "a:2379, b2, 3.5.9, 1 MB, true, false, 2, 9, 9, ", ""},
		{"it is removed", refusing("b2") + logged(130, "info", "removed member", "removed-remote-peer-id", "b2"), ""},
		{"it had just been added", added + refusing("b2"), "member-not-started"},
		{"a restart only replayed its addition",
			logged(89, "info", "restarting local member", "local-member-id", "a1") + added + refusing("b2"), "member-down"},
		{"two of three are down", voters(3) + refusing("b2") + refusing("c3"), "quorum-lost"},
		{"two of five are down", voters(5) + refusing("b2") + refusing("c3"), "member-down"},
		{"two of an unknown number are down", refusing("b2") + refusing("c3"), "member-down"},
		{"and there is no leader", refusing("b2") + refusing("c3") + lost + every(2, 8, campaigns), "quorum-lost"},
		{"but its peers say the same of it", refusing("b2") + refusing("c3") + refusing("a1") + lost + every(2, 8, campaigns),
			"partition"},
		{"the majority has come back", refusing("b2") + refusing("c3") + lost + every(2, 8, campaigns) + back(120, "b2") +
			back(120, "c3") + elected(121), "quorum-lost"},
		{"a member waits for the others", refusing("b2") + every(2, 8, campaigns) + back(120, "b2") + elected(121), ""},
		{"late heartbeats, one an hour", quiet + every(3600, 24, lateHeartbeat), ""},
		{"somebody has picked them out", every(3600, 24, lateHeartbeat), "slow-disk"},
		{"late heartbeats, all at once", quiet + every(0.001, 8, lateHeartbeat), ""},
		{"late heartbeats, one every few seconds", every(5, 8, lateHeartbeat), "slow-disk"},
		{"an election a day", quiet + every(86400, 5, flap), ""},
		{"an election a minute", every(60, 5, flap), "frequent-elections"},
		{"a member keeps restarting", every(60, 4, func(at float64) string {
			return logged(at, "info", "restarting local member", "local-member-id", "a1")
		}), "member-down"},
		{"reads wait once", quiet + every(0.5, 2, readIndex), ""},
		{"reads keep waiting", every(0.5, 6, readIndex), "slow-disk"},
		{"reads wait during a restart", logged(98, "info", "received signal; shutting down") + lost +
			every(0.5, 6, readIndex) + logged(103, "info", "restarting local member", "local-member-id", "b2") + elected(104),
			""},
		{"empty lists wait for the store's lock", every(1, 9, scan(0)) + every(5, 8, lateHeartbeat), "slow-disk"},
		{"long lists take their time", every(1, 9, scan(9000)) + every(5, 8, lateHeartbeat), "expensive-reads"},
		{"clocks differ", every(30, 4, func(at float64) string {
			return logged(at, "warn", "prober found high clock drift", "clock-drift", "3s")
		}), "clock-drift"},
		{"a key looks like an error", quiet + every(60, 2, func(at float64) string {
			return logged(at, "warn", "apply request took too long", "took", "110ms", "request", "key:/alarm:NOSPACE")
		}), ""},
		{"another program in the journal has errors", voters(3) + strings.Repeat("Mar 02 09:14:08 cp-1 k3s[820]: E0302 "+
			"09:14:08.1 820 server.go:1] Get https://10.42.0.9:10250/metrics: x509: certificate has expired\n"+
			"E0302 09:14:08.1 820 watcher.go:9] inotify_add_watch: no space left on device\n", 9), ""},
	} {
		if r := diagnose(t, c.input); first(r) != c.want {
			t.Errorf("%s: got %v, want %q", c.name, ids(r), c.want)
		}
	}
}

func TestAnIsolatedMembersLogCannotDecide(t *testing.T) {
	r := diagnose(t, logged(99, "info", "raft.node: a1 lost leader b2 at term 2")+every(2, 8, campaigns))
	if r.Verdict != Undecided || !isTied(r, "partition") || !isTied(r, "quorum-lost") || r.Findings[0].Likely {
		t.Errorf("got %s: %v", r.Verdict, ids(r))
	}
	if advice := r.Advice().String(); !strings.Contains(advice, "Quorum is lost; Network partition") ||
		!strings.Contains(advice, "endpoint status") {
		t.Errorf("got %q", advice)
	}
}

func TestIndependentProblemsAreAllReported(t *testing.T) {
	r := diagnose(t, every(5, 4, unhealthy("b2", connectionRefused))+"memberID:1 alarm:NOSPACE")
	if !slices.Equal(ids(r), []string{"no-space", "member-down"}) || r.Verdict != Found {
		t.Errorf("got %s: %+v", r.Verdict, ids(r))
	}
}

func TestSizes(t *testing.T) {
	for sizes, want := range map[string]string{
		"20 MB, 9 MB, 55%, 2.1 GB":    "",
		"900 MB, 200 MB, 78%, 2.1 GB": "fragmented",
		"2.0 GB, 200 MB, 90%, 2.1 GB": "fragmented",
		"2.0 GB, 1.9 GB, 5%, 2.1 GB":  "no-space",
		"2.0 GB, 1.9 GB, 5%, 8.6 GB":  "",
		"2.0 GB":                      "no-space",
		"5.0 GB":                      "", // The quota must have been raised.
	} {
		if r := diagnose(t, "a:2379, b2, 3.6.5, "+sizes+", true, false, 2, 9, 9, "); strings.Join(ids(r), " ") != want {
			t.Errorf("%s: got %v, want %q", sizes, ids(r), want)
		}
	}
}

const isHealthy = "https://10.0.0.1:2379 is healthy: successfully committed proposal: took = 9ms\n"

func TestInputThatSaysNothingIsNotCalledHealthy(t *testing.T) {
	listenerFailed := logged(1, "error", "setting up serving from embedded etcd failed.", "error", "no buffer space")
	probed := func(at float64) string { return logged(at, "warn", "rejected connection", "error", "EOF") }
	for content, want := range map[string]Verdict{
		"":                                  Unrecognized,
		"Dear colleague,\nplease look.":     Unrecognized,
		logged(1, "error", "something new"): Unexplained,
		voters(3) + "noise\n":               Inconclusive,
		quiet:                               Inconclusive,
		isHealthy:                           NothingWrong,
		isHealthy + listenerFailed:          Unexplained,
		isHealthy + every(9, 40, probed):    NothingWrong,
		isHealthy + logged(1, "warn",
			"simple token is not cryptographically signed"): NothingWrong,
		isHealthy + quiet + logged(1, "error",
			"something new"): Unexplained,
		isHealthy + quiet + lateHeartbeat(1): Inconclusive,
		isHealthy + "Error: etcd failed in some new " +
			"way\n": Unexplained,
	} {
		if r := diagnose(t, content); r.Verdict != want {
			t.Errorf("%q: got %s, want %s", content, r.Verdict, want)
		}
	}
	const want = "Read 4 lines: etcd's log (3). 1 line (25%) was not understood."
	if got := diagnose(t, voters(3)+voters(3)+logged(1, "error", "new")+"noise").Coverage().String(); got != want {
		t.Errorf("got %q", got)
	}
}

func TestFlagsAmongOtherInput(t *testing.T) {
	const cluster = "cp-1=https://10.0.0.1:2380,cp-2=https://10.0.0.2:2380,cp-3=https://10.0.0.3:2380"
	for _, flags := range []string{
		"apiVersion: v1\nkind: Pod\nspec:\n  containers:\n  - name: etcd\n    command:\n    - etcd\n\n" +
			"    - --election-timeout=2500\n    - --initial-cluster=" + cluster + "\n",
		"Here is my manifest\napiVersion: v1\nspec:\n  containers:\n  - command:\n    - etcd\n" +
			"    - --election-timeout=2500\n    - --initial-cluster=" + cluster + "\n",
		"[Service]\nExecStart=/usr/bin/etcd \\\n  --election-timeout 2500 \\\n  --initial-cluster " + cluster + "\n",
		"# etcd\nETCD_ELECTION_TIMEOUT=2500\nETCD_INITIAL_CLUSTER=\"" + cluster + "\"\n",
		"election-timeout: 2500\ninitial-cluster: " + cluster + "\n",
		logged(0, "info", "starting an etcd server", "election-timeout", "2.5s", "initial-cluster", cluster),
		"2020-01-01 00:00:00.0 I | etcdserver: election = 2500ms\n2020-01-01 00:00:00.0 I | etcdserver: initial cluster = " +
			cluster + "\n",
	} {
		r := diagnose(t, isHealthy+flags+isHealthy)
		if c := r.Cluster; c.Size != 3 || len(c.Peers) != 3 || c.Peers[2] != (Peer{"cp-3", "https://10.0.0.3:2380"}) ||
			c.Flags["election-timeout"] != "2500" || r.Counts.Unknown > 0 || r.Verdict != NothingWrong {
			t.Errorf("%s\ngot %s, %+v, %+v", flags, r.Verdict, c, r.Counts)
		}
	}
}

func TestTablesAreComplete(t *testing.T) {
	seen := map[string]bool{}
	var reachable Points
	for i, r := range Rules {
		if seen[r.ID] || r.Says == "" || r.Source == "" || (r.Find == nil) == (r.Messages == nil) {
			t.Errorf("rule %d (%s) needs its own ID, a text, a source, and either messages or a function", i, r.ID)
		}
		seen[r.ID] = true
		for id, points := range r.Points {
			reachable[id] = max(reachable[id], points)
		}
	}
	for _, m := range messages.Meanings {
		for _, id := range m.Suggests {
			if !slices.ContainsFunc(Causes[:], func(c Cause) bool { return c.ID == id }) {
				t.Errorf("the meaning %s suggests %s, which is not a cause", m.ID, id)
			}
		}
	}
	for _, x := range forms {
		for _, name := range x.checks {
			if !slices.Contains(runbook.Names(), name) {
				t.Errorf("the check %s is not a block", name)
			}
		}
	}
	clear(seen)
	for id, c := range Causes {
		if seen[c.ID] || slices.Contains([]string{c.ID, c.Title, c.Sentence, c.Explanation, c.TellApart, c.Look,
			c.Fix, c.Risks}, "") ||
			runbook.Join(c.Checks...).Text == "" || (c.Scenario == nil) == (c.NotSimulated == "") || reachable[id] < enough {
			t.Errorf("cause %d (%s) needs its own ID, all texts, a rule, and either a scenario or a reason", id, c.ID)
		}
		seen[c.ID] = true
	}
}

// FuzzReport checks that no input makes a rule or a reproduction panic.
func FuzzReport(f *testing.F) {
	for _, seed := range []string{voters(3) + every(2, 5, campaigns), unhealthy("b2", "i/o timeout")(1),
		"b2, started, a, http://a:1, , false\nx:1 is unhealthy: no", "etcd --initial-cluster a=b,c,=", lateHeartbeat(1),
		"etcd_disk_wal_fsync_duration_seconds_sum 9\netcd_disk_wal_fsync_duration_seconds_count 0"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, content string) {
		a := New()
		if a.Read("file", strings.NewReader(content)) != nil {
			return
		}
		r := a.Report()
		for i := range r.Findings {
			if p := r.Cluster.Reproduce(&r.Findings[i], true); p != nil && !strings.Contains(p.Script, "\nconfig ") {
				t.Errorf("the script has no settings:\n%s", p.Script)
			}
		}
	})
}
