// Package identity is a diagram of why a member cannot join: what it has, beside what the cluster has on record.
//
//	   n3 has              the cluster has
//	[ an empty log ]  ≠  [ n3 confirmed 9 entries ]
package identity

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/base/order"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/viewdef"
	"github.com/etcdscope/etcdscope/web/view"
)

// View is the identity diagram.
var View = viewdef.View{ID: "identity", Diagram: true, Pace: viewdef.Brisk,
	New: func() viewdef.Model { return &Model{} }}

// Model compares the last member with the cluster's record of it.
type Model struct {
	asked []string // keys of comparisons

	host, leader sim.Host
	others       []sim.Host // the rest of the cluster
	listed       bool       // the cluster has a member at the host
	joined       bool       // and it follows the leader
	rows         []row      // nil if no other member leads
	complaint    *etcd.LogLine
}

// Configure implements viewdef.Configurable. An option names the next thing to compare.
func (m *Model) Configure(option string) bool {
	if !slices.Contains(m.asked, option) {
		m.asked = append(m.asked, option)
	}
	return comparisons[option] != nil
}

// pair is the two parties. The leader speaks for the cluster.
type pair struct {
	world          *world.World
	host           sim.Host
	member, leader *etcd.Member
	record         *api.MemberInfo // nil if the cluster has no member at the host
}

// Project implements viewdef.Model.
func (m *Model) Project(r *run.Run, _ view.Lens) {
	w := r.World()
	*m = Model{asked: m.asked, host: sim.Member(len(w.Members()))}
	p := pair{world: w, host: m.host, member: w.Members()[m.host.Number()-1], leader: w.Leader()}
	if p.leader == nil || p.leader == p.member {
		return
	}

	for _, info := range p.leader.Roster() {
		if host := p.leader.HostOf(raft.ID(info.Member)); host == m.host {
			p.record = &info
		} else if host.IsMember() && host < m.host {
			m.others = append(m.others, host)
		}
	}
	order.Ascending(m.others)
	m.leader = inspect.Host(w, p.leader)
	m.listed = p.record != nil
	m.joined = m.listed && p.member.Up() && p.member.Node().Lead() == p.leader.ID()

	asked := m.asked
	if asked == nil {
		asked = []string{"cluster", "id"}
	}
	for _, name := range asked {
		row := comparisons[name](&p)
		m.rows = append(m.rows, row)
		if row.differs && m.complaint == nil {
			m.complaint = p.latestLine(row.symptom)
		}
	}
}

// latestLine returns the newest warning with a phrase that either party has logged since the last command, or nil.
func (p *pair) latestLine(phrase string) *etcd.LogLine {
	done := p.world.Commanded()
	for _, line := range slices.Backward(p.world.Logs(p.host, inspect.Host(p.world, p.leader))) {
		if len(done) > 0 && line.At >= done[len(done)-1].At && inspect.WarnsOf(&line, phrase) {
			return &line
		}
	}
	return nil
}
