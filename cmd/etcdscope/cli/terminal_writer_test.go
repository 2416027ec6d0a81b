package cli

import (
	"strings"
	"testing"
)

func TestTerminalWriterEscapesOnlyControlCharacters(t *testing.T) {
	const text = "Việt\t█\n\x1b]0;title\a \u009b2J \x9b\rover\x7f \xe2\x96"
	const want = "Việt\t█\n" + `\x1b]0;title\x07 \xc2\x9b2J \x9b\x0dover\x7f \xe2\x96`
	for split := range len(text) { // A buffer may end in the middle of a character.
		var shown strings.Builder
		w := &terminalWriter{terminal: &shown}
		_, _ = w.Write([]byte(text[:split]))
		_, _ = w.Write([]byte(text[split:]))
		w.flush()
		if shown.String() != want {
			t.Errorf("split at %d: got %q", split, shown.String())
		}
	}
}
