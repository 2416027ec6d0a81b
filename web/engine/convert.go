package engine

import (
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// sentence writes an error for a person, without a final period, so that it can end a longer message.
func sentence(err error) string { return strings.TrimSuffix(tr.Error(err), ".") }

// clip bounds what comes from outside.
func clip(s string) string { return s[:min(len(s), 4096)] }
