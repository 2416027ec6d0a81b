package kube_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/internal/testkit/kubetest"
)

// TestMetrics holds the figures after a few requests against what has happened.
func TestMetrics(t *testing.T) {
	c := kubetest.New(1)
	c.Start()
	c.Do(kubeapi.Request{Verb: kubeapi.Create, Resource: kubeapi.ConfigMaps, Namespace: "default",
		Body: `{"metadata":{"name":"a"}}`})
	c.Watch(kubeapi.Request{Resource: kubeapi.ConfigMaps, Clients: 10_000, Options: kubeapi.Options{ResourceVersion: "6"}})
	c.Do(kubeapi.Request{Verb: kubeapi.Delete, Resource: kubeapi.ConfigMaps, Namespace: "default", Name: "a"})
	c.Do(kubeapi.Request{Verb: kubeapi.List, Resource: kubeapi.ConfigMaps})
	var got []string
	for _, m := range c.Server.Metrics() {
		if m.Value != 0 && (m.Labels == "" || !strings.Contains(m.Labels, "resource=") ||
			strings.Contains(m.Labels, "configmaps")) {
			got = append(got, fmt.Sprintf("%s{%s} %d", m.Name, m.Labels, m.Value))
		}
	}
	want := `apiserver_longrunning_requests{resource="configmaps"} 10000
apiserver_watch_cache_capacity{resource="configmaps"} 100
apiserver_watch_cache_events_dispatched_total{resource="configmaps"} 2
apiserver_watch_cache_events_received_total{resource="configmaps"} 2
apiserver_watch_cache_initializations_total{resource="configmaps"} 1
apiserver_watch_cache_resource_version{resource="configmaps"} 7
apiserver_cache_list_total{} 1
etcd_requests_total{group="",operation="create",resource="configmaps"} 1
apiserver_request_total{code="201",group="",resource="configmaps",subresource="",verb="POST"} 1
apiserver_request_total{code="200",group="",resource="configmaps",subresource="",verb="WATCH"} 10000
etcd_requests_total{group="",operation="get",resource="configmaps"} 2
etcd_requests_total{group="",operation="delete",resource="configmaps"} 1
apiserver_request_total{code="200",group="",resource="configmaps",subresource="",verb="DELETE"} 1
apiserver_request_total{code="200",group="",resource="configmaps",subresource="",verb="LIST"} 1`
	if text := strings.Join(got, "\n"); text != want {
		t.Errorf("%s\nwant\n%s", text, want)
	}
	const written = `apiserver_request_duration_seconds_bucket{verb="POST",le="0.005"} 5
apiserver_request_duration_seconds_sum{verb="POST"} 0
apiserver_request_duration_seconds_count{verb="POST"} 5
`
	if text := c.Server.Exposition("apiserver_request"); !strings.Contains(text, written) {
		t.Errorf("%s\nis without\n%s", text, written)
	}
	if n := c.Server.Counts().Requests[kubeapi.Watch].Total(); n != 10_000 {
		t.Errorf("%d watches, want 10,000", n)
	}
}
