package console_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// order gives a command by its text.
func order(w *world.World, line string) error {
	c, err := script.Parse(line)
	if err != nil {
		return err
	}
	return w.Do(c)
}

// typedLines carries lines out, lets time pass, and returns what was printed: standard error and exit codes marked,
// notes behind "note".
func typedLines(t *testing.T, w *world.World, lines ...string) string {
	t.Helper()
	var b strings.Builder
	seen := w.Console().Printed().Len()
	for _, line := range lines {
		if err := w.Do(script.Shell{Text: line}); err != nil {
			b.WriteString("refused: " + err.Error() + "\n")
		}
		w.Advance(w.Now()+8*sim.Second, 1<<30)
		for ; seen < w.Console().Printed().Len(); seen++ {
			s := w.Console().Printed().Ref(seen)
			out, err, exit := s.Text()
			for _, n := range s.Notes() {
				b.WriteString("note: " + n + "\n")
			}
			b.WriteString(out)
			for l := range strings.Lines(err) {
				b.WriteString("err: " + l)
			}
			if s.Done && exit != 0 {
				b.WriteString("exit " + string(rune('0'+exit%10)) + "\n")
			}
		}
	}
	return b.String()
}

func ready(t *testing.T) *world.World {
	t.Helper()
	w, err := world.New(config.Default(), nil)
	if err != nil {
		t.Fatal(err)
	}
	w.Advance(3*sim.Second, 1<<30)
	return w
}

// TestShellRecipe carries out what everybody does about a full database, as it stands on etcd's page.
func TestShellRecipe(t *testing.T) {
	w := ready(t)
	got := typedLines(t, w, "etcdctl put a 1; etcdctl put a 2", strings.Join([]string{
		`rev=$(etcdctl endpoint status --write-out="json" | egrep -o '"revision":[0-9]*' | egrep -o '[0-9].*')`,
		"etcdctl compact $rev", "etcdctl defrag", "etcdctl alarm disarm", `echo "was $rev"`}, "\n"))
	for _, want := range []string{"OK\nOK\n", "compacted revision 3\n", "Finished defragmenting etcd member", "was 3\n"} {
		if !strings.Contains(got, want) {
			t.Errorf("want %q in\n%s", want, got)
		}
	}
}

// TestShellClock lets commands run for so long and no longer, and asks what day it is.
func TestShellClock(t *testing.T) {
	w := ready(t)
	for _, c := range [][2]string{
		{"timeout 2 etcdctl watch a; echo $?; date +%T", "124\n00:00:05\n"},
		{"timeout 2 etcdctl lease keep-alive 12 --once; echo $?", "err: Error: etcdserver: requested lease not found\n2\n"},
		{"timeout 2 etcdctl lock l > /dev/null; echo $?", "124\n"},
		{"sleep 1; etcdctl get l --prefix --count-only -w fields | grep Count", "\"Count\" : 0\n"}, // it was given back
		{"timeout -s KILL 2 etcdctl lock l --ttl 8 > /dev/null; echo $?", "137\n"},
		{"etcdctl get l --prefix --count-only -w fields | grep Count", "\"Count\" : 1\n"}, // its lease holds it
		{"etcdctl get l --prefix --count-only -w fields | grep Count", "\"Count\" : 0\n"},
		{"timeout -s9 1 etcdctl check perf > /dev/null; echo $?", "137\n"},
		{"etcdctl member list >/dev/null; etcdctl endpoint status | cut -d, -f1", "http://n1:2379\n"}, // not the list's first
		{"timeout 2 etcdctl get b --limit x > /dev/null 2>&1; etcdctl lock l sleep 3; echo $?", "0\n"},
		{"timeout 2 etcdctl get b; etcdctl lock l sleep 3; echo $?", "0\n"},
		{"timeout 2 etcdctl put a $(date +%F); etcdctl get a", "OK\na\n2026-01-01\n"},
	} {
		if got := typedLines(t, w, c[0]); strings.ReplaceAll(got, dateNote, "") != c[1] {
			t.Errorf("%s\n%swant\n%s", c[0], got, c[1])
		}
	}
}

// TestShellUnfinishedLine: what a command prints of a line comes with the rest of it, whoever prints that.
func TestShellUnfinishedLine(t *testing.T) {
	w := ready(t)
	typedLines(t, w, "etcdctl put a 1",
		"for k in a b; do echo -n \"$k: \"; etcdctl get $k -w json | jq .count; done; echo -n e")
	var got []string
	for i := range w.Console().Printed().Len() {
		if out, _, _ := w.Console().Printed().Ref(i).Text(); out != "" {
			got = append(got, out)
		}
	}
	if want := []string{"OK\n", "a: 1\n", "b: null\n", "e"}; !slices.Equal(got, want) {
		t.Errorf("printed %q, want %q", got, want)
	}
}

const dateNote = "note: The simulated date starts at January 1, 2026, 00:00 UTC\n"

// TestShellState shows that variables last, that a failure ends a block, and that what is refused changes nothing.
func TestShellState(t *testing.T) {
	w := ready(t)
	before := w.Hash()
	if got := typedLines(t, w, "etcdctl put a 1; put z $(whoami)"); !strings.Contains(got,
		"whoami is not simulated") || w.Console().Commands() != 0 {
		t.Errorf("a text that is refused: %s", got)
	}
	if w.Now() == 0 || before == 0 {
		t.Fatal("no world")
	}
	got := typedLines(t, w, "x='a b'", `etcdctl put k "$x"`, "etcdctl get k --print-value-only | tr a-z A-Z",
		"etcdctl put k v --lease=7b\netcdctl put k never", "set +e",
		"etcdctl put k v --lease=7b 2>/dev/null; etcdctl get k --print-value-only", "put k v && get k | wc -l")
	want := "OK\nA B\nerr: Error: etcdserver: requested lease not found\n" +
		"note: Line 1 failed with exit code 1, so 1 later command was skipped. To continue after errors, start with set " +
		"+e\nexit 1\n" +
		"a b\nOK\n2\n"
	if got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

// TestShellWaits interrupts a watch, lets another run in the background, and sleeps.
func TestShellWaits(t *testing.T) {
	w := ready(t)
	got := typedLines(t, w, "etcdctl watch a | grep -v PUT; etcdctl put b 1", "etcdctl put a 1")
	if got != "a\n1\nOK\n" && got != "OK\na\n1\n" {
		t.Errorf("a watch in a pipe: %q", got)
	}
	if err := w.Do(script.Interrupt{}); err != nil {
		t.Fatal(err)
	}
	if console.Jobs(w.Console()) != 0 {
		t.Error("something is left of what was interrupted")
	}
	got = typedLines(t, w, "etcdctl watch a & etcdctl put c 1", "etcdctl put a 2; sleep 3; echo slept; etcdctl get b")
	if !strings.Contains(got, "PUT\na\n2\n") || !strings.HasSuffix(got, "slept\n") {
		t.Errorf("in the background: %q", got)
	}
}

// TestShellClones clones in the middle of a block, at every turn of it, and finds the same run in each clone.
func TestShellClones(t *testing.T) {
	const text = "x=$(etcdctl get a --print-value-only); etcdctl put b \"$x\" && sleep 1; etcdctl watch b & etcdctl " +
		"put b 2\nset +e; crash n9; get b | wc -l"
	whole := ready(t)
	typedLines(t, whole, "etcdctl put a 1")
	base := whole.Clone()
	if err := whole.Do(script.Shell{Text: text}); err != nil {
		t.Fatal(err)
	}
	from := whole.Turn()
	end := whole.Now() + 10*sim.Second
	middle := whole.Clone()
	whole.Advance(end, 1<<30)
	for turn := from; middle.Now() < end-9*sim.Second; turn++ {
		middle.AdvanceTurns(turn)
		other := middle.Clone()
		other.Advance(end, 1<<30)
		if other.Journal().Hash() != whole.Journal().Hash() || other.Hash() != whole.Hash() {
			t.Fatalf("a clone of turn %d comes to another end", turn)
		}
	}
	again, err := world.New(base.Config(), whole.Commanded())
	if err != nil {
		t.Fatal(err)
	}
	if again.Advance(end, 1<<30); again.Hash() != whole.Hash() {
		t.Error("the tape comes to another end")
	}
	if !strings.Contains(whole.Console().Printed().Ref(whole.Console().Printed().Len()-1).Command.String(), "shell ") {
		t.Error("what was printed last is not the shell's")
	}
}
