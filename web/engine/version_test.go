package engine

import (
	"testing"

	"github.com/etcdscope/etcdscope/web/panels"
	"github.com/etcdscope/etcdscope/web/wire"
)

func TestOnlyAnOldLinkGetsTheFormerVersion(t *testing.T) {
	link := []wire.Action{{Kind: wire.Open, Text: "#v=1&members=3&clients=2&preset=article&seed=7&t=0"}}
	for name, c := range map[string]struct {
		ticks []wire.Tick
		want  string
	}{
		"the page":           {[]wire.Tick{{Page: true}}, "3.7"},
		"an embed":           {[]wire.Tick{{}}, "3.7"},
		"a link on the page": {[]wire.Tick{{Page: true, Actions: link}, {Page: true}}, "3.6"},
	} {
		e := New(panels.Views())
		for _, tick := range c.ticks {
			tick.Version, tick.Full = wire.Version, true
			e.Tick(tick)
		}
		if got := e.frame().Run.Etcd; got != c.want {
			t.Errorf("%s runs etcd %s, want %s", name, got, c.want)
		}
	}
}
