package console

import (
	"github.com/etcdscope/etcdscope/core/monitor"
	"github.com/etcdscope/etcdscope/core/sim"
)

// SampleServers gives the monitor the metrics of each API server. It changes nothing in the run.
func (c *Console) SampleServers(m *monitor.Monitor, at sim.Time) {
	for i := range c.servers {
		h := sim.Server(i + 1)
		s, paused := c.Server(h)
		sample := monitor.ServerSample{At: at, Up: s.Running() && !paused}
		if sample.Up {
			counts := s.Counts()
			sample.Failed = counts.Refused
			for verb := range counts.Requests {
				sample.Requests += counts.Requests[verb].Total()
				sample.RequestTime += counts.Requests[verb].Sum
			}
			for operation := range counts.Etcd {
				sample.EtcdRequests += counts.Etcd[operation].Total()
				sample.EtcdTime += counts.Etcd[operation].Sum
			}
			for _, r := range s.Cached() {
				sample.CachedEvents += s.Cache(r).Counts().Received
				for _, w := range s.Cache(r).Watchers() {
					sample.Watchers += int64(max(w.Clients, 1))
				}
			}
		}
		m.LookAtServer(h, sample)
	}
}
