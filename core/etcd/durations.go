package etcd

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/base/order"
)

// etcd_server_request_duration_seconds (etcdserver/v3_server.go). A write counts as a success once Raft has taken it,
// even if it then fails or times out.

// duration is one series of the metric.
type duration struct {
	kind    string
	success bool
	histogram
}

func (c *callCounters) time(t *turn, kind string, success bool, took sim.Time) {
	if kind == "" || !t.self.cfg.traits().RequestDurations {
		return
	}
	i := slices.IndexFunc(c.durations, func(d duration) bool { return d.kind == kind && d.success == success })
	if i < 0 {
		i, c.durations = len(c.durations), append(c.durations, duration{kind: kind, success: success})
	}
	c.durations[i].observe(timeRequest, took)
}

// timeProposal times a proposal that has ended, given the deadline that it had.
func (c *callCounters) timeProposal(t *turn, m api.Method, taken bool, deadline sim.Time) {
	c.time(t, m.Row().Applied, taken, t.now-deadline+t.self.cfg.RequestTimeout())
}

// timeRead times a read. A range includes its wait for the leader, and a transaction does not.
func (c *callCounters) timeRead(t *turn, a reader, resp *Response) {
	switch a.req.Call.(type) {
	case api.Range:
		c.time(t, "Range", resp.Err == "", t.now-a.since)
	case api.Txn:
		if resp.Err == "" || api.CodeOf(resp.Err) == api.OutOfRange {
			c.time(t, "ReadonlyTxn", resp.Err == "", 0)
		}
	}
}

func (p *page) durationFamilies(m *process) {
	labels := func(d duration) string {
		return `success="` + strconv.FormatBool(d.success) + `",type="` + d.kind + `"`
	}
	series := slices.Clone(m.server.requests.calls.durations)
	order.Sort(series, func(a, b duration) int { return cmp.Compare(labels(a), labels(b)) })
	p.begin("etcd_server_request_duration_seconds", "histogram", "How long a request takes, by type.")
	for _, d := range series {
		p.histogram(labels(d), timeRequest, d.counts[:], d.sum)
	}
}
