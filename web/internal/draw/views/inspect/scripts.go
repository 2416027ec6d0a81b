package inspect

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Play returns the action that runs some lines of a script and then lets the run play.
func Play(lines ...string) action.Action {
	return action.Run{Script: strings.Join(lines, "\n"), Play: true}
}

// Elected is Play for lines that need a leader: if there is none, it skips ahead until there is.
func Elected(f *wire.Frame, lines ...string) action.Action {
	if Leader(f) == nil {
		lines = append([]string{"run until leader"}, lines...)
	}
	return Play(lines...)
}

// AwaitServer is the script line that skips ahead until the first API server can serve requests.
const AwaitServer = "run until a1.ready within 10s"

// Leader returns the leader of the newest term, or nil.
func Leader(f *wire.Frame) *wire.Member {
	for i := range f.Members {
		if m := &f.Members[i]; m.Role == wire.RoleLeader && !m.Believes && !m.Stranger {
			return m
		}
	}
	return nil
}

// Compact returns the action that compacts the history at a revision.
func Compact(revision int64) action.Action { return Play("compaction " + text.Decimal(revision)) }

// Loaded reports whether a client is generating load.
func Loaded(f *wire.Frame) bool {
	for _, l := range f.Loads {
		if !l.Compacts {
			return true
		}
	}
	return false
}

// StopLoad returns the action that stops all load.
func StopLoad(f *wire.Frame) action.Action {
	var lines []string
	for _, l := range f.Loads {
		if !l.Compacts {
			lines = append(lines, "load off --client "+l.Client)
		}
	}
	return Play(lines...)
}
