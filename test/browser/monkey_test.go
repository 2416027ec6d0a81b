//go:build monkey

package browser

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

var (
	monkeyInputs = flag.Int("inputs", 10_000, "random inputs of TestMonkey")
	monkeySeed   = flag.Uint64("inputs-seed", 1, "seed of TestMonkey's inputs")
)

// stay keeps the page from being left by a link: what is behind it is not of this page.
const stay = `addEventListener('click', (e) => { if (e.target.closest?.('a[href]')) e.preventDefault() }, true);`

// TestMonkey gives the page inputs without sense: mouse, fingers and keys. The page complains of nothing, stays alive,
// and keeps the run over a reload.
func TestMonkey(t *testing.T) {
	t.Logf("monkey: inputs %d, seed %d", *monkeyInputs, *monkeySeed)
	// Most of the time it waits for the page, so several pages get their inputs at once.
	const pages = 4 // of each kind
	for name, setting := range map[string]drive.Setting{"desktop": {Before: stay}, "phone": {Before: stay, Phone: true}} {
		for n := range uint64(pages) {
			t.Run(fmt.Sprintf("%s %d", name, n+1), func(t *testing.T) {
				t.Parallel()
				m := monkey{scope: open(t, "", setting), rand: rand.New(rand.NewPCG(*monkeySeed, n))}
				m.Expect("/api/") // it opens classes and shares runs, of which this server knows nothing
				m.size = drive.Eval[drive.Point](m.Page, "({ X: innerWidth, Y: innerHeight })")
				m.play(*monkeyInputs/2/pages, setting.Phone)
				m.kept()
			})
		}
	}
}

type monkey struct {
	scope
	rand *rand.Rand
	size drive.Point
}

var (
	monkeyKeys = []string{" ", ".", ",", kb.ArrowRight, kb.ArrowLeft, kb.ArrowDown, kb.ArrowUp, "]", "[", "a", "-", "+",
		"0", "5", "9", "l", "u", "/", "?", "w", "x", "p", "c", "t", kb.Enter, kb.Escape, kb.Tab, kb.Tab, kb.Tab, kb.Delete,
		kb.PageUp, kb.PageDown, kb.Home, kb.End}
	monkeyLines = []string{"put a 1", "get a", "watch a", "crash leader", "restart n1", "cut n1 n2", "heal", "load 500/s",
		"load off", "compact 3", "txn", "lease grant 5", "member add n4", "undo", "run 10s", "snapshot save s", "\\", "'",
		"$(", "put a <", "del --prefix ''", "member remove n1"}
)

// play gives so many inputs.
func (m *monkey) play(inputs int, touch bool) {
	m.t.Helper()
	for i := range inputs {
		what := m.input(touch)
		if i%100 == 0 || i == inputs-1 {
			m.alive(fmt.Sprintf("input %d, %s", i, what))
		}
		if i%250 == 0 {
			m.t.Logf("monkey: %s, %d inputs", m.t.Name(), i)
		}
	}
}

// input gives one input and says which.
func (m *monkey) input(touch bool) string {
	at, to := m.point(), m.point()
	switch n := m.rand.IntN(100); {
	case n < 45 && touch:
		m.Swipe(at)
		return fmt.Sprint("a tap at ", at)
	case n < 45:
		m.ClickAt(at)
		return fmt.Sprint("a click at ", at)
	case n < 50 && touch:
		m.Pinch(at, 40, 160)
		return fmt.Sprint("a pinch at ", at)
	case n < 50:
		m.Wheel(at, float64(m.rand.IntN(400)-200), kb.ModifierCtrl)
		return fmt.Sprint("the wheel at ", at)
	case n < 60 && touch:
		m.Swipe(at, to)
		return fmt.Sprint("a swipe from ", at, " to ", to)
	case n < 60:
		m.Drag(at, to)
		return fmt.Sprint("a drag from ", at, " to ", to)
	case n < 64:
		line := monkeyLines[m.rand.IntN(len(monkeyLines))]
		m.Press("/" + line + kb.Enter)
		return "the line " + line
	default:
		key := monkeyKeys[m.rand.IntN(len(monkeyKeys))]
		m.Press(key)
		return fmt.Sprintf("the key %q", key)
	}
}

func (m *monkey) point() drive.Point {
	return drive.Point{X: m.rand.Float64() * (m.size.X - 1), Y: m.rand.Float64() * (m.size.Y - 1)}
}

// alive fails the test if the page has given up, or does nothing more.
func (m *monkey) alive(after string) {
	m.t.Helper()
	if drive.Eval[bool](m.Page, "!document.getElementById('fatal').hidden") {
		m.t.Fatalf("after %s the page gave up: %s", after, m.Text("#fatal-text"))
	}
	m.Wait("two frames after "+after, "new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))"+
		".then(() => true)")
}

// kept writes a key, loads the page again and looks for that command among those of the run.
func (m *monkey) kept() {
	m.t.Helper()
	const mark = "put /monkey 1"
	const yours = `(document.getElementById('event-box').hidden && document.querySelector('[data-a=events]').click(),
		document.querySelector('[data-a="list yours"]:not([aria-pressed=true])')?.click(),
		document.querySelector('#events .earlier')?.click(),
		document.getElementById('events').textContent)`
	const ready = `((input, find) => { // what was being typed or looked for is given up
		find.value = '';
		find.dispatchEvent(new Event('input', { bubbles: true }));
		input.value = '';
		input.focus();
		return true;
	})(document.getElementById('input'), document.getElementById('find'))`
	m.Press(kb.Escape + kb.Escape + kb.Escape)
	m.stop()
	if !m.Sees("#input", "") { // A phone shows the console on demand.
		m.wants("prompt")
		m.See("#input", "")
	}
	drive.Eval[bool](m.Page, ready)
	m.Press(kb.Enter + kb.Enter + kb.Enter) // empty lines end what was left open: txn has three lists
	m.Press(mark + kb.Enter)
	m.Wait("the command", fmt.Sprintf("%s.includes('/monkey')", yours))
	m.Advance(3 * time.Second) // it is kept a moment later
	m.Reload()
	m.awaitCluster()
	m.Wait("the run with the command", fmt.Sprintf("%s.includes('/monkey')", yours))
}

// stop pauses the run, and checks that it stays paused: the last inputs may still start it.
func (m *monkey) stop() {
	m.t.Helper()
	for range 4 {
		m.Advance(2 * time.Second)
		if !drive.Eval[bool](m.Page, playing) {
			return
		}
		m.wants("pause") // A click would miss the button on a page that a pinch has zoomed.
	}
	m.t.Fatal("Pause does not stop the run")
}
