package engine

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/web/panels"
	"github.com/etcdscope/etcdscope/web/wire"
)

// typeLines types lines, waits a little behind each, and returns what the console shows: a line each, with the kind
// before it.
func typeLines(t *testing.T, lines ...string) string {
	t.Helper()
	e := New(panels.Views())
	var b strings.Builder
	tick := func(elapsed int64, acts ...wire.Action) {
		r, _ := e.Tick(wire.Tick{Version: wire.Version, Elapsed: elapsed, Actions: acts})
		for _, l := range r.Lines {
			for text := range strings.Lines(l.Text) {
				b.WriteString(l.Kind.String() + " " + strings.TrimSuffix(text, "\n") + "\n")
			}
		}
	}
	tick(0, wire.Action{Kind: wire.Speed, N: 1_000_000}, wire.Action{Kind: wire.Play})
	for range 10 {
		tick(100_000)
	}
	b.Reset()
	for _, line := range lines {
		tick(0, wire.Action{Kind: wire.Do, Text: line, N: 1})
		for range 5 {
			tick(100_000)
		}
	}
	return b.String()
}

// TestConsolePrints shows what etcdctl prints: what goes to standard error is an error, and what is known beside stands
// before it.
func TestConsolePrints(t *testing.T) {
	got := typeLines(t, "put a 1", "get a -w fields", "put a 1 --lease 7b", "watch a --client c2 --prev-kv", "del a",
		"interrupt")
	for _, want := range []string{
		"in put a 1\ninfo c1 · put a 1 · succeeded: OK, revision 2\nout OK\n",
		`out "ModRevision" : 2` + "\n", `out "Value" : "1"` + "\n",
		"info c1 · put a 1 · failed · exit code 1\nerr Error: etcdserver: requested lease not found\n",
		"info c2 · watch a --prev-kv --client c2\nout DELETE\nout a\nout 1\nout a\n",
		"info c1 · del a · succeeded: 1 deleted, revision 3\nout 1\n",
		"err interrupt: c1 has no lock, election or keep-alive to interrupt\n",
	} {
		if !strings.Contains(got, want) {
			t.Errorf("want\n%s\nin\n%s", want, got)
		}
	}
}

// TestConsoleHidesCalls takes a lock: of all that it takes, etcdctl prints the key.
func TestConsoleHidesCalls(t *testing.T) {
	got := typeLines(t, "lock build", "interrupt")
	lines := strings.Split(got, "\n")
	if len(lines) != 6 || lines[1] != "info c1 · lock build" || !strings.HasPrefix(lines[2], "out build/") ||
		lines[4] != "info c1 · lock build" {
		t.Errorf("the console shows\n%s", got)
	}
}

// TestLockIsExplained lets two clients want one lock, and asks why for each thing that happened.
func TestLockIsExplained(t *testing.T) {
	e := New(panels.Views())
	e.Tick(wire.Tick{Version: wire.Version, Actions: []wire.Action{{Kind: wire.Speed, N: 1_000_000}, {Kind: wire.Play}}})
	for _, line := range []string{"", "lock build", "lock build --client c2", "interrupt", "elect e --listen", ""} {
		for range 10 {
			e.Tick(wire.Tick{Version: wire.Version, Elapsed: 100_000, Full: true})
		}
		e.Tick(wire.Tick{Version: wire.Version, Actions: []wire.Action{{Kind: wire.Do, Text: line, N: 1}}})
	}
	seen := map[client.EventKind]bool{}
	j := e.run.World().Journal()
	for seq := j.First(); seq < j.Next(); seq++ {
		r := j.At(seq)
		if r == nil || r.Client == nil {
			continue
		}
		seen[r.Client.Kind] = true
		reply, _ := e.Tick(wire.Tick{Version: wire.Version,
			Actions: []wire.Action{{Kind: wire.Select, Text: fmt.Sprintf("e%d", seq)}}})
		if reply.Frame == nil || reply.Frame.Why == nil {
			t.Errorf("nobody says why %s %s", r.Verb(), r.Detail())
		}
	}
	for _, k := range []client.EventKind{client.Queued, client.Held, client.Released} {
		if !seen[k] {
			t.Errorf("event %d did not happen", k)
		}
	}
}

// TestConsoleAsksForTxn types a transaction as etcdctl asks for it, and one that it does not understand.
func TestConsoleAsksForTxn(t *testing.T) {
	got := typeLines(t, "put a 1", "txn -i --client c2", `value("a") = "1"`, "", "put a 2", "get a", "", "del a", "",
		"txn",
		"nonsense", "get a")
	want := []string{
		"in txn -i --client c2\nout compares:\nin value(\"a\") = \"1\"\nout success requests (get, put, del):\nin put a " +
			"2\nin get a\n" +
			"out failure requests (get, put, del):\nin del a\ninfo c2 · txn",
		"out SUCCESS\nout \nout OK\nout \nout a\nout 2\n",
		"in txn\nout compares:\nin nonsense\ninfo c1 · etcdctl txn · exit code 3\nerr Error: malformed " +
			"comparison: nonsense\nin get a\n",
	}
	for _, w := range want {
		if !strings.Contains(got, w) {
			t.Errorf("want\n%s\nin\n%s", w, got)
		}
	}
}

// TestConsoleAsksForMore types what put and watch -i read from a terminal.
func TestConsoleAsksForMore(t *testing.T) {
	got := typeLines(t, "put k", "two", "lines", "", "get k", "sleep 1.8 && etcdctl put a 1 &", "watch -i", "foo",
		"watch a --prev-kv", "", "put k --foo", "frobnicate")
	for _, w := range []string{
		"info Type the value, then an empty line.\nin two\nin lines\n", "out OK\n", "out k\nout two\nout lines\n",
		"err Invalid command foo (only support watch)\n", "out PUT\nout a\nout 1\n", "err Error: unknown flag: --foo\n",
		`err Unknown command "frobnicate". To list the commands, run help.`,
	} {
		if !strings.Contains(got, w) {
			t.Errorf("want\n%s\nin\n%s", w, got)
		}
	}
}

// TestWatchesEndWithTheirPrompt types watch -i with its progress: each of its watches prints how far it is, no other
// does, and with the prompt they end.
func TestWatchesEndWithTheirPrompt(t *testing.T) {
	got := typeLines(t, "watch z", "watch -i", "progress", "watch a", "watch b", "put q 1", "progress", "", "watch -i",
		"watch a", "watch b --foo", "put a 1")
	for _, w := range []string{
		"in progress\nin watch a\n", "err Invalid command put q 1 (only support watch)\nin progress\n",
		"out progress notify: 1\n",
		"in watch b --foo\nerr Error: unknown flag: --foo\n", "info c1 · watch a · exit code 130\nin put a 1\n", "out OK\n",
	} {
		if !strings.Contains(got, w) {
			t.Errorf("want\n%s\nin\n%s", w, got)
		}
	}
	if n := strings.Count(got, "progress notify"); n != 2 {
		t.Errorf("%d answers to progress, not 2", n)
	}
	if strings.Contains(got, "out PUT") {
		t.Errorf("a watch goes on without its prompt:\n%s", got)
	}
}

// TestConsoleIsAShell types what people paste: prompts and comments, a script of several lines, a line that goes on, a
// file, and what there is not.
func TestConsoleIsAShell(t *testing.T) {
	for _, c := range []struct {
		lines []string
		want  []string
	}{
		{[]string{"$ etcdctl put a 1 # first"}, []string{"info The leading shell prompt was ignored.\n", "out OK\n"}},
		{[]string{"# only a comment"}, []string{"in # only a comment\n"}},
		{[]string{`put a "C:\temp\new"`, "get a --print-value-only"}, []string{"out C:\\temp\\new\n"}},
		{[]string{"x=$(etcdctl put a 1)\netcdctl put b \"$x\"; etcdctl get b | tr A-Z a-z", "echo $x"},
			[]string{"out OK\nout b\nout ok\n", "in echo $x\nout OK\n"}},
		{[]string{"etcdctl put a 1 --lease=7b\netcdctl put b 2"},
			[]string{"err Error: etcdserver: requested lease not found\n", "info Line 1 failed with exit code 1",
				"info c1 · exit code 1\n"}},
		{[]string{"etcdctl put a 'two", "lines'", "etcdctl get a --print-value-only | wc -l"},
			[]string{"info Unclosed '. Add a closing '. Continue on the next line", "in lines'\n",
				"out OK\n", "out 2\n"}},
		{[]string{"etcdctl put a 'two", "", "get a"}, []string{"in get a\n"}},
		{[]string{"put z $(whoami)", "put z <f 2>/dev/null | jq .", "crsh n1", "get a –prefix"},
			[]string{"err whoami is not simulated. Write the value itself.",
				"err sh: f: No such file or directory",
				"err Unknown command \"crsh\". Did you mean \"crash\"?", "is a typographic character"}},
		{[]string{"crash n1; crash n9"}, []string{"err etcdscope: cannot do that: there is no n9"}},
	} {
		got := typeLines(t, c.lines...)
		for _, w := range c.want {
			if !strings.Contains(got, w) {
				t.Errorf("%q: want %q in\n%s", c.lines, w, got)
			}
		}
	}
}

// TestLinesForTheSimulatorAreCarriedOutOneByOne pastes commands that no shell has, and a script of a shell.
func TestLinesForTheSimulatorAreCarriedOutOneByOne(t *testing.T) {
	p := newPerson(t)
	r := p.does(wire.Action{Kind: wire.Do, Text: "crash n1\nput a 1\n\nsplit n1,n2 | n3", N: 1})
	tape, _ := p.engine.run.Tape()
	var got []string
	for _, c := range tape {
		got = append(got, c.Command.String())
	}
	if want := []string{"crash n1", "put a 1", "split n1,n2 | n3"}; !slices.Equal(got, want) {
		t.Errorf("carried out: %q, want %q; the console said %v", got, want, r.Lines)
	}
	p.does(wire.Action{Kind: wire.Do, Text: "x=1\netcdctl put a $x", N: 1})
	if tape, _ = p.engine.run.Tape(); len(tape) != len(got)+1 {
		t.Errorf("a script of a shell became %d commands, want one", len(tape)-len(got))
	}
}

func TestAButtonGivesEachOfItsCommands(t *testing.T) {
	for _, lines := range [][]string{
		{"name c1 web", "register /services/web up --client c1"},
		{"watch /services/ --prefix --client c2", "get /services/ --prefix --client c2"},
	} {
		p := newPerson(t)
		p.does(wire.Action{Kind: wire.Do, Text: strings.Join(lines, "\n"), Then: wire.KeepPlaying})
		tape, _ := p.engine.run.Tape()
		var got []string
		for _, c := range tape {
			got = append(got, c.Command.String())
		}
		if !slices.Equal(got, lines) {
			t.Errorf("carried out %q, want %q", got, lines)
		}
	}
}

// TestTheConsoleKnowsTheRun asks it for help, for its branches, and takes a command back.
func TestTheConsoleKnowsTheRun(t *testing.T) {
	p := newPerson(t)
	says := func(line, want string) {
		t.Helper()
		text := ""
		for _, l := range p.does(wire.Action{Kind: wire.Do, Text: line, N: 1}).Lines {
			text += l.Text + "\n"
		}
		if !strings.Contains(text, want) {
			t.Errorf("%q was answered\n%s\nwant %q", line, text, want)
		}
	}
	says("help", "keys and values: put · get")
	says("help put", "Writes a value to a key.")
	says("help facts", "n1.commit")
	says("version", "etcd 3.7")
	says("crash n1", "crash n1")
	says("undo", "Undid: crash n1")
	p.does(wire.Action{Kind: wire.Do, Text: "put b 2", N: 1})
	says("branch", "branch 1: the original run")
	says("branch 7", "There is no branch 7")
	if got := p.engine.complete("bra"); !slices.Contains(got, "branch") {
		t.Errorf("bra is completed as %q", got)
	}
}
