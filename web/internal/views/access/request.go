package access

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/naming"
	"github.com/etcdscope/etcdscope/web/internal/readings"
	"github.com/etcdscope/etcdscope/web/internal/tr"
)

// Request is the latest request for keys, compared with the permissions as they are now.
type Request struct {
	Text     string // as a command
	Identity string // how the member knows who sent it
	Column   int
	Marks    []Mark // one for each row; nil if permissions had no part in the outcome
	Verdict  string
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
	user string
}

func latestRequest(w *world.World, member *etcd.Member) (r request) {
	for _, c := range w.Callers() {
		if a := c.LastAccess(); a.Supersedes(r.Access) {
			r.Access = a
		}
	}
	r.user = cmp.Or(r.User, member.UserOf(r.Credentials))
	return r
}

func (r request) meets(s span) bool {
	return slices.ContainsFunc(api.Needs(r.Call), func(p api.Permission) bool { return s.overlaps(spanOf(p)) })
}

func (r request) describe(member *etcd.Member, rows []span) *Request {
	d := &Request{Text: naming.Verbatim(etcd.CallText(r.Call)), Identity: r.identity(), Err: r.Err}
	if r.IsWatch {
		watched := r.Call.(api.Range)
		d.Text = naming.Verbatim("watch " + api.KeyRange(watched.Key, watched.End))
	}

	denied := strings.HasSuffix(r.Err, api.ErrPermissionDenied) || strings.HasSuffix(r.Err, api.ErrUserEmpty)
	switch {
	case r.Err == api.ErrAuthFailed:
		d.Verdict = tr.T("The login failed: there is no such user, or the password is wrong.")
	case r.Err != "" && !denied:
		d.Verdict = tr.T("The request failed, but not for lack of a permission.")
	case !member.Auth().Enabled():
		d.Verdict = tr.T("Authentication is off, so any client can read and write every key.")
	case !r.meets(span{from: firstKey}):
		d.Verdict = tr.T("The request covers no keys.")
	default:
		for _, row := range rows {
			d.Marks = append(d.Marks, r.mark(member, row))
		}
		d.Verdict = r.verdict(member, denied, slices.Max(d.Marks) > Allowed)
	}
	return d
}

func (r request) identity() string {
	name := naming.Verbatim(readings.Key(r.user))
	switch {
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

func (r request) mark(member *etcd.Member, row span) (worst Mark) {
	for _, need := range api.Needs(r.Call) {
		if !row.overlaps(spanOf(need)) {
			continue
		}
		switch {
		case member.Auth().Covers(r.user, row.intersect(spanOf(need)).permission(need.Type)):
			worst = max(worst, Allowed)
		case need.Type == api.PermitRead:
			worst = max(worst, NoRead)
		default:
			worst = NoWrite
		}
	}
	return worst
}

// verdict explains what happened to the request. The marks disagree with that if something has changed since.
func (r request) verdict(member *etcd.Member, denied, lacks bool) string {
	name := naming.Verbatim(readings.Key(r.user))
	switch {
	case !denied && lacks:
		return tr.T("The request succeeded earlier, but would be denied now.")
	case !denied:
		return tr.T("Allowed: %s has permission for every key in the request.", name)
	case r.user == "":
		return tr.T("Denied: the request names no user.")
	case !member.Auth().HasUser(r.user):
		return tr.T("Denied: there is no user named %s.", name)
	case lacks:
		return tr.T("Denied: the request reaches keys for which %s lacks permission.", name)
	}
	return tr.T("Denied, although %s now has permission for these keys. Either that came later, or the "+
		"request's lease has other keys.", name)
}
