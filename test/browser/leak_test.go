package browser

import (
	"fmt"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// exposeGo keeps the page's instance of Go's runtime in window.go.
const exposeGo = `{
	let exposed;
	Object.defineProperty(window, 'Go', { get: () => exposed, set(real) {
		exposed = class extends real { constructor() { super(); window.go = this; } };
	} });
}`

// count is a number of live things, and how much it may vary between two moments that look the same.
type count struct {
	what        string
	live, noise int
}

func census(p *drive.Page) []count {
	p.Settle()
	objects := drive.Eval[int](p, "window.etcdscopeLiveObjects?.() ?? 0") // Figures have no Go on this thread.
	references := drive.Eval[int](p, "window.etcdscope ? go._ids.size : 0")
	retained := p.Retained()
	workerGo, workerJavaScript := p.RetainedByWorker("etcdscopeLiveObjects()")
	return []count{
		{"Go objects", objects, 100},
		{"references from Go to JavaScript", references, 1},
		{"JavaScript objects", retained.Objects, 20},
		{"DOM nodes", retained.Nodes, 20},
		{"event listeners", retained.Listeners, 0},
		{"worker's Go objects", workerGo, 40},
		{"worker's JavaScript objects", workerJavaScript, 20},
	}
}

// checkNoLeak repeats a round that always ends in the same state. A cache or a pool may grow in some rounds, but a leak
// grows in all of them.
func checkNoLeak(t *testing.T, p *drive.Page, name string, round func()) {
	t.Helper()
	const mostRounds = 6
	round()
	first := census(p)
	before := first
	leveled := map[string]bool{}
	for range mostRounds {
		round()
		after := census(p)
		for i, c := range after {
			if c.live-before[i].live <= c.noise {
				leveled[c.what] = true
			}
		}
		if len(leveled) == len(after) {
			return
		}
		before = after
	}

	for i, c := range before {
		if !leveled[c.what] {
			t.Errorf("%s: the %s grew in each of %d rounds, from %d to %d", name, c.what, mostRounds, first[i].live, c.live)
		}
	}
}

// replay plays the same 60 frames each time.
func (s scope) replay() {
	s.wants("seek 3000000")
	s.wants("rate 200000")
	s.wants("play")
	s.Advance(6 * time.Second)
	s.wants("pause")
	if s.now() < 4000 {
		s.t.Fatalf("the run has only played to %d ms", s.now())
	}
	s.wants("seek 4000000")
}

func TestNoLeakInAnyView(t *testing.T) {
	t.Parallel()
	s := open(t, "", drive.Setting{Before: exposeGo})
	for _, view := range []string{"cluster", "quorum", "keys", "watches", "disk", "latency", "kubernetes", "sequence",
		"metrics", "logs"} {
		s.view(view)
		checkNoLeak(t, s.Page, view, s.replay)
	}
}

func TestNoLeakInALesson(t *testing.T) {
	t.Parallel()
	s := open(t, "#lesson/F2", drive.Setting{Before: exposeGo})
	s.See(".lesson h2", leaderCrash)
	s.Press("2n")
	checkNoLeak(t, s.Page, "a step and Back", func() {
		s.See(".lesson .task", "Crash the leader")
		s.Press("n")
		s.See(".lesson .result", "Nothing has happened")
		s.Press("b")
	})
	checkNoLeak(t, s.Page, "opening lessons", func() {
		for _, id := range []string{"S1", "F2"} {
			title := s.Text(".lesson h2")
			drive.Eval[string](s.Page, fmt.Sprintf("location.hash = 'lesson/%s'", id))
			s.Gone(".lesson h2", title)
			s.Advance(time.Second)
		}
	})
}

func TestNoLeakInAClass(t *testing.T) {
	t.Parallel()
	teacher, address := openClassWith(t, open(t, "", drive.Setting{Before: exposeGo, ReducedMotion: true}))
	student := teacher.joins(address, drive.Setting{Before: exposeGo})
	round := func() {
		teacher.replay()
		student.same(teacher)
	}
	checkNoLeak(t, teacher.Page, "the teacher", round)
	checkNoLeak(t, student.Page, "a student", round)
}

func TestNoLeakWhenPagesAreRemoved(t *testing.T) {
	t.Parallel()
	left, _ := openPair(t, drive.Setting{Before: exposeGo})
	added := instance{left.Page, t, "added"}
	checkNoLeak(t, left.Page, "pages", func() {
		drive.Eval[bool](left.Page, `new Promise((done) => {
			const root = Object.assign(document.createElement('div'), { className: 'etcdscope' });
			Object.assign(root.dataset, { name: 'added', storage: '' });
			root.addEventListener('etcdscope:ready', (e) => done(e.detail.classroom()));
			document.body.append(root);
		}).then(() => true)`)
		added.See(added.in("[data-state=ready]"), "")
		added.Advance(time.Second)
		drive.Eval[bool](left.Page, "!"+added.root()+".remove()")
		added.Advance(3 * time.Second) // A timer that is still running would complain in the console.
	})
}

func TestNoLeakInFigures(t *testing.T) {
	t.Parallel()
	const figure = `<etcd-scope id="one" view="cluster" controls="repeat" autoplay load="eager">
		say Empty.
		step Write
		put image v1
		say Written.</etcd-scope>`
	p, _ := openFigures(t, figure, drive.Setting{})
	checkNoLeak(t, p, "a repeating figure", func() {
		p.Wait("the end", "says(one, 'Written.')")
		p.Wait("the start", "says(one, 'Empty.')")
		drive.Eval[int](p, "events.length = 0")
	})
	checkNoLeak(t, p, "figures that are replaced", func() {
		drive.Eval[bool](p, "!one.replaceWith(one.cloneNode(true))")
		p.Wait("the new figure", "says(one, 'Written.')")
		drive.Eval[int](p, "events.length = 0")
	})
}

func TestNoLeakWhenEmbedsAreRemoved(t *testing.T) {
	t.Parallel()
	p := chromium.Open(t, site.URL+"pair.html", drive.Setting{Before: exposeGo, ReducedMotion: true})
	p.See("[data-state=ready]", "")
	drive.Eval[bool](p, `!document.head.append(Object.assign(document.createElement('script'), { src: 'etcd-scope.js' }))`)
	checkNoLeak(t, p, "embeds", func() {
		drive.Eval[bool](p, `new Promise((done) => {
			const embed = document.createElement('etcd-scope');
			embed.setAttribute('load', 'eager');
			embed.addEventListener('etcdscope:ready', () => {
				embed.getState().then(() => embed.play()); // The answer never comes.
				embed.remove();
				done(true);
			});
			document.body.prepend(embed);
		})`)
	})
}
