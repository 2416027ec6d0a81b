package access

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/web/internal/naming"
	"github.com/etcdscope/etcdscope/web/internal/readings"
	"github.com/etcdscope/etcdscope/web/internal/tr"
)

// The rows divide all possible keys, in order, wherever a permission begins or ends. Permissions on the prefixes /a/
// and /a/b/ give five:
//
//	other keys            before /a/
//	rest of prefix /a/    from /a/ to /a/b/
//	prefix /a/b/
//	rest of prefix /a/    from /a/b0 to /a0
//	other keys            from /a0 on

const (
	rangesMost = 12 // permissions that divide the keys
	rowsMost   = 7  // beyond these, a gap is left out unless the request meets it
)

// firstKey is the lowest key, because the empty one is not allowed.
const firstKey = "\x00"

// Row is a range of keys.
type Row struct {
	Label   string
	Keys    string // the first few that exist
	Granted bool   // some permission covers it
}

// span is the keys from one key up to another, or without an end if that is "".
type span struct {
	from, to string
	within   *span // for a row, the smallest permission that contains it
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

func (s span) equals(other span) bool { return s.from == other.from && s.to == other.to }

func (s span) contains(other span) bool { return s.intersect(other).equals(other) }

// divide returns the rows for some users' permissions. If there are too many, those that the request meets come first.
func divide(member *etcd.Member, users []string, latest request) (rows []span) {
	var met, others []span
	for _, user := range users {
		for _, p := range member.Auth().Granted(user) {
			switch s := spanOf(p); {
			case s.equals(span{from: firstKey}):
			case user == latest.user && latest.meets(s):
				met = append(met, s)
			default:
				others = append(others, s)
			}
		}
	}

	var chosen []span
	edges := []string{firstKey}
	for _, s := range slices.Concat(met, others) {
		if len(chosen) == rangesMost || slices.ContainsFunc(chosen, s.equals) {
			continue
		}
		chosen = append(chosen, s)
		edges = append(edges, s.from, max(s.to, firstKey))
	}
	slices.Sort(edges)
	edges = append(slices.Compact(edges), "")

	for i, from := range edges[:len(edges)-1] {
		row := span{from: from, to: edges[i+1]}
		for k, s := range chosen {
			if s.contains(row) && (row.within == nil || row.within.contains(s)) {
				row.within = &chosen[k]
			}
		}
		rows = append(rows, row)
	}
	if len(rows) <= rowsMost || len(chosen) == rangesMost { // With the most, a gap may hide further permissions.
		return rows
	}
	return slices.DeleteFunc(rows, func(row span) bool { return row.within == nil && !latest.meets(row) })
}

func (s span) row(member *etcd.Member) Row {
	r := Row{Keys: s.keys(member), Granted: s.within != nil}
	switch {
	case s.equals(span{from: firstKey}):
		r.Label = s.label()
	case s.within == nil:
		r.Label = tr.T("other keys")
	case s.within.equals(s):
		r.Label = s.label()
	default:
		r.Label = tr.T("rest of %s", s.within.label())
	}
	return r
}

func (s span) label() string {
	from := naming.Verbatim(readings.Key(s.from))
	to := naming.Verbatim(readings.Key(s.to))
	switch {
	case s.from == firstKey && s.to == "":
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

func (s span) keys(member *etcd.Member) string {
	const keysMost = 3
	if s.isOneKey() {
		return ""
	}
	var keys []string
	for kv := range member.Store().All(s.from, s.end(), member.Store().Revision()) {
		if len(keys) == keysMost {
			keys = append(keys, "…")
			break
		}
		keys = append(keys, readings.Key(kv.Key))
	}
	return naming.Verbatim(strings.Join(keys, " "))
}
