package kube

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
)

// healthTimeout is how long a check waits for etcd (--etcd-healthcheck-timeout).
const healthTimeout = 2 * sim.Second

// The checks that can fail here. The others belong to parts of the API server that are not simulated, and pass.
const (
	checkEtcd          = "etcd"
	checkEtcdReadiness = "etcd-readiness"
	checkInformerSync  = "informer-sync"
)

// startupChecks are the checks that all three endpoints have, in the real server's order. A leading slash stands for
// "poststarthook/".
const startupChecks = "/start-apiserver-admission-initializer /generic-apiserver-start-informers " +
	"/priority-and-fairness-config-consumer /priority-and-fairness-filter /storage-object-count-tracker-hook " +
	"/start-apiextensions-informers /start-apiextensions-controllers /crd-informer-synced " +
	"/start-system-namespaces-controller /start-cluster-authentication-info-controller /storage-readiness " +
	"/start-legacy-token-tracking-controller /start-service-ip-repair-controllers " +
	"/scheduling/bootstrap-system-priority-classes /priority-and-fairness-config-producer /bootstrap-controller " +
	"/start-kubernetes-service-cidr-controller /aggregator-reload-proxy-client-cert /start-kube-aggregator-informers " +
	"/apiservice-status-local-available-controller /apiservice-status-remote-available-controller " +
	"/apiservice-registration-controller /apiservice-discovery-controller /kube-apiserver-autoregistration " +
	"autoregister-completion /apiservice-openapi-controller /apiservice-openapiv3-controller"

// healthQuery is a request to /healthz, /livez or /readyz.
type healthQuery struct {
	endpoint string
	checks   []string
	single   bool // the path names one check
	excluded []string
	verbose  bool
}

// parseHealthQuery reads an address such as /readyz?verbose or /livez/etcd. ok is false for any other address.
func parseHealthQuery(address string) (q healthQuery, ok bool) {
	path, query, _ := strings.Cut(address, "?")
	endpoint, check, single := strings.Cut(strings.TrimPrefix(path, "/"), "/")
	var checks string
	switch endpoint {
	case "healthz", "livez":
		checks = "ping log loopback-serving-certificate etcd " + startupChecks
	case "readyz":
		checks = "ping log etcd etcd-readiness informer-sync " + startupChecks + " shutdown"
	default:
		return q, false
	}
	q = healthQuery{endpoint: endpoint, single: single,
		checks: strings.Fields(strings.ReplaceAll(checks, " /", " poststarthook/"))}
	if single {
		ok, q.checks = slices.Contains(q.checks, check), []string{check}
		return q, ok
	}
	for pair := range strings.SplitSeq(query, "&") {
		name, value, _ := strings.Cut(pair, "=")
		q.verbose = q.verbose || name == "verbose"
		if name == "exclude" {
			q.excluded = append(q.excluded, strings.TrimSpace(value))
		}
	}
	return q, true
}

func (q *healthQuery) runs(check string) bool {
	return slices.Contains(q.checks, check) && !slices.Contains(q.excluded, check)
}

// checkHealth answers a health request, after reading from etcd if one of its checks does that.
func (s *Server) checkHealth(c *call, q *healthQuery, out *Output) {
	if q.runs(checkEtcd) || q.runs(checkEtcdReadiness) {
		s.call(c, stepHealthy, api.Range{Key: "/registry/health"}, out)
		return
	}
	s.respond(c, s.health(c, ""), out)
}

// health returns the response to a health request. etcdErr is the error of the read from etcd, if it failed.
func (s *Server) health(c *call, etcdErr string) kubeapi.Response {
	q, _ := parseHealthQuery(c.req.Name) // it was checked when the request arrived
	var report strings.Builder
	failure := ""
	for _, check := range q.checks {
		switch why := s.checkFailure(check, etcdErr); {
		case !q.runs(check):
			report.WriteString("[+]" + check + " excluded: ok\n")
		case why != "":
			failure = why
			report.WriteString("[-]" + check + " failed: reason withheld\n")
		default:
			report.WriteString("[+]" + check + " ok\n")
		}
	}
	var unknown []string
	for _, name := range slices.Compact(slices.Sorted(slices.Values(q.excluded))) {
		if !slices.Contains(q.checks, name) {
			unknown = append(unknown, strconv.Quote(name))
		}
	}
	if len(unknown) > 0 {
		report.WriteString("warn: some health checks cannot be excluded: no matches for " + strings.Join(unknown, ",") + "\n")
	}
	switch {
	case failure != "" && q.single:
		return unhealthy("internal server error: " + failure)
	case failure != "":
		return unhealthy(report.String() + q.endpoint + " check failed")
	case q.verbose:
		return plainText(report.String() + q.endpoint + " check passed\n")
	}
	return plainText("ok")
}

// checkFailure returns why a check fails, or "" if it passes.
func (s *Server) checkFailure(check, etcdErr string) string {
	switch check {
	case checkEtcd, checkEtcdReadiness:
		if etcdErr != "" {
			return "error getting data from etcd: " + etcdErr
		}
	case checkInformerSync:
		for _, t := range s.storages[kubeapi.Pods : kubeapi.Namespaces+1] {
			if _, ready := t.cache.Ready(); !ready {
				return "informers not started yet"
			}
		}
	}
	return ""
}

func unhealthy(body string) kubeapi.Response {
	return kubeapi.Response{Code: 500, Status: &kubeapi.Status{Code: 500, Reason: kubeapi.InternalError, Message: body}}
}

func plainText(body string) kubeapi.Response {
	return kubeapi.Response{Code: 200, Status: &kubeapi.Status{Success: true, Message: body}}
}
