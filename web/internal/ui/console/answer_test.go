package console

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/wire"
)

func TestAnAnswerBeginsWithItsCommand(t *testing.T) {
	var a answer
	a.add([]wire.Line{{Kind: wire.LineTyped, Text: "put image v2"}, {Kind: wire.LineOut, Text: "OK"},
		{Kind: wire.LineTyped, Text: "get replicas"}})
	a.add([]wire.Line{{Kind: wire.LineOut, Text: "replicas\n3"}})
	shown := h.HTML(a.nodes(80))
	if strings.Contains(shown, "OK") || !strings.Contains(shown, "get replicas") || !strings.Contains(shown, "\n3") {
		t.Error(shown)
	}
}

func TestAnAnswerThatGoesOnKeepsItsEnd(t *testing.T) {
	for _, length := range []int{1, 1000, 2 * maxAnswerBytes} {
		var a answer
		for range 2 * maxAnswerLines {
			a.add([]wire.Line{{Kind: wire.LineOut, Text: strings.Repeat("v", length)}})
		}
		if n := len(a.lines); n == 0 || n > maxAnswerLines || n*length > max(maxAnswerBytes, length) {
			t.Errorf("it keeps %d lines of %d bytes", n, length)
		}
	}
}
