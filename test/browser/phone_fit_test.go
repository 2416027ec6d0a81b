package browser

import (
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// shortPhone is what a phone's browser leaves of a 390×844 screen while its bars are shown.
var shortPhone = drive.Setting{Phone: true, Size: drive.Size{W: 390, H: 664}, ReducedMotion: true}

// scrolled lists the parts of the page that have more height than they show, and by how much.
const scrolled = `[document.documentElement, ...document.querySelectorAll('#canvas, .drawer, .drawer-body')]
	.filter((e) => e.checkVisibility() && e.scrollHeight > e.clientHeight + 1)
	.map((e) => (e.className || e.tagName) + ' scrolls by ' + (e.scrollHeight - e.clientHeight) + ' px')`

// misfits returns what a reader would have to scroll to, or could not read.
func (s scope) misfits() []string {
	s.Settle()
	return slices.Concat(drive.Eval[[]string](s.Page, scrolled), drive.Eval[[]string](s.Page, overflows),
		drive.Eval[[]string](s.Page, illegible))
}

func TestTheMainPathFitsAShortPhone(t *testing.T) {
	t.Parallel()
	for _, language := range []string{"en", "vi"} {
		t.Run(language, func(t *testing.T) {
			t.Parallel()
			s := open(t, "", shortPhone)
			s.wants("language " + language)
			s.Wait(language, "document.documentElement.lang === '"+language+"'")
			drive.Eval[bool](s.Page, "document.fonts.ready.then(() => true)")

			for _, l := range catalog(t, language) {
				if !l.main {
					continue
				}
				s.wants("take " + l.id)
				look := func(page string) {
					if found := s.misfits(); len(found) > 0 {
						t.Errorf("%s, %s: %s", l.id, page, strings.Join(found, "; "))
					}
				}
				s.everyPage(l, look)

				s.wants("lesson on")
				s.See("#app[data-staging=false] .lesson .challenge", "")
				look("challenge")
			}
		})
	}
}
