package operator

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/shell"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/headless/runner"
)

func run(t *testing.T, file string) *world.World {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	list, err := shell.Script(string(text))
	if err != nil {
		t.Fatal(err)
	}
	r, err := runner.Begin(list, runner.Options{AllLogs: true})
	if err != nil {
		t.Fatal(err)
	}
	result := r.Run()
	for _, c := range result.Failed() {
		t.Errorf("%s:%d: %s: %s", file, c.Pos.Line, c.Text, c.Seen)
	}
	return result.World
}

// TestProcedures runs each script, and then replays its commands from their text as a link would.
func TestProcedures(t *testing.T) {
	files, _ := filepath.Glob("testdata/procedures/*.etcd")
	if len(files) == 0 {
		t.Fatal("no scripts")
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			w := run(t, file)
			again := replay(t, w)
			if again.Journal().Hash() != w.Journal().Hash() || !slices.Equal(again.Logs(), w.Logs()) {
				t.Error("the replay differs")
			}
		})
	}
}

// The warnings that real etcd 3.6.16 clusters logged with each fault, apart from those of starting and stopping.
const (
	slowApply  = "apply request took too long"
	stats      = "request stats"
	retry      = "waiting for ReadIndex response took too long, retrying"
	timedOut   = "timed out waiting for read index response"
	outOfDate  = "ignored out-of-date read index response"
	streamLost = "lost TCP streaming connection with remote peer"
	inactive   = "peer became inactive"
	peerURL    = "failed to reach the peer URL"
	noVersion  = "failed to get version"
	prober     = "prober detected unhealthy status"
	slowSync   = "slow fdatasync"
	late       = "leader failed to send out heartbeat on time"
)

var incidents = map[string]struct{ want, allowed []string }{
	"healthy":     {},
	"fragmented":  {},
	"member-down": {want: []string{streamLost, inactive, peerURL, noVersion, prober}},
	"quorum-lost": {want: []string{streamLost, inactive, "stepped down to follower since quorum is not active", stats,
		retry, timedOut, slowApply, prober}},
	"partition":          {want: []string{peerURL, noVersion, stats, retry, timedOut, slowApply}},
	"process-stalled":    {want: []string{late, stats}},
	"slow-disk-follower": {want: []string{slowSync, slowApply, stats, retry}, allowed: []string{outOfDate}},
	"slow-disk-leader":   {want: []string{slowSync, slowApply, stats, retry}, allowed: []string{outOfDate, late}},
	"slow-network":       {want: []string{stats, retry, slowApply, outOfDate}},
	"no-space":           {want: []string{"failed to apply request", "message exceeded backend quota; raising alarm"}},
	"expensive-reads":    {want: []string{slowApply, stats}},
	"data-lost": {want: []string{streamLost, inactive, peerURL, noVersion, "is out of range [lastIndex(0)]"},
		allowed: []string{prober}},
	"member-removed": {want: []string{streamLost, inactive, "rejected stream from remote peer because it was removed",
		"server error", "data-dir used by this member must be removed"}},
	"member-not-started": {want: []string{peerURL, noVersion, prober}},
	"cluster-id-mismatch": {want: []string{"request cluster ID mismatch", "failed to publish local member",
		"request sent was ignored by remote peer due to cluster ID mismatch"}},
}

func TestIncidentsLogTheRealWarnings(t *testing.T) {
	for name, incident := range incidents {
		t.Run(name, func(t *testing.T) {
			var warnings []string
			for _, line := range run(t, "testdata/incidents/"+name+".etcd").Logs() {
				checkFormat(t, &line)
				if line.Kind.Level() > etcd.LogInfo && !slices.Contains(warnings, line.Message) {
					warnings = append(warnings, line.Message)
				}
			}
			for _, want := range incident.want {
				if !slices.ContainsFunc(warnings, func(w string) bool { return strings.Contains(w, want) }) {
					t.Errorf("no member logged %q", want)
				}
			}
			for _, w := range warnings {
				known := func(want string) bool { return strings.Contains(w, want) }
				if !slices.ContainsFunc(slices.Concat(incident.want, incident.allowed), known) {
					t.Errorf("a real cluster did not log %q", w)
				}
			}
		})
	}
}

var caller = regexp.MustCompile(`^[^ ]+\.go:\d+$`)

func checkFormat(t *testing.T, line *etcd.LogLine) {
	t.Helper()
	var fields struct {
		Caller, Msg, Took string
		TS                time.Time
	}
	if err := json.Unmarshal([]byte(line.String()), &fields); err != nil {
		t.Fatalf("%v: %s", err, line)
	}
	took, _ := time.ParseDuration(fields.Took)
	if !caller.MatchString(fields.Caller) || strings.Contains(fields.Msg, "%") || line.Since > line.At ||
		fields.Took != "" && took.String() != fields.Took || line.Kind.Explanation().IsZero() ||
		fields.TS.Sub(time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)).Microseconds() != int64(line.At) {
		t.Fatalf("malformed line: %s", line)
	}
}

func TestRarerLines(t *testing.T) {
	logged := ""
	for _, line := range run(t, "testdata/rarer-lines.etcd").Logs() {
		checkFormat(t, &line)
		logged += line.String() + "\n"
	}
	for _, want := range []string{"prober found high clock drift", "failed to revoke lease", "dropping index reading msg",
		"finished scheduled compaction", "finished defragmenting directory", "linearizableReadLoop",
		`"response type":"/etcdserverpb.KV/Range"`,
		`"msg":"discovery failed","error":"member `, "failed to save Raft hard state and entries"} {
		if !strings.Contains(logged, want) {
			t.Errorf("no member logged %q", want)
		}
	}
}
