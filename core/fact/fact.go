package fact

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/internal/filler"
	"github.com/etcdscope/etcdscope/core/monitor"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/observer"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// Of looks up what an expression of a script names; false if it has no value now, as the leader when there is none. The
// facts and what they mean are listed by script.Help. A member that is down shows only that it is down.
func Of(w *world.World, f script.Fact) (string, bool) {
	if f.Of == "" {
		return ofAll(w, f)
	}
	h, err := w.Host(f.Of)
	switch {
	case err != nil:
		return "", false
	case f.Name == "site":
		return siteOf(w, h)
	case h.IsClient():
		return ofClient(w, h, f)
	case h.IsServer():
		return ofServer(w, h, f)
	}
	m := w.Members()[h.Number()-1]
	switch f.Name {
	case "rate":
		return strconv.FormatInt(w.Observer().Monitor().Rate(h, etcd.Puts), 10), true
	case "match", "next":
		return progress(w.Leader(), m.ID(), f.Name)
	case "sending":
		other := func(x world.Flight) bool { return x.From != h || x.Kind() != f.Key }
		return strconv.Itoa(len(slices.DeleteFunc(w.InFlight(), other))), true
	}
	return ofMember(m, f)
}

func siteOf(w *world.World, h sim.Host) (string, bool) {
	name := w.Network().Topology.NameOf(h)
	return name, name != ""
}

// progress is what a leader, if there is one, knows of a member's log.
func progress(leader *etcd.Member, of raft.ID, name string) (string, bool) {
	if leader == nil {
		return "", false
	}
	p, known := leader.Node().ProgressOf(of)
	if name == "next" {
		return strconv.FormatUint(uint64(p.Next), 10), known
	}
	return strconv.FormatUint(uint64(p.Match), 10), known
}

func alert(w *world.World, name string) string {
	state := "inactive"
	for _, a := range w.Observer().Alerts(w.Now(), w.Members()) {
		if a.Name == name && a.Firing {
			return "firing"
		} else if a.Name == name {
			state = "pending"
		}
	}
	return state
}

func nameOf(id raft.ID) (string, bool) {
	if id == raft.None {
		return "", false
	}
	return sim.Member(id.Machine()).String(), true
}

func ofAll(w *world.World, f script.Fact) (string, bool) {
	switch f.Name {
	case "leader":
		for i, m := range w.Members() {
			if m == w.Leader() {
				return sim.Member(i + 1).String(), true
			}
		}
		return "", false
	case "leader-site":
		return siteOf(w, sim.Member(slices.Index(w.Members(), w.Leader())+1))
	case "leaders":
		n := 0
		for _, m := range w.Members() {
			if m.Leads() {
				n++
			}
		}
		return strconv.Itoa(n), true
	case "term":
		return strconv.FormatUint(uint64(MaxTerm(w)), 10), true
	case "leaderless":
		return millis(w.Observer().Timeline().Leaderless(w.Now())), true
	case "alert":
		return alert(w, f.Key), slices.ContainsFunc(monitor.Alerts[:], func(a monitor.Alert) bool { return a.Name == f.Key })
	case "written":
		return strconv.FormatInt(w.Observer().Written(), 10), true
	case "branches":
		return "1", true // core/run knows of others
	case "newest":
		return "true", true
	case "violation":
		if w.Broken() == nil {
			return "", false
		}
		return w.Broken().Rule.String(), true
	case "violations":
		if w.Broken() != nil {
			return "1", true // a run ends with its first
		}
		return "0", true
	}
	m := w.Observer().Newest(w.Members())
	if m == nil {
		return "", false
	}
	return ofStore(m.Store(), f)
}

// ofStore looks into a key-value store.
func ofStore(s *mvcc.Store, f script.Fact) (string, bool) {
	if f.Name == "revision" {
		return strconv.FormatInt(s.Revision(), 10), true
	}
	res, err := s.Range(f.Key, "", mvcc.RangeOptions{})
	if f.Name != "value" || err != nil || len(res.KVs) == 0 {
		return "", false
	}
	return filler.Expand(res.KVs[0].Value), true
}

// logTerms lists the terms at the end of a member's log. It is bounded because a condition is read after every turn.
func logTerms(m *etcd.Member) (string, bool) {
	const most = 100
	wal := m.Directory().WAL()
	last, _ := wal.Synced()
	entryAt := wal.EntryAt
	if m.Up() {
		last, entryAt = m.Node().LastIndex(), m.Node().EntryAt
	}

	var terms []string
	for i := last - min(last, most) + 1; i <= last; i++ {
		if e, ok := entryAt(i); ok {
			terms = append(terms, strconv.FormatUint(uint64(e.Term), 10))
		}
	}
	return strings.Join(terms, ","), len(terms) > 0
}

func ofMember(m *etcd.Member, f script.Fact) (string, bool) {
	switch {
	case f.Name == "up":
		return strconv.FormatBool(m.Up()), true
	case f.Name == "paused":
		return strconv.FormatBool(m.Paused()), true
	case f.Name == "log":
		return logTerms(m)
	case !m.Up():
		return "", false
	}
	n := m.Node()
	switch f.Name {
	case "role":
		if slices.Contains(n.Conf().Learners, n.ID()) {
			return "learner", true
		}
		return roleNames[n.Role()], true
	case "term":
		return strconv.FormatUint(uint64(n.Term()), 10), true
	case "commit":
		return strconv.FormatUint(uint64(n.Commit()), 10), true
	case "applied":
		return strconv.FormatUint(uint64(m.Applied()), 10), true
	case "last":
		return strconv.FormatUint(uint64(n.LastIndex()), 10), true
	case "first":
		return strconv.FormatUint(uint64(n.FirstIndex()), 10), true
	case "leader":
		return nameOf(n.Lead())
	case "vote":
		return nameOf(n.Vote())
	case "compact":
		return strconv.FormatInt(m.Store().CompactRevision(), 10), true
	case "rows":
		return strconv.Itoa(m.Store().Rows()), true
	case "leases":
		return strconv.Itoa(m.Lessor().Len()), true
	case "watchers":
		return strconv.Itoa(m.Hub().Counts().Watchers), true
	case "alarms":
		return strconv.Itoa(len(m.Alarms())), true
	case "snapshot":
		const name = "etcd_network_snapshot_receive_success"
		n, _ := metric(m.Exposition(name), name)
		return cmp.Or(n, "0"), true
	case "metric":
		return metric(m.Exposition(f.Key), f.Key)
	}
	return ofStore(m.Store(), f)
}

var roleNames = [...]string{
	raft.Follower: "follower", raft.Candidate: "candidate", raft.Leader: "leader", raft.PreCandidate: "pre-candidate",
}

var outcomeNames = [...]string{
	client.Waiting: "waiting", client.Acknowledged: "acknowledged", client.Failed: "failed",
	client.Indeterminate: "indeterminate",
}

func ofClient(w *world.World, h sim.Host, f script.Fact) (string, bool) {
	name := f.Name
	switch name {
	case "working":
		return ofControllers(w.Console().Controllers(h)), true
	case "answered", "failed", "took":
		if list := w.Console().Requests(h); len(list) > 0 || name == "answered" {
			return ofRequests(list, name)
		}
	case "synced", "objects", "rv", "states", "requests":
		return ofInformers(w.Console().Informers(h), f)
	case "watching", "events", "seen":
		return ofWatches(w, h, name), true
	case "holding":
		return strconv.Itoa(holding(w.Clients()[h.Number()-1])), true
	case "expired":
		return strconv.Itoa(expired(w.Observer().Sessions(h))), true
	case "member":
		return w.Clients()[h.Number()-1].MemberInUse().String(), true
	case "listed":
		return listed(w, h)
	case "paused":
		return strconv.FormatBool(w.Paused(h)), true
	case "output":
		return w.Console().Output(h)
	case "exit":
		return w.Console().Exit(h)
	}
	if i := slices.Index(outcomeNames[:], name); i >= 0 {
		return strconv.Itoa(w.Observer().OutcomesOf(h)[i]), true
	}
	op := lastOf(w, h)
	switch {
	case op == nil, name == "error" && op.Err == "", name == "took" && op.Outcome == client.Waiting:
		return "", false
	case name == "took":
		return millis(op.Return - op.Call), true
	case name == "error":
		return op.Err, true
	}
	return outcomeNames[op.Outcome], true
}

func ofWatches(w *world.World, h sim.Host, name string) string {
	c := w.Clients()[h.Number()-1]
	n, seen := 0, int64(0)
	for _, x := range c.Watches() {
		if !x.Ended {
			n++
		}
		seen = max(seen, x.Next-1)
	}
	switch name {
	case "watching":
		return strconv.Itoa(n)
	case "events":
		return strconv.FormatInt(c.Seen(), 10)
	}
	return strconv.FormatInt(seen, 10)
}

func expired(sessions []observer.Session) (count int) {
	for i := range sessions {
		if sessions[i].HasExpired {
			count++
		}
	}
	return count
}

// lastOf returns the newest operation of a client that is not a keep-alive of a session; nil if it has made none.
// Requests are numbered in the order of their calls.
func lastOf(w *world.World, h sim.Host) *client.Operation {
	best := w.Observer().NewestOf(h)
	open := w.Clients()[h.Number()-1].Open()
	for i := range open {
		if op := &open[i]; !op.Purpose.Routine() && (best == nil || op.Request.ID > best.Request.ID) {
			best = op
		}
	}
	return best
}

func millis(t sim.Time) string { return strconv.FormatInt(int64(t/sim.Millisecond), 10) }

// MaxTerm returns the highest term that any running member knows.
func MaxTerm(w *world.World) raft.Term {
	var top raft.Term
	for _, m := range w.Members() {
		if m.Up() {
			top = max(top, m.Node().Term())
		}
	}
	return top
}
