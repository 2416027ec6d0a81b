package drive

import (
	"fmt"
	"math/rand/v2"
	"os"
	"time"
)

// stalls is set by STALLS in the environment, as `make browser-stress` does. Then tests and pages are held up at
// random, as on a machine with much else to do, but far more often: a test that passes only when one of them is faster
// than the other fails within a few rounds.
var stalls = os.Getenv("STALLS") != ""

const (
	stallEvery = 8               // one step in so many is held up; one of as many stalls is a long one
	stallMost  = time.Second     // the limit of a stall
	stallLong  = 6 * time.Second // the limit of a long one: more than a caption stays
)

// stall holds the test up now and then.
func stall() {
	switch {
	case !stalls || rand.N(stallEvery) != 0:
	case rand.N(stallEvery) == 0:
		time.Sleep(rand.N(stallLong))
	default:
		time.Sleep(rand.N(stallMost))
	}
}

// stallEngine returns a script that holds up the page's messages to its worker now and then, in their order. A page
// that plays sends one in each frame, and the clock waits for each, so these stalls are short.
func stallEngine() string {
	if !stalls {
		return ""
	}
	return fmt.Sprintf(`{
		const post = Worker.prototype.postMessage, sleep = setTimeout.bind(window);
		let sent = Promise.resolve();
		Worker.prototype.postMessage = function (...message) {
			if (Math.random() * %d < 1) sent = sent.then(() => new Promise((go) => sleep(go, Math.random() * %d)));
			sent = sent.then(() => post.apply(this, message));
		};
	}`, stallEvery, stallMost.Milliseconds()/10)
}
