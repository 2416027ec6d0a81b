package access

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/internal/base/order"
	"github.com/etcdscope/etcdscope/web/internal/narrate/membernames"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

// The rows group all possible keys by the permissions that cover them. Permissions on the prefixes /a/ and /a/b/ give
// three:
//
//	rest of prefix /a/    from /a/ to /a/b/, and from /a/b0 to /a0
//	prefix /a/b/
//	other keys            before /a/, and from /a0 on

// rangesMost is how many permissions divide the keys.
const rangesMost = 12

// firstKey is the lowest key, because the empty one is not allowed.
const firstKey = "\x00"

// Row is a set of keys.
type Row struct {
	Label   string
	Keys    string // the first few that exist
	Granted bool   // some permission covers it
}

// span is the keys from one key up to another, or without an end if that is "".
type span struct{ from, to string }

// allKeys is the span of every key.
var allKeys = span{from: firstKey}

// region is the keys of a row.
type region struct {
	within span   // what the permissions that cover them have in common, or allKeys
	parts  []span // in order; the same permissions apply to all of them
}

func spanOf(p api.Permission) span {
	from := max(p.Key, firstKey)
	switch p.End {
	case "":
		return span{from: from, to: from + "\x00"}
	case mvcc.FromKey:
		return span{from: from}
	}
	return span{from: from, to: p.End}
}

// end returns the span's end as in a request.
func (s span) end() string {
	if s.to == "" {
		return mvcc.FromKey
	}
	return s.to
}

func (s span) permission(kind api.PermissionType) api.Permission {
	return api.Permission{Type: kind, Key: s.from, End: s.end()}
}

func (s span) intersect(other span) span {
	both := span{from: max(s.from, other.from), to: s.to}
	if s.to == "" || other.to != "" && other.to < s.to {
		both.to = other.to
	}
	return both
}

func (s span) overlaps(other span) bool {
	both := s.intersect(other)
	return both.to == "" || both.from < both.to
}

func (s span) isOneKey() bool { return s.to == s.from+"\x00" }

func (s span) contains(other span) bool { return s.intersect(other) == other }

// dividers returns some users' permissions. If there are too many, those that the request meets come first.
func dividers(member *etcd.Member, users []string, latest request) (chosen []span) {
	var met, others []span
	for _, user := range users {
		for _, p := range member.Auth().Granted(user) {
			switch s := spanOf(p); {
			case s == allKeys:
			case user == latest.user && latest.meets(s):
				met = append(met, s)
			default:
				others = append(others, s)
			}
		}
	}
	for _, s := range slices.Concat(met, others) {
		if len(chosen) < rangesMost && !slices.Contains(chosen, s) {
			chosen = append(chosen, s)
		}
	}
	return chosen
}

// divide returns the rows for some users' permissions.
func divide(member *etcd.Member, users []string, latest request) (rows []region) {
	permissions := dividers(member, users, latest)
	edges := []string{firstKey}
	for _, s := range permissions {
		edges = append(edges, s.from, max(s.to, firstKey))
	}
	order.Ascending(edges)
	edges = append(slices.Compact(edges), "")

	others := region{within: allKeys}
	var covers [][]span // the permissions that cover each row
	for i, from := range edges[:len(edges)-1] {
		part := span{from: from, to: edges[i+1]}
		cover := slices.DeleteFunc(slices.Clone(permissions), func(s span) bool { return !s.contains(part) })
		same := slices.IndexFunc(covers, func(other []span) bool { return slices.Equal(other, cover) })
		switch {
		case len(cover) == 0:
			others.parts = append(others.parts, part)
		case same >= 0:
			rows[same].parts = append(rows[same].parts, part)
		default:
			rows = append(rows, region{within: intersection(cover), parts: []span{part}})
			covers = append(covers, cover)
		}
	}
	if others.parts != nil {
		rows = append(rows, others)
	}
	return rows
}

func intersection(spans []span) span {
	common := allKeys
	for _, s := range spans {
		common = common.intersect(s)
	}
	return common
}

func (g region) row(member *etcd.Member) Row {
	r := Row{Keys: g.keys(member), Granted: g.within != allKeys}
	switch {
	case g.parts[0] == g.within:
		r.Label = g.within.label()
	case r.Granted:
		r.Label = tr.T("rest of %s", g.within.label())
	default:
		r.Label = tr.T("other keys")
	}
	return r
}

func (s span) label() string {
	from := membernames.Verbatim(readings.Key(s.from))
	to := membernames.Verbatim(readings.Key(s.to))
	switch {
	case s == allKeys:
		return tr.T("all keys")
	case s.to == "":
		return tr.T("from %s on", from)
	case s.isOneKey():
		return tr.T("key %s", from)
	case s.to == mvcc.PrefixEnd(s.from):
		return tr.T("prefix %s", from)
	}
	return "[" + from + ", " + to + ")"
}

func (g region) keys(member *etcd.Member) string {
	const keysMost = 3
	if g.within.isOneKey() {
		return ""
	}
	var keys []string
	for _, s := range g.parts {
		for kv := range member.Store().All(s.from, s.end(), member.Store().Revision()) {
			if len(keys) == keysMost {
				return membernames.Verbatim(strings.Join(keys, " ") + " …")
			}
			keys = append(keys, readings.Key(kv.Key))
		}
	}
	return membernames.Verbatim(strings.Join(keys, " "))
}
