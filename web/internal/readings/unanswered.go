package readings

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/tr"
)

// Unanswered describes the writes that have waited unusually long, and those that have recently timed out. It
// returns "" if there are none. Such writes are in neither the store nor the latency figures.
func Unanswered(w *world.World) string {
	const long, recent, searched = 100 * sim.Millisecond, 10 * sim.Second, 2000
	count, members := 0, []string(nil)
	add := func(op *client.Operation) {
		if op.Request.Changes() && op.Endpoint != 0 {
			if count++; !slices.Contains(members, op.Endpoint.String()) {
				members = append(members, op.Endpoint.String())
				slices.Sort(members)
			}
		}
	}
	for _, c := range w.Clients() {
		if open := c.Open(); len(open) > 0 && w.Now()-open[0].Call > max(long, 40*Median(w.Preset().Fsync)) {
			for i := range open {
				if open[i].Endpoint == open[0].Endpoint || w.Now()-open[i].Call > long {
					add(&open[i])
				}
			}
		}
	}
	waiting := ""
	if count > 0 {
		waiting = tr.N(count, "%s write sent to %s is still waiting for a reply.",
			"%s writes sent to %s are still waiting for a reply.", text.Grouped(int64(count)), strings.Join(members, ", "))
	}
	count, members = 0, nil
	history := w.Observer().History()
	for i := history.Len() - 1; i >= max(history.First(), history.Len()-searched) &&
		history.Ref(i).Return > w.Now()-recent; i-- {
		if op := history.Ref(i); op.Outcome == client.Indeterminate && op.Request.Load != 0 {
			add(op)
		}
	}
	switch {
	case count == 0:
		return waiting
	case waiting != "":
		return waiting + " " + tr.T("Earlier ones got none.")
	}
	return tr.T("Some of the recent writes to %s got no reply.", strings.Join(members, ", "))
}
