package auth

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/internal/base/order"
)

// The simulator's limits on a Store. An item is a user, a role, a permission or a grant of a role.
const (
	maxItems = 1000
	maxBytes = 256 << 10 // of their names and keys
)

// ErrFull is the simulator's refusal of a change that would exceed those limits.
const ErrFull = "etcdscope: keeping more than 1,000 users, roles and grants, or 256 KiB of them, is not simulated. " +
	"Delete some first."

// Apply returns the store after a call that may change it. That is s itself if the call fails or has no effect.
func (s *Store) Apply(c api.Auth) (_ *Store, err string) {
	if s.ignores(c) {
		return s, ""
	}

	next := s.value()
	switch c.Op {
	case api.AuthEnable:
		err = next.enable()
	case api.AuthDisable:
		next.enabled = false
	case api.UserAdd:
		err = next.addUser(c)
	case api.RoleAdd:
		err = next.addRole(c.Role)
	case api.RoleDelete:
		err = next.deleteRole(c.Role)
	case api.RoleGrantPermission:
		err = next.grant(c.Role, c.Permission)
	case api.RoleRevokePermission:
		err = next.revoke(c.Role, c.Permission)
	default:
		err = next.changeUser(c)
	}
	if err != "" {
		return s, err
	}
	if next.overflows() {
		return s, ErrFull
	}

	if c.Op != api.AuthEnable { // the only change that leaves the revision as it is
		next.changes++
	}
	next.hash = rng.Fold(next.hash, rng.Name(string(api.Encode(0, c))))
	return &next, ""
}

func (s *Store) ignores(c api.Auth) bool {
	switch c.Op {
	case api.AuthEnable:
		return s.Enabled()
	case api.AuthDisable:
		return !s.Enabled()
	case api.UserGrantRole:
		return s.hasRole(c.User, c.Role)
	}
	return false
}

func (s *Store) enable() string {
	if !s.HasUser(Root) {
		return api.ErrRootUserNotExist
	}
	if !s.hasRole(Root, Root) {
		return api.ErrRootRoleNotExist
	}
	s.enabled = true
	return ""
}

func (s *Store) addUser(c api.Auth) string {
	i, found := s.findUser(c.User)
	switch {
	case c.User == "":
		return api.ErrUserEmpty
	case found:
		return api.ErrUserExists
	}
	s.users = slices.Insert(slices.Clip(s.users), i, User{Name: c.User, NoPassword: c.NoPassword, secret: c.Secret})
	return ""
}

func (s *Store) changeUser(c api.Auth) string {
	removesAccess := c.Op == api.UserDelete || c.Op == api.UserRevokeRole && c.Role == Root
	if s.enabled && c.User == Root && removesAccess {
		return api.ErrInvalidAuthMgmt
	}
	i, found := s.findUser(c.User)
	if !found {
		return api.ErrUserNotFound
	}

	s.users = slices.Clone(s.users)
	user := &s.users[i]
	at, granted := slices.BinarySearch(user.Roles, c.Role)
	switch c.Op {
	case api.UserDelete:
		s.users = slices.Delete(s.users, i, i+1)
	case api.UserChangePassword:
		user.secret = c.Secret
	case api.UserGrantRole:
		if _, found := s.findRole(c.Role); !found && c.Role != Root {
			return api.ErrRoleNotFound
		}
		user.Roles = slices.Insert(slices.Clip(user.Roles), at, c.Role)
	case api.UserRevokeRole:
		if !granted {
			return api.ErrRoleNotGranted
		}
		user.Roles = without(user.Roles, at)
	}
	return ""
}

func without[T any](list []T, i int) []T { return slices.Concat(list[:i], list[i+1:]) }

func (s *Store) addRole(name string) string {
	i, found := s.findRole(name)
	switch {
	case name == "":
		return api.ErrRoleEmpty
	case found:
		return api.ErrRoleExists
	}
	s.roles = slices.Insert(slices.Clip(s.roles), i, Role{Name: name})
	return ""
}

func (s *Store) deleteRole(name string) string {
	i, found := s.findRole(name)
	switch {
	case s.enabled && name == Root:
		return api.ErrInvalidAuthMgmt
	case !found:
		return api.ErrRoleNotFound
	}

	s.roles = without(s.roles, i)
	s.users = slices.Clone(s.users)
	for k, user := range s.users {
		if at := slices.Index(user.Roles, name); at >= 0 {
			s.users[k].Roles = without(user.Roles, at)
		}
	}
	return ""
}

// editRole returns a role that s no longer shares with other stores, or nil if there is none of that name.
func (s *Store) editRole(name string) *Role {
	i, found := s.findRole(name)
	if !found {
		return nil
	}
	s.roles = slices.Clone(s.roles)
	s.roles[i].Permissions = slices.Clone(s.roles[i].Permissions)
	return &s.roles[i]
}

func byKey(a, b api.Permission) int { return strings.Compare(a.Key, b.Key) }

func (s *Store) grant(name string, p api.Permission) string {
	if p.Key == "" || p.End != "" && p.End != mvcc.FromKey && p.End <= p.Key {
		return api.ErrInvalidAuthMgmt
	}
	role := s.editRole(name)
	if role == nil {
		return api.ErrRoleNotFound
	}

	// Like etcd, this looks only at the first permission with the same key, so a range can be listed twice.
	i, found := slices.BinarySearchFunc(role.Permissions, p, byKey)
	if found && role.Permissions[i].End == p.End {
		role.Permissions[i] = p
		return ""
	}
	role.Permissions = append(role.Permissions, p)
	order.Sort(role.Permissions, byKey) // This reorders equal keys in a long list just as etcd's sort.Sort does.
	return ""
}

func (s *Store) revoke(name string, p api.Permission) string {
	role := s.editRole(name)
	if role == nil {
		return api.ErrRoleNotFound
	}
	sameRange := func(other api.Permission) bool { return other.Key == p.Key && other.End == p.End }
	if !slices.ContainsFunc(role.Permissions, sameRange) {
		return api.ErrPermissionNotGranted
	}
	role.Permissions = slices.DeleteFunc(role.Permissions, sameRange)
	return ""
}

func (s *Store) overflows() bool {
	var items, bytes int
	for _, user := range s.users {
		items += 1 + len(user.Roles)
		bytes += len(user.Name)
		for _, role := range user.Roles {
			bytes += len(role)
		}
	}
	for _, role := range s.roles {
		items += 1 + len(role.Permissions)
		bytes += len(role.Name)
		for _, p := range role.Permissions {
			bytes += len(p.Key) + len(p.End)
		}
	}
	return items > maxItems || bytes > maxBytes
}
