package observer

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Which cluster is judged. Machines may run members of several: an old one, and one that was founded from a backup or
// out of what is left. Raft and etcd promise nothing from one to the other, even if their IDs are the same, so the
// judges follow the newest and the rest is outside.

// cluster says what the judges look at.
type cluster struct {
	history     uint32                        // the one that is judged; the run begins with 0
	ran         []uint32                      // those of which a member has been started; never written in place
	off         bool                          // nothing can be said any more: see confuse
	several     bool                          // a member of another cluster has run too
	starts      []start                       // of members, each with its last; never written in place
	last        uint32                        // the number of the last start
	directories [sim.MaxMembers + 1]Directory // of machines: those that they use now
}

// start is one of a member: of which history and with which ID.
type start struct {
	history uint32
	id      raft.ID
	number  uint32
}

// Directory is what has been seen of a machine's data directory. Whoever puts one aside keeps this with it.
type Directory struct {
	Altered bool   // its database was made to differ: what a member says of its keys is not judged
	start   uint32 // the last start of a process from it; 0: there was none
}

// Outdated returns what is known of a copy that was made while a process ran from the directory.
func (d Directory) Outdated() Directory { return Directory{Altered: d.Altered} }

// Directory returns what has been seen of the directory that a machine uses.
func (o *Observer) Directory(h sim.Host) Directory { return o.cluster.directories[h.Number()] }

// DirectoryReplaced is shown when a machine uses another directory.
func (o *Observer) DirectoryReplaced(h sim.Host, d Directory) {
	o.cluster.directories[h.Number()] = d
	o.judges.Removed(h)
}

// Altered reports whether a member's database has been made to differ from the others'.
func (o *Observer) Altered(h sim.Host) bool { return o.cluster.directories[h.Number()].Altered }

// DatabaseAltered is shown when a member's database is made to differ from the others'. Of the whole history no verdict
// is given any more.
func (o *Observer) DatabaseAltered(h sim.Host) {
	o.cluster.directories[h.Number()].Altered, o.restored = true, true
}

// started records that a member starts, and whether it does so from the directory with which it ran last. If not, it
// has lost its vote and entries that it had acknowledged: its directory was emptied, or replaced by an older one. Raft
// guarantees nothing then.
func (o *Observer) started(at *Moment, h sim.Host) {
	c, m := &o.cluster, at.member(h)
	c.last++
	now, from := start{m.History(), m.ID(), c.last}, &c.directories[h.Number()]
	starts := []start{now}
	for _, s := range c.starts {
		switch {
		case s.history != now.history || s.id != now.id:
			starts = append(starts, s)
		case s.number != from.start && now.history == c.history:
			o.lose(h)
		}
	}
	c.starts, from.start = starts, now.number
}

// Outside reports whether a member is none of the cluster that is judged.
func (o *Observer) Outside(m *etcd.Member) bool {
	return !o.cluster.off && m.History() != o.cluster.history
}

// Newest returns the running member, of the cluster that is judged, whose store has the highest revision; nil if none
// runs.
func (o *Observer) Newest(members []*etcd.Member) *etcd.Member {
	var best *etcd.Member
	for _, m := range members {
		if m.Up() && !o.Outside(m) && (best == nil || m.Store().Revision() > best.Store().Revision()) {
			best = m
		}
	}
	return best
}

// distrusts reports whether a machine's answers about keys are not to be judged.
func (o *Observer) distrusts(h sim.Host, m *etcd.Member) bool {
	return o.cluster.off || o.cluster.directories[h.Number()].Altered || o.Outside(m) || (o.loss.shown && o.old(m))
}

// Judged reports whether the judges look at a machine's member and at what it says of keys.
func (o *Observer) Judged(h sim.Host, m *etcd.Member) bool { return !o.distrusts(h, m) }

// judgesKubernetes reports whether all API servers can be held to one history.
func (o *Observer) judgesKubernetes() bool { return !o.restored && !o.cluster.several }

// doubtful reports whether an answer comes from a member that is not judged.
func (o *Observer) doubtful(at *Moment, r *etcd.Response) bool {
	for i, m := range at.Members {
		if m.EtcdID() == r.Header.MemberID && o.distrusts(sim.Member(i+1), m) {
			return true
		}
	}
	return false
}

// follow lets the judges go over to the cluster of a member that has started if nobody of theirs runs. They can only
// judge it from its beginning on.
func (o *Observer) follow(at *Moment, h sim.Host) {
	c, member := &o.cluster, at.member(h)
	history := member.History()
	first := !slices.Contains(c.ran, history)
	if first {
		c.ran = append(c.ran[:len(c.ran):len(c.ran)], history)
	}
	if !o.Outside(member) {
		return
	}
	c.several = true
	for _, m := range at.Members {
		if m != member && m.Up() && !o.Outside(m) {
			return
		}
	}
	if first {
		o.ClusterFounded(at.Now, history)
	} else {
		o.confuse(at, msg.New("an older cluster is running again"))
	}
}

// confuse ends the judging: an older cluster goes on whose doings were not watched, or members of two clusters with the
// same ID take each other for their own, which is why a restored one should get a token that no other had. What comes
// of that no rule covers.
func (o *Observer) confuse(at *Moment, why msg.Text) {
	if o.cluster.off {
		return
	}
	o.cluster.off, o.restored = true, true
	o.timeline.fault(at, msg.New("%v, so rules are no longer checked", why))
}

// inherit records that a machine has its leader's database now, damage and all.
func (o *Observer) inherit(at *Moment, h sim.Host) {
	to := at.member(h)
	for i, m := range at.Members {
		if m.ID() == to.Node().Lead() && m.History() == to.History() {
			o.cluster.directories[h.Number()].Altered = o.cluster.directories[i+1].Altered
		}
	}
}

// ClusterFounded is shown when a cluster takes the place of the one that is judged. Nothing is known of it: it may hold
// what a backup held, and what clients have received came from another one.
func (o *Observer) ClusterFounded(now sim.Time, history uint32) {
	o.cluster.history, o.cluster.off, o.loss = history, false, loss{}
	o.judges.Anew()
	o.restored, o.founded, o.soleSince = true, now, -1
	o.timeline.begin(now, 0, 0)
	o.ledger.experiment.Rewound = true
}

// DirectoriesReplaced is shown when all machines have new directories at once.
func (o *Observer) DirectoriesReplaced() { o.cluster.directories = [sim.MaxMembers + 1]Directory{} }
