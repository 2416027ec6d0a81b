package ctl

import (
	"strconv"

	"github.com/etcdscope/etcdscope/core/api"
)

// hexMemberReply prints the response of any member command with hexadecimal IDs, as etcdctl 3.7 does.
func (p *printer) hexMemberReply(h api.Header, b api.MembersReply, added bool) {
	var j jsonText
	hex := func(name string, id uint64) { j.field(name, strconv.Quote(memberID(id))) }
	member := func(m api.MemberInfo) {
		j.open('{')
		hex("ID", m.ID)
		j.memberAttributes(m)
		j.close('}')
	}
	j.open('{')
	j.name("header")
	j.open('{')
	hex("cluster_id", h.ClusterID)
	hex("member_id", h.MemberID)
	if h.RaftTerm != 0 {
		j.field("raft_term", unsigned(h.RaftTerm))
	}
	j.close('}')
	if added {
		j.name("member")
		member(b.Changed)
	}
	j.name("members")
	j.open('[')
	for _, m := range b.Members {
		member(m)
	}
	j.close(']')
	j.close('}')
	p.line(string(j))
}
