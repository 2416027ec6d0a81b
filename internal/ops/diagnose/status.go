package diagnose

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/diagnose/input"
)

// These rules read the cluster's state at one moment: etcdctl's output and the gauges.

// allFollow reports whether there is a status for what may be every member, and none is the leader. Releases before 3.4
// have no other way to show that.
func (a *Analysis) allFollow() bool {
	return len(a.in.Statuses) >= max(usualSize, a.roster.voters) &&
		!slices.ContainsFunc(a.in.Statuses, func(s input.Status) bool { return s.Leader || s.Failed || s.NoLeader })
}

func noneIsLeader(a *Analysis, e *Evidence) {
	if with, _ := a.leadership(); with.Lines == nil && a.allFollow() {
		for _, s := range a.in.Statuses {
			e.quote(s.Line)
		}
	}
}

// leadership returns the lines in which a member says that it has a leader, and those in which it says it has none.
func (a *Analysis) leadership() (with, without Evidence) {
	allFollow := a.allFollow()
	for _, s := range a.in.Statuses {
		if s.NoLeader {
			without.quote(s.Line)
			without.blame(a.roster.at(s.Endpoint))
		} else if !s.Failed && !allFollow {
			with.quote(s.Line)
		}
	}
	for _, h := range a.in.Healths {
		if h.Healthy {
			with.quote(h.Line)
		}
	}
	for _, g := range a.in.Gauges[input.HasLeader] {
		if g.Value == 0 {
			without.quote(g.Line)
		} else {
			with.quote(g.Line)
		}
	}
	return with, without
}

func someHaveNoLeader(a *Analysis, e *Evidence) {
	if with, without := a.leadership(); with.Lines != nil && without.Lines != nil {
		*e = without
		e.quote(with.Lines[0])
	}
}

func noneHasLeader(a *Analysis, e *Evidence) {
	if with, without := a.leadership(); with.Lines == nil {
		e.Lines = without.Lines
	}
}

func quorumWorks(a *Analysis, e *Evidence) {
	var ended Evidence
	majorityReturned(a, &ended)
	if ended.Lines == nil {
		with, _ := a.leadership()
		e.Lines = with.Lines[:min(1, len(with.Lines))]
	}
}

// silent returns the endpoints that answered neither a status request nor a health check, and the number of endpoints.
func (a *Analysis) silent() (e Evidence, endpoints int) {
	answered := map[string]bool{}
	for _, s := range a.in.Statuses {
		answered[s.Endpoint] = answered[s.Endpoint] || !s.Failed
	}
	for _, h := range a.in.Healths {
		if h.Endpoint != "" {
			// An error about an alarm or a learner comes from the member, so it has answered.
			answered[h.Endpoint] = answered[h.Endpoint] || h.Healthy || containsAny(h.Error, "alarm", "Alarm", "learner")
		}
	}
	add := func(endpoint string, l input.Line) {
		if endpoint != "" && !answered[endpoint] {
			e.quote(l)
			e.blame(a.roster.at(endpoint))
		}
	}
	for _, s := range a.in.Statuses {
		add(s.Endpoint, s.Line)
	}
	for _, h := range a.in.Healths {
		add(h.Endpoint, h.Line)
	}
	return e, len(answered)
}

func endpointSilent(a *Analysis, e *Evidence) { *e, _ = a.silent() }

func mostEndpointsSilent(a *Analysis, e *Evidence) {
	with, _ := a.leadership()
	if found, endpoints := a.silent(); with.Lines == nil && endpoints > 1 && 2*len(found.Members) >= endpoints {
		*e = found
		e.Detail = msg.New("%d of %d members", len(found.Members), endpoints)
	}
}

// endpointHangs finds that etcdctl's status request timed out without any error from the connection.
func endpointHangs(a *Analysis, e *Evidence) {
	if a.hit("client-timeout").count > 0 && a.hit("client-refused").count+a.hit("client-unroutable").count == 0 {
		for _, s := range a.in.Statuses {
			if s.Failed && slices.ContainsFunc(a.hit("client-timeout").lines, isClientLog) {
				e.quote(s.Line)
				e.blame(a.roster.at(s.Endpoint))
			}
		}
	}
}

// isClientLog reports whether a line is the client library's own, which has the connection's error if there was one.
func isClientLog(l input.Line) bool { return strings.Contains(l.Text, "retrying of unary invoker") }

// endpointNotListed finds an endpoint that does not answer and belongs to no member, while all members answer.
func endpointNotListed(a *Analysis, e *Evidence) {
	found, endpoints := a.silent()
	if len(a.in.Members) > 0 && endpoints-len(found.Members) == len(a.in.Members) {
		*e = found
	}
}

// endpointSlow finds a member that is running and has a leader, but fails the health check or is far slower at it than
// another member.
func endpointSlow(a *Analysis, e *Evidence) {
	const slack, maxHealthTime = 400 * millisecond, second
	fastest := int64(minute)
	for _, h := range a.in.Healths {
		if h.Healthy {
			fastest = min(fastest, h.Took)
		}
	}
	for _, h := range a.in.Healths {
		runs := slices.ContainsFunc(a.in.Statuses, func(s input.Status) bool {
			return s.Endpoint == h.Endpoint && !s.Failed && !s.NoLeader
		})
		slow := h.Healthy && h.Took > min(slack+2*fastest, maxHealthTime)
		fails := !h.Healthy && runs && !containsAny(h.Error, "Alarm", "learner")
		if slow || strings.Contains(h.Error, "fetch the alarm") || fails {
			e.quote(h.Line)
			e.blame(a.roster.at(h.Endpoint))
		}
	}
}

func unstarted(a *Analysis, e *Evidence) {
	for _, m := range a.in.Members {
		if m.Name == "" && (!m.Learner || a.hit("learner").count+a.hit("learner-behind").count == 0) {
			e.quote(m.Line)
			e.blame(m.ID)
			e.vague = m.Learner // It does no harm, and is often just about to start.
		}
	}
}

func learnerListed(a *Analysis, e *Evidence) {
	for _, m := range a.in.Members {
		if m.Learner {
			e.quote(m.Line)
			e.blame(cmp.Or(m.Name, m.ID))
		}
	}
}

// unpublished finds a founding member that has never joined. It has its name from --initial-cluster, so etcdctl calls
// it started, but it has not published its client URLs.
func unpublished(a *Analysis, e *Evidence) {
	for _, m := range a.in.Members {
		if m.Name != "" && m.ClientURLs == "" {
			e.quote(m.Line)
			e.blame(m.Name)
		}
	}
}

// differ adds the first two status rows for which a property has different values.
func (a *Analysis) differ(e *Evidence, property func(*input.Status) string) {
	var first *input.Status
	for i := range a.in.Statuses {
		if s := &a.in.Statuses[i]; property(s) != "" {
			first = cmp.Or(first, s)
			if property(s) != property(first) {
				e.quote(first.Line, s.Line)
				return
			}
		}
	}
}

func clusterIDsDiffer(a *Analysis, e *Evidence) {
	a.differ(e, func(s *input.Status) string { return s.Cluster })
}

func versionsDiffer(a *Analysis, e *Evidence) {
	a.differ(e, func(s *input.Status) string { return s.Version[:min(len("3.6"), len(s.Version))] })
}

// revisionsDiffer finds two members whose revisions are further apart than their logs. An entry adds at most one.
func revisionsDiffer(a *Analysis, e *Evidence) {
	const inFlight = 100 // A status is not read at one instant.
	for _, s := range a.in.Statuses {
		if first := a.in.Statuses[0]; s.Revision > 0 && first.Revision > 0 && s.Applied > 0 && s.Cluster == first.Cluster &&
			distance(s.Revision, first.Revision) > distance(s.Applied, first.Applied)+inFlight {
			e.quote(first.Line, s.Line)
		}
	}
}

func twoLeaders(a *Analysis, e *Evidence) {
	a.differ(e, func(s *input.Status) string {
		// An endpoint that has two rows was asked twice, and the leader may have changed in between.
		if s.Leader && !slices.ContainsFunc(a.in.Statuses, func(t input.Status) bool { return t.ID == s.ID && !t.Leader }) {
			return s.ID
		}
		return ""
	})
}

func logLag(a *Analysis, e *Evidence) {
	const far = 5000
	leader := slices.IndexFunc(a.in.Statuses, func(s input.Status) bool { return s.Leader })
	for _, s := range a.in.Statuses {
		if leader >= 0 && s.Index > 0 && !s.Leader && !s.NoLeader && a.in.Statuses[leader].Index-s.Index > far {
			e.quote(s.Line, a.in.Statuses[leader].Line)
			e.blame(a.roster.at(s.Endpoint))
		}
	}
}

func pending(a *Analysis, e *Evidence) {
	const many = 200
	for _, g := range a.in.Gauges[input.Pending] {
		if g.Value >= many {
			e.quote(g.Line)
		}
	}
}

// applyLag finds a member near the gap of 5,000 entries at which etcd rejects requests.
func applyLag(a *Analysis, e *Evidence) {
	const far = 1000
	for _, s := range a.in.Statuses {
		if s.Applied > 0 && s.Index-s.Applied >= far {
			e.quote(s.Line)
			e.blame(a.roster.at(s.Endpoint))
		}
	}
	applied := a.in.Gauges[input.Applied]
	for i, committed := range a.in.Gauges[input.Committed] {
		if i < len(applied) && committed.Value-applied[i].Value >= far {
			e.quote(committed.Line, applied[i].Line)
		}
	}
}

// database is the sizes of a member's database. Those that are not known are 0.
type database struct {
	size, inUse, quota int64
	lines              []input.Line
	at                 int64
}

func (d *database) observe(e *input.Entry) {
	if size := input.NumberAfter(e.Field("current-db-size-bytes"), ""); size > 0 && e.At >= d.at {
		*d = database{size: size, inUse: input.NumberAfter(e.Field("current-db-size-in-use-bytes"), ""),
			lines: []input.Line{e.Line.Quote()}, at: e.At}
	}
}

// databases returns the sizes from the status rows and the metrics, or else the last ones in the logs.
func (a *Analysis) databases() (list []database) {
	quota := input.NumberAfter(a.config.flags["quota-backend-bytes"], "")
	for _, g := range a.in.Gauges[input.Quota] {
		quota = g.Value
	}
	for _, s := range a.in.Statuses {
		if s.Size > 0 {
			list = append(list, database{s.Size, s.InUse, cmp.Or(s.Quota, quota), []input.Line{s.Line}, 0})
		}
	}
	inUse := a.in.Gauges[input.DBInUse]
	for i, g := range a.in.Gauges[input.DBSize] {
		d := database{size: g.Value, quota: quota, lines: []input.Line{g.Line}}
		if i < len(inUse) {
			d.inUse, d.lines = inUse[i].Value, append(d.lines, inUse[i].Line)
		}
		list = append(list, d)
	}
	if !slices.ContainsFunc(list, func(d database) bool { return d.inUse > 0 }) && a.sizes.size > 0 {
		a.sizes.quota = quota
		list = append(list, a.sizes)
	}
	return list
}

// mostlyFree finds free space that matters. Half of a small database is often free, and is reused soon.
func mostlyFree(a *Analysis, e *Evidence) {
	const largeFree, minFree = 100e6, 8e6 // bytes
	for _, d := range a.databases() {
		free := d.size - d.inUse
		halfFree, fourFifthsFree := 2*free >= d.size, 5*free >= 4*d.size
		halfOfQuota := d.quota > 0 && 2*d.size >= d.quota
		if d.inUse > 0 && (halfFree && (free >= largeFree || halfOfQuota) || fourFifthsFree && free >= minFree) {
			e.quote(d.lines...)
			e.Detail = msg.New("%s in use of %s", byteSize(d.inUse), byteSize(d.size))
			e.Space = Space{d.size, d.inUse, d.quota}
		}
	}
}

func nearQuota(a *Analysis, e *Evidence) {
	const defaultQuota = 2 << 30
	for _, d := range a.databases() {
		quota := cmp.Or(d.quota, defaultQuota)
		nearlyFull := 5*d.size >= 4*quota
		mostlyInUse := d.inUse == 0 || 2*d.inUse > d.size // as far as the input shows
		// A file far beyond the default shows that the quota has been raised, but not to what.
		quotaApplies := d.quota > 0 || d.size < quota+quota/20
		if nearlyFull && mostlyInUse && quotaApplies {
			e.quote(d.lines...)
			e.Detail = msg.New("%s, with a quota of %s", byteSize(d.size), byteSize(quota))
			e.Space = Space{d.size, d.inUse, quota}
		}
	}
}
