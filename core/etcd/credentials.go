package etcd

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/internal/auth"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/etcdlog"
)

// Credentials identify the sender of a request or a stream to a member. They are immutable, and nil means anonymous.
type Credentials struct {
	Token      string // from Authenticate; it takes precedence
	CommonName string // of the client's verified certificate, if the member has --client-cert-auth

	// A member sets one of these in its own copy of a request that it proposes.
	caller api.Caller
	login  *login
}

// Auth returns the users and roles of a running member.
func (m *Member) Auth() *auth.Store { return m.process.applier.auth }

// UserOf returns whom some credentials name at a running member, or "".
func (m *Member) UserOf(c *Credentials) string {
	switch {
	case c == nil:
		return ""
	case c.Token != "":
		return m.process.applier.tokens.Owner(c.Token)
	}
	return c.CommonName
}

// ExpireTokens makes the member forget its tokens, as it does when their time to live has passed.
func (m *Member) ExpireTokens() {
	if m.process != nil {
		m.process.applier.tokens = nil
	}
}

func (c *Config) tokenTTL() sim.Time { return cmp.Or(c.AuthTokenTTL, auth.DefaultTTL) }

// identify returns whose credentials these are (etcdserver/v3_server.go, AuthInfoFromCtx).
func (t *turn) identify(c *Credentials) (by api.Caller, err string) {
	store := t.applier.auth
	switch {
	case c == nil || store == nil:
	case c.Token != "" && store.Enabled():
		user, valid := t.applier.tokens.Use(t.now, t.self.cfg.tokenTTL(), c.Token)
		if !valid {
			t.log(etcdlog.InvalidToken).Text("token-fingerprint", fmt.Sprintf("%012x", rng.Name(c.Token)>>16))
			return by, api.ErrInvalidAuthToken
		}
		by = api.Caller{User: user, Revision: store.Revision()}
	case c.CommonName != "":
		by = api.Caller{User: c.CommonName, Revision: store.Revision()}
	}
	return by, ""
}

// attribute returns a request with the caller that its log entry will name.
func (t *turn) attribute(req *Request) (_ *Request, err string) {
	by, err := t.identify(req.Credentials)
	if by.Revision == 0 {
		return req, err
	}
	named := *req
	named.Credentials = &Credentials{caller: by}
	return &named, ""
}

func (r *Request) caller() api.Caller {
	if r.Credentials == nil {
		return api.Caller{}
	}
	return r.Credentials.caller
}

// ownCredentials are those of a member's own proposal. It revokes expired leases as root.
func (t *turn) ownCredentials(e *proposal) *Credentials {
	if !e.revoke || !t.applier.auth.Enabled() {
		return nil
	}
	return &Credentials{caller: api.Caller{User: auth.Root, Revision: t.applier.auth.Revision()}}
}

// forwarded returns the credentials that reach the leader through another member, which cannot pass on a certificate.
func (c *Credentials) forwarded() *Credentials {
	if c == nil {
		return nil
	}
	return &Credentials{Token: c.Token}
}

// isEarly reports whether a token names an entry that this member has not applied yet. Its request has to wait.
func (a *applier) isEarly(c *Credentials) bool {
	return c != nil && a.auth.Enabled() && auth.IndexOf(c.Token) > uint64(a.applied)
}

// serveStream takes a message on a watch stream, unless the stream has to wait for its token.
func (p *process) serveStream(t *turn, in *input) {
	sameStream := func(other input) bool { return other.client != nil && other.client.Stream == in.client.Stream }
	waits := p.applier.isEarly(in.client.Credentials) || slices.ContainsFunc(p.server.early, sameStream)
	switch {
	case !waits:
		p.streams.onClient(t, in.client)
	case in.client.End:
		p.server.early = slices.DeleteFunc(p.server.early, sameStream)
	default:
		p.server.early = append(p.server.early, in.kept())
	}
}

// serveEarly tries again what has waited for a token.
func (p *process) serveEarly(t *turn) {
	waiting := p.server.early
	p.server.early = nil
	for i := range waiting {
		if in := &waiting[i]; in.req != nil {
			p.dispatch(t, in.req, in.links)
		} else {
			p.serveStream(t, in)
		}
	}
}

func (s *server) cancelEarly(t *turn, id uint64) {
	i := slices.IndexFunc(s.early, func(in input) bool { return in.req != nil && in.req.ID == id })
	if i >= 0 {
		s.requests.countCanceled(t, s.early[i].req)
		s.early = slices.Delete(s.early, i, i+1)
	}
}
