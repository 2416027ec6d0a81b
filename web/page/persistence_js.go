package page

import (
	"strings"
	"syscall/js"
)

// persistence asks the browser not to evict saved runs. Without that permission any browser may delete them when the
// disk is full, and Safari deletes them after seven days without a visit.
type persistence struct {
	asked   bool
	granted bool
}

// requestQuietly asks if the user would not notice. Chrome and Safari decide on their own. Firefox shows a prompt,
// which would make no sense in the middle of a run, so there the request waits until the user looks at saved runs.
func (p *persistence) requestQuietly(n *instance, answered func()) {
	if !strings.Contains(js.Global().Get("navigator").Get("userAgent").String(), "Firefox/") {
		p.request(n, answered)
	}
}

// request asks at most once for each page load. A plain-HTTP origin has no navigator.storage, so it cannot ask.
func (p *persistence) request(n *instance, answered func()) {
	manager := js.Global().Get("navigator").Get("storage")
	if p.asked || !manager.Truthy() || !manager.Get("persist").Truthy() {
		return
	}
	p.asked = true
	settled := n.callback(func(answer js.Value) {
		p.granted = answer.Equal(js.ValueOf(true)) // A rejection passes an error instead.
		answered()
	})
	manager.Call("persist").Call("then", settled, settled)
}
