package machine

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Role says what a member is at the moment.
func Role(m *wire.Member) string {
	role := m.Role.Text()
	if m.Believes {
		role = tr.T("stale leader")
	}
	switch {
	case m.Unstarted:
		return tr.T("not started")
	case m.Standing.Outside():
		return tr.T("not a member")
	case !m.Up:
		return tr.T("down")
	case m.Paused && m.Role != wire.RolePaused:
		return tr.T("%s, paused", role)
	}
	return role
}

// MemberLabel describes a member for screen readers.
func MemberLabel(m *wire.Member) string {
	if !m.Up { // The frame has no term or commit index for it.
		return list(m.Name, Role(m), m.Note.Brief, tr.T("last index %d", m.Last))
	}
	queue := ""
	if m.Queue > 0 {
		queue = tr.N(m.Queue, "%d proposal waiting", "%d proposals waiting", m.Queue)
	}
	return list(m.Name, Role(m), tr.T("term %d", m.Term), m.Note.Brief,
		tr.T("last index %d, commit index %d", m.Last, m.Commit), queue)
}

// ServerLabel describes an API server for screen readers.
func ServerLabel(s *wire.Server) string {
	version := ""
	if s.Up {
		version = tr.T("%s at resourceVersion %d", s.Resource, s.Version)
	}
	return list(tr.T("%s, API server, endpoint %s", s.Name, s.Endpoint), version, s.Note.Text)
}

// ClientLabel describes a client for screen readers.
func ClientLabel(c *wire.Client) string {
	return list(tr.T("%s, client, endpoint %s", c.Name, c.Endpoint), c.Activity, c.Note)
}

func list(facts ...string) string {
	return strings.Join(slices.DeleteFunc(facts, func(fact string) bool { return fact == "" }), ", ")
}
