package audit

import (
	"fmt"

	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
)

func silenced(m *moment, c claim.Silenced) error {
	if m.Network().Cut(c.From, c.To) || c.Until < m.Now() {
		return fmt.Errorf("the link from %v to %v is cut, or %v has passed", c.From, c.To, c.Until)
	}

	w := m.fork()
	pass(w, c.Until-w.Now())
	arrivals := 0
	records(w, func(r *journal.Record) {
		if r.Kind != journal.Received || r.Packet.Raft() == nil {
			return
		}
		if p := r.Packet; p.From == c.From && p.To == c.To && p.Sent > m.Now() && p.Sent < c.Until {
			arrivals++
		}
	})
	return unless(arrivals == 0, "%d messages from %v reach %v", arrivals, c.From, c.To)
}

func init() { register(silenced) }
