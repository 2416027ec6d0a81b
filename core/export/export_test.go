package export_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/export"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// lively is a run with writes, reads, a crash, a lost message and a cut: something for each format.
func lively(t testing.TB) *export.Run {
	t.Helper()
	cfg, err := config.Parse([]config.Pair{{Key: "preset", Value: "article"}, {Key: "seed", Value: "8"}})
	if err != nil {
		t.Fatal(err)
	}
	r := &export.Run{Config: cfg, To: 2 * sim.Second}
	for _, c := range []struct {
		at   sim.Time
		text string
	}{
		{400, `put "a;b #1" "x -> \"y\""`}, {500, "put k 1"}, {500, "get k --client c2"}, {600, "crash n1"},
		{700, "put k 2"}, {900, "restart n1"}, {1200, "get k"}, {1300, "split n2 | n1,n3"}, {1400, "heal"},
		{1600, "del k --client c2"}, {1900, "put k 3"},
	} {
		command, err := script.ParseStored(c.text)
		if err != nil {
			t.Fatal(err)
		}
		r.Tape = append(r.Tape, world.Timed{At: c.at * sim.Millisecond, Command: command})
	}
	return r
}

func written(t testing.TB, write func(io.Writer, *export.Run) error, r *export.Run) string {
	t.Helper()
	var b strings.Builder
	if err := write(&b, r); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// TestTrace: the lines are JSON, as many as the last one says, each with a cause that came before; and the run can be
// imported again, also if somebody has ordered the fields anew.
func TestTrace(t *testing.T) {
	text := written(t, export.Trace, lively(t))
	lines := strings.Split(strings.TrimSuffix(text, "\n"), "\n")
	for i, l := range lines[1 : len(lines)-1] {
		var r struct {
			Seq, Cause       int
			Kind, Verb, Rule string
		}
		err := json.Unmarshal([]byte(l), &r)
		if err != nil || r.Seq != i+1 || r.Cause >= r.Seq || r.Kind == "" || r.Verb == "" {
			t.Fatalf("line %d: %v: %s", i+2, err, l)
		}
	}
	var last struct{ Records int }
	if err := json.Unmarshal([]byte(lines[len(lines)-1]), &last); err != nil || last.Records != len(lines)-2 {
		t.Errorf("%d records, and the last line is %s", len(lines)-2, lines[len(lines)-1])
	}
	for i, l := range lines {
		var v map[string]any
		if err := json.Unmarshal([]byte(l), &v); err != nil {
			t.Fatal(err)
		}
		ordered, err := json.Marshal(v)
		if err != nil {
			t.Fatal(err)
		}
		lines[i] = string(ordered)
	}
	for name, text := range map[string]string{"as written": text, "ordered anew": strings.Join(lines, "\n")} {
		w, err := export.Import(strings.NewReader(text))
		if err != nil {
			t.Errorf("%s: %v", name, err)
		} else if w.Now() != 2*sim.Second {
			t.Errorf("%s: it ends at %v", name, w.Now())
		}
	}
}

// TestBadTraces: what is wrong with a trace is said with its line.
func TestBadTraces(t *testing.T) {
	text := written(t, export.Trace, lively(t))
	lines := strings.SplitAfter(text, "\n")
	lines = lines[:len(lines)-1]
	n := len(lines)
	with := func(i int, old, text string) string {
		changed := append([]string{}, lines...)
		if changed[i-1] = strings.Replace(changed[i-1], old, text, 1); changed[i-1] == lines[i-1] {
			t.Fatalf("line %d has no %s: %s", i, old, lines[i-1])
		}
		return strings.Join(changed, "")
	}
	for _, c := range []struct {
		name, text string
		line       int
		says       string
	}{
		{"nothing", "", 1, "ends before"},
		{"no JSON", "hello\n", 1, "not a JSON object"},
		{"other JSON", `{"format":"har"}`, 1, "not an etcdscope trace"},
		{"a newer version", with(1, `"version":1`, `"version":2`), 1, "has version 2"},
		{"a setting that cannot be", with(1, `"members":"3"`, `"members":"99"`), 1, "members"},
		{"a command that cannot be", with(1, "crash n1", "crush n1"), 1, "command 4 is invalid"},
		{"a command before the last one", with(1, `"at_us":600000`, `"at_us":1`), 1, "command 4 is invalid"},
		{"a run without end", with(1, `"end_us":2000000`, `"end_us":9000000000000000000`), 1, "end_us"},
		{"a changed record", with(100, `"kind":"`, `"kind":"un`), 100, `kind is "un`},
		{"a field less", with(100, `"turn"`, `"tour"`), 100, `turn is null in the trace`},
		{"a record that is missing", strings.Join(append(append([]string{}, lines[:50]...), lines[51:]...), ""), 51,
			"seq is 51 in the trace, but 50 in the replay"},
		{"cut in a line", strings.Join(lines[:70], "") + lines[70][:20], 71, "cut off here"},
		{"cut between lines", strings.Join(lines[:70], ""), 71, "ends before the run does"},
		{"without its last line", strings.Join(lines[:n-1], ""), n, "ends before the run does"},
		{"another hash", with(n, `"state_hash":"`, `"state_hash":"f`), n, "state_hash is"},
		{"another version of the simulator",
			strings.Replace(with(100, `"kind":"`, `"kind":"un`), `"model":"`, `"model":"0.0.`,
				1), 100, "the model has changed since this trace was made: from 0.0."},
		{"more than a trace", text + "{}\n", n + 1, "more text after"},
		{"a line without end", strings.Repeat(" ", 9<<20), 1, "too long for a trace"},
	} {
		_, err := export.Import(strings.NewReader(c.text))
		wrong := (*export.LineError)(nil)
		if !errors.As(err, &wrong) || wrong.Line != c.line || !strings.Contains(wrong.Text, c.says) {
			t.Errorf("%s: want line %d and %q, got %v", c.name, c.line, c.says, err)
		}
	}
}

// TestShiViz holds a log to what ShiViz demands: the first line as its regular expression, which takes all lines but
// itself; the clock of each host counts its events from 1; and no clock knows of an event that is not there, or that
// knows more than itself.
func TestShiViz(t *testing.T) {
	r := lively(t)
	r.From = 450 * sim.Millisecond                                    // causes lie before it
	head, log, _ := strings.Cut(written(t, export.ShiViz, r), "\n\n") // the second line is ShiViz's delimiter
	re := regexp.MustCompile("(?m)^" + head + "$")
	if re.MatchString(head) {
		t.Error("the first line is an event, too")
	}
	type clock map[string]int
	events := map[string][]clock{}
	all, met := re.FindAllStringSubmatch(log, -1), 0
	for _, m := range all {
		host, c := m[re.SubexpIndex("host")], clock{}
		if err := json.Unmarshal([]byte(m[re.SubexpIndex("clock")]), &c); err != nil {
			t.Fatal(err)
		}
		if c[host] != len(events[host])+1 {
			t.Fatalf("event %d of %s has %v", len(events[host])+1, host, c)
		}
		for other, n := range c {
			if other == host {
				continue
			}
			if n > len(events[other]) {
				t.Fatalf("%s knows %d events of %s, which has %d", host, n, other, len(events[other]))
			}
			for third, k := range events[other][n-1] {
				if c[third] < k {
					t.Fatalf("%s %v knows event %d of %s, and not what that knew: %v", host, c, n, other, events[other][n-1])
				}
			}
			met++
		}
		events[host] = append(events[host], c)
	}
	if len(all) != strings.Count(log, "\n") || met == 0 || len(events["n1"]) == 0 || strings.Contains(log, "♥") {
		t.Errorf("%d of %d lines match, %d times a host knows of another", len(all), strings.Count(log, "\n"), met)
	}
}

func TestMermaid(t *testing.T) {
	r := lively(t)
	r.From, r.To = 400*sim.Millisecond, 470*sim.Millisecond
	text := written(t, export.Mermaid, r)
	line := regexp.MustCompile(`^  (participant [nca]\d|(net|[nca]\d)(->>|-x)[nca]\d: [^;#]+|Note over \S+: ([^;#]|#\w+;)+)$`)
	for i, l := range strings.Split(strings.TrimSuffix(text, "\n"), "\n") {
		if i == 0 != (l == "sequenceDiagram") || i > 0 && !line.MatchString(l) && l != "  participant net as person" {
			t.Errorf("line %d: %s", i+1, l)
		}
	}
	for _, want := range []string{"c1->>n", ": put\n", "a#59;b #35;1", "committed entry"} {
		if !strings.Contains(text, want) {
			t.Errorf("%q is missing in\n%s", want, text)
		}
	}
	r.Tape = append(r.Tape, world.Timed{At: 2 * sim.Second, Command: script.Load{PerSecond: 100}})
	r.To = 9 * sim.Second
	if err := export.Mermaid(io.Discard, r); !errors.Is(err, export.ErrLong) {
		t.Errorf("more than Mermaid draws: %v", err)
	}
}

// TestPerfetto holds the file to the Trace Event Format: each event has the fields of its phase, each arrow begins and
// ends in a slice, and what ends has begun.
func TestPerfetto(t *testing.T) {
	var file struct {
		TraceEvents []struct {
			Ph, Name, Cat, Bp string
			Pid, Tid, ID      int
			Ts, Dur           *int64
		}
	}
	if err := json.Unmarshal([]byte(written(t, export.Perfetto, lively(t))), &file); err != nil {
		t.Fatal(err)
	}
	slices, open, count := map[string]bool{}, map[string]bool{}, map[string]int{}
	for i, e := range file.TraceEvents {
		count[e.Ph+" "+strings.Fields(e.Name)[0]]++
		thread, id := fmt.Sprint(e.Pid, e.Tid), fmt.Sprint(e.Cat, e.ID)
		fine := e.Pid > 0 && e.Tid > 0 && e.Name != "" && e.Ts != nil
		switch e.Ph {
		case "X":
			fine = fine && e.Dur != nil && *e.Dur >= 0
			slices[fmt.Sprint(thread, " ", *e.Ts)] = true
		case "s", "f":
			fine = fine && e.ID > 0 && slices[fmt.Sprint(thread, " ", *e.Ts)] && (e.Ph == "s" || open[id] && e.Bp == "e")
			open[id] = true
		case "b", "e":
			fine = fine && e.ID > 0 && e.Cat != "" && open[id] == (e.Ph == "e")
			open[id] = e.Ph == "b"
		case "i", "M":
		default:
			fine = false
		}
		if !fine {
			t.Fatalf("event %d: %+v", i, e)
		}
	}
	for _, want := range []string{"M process_name", "X fsync:", "X leads", "s message", "f message", "b put", "e put",
		"X append", "i crashed"} {
		if count[want] == 0 {
			t.Errorf("there is no %s: %v", want, count)
		}
	}
}

// TestElle holds the history to Jepsen's rules: a process does one thing at a time, and none after one in doubt.
func TestElle(t *testing.T) {
	line := regexp.MustCompile(`^\{:index (\d+), :time \d+, :type :(\w+), :process (\d+), :f :txn, :value \[(.+)\]\}$`)
	state, seen := map[string]string{}, map[string]bool{}
	r := lively(t)
	r.Tape = append(r.Tape, world.Timed{At: 7 * sim.Second, Command: r.Tape[6].Command}) // c1 has given up a put by then
	r.To = 8 * sim.Second
	text := written(t, export.Elle, r)
	for i, l := range strings.Split(strings.TrimSuffix(text, "\n"), "\n") {
		m := line.FindStringSubmatch(l)
		if m == nil || m[1] != fmt.Sprint(i) {
			t.Fatalf("line %d: %s", i+1, l)
		}
		if was := state[m[3]]; (m[2] == "invoke") != (was == "" || was == "ok" || was == "fail") {
			t.Errorf("process %s was at %q: %s", m[3], was, l)
		}
		state[m[3]] = m[2]
		seen[m[2]+" "+m[4]] = true
	}
	for _, want := range []string{`ok [:w "k" "1"]`, `invoke [:r "k" nil]`, `ok [:r "k" "1"]`, `ok [:w "k" :deleted-1]`,
		`invoke [:w "k" "2"]`,
		`ok [:w "a;b #1" "x -> \"y\""]`} {
		if !seen[want] {
			t.Errorf("%s is missing in\n%s", want, text)
		}
	}
}

// TestPorcupine reads what porcupine's page is given to draw: all operations, and an order that has all of a key's.
func TestPorcupine(t *testing.T) {
	r := lively(t)
	r.From = sim.Second // in vain: reads after it need the writes before it
	text := written(t, export.Porcupine, r)
	at := strings.LastIndex(text, `{"Partitions"`)
	if at < 0 {
		t.Fatalf("nothing to draw in %d bytes", len(text))
	}
	var data struct {
		Partitions []struct {
			History               []struct{ Description string }
			PartialLinearizations [][]struct{ StateDescription string }
		}
	}
	if err := json.NewDecoder(bytes.NewReader([]byte(text[at:]))).Decode(&data); err != nil {
		t.Fatal(err)
	}
	if len(data.Partitions) != 2 {
		t.Fatalf("%d keys", len(data.Partitions))
	}
	for _, p := range data.Partitions {
		if len(p.PartialLinearizations) != 1 || len(p.PartialLinearizations[0]) != len(p.History) {
			t.Errorf("no order for all of %+v", p)
		}
	}
}

// TestNothing: a span without events is no file that another program would refuse.
func TestNothing(t *testing.T) {
	r := lively(t)
	r.From, r.To = 1, 2
	for name, write := range map[string]func(io.Writer, *export.Run) error{"ShiViz": export.ShiViz,
		"Mermaid": export.Mermaid, "Perfetto": export.Perfetto, "Elle": export.Elle, "Porcupine": export.Porcupine} {
		if err := write(io.Discard, r); !errors.Is(err, export.ErrEmpty) {
			t.Errorf("%s: %v", name, err)
		}
	}
}
