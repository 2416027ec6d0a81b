package drive

import (
	"fmt"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

// patience is how long a condition may take to come true before the test fails: only a page that hangs needs it, on
// whatever machine.
const patience = 2 * time.Minute

// Reporter is what a Page needs of a test.
type Reporter interface {
	Helper()
	Fatalf(format string, args ...any)
	Errorf(format string, args ...any)
	Cleanup(func())
}

// Setting is the device and the person's preferences. The zero value is a desktop of 1440×900, light, with motion.
type Setting struct {
	Phone         bool // 390×844 with touch
	Size          Size // another than these
	Dark          bool
	ReducedMotion bool
	ForcedColors  bool
	FirstVisit    bool   // the home page opens with the first screen, and not with the simulator
	Before        string // script that runs before the page's own
	Beside        *Page  // another window of the same profile; nil: a fresh one
	RealTime      bool   // the page keeps the browser's clock: for measurements, and for requests that are left hanging
}

// returningVisitor has asked for all views and controls on an earlier visit. Only reading the setting is faked, so
// that tests can still look for what a page has stored. It must come first, because some tests then block storage.
const returningVisitor = `{
	const getItem = Storage.prototype.getItem;
	Storage.prototype.getItem = function (key) {
		return key === 'etcdscope.home' ? 'simulator' : getItem.call(this, key);
	};
}`

// Size is that of the window in CSS pixels; a browser's zoom says how many pixels of the screen make one of them.
type Size struct {
	W, H int64
	Zoom float64 // 0: 1
}

// size is how large the window is.
func (s Setting) size() Size {
	size := s.Size
	if size.W == 0 {
		size = Size{W: 1440, H: 900}
		if s.Phone {
			size = Size{W: 390, H: 844}
		}
	}
	size.Zoom = max(size.Zoom, 1)
	return size
}

var pages atomic.Int64

// Page is one tab.
type Page struct {
	t      Reporter
	tab    tab
	number int64 // of all pages of this process

	clock    *clock
	realTime bool

	mu       sync.Mutex
	problems []string
	expected []string
}

// Open opens url in a fresh profile and waits until it is loaded.
func (b *Browser) Open(t Reporter, url string, s Setting) *Page {
	t.Helper()
	p := b.Blank(t, s)
	p.Go(url)
	return p
}

// Blank opens an empty tab in a fresh profile.
func (b *Browser) Blank(t Reporter, s Setting) *Page {
	t.Helper()
	p := &Page{t: t, number: pages.Add(1), clock: clockOf(t), realTime: s.RealTime}
	if !s.RealTime {
		s.Before = p.clock.script() + s.Before
	}
	s.Before = stallEngine() + s.Before
	if !s.FirstVisit {
		s.Before = returningVisitor + s.Before
	}
	var err error
	if p.tab, err = b.open(s, p.complain); err != nil {
		t.Fatalf("opening a tab: %v", err)
	}
	t.Cleanup(p.tab.close)
	t.Cleanup(p.report)
	if !s.RealTime {
		p.clock.add(p)
	}
	return p
}

// Go goes to url.
func (p *Page) Go(url string) {
	p.t.Helper()
	p.do(p.tab.load(url))
}

// Reload loads the page again.
func (p *Page) Reload() {
	p.t.Helper()
	p.do(p.tab.load(""))
}

// panicked reports whether a line of the console is the beginning of a panic, which Go's runtime prints like any other.
func panicked(line string) bool {
	return strings.HasPrefix(line, "panic:") || strings.HasPrefix(line, "fatal error:")
}

func (p *Page) complain(text string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.problems = append(p.problems, text)
}

// Expect says that a complaint with this text in it is no failure of this test.
func (p *Page) Expect(text string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.expected = append(p.expected, text)
}

// report fails the test if the page has complained, and leaves a picture of a page that failed one.
func (p *Page) report() {
	p.t.Helper()
	defer p.keepPicture()
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, text := range p.problems {
		if !containsAny(text, p.expected) {
			p.t.Errorf("the page complained: %s", text)
		}
	}
}

// keepPicture writes what the page shows to the test's artifacts (go test -artifacts keeps them).
func (p *Page) keepPicture() {
	p.t.Helper()
	if t, ok := p.t.(*testing.T); ok && t.Failed() {
		file := filepath.Join(t.ArtifactDir(), fmt.Sprintf("page-%d.png", p.number))
		if err := p.picture(file); err != nil {
			t.Logf("no picture: %v", err)
			return
		}
		t.Logf("picture: %s", file)
	}
}

func containsAny(text string, parts []string) bool {
	for _, part := range parts {
		if strings.Contains(text, part) {
			return true
		}
	}
	return false
}

// do fails the test if a hand could not do what it was to do, and gives the page one frame to react.
func (p *Page) do(err error) {
	p.t.Helper()
	if err != nil {
		p.t.Fatalf("%v", err)
	}
	stall()
	p.step(inputStep)
}
