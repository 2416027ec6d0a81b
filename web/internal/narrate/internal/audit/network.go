package audit

import (
	"fmt"

	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
)

func silenced(m *moment, c claim.Silenced) error {
	if m.Network().Cut(c.From, c.To) {
		return fmt.Errorf("the link from %v to %v is cut", c.From, c.To)
	}

	w := m.fork()
	pass(w, c.For)
	arrivals := 0
	records(w, func(r *journal.Record) {
		if r.Kind != journal.Received || r.Packet.Raft() == nil {
			return
		}
		if p := r.Packet; p.From == c.From && p.To == c.To && p.Sent > m.Now() && p.Sent < m.Now()+c.For {
			arrivals++
		}
	})
	return unless(arrivals == 0, "%d messages from %v reach %v", arrivals, c.From, c.To)
}

func init() { register(silenced) }
