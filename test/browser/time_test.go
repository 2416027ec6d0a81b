package browser

import (
	"fmt"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// step presses Step forward (1) or back (-1) and waits until it is shown.
func (s scope) step(by int) {
	s.t.Helper()
	before := drive.Eval[string](s.Page, shown)
	s.Click(fmt.Sprintf(`#transport [data-a="step %d"]`, by))
	s.Wait("another event", fmt.Sprintf("%s !== %q", shown, before))
}

// lastEvent is the newest line of the list of events that does not lie ahead.
const lastEvent = `([...document.querySelectorAll('#events .ev:not(.later)')]
	.at(-1)?.innerText ?? '').replace(/\s+/g, ' ')`

// picture is what a step back has to bring back: the newest event, and who is on his way.
const picture = lastEvent + ` + [...document.querySelectorAll('#scene .msg')].map((e) => e.dataset.id)`

// shown changes with every step: it is the number of the event. Not each is listed, and several may share a moment.
const shown = `document.querySelector('#transport .time').title`

func TestStepForwardAndBack(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	s.command("put a 1")
	var forth []string
	for range 6 {
		s.step(1)
		forth = append(forth, drive.Eval[string](s.Page, picture))
	}
	for i := len(forth) - 2; i >= 0; i-- {
		s.step(-1)
		if got := drive.Eval[string](s.Page, picture); got != forth[i] {
			t.Fatalf("back to %q, want %q", got, forth[i])
		}
	}
}

func TestSpeedChangesHowFastTimeGoes(t *testing.T) {
	t.Parallel()
	s := open(t, three, drive.Setting{})
	s.speed("1/40×")
	s.play()
	if got := s.passedIn(2 * time.Second); got != 50 {
		t.Errorf("%d ms were simulated in 2 s at 1/40 of real time, want 50", got)
	}
	s.speed("1×")
	if got := s.passedIn(2 * time.Second); got != 2000 {
		t.Errorf("%d ms were simulated in 2 s at real time, want 2000", got)
	}
}

func TestSlowestAndFastestSpeed(t *testing.T) {
	t.Parallel()
	s := open(t, three, drive.Setting{})
	s.speed("1/1000×")
	s.Press("-")
	s.Settle()
	s.See(speedButton, "1/1000×")
	s.speed("max")
	s.Press("-")
	s.See(speedButton, "60×")
	s.choose("speed", "adaptive")
	s.See(speedButton, "auto")
}

// passedIn returns how many ms are simulated while the page's clock advances by d.
func (s scope) passedIn(d time.Duration) int {
	s.t.Helper()
	s.Advance(d) // at the end of each call, the displayed time lags by the same amount
	from := s.now()
	s.Advance(d)
	return s.now() - from
}

func TestTimelineIsDraggedAndThePastIsTheSame(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	s.command("put a 1")
	s.happened("succeeded")
	end := s.now()
	before := s.member(s.leader())
	bar := s.rect("#timeline")
	s.Drag(drive.Point{X: bar.X + bar.W*0.2, Y: bar.Y + 18}, drive.Point{X: bar.X + 1, Y: bar.Y + 18})
	s.Wait("the beginning", `document.querySelector('#transport .time').textContent.startsWith('0.0')`)
	if n := drive.Eval[int](s.Page, leaders+".length"); n != 0 {
		t.Errorf("%d leaders at the beginning", n)
	}
	s.Click("#transport [data-a=live]")
	s.Wait("the end", fmt.Sprintf(`document.querySelector('#transport .time').textContent.includes('%d.%03d')`, end/1000,
		end%1000))
	if after := s.member(s.leader()); after != before {
		t.Errorf("at the end again: %q, before %q", after, before)
	}
}

type rect struct{ X, Y, W, H float64 }

func (s scope) rect(selector string) rect {
	s.t.Helper()
	return drive.Eval[rect](s.Page,
		fmt.Sprintf(`(() => { const r = document.querySelector('%s').getBoundingClientRect();
			return { X: r.x, Y: r.y, W: r.width, H: r.height }; })()`, selector))
}

func TestActingInThePastMakesABranch(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	s.command("put a 1")
	s.happened("succeeded")
	leader := s.leader()

	s.Press("[") // to the mark before: the write's command, or the election
	s.command("crash " + leader)
	s.becomes(leader, "down")
	s.ClickText("#pace button", "Branch 2 of 2")
	s.ClickText("#menu button", "ranch 1")
	s.See("#pace button", "Branch 1 of 2")
	s.Press("l")
	s.isNot(leader, "down")
	s.panel("clients")
	s.See("#panel", "succeeded")
}

func TestUndoTakesTheLastCommandBack(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	name := s.follower()
	s.command("crash " + name)
	s.becomes(name, "down")
	s.ClickText("#transport button", "Undo")
	s.isNot(name, "down")
}
