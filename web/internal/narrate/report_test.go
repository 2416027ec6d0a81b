package narrate_test

import (
	"cmp"
	"fmt"
	"math"
	"os"
	"strconv"
	"testing"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/live/evidence"
	"github.com/etcdscope/etcdscope/internal/lockservice"
	"github.com/etcdscope/etcdscope/internal/testkit/fakeprogram"
	"github.com/etcdscope/etcdscope/internal/testkit/tier"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/audit"
	"github.com/etcdscope/etcdscope/web/internal/narrate/report"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
)

func trialOf(name string, r *fakeprogram.Run) trial {
	return trial{name, r.World.Config(), r.World.Tape(), r.World.Now()}
}

// auditReport has each sentence of a run's closing report audited.
func (h *hearing) auditReport(c trial) {
	s := &sitting{hearing: h, trial: c, play: player.New()}
	w, err := world.New(c.cfg, c.tape)
	if err == nil {
		s.auditor, err = audit.New(c.cfg, c.tape)
	}
	if err == nil {
		err = s.play.Begin(c.cfg, c.tape)
	}
	if err != nil {
		h.t.Fatal(err)
	}

	w.Advance(0, math.MaxInt32) // The first election is no fault.
	collector := evidence.Collect(w)
	w.Advance(c.end, math.MaxInt32)
	s.play.Run.Advance(c.end, math.MaxInt32)
	findings := collector.Findings(w)

	defer say.Listen(s.evaluate)()
	h.shows("report", report.Of(&findings))
}

// reportTrials lead to every sentence of the report.
func reportTrials(t *testing.T) (all []trial) {
	for _, c := range fakeprogram.Cases {
		all = append(all, trialOf(c.Name, c.Play(fakeprogram.Start(t))))
	}

	r := fakeprogram.Start(t)
	all = append(all, trialOf("no request", r))
	r.C1.Put("/config/image", "v1")
	r.Do("reset c2")
	all = append(all, trialOf("an untouched program", r))
	r.Do("pause n2")
	r.C1.Via("n2").Put("/config/image", "v2")
	r.Wait(sim.Second)
	r.Do("resume n2")
	r.Wait(sim.Second)
	all = append(all, trialOf("a slow request", r))

	r.Do("drop-next-answer c1")
	r.C1.ThroughService().Put("/lock/1", "")
	r.Do("stop n3", "crash n2", "split n1 | n2 | n3", "cut n1 > c2", "drift n1 +10%", "disk n1 stall")
	return append(all, trialOf("other faults", r), readTrial(t, "../../../test/scripts/token-after-crash.etcd"))
}

// randomPrograms do whatever comes to mind on a few keys, so that they seem to have every bug.
func randomPrograms(t *testing.T, seed uint64) trial {
	r, random := fakeprogram.Start(t), newRandom(seed)
	pick := func(list ...string) string { return list[random.IntN(len(list))] }
	faults := []string{"reset c1", "drop-next-answer c1 --write", "drop-next-answer c2", "auto-compact", "crash n3",
		"stop n2", "pause n2", "split n3 | n1,n2", "split c1 | n1,n2,n3", "cut n1 > c1", "crash leader"}
	try := func(lines ...string) {
		for _, line := range lines {
			c, _ := script.Parse(line)
			_ = r.World.Do(c) // Not every fault or repair applies.
		}
	}

	for step := range int64(60) {
		p := []fakeprogram.Program{r.C1, r.C1, r.C2}[random.IntN(3)].Via(script.Name(pick("n1", "n1", "n2", "n3")))
		key := pick("/config/a", "/config/b")
		switch n := random.IntN(100); {
		case n < 30:
			p.Put(key, fmt.Sprint(random.IntN(8)))
		case n < 35:
			p.Call(lockservice.IfOwned(key, 0, api.Put{Key: key}))
		case n < 38:
			p.Call(api.DeleteRange{Key: key})
		case n < 42:
			p.Get(pick(key, "/config/"))
		case n < 50:
			p.Watch(pick(key, "/config/"), int64(random.IntN(2))*r.Revision())
		case n < 54:
			p.Register(pick("/services/a", "/agents/b"), step+1)
		case n < 58:
			p.Queue("/lock", step+1)
		case n < 72:
			try(pick(faults...))
		case n < 82:
			try("heal", "resume n2", "restart n1", "restart n2", "restart n3")
		default:
			r.Wait(sim.Time(1+random.IntN(7000)) * sim.Millisecond)
		}
	}
	try("heal", "resume n2", "restart n1", "restart n2", "restart n3")
	r.Wait(sim.Time(random.IntN(20)) * sim.Second)
	return trialOf(fmt.Sprint("random programs ", seed), r)
}

func TestReportsOnRandomPrograms(t *testing.T) {
	seed, _ := strconv.ParseUint(os.Getenv("SEED"), 10, 64)
	h := newHearing(t)
	for i := range uint64(cmp.Or(*runs, tier.Choose(10, 300))) {
		h.auditReport(randomPrograms(t, max(seed, 1)*100_000+i))
	}
	t.Logf("%d claims evaluated, %d kinds of sentence", h.evaluated, len(h.heard))
}
