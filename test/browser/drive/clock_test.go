package drive

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"
)

// stopwatch is a page that counts its timers and animation frames.
const stopwatch = `<script>
	const began = [performance.now(), Date.now()], counts = { interval: 0, frames: 0 };
	window.reading = () => [performance.now() - began[0], new Date() - began[1], counts.interval, counts.frames];
	setInterval(() => counts.interval++, 500);
	clearTimeout(setTimeout(() => { counts.interval = NaN; }, 100));
	const frame = () => { counts.frames++; requestAnimationFrame(frame); };
	requestAnimationFrame(frame);
</script>`

func TestOnlyTheTestMovesTheClock(t *testing.T) {
	p := browser.Open(t, serveBody(t, stopwatch), Setting{})
	before := Eval[[4]int](p, "reading()")
	for range 5 {
		p.look("null") // a real frame of the browser
	}
	if got := Eval[[4]int](p, "reading()"); got != before {
		t.Errorf("the clock moved by itself from %v to %v", before, got)
	}
	p.Advance(2 * time.Second)
	want := [4]int{before[0] + 2000, before[1] + 2000, 4, before[3] + int(2*time.Second/frameStep)}
	if got := Eval[[4]int](p, "reading()"); got != want {
		t.Errorf("after 2 s, performance.now, Date, intervals and frames are %v, want %v", got, want)
	}
}

func TestWaitSeesWhatLastsOneFrame(t *testing.T) {
	p := browser.Open(t, serveBody(t, stopwatch), Setting{})
	p.Wait("the twentieth frame", "counts.frames === 20")
	if got := Eval[int](p, "counts.frames"); got != 20 {
		t.Errorf("the wait ended at frame %d", got)
	}
}

func TestOneClockMovesAllPagesAndFrames(t *testing.T) {
	inner := serveBody(t, `<script>setTimeout(() => parent.postMessage('rang', '*'), 1000)</script>`)
	outer := serveBody(t, `<script>onmessage = (e) => { window.heard = e.data; }</script>
		<iframe src="`+inner+`"></iframe>`)
	p, other := browser.Open(t, outer, Setting{}), browser.Open(t, serveBody(t, ""), Setting{})
	if Eval[bool](p, "'heard' in window") {
		t.Error("the frame's timer fired before its time")
	}
	other.Advance(time.Second)
	if got := Eval[string](p, "window.heard ?? 'nothing'"); got != "rang" {
		t.Errorf("after 1 s the page has heard %s", got)
	}
}

func TestTheDateSurvivesAReload(t *testing.T) {
	p := browser.Open(t, serveBody(t, ""), Setting{})
	p.Advance(5 * time.Second)
	before := Eval[int64](p, "Date.now()")
	p.Reload()
	if got := Eval[int64](p, "Date.now()") - before; got != inputStep.Milliseconds() {
		t.Errorf("a reload moved the date by %d ms, want %v", got, inputStep)
	}
}

func TestRequestsTakeNoTime(t *testing.T) {
	p := browser.Open(t, serveBody(t, ""), Setting{})
	const took = `(async (from) => { for (let i = 0; i < 20; i++) await (await fetch('/')).text();
		return performance.now() - from; })(performance.now())`
	if got := Eval[float64](p, took); got != 0 {
		t.Errorf("20 requests took %v ms", got)
	}
}

func TestTheWorkerFollowsThePage(t *testing.T) {
	site := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body := `<!doctype html><link rel="icon" href="data:,"><script>const worker = new Worker('worker.js');
			worker.onmessage = (e) => { window.workerTime = e.data.reply.now; };</script>`
		if r.URL.Path == "/worker.js" {
			w.Header().Set("Content-Type", "text/javascript")
			body = `onmessage = () => postMessage({ reply: { now: performance.now() } });`
		}
		_, _ = fmt.Fprint(w, body) // the browser reports a failed request
	}))
	defer site.Close()
	proxy, err := ProxyWithWorkerClock(site.URL)
	if err != nil {
		t.Fatal(err)
	}
	defer proxy.Close()
	p := browser.Open(t, proxy.URL, Setting{})
	ask := func() float64 {
		Eval[any](p, "(worker.postMessage({ tick: true }), null)")
		return Eval[float64](p, "workerTime")
	}
	before := ask()
	p.Advance(3 * time.Second)
	if got := ask() - before; got != 3000 {
		t.Errorf("%v ms passed in the worker, want 3000", got)
	}
}

func TestRealTimeKeepsTheBrowsersClock(t *testing.T) {
	p := browser.Open(t, serveBody(t, ""), Setting{RealTime: true})
	if !Eval[bool](p, "String(setTimeout).includes('[native code]')") {
		t.Error("setTimeout was replaced")
	}
}

func TestInsecureHost(t *testing.T) {
	p := browser.Open(t, strings.Replace(serveBody(t, ""), "127.0.0.1", InsecureHost, 1), Setting{})
	if Eval[bool](p, "isSecureContext") {
		t.Errorf("%s is a secure context", InsecureHost)
	}
}
