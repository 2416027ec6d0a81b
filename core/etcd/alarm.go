package etcd

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rng"
)

// The quota and the alarms. A member measures its own file against the quota, twice: before it proposes, and when it
// applies. When it would be exceeded, an alarm goes through Raft, and from then on all members refuse what makes the
// database grow, until somebody clears the alarm: freeing space alone does not (storage/quota.go,
// etcdserver/apply/apply.go, api/v3alarm/alarms.go).

// alarm is one that is active. Member 0: it is about no member in particular.
type alarm struct {
	kind   api.AlarmType
	member api.Member
	// formerID is etcd's ID of a member that raised the alarm in the cluster that a backup came from, and that is not in
	// this cluster. Then member is a number from formerMembers up, by which only the alarm is known.
	formerID uint64
}

// formerMembers is above the number of any member that a run can add.
const formerMembers api.Member = 1 << 15

// alarms are those that are active, by kind and then by member. The list is never written in place.
type alarms []alarm

func (a alarms) any(t api.AlarmType) bool {
	for _, x := range a {
		if x.kind == t {
			return true
		}
	}
	return false
}

// find returns where an alarm stands, or would stand.
func (a alarms) find(x alarm) (i int, found bool) {
	for i < len(a) && (a[i].kind < x.kind || (a[i].kind == x.kind && a[i].member < x.member)) {
		i++
	}
	return i, i < len(a) && a[i].kind == x.kind && a[i].member == x.member
}

// with and without return the list with an alarm added, or taken away.
func (a alarms) with(x alarm) alarms {
	i, found := a.find(x)
	if found {
		return a
	}
	return append(append(a[:i:i], x), a[i:]...)
}

func (a alarms) without(x alarm) alarms {
	i, found := a.find(x)
	if !found {
		return a
	}
	return append(a[:i:i], a[i+1:]...)
}

// hash is a digest of the list.
func (a alarms) hash() (h uint64) {
	for _, x := range a {
		h = rng.Optional(rng.Mix(h, uint64(x.kind)<<32|uint64(x.member)), rng.Name("formerID"), x.formerID)
	}
	return h
}

// restored returns the alarms of a backup as a new cluster has them. etcd stores an alarm under its member's ID, which
// a restore does not rewrite, although the members usually get new IDs.
func (a alarms) restored(old *cluster, founders []identity) (list alarms) {
	for i, x := range a {
		if id := x.memberID(old); id != 0 {
			x.member, x.formerID = formerMembers+api.Member(i), id
			if at := slices.IndexFunc(founders, func(who identity) bool { return who.id == id }); at >= 0 {
				x.member, x.formerID = api.Member(founders[at].number), 0
			}
		}
		list = list.with(x)
	}
	return list
}

// memberID returns etcd's ID of the member that raised the alarm.
func (x alarm) memberID(c *cluster) uint64 { return cmp.Or(x.formerID, c.of(raft.ID(x.member)).id) }

func (x alarm) info(c *cluster) api.AlarmInfo {
	return api.AlarmInfo{Member: x.member, MemberID: x.memberID(c), Alarm: x.kind}
}

// AlarmOwner names the member that raised an alarm: "n3", or its ID if the alarm came with a backup of another cluster.
func AlarmOwner(a api.AlarmInfo) string {
	if a.Member >= formerMembers {
		return hex(a.MemberID)
	}
	return raft.ID(a.Member).String()
}

// leaseCost is what a grant is counted as (storage/quota.go, leaseOverhead).
const leaseCost = 64

// cost is what a call may add to the database, in bytes; what costs nothing is never refused.
func cost(c api.Call) int64 {
	switch c := c.(type) {
	case api.Put:
		return mvcc.PutCost(c.Key, c.Size())
	case api.LeaseGrant:
		return leaseCost
	case api.Txn:
		return max(costs(c.Success), costs(c.Failure))
	}
	return 0
}

func costs(ops []api.Call) (sum int64) {
	for _, op := range ops {
		sum += cost(op)
	}
	return sum
}

func (c *Config) quota() int64 {
	if c.Quota == 0 {
		return DefaultQuota
	}
	return c.Quota
}

// Quota returns the most bytes that the member's database file may have; below 0: there is no limit.
func (m *Member) Quota() int64 { return m.self.cfg.quota() }

// affords reports whether the quota lets a call in. What counts is the length of the file, not what is in use.
func (a *applier) affords(t *turn, c api.Call) bool {
	n := cost(c)
	return n == 0 || t.self.cfg.quota() < 0 || a.store.Size()+n < t.self.cfg.quota()
}

// refusedByAlarm returns why a call is not applied while alarms are active, or nothing.
func (a *applier) refusedByAlarm(c api.Call) string {
	if a.alarms.any(api.AlarmCorrupt) && api.RowOf(c).RefusedIfCorrupt {
		return api.ErrCorrupt
	}
	if a.alarms.any(api.AlarmNoSpace) && cost(c) > 0 {
		return api.ErrNoSpace
	}
	return ""
}

// applyAlarm reads, raises or clears alarms.
func (a *applier) applyAlarm(t *turn, c api.Alarm) api.Body {
	var reply api.AlarmReply
	x := alarm{kind: c.Alarm, member: c.Member}
	switch c.Action {
	case api.AlarmGet:
		reply.Alarms = a.activeAlarms(c.Alarm)
	case api.AlarmActivate:
		if c.Alarm != api.AlarmNone {
			a.alarms = a.alarms.with(x)
			a.counters.countAlarm(x, 1)
			t.out.event(Event{Kind: AlarmRaised, Alarm: c.Alarm, Text: alarmName(x.info(&a.cluster))})
			reply.Alarms = []api.AlarmInfo{x.info(&a.cluster)}
		}
	case api.AlarmDeactivate:
		if i, active := a.alarms.find(x); active {
			x = a.alarms[i]
			a.alarms = a.alarms.without(x)
			a.counters.countAlarm(x, -1)
			t.out.event(Event{Kind: AlarmCleared, Text: alarmName(x.info(&a.cluster))})
			reply.Alarms = []api.AlarmInfo{x.info(&a.cluster)}
		}
	}
	return reply
}

// Alarms returns the alarms that are active at the member.
func (m *Member) Alarms() []api.AlarmInfo {
	if m.process == nil {
		return nil
	}
	return m.process.applier.activeAlarms(api.AlarmNone)
}

// activeAlarms lists the alarms of a type, or all.
func (a *applier) activeAlarms(of api.AlarmType) (list []api.AlarmInfo) {
	for _, x := range a.alarms {
		if of == api.AlarmNone || of == x.kind {
			list = append(list, x.info(&a.cluster))
		}
	}
	return list
}

func alarmName(a api.AlarmInfo) string { return alarmNames[a.Alarm] + " on " + AlarmOwner(a) }

var alarmNames = [...]string{"NONE", "NOSPACE", "CORRUPT"}

// alarmText writes an alarm as etcd's protobuf struct prints itself, with the trailing space of etcd 3.6.
func (t *turn) alarmText(a api.AlarmInfo) string {
	s := ""
	if a.MemberID != 0 {
		s = "memberID:" + strconv.FormatUint(a.MemberID, 10) + " "
	}
	if s += "alarm:" + alarmNames[a.Alarm]; t.self.cfg.traits().TrimmedProtoText {
		return s
	}
	return s + " "
}
