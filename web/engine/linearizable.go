package engine

import (
	"time"

	"github.com/etcdscope/etcdscope/core/check"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/view"
	"github.com/etcdscope/etcdscope/web/wire"
)

// linear keeps the last verdict on the clients' history, and for what it was made.
type linear struct {
	verdict view.Linear
	world   *world.World // a verdict holds for one line of history
	length  int
	next    time.Time // not before: the check may take a twentieth of the time
}

// linearMost is the longest history that is checked while a person waits.
const linearMost = 20_000

// judge renews the verdict on the whole branch if there is something new to judge, and if it is not too soon.
func (e *Engine) judge() {
	l, w := &e.lin, e.run.Head()
	n := w.Observer().History().Len()
	if l.length == n && l.world == w {
		return
	}
	began := e.now()
	if began.Before(l.next) {
		return
	}
	l.length, l.world = n, w
	switch {
	case n > linearMost:
		l.verdict = view.Linear{State: wire.NotChecked,
			Detail: tr.T("the history has %d operations, and the page checks at most %d", n, linearMost)}
		return
	case n == 0:
		l.verdict = view.Linear{State: wire.Holds, Detail: tr.T("no operation has finished yet")}
		return
	}
	l.verdict = verdict(w.Observer().Linearizable(w.Callers(), check.Budget{}), n)
	l.next = e.now().Add(20 * e.now().Sub(began))
}

func verdict(r check.Result, n int) view.Linear {
	switch r.Verdict {
	case check.Violated:
		return view.Linear{State: wire.Broken, Detail: tr.Of(r.Violation.Explanation())}
	case check.Unknown:
		return view.Linear{State: wire.NotChecked, Detail: tr.T("too many concurrent operations on key %s", r.Key)}
	}
	return view.Linear{State: wire.Holds, Detail: tr.N(n, "%d operation checked", "%d operations checked", n)}
}
