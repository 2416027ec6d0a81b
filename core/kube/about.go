package kube

import (
	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/kubeapi"
)

// What a server answers about itself: requests that are about no resource, with the address as their name.

// version is that of the Kubernetes whose answers these are.
const version = `{
  "major": "1",
  "minor": "37",
  "gitVersion": "v1.37.2",
  "platform": "linux/amd64"
}`

func (s *Server) about(c *call, out *Output) {
	switch q, isHealth := parseHealthQuery(c.req.Name); {
	case c.req.Name == "/version":
		s.respond(c, plainText(version), out)
	case c.req.Name == "/metrics":
		s.call(c, stepMeasured, api.Status{}, out)
	case isHealth:
		s.checkHealth(c, &q, out)
	default:
		s.refuse(c, noSuchResource(), out)
	}
}

func noSuchResource() *kubeapi.Status {
	return &kubeapi.Status{Code: 404, Reason: kubeapi.NotFound,
		Message: "the server could not find the requested resource"}
}
