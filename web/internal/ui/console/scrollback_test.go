package console

import (
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/wire"
)

func TestScrollbackDropsTheOldest(t *testing.T) {
	var s scrollback
	for _, c := range []struct{ lines, length, added, dropped int }{
		{400, 1, 400, 0}, {1, 1, 1, 1}, {1000, 1, 400, 400}, {10, 50_000, 10, 400}, {1, 1, 1, 1}, {30, 50_000, 10, 10},
	} {
		nodes, dropped := s.add(slices.Repeat([]wire.Line{{Text: strings.Repeat("x", c.length)}}, c.lines))
		if len(nodes) != c.added || dropped != c.dropped {
			t.Errorf("%+v: added %d and dropped %d", c, len(nodes), dropped)
		}
	}
}
