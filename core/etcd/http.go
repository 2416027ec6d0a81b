package etcd

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/etcdlog"
)

// A member's HTTP endpoints (etcdserver/api/etcdhttp).

// HTTPResponse and HealthReads name the types of ServeHTTP for callers outside core/.
type (
	HTTPResponse = probe.Response
	HealthReads  = probe.Reads
)

const plainText = "text/plain; charset=utf-8"

// ServeHTTP responds to a GET of a path with its query. The process must be running. A health check depends on reads,
// which take time: called with timedOut nil, it only says which it needs.
func (m *Member) ServeHTTP(now sim.Time, target string, timedOut *probe.Reads, out *Output) probe.Response {
	path, query, _ := strings.Cut(target, "?")
	h := health{turn: m.turn(now, out), query: strings.Split(query, "&"), timedOut: timedOut, serving: m.Serving()}
	switch root, _, _ := strings.Cut(strings.TrimPrefix(path, "/"), "/"); {
	case path == "/version":
		release, cluster := m.self.cfg.traits().Release, h.applier.cluster.version
		storage := cmp.Or(cluster, "3.5.0") // etcd takes a database that has no version yet for one of 3.5.
		return probe.Response{Status: 200, ContentType: "application/json", Body: `{"etcdserver":"` + release +
			`","etcdcluster":"` + cmp.Or(cluster, "not_decided") + `","storage":"` + storage + `"}`}
	case path == "/metrics":
		return probe.Response{Status: 200, ContentType: "text/plain; version=0.0.4; charset=utf-8", Body: m.Exposition("")}
	case path == "/health":
		return h.health()
	case root == "livez":
		return h.checks(path, "serializable_read")
	case root == "readyz":
		return h.checks(path, "data_corruption", "serializable_read", "linearizable_read", "non_learner")
	}
	return notFound()
}

func notFound() probe.Response {
	return probe.Response{Status: 404, ContentType: plainText, Body: "404 page not found\n"}
}

// health is one request to a health endpoint.
type health struct {
	turn
	query    []string
	timedOut *probe.Reads
	needs    probe.Reads
	serving  bool
}

// read reports whether a read fails. Until the reads have been tried, it records that this one is needed.
func (h *health) read(serializable bool) (fails bool) {
	if serializable && !h.serving {
		return false // The read is local, but no client could try it yet.
	}
	if h.timedOut == nil {
		// A learner serves linearizable reads only over HTTP, so the one that is tried for it must be serializable.
		serializable = serializable || h.loop.isLearner(h.self.id)
		h.needs.Serializable = h.needs.Serializable || serializable
		h.needs.Linearizable = h.needs.Linearizable || !serializable
		return false
	}
	return h.timedOut.Serializable || !serializable && (h.timedOut.Linearizable || h.loop.lead == raft.None)
}

func (h *health) health() probe.Response {
	serializable, reason := slices.Contains(h.query, "serializable=true"), ""
	for _, a := range h.applier.activeAlarms(api.AlarmNone) {
		if name := alarmNames[a.Alarm]; reason == "" && !slices.Contains(h.query, "exclude="+name) {
			reason = "ALARM " + name
			h.log(etcdlog.HealthAlarm).Text("alarm", h.alarmText(a))
		}
	}
	switch {
	case reason != "":
	case !serializable && h.loop.lead == raft.None && h.timedOut == nil:
		reason = "RAFT NO LEADER"
		h.log(etcdlog.HealthNoLeader)
	case h.read(serializable):
		reason = "RANGE ERROR:" + api.ErrDeadline
		h.log(etcdlog.HealthRange).Text("error", api.ErrDeadline)
	default:
		return probe.Response{Status: 200, ContentType: plainText, Body: `{"health":"true","reason":""}`, Needs: h.needs}
	}
	body := `{"health":"false","reason":"` + reason + `"}`
	h.log(etcdlog.HealthFailed).Text("output", body).Number("status-code", 503)
	return probe.Response{Status: 503, ContentType: plainText, Body: body + "\n"}
}

// checks serves /livez or /readyz, or one of their checks. etcd lists the checks in random order.
func (h *health) checks(path string, names ...string) probe.Response {
	if _, one, ok := strings.Cut(path[1:], "/"); !ok {
		names = slices.DeleteFunc(names, func(name string) bool { return slices.Contains(h.query, "exclude="+name) })
	} else if slices.Contains(names, one) {
		names = []string{one}
	} else {
		return notFound()
	}
	report, failed := "", false
	for _, name := range names {
		if failure := h.check(name); failure != "" {
			report, failed = report+"[-]"+name+" failed: "+failure+"\n", true
		} else {
			report += "[+]" + name + " ok\n"
		}
	}
	switch {
	case h.needs != probe.Reads{}:
		return probe.Response{Needs: h.needs}
	case failed:
		h.log(etcdlog.HealthCheckFailed).Text("path", path).Text("reason", report).Number("status-code", 503)
		return probe.Response{Status: 503, ContentType: plainText, Body: report + "\n"}
	case !slices.ContainsFunc(h.query, func(q string) bool { return q == "verbose" || strings.HasPrefix(q, "verbose=") }):
		report = ""
	}
	return probe.Response{Status: 200, ContentType: plainText, Body: report + "ok\n"}
}

func (h *health) check(name string) (failure string) {
	switch {
	case name == "data_corruption" && h.applier.alarms.any(api.AlarmCorrupt):
		return "alarm activated: CORRUPT"
	case name == "non_learner" && h.loop.isLearner(h.self.id):
		return "not supported for learner"
	case strings.HasSuffix(name, "_read") && h.read(name == "serializable_read"):
		return api.ErrTimeout
	}
	return ""
}
