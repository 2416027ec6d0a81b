package kube

import (
	"sort"

	"github.com/etcdscope/etcdscope/core/kube/cache"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Latencies counts durations, each in the first of Bounds that it does not exceed.
type Latencies struct {
	Counts [len(Bounds) + 1]uint32 // the last: longer ones
	Sum    sim.Time
}

// Bounds are those of Kubernetes' histograms of requests, in milliseconds.
var Bounds = [...]int64{5, 25, 50, 100, 200, 400, 600, 800, 1000, 1250, 1500, 2000, 3000, 4000, 5000, 6000, 8000,
	10_000,
	15_000, 20_000, 30_000, 45_000, 60_000}

func (l *Latencies) add(d sim.Time, times int) {
	i := sort.Search(len(Bounds), func(i int) bool { return sim.Time(Bounds[i])*sim.Millisecond >= d })
	l.Counts[i] += uint32(times)
	l.Sum += d * sim.Time(times)
}

// Total returns how many there are.
func (l *Latencies) Total() int64 {
	n := int64(0)
	for _, c := range l.Counts {
		n += int64(c)
	}
	return n
}

// Counts is what a server counts about itself since its process began.
type Counts struct {
	Requests  [kubeapi.Delete + 1]Latencies // apiserver_request_duration_seconds, by verb; watches: until they were there
	Refused   int64                         // those of apiserver_request_total with a code of 4xx or 5xx
	Etcd      [5]Latencies                  // etcd_request_duration_seconds, by the operations below
	Errors    int64                         // etcd_request_errors_total
	Lists     int64                         // apiserver_cache_list_total
	Fetched   int64                         // apiserver_cache_list_fetched_objects_total
	Returned  int64                         // apiserver_cache_list_returned_objects_total
	Fallbacks int64                         // apiserver_watch_cache_consistent_read_total{fallback="true"}
}

// Operations are what a server asks of etcd, as its metrics call them.
var Operations = [...]string{"get", "list", "create", "update", "delete"}

// operation returns which of Operations a call waits for.
func (c *call) operation() int {
	switch {
	case c.step == stepPage:
		return 1
	case c.step == stepCreated:
		return 2
	case c.step == stepWritten && c.write.phase == removing:
		return 4
	case c.step == stepWritten:
		return 3
	}
	return 0
}

func (n *Counts) answered(now sim.Time, c *call, code int) {
	clients := max(c.req.Clients, 1)
	n.Requests[c.req.Verb].add(now-c.began, clients)
	if code >= 400 || code == 0 {
		n.Refused += int64(clients)
	}
}

func (n *Counts) listed(fetched, returned int) {
	n.Lists++
	n.Fetched += int64(fetched)
	n.Returned += int64(returned)
}

// Counts returns the figures.
func (s *Server) Counts() *Counts { return &s.counts }

// Cache returns the watch cache of a resource, to be looked at; nil: the server does not run. An on-demand
// resource that has no cache yet gets an empty one that is not ready.
func (s *Server) Cache(r kubeapi.Resource) *cache.Cache {
	switch t := s.storages.of(r.Type()); {
	case t != nil:
		return t.cache
	case s.running:
		return cache.New(0, r, s.chance)
	}
	return nil
}

// Metric is a figure as Kubernetes names it.
type Metric struct {
	Name   string
	Labels string // resource="pods"
	Value  int64
}

// Metrics returns the figures that are whole numbers; the durations are in Counts.
func (s *Server) Metrics() []Metric {
	list := s.usage.metrics()
	for _, t := range s.storages {
		if t == nil {
			continue
		}
		n, ring := t.cache.Counts(), t.cache.Ring()
		watchers := int64(0)
		for _, w := range t.cache.Watchers() {
			watchers += int64(max(w.Clients, 1))
		}
		for _, m := range [...]Metric{
			{Name: "apiserver_init_events_total", Value: n.Initial},
			{Name: "apiserver_longrunning_requests", Value: watchers},
			{Name: resourceObjects, Value: int64(t.cache.Objects().Len())},
			{Name: "apiserver_terminated_watchers_total", Value: n.Terminated},
			{Name: "apiserver_watch_cache_capacity", Value: int64(ring.Capacity)},
			{Name: "apiserver_watch_cache_capacity_decrease_total", Value: n.Shrunk},
			{Name: "apiserver_watch_cache_capacity_increase_total", Value: n.Grown},
			{Name: "apiserver_watch_cache_events_dispatched_total", Value: n.Dispatched},
			{Name: "apiserver_watch_cache_events_received_total", Value: n.Received},
			{Name: "apiserver_watch_cache_initializations_total", Value: n.Initializations},
			{Name: "apiserver_watch_cache_resource_version", Value: t.cache.Version()},
		} {
			if m.Name != resourceObjects || !t.of().Resource.OnDemand() {
				m.Labels = `resource="` + t.of().Names().Plural + `"`
				list = append(list, m)
			}
		}
	}
	for _, m := range [...]Metric{
		{Name: "apiserver_cache_list_fetched_objects_total", Value: s.counts.Fetched},
		{Name: "apiserver_cache_list_returned_objects_total", Value: s.counts.Returned},
		{Name: "apiserver_cache_list_total", Value: s.counts.Lists},
		{Name: "apiserver_watch_cache_consistent_read_total", Labels: `fallback="true"`, Value: s.counts.Fallbacks},
	} {
		list = append(list, m)
	}
	return append(list, s.counters.metrics()...)
}
