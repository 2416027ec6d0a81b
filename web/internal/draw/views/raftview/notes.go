package raftview

import (
	"github.com/etcdscope/etcdscope/core/raft/tracker"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/raftcard"
)

// noteOptimism explains a nextIndex that has moved past entries that the follower has not acknowledged.
func (m *Model) noteOptimism() {
	x := m.Message
	if x == nil || x.Note != "" || x.From != m.Leader && x.To != m.Leader {
		return
	}
	for i := range m.Rows {
		row := &m.Rows[i]
		if m.isAbout(i) && row.Flow == tracker.Replicate.String() && row.Next > row.Match+1 {
			leader, _ := sim.ParseHost(m.Leader)
			x.Note = raftcard.Optimism(leader, sim.Member(i+1)).String()
		}
	}
}
