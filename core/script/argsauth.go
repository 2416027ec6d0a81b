package script

import (
	"strings"
	"unicode/utf8"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/mvcc"
)

// authArguments has, for each of etcdctl's auth, user and role commands, the number of its arguments and the error for
// another number. The two commands that take a range accept more.
var authArguments = [...]struct {
	op      api.AuthOp
	count   int
	problem string
}{
	{api.AuthEnable, 0, "auth enable command does not accept any arguments"},
	{api.AuthDisable, 0, "auth disable command does not accept any arguments"},
	{api.AuthStatus, 0, "auth status command does not accept any arguments"},
	{api.UserAdd, 1, "user add command requires user name as its argument"},
	{api.UserDelete, 1, "user delete command requires user name as its argument"},
	{api.UserGet, 1, "user get command requires user name as its argument"},
	{api.UserList, 0, "user list command requires no arguments"},
	{api.UserChangePassword, 1, "user passwd command requires user name as its argument"},
	{api.UserGrantRole, 2, "user grant command requires user name and role name as its argument"},
	{api.UserRevokeRole, 2, "user revoke-role requires user name and role name as its argument"},
	{api.RoleAdd, 1, "role add command requires role name as its argument"},
	{api.RoleDelete, 1, "role delete command requires role name as its argument"},
	{api.RoleGet, 1, "role get command requires role name as its argument"},
	{api.RoleList, 0, "role list command requires no arguments"},
	{api.RoleGrantPermission, 3,
		"role grant command requires role name, permission type, and key [endkey] as its argument"},
	{api.RoleRevokePermission, 2, "role revoke-permission command requires role name and key [endkey] as its argument"},
}

// auth reads a command of the Auth service, and refuses any other.
func (v *invocation) auth() Command {
	for _, row := range authArguments {
		method := api.RowOf(api.Auth{Op: row.op})
		if method.Name != v.Name {
			continue
		}
		takesRange := row.op == api.RoleGrantPermission || row.op == api.RoleRevokePermission
		if len(v.Args) < row.count || len(v.Args) > row.count && !takesRange {
			v.refuse(exitBadArgs, row.problem)
			return nil
		}

		call := v.authCall(row.op)
		v.requireUTF8(call.User, call.Role, call.Password)
		if !method.NoDeadline {
			v.context()
		}
		return Call{Call: call, Detail: v.Bool("detail"), Flags: v.config()}
	}
	return v.absent()
}

func (v *invocation) authCall(op api.AuthOp) api.Auth {
	c := api.Auth{Op: op}
	switch op {
	case api.UserAdd:
		return v.newUser()
	case api.UserChangePassword:
		c.User = v.arg(0)
		c.Password = v.newPassword(c.User)
	case api.UserDelete, api.UserGet, api.UserGrantRole, api.UserRevokeRole:
		c.User = v.arg(0)
		c.Role = v.arg(1)
	case api.RoleGrantPermission:
		c.Role = v.arg(0)
		kind := v.permissionType(v.arg(1))
		c.Permission = v.permissionRange(v.Args[2:])
		c.Permission.Type = kind
	case api.RoleRevokePermission:
		c.Role = v.arg(0)
		c.Permission = v.permissionRange(v.Args[1:])
	default:
		c.Role = v.arg(0)
	}
	return c
}

func (v *invocation) newUser() api.Auth {
	c := api.Auth{Op: api.UserAdd, User: v.arg(0), NoPassword: v.Bool("no-password")}
	name, password, hasPassword := strings.Cut(c.User, ":")
	switch {
	case c.NoPassword:
	case v.Text("new-user-password") != "":
		c.Password = v.Text("new-user-password")
	case !hasPassword:
		c.Password = v.newPassword(name)
	case name == "":
		v.refuse(exitBadArgs, "empty user name is not allowed")
	default:
		c.User = name
		c.Password = password
	}
	return c
}

func (v *invocation) permissionType(name string) api.PermissionType {
	for kind := range api.PermitReadWrite + 1 {
		if kind.String() == strings.ToUpper(name) {
			return kind
		}
	}
	v.refuse(exitBadArgs, "invalid permission type: "+name)
	return api.PermitRead
}

// permissionRange reads KEY [END] with --prefix or --from-key (role_command.go, permRange).
func (v *invocation) permissionRange(args []string) api.Permission {
	p := api.Permission{Key: args[0]}
	prefix := v.Bool("prefix")
	fromKey := v.Bool("from-key")
	hasEnd := len(args) > 1 && p.Key != ""
	switch {
	case hasEnd && prefix:
		v.refuse(exitBadArgs, "unexpected endkey argument with --prefix flag")
	case hasEnd && fromKey:
		v.refuse(exitBadArgs, "unexpected endkey argument with --from-key flag")
	case hasEnd:
		p.End = args[1]
	case prefix && fromKey:
		v.refuse(exitBadArgs, "--from-key and --prefix flags are mutually exclusive")
	case fromKey || prefix && p.Key == "":
		p.End = mvcc.FromKey
	case prefix:
		p.End = mvcc.PrefixEnd(p.Key)
	}
	if p.Key == "" {
		p.Key = mvcc.FromKey
	}
	return p
}

func (v *invocation) requireUTF8(texts ...string) {
	if !utf8.ValidString(strings.Join(texts, " ")) {
		v.notSimulated("a name or password that is not UTF-8", "Use ordinary text.")
	}
}

// authText is callText for the Auth service. A password that cannot be an argument is left to authInput.
func authText(c api.Auth) (verb string, args []string, flags string) {
	verb = api.RowOf(c).Name
	keys, rangeFlag := span(c.Permission.Key, c.Permission.End)
	switch c.Op {
	case api.UserAdd:
		switch {
		case c.NoPassword:
			return verb, []string{c.User}, " --no-password"
		case c.User != "" && !strings.Contains(c.User, ":"):
			return verb, []string{c.User + ":" + c.Password}, ""
		case c.Password != "":
			return verb, []string{c.User}, " --new-user-password " + quote(c.Password)
		}
		return verb, []string{c.User}, " --interactive=false"
	case api.UserChangePassword:
		return verb, []string{c.User}, flagIf("interactive=false", !hasSpace(c.Password))
	case api.UserDelete, api.UserGet:
		return verb, []string{c.User}, ""
	case api.UserGrantRole, api.UserRevokeRole:
		return verb, []string{c.User, c.Role}, ""
	case api.RoleAdd, api.RoleDelete, api.RoleGet:
		return verb, []string{c.Role}, ""
	case api.RoleGrantPermission:
		return verb, append([]string{c.Role, strings.ToLower(c.Permission.Type.String())}, keys...), rangeFlag
	case api.RoleRevokePermission:
		return verb, append([]string{c.Role}, keys...), rangeFlag
	}
	return verb, nil, ""
}

// authInput returns the end of a call's line, if the call reads its password from standard input.
func authInput(call api.Call) string {
	c, _ := call.(api.Auth)
	switch {
	case c.Op == api.UserChangePassword && hasSpace(c.Password): // Only the prompts read a whole line.
		return " <<< " + quote(c.Password+"\n"+c.Password)
	case c.Op == api.UserChangePassword, c == api.Auth{Op: api.UserAdd}:
		return " <<< " + quote(c.Password)
	}
	return ""
}

func hasSpace(password string) bool { return len(strings.Fields(password)) > 1 }
