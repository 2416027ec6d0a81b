package figure_test

import (
	"fmt"
	"testing"
)

// This is what static/runnable/session.js sends.
func TestARunnablePageOverCalls(t *testing.T) {
	const id = 7
	a := &author{t: t}
	blocks := []any{"text0", "etcdctl put image v2", "text1", "etcdctl get image --print-value-only | tr v V"}
	tick := func(pairs ...any) (painted string) {
		for frame := a.call(id, "tickPage", append(pairs, "still", true)...).(object); ; {
			painted += fmt.Sprint(frame["patch"], frame["buttons"])
			if frame["busy"] != true {
				return painted
			}
			frame = a.call(id, "tickPage", "still", true).(object)
		}
	}

	a.call(id, "openPage", append(blocks, "blocks", 1)...)
	tick()
	if a.try(id, "tickPage", "action", "run", "block", 1)["error"] == nil {
		t.Error("a block runs before the page has told of it")
	}

	a.call(id, "openPage", append(blocks, "blocks", 2)...)
	wantIn(t, tick("action", "run", "block", 1, "earlier", "0"), "run-earlier", "!V2")
	wantIn(t, tick("action", "run-earlier", "block", 1), "OK", "V2")
	wantIn(t, tick("action", "type", "block", -1, "values", 1, "value0", "echo typed | tr t T"), "Typed")

	a.call(id, "closePage")
	if a.try(id, "tickPage")["error"] == nil {
		t.Error("a closed page still answers")
	}
}
