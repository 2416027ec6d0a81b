package readings

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/cmdtext"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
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

// Transcript returns a command as it is shown, when it is given at an instant of a run. A first start is not a restart.
func Transcript(w *world.World, at sim.Time, written string) wire.Transcript {
	t := cmdtext.Describe(written)
	rest, isRestart := strings.CutPrefix(written, "restart ")
	member, _, _ := strings.Cut(rest, " ")
	if isRestart && t.Shown == tr.T("Restart %s", rest) && !HasRunBefore(w, member, at) {
		t.Shown = tr.T("Start %s", rest)
	}
	return t
}
