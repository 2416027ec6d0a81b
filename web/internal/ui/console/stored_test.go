package console

import (
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/wire"
)

func TestStoredOutputReturnsOnlyToItsRun(t *testing.T) {
	lines := []wire.Line{{Kind: wire.LineTyped, Login: "n1", Text: "ls"}, {Kind: wire.LineOut, Text: "a\tb\n\"\xff"}}
	stored := encodeOutput("17", lines)
	if got := decodeOutput(stored+"\ndamaged", "17"); !slices.Equal(got, lines) {
		t.Errorf("got %+v", got)
	}
	if got := decodeOutput(stored, "1"); got != nil {
		t.Errorf("another run gets %+v", got)
	}
}

func TestStoredOutputKeepsItsEnd(t *testing.T) {
	lines := slices.Repeat([]wire.Line{{Text: strings.Repeat("\x00", 100_000)}}, 20)
	stored := encodeOutput("", append(lines, wire.Line{Text: "last"}))
	got := decodeOutput(stored, "")
	if len(stored) > storedBytes || len(got) != 2 || !strings.HasSuffix(got[0].Text, "short.") || got[1].Text != "last" {
		t.Errorf("%d bytes hold %d lines", len(stored), len(got))
	}
}
