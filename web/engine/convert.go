package engine

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/link"
)

// linkOf is a run as a link holds it, without a moment.
func linkOf(cfg config.Config, tape []world.Timed) link.Run {
	l := link.Run{Model: version.Model}
	cfg.Memory = 0 // another machine has another
	for _, p := range cfg.Pairs() {
		l.Config = append(l.Config, link.Pair(p))
	}
	for _, t := range tape {
		l.Tape = append(l.Tape, link.Timed(t))
	}
	return l
}

// sentence writes an error for a person, without a final period, so that it can end a longer message.
func sentence(err error) string { return strings.TrimSuffix(tr.Error(err), ".") }

// clip bounds what comes from outside.
func clip(s string) string { return s[:min(len(s), 4096)] }
