package engine

import (
	"fmt"

	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// say adds a translated message to the console.
func (e *Engine) say(kind wire.LineKind, template string, args ...any) {
	e.lines = append(e.lines, wire.Line{Kind: kind, Text: tr.T(template, args...)})
}

// printf adds a line that is not translated, such as a command or its output.
func (e *Engine) printf(kind wire.LineKind, format string, args ...any) {
	e.lines = append(e.lines, wire.Line{Kind: kind, Text: fmt.Sprintf(format, args...)})
}
