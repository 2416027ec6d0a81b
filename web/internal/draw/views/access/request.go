package access

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/compact"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/membernames"
	"github.com/etcdscope/etcdscope/web/internal/narrate/topic"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

// Request is the latest request, compared with the permissions as they are now.
type Request struct {
	Title    string
	Text     string // as a command
	Identity string // how the member knows who sent it
	Column   int
	Marks    []Mark // one for each row; nil if permissions had no part in the outcome
	Access   topic.Access
	Err      string
}

// Mark is how a row compares with a request.
type Mark uint8

// The marks.
const (
	Untouched Mark = iota
	Allowed
	NoRead
	NoWrite
)

// request is an access with the name of its user, which is "" for an anonymous one.
type request struct {
	client.Access
	user      string
	from      sim.Host
	handshake *world.TLSResult // nil without TLS
}

func newRequest(member *etcd.Member, from sim.Host, a client.Access) request {
	return request{Access: a, user: cmp.Or(a.User, member.UserOf(a.Credentials)), from: from}
}

// requests returns the one that the table shows, and also that of a program that is locked out, if it is another.
func requests(w *world.World, member *etcd.Member) (latest, lockedOut request) {
	for _, c := range w.Callers() {
		if a := c.LastAccess(); a.Supersedes(latest.Access) {
			latest = newRequest(member, c.Host, a)
		}
	}
	latest.handshake = readings.HandshakeOf(w, latest.from, latest.Access)

	host, denied := readings.LockedOut(w)
	lockedOut = newRequest(member, host, denied)
	lockedOut.handshake = readings.HandshakeOf(w, host, denied)
	isUneventful := latest.Err == "" && !latest.meets(allKeys)
	if lockedOut.Call != nil && (latest.Background || isUneventful) {
		return lockedOut, request{}
	}
	return latest, lockedOut
}

// compacts reports whether the request is a step of an API server's compaction.
func (r request) compacts() bool {
	_, isCompaction := r.Call.(api.Compaction)
	return r.Background && (isCompaction || r.meets(spanOf(api.Permission{Key: compact.RevisionKey})))
}

func (r request) title() string {
	switch {
	case r.compacts():
		return tr.T("The API server cannot compact")
	case r.Background:
		return tr.T("A request from %s is denied", r.from)
	}
	return tr.T("Latest request")
}

func (r request) meets(s span) bool {
	return slices.ContainsFunc(api.Needs(r.Call), func(p api.Permission) bool { return s.overlaps(spanOf(p)) })
}

// text returns the request as a command.
func (r request) text() string {
	if r.IsWatch {
		watched := r.Call.(api.Range)
		return membernames.Verbatim("watch " + api.KeyRange(watched.Key, watched.End))
	}
	return membernames.Verbatim(etcd.CallText(r.Call))
}

// wasRejected reports whether the request was never sent, because its TLS handshake failed.
func (r request) wasRejected() bool {
	return r.Err != "" && !readings.IsDenial(r.Err) && r.Credentials == nil &&
		r.handshake != nil && r.handshake.Failed != ""
}

func (r request) describe(host sim.Host, member *etcd.Member, rows []region) *Request {
	d := &Request{Title: r.title(), Text: r.text(), Identity: r.identity(), Err: r.Err}

	store := member.Auth()
	isUnknown := r.user != "" && !store.HasUser(r.user)
	denied := readings.IsDenial(r.Err) || r.Err == api.ErrUserNotFound && isUnknown && store.Enabled()
	namesKeys := r.meets(allKeys)
	if store.Enabled() && namesKeys && (r.Err == "" || denied) {
		for _, row := range rows {
			d.Marks = append(d.Marks, r.mark(member, row))
		}
	}
	lacks := slices.Contains(d.Marks, NoRead) || slices.Contains(d.Marks, NoWrite)

	a := &d.Access
	*a = topic.Access{Client: r.from, Member: host, At: r.At, User: r.user, Failed: r.Err != "", Compacts: r.compacts()}
	switch {
	case r.Err == api.ErrAuthFailed:
		a.Ruling = topic.BadLogin
	case r.wasRejected():
		a.Ruling = topic.BadHandshake
	case r.Err != "" && !denied:
		a.Ruling = topic.OtherFailure
	case !store.Enabled():
		a.Ruling = topic.Unchecked
	case !denied && lacks:
		a.Ruling = topic.SinceRevoked
	case !denied && namesKeys:
		a.Ruling = topic.Allowed
	case !denied:
	case r.user == "":
		a.Ruling = topic.Anonymous
		a.WhyAnonymous = readings.WhyAnonymous(r.handshake)
	case isUnknown:
		a.Ruling = topic.UnknownUser
	case lacks:
		a.Ruling = topic.LacksPermission
		a.Prefix = r.missingSlash(member)
		if a.Prefix == "" {
			a.SingleKey = r.missingPrefix(member)
		}
	default:
		a.Ruling = r.otherDenial()
	}
	return d
}

// otherDenial explains a denial that the permissions on the request's own keys do not account for.
func (r request) otherDenial() topic.Ruling {
	switch row := api.RowOf(r.Call); {
	case row.Service == "Lease":
		return topic.LacksLeaseKeys
	case !row.InTxn():
		return topic.LacksRoot
	case !r.meets(allKeys):
		return topic.Unremarkable
	}
	return topic.SinceGranted
}

// missingSlash returns the prefix of a request that would be allowed if it ended with a slash, or "".
func (r request) missingSlash(member *etcd.Member) string {
	needs := api.Needs(r.Call)
	for _, need := range needs {
		prefix := need.Key + "/"
		meant := api.Permission{Type: need.Type, Key: prefix, End: mvcc.PrefixEnd(prefix)}
		if need.End != mvcc.PrefixEnd(need.Key) || !member.Auth().Covers(r.user, meant) {
			return ""
		}
	}
	return needs[0].Key
}

// missingPrefix returns the key of a permission that looks as if it was meant for a prefix of the request, or "".
func (r request) missingPrefix(member *etcd.Member) string {
	for _, p := range member.Auth().Granted(r.user) {
		prefix := strings.TrimSuffix(p.Key, "*")
		looksLikePrefix := prefix != p.Key || strings.HasSuffix(prefix, "/")
		meant := api.Permission{Type: p.Type, Key: prefix, End: mvcc.PrefixEnd(prefix)}
		if p.End == "" && looksLikePrefix && r.meets(spanOf(meant)) && !member.Auth().Covers(r.user, meant) {
			return p.Key
		}
	}
	return ""
}

func (r request) identity() string {
	name := membernames.Verbatim(readings.Key(r.user))
	switch {
	case r.wasRejected():
		return tr.T("not sent")
	case r.User != "":
		return tr.T("%s, by password", name)
	case r.Credentials == nil:
		return tr.T("no user")
	case r.Credentials.Token == "":
		return tr.T("%s, the common name of its certificate", name)
	case r.user == "":
		return tr.T("a token that is not valid")
	}
	return tr.T("%s, by token", name)
}

func (r request) mark(member *etcd.Member, row region) (worst Mark) {
	for _, part := range row.parts {
		worst = max(worst, r.markPart(member, part))
	}
	return worst
}

func (r request) markPart(member *etcd.Member, part span) (worst Mark) {
	for _, need := range api.Needs(r.Call) {
		if !part.overlaps(spanOf(need)) {
			continue
		}
		switch {
		case member.Auth().Covers(r.user, part.intersect(spanOf(need)).permission(need.Type)):
			worst = max(worst, Allowed)
		case need.Type == api.PermitRead:
			worst = max(worst, NoRead)
		default:
			worst = NoWrite
		}
	}
	return worst
}
