package readings

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// HasRunBefore reports whether a machine's process was started before an instant. Only the members that were added to
// the cluster wait for a command to start them, and that command is called restart even the first time.
func HasRunBefore(w *world.World, name string, at sim.Time) bool {
	h, ok := sim.ParseHost(name)
	if !ok || !h.IsMember() || h.Number() <= w.Config().Members {
		return true
	}
	return slices.ContainsFunc(w.Commanded(), func(t world.Timed) bool {
		restart, is := t.Command.(script.Restart)
		return is && t.At < at && string(restart.Member) == name
	})
}
