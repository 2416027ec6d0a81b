package monitor

import (
	"github.com/etcdscope/etcdscope/core/chunk"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// ServerSample is what a Kubernetes API server reported at an instant. Its counters restart with its process.
type ServerSample struct {
	At sim.Time
	Up bool

	Requests, Failed       int64
	RequestTime            sim.Time // the sum over Requests
	EtcdRequests           int64
	EtcdTime               sim.Time
	Watchers, CachedEvents int64
}

// LookAtServer keeps a sample of an API server. The caller takes one whenever the members have been sampled.
func (m *Monitor) LookAtServer(h sim.Host, s ServerSample) {
	for len(m.servers) < h.Number() {
		m.servers = append(m.servers, chunk.List[ServerSample]{})
	}
	list := &m.servers[h.Number()-1]
	list.Append(s)
	if list.Len() >= samplesMost {
		// Keep every other sample, including the newest.
		var half chunk.List[ServerSample]
		for k := (list.Len() + 1) % 2; k < list.Len(); k += 2 {
			half.Append(list.At(k))
		}
		*list = half
	}
}

// ServerSeries returns what charts show of an API server.
func (m *Monitor) ServerSeries(h sim.Host) []Series {
	list := []Series{
		{Name: msg.Mark("requests"), About: msg.Mark("requests that the API server answered"),
			Metric: "apiserver_request_total", Unit: PerSecond},
		{Name: msg.Mark("request latency, average"), About: msg.Mark("how long clients waited for the API server"),
			Metric: "apiserver_request_duration_seconds", Unit: Micros},
		{Name: msg.Mark("failed requests"), About: msg.Mark("requests that were answered with a 4xx or 5xx code"),
			Metric: `apiserver_request_total{code=~"4..|5.."}`, Unit: PerSecond},
		{Name: msg.Mark("etcd latency, average"), About: msg.Mark("how long the API server waited for etcd"),
			Metric: "etcd_request_duration_seconds", Unit: Micros},
		{Name: msg.Mark("open watches"), About: msg.Mark("watches that clients have open on the API server"),
			Metric: "apiserver_longrunning_requests"},
		{Name: msg.Mark("events from etcd"), About: msg.Mark("changes that the watch caches received"),
			Metric: "apiserver_watch_cache_events_received_total", Unit: PerSecond},
	}
	if h.Number() > len(m.servers) {
		return list
	}

	const windowIntervals = 4 // as for the members' rates
	const noValue = -1
	samples, window := &m.servers[h.Number()-1], max(sim.Second, windowIntervals*m.every)
	from, restarted := 0, false
	skipped := make([]bool, len(list)) // for each series, whether the sample before had no value
	for k := 1; k < samples.Len(); k++ {
		now, previous := samples.Ref(k), samples.Ref(k-1)
		// A counter that has gone down shows a restart between two samples.
		if !now.Up || !previous.Up || now.EtcdRequests < previous.EtcdRequests || now.Requests < previous.Requests {
			from, restarted = k, true
			continue
		}
		for from < k-1 && now.At-samples.Ref(from).At > window {
			from++
		}
		before := samples.Ref(from)
		rate := func(grown int64) int64 { return grown * perSecondScale * int64(sim.Second) / int64(now.At-before.At) }
		mean := func(sum sim.Time, count int64) int64 {
			if count == 0 {
				return noValue
			}
			return int64(sum) / count
		}
		requests := now.Requests - before.Requests
		for i, value := range [...]int64{rate(requests), mean(now.RequestTime-before.RequestTime, requests),
			rate(now.Failed - before.Failed), mean(now.EtcdTime-before.EtcdTime, now.EtcdRequests-before.EtcdRequests),
			now.Watchers, rate(now.CachedEvents - before.CachedEvents)} {
			if value >= 0 {
				list[i].Points = append(list[i].Points,
					Point{At: now.At, Value: value, Anew: restarted, Gap: restarted || skipped[i]})
			}
			skipped[i] = value < 0
		}
		restarted = false
	}
	return list
}
