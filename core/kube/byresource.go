package kube

import (
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/core/kubeapi"
)

// The counters that have a resource among their labels.

// series identifies one of them.
type series struct {
	name, group, resource string
	operation             string // of a request to etcd
	verb, subresource     string // of a request to the API server, as is the code
	code                  int
}

type counter struct {
	series
	count int64
}

// counters are in the order in which they were first used.
type counters []counter

func (l *counters) add(s series, of kubeapi.Type, n int) {
	if of.Resource == kubeapi.NoResource || of.Resource == kubeapi.CustomResources && of.Custom == nil {
		return
	}
	s.group, s.resource = of.Names().Group, of.Names().Plural
	i := slices.IndexFunc(*l, func(c counter) bool { return c.series == s })
	if i < 0 {
		i, *l = len(*l), append(*l, counter{series: s})
	}
	(*l)[i].count += int64(n)
}

// askedEtcd counts a request to etcd that a call has made.
func (l *counters) askedEtcd(c *call, failed bool) {
	of, operation := c.req.Type(), Operations[c.operation()]
	switch c.step {
	case stepNamespace:
		of = kubeapi.Namespaces.Type()
	case stepDefinition:
		of = kubeapi.CustomResourceDefinitions.Type()
	default:
	}
	l.add(series{name: "etcd_requests_total", operation: operation}, of, 1)
	if failed {
		l.add(series{name: "etcd_request_errors_total", operation: operation}, of, 1)
	}
}

// answered counts a request that the server has answered.
func (s *Server) answered(c *call, code int, out *Output) {
	s.counts.answered(out.now, c, code)
	s.counters.add(series{name: "apiserver_request_total", verb: methods[c.req.Verb], subresource: c.req.Sub, code: code},
		c.req.Type(), max(c.req.Clients, 1))
}

func (l counters) metrics() (list []Metric) {
	for _, c := range l {
		labels := `group="` + c.group + `",operation="` + c.operation + `",resource="` + c.resource + `"`
		if c.operation == "" {
			labels = `code="` + strconv.Itoa(c.code) + `",group="` + c.group + `",resource="` + c.resource +
				`",subresource="` + c.subresource + `",verb="` + c.verb + `"`
		}
		list = append(list, Metric{c.name, labels, c.count})
	}
	return list
}
