package api

import "github.com/etcdscope/etcdscope/core/pb"

func (a *Auth) fields(c *coder) {
	switch a.Op {
	case Authenticate, UserChangePassword:
		c.text(1, &a.User)
		c.text(2, &a.Password)
		c.text(3, &a.Secret)
	case UserAdd:
		c.text(1, &a.User)
		c.text(2, &a.Password)
		c.message(3, (*userOptions)(a))
		c.text(4, &a.Secret)
	case UserDelete, UserGet:
		c.text(1, &a.User)
	case UserGrantRole, UserRevokeRole:
		c.text(1, &a.User)
		c.text(2, &a.Role)
	case RoleAdd, RoleDelete, RoleGet:
		c.text(1, &a.Role)
	case RoleGrantPermission:
		c.text(1, &a.Role)
		c.message(2, &a.Permission)
	case RoleRevokePermission:
		c.text(1, &a.Role)
		c.text(2, &a.Permission.Key)
		c.text(3, &a.Permission.End)
	}
}

type userOptions Auth

func (o *userOptions) fields(c *coder) { c.flag(1, &o.NoPassword) }

func (p *Permission) fields(c *coder) {
	c.small(1, (*uint8)(&p.Type))
	c.text(2, &p.Key)
	c.text(3, &p.End)
	c.bad = c.bad || p.Type > PermitReadWrite
}

// CallerOf returns the caller in the header of a proposal that Decode accepts.
func CallerOf(data []byte) Caller { return headerOf(data).caller }

func authSize(body Body) int {
	b, is := body.(AuthReply)
	if !is {
		return 0
	}
	n := flagSize(b.Enabled) + pb.NumberSize(b.Revision) + pb.TextSize(b.Token)
	n += textsSize(b.Users...) + textsSize(b.Roles...)
	for _, p := range b.Permissions {
		n += pb.NestedSize(pb.NumberSize(uint64(p.Type)) + textsSize(p.Key, p.End))
	}
	return n
}
