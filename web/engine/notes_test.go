package engine

import (
	"fmt"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/panels"
	"github.com/etcdscope/etcdscope/web/view"
	"github.com/etcdscope/etcdscope/web/wire"
)

func TestABlockGetsEachNoteOnce(t *testing.T) {
	const block = "(etcdctl put color red; etcdctl get color; etcdctl del color)"
	const variables = "P=/etc/kubernetes/pki/etcd; " +
		"export ETCDCTL_CACERT=$P/ca.crt ETCDCTL_CERT=$P/server.crt ETCDCTL_KEY=$P/server.key"
	out := typeLines(t, variables, block, block)
	if n := strings.Count(out, "Certificates are not checked"); n != 2 {
		t.Errorf("two blocks got the note %d times:\n%s", n, out)
	}
}

func TestAStoredObjectGetsANote(t *testing.T) {
	s := newSession(t)
	s.enter("apiserver add\nrun 3s\nkubectl create secret generic db --from-literal=password=hunter2")
	s.wants("etcdctl get /registry/secrets --prefix | grep -c hunter2", "out 1")
	s.wants("etcdctl get /registry/namespaces --prefix | wc -l", "info The simulator stores Kubernetes objects")
}

func TestThePromptNamesTheMachine(t *testing.T) {
	s := newSession(t)
	for _, step := range [][2]string{{"ssh n2", "n2"}, {"ssh n9", "n2"}, {"ssh n3", "n3"}, {"exit", "n2"}, {"exit", ""}} {
		s.enter(step[0])
		if view.Project(s.run, s.lens).Login != step[1] {
			t.Errorf("after %s, want the prompt %q", step[0], step[1])
		}
	}
}

func TestTheShellsExamplesWork(t *testing.T) {
	s := newSession(t)
	s.wants("help", "shell: ssh")
	s.wants("help systemctl", shellExamples[:]...)
	for _, example := range shellExamples {
		if got := s.enter(example); strings.Contains(got, "\nerr ") || strings.Contains(got, "exit code") {
			t.Errorf("the console has\n%s", got)
		}
	}
}

func TestTheConsoleKnowsThatACommandIsRunning(t *testing.T) {
	s := newSession(t)
	r, _ := s.Tick(wire.Tick{Version: wire.Version, Actions: []wire.Action{{Kind: wire.Do, Text: "sleep 1", N: 1}}})
	if !r.Running {
		t.Error("sleep has ended at once")
	}
	s.perform()
	r, _ = s.Tick(wire.Tick{Version: wire.Version})
	if r.Running {
		t.Error("sleep has not ended")
	}
}

func TestTheConsoleSaysWhereItDiffersFromATerminal(t *testing.T) {
	p := editorPage{t, New(panels.Views())}
	p.send(wire.Action{Kind: wire.Open, Text: "#v=1&hosts=empty"})
	for _, c := range []struct {
		line, note string
		wanted     bool
	}{
		{"useradd etcd", "None of these lines ran", false},
		{"mkdir data\nuseradd etcd", "None of these lines ran", true},
		{"etcd &", "second terminal", false},
		{"sleep 20", "second terminal", false},
		{"echo done", "second terminal", true},
	} {
		lines := p.send(wire.Action{Kind: wire.Do, Text: c.line, Typed: true, AtOnce: true}).Lines
		p.engine.run.Advance(p.engine.run.World().Now()+sim.Second, 1<<20)
		if strings.Contains(fmt.Sprint(lines), c.note) != c.wanted {
			t.Errorf("%q prints %v", c.line, lines)
		}
	}
}

func TestTheConsoleMarksTheEndOfARunWithMachines(t *testing.T) {
	p := editorPage{t, New(panels.Views())}
	lines := p.send(wire.Action{Kind: wire.Open, Text: "#v=1&hosts=empty"}).Lines
	if strings.Contains(fmt.Sprint(lines), "switched runs") {
		t.Errorf("entering the run prints %v", lines)
	}

	p.send(wire.Action{Kind: wire.Do, Text: "mkdir data", Typed: true})
	own := p.send(wire.Action{Kind: wire.Share}).Link
	lines = p.send(wire.Action{Kind: wire.Open, Text: "#v=1&members=5"}).Lines
	if !strings.Contains(fmt.Sprint(lines), "switched runs") {
		t.Errorf("leaving the run prints %v", lines)
	}

	lines = p.send(wire.Action{Kind: wire.Open, Text: own}).Lines
	if !strings.Contains(fmt.Sprint(lines), "This run continues") {
		t.Errorf("returning to the run prints %v", lines)
	}
}
