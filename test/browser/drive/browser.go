// Package drive uses the page as a person does: a real browser, a real mouse at real coordinates, real keys.
//
// Start starts a Browser, Serve builds and serves the site, and Browser.Open gives a Page with a cold cache in its own
// profile. A Page fails its test on any console error, uncaught exception or failed request. Pages run on a clock that
// only the test moves (clock.go), and every wait names its condition. The browsers' protocols are in chromium.go,
// firefox.go and webkit.go.
package drive

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"time"

	"github.com/chromedp/chromedp/kb"
)

// InsecureHost is a name for 127.0.0.1 in the browsers that Start starts. Browsers treat a plain-HTTP origin with this
// name like one on a local network: it is not a secure context.
const InsecureHost = "school.test"

// Browser is one running browser.
type Browser struct{ engine }

// engine is a browser in the way of its make.
type engine interface {
	// open opens an empty tab in a profile of its own. What the page and its workers complain of goes to complain.
	open(s Setting, complain func(text string)) (tab, error)
	// Close stops the browser and removes its profile.
	Close()
}

// tab is what hands and eyes ask of a tab. What takes longer than twice a page's patience is an error.
type tab interface {
	// load goes to an address and waits until the document is loaded. "": the document that is there, once more.
	load(url string) error
	// eval returns the value of a script as JSON, of a promise what it resolves to. The error is errLeft if the page went
	// on to another document meanwhile.
	eval(script string, limit time.Duration) ([]byte, error)
	mouse(moves []motion) error
	// wheel turns the wheel while Ctrl is held.
	wheel(at Point, by float64, ctrl bool) error
	// fingers puts fingers down where the first frame has them, moves them to the others, and lifts them, after rest if
	// it is not nil.
	fingers(frames [][]Point, rest func()) error
	key(r rune, held kb.Modifier) error
	// drop drags a file from outside to a place.
	drop(at Point, file string) error
	// choose chooses a file in the browser's file chooser, which a click opens.
	choose(file string, click func()) error
	// frame is eval in the page's first frame; nil while there is none.
	frame(script string, limit time.Duration) ([]byte, error)
	picture() (png []byte, err error)
	close()
}

var errLeft = errors.New("the page went on to another document")

// motion is what a mouse does next: it is at a place then, with its left button down or not.
type motion struct {
	at   Point
	down bool
}

// Start starts Chromium, or the browser that BROWSER names: firefox or webkit. The directory is that of
// browser.sh, which prints their paths.
func Start(ctx context.Context, dir string) (*Browser, error) {
	name := cmp.Or(os.Getenv("BROWSER"), "chromium")
	path, err := locate(ctx, dir, name)
	if err != nil {
		return nil, err
	}
	start := map[string]func(context.Context, string) (engine, error){
		"chromium": startChromium, "firefox": startFirefox, "webkit": startWebKit}[name]
	e, err := start(ctx, path)
	if err != nil {
		return nil, fmt.Errorf("starting %s: %w", path, err)
	}
	return &Browser{e}, nil
}

func locate(ctx context.Context, dir, name string) (string, error) {
	var said bytes.Buffer
	cmd := exec.CommandContext(ctx, "./browser.sh", name)
	cmd.Dir, cmd.Stderr = dir, &said
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("%w: %s", err, strings.TrimSpace(said.String()))
	}
	return strings.TrimSpace(string(out)), nil
}
