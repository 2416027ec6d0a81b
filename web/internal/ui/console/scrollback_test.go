package console

import (
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/wire"
)

func output(length int) wire.Line {
	return wire.Line{Kind: wire.LineOut, Text: strings.Repeat("x", length)}
}

func TestScrollbackDropsTheOldest(t *testing.T) {
	var s scrollback
	for _, c := range []struct{ lines, length, added, dropped int }{
		{400, 1, 400, 0}, {1, 1, 1, 1}, {1000, 1, 400, 400}, {10, 50_000, 10, 400}, {1, 1, 1, 1}, {30, 50_000, 10, 10},
		{200, 50_000, 10, 10}, {0, 1, 0, 0}, {1, 600_000, 1, 10},
	} {
		s.add(slices.Repeat([]wire.Line{output(c.length)}, c.lines))
		nodes, dropped := s.catchUp()
		if len(nodes) != c.added || dropped != c.dropped {
			t.Errorf("%+v: added %d and dropped %d", c, len(nodes), dropped)
		}
	}
}

func TestScrollbackKeepsWhatItHides(t *testing.T) {
	var s scrollback
	s.add([]wire.Line{{Kind: wire.LineTyped, Text: "get a"}})
	s.add(slices.Repeat([]wire.Line{output(999)}, 7999))
	s.add([]wire.Line{output(993)})
	if log := s.log(); !strings.HasPrefix(log, "$ get a\nxx") {
		t.Errorf("at the limit, the log begins with %.50q", log)
	}
	s.add([]wire.Line{output(0)})
	if log := s.log(); !strings.HasPrefix(log, "# The log keeps only the last 8.0 MB.\nxx") {
		t.Errorf("one byte over the limit, the log begins with %.50q", log)
	}
}
