package etcd

import (
	"fmt"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/internal/auth"
	"github.com/etcdscope/etcdscope/internal/etcdlog"
)

// loggedError returns the server's own text for an error, which is not always what clients receive.
func loggedError(err string) string {
	switch err {
	case api.ErrNoSpace:
		return noSpaceLogged
	case api.ErrAuthOldRevision:
		return "auth: revision in header is old"
	case api.ErrUserExists, api.ErrUserNotFound, api.ErrRoleExists, api.ErrRoleNotFound:
		return strings.NewReplacer("etcdserver", "auth", " name", "").Replace(err)
	case api.ErrRootUserNotExist, api.ErrRootRoleNotExist, api.ErrUserEmpty, api.ErrRoleEmpty, api.ErrAuthFailed,
		api.ErrPermissionDenied, api.ErrRoleNotGranted, api.ErrPermissionNotGranted, api.ErrAuthNotEnabled,
		api.ErrInvalidAuthToken, api.ErrInvalidAuthMgmt:
		return strings.Replace(err, "etcdserver", "auth", 1)
	}
	return err
}

func (t *turn) logFailedLogin(user, err string) {
	if err == api.ErrAuthFailed && t.applier.auth.HasUser(user) {
		t.log(etcdlog.InvalidPassword).Text("user-name", clipped(user))
	}
	if err != api.ErrAuthNotEnabled {
		t.log(etcdlog.LoginFailed).Text("user", clipped(user)).Text("error", loggedError(err))
	}
}

// logAuthChange logs a call that is about to replace the auth store with next.
func (t *turn) logAuthChange(c api.Auth, next *auth.Store, err string) {
	user := clipped(c.User)
	role := clipped(c.Role)
	switch {
	case err == api.ErrInvalidAuthMgmt && c.Op == api.UserDelete:
		t.log(etcdlog.RootUserKept).Text("user-name", user)
	case err == api.ErrInvalidAuthMgmt && c.Op == api.UserRevokeRole:
		t.log(etcdlog.RootGrantKept).Text("user-name", user).Text("role-name", role)
	case err == api.ErrInvalidAuthMgmt && c.Op == api.RoleDelete:
		t.log(etcdlog.RootRoleKept).Text("role-name", role)
	case err != "":
	case next != t.applier.auth:
		t.logAuthChanged(c, next.RolesOf(c.User))
	case c.Op == api.AuthEnable:
		t.log(etcdlog.AuthAlreadyEnabled)
	case c.Op == api.UserGrantRole:
		t.log(etcdlog.RoleAlreadyGranted).Text("user-name", user).List("user-roles", next.RolesOf(c.User)...).
			Text("duplicate-role-name", role)
	}
}

func (t *turn) logAuthChanged(c api.Auth, newRoles []string) {
	user := clipped(c.User)
	role := clipped(c.Role)
	oldRoles := t.applier.auth.RolesOf(c.User)
	switch p := c.Permission; c.Op {
	case api.AuthEnable:
		t.log(etcdlog.AuthEnabled)
	case api.AuthDisable:
		t.log(etcdlog.AuthDisabled)
	case api.UserAdd:
		t.log(etcdlog.UserAdded).Text("user-name", user)
	case api.UserDelete:
		t.log(etcdlog.UserDeleted).Text("user-name", user).List("user-roles", oldRoles...)
	case api.UserChangePassword:
		t.log(etcdlog.PasswordChanged).Text("user-name", user).List("user-roles", oldRoles...)
	case api.UserGrantRole:
		t.log(etcdlog.RoleGranted).Text("user-name", user).List("user-roles", newRoles...).Text("added-role-name", role)
	case api.UserRevokeRole:
		t.log(etcdlog.RoleRevoked).Text("user-name", user).List("old-user-roles", oldRoles...).
			List("new-user-roles", newRoles...).Text("revoked-role-name", role)
	case api.RoleAdd:
		t.log(etcdlog.RoleAdded).Text("role-name", role)
	case api.RoleDelete:
		t.log(etcdlog.RoleDeleted).Text("role-name", role)
	case api.RoleGrantPermission: // etcd calls the role a user here.
		t.log(etcdlog.PermissionGranted).Text("user-name", role).Text("permission-name", p.Type.String()).
			Text("key", clipped(p.Key)).Text("range-end", clipped(p.End))
	case api.RoleRevokePermission:
		t.log(etcdlog.PermissionRevoked).Text("role-name", role).Text("key", clipped(p.Key)).
			Text("range-end", clipped(p.End))
	}
}

// goesUnrecorded reports whether etcd turns an entry away before it would time or log it.
func (t *turn) goesUnrecorded(by api.Caller, call api.Call, err string) bool {
	c, is := call.(api.Auth)
	return is && err != "" && c.Op != api.UserGet && c.Op != api.RoleGet && t.permitCall(by, c) != ""
}

// authText returns the names in a call, in protobuf's text format.
func authText(c api.Auth) string {
	user := clipped(c.User)
	role := clipped(c.Role)
	switch c.Op {
	case api.Authenticate, api.UserAdd, api.UserChangePassword:
		return "name:" + user
	case api.UserDelete, api.UserGet:
		return fmt.Sprintf("name:%q ", user)
	case api.UserGrantRole:
		return fmt.Sprintf("user:%q role:%q ", user, role)
	case api.UserRevokeRole:
		return fmt.Sprintf("name:%q role:%q ", user, role)
	case api.RoleAdd, api.RoleGrantPermission:
		return fmt.Sprintf("name:%q ", role)
	case api.RoleDelete, api.RoleGet, api.RoleRevokePermission:
		return fmt.Sprintf("role:%q ", role)
	}
	return ""
}
