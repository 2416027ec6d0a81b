package chaos

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/live/evidence"
	"github.com/etcdscope/etcdscope/internal/live/realtime"
	"github.com/etcdscope/etcdscope/internal/live/repair"
	"github.com/etcdscope/etcdscope/internal/testkit/fakeprogram"
	"github.com/etcdscope/etcdscope/internal/testkit/tier"
)

// rehearse does what Inject does, on the world's own clock, to a program that uses a lock and a watch.
func rehearse(t *testing.T, seed uint64, length sim.Time) (*fakeprogram.Run, Run) {
	r := fakeprogram.Start(t)
	run := Run{Start: Start{At: r.World.Now(), Client: sim.Client(1)}}
	r.C1.Queue("/lock", 1)
	r.C1.Watch("/config/", 0)
	r.C1.Put("/config/image", "v1")
	r.C1.Put("/config/image", "v2")

	p := newPlanner(seed, run.Start.At, length)
	for wait := p.warmUp(); ; wait = p.pause(r.World.Now()) {
		r.Wait(wait)
		e := p.next(r.World, r.Collector.Usage())
		if e == nil {
			r.Wait(p.end - r.World.Now())
			return r, run
		}
		run.Episodes = append(run.Episodes, *e)
		perform(t, r, e)
	}
}

func perform(t *testing.T, r *fakeprogram.Run, e *Episode) {
	statements, err := realtime.Parse(strings.Join(e.Lines, "\n"))
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range statements {
		if wait, is := s.(script.Run); is {
			r.Wait(wait.For)
		} else if s.String() != "repair" {
			r.Do(s.String())
		}
		for _, c := range repair.Commands(r.World) {
			if s.String() == "repair" {
				r.Do(c.String())
			}
		}
	}
}

func linesOf(run Run) (lines []string) {
	for _, e := range run.Episodes {
		lines = append(lines, e.Lines...)
	}
	return lines
}

var harmless = regexp.MustCompile(`^(run|repair|split|cut|reset|crash|stop|pause|timeout|disk|drift|auto-compact|` +
	`drop-next-answer)\b`)

func TestFaultsAreRepairedInTimeAndLeaveTheDataAlone(t *testing.T) {
	for seed := range uint64(tier.Choose(25, 300)) {
		r, run := rehearse(t, seed+1, 90*sim.Second)
		for _, line := range linesOf(run) {
			if !harmless.MatchString(line) {
				t.Errorf("seed %d has the line %q", seed+1, line)
			}
		}

		faults := r.Collector.Findings(r.World).Faults
		var quiet []sim.Time
		for i, f := range faults {
			next := r.World.Now()
			if i+1 < len(faults) {
				next = faults[i+1].Begin
			}
			if next-f.End >= evidence.Recovery+settling {
				quiet = append(quiet, f.End)
			}
		}
		last := faults[len(faults)-1]
		if len(faults) != len(run.Episodes) || len(quiet) < 2 || !last.IsRepaired || !slices.Contains(quiet, last.End) {
			t.Errorf("seed %d has %d faults, and quiet spells after %v: %q", seed+1, len(faults), quiet, linesOf(run))
		}
		// The program has made three revisions, and its lock may have expired.
		if len(r.World.Leader().Conf().Voters) != 3 || r.Revision() > 5 {
			t.Errorf("seed %d has changed the members or the keys: %q", seed+1, linesOf(run))
		}
	}
}

func TestTheSeedChoosesTheFaults(t *testing.T) {
	_, first := rehearse(t, 4, sim.Minute)
	_, again := rehearse(t, 4, sim.Minute)
	_, other := rehearse(t, 5, sim.Minute)
	if !slices.Equal(linesOf(first), linesOf(again)) || slices.Equal(linesOf(first), linesOf(other)) {
		t.Errorf("seed 4: %q\nagain: %q\nseed 5: %q", linesOf(first), linesOf(again), linesOf(other))
	}
}

func TestAnyFewSeedsInARowBeginWithEveryAimedFault(t *testing.T) {
	for _, first := range []uint64{1, 40} {
		var beginnings []string
		for seed := first; seed < first+uint64(len(aimed)); seed++ {
			_, run := rehearse(t, seed, 30*sim.Second)
			beginnings = append(beginnings, strings.Join(run.Episodes[0].Lines, "; "))
		}
		for _, want := range []string{"split c1 | n1,n2,n3; run 5s; repair", "auto-compact", "split c1.member",
			"drop-next-answer c1", "cut c1.member > c1"} {
			if !strings.Contains(fmt.Sprint(beginnings), want) {
				t.Errorf("none has %q: %q", want, beginnings)
			}
		}
	}
}

func TestTheScriptHasOnlyTheFaultThatIsToBlame(t *testing.T) {
	r := fakeprogram.Start(t)
	run := Run{Start: Start{At: r.World.Now(), Client: sim.Client(1)}}
	r.C1.Register("/services/web", 1)
	for _, line := range []string{"crash n3", "split c1 | n1,n2,n3", "pause n2"} {
		r.Wait(3 * sim.Second)
		e := &Episode{At: r.World.Now(), Lines: []string{line}}
		perform(t, r, e.repairAfter(5*sim.Second))
		run.Episodes = append(run.Episodes, *e)
	}
	r.Wait(2 * evidence.Recovery)

	f := r.Collector.Findings(r.World)
	const want = "config members=3 clients=2 preset=etcd seed=1 version=3.7 tcp-backoff=true\n" +
		"run until c1.acknowledged > 0 or c1.watching > 0 within 5m\n" +
		"run 11.04s\nsplit c1 | n1,n2,n3\nrun 5s\nrepair\n"
	for _, hasFailed := range []bool{false, true} {
		if got := run.Script(r.World.Config(), &f, hasFailed); got != want {
			t.Errorf("after a failure: %v; the script is:\n%s", hasFailed, got)
		}
	}
	f.Suspicions = nil
	if got := run.Script(r.World.Config(), &f, false); got != "" {
		t.Errorf("a run that went well has the script:\n%s", got)
	}
}

func TestARunThatIsTooShortForALeaseSaysHowLongItShouldBe(t *testing.T) {
	usage := []evidence.Usage{{Client: sim.Client(1), TTLs: []sim.Time{20 * sim.Second}}}
	var run Run
	run.noteLeases(usage, 30*sim.Second, 1500*sim.Millisecond)

	for length, want := range map[sim.Time]bool{run.LeaseNeeds: true, run.LeaseNeeds - 2*sim.Second: false} {
		r := fakeprogram.Start(t)
		p := newPlanner(1, r.World.Now(), length)
		r.Wait(p.warmUp())
		if fits := len(p.candidates(r.World, usage, []recipe{outlastLease})) > 0; fits != want {
			t.Errorf("with %v, the outage fits: %v", length, fits)
		}
	}
}
