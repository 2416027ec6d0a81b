package auth

import (
	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/internal/base/order"
)

// PermitAdmin checks that the caller has the root role.
func (s *Store) PermitAdmin(by api.Caller) string {
	switch {
	case !s.Enabled():
		return ""
	case by.User == "":
		return api.ErrUserEmpty
	case !s.HasUser(by.User):
		return api.ErrUserNotFound
	case !s.hasRole(by.User, Root):
		return api.ErrPermissionDenied
	}
	return ""
}

// PermitAuth checks a call of the Auth service. Users may look at themselves and at their own roles.
func (s *Store) PermitAuth(by api.Caller, c api.Auth) string {
	isOwn := c.Op == api.UserGet && c.User == by.User || c.Op == api.RoleGet && s.hasRole(by.User, c.Role)
	if isOwn || c.Op == api.Authenticate {
		return ""
	}
	return s.PermitAdmin(by)
}

// Permit checks that the caller may read, or may write, all of a range.
func (s *Store) Permit(by api.Caller, want api.Permission, traits *version.Traits) string {
	switch {
	case !s.Enabled():
		return ""
	case by.Revision == 0:
		return api.ErrUserEmpty
	case by.Revision < s.Revision():
		return api.ErrAuthOldRevision
	case s.hasRole(by.User, Root):
		return ""
	case isReversed(want) && coversReversed(s.Granted(by.User), want, traits.IntervalsByEnd):
		return ""
	case !isReversed(want) && s.Covers(by.User, want):
		return ""
	}
	return api.ErrPermissionDenied
}

// Granted returns the permissions of all of a user's roles, role by role.
func (s *Store) Granted(user string) (granted []api.Permission) {
	for _, role := range s.RolesOf(user) {
		granted = append(granted, s.PermissionsOf(role)...)
	}
	return granted
}

// Covers reports whether a user's permissions together leave no gap in a range, even while authentication is off.
func (s *Store) Covers(user string, want api.Permission) bool {
	granted := s.Granted(user)
	order.Stable(granted, byKey)

	next := want.Key // the first key that is not known to be covered
	for _, p := range granted {
		switch {
		case !p.Type.Includes(want.Type):
		case p.Key > next:
			return false
		case p.End == mvcc.FromKey:
			return true
		case endOf(p) > next:
			next = endOf(p)
			if want.End != mvcc.FromKey && next >= endOf(want) {
				return true
			}
		}
	}
	return false
}

// endOf returns the first key after a range that has an end.
func endOf(p api.Permission) string {
	if p.End == "" {
		return p.Key + "\x00"
	}
	return p.End
}
