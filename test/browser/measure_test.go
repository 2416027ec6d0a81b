//go:build measure

package browser

import (
	_ "embed"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

//go:embed probe.js
var probe string

// The measures are for a machine that does nothing else (make bench-browser); `make test` has none, as they would
// measure what else the machine does rather than the page.

// judge reports the figures, and fails when they are over the target.
func judge(t *testing.T, what string, figures []float64, target float64) {
	t.Helper()
	t.Logf("measure: %s: p50 %.1f ms, p95 %.1f ms, p99 %.1f ms, worst %.1f ms of %d (target %.0f ms)", what,
		quantile(figures, 0.5), quantile(figures, 0.95), quantile(figures, 0.99), quantile(figures, 1), len(figures), target)
	if got := quantile(figures, 0.99); got > target {
		t.Errorf("%s: %.1f ms, want at most %.0f", what, got, target)
	}
}

// quantile returns the value below which a share of the figures lies.
func quantile(figures []float64, share float64) float64 {
	if len(figures) == 0 {
		return 0
	}
	sorted := slices.Sorted(slices.Values(figures))
	return sorted[min(len(sorted)-1, int(share*float64(len(sorted))))]
}

func TestMeasureFirstPicture(t *testing.T) {
	const rounds = 15
	var figures []float64
	for range rounds {
		// Each page has a profile of its own, so its cache is cold; a test of its own, so that it is gone before the next.
		t.Run("", func(t *testing.T) {
			s := open(t, three, drive.Setting{Before: probe, RealTime: true})
			s.Wait("the first picture", "probe.first > 0")
			figures = append(figures, drive.Eval[float64](s.Page, "probe.first"))
		})
	}
	t.Logf("measure: first pictures: %.0f ms", figures)
	judge(t, "first picture from a cold cache, the median", []float64{quantile(figures, 0.5)}, 800)
}

func TestMeasureFrames(t *testing.T) {
	for _, c := range []struct{ run, load string }{
		{five, "load 100/s"}, {"#v=1&members=9&clients=2&preset=etcd&seed=7", "load 2000/s"},
	} {
		t.Run(c.load, func(t *testing.T) { measureFrames(t, c.run, c.load) })
	}
}

// measureFrames looks at what the page itself does while a run is played in real time.
func measureFrames(t *testing.T, run, load string) {
	const seconds = 60
	s := open(t, run, drive.Setting{Before: probe, RealTime: true})
	s.speed("1×")
	s.play()
	s.Wait("a leader", leaders+".length > 0")
	s.command(load)
	drive.Eval[bool](s.Page, "(probe.since = performance.now(), probe.frames.length = 0, probe.tasks.length = 0, true)")
	s.WaitFor(2*time.Minute, "the time", fmt.Sprintf("performance.now() - probe.since > %d", seconds*1000))

	frames := drive.Eval[[]float64](s.Page, "probe.frames")
	tasks := drive.Eval[[]struct{ At, Took float64 }](s.Page, "probe.tasks")
	judge(t, fmt.Sprintf("own work per frame, %s for %d s", load, seconds), frames, 8)
	t.Logf("measure: long tasks on the main thread: %d: %v", len(tasks), tasks)
	if len(tasks) > 0 {
		t.Errorf("%d tasks of more than 50 ms, want none", len(tasks))
	}
}

// TestMeasureLessons times each lesson from a press such as "Next lesson" to its first picture, in a new page.
func TestMeasureLessons(t *testing.T) {
	const target = 300 // ms
	files, _ := filepath.Glob("../../lessons/*.txt")
	var figures []float64
	for _, file := range files {
		id := strings.TrimSuffix(filepath.Base(file), ".txt")
		t.Run(id, func(t *testing.T) {
			s := open(t, "", drive.Setting{RealTime: true})
			took := drive.Eval[float64](s.Page, fmt.Sprintf(`new Promise((done) => {
				const start = performance.now(), look = () => requestAnimationFrame(() =>
					document.querySelector('.lesson') ? done(performance.now() - start) : look());
				const button = document.getElementById('app').appendChild(document.createElement('button'));
				button.dataset.a = 'take %s';
				button.click();
				look();
			})`, id))
			if figures = append(figures, took); took > target {
				t.Logf("measure: %s opens in %.0f ms", id, took)
			}
		})
	}
	judge(t, "a lesson opens", figures, target)
}

// TestMeasurePlan times the planner's answers, the first in a page that has just come.
func TestMeasurePlan(t *testing.T) {
	s := openTool(t, "planner/", drive.Setting{RealTime: true})
	for _, plan := range []string{"size=medium", "size=small", "size=large", "size=etcd", "members=9",
		"size=large&events=24h&quota=100GiB", "changes=5000&pod-size=1000kB"} {
		began := time.Now()
		drive.Eval[string](s.Page, "location.hash = 'plan="+plan+"'")
		s.See("#plan-verdict progress", "")
		s.See("#plan-verdict h3", "")
		t.Logf("measure: %s is answered in %.1f s (5)", plan, time.Since(began).Seconds())
	}
}

// seekOnce moves the slider to a place and resolves to the time until the moment shown is another one.
const seekOnce = `new Promise((done) => {
	const bar = document.getElementById('seek'), clock = document.querySelector('#transport .time');
	const before = clock.textContent, start = performance.now();
	const look = new MutationObserver(() => {
		const now = document.querySelector('#transport .time').textContent;
		if (now === before) return;
		look.disconnect();
		done(performance.now() - start);
	});
	look.observe(document.getElementById('transport'), { characterData: true, childList: true, subtree: true });
	bar.value = %d;
	bar.dispatchEvent(new Event('input', { bubbles: true }));
	bar.dispatchEvent(new Event('change', { bubbles: true }));
})`

// ended is where a run that is played live is, in µs.
const ended = `+document.getElementById('seek').value`

// printed is the newest line of the console with a text.
func (s scope) printed(command, text string) string {
	s.t.Helper()
	s.command(command)
	line := fmt.Sprintf(`[...document.querySelectorAll('#lines *')].map((e) => e.textContent)
		.findLast((text) => text.includes(%q))`, text)
	s.WaitFor(5*time.Minute, command, line)
	return drive.Eval[string](s.Page, line)
}

// loaded opens a run that has a leader, and gives it loads while it stands still, at the highest speed.
func loaded(t *testing.T, fragment string, loads ...string) scope {
	t.Helper()
	s := open(t, fragment, drive.Setting{Before: probe, RealTime: true})
	s.untilLed()
	s.fill(loads...)
	return s
}

// fill stops a run and gives it loads, at the highest speed.
func (s scope) fill(loads ...string) {
	s.t.Helper()
	s.pause()
	s.speed("max")
	for _, load := range loads {
		s.command(load)
	}
}

// playTo lets a run go on to an instant of simulated time, and stops it there.
func (s scope) playTo(at time.Duration, patience time.Duration) {
	s.t.Helper()
	s.play()
	s.WaitFor(patience, "the run", fmt.Sprintf("%s >= %d", ended, at.Microseconds()))
	s.pause()
}

// seeks goes to many moments of the run. What is judged is the page's time, from the slider to the new picture; the
// engine's own, whole seeks without a page, is printed beside it.
func (s scope) seeks(what string) {
	s.t.Helper()
	most := drive.Eval[int](s.Page, `+document.getElementById('seek').value`) // the end of the run on the slider
	var figures []float64
	for i := range 300 {
		// A fixed walk that jumps far and near, both ways.
		at := (i*7919%97 + 1) * most / 100
		figures = append(figures, drive.Eval[float64](s.Page, fmt.Sprintf(seekOnce, at)))
	}
	s.t.Logf("measure: %s, the engine alone: %s", what, s.printed("measure seeks", "seeks over"))
	judge(s.t, what+", the page, from the slider to the new picture", figures, 50)
	if got := quantile(figures, 0.5); got > 15 {
		s.t.Errorf("%s: the median is %.1f ms, want at most 15", what, got)
	}
}

func TestMeasureSeek(t *testing.T) {
	const end = 10 * time.Minute
	s := loaded(t, three, "load 100/s")
	s.playTo(end, 25*time.Minute)
	s.seeks(fmt.Sprintf("seek in a run of %v under load", end))
}

// TestMeasureHour is an hour of five members under 100 writes/s: what it takes of memory, and how long the way back is.
func TestMeasureHour(t *testing.T) {
	const end = time.Hour
	s := loaded(t, "#v=1&members=5&clients=2&preset=etcd&seed=7", "load 100/s")
	began := time.Now()
	s.playTo(end, 2*time.Hour)
	t.Logf("measure: %v of 5 members at 100 writes/s took %v", end, time.Since(began).Round(time.Second))
	memory := s.printed("measure memory", "memory: ")
	t.Logf("measure: %s", memory)
	var taken int
	if _, err := fmt.Sscanf(memory, "memory: %d MB", &taken); err != nil {
		t.Fatal(err)
	}
	if taken > 300 {
		t.Errorf("it takes %d MB, want at most 300", taken)
	}
	s.seeks(fmt.Sprintf("seek in %v of 5 members at 100 writes/s", end))
	t.Logf("measure: after the seeks: %s", s.printed("measure memory", "memory: "))
}

// TestMeasureEngine asks the engine, in its worker, how fast it is.
func TestMeasureEngine(t *testing.T) {
	for _, members := range []int{3, 5} {
		for _, load := range []string{"", " 1000/s"} {
			s := open(t, fmt.Sprintf("#v=1&members=%d&clients=2&preset=etcd&seed=7", members), drive.Setting{RealTime: true})
			s.pause()
			s.command("measure" + load)
			const figure = `[...document.querySelectorAll('#lines *')]
				.map((e) => e.textContent.match(/[0-9]+ events\/s, [0-9]+ times real time$/)).filter(Boolean).at(-1)?.[0]`
			s.Wait("the figure", figure)
			t.Logf("measure: engine in Chromium, %d members%s: %s", members, load, drive.Eval[string](s.Page, figure))
		}
	}
}

// TestMeasureManyKeys looks at the page while the store fills: what it shows is a window of keys, however many there
// are.
func TestMeasureManyKeys(t *testing.T) {
	const keys = 1_000_000
	s := loaded(t, "#v=1&members=1&clients=1&preset=etcd&seed=7", fmt.Sprintf("load 10000/s --key-space-size %d", keys))
	s.view("keys")
	s.play()
	drive.Eval[bool](s.Page, "(probe.frames.length = 0, probe.tasks.length = 0, true)")
	// An element of its own says how many: the text of the whole picture would run it into the number before it.
	const shown = `+([...document.querySelectorAll('#scene text')]
		.map((e) => e.textContent.replaceAll(/[,\u202f\u00a0 ]/g, '').match(/^(\d+)keys/)).find(Boolean) || [0, 0])[1]`
	s.WaitFor(25*time.Minute, "the keys", fmt.Sprintf("%s >= %d", shown, keys))
	judge(t, fmt.Sprintf("own work per frame while %d keys are written", keys),
		drive.Eval[[]float64](s.Page, "probe.frames"), 8)
	t.Logf("measure: long tasks on the main thread: %d", drive.Eval[int](s.Page, "probe.tasks.length"))
}

// TestMeasureKubernetes looks at the page while an API server has 100,000 objects and tells 10,000 informers of 100
// changes a second. They follow another resource: 10,000 states of 100,000 objects would be on their way for hours.
func TestMeasureKubernetes(t *testing.T) {
	const objects, seconds = 100_000, 30
	s := loaded(t, "#v=1&members=3&clients=3&preset=etcd&seed=7", "apiserver add")
	goOn := func(span, patience time.Duration) { // idle time flies: the run is further than it was to go
		s.playTo(time.Duration(drive.Eval[int64](s.Page, ended))*time.Microsecond+span, patience)
	}
	goOn(10*time.Second, time.Minute)
	s.command("requests add create configmaps 1000/s --size 100")
	goOn(objects/1000*time.Second, 25*time.Minute)
	s.command("requests remove")
	s.command("informer add leases --count 10000 --client c2")
	goOn(10*time.Second, 5*time.Minute)
	s.command("requests add update leases 100/s --client c3")
	s.view("watches")
	s.speed("1×")
	s.play()
	before := drive.Eval[float64](s.Page, ended)
	drive.Eval[bool](s.Page, "(probe.since = performance.now(), probe.frames.length = 0, probe.tasks.length = 0, true)")
	s.WaitFor(2*time.Minute, "the time", fmt.Sprintf("performance.now() - probe.since > %d", seconds*1000))
	passed := (drive.Eval[float64](s.Page, ended) - before) / 1e6
	t.Logf("measure: %.1f s of the run in %d s; %s", passed, seconds, s.printed("measure memory", "memory: "))
	if passed < seconds*95/100 {
		t.Errorf("%.1f s passed in %d", passed, seconds)
	}
	judge(t, "own work per frame with 10,000 informers", drive.Eval[[]float64](s.Page, "probe.frames"), 8)
}
