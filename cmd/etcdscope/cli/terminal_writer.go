package cli

import (
	"fmt"
	"io"
	"sync"
	"unicode"
	"unicode/utf8"
)

// terminalWriter shows control characters as escapes such as \x1b. Keys, values and file names can come from anyone,
// and a terminal would obey the sequences in them. Files and pipes do not get one, so they receive the exact bytes.
type terminalWriter struct {
	terminal io.Writer

	mu      sync.Mutex
	partial []byte // the start of a character whose end is in the next write
}

func (w *terminalWriter) Write(p []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()

	var shown []byte
	rest := append(w.partial, p...)
	for utf8.FullRune(rest) {
		r, size := utf8.DecodeRune(rest)
		endsLine := r == '\n' || r == '\r' && len(rest) > 1 && rest[1] == '\n'
		isInvalid := r == utf8.RuneError && size == 1
		if isInvalid || unicode.IsControl(r) && r != '\t' && !endsLine {
			shown = appendEscaped(shown, rest[:size])
		} else {
			shown = append(shown, rest[:size]...)
		}
		rest = rest[size:]
	}
	w.partial = rest

	if _, err := w.terminal.Write(shown); err != nil {
		return 0, err
	}
	return len(p), nil
}

// flush shows a character that was never completed.
func (w *terminalWriter) flush() {
	w.mu.Lock()
	defer w.mu.Unlock()
	_, _ = w.terminal.Write(appendEscaped(nil, w.partial))
	w.partial = nil
}

func appendEscaped(to, raw []byte) []byte {
	for _, b := range raw {
		to = fmt.Appendf(to, `\x%02x`, b)
	}
	return to
}

// unescaped returns the stream itself, for our own control sequences and for a program that shares the terminal.
func unescaped(stream io.Writer) io.Writer {
	if w, is := stream.(*terminalWriter); is {
		return w.terminal
	}
	return stream
}
