package gateway

import (
	"cmp"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/json"
)

// CommonNameRefusal is the response to a client certificate with a common name while authentication is on. The gateway
// calls the member over a connection of its own, so it could not pass the name on.
const CommonNameRefusal = "CommonName of client sending a request against gateway will be ignored and not used as " +
	"expected\n"

func authCall(op api.AuthOp) func(*decoder, message) api.Call {
	return func(d *decoder, m message) api.Call {
		switch {
		case op == api.RoleAdd:
			return api.Auth{Op: op, Role: m.bytes("name")}
		case op == api.RoleGrantPermission:
			perm := m.get("perm")
			if perm.name == "" {
				d.fail(&unsupported.Error{What: `a grant without "perm"`,
					Instead: `etcd rejects it too. Add "perm": {"permType": "READ", "key": "Zm9v"}.`})
			}
			return api.Auth{Op: op, Role: m.bytes("name"), Permission: d.permission(perm.fields)}
		case op == api.UserChangePassword && m.bytes("password") == "" && m.bytes("hashedPassword") != "":
			d.fail(&unsupported.Error{What: `"hashedPassword"`, Instead: `Use "password".`})
		}
		return api.Auth{
			Op:         op,
			User:       cmp.Or(m.bytes("name"), m.bytes("user")),
			Role:       m.bytes("role"),
			Password:   m.bytes("password"),
			NoPassword: m.get("options").fields.flag("no_password"),
			Permission: d.permission(m),
		}
	}
}

func (d *decoder) permission(m message) api.Permission {
	kind := api.PermissionType(d.enum(m, "permType", "PermissionType"))
	return api.Permission{Type: kind, Key: m.bytes("key"), End: m.bytes("range_end")}
}

func addAuth(o *object, b *api.AuthReply) {
	o.flag("enabled", b.Enabled)
	o.unsigned("authRevision", b.Revision)
	o.text("token", b.Token)
	o.list("users", each(b.Users, json.String))
	o.list("roles", each(b.Roles, json.String))
	o.list("perm", each(b.Permissions, permission))
}

func permission(p api.Permission) json.Value {
	var o object
	if p.Type != api.PermitRead {
		o.text("permType", p.Type.String())
	}
	o.text("key", encode(p.Key))
	o.text("range_end", encode(p.End))
	return o.value()
}
