package browser

import (
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

func TestListsShowProgress(t *testing.T) {
	t.Parallel()
	p := chromium.Open(t, site.URL+"lessons/", drive.Setting{})
	p.See("#course-next", "Start the first lesson")

	// S3 was merged into F1.
	drive.Eval[bool](p, `localStorage.setItem('etcdscope.learned', 'S1 S3'),
		localStorage.setItem('etcdscope.lesson.F2', '3 1'), dispatchEvent(new Event('storage'))`)
	p.See(`.course-card[href$="/F1/"]`, "Done")
	p.See(".course-card[aria-current]", "Step 2 of 3")
	p.See(`#course-next[href$="lessons/F2/"]`, "Continue with lesson 3")

	p.Click(".site-language summary")
	p.Click(".site-language [data-language=vi]")
	p.See(".course-card[aria-current]", "khi leader sập")
	p.See("#course-next", "Tiếp tục với bài 3")
}

func TestSearchFollowsTheLanguage(t *testing.T) {
	t.Parallel()
	p := chromium.Open(t, site.URL+"drills/", drive.Setting{})
	p.Press("/")
	p.Press("quorom")
	p.See(`#search li:first-child a[href$="guide/quorum.html"] small`, "Guide")
	p.See("#search li:first-child mark", "quorum")
	p.Press(kb.Escape)

	p.Click(".site-language summary")
	p.Click(".site-language [data-language=vi]")
	p.Click("#open-search")
	p.Press("sao luu")
	p.See(`#search li:first-child a[href$="guide/vi/recipes/backup.html"] small`, "Quy trình")
	p.Press(kb.Enter)
	p.See("#step-1", "Bước 1")
}

func TestManualExamplesAreLive(t *testing.T) {
	t.Parallel()
	s := scope{chromium.Open(t, site.URL+"docs/embedding.html", drive.Setting{}), t}
	s.See("#contents [aria-current]", "Embedding")
	s.awaitFigure(0)
	s.awaitFigure(1)
}
