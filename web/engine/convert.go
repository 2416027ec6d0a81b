package engine

import (
	"errors"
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

// sentence writes an error for a person: without the prefixes that programs need.
func sentence(err error) string {
	text := tr.Error(err)
	for _, prefix := range []error{config.ErrInvalid, world.ErrCommand} {
		if errors.Is(err, prefix) {
			text = strings.TrimPrefix(text, prefix.Error()+": ")
		}
	}
	return text
}

// clip bounds what comes from outside.
func clip(s string) string { return s[:min(len(s), 4096)] }
