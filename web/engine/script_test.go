package engine

import (
	"os"
	"strings"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/core/shell"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/headless/runner"
	"github.com/etcdscope/etcdscope/web/internal/playback/timeslice"
	"github.com/etcdscope/etcdscope/web/panels"
	"github.com/etcdscope/etcdscope/web/wire"
)

// session is a console in front of a paused cluster that has a leader.
type session struct {
	*Engine
	t *testing.T
}

func newSession(t *testing.T) session {
	s := session{New(panels.Views()), t}
	s.enter("run 1s")
	return s
}

// perform sends actions, ticks until the engine is paused and idle, and returns the console's new lines.
func (s session) perform(actions ...wire.Action) string {
	s.t.Helper()
	var b strings.Builder
	for range 5000 {
		r, _ := s.Tick(wire.Tick{Version: wire.Version, Elapsed: 100_000, Actions: actions})
		for _, l := range r.Lines {
			b.WriteString(l.Kind.String() + " " + l.Text + "\n")
		}
		actions = nil
		if !s.play.Playing && s.play.Job == nil {
			return b.String()
		}
	}
	s.t.Fatalf("the run does not pause again; the console has\n%s", &b)
	return ""
}

func (s session) enter(text string) string {
	s.t.Helper()
	return s.perform(wire.Action{Kind: wire.Do, Text: text, N: 1})
}

func (s session) wants(text string, want ...string) {
	s.t.Helper()
	got := s.enter(text)
	for _, w := range want {
		if !strings.Contains(got, w) {
			s.t.Errorf("%q: want %q in\n%s", text, w, got)
		}
	}
}

func (s session) now() sim.Time { return s.run.World().Now() }

func TestATypedCommandPlaysOut(t *testing.T) {
	s := newSession(t)
	s.wants("put /config/color red", "out OK\n")
	s.wants("etcdctl get /config/color | tail -1", "out red\n")
	before := s.now()
	s.enter("watch /config/color")
	if s.now() != before {
		t.Error("a watch never ends, so it must not start the clock")
	}
	s.enter("crash n1")
	s.enter("crash n2")
	s.wants("put /config/color blue", "context deadline exceeded")
}

func TestACommandWaitsWhileTheUserIsStepping(t *testing.T) {
	s := newSession(t)
	s.perform(wire.Action{Kind: wire.Step, N: 1})
	before := s.now()
	if got := s.enter("put /config/color red"); s.now() != before || strings.Contains(got, "OK") {
		t.Errorf("time moved from %v to %v:\n%s", before, s.now(), got)
	}
	s.perform(wire.Action{Kind: wire.Pause})
	s.wants("get /config/color", "out OK\n")
}

func TestSeekingEndsAPlayOut(t *testing.T) {
	s := newSession(t)
	s.Tick(wire.Tick{Version: wire.Version, Actions: []wire.Action{{Kind: wire.Do, Text: "put /config/color red", N: 1}}})
	s.perform(wire.Action{Kind: wire.Seek, N: 1000})
	if s.now() != 1000 {
		t.Errorf("the run is at %v", s.now())
	}
}

func TestTheConsoleRunsScriptStatements(t *testing.T) {
	s := newSession(t)
	before := s.now()
	s.enter("run 250ms")
	if s.now() != before+250*sim.Millisecond {
		t.Errorf("run 250ms went from %v to %v", before, s.now())
	}
	s.wants("expect leaders == 1", "out ok: leaders is 1")
	s.wants("expect leaders == 2", "err Failed: leaders is 1")
	s.wants("at 5s crash n2")
	s.wants("expect not n2.up", "out ok")
	if s.now() != 5*sim.Second {
		t.Errorf("at 5s ended at %v", s.now())
	}
	s.wants("put /config/color red\nrun until done\nrestart n1\nget /config/color", "out OK\n",
		"err Line 3 failed: cannot do that: n1 is already running", "red\n")
	if got := s.enter("put size S\nrun until done"); strings.Contains(got, "ok: ") {
		t.Errorf("a goal in the middle of a script was reported:\n%s", got)
	}
	before = s.now()
	s.wants("run 1s\nrun soon", "err line 2, column 5")
	if s.now() != before {
		t.Error("a script with a mistake has run in part")
	}
	s.wants("config members=12\nrun 1s", "err line 1")
	if s.now() != before {
		t.Error("a bad config line has replaced the run")
	}
}

func TestAPastedScriptGivesTheSameRunAsTheCommandLine(t *testing.T) {
	source, err := os.ReadFile("../../test/scripts/write.etcd")
	if err != nil {
		t.Fatal(err)
	}
	s := newSession(t)
	if got := s.enter(string(source)); strings.Contains(got, "\nerr ") || !strings.Contains(got, "\nout ok: ") {
		t.Errorf("the console has\n%s", got)
	}
	list, err := shell.Script(string(source))
	if err != nil {
		t.Fatal(err)
	}
	r, err := runner.Begin(list, runner.Options{})
	if err != nil {
		t.Fatal(err)
	}
	s.enter("run 0s")
	if s.run.World().Hash() != r.Run().World.Hash() {
		t.Error("the two runs differ")
	}
}

func TestPauseStopsAScript(t *testing.T) {
	s := newSession(t)
	s.Tick(wire.Tick{Version: wire.Version, Actions: []wire.Action{{Kind: wire.Do, Text: "run 24h\ncrash n1", N: 1}}})
	s.Tick(wire.Tick{Version: wire.Version})
	if got := s.perform(wire.Action{Kind: wire.Pause}); !strings.Contains(got, "The script was stopped") {
		t.Errorf("the console has\n%s", got)
	}
	s.wants("expect n1.up", "out ok")
}

func TestAStoppedScriptSaysWhatLoadItLeaves(t *testing.T) {
	for typed, want := range map[string]bool{"put color red": true, "load off": false} {
		s := newSession(t)
		s.Engine.now = timeslice.Stepping(time.Millisecond)() // Each tick does little work.
		s.Tick(wire.Tick{Version: wire.Version,
			Actions: []wire.Action{{Kind: wire.Do, Text: "load 10/s\nrun 24h\nload off", N: 1}}})
		for s.now() < 2*sim.Second {
			s.Tick(wire.Tick{Version: wire.Version})
		}
		if got := s.enter(typed); strings.Contains(got, "To stop it, run: load off") != want {
			t.Errorf("after %s, the console has\n%s", typed, got)
		}
	}
}

func TestOneCommandStartsAControlPlane(t *testing.T) {
	s := newSession(t)
	s.enter("apiserver add")
	s.wants("kubectl create deployment web --image=nginx --replicas=3", "info No pods will run yet")
	s.enter("controlplane start")
	s.wants("kubectl rollout status deployment web", "successfully rolled out")
	s.wants("kubectl get pods | grep -c Running", "out 3\n")
	s.wants("kubectl get nodes | grep -c Ready", "out 3\n")
	if got := s.enter("kubectl run db --image=postgres"); strings.Contains(got, "No pods") {
		t.Errorf("with a whole control plane:\n%s", got)
	}
	s = newSession(t)
	s.enter("controlplane start")
	s.wants("kubectl create deployment web --image=nginx && kubectl rollout status deployment web", "successfully rolled")
}

func TestTheStatusCountsMembersThatCanReachEachOther(t *testing.T) {
	for fault, want := range map[string]string{
		"run 1s": "3 of 3 up", "crash n3": "2 of 3 up", "split n1 | n2,n3": "2 of 3 connected",
		"split n1 | n2 | n3": "1 of 3 (no quorum)",
	} {
		s := newSession(t)
		s.enter(fault)
		if members := s.frame().Health[0]; members.Value+" "+members.Rest != want {
			t.Errorf("after %s the status is %+v, want %s", fault, members, want)
		}
	}
}

func TestAQuietScriptReportsOnlyFailures(t *testing.T) {
	got := newSession(t).perform(wire.Action{Kind: wire.Do, Text: "expect leaders == 1\nexpect leaders == 2", Quiet: true})
	if strings.Contains(got, "ok: ") || !strings.Contains(got, "Line 2 failed") {
		t.Errorf("got:\n%s", got)
	}
}
