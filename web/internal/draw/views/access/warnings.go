package access

import (
	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/membernames"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

// Warning is something that neither the table nor the latest request shows.
type Warning struct{ Title, Text string }

// outlivingWatch returns a warning about the first open watch that etcd would now deny.
func outlivingWatch(w *world.World, member *etcd.Member) (Warning, bool) {
	store := member.Auth()
	if !store.Enabled() {
		return Warning{}, false
	}
	for _, c := range w.Clients() {
		for _, watch := range c.Watches() {
			if watch.Hidden() || watch.Ended || !watch.Created {
				continue
			}
			r := newRequest(member, c.Host, c.WatchAccess(&watch))
			if store.Covers(r.user, api.Needs(r.Call)[0]) {
				continue
			}
			text := tr.T("%s, which was started without a user, still receives events.", r.text())
			if r.user != "" {
				text = tr.T("%s still receives events from %s.", membernames.Verbatim(readings.Key(r.user)), r.text())
			}
			return Warning{Title: tr.T("A watch has outlived its permission"),
				Text: text + " " + tr.T("etcd checks a watch only when it starts or reconnects.")}, true
		}
	}
	return Warning{}, false
}
