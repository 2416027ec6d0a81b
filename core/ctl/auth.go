package ctl

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/script"
)

// auth prints the response to an auth, user or role command.
func (p *printer) auth(c api.Auth, reply api.Reply) {
	body, _ := reply.Body.(api.AuthReply)
	switch {
	case c.Op == api.AuthEnable:
		p.line("Authentication Enabled")
	case c.Op == api.AuthDisable:
		p.line("Authentication Disabled")
	case p.Format == script.Simple:
		p.simpleAuth(c, &body)
	case p.Format == script.JSON:
		p.jsonAuth(reply.Header, &body)
	case p.Format == script.Protobuf:
		p.protobufAuth(reply.Header, &body)
	case p.Format == script.Table || c.Op == api.AuthStatus || c.Op == api.UserGet || c.Op == api.UserList:
		p.unsupported()
	default:
		p.fieldsAuth(c, reply.Header, &body)
	}
}

func (p *printer) simpleAuth(c api.Auth, body *api.AuthReply) {
	switch c.Op {
	case api.AuthStatus:
		p.line("Authentication Status: ", boolean(body.Enabled))
		p.line("AuthRevision: ", unsigned(body.Revision))
	case api.UserAdd:
		p.line("User ", c.User, " created")
	case api.UserDelete:
		p.line("User ", c.User, " deleted")
	case api.UserGet:
		p.line("User: ", c.User)
		p.line(strings.Join(append([]string{"Roles:"}, body.Roles...), " "))
	case api.UserChangePassword:
		p.line("Password updated")
	case api.UserGrantRole:
		p.line("Role ", c.Role, " is granted to user ", c.User)
	case api.UserRevokeRole:
		p.line("Role ", c.Role, " is revoked from user ", c.User)
	case api.UserList, api.RoleList:
		for _, name := range slices.Concat(body.Users, body.Roles) {
			p.line(name)
		}
	case api.RoleAdd:
		p.line("Role ", c.Role, " created")
	case api.RoleDelete:
		p.line("Role ", c.Role, " deleted")
	case api.RoleGet:
		p.line("Role ", c.Role)
		p.permissions("KV Read:", api.PermitRead, body.Permissions)
		p.permissions("KV Write:", api.PermitWrite, body.Permissions)
	case api.RoleGrantPermission:
		p.line("Role ", c.Role, " updated")
	case api.RoleRevokePermission:
		p.line("Permission of ", revoked(c.Permission), " is revoked from role ", c.Role)
	}
}

// streamErrorText returns a denial as it comes from a stream whose errors the Go client does not translate.
func streamErrorText(text string) string {
	if text == api.ErrPermissionDenied || text == api.ErrUserEmpty || text == api.ErrInvalidAuthToken {
		return "rpc error: code = " + string(api.CodeOf(text)) + " desc = " + text
	}
	return text
}

func revoked(perm api.Permission) string {
	if perm.Key == mvcc.FromKey { // etcdctl prints its argument, which was empty.
		perm.Key = ""
	}
	if perm.End == "" {
		return "key " + perm.Key
	}
	return "range " + interval(perm)
}

func (p *printer) permissions(heading string, kind api.PermissionType, list []api.Permission) {
	p.line(heading)
	for _, perm := range list {
		switch {
		case !perm.Type.Includes(kind):
		case perm.End == "":
			p.line("\t", perm.Key)
		case perm.Key != "" && perm.End == mvcc.PrefixEnd(perm.Key):
			p.line("\t", interval(perm), " (prefix ", perm.Key, ")")
		default:
			p.line("\t", interval(perm))
		}
	}
}

func interval(perm api.Permission) string {
	if perm.End == mvcc.FromKey {
		return "[" + perm.Key + ", <open ended>"
	}
	return "[" + perm.Key + ", " + perm.End + ")"
}

func (p *printer) fieldsAuth(c api.Auth, h api.Header, body *api.AuthReply) {
	p.fieldsHeader(h)
	for _, perm := range body.Permissions {
		p.field("PermType", " "+perm.Type.String())
		p.field("Key", strconv.Quote(perm.Key))
		p.field("RangeEnd", strconv.Quote(perm.End))
	}
	if c.Op == api.RoleList {
		parts := []string{`"Roles" :`}
		for _, role := range body.Roles {
			parts = append(parts, " ", strconv.Quote(role))
		}
		p.line(parts...)
	}
}

func (p *printer) jsonAuth(h api.Header, body *api.AuthReply) {
	var j jsonText
	j.open('{')
	j.header(h)
	j.bool("enabled", body.Enabled)
	j.uint("authRevision", body.Revision)
	j.strings("users", body.Users)
	j.strings("roles", body.Roles)
	if len(body.Permissions) > 0 {
		j.name("perm")
		j.open('[')
		for _, perm := range body.Permissions {
			j.open('{')
			j.uint("permType", uint64(perm.Type))
			j.bytes("key", perm.Key)
			j.bytes("range_end", perm.End)
			j.close('}')
		}
		j.close(']')
	}
	j.close('}')
	p.line(string(j))
}

func (p *printer) protobufAuth(h api.Header, body *api.AuthReply) {
	var m message
	m.message(1, headerMessage(h))
	m.bool(2, body.Enabled)
	m.uint(3, body.Revision)
	for _, name := range slices.Concat(body.Users, body.Roles) {
		m.string(2, name)
	}
	for _, perm := range body.Permissions {
		var one message
		one.uint(1, uint64(perm.Type))
		one.string(2, perm.Key)
		one.string(3, perm.End)
		m.message(2, one)
	}
	p.out.Write(m)
}
