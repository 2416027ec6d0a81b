// Package access is the Access view: which keys each of etcd's users may read and write, and how the latest request
// compares with that.
//
//	                 mina             root           no user
//	prefix /shop/    ✓ read           read, write    no access
//	other keys       ✕ cannot read    read, write    no access
package access

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/viewdef"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/view"
)

// View is the Access view.
var View = viewdef.View{ID: "access", Title: tr.Mark("Access"), Occasional: true, Costly: true, Pace: viewdef.Brisk,
	Concerns: inspect.Calls[api.Auth], New: func() viewdef.Model { return &Model{} }}

const (
	root      = "root"
	usersMost = 6
)

// Model is the state of the view.
type Model struct {
	Down      bool     // no member is running
	Member    sim.Host // whose users these are
	Enabled   bool
	Revision  uint64
	Users     []string // all that exist
	Columns   []Column // some of the users, and then a client that is none of them
	Rows      []Row
	Request   *Request // nil if there has been none
	Warnings  []Warning
	IsExample bool // the example's user can log in
}

// Column is what one user may do.
type Column struct {
	Name, Roles string
	IsUser      bool
	Cells       []Cell // one for each row
}

// Cell is what a user may do with the keys of a row.
type Cell struct {
	Read, Write bool // with all of them
	Partly      bool // a permission that has no row of its own covers some of them
}

// Project implements viewdef.Model.
func (m *Model) Project(r *run.Run, _ view.Lens) {
	w := r.World()
	member := readings.Authority(w)
	*m = Model{}
	if !member.Up() {
		m.Down = true
		return
	}
	store := member.Auth()
	m.Member = inspect.Host(w, member)
	m.Enabled = store.Enabled()
	m.Revision = store.Revision()
	for _, user := range store.Users() {
		m.Users = append(m.Users, readings.Key(user.Name))
	}
	m.IsExample = store.CheckPassword(exampleUser, examplePassword) == ""
	if len(m.Users) == 0 {
		return
	}

	latest, lockedOut := requests(w, member)
	users := shownUsers(member, latest.user)
	regions := divide(member, users, latest)
	for _, g := range regions {
		m.Rows = append(m.Rows, g.row(member))
	}
	for _, user := range users {
		m.Columns = append(m.Columns, column(member, user, regions))
	}

	stranger := Column{Name: tr.T("no user"), Cells: make([]Cell, len(regions))}
	if latest.user != "" && !store.HasUser(latest.user) {
		stranger.Name = readings.Key(latest.user)
		stranger.Roles = tr.T("not a user")
	}
	m.Columns = append(m.Columns, stranger)

	if latest.Call != nil {
		m.Request = latest.describe(m.Member, member, regions)
		m.Request.Column = slices.Index(append(users, latest.user), latest.user)
	}
	if lockedOut.Call != nil {
		d := lockedOut.describe(m.Member, member, divide(member, []string{lockedOut.user}, lockedOut))
		line := d.Access.Line()
		m.Warnings = append(m.Warnings, Warning{Title: d.Title, Text: line.Text.And(line.Detail).String()})
	}
	if warning, found := outlivingWatch(w, member); found {
		m.Warnings = append(m.Warnings, warning)
	}
}

// shownUsers returns the users that get a column, among them the one who made the request. Root is of least interest.
func shownUsers(member *etcd.Member, asking string) (names []string) {
	for _, user := range member.Auth().Users() {
		if user.Name != root {
			names = append(names, user.Name)
		}
	}
	if member.Auth().HasUser(root) {
		names = append(names, root)
	}
	if slices.Index(names, asking) >= usersMost {
		names[usersMost-1] = asking
	}
	return slices.Clip(names[:min(len(names), usersMost)])
}

func column(member *etcd.Member, user string, regions []region) Column {
	store := member.Auth()
	roles := readings.Key(strings.Join(store.RolesOf(user), ", "))
	c := Column{Name: readings.Key(user), Roles: cmp.Or(roles, tr.T("no role")), IsUser: true}
	for _, g := range regions {
		c.Cells = append(c.Cells, g.cell(member, user))
	}
	return c
}

func (g region) cell(member *etcd.Member, user string) Cell {
	store := member.Auth()
	cell := Cell{Read: true, Write: true}
	for _, s := range g.parts {
		cell.Read = cell.Read && store.Covers(user, s.permission(api.PermitRead))
		cell.Write = cell.Write && store.Covers(user, s.permission(api.PermitWrite))
	}
	cell.Partly = slices.ContainsFunc(store.Granted(user), func(p api.Permission) bool {
		adds := !cell.Read && p.Type.Includes(api.PermitRead) || !cell.Write && p.Type.Includes(api.PermitWrite)
		return adds && slices.ContainsFunc(g.parts, spanOf(p).overlaps)
	})
	return cell
}
