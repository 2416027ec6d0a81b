// Package auth is etcd's auth store (server/auth): users, roles and permissions, and the tokens of those who have
// logged in.
//
// A user has roles, and a role has permissions on ranges of keys. After these commands, mina may write /shop/tea. She
// may not list /, because a range must lie entirely within her permissions:
//
//	user add mina                                             revision 2
//	role add shop                                             revision 3
//	role grant-permission shop readwrite /shop/ --prefix      revision 4
//	user grant-role mina shop                                 revision 5
//
// The Store is part of the database, and changes only by log entries. Tokens live in a process's memory. Errors are
// the texts that clients receive, as elsewhere in core/etcd, and "" means success.
//
// Reading order: store.go, change.go, permit.go, reversed.go, password.go, tokens.go.
package auth

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/mvcc"
)

// Root is the name of the role that may do everything, and of the user who must have it.
const Root = "root"

// Store is immutable, so clones and snapshots share it. The nil Store is that of a new cluster.
type Store struct {
	enabled bool
	changes uint64 // since revision 1
	users   []User // sorted by name
	roles   []Role // sorted by name
	hash    uint64 // of the calls that have made it
}

// User is an account.
type User struct {
	Name       string
	Roles      []string // sorted
	NoPassword bool
	secret     string // the hash of the password
}

// Role is a named list of permissions.
type Role struct {
	Name        string
	Permissions []api.Permission // sorted by key
}

// Enabled reports whether requests are checked.
func (s *Store) Enabled() bool { return s != nil && s.enabled }

// Revision returns the auth revision.
func (s *Store) Revision() uint64 { return s.value().changes + 1 }

// Hash returns a digest, which is 0 for the nil Store.
func (s *Store) Hash() uint64 { return s.value().hash }

// Users returns the users, which must not be modified.
func (s *Store) Users() []User { return s.value().users }

// Roles returns the roles, which must not be modified.
func (s *Store) Roles() []Role { return s.value().roles }

func (s *Store) value() Store {
	if s == nil {
		return Store{}
	}
	return *s
}

func (s *Store) findUser(name string) (int, bool) {
	return slices.BinarySearchFunc(s.Users(), name, func(u User, name string) int { return strings.Compare(u.Name, name) })
}

func (s *Store) findRole(name string) (int, bool) {
	return slices.BinarySearchFunc(s.Roles(), name, func(r Role, name string) int { return strings.Compare(r.Name, name) })
}

// HasUser reports whether a user exists.
func (s *Store) HasUser(name string) bool {
	_, found := s.findUser(name)
	return found
}

// RolesOf returns the names of a user's roles.
func (s *Store) RolesOf(user string) []string {
	if i, found := s.findUser(user); found {
		return s.users[i].Roles
	}
	return nil
}

func (s *Store) hasRole(user, role string) bool { return slices.Contains(s.RolesOf(user), role) }

// PermissionsOf returns what a role allows. Root allows everything, even if nobody has created that role.
func (s *Store) PermissionsOf(role string) []api.Permission {
	if role == Root {
		return []api.Permission{{Type: api.PermitReadWrite, End: mvcc.FromKey}}
	}
	if i, found := s.findRole(role); found {
		return s.roles[i].Permissions
	}
	return nil
}

// Query answers a call for which api.Inquires is true. For Authenticate, it only checks that the user can still log in.
func (s *Store) Query(c api.Auth) (reply api.AuthReply, err string) {
	switch c.Op {
	case api.AuthStatus:
		reply = api.AuthReply{Enabled: s.Enabled(), Revision: s.Revision()}
	case api.Authenticate:
		if !s.Enabled() {
			return reply, api.ErrAuthNotEnabled
		}
		if i, found := s.findUser(c.User); !found || s.users[i].NoPassword {
			return reply, api.ErrAuthFailed
		}
	case api.UserGet:
		if !s.HasUser(c.User) {
			return reply, api.ErrUserNotFound
		}
		reply.Roles = s.RolesOf(c.User)
	case api.RoleGet:
		if _, found := s.findRole(c.Role); !found {
			return reply, api.ErrRoleNotFound
		}
		reply.Permissions = s.PermissionsOf(c.Role)
	case api.UserList:
		for _, u := range s.Users() {
			reply.Users = append(reply.Users, u.Name)
		}
	case api.RoleList:
		for _, r := range s.Roles() {
			reply.Roles = append(reply.Roles, r.Name)
		}
	}
	return reply, ""
}
