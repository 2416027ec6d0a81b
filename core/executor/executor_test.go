package executor_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/executor"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// play carries a script out on a run, so many turns at a time. Came is what it came to.
func play(t *testing.T, text string, turns int) (x *executor.Executor, came string) {
	t.Helper()
	list, err := script.ParseScript(text)
	if err != nil {
		t.Fatal(err)
	}
	cfg, errs := executor.Config(list)
	if errs != nil {
		t.Fatal(errs)
	}
	r, err := run.New(cfg, nil)
	if err != nil {
		t.Fatal(err)
	}
	x = executor.New(r)
	for _, s := range list {
		for x.Begin(s); !x.Continue(turns); {
		}
	}
	x.Finish()
	w := r.World()
	return x, fmt.Sprintf("at %v, turn %d, state %x: %+v", w.Now(), w.Turn(), w.Hash(), x.Checks())
}

// TestChecks: each line that demands something is answered, in order, with what was seen; a line that fails does not
// keep the next from being carried out.
func TestChecks(t *testing.T) {
	x, _ := play(t, `config members=3 preset=article seed=8
run until leader within 1s
expect revision == 7
put a 1
run until quiet
expect value a == 1
at 1ms crash n1
at 1200s crash n1
crash n9
run until value a == 2 within 300ms
shell $'etcdctl get a\netcdctl get a | grep nothing'
shell 'etcdctl watch a'
`, 1<<10)
	want := []string{
		"2 true leader is ",
		"3 false revision is 1",
		"5 true nothing is pending",
		"6 true value a is 1",
		"7 false that time has passed: the run is already at ",
		"9 false cannot do that: there is no n9",
		"10 false timed out after 300ms: value a is 1",
		"12 false exit code 1",
		"12 false it did not finish within 600s",
		"8 false it never ran, because the script ended at ",
	}
	if len(x.Checks()) != len(want) {
		t.Fatalf("%d checks, want %d: %+v", len(x.Checks()), len(want), x.Checks())
	}
	for i, c := range x.Checks() {
		if got := fmt.Sprintf("%d %v %s", c.Pos.Line, c.Holds, c.Seen); !strings.HasPrefix(got, want[i]) {
			t.Errorf("check %d: %s, want %s", i, got, want[i])
		}
	}
}

// TestSlices: how many turns are taken at a time changes nothing of what a script comes to.
func TestSlices(t *testing.T) {
	const text = `config members=3 preset=article seed=8
at 700ms put a 1
at 701ms crash n1
run until quiet
expect n1.up == false
run until value a == 1 within 2s
shell $'etcdctl put b 2\nsleep 0.1; etcdctl get b | grep nothing'
run 300ms
expect value b == 2
`
	x, want := play(t, text, 1<<20)
	if seen := x.Checks()[1]; !seen.Holds {
		t.Errorf("it was quiet before the last command: %+v", seen)
	}
	for _, turns := range []int{1, 7, 100} {
		if _, got := play(t, text, turns); got != want {
			t.Errorf("%d turns at a time: %s\nwant %s", turns, got, want)
		}
	}
}

// TestAwaitedWhileAPersonActs: a goal is awaited on a run at which somebody else gives the commands. It is a question
// about the instant shown: where the run has gone back behind it, it is not reached.
func TestAwaitedWhileAPersonActs(t *testing.T) {
	r, err := run.New(config.Default(), nil)
	if err != nil {
		t.Fatal(err)
	}
	x := executor.New(r)
	if err := x.Line("run until leader"); err != nil {
		t.Fatal(err)
	}
	list, err := script.ParseScript("run until value a == 1 within 10s")
	if err != nil {
		t.Fatal(err)
	}
	x.Begin(list[0])
	if x.Continue(200) {
		t.Fatalf("it has ended, and nobody wrote: %+v", x.Checks())
	}
	before := r.World().Now()
	put, _ := script.Parse("put a 1")
	if err := r.Do(put); err != nil {
		t.Fatal(err)
	}
	for !x.Continue(10) {
	}
	if c := x.Checks()[1]; !c.Holds || r.World().Now() > before+sim.Second {
		t.Errorf("at %v: %+v", r.World().Now(), c)
	}
	goal := list[0].(script.RunUntil)
	if reached, _ := x.Reached(goal); !reached {
		t.Error("the goal is not reached any more")
	}
	r.Seek(before, 1<<30)
	if reached, seen := x.Reached(goal); reached {
		t.Errorf("before the write it is seen that %s", seen)
	}
}

// TestLine: a mistake in a line and a demand that does not hold are errors; what is awaited in Go is awaited no longer
// than it may take.
func TestLine(t *testing.T) {
	x, _ := play(t, "config members=3 preset=article seed=8", 1)
	for line, want := range map[string]string{"run 1s": "", "fly n1": "Unknown command", "crash n9": "there is no n9",
		"expect revision == 7": "revision is 1"} {
		if err := x.Line(line); (err == nil) != (want == "") || (err != nil && !strings.Contains(err.Error(), want)) {
			t.Errorf("%s: %v, want %q", line, err, want)
		}
	}
	asked := 0
	if !x.Await(sim.Second, func() bool { asked++; return asked == 3 }) || asked != 3 {
		t.Errorf("asked %d times", asked)
	}
	if x.Await(sim.Millisecond, func() bool { return false }) {
		t.Error("what never holds has come to hold")
	}
}

// TestConfig: what can never work is refused before anything runs, with its place.
func TestConfig(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"config members=99", "1:8: "},
		{"config members=3 mood=good", "1:18: "},
		{"config members=3\nexpect n4.role == leader", "2:1: There is no n4"},
		{"config clients=1\nrun until c2.last == acknowledged within 1s", "2:1: There is no c2"},
		{"config members=3\nmember add n4\nexpect n4.role == learner", ""},
	} {
		list, err := script.ParseScript(c.text)
		if err != nil {
			t.Fatal(err)
		}
		_, errs := executor.Config(list)
		switch {
		case c.want == "" && errs == nil:
		case c.want == "" || errs == nil:
			t.Errorf("%q: %v", c.text, errs)
		default:
			if got := fmt.Sprintf("%d:%d: %s", errs[0].Line, errs[0].Col, errs[0].Msg); !strings.HasPrefix(got, c.want) {
				t.Errorf("%q: %s, want %s", c.text, got, c.want)
			}
		}
	}
}

// TestMeantViolation: a run that breaks a rule fails, unless the script expects that.
func TestMeantViolation(t *testing.T) {
	const breaks = `config members=3 clients=2 off=watch-bookmarkable
run until leader within 2s
put x 1
run until c1.last == acknowledged within 1s
watch x --rev 2 --client c2
run 20ms
progress --client c2
run 1s
`
	for _, c := range []struct {
		expects string
		failed  int
	}{
		{"", 1}, {"expect violation == watch-bookmarkable", 0}, {"expect violation == linearizable", 2},
		{"expect violations == 0", 2},
	} {
		x, _ := play(t, breaks+c.expects, 1<<10)
		failed := 0
		for _, k := range x.Checks() {
			if !k.Holds {
				failed++
			}
		}
		if failed != c.failed {
			t.Errorf("%q: %d demands fail, want %d: %+v", c.expects, failed, c.failed, x.Checks())
		}
	}
}

// TestWhatLastsAndWhatIsRefused: each of these lines can fail.
func TestWhatLastsAndWhatIsRefused(t *testing.T) {
	for line, holds := range map[string]bool{
		"expect n1.up for 900ms": true, "expect n1.up for 3s": false,
		"run until n1.up for 1500ms within 3s": false, "run until n1.up for 1500ms within 4s": true,
		"run until mark fault within 2s": true, "run until mark fault within 900ms": false,
		"put a 1 --client c2\nrun until done": true, "watch a\nrun until done within 1s": false,
		"expect error running from restart n1": true, "expect error down from restart n1": false,
		"expect error out from heal": false, "expect violation log-matching": false,
		"expect alert etcdNoLeader == inactive": true, "expect alert misspelt == inactive": false,
	} {
		x, came := play(t, "at 1s crash n1\nat 2s restart n1\n"+line, 1<<10)
		if x.Checks()[0].Holds != holds {
			t.Errorf("%s: want %v, %s", line, holds, came)
		}
	}
}

// TestAPausedClientGoesOn with whatever it did, however long it stood still.
func TestAPausedClientGoesOn(t *testing.T) {
	for does, then := range map[string]string{
		"load 50/s": "c2.acknowledged > 150", "load --clients 2": "c2.acknowledged > 150",
		"compactor start --interval 1s": "n1.compact > 5", "check perf": "c2.acknowledged > 400 or c2.exit != none",
		"requests add list pods 20/s": "c2.answered > 60", "informer add configmaps": "c2.objects configmaps == 1",
		"controller add scheduler": "c2.working == 1", "watch /registry/configmaps --prefix": "c2.events == 1",
	} {
		for _, span := range []string{"300ms", "70s"} {
			x, came := play(t, "config preset=etcd\nrun 3s\napiserver add\nrun 2s\n"+does+" --client c2\nrun 100ms\n"+
				"pause c2\nkubectl create configmap x\nrun "+span+"\nresume c2\n"+
				"run until "+then+" within 60s", 1<<10)
			if len(x.Checks()) != 1 || !x.Checks()[0].Holds {
				t.Errorf("%s, paused for %s: %s", does, span, came)
			}
		}
	}
}

func TestTheDefaultForWithinLeavesTimeForWhatMustLast(t *testing.T) {
	x, _ := play(t, "config members=1 preset=etcd\nrun until leaders == 1 for 40s\nrun until leaders == 2\n", 1<<10)
	checks := x.Checks()
	if !checks[0].Holds || !strings.HasPrefix(checks[1].Seen, "timed out after 30s") {
		t.Errorf("got %+v", checks)
	}
}
