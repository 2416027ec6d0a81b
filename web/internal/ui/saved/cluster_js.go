package saved

import (
	"github.com/etcdscope/etcdscope/web/internal/ui"
	"github.com/etcdscope/etcdscope/web/internal/ui/dom"
)

// A running cluster is never saved. Its address is all that the page needs to return to it.

// EnterCluster puts a running cluster's fragment in the address, if the user has come to it from elsewhere on the site.
func (k *Keeper) EnterCluster(fragment string) {
	k.CancelNewRun()
	if !k.env.IsSitePage() || dom.Location("hash") == fragment {
		return
	}

	k.write()
	method := "replaceState"
	if k.place.Lesson != "" {
		method = "pushState"
	}
	k.moveTo(Place{})
	dom.Try(func() { history().Call(method, nil, "", k.env.PageURL("")+fragment) })
}

// RememberCluster makes the cluster in the address the run that the home page returns to.
func (k *Keeper) RememberCluster() {
	if k.env.IsSitePage() {
		own := run{Link: dom.Location("hash")}
		k.env.Store(ui.Tab, ownKey, own.String())
	}
}
