package drive

import (
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"
)

//go:embed clock.js
var clockSource string

// How far the clock moves at a time.
const (
	inputStep = 16 * time.Millisecond  // after a click, key press or touch
	frameStep = 100 * time.Millisecond // while a page animates: the most that the engine accepts per frame
	idleStep  = 10 * time.Millisecond  // while no page animates
)

// clock is the time of all pages that one test has opened. It is paused between the test's calls, and moves in
// steps when the test gives input, waits for a condition, or calls Advance. A wait checks its condition after every
// step, so it cannot miss something that is shown only briefly, however slow the machine is.
type clock struct {
	mu    sync.Mutex
	date  time.Time
	pages []*Page
}

// clocks holds the clock of each running test, by its Reporter.
var clocks sync.Map

func clockOf(t Reporter) *clock {
	c, known := clocks.LoadOrStore(t, &clock{date: time.Now()})
	if !known {
		t.Cleanup(func() { clocks.Delete(t) })
	}
	return c.(*clock)
}

// script returns the script that puts a document on this clock.
func (c *clock) script() string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return fmt.Sprintf("{ const clockOptions = { date: %d, frameStep: %d, idleStep: %d };\n%s}\n",
		c.date.UnixMilli(), frameStep.Milliseconds(), idleStep.Milliseconds(), clockSource)
}

// add makes the clock move the page until its test ends.
func (c *clock) add(p *Page) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.pages = append(c.pages, p)
	p.t.Cleanup(func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.pages = slices.DeleteFunc(c.pages, func(other *Page) bool { return other == p })
	})
}

// step moves every page by d and reports whether any of them wants another animation frame.
func (c *clock) step(d time.Duration) (animating bool, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.date = c.date.Add(d)
	script := fmt.Sprintf("(async () => [await window.testClock?.step(%d, %d) ? 1 : 0, window.testClock && Date.now()])()",
		d.Milliseconds(), c.date.UnixMilli())
	for _, p := range c.pages {
		data, err := p.tab.eval(script, patience)
		if errors.Is(err, errLeft) {
			continue
		}
		var result [2]int64
		if err == nil {
			err = json.Unmarshal(data, &result)
		}
		if err != nil {
			return false, fmt.Errorf("moving the clock, which waits for the page's requests and its engine: %w", err)
		}
		animating = animating || result[0] == 1
		if date := time.UnixMilli(result[1]); date.After(c.date) { // the page waited for a promise on its own
			c.date = date
		}
	}
	return animating, nil
}

// Advance lets d pass for all pages of the test. On a page with Setting.RealTime it sleeps.
func (p *Page) Advance(d time.Duration) {
	p.t.Helper()
	if p.realTime {
		time.Sleep(d)
		return
	}
	for ; d > 0; d -= frameStep {
		p.step(min(d, frameStep))
	}
}

// Animate draws many frames in one call to the browser, which is faster than Advance. It moves only this page.
func (p *Page) Animate(frames int, interval time.Duration) {
	p.t.Helper()
	const script = "(async () => { for (let i = 0; i < %d; i++) await testClock.step(%f); })()"
	_, err := p.tab.eval(fmt.Sprintf(script, frames, 1000*interval.Seconds()), 2*patience)
	p.do(err)
}

// Settle gives the page the few frames that it needs to adapt to a change of its layout.
func (p *Page) Settle() {
	p.t.Helper()
	for range 3 {
		p.look("null")
		p.Advance(frameStep)
	}
}

func (p *Page) step(d time.Duration) (animating bool) {
	p.t.Helper()
	animating, err := p.clock.step(d)
	if err != nil {
		p.t.Fatalf("%v", err)
	}
	return animating
}

// advanceUntil moves the clock until the condition holds. It gives up after limit, which is real time and only there
// to end a test that hangs.
func (p *Page) advanceUntil(limit time.Duration, condition func() bool) bool {
	p.t.Helper()
	stall()
	end := time.Now().Add(limit)
	for animating := true; !condition(); {
		if time.Now().After(end) {
			return false
		}
		if animating && !p.realTime {
			animating = p.step(frameStep)
			continue
		}
		// The page may be waiting for something that the clock cannot see, such as a message on a WebSocket. Going no
		// faster than real time keeps its timeouts from firing early.
		time.Sleep(idleStep)
		animating = p.step(idleStep)
	}
	return true
}

// onClock wraps an expression so that it sees the page at rest, and so that time passes while it awaits a promise.
func onClock(expression string) string {
	return "(async () => { await window.testClock?.settle(); return (window.testClock?.resolve ?? (v => v))((" +
		expression + "\n)); })()"
}
