package inspect

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/web/internal/narrate/topic"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Durable reports whether replies wait for disks, and always have.
func Durable(f *wire.Frame) bool {
	return !slices.Contains(slices.Concat(f.Run.Modified, f.Run.WereOff), rule.PersistBeforeReply.String())
}

// IfDurable returns a claim that replies wait for disks, or its correction in a run where they do not.
func IfDurable(f *wire.Frame, claim string) string {
	if !Durable(f) {
		return topic.NotDurable().String()
	}
	return claim
}
