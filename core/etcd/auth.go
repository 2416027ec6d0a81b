package etcd

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/internal/auth"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/internal/etcdlog"
)

// The Auth service (etcdserver/v3_server.go). Logging in takes a linearizable read, so that the password is checked
// against the latest one, and then a log entry, so that every member learns the token. Both need a quorum.

// login is an Authenticate whose password has been checked.
type login struct {
	req      *Request // as the client sent it
	revision uint64   // of the auth store at the check
}

func logsIn(call api.Call) bool {
	c, is := call.(api.Auth)
	return is && c.Op == api.Authenticate
}

func (s *server) serveAuth(t *turn, req *Request, c api.Auth) {
	if c.Op == api.Authenticate {
		s.serveRead(t, req)
		return
	}
	hashed, err := auth.HashPassword(c)
	if err != "" {
		s.requests.reject(t, req, err)
		return
	}
	proposed := *req
	proposed.Call = hashed
	s.serveWrite(t, &proposed)
}

// checkPassword continues an Authenticate after its read.
func (s *server) checkPassword(t *turn, req *Request) {
	c := req.Call.(api.Auth)
	if err := t.applier.auth.CheckPassword(c.User, c.Password); err != "" {
		t.logFailedLogin(c.User, err)
		s.requests.reject(t, req, err)
		return
	}

	revision := t.applier.auth.Revision()
	proposed := *req
	proposed.Credentials = &Credentials{login: &login{req, revision}}
	proposed.Call = api.Auth{Op: c.Op, User: c.User, Secret: auth.NewPrefix(rng.Fold(t.self.cfg.Seed, req.ID, revision))}
	s.serveWrite(t, &proposed)
}

// repeatsLogin checks a password again if the auth store has changed before the login's entry was applied. It reports
// whether it has.
func (s *server) repeatsLogin(t *turn, id uint64, call api.Call) bool {
	if !logsIn(call) {
		return false
	}
	i := slices.IndexFunc(s.requests.waits, func(w wait) bool { return w.req.ID == id })
	if i < 0 {
		return false
	}
	checked := s.requests.waits[i].req.Credentials.login
	if checked.revision == t.applier.auth.Revision() {
		return false
	}

	t.log(etcdlog.LoginRepeated)
	s.requests.waiter(id)
	s.checkPassword(t, checked.req)
	return true
}

func (a *applier) applyAuth(t *turn, c api.Auth) (api.Body, string) {
	if api.Inquires(c) {
		a.inquiries++
		return a.queryAuth(t, c)
	}
	next, err := a.auth.Apply(c)
	t.logAuthChange(c, next, err)
	if err != "" {
		return nil, err
	}

	a.auth = next
	switch c.Op {
	case api.AuthDisable:
		a.tokens = nil
	case api.UserDelete, api.UserChangePassword:
		a.tokens.Revoke(c.User)
	}
	return api.AuthReply{}, ""
}

func (a *applier) queryAuth(t *turn, c api.Auth) (api.Body, string) {
	reply, err := a.auth.Query(c)
	if err != "" {
		return nil, err
	}
	if c.Op == api.Authenticate {
		// etcd reads its consistent index before it advances it to this entry.
		reply.Token = auth.TokenText(c.Secret, uint64(a.applied-1))
		a.tokens.Add(t.now, t.self.cfg.tokenTTL(), reply.Token, c.User)
	}
	return reply, ""
}
