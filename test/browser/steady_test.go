package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// memberPlaces says where the members are in the window.
const memberPlaces = `[...document.querySelectorAll('#machines .hit-m')].map((e) => {
	const r = e.getBoundingClientRect();
	return e.dataset.m + ' ' + Math.round(r.x + r.width / 2) + ',' + Math.round(r.y + r.height / 2);
}).join(' ')`

// openLed opens a run at a moment when it has a leader.
func openLed(t *testing.T, run string, setting drive.Setting) scope {
	t.Helper()
	s := open(t, run+"&a=1000000+put+image+v2&t=2000000", setting)
	s.See("#transport .time", "2.000")
	s.Settle()
	return s
}

func TestMembersHoldStill(t *testing.T) {
	t.Parallel()
	for name, setting := range map[string]drive.Setting{
		"phone": shortPhone, "laptop": {Size: drive.Size{W: 1366, H: 650}}, "desk": {},
	} {
		for run, split := range map[string]string{three: "split n1,n3 | n2", five: "split n1,n2 | n3,n4,n5"} {
			t.Run(name+"/"+split, func(t *testing.T) {
				t.Parallel()
				s := openLed(t, run, setting)
				want := drive.Eval[string](s.Page, memberPlaces)
				check := func(after string) {
					s.Settle()
					if got := drive.Eval[string](s.Page, memberPlaces); got != want {
						t.Errorf("after %s, the members are at %s, want %s", after, got, want)
					}
				}

				s.ClickText("#tools button", "Write a key")
				s.See("#sheet form", "")
				check("opening a form")
				s.Press(kb.Escape)
				s.Gone("#sheet form", "")
				check("closing it")
				s.wants("splitter")
				s.See("#split-form", "")
				check("the partition's form")
				s.Press(kb.Escape)
				s.Gone("#split-form", "")

				s.wants("do " + split)
				s.See("#scene .cut", "")
				check("a partition")
				s.Click("#scene rect.heal")
				s.Gone("#scene .cut", "")
				check("healing it")
			})
		}
	}
}

// Where the sides would be in pieces, members trade places.
func TestMembersGlideUnlessMotionIsReduced(t *testing.T) {
	t.Parallel()
	for _, reduced := range []bool{false, true} {
		s := openLed(t, five, drive.Setting{ReducedMotion: reduced})
		drive.Eval[bool](s.Page, `(window.glided = [], document.addEventListener('transitionrun', (e) => {
			if (e.propertyName === 'transform' && e.target.matches('.member')) glided.push(e.target.dataset.id);
		}), true)`)
		before := drive.Eval[string](s.Page, memberPlaces)
		s.wants("do split n1,n3 | n2,n4,n5")
		s.Wait("members to move", fmt.Sprintf("%s !== %q", memberPlaces, before))
		s.Settle()

		want := map[bool]string{false: "n2,n3", true: ""}[reduced]
		if got := drive.Eval[string](s.Page, `glided.sort().join()`); got != want {
			t.Errorf("with reduced motion %v, %q glided, want %q", reduced, got, want)
		}
	}
}

// hiddenRows lists the members whose row of the log is not wholly on the stage.
const hiddenRows = `[...document.querySelectorAll('#machines .hit-m')].map((e) => e.dataset.m).filter((name) =>
	document.querySelector('#scene [data-id="row ' + name + '"]').getBoundingClientRect().bottom >
		document.getElementById('canvas').getBoundingClientRect().bottom + 1)`

func TestAShortPhoneShowsEveryLog(t *testing.T) {
	t.Parallel()
	for run, split := range map[string]string{three: "split n1,n3 | n2", five: "split n1,n3,n4,n5 | n2"} {
		s := openLed(t, run, shortPhone)
		check := func(state string) {
			s.Settle()
			if hidden := drive.Eval[[]string](s.Page, hiddenRows); len(hidden) > 0 {
				t.Errorf("%s, the rows of %v are out of sight", state, hidden)
			}
		}
		check("before " + split)
		s.wants("do " + split)
		s.See("#scene .cut", "")
		check("after " + split)
	}
}
