package keys

import (
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
)

// Configure implements viewdef.Configurable. A figure can show the database file, and only the keys with a prefix.
func (m *Model) Configure(option string) bool {
	if strings.HasPrefix(option, "/") {
		m.Prefix = option
		return true
	}
	return option == "file"
}

// The rows of a figure.
const (
	figureRows      = 6
	figureRowHeight = 42.0
)

// marksCompaction reports whether the compaction point is drawn.
func (m *Model) marksCompaction(c *picture.Canvas) bool {
	return c.Figure == nil || c.Figure.Draggable || m.Compacted > 0
}
