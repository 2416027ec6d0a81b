// Package machine finds members, API servers, clients and messages in a frame, describes them in words, and writes the
// commands that act on them.
package machine

import (
	"slices"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Member returns the member with a name, or nil.
func Member(f *wire.Frame, name string) *wire.Member {
	return find(f.Members, func(m *wire.Member) bool { return m.Name == name })
}

// Server returns the API server with a name, or nil.
func Server(f *wire.Frame, name string) *wire.Server {
	return find(f.Servers, func(s *wire.Server) bool { return s.Name == name })
}

// Client returns the client with a name, or nil.
func Client(f *wire.Frame, name string) *wire.Client {
	return find(f.Clients, func(c *wire.Client) bool { return c.Name == name })
}

// Message returns the message with a name such as m17, or nil.
func Message(f *wire.Frame, name string) *wire.Message {
	return find(f.Messages, func(m *wire.Message) bool { return scene.MessageID(m.ID) == name })
}

func find[T any](list []T, matches func(*T) bool) *T {
	for i := range list {
		if matches(&list[i]) {
			return &list[i]
		}
	}
	return nil
}

// Leader returns the name of the leader of the newest term, or "".
func Leader(f *wire.Frame) string {
	leads := func(m *wire.Member) bool { return m.Role == wire.RoleLeader && !m.Believes && !m.Stranger }
	if m := find(f.Members, leads); m != nil {
		return m.Name
	}
	return ""
}

// Others returns the names of all members but one.
func Others(f *wire.Frame, name string) (names []string) {
	for i := range f.Members {
		if f.Members[i].Name != name {
			names = append(names, f.Members[i].Name)
		}
	}
	return names
}

// Cut returns what blocks the link from one machine to another.
func Cut(f *wire.Frame, from, to string) wire.Cut {
	if l := find(f.Links, func(l *wire.Link) bool { return l.From == from && l.To == to }); l != nil {
		return l.By
	}
	return wire.NotCut
}

// Isolated reports whether a member is alone on its side of a partition.
func Isolated(f *wire.Frame, name string) bool {
	return slices.ContainsFunc(f.Groups, func(g []string) bool { return len(g) == 1 && g[0] == name })
}

// Revision returns the newest revision that any member has applied.
func Revision(f *wire.Frame) (revision int64) {
	for i := range f.Members {
		revision = max(revision, f.Members[i].Revision)
	}
	return revision
}

// Explain returns the action that explains a machine or a message.
func Explain(name string) action.Explain { return action.Explain{Selection: wire.ParseSelection(name)} }
