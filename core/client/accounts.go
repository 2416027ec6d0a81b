package client

import (
	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/internal/auth"
)

// accounts is a step of auth enable or user get --detail (etcdctl auth_command.go, user_command.go).
type accounts struct{ *step }

func (d accounts) begin() {
	if d.Kind == EnableAuth {
		d.deadline = d.limit()
	}
	d.call(d.Call)
}

func (d accounts) call(c api.Call) {
	d.ask(Ask{Purpose: Purpose{Part: account}, Call: c, NoDeadline: d.Kind == DescribeUser})
}

func (d accounts) onOutcome(op *Operation) {
	c := op.Request.Call.(api.Auth)
	switch {
	case op.Err == api.ErrRootRoleNotExist: // etcdctl creates and grants the role, but fails if it already exists.
		d.call(api.Auth{Op: api.RoleAdd, Role: auth.Root})
	case op.Err != "":
		d.fail("", op.Err)
	case c.Op == api.RoleAdd:
		d.call(api.Auth{Op: api.UserGrantRole, User: auth.Root, Role: auth.Root})
	case c.Op == api.UserGrantRole:
		d.call(d.Call)
	case c.Op == api.UserGet:
		d.roles = op.Response.Body.(api.AuthReply).Roles
		if d.FirstRoleOnly {
			d.roles = d.roles[:min(len(d.roles), 1)]
		}
		d.printAndContinue(Report{Text: "User: " + c.User + "\n"})
	default:
		d.printAndContinue(Report{Call: c, Reply: op.Response.Reply})
	}
}

func (d accounts) printAndContinue(r Report) {
	r.Done = len(d.roles) == 0
	d.report(r)
	if r.Done {
		return
	}
	d.report(Report{Text: "\n"})
	d.call(api.Auth{Op: api.RoleGet, Role: d.roles[0]})
	d.roles = d.roles[1:]
}
