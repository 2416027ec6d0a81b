package fromrun_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/executor"
	"github.com/etcdscope/etcdscope/core/fact"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/web/figure"
	"github.com/etcdscope/etcdscope/web/internal/playback/firstrun"
)

func start(t *testing.T, script string) *figure.Figure {
	t.Helper()
	f, err := figure.New(figure.Spec{Script: script})
	if err != nil {
		t.Fatalf("%v in:\n%s", err, script)
	}
	return f
}

func retold(t *testing.T, run *figure.Figure) string {
	t.Helper()
	fields := map[string]string{"fragment": run.Link()}
	reply := new(figure.Sessions).Call(0, "fromRun", func(name string) string { return fields[name] })
	if reply["error"] != nil {
		t.Fatal(reply["error"])
	}
	t.Log("\n", reply["value"])
	return reply["value"].(string)
}

func homePage() string {
	script := "config preset=etcd clients=3 version=3.7\nstart cold\n"
	for _, s := range firstrun.Statements {
		script += s.String() + "\n"
	}
	return script
}

var oddTime = regexp.MustCompile(`(?m)^(run|at) \d+(\.\d\d+ms|\d\d[1-9]us)`)

func TestARunReadsAsIfWritten(t *testing.T) {
	for name, c := range map[string]struct{ run, want, not string }{
		"home page": {
			homePage() + "run 7348.182ms\ncrash leader\nrun 6123.4ms\nload off --client c2 &\nput color red\nrun 81.77ms",
			`(?s)left out.*step Crash the leader\ncrash \w+\nsay .*takes over.*step Write color=red\nput color red\nsay `,
			`load |run |clients=|members=|canary`},
		"three crashes": {"config members=5\nat 3s crash n1\nat 3s crash n2\nat 3s crash n3\nrun 5s",
			`step Crash n1, n2, n3\n`, `Crash the leader`},
		"first start": {
			"run 7s\nmember add n4 --learner\nrun 2s\nrestart n4\nrun 2s\ncrash n4\nrun 2s\nrestart n4\nrun 2s",
			`(?s)step Start n4\n.*step Restart n4\n`, `(?s)step Restart.*step Restart`},
		"revisions":   {homePage() + "run 20.1234s\ncompaction 20\nrun 1s", `load 1/s`, `left out`},
		"nothing":     {"view keys\nrun 1.2345s", `^view keys\nsay .*\n\nstep New step`, `config`},
		"interrupted": {"put a 1\nrun 1.234ms\ncrash n1\nrun 9.87654s", `put a 1\nrun 1(\.2)?ms\n`, `#`},
		"just given":  {"crash n1 &", `crash n1\nsay .*takes over`, `run `},
		"mistyped":    {"at 3s etcdctl put\nrun 2s", `# Left out.*put`, `step [^N]`},
		"kubectl": {"controlplane start\nkubectl create deployment web --image=nginx\nrun 3.21234s",
			`\nkubectl create deployment web --image=nginx\n`, `\nat |shell`},
		"clients": {"config clients=2\netcdctl put a 1\nrun 1s\netcdctl put b 2 --client c2\nrun 1s",
			`(?s)put a 1\n.*put b 2.* c2`, `c1`},
		"a pipeline": {"etcdctl get a | wc -l\nrun 1s", `\netcdctl get a \| wc -l\n`, `shell`},
		"message": {"put a 1\nrun until n1.sending append == 2 within 1s\ndrop append n1 > n2\nrun 1s",
			`drop append n1 > n2`, `#`},
	} {
		t.Run(name, func(t *testing.T) {
			got := retold(t, start(t, c.run))
			if !regexp.MustCompile(c.want).MatchString(got) || regexp.MustCompile(c.not).MatchString(got) {
				t.Errorf("want %s, and not %s", c.want, c.not)
			}
			if oddTime.MatchString(got) {
				t.Error("a time is not round")
			}
		})
	}
}

func TestALeaseGetsANameAndTimeToExpire(t *testing.T) {
	run := start(t, "run 1.2345s")
	granted, _ := run.Do("lease grant 5")
	if _, err := run.Do("put a 1 --lease " + strings.Fields(granted)[1] + "\nrun 7.1234s"); err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(retold(t, run), "$lease\nrun 7s\n") {
		t.Error("want the lease in a variable, and a round wait")
	}
}

func TestARunThatNeedsItsExactTimesSaysSo(t *testing.T) {
	run := start(t, "config preset=etcd\nrun 1.234567s\nrun until n2.sending heartbeat-answer == 1 within 1s\n"+
		"drop heartbeat-answer n2 > n1\n"+strings.Repeat("put a 1\nrun until done\n", 12)+
		"at 1m shell 'etcdctl put a $unset'\nrun 1m")
	script := retold(t, run)
	f := start(t, script)
	for step := range f.Buttons() {
		if err := f.Press(step); err != nil {
			t.Fatal(err)
		}
	}
	if !strings.HasPrefix(script, "# These times are exact") || f.Link() != run.Link() {
		t.Errorf("it ends at %s, want %s and a comment", f.Link(), run.Link())
	}
}

func TestALongRunKeepsEveryCommand(t *testing.T) {
	got := retold(t, start(t, strings.Repeat("put a 1\n", 45)))
	if strings.Count(got, "\nput a 1") != 45 || start(t, got).Buttons() != 20 || !strings.Contains(got, "at most 20") {
		t.Error("want 45 writes in 20 steps, and a comment")
	}
}

var commands = []string{
	"put color red", "put color blue", `put note 'a  "b" $c'`, "get color", "del color", "get color --rev 99",
	"compaction 2", "defrag", "watch color", "lease grant 5", "lock job", "member list -w table",
	"crash n1", "crash n2", "crash n3", "restart n1", "restart n2", "pause n3", "resume n3", "split n1 | n2,n3", "heal",
	"disk n2 slow 20", "load 5/s --client c2", "move-leader n2", "etcdctl get color | grep -c red",
}

func facts(f *figure.Figure) string {
	text, _ := fact.FillIn("{leader} {n1.up} {n2.up} {n3.up} {c1.exit}", executor.OnWorld(f.World()).Fact)
	return text
}

// randomRun returns a run, and its facts after each command.
func randomRun(t *testing.T, seed uint64) (run *figure.Figure, after []string) {
	random := rand.New(rand.NewPCG(seed, 0))
	pause := func() string {
		most := []sim.Time{5 * sim.Millisecond, sim.Second, 8 * sim.Second, 8 * sim.Second}[random.IntN(4)]
		return "\nrun " + (1 + sim.Time(random.Int64N(int64(most)))).String()
	}
	setups := []string{homePage() + "get image", fmt.Sprintf("config seed=%d\nstart cold", seed),
		fmt.Sprintf("config preset=etcd members=5 seed=%d\nstart cold", seed)}
	run = start(t, setups[seed%3]+pause())
	if seed%3 == 0 {
		after = append(after, facts(run))
	}
	for range 1 + random.IntN(8) {
		given := len(run.World().Commanded())
		_, _ = run.Do(commands[random.IntN(len(commands))] + pause()) // One that is refused is not part of the run.
		if len(run.World().Commanded()) > given {
			after = append(after, facts(run))
		}
	}
	return run, after
}

func TestRandomRunsEndEachStepAsTheOriginalDid(t *testing.T) {
	const runs = 60
	exact := 0
	for seed := range uint64(runs) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			run, after := randomRun(t, seed)
			script := retold(t, run)
			if oddTime.MatchString(script) {
				exact++
			}
			if steps := len(walkthrough.Parse(script).Steps()) - 1; steps != max(len(after), 1) {
				t.Fatalf("%d steps for %d commands", steps, len(after))
			}
			f := start(t, script)
			for step, want := range after {
				if err := f.Press(step); err != nil || facts(f) != want {
					t.Errorf("step %d ends with %s (error: %v), want %s", step+1, facts(f), err, want)
				}
			}
		})
	}
	if exact > runs/10 {
		t.Errorf("%d of %d runs have kept their exact times", exact, runs)
	}
}
