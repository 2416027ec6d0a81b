package verdict

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/status"
	"github.com/etcdscope/etcdscope/web/internal/narrate/story"
	"github.com/etcdscope/etcdscope/web/wire"
)

// notableSize is the size from which somebody who deletes keys is probably trying to free space.
const notableSize = 100 << 10

// file is the database of a running member.
type file struct {
	*etcd.Member
	host sim.Host
}

func (f file) size() say.Size { return say.Size(f.Store().Size()) }

func (f file) measured() claim.Claim { return claim.Is(f.host, claim.FileSize, f.size()) }

// fileOf returns the database of the member that has answered a request, if it is still running.
func (j *judge) fileOf(op *client.Operation) (file, bool) {
	m := j.w.Members()[op.Endpoint.Number()-1]
	return file{m, op.Endpoint}, m.Up()
}

func (j *judge) afterDelete(op *client.Operation) say.Line {
	f, isUp := j.fileOf(op)
	reply, _ := op.Response.Body.(api.DeleteReply)
	revision := op.Response.Header.Revision
	if !isUp || reply.Deleted == 0 || f.size() < notableSize || f.Store().CompactRevision() >= revision {
		return say.Line{}
	}
	if status.HasGrownSince(f.Store(), revision) {
		return say.Line{}
	}
	same := claim.All{f.measured(), status.NotGrownSince(f.host, f.Store().Size(), revision)}
	kept := claim.All{story.Answered(op, revision), claim.AtMost(f.host, claim.Compacted, revision-1)}
	return say.That(same, "The database file is still %v", f.size()).Warn().
		With(say.That(kept, "etcd keeps deleted values as history. Compact to drop them, then defragment to shrink "+
			"the file."))
}

func (j *judge) afterCompaction(op *client.Operation, revision int64) say.Line {
	f, isUp := j.fileOf(op)
	if !isUp || revision <= 1 || f.Store().CompactRevision() < revision {
		return say.Line{}
	}
	line := say.That(claim.AtLeast(f.host, claim.Compacted, revision), "Revisions before %d can no longer be read",
		revision).Good()
	if f.size() < notableSize {
		return line
	}
	return line.With(say.That(f.measured(), "The file is still %v. Compaction frees pages inside it, and only "+
		"defragmenting gives them back.", f.size()))
}

func (j *judge) afterDefragmentation(op *client.Operation) say.Line {
	f, isUp := j.fileOf(op)
	if !isUp {
		return say.Line{}
	}
	measured := claim.All{story.Answered(op), f.measured()}
	line := say.That(measured, "The file of %v is now %v", f.host, f.size()).Good()
	if members, succeeded := j.defragmentedWith(op); members.Len() > 1 {
		line = say.That(succeeded, "%v are defragmented", members).Good().
			With(say.That(measured, "The file of %v is now %v.", f.host, f.size()))
	}
	if inUse := f.Store().SizeInUse(); inUse >= notableSize {
		line.Tone = wire.Plain
		line = line.With(say.That(claim.Is(f.host, claim.InUse, inUse), "Defragmenting gives back only free "+
			"pages. The keys and their history still need %v, until you delete or compact them.", say.Size(inUse)))
	}

	i := slices.IndexFunc(j.w.Members(), func(m *etcd.Member) bool {
		return m.Up() && m.Store().Size() > 2*int64(f.size())
	})
	if i < 0 {
		return line
	}
	larger := file{j.w.Members()[i], sim.Member(i + 1)}
	return line.With(say.That(larger.measured(), "Each member has its own file, and that of %v is still %v.", larger.host,
		larger.size()))
}

// defragmentedWith returns the members that a request's command has defragmented so far.
func (j *judge) defragmentedWith(last *client.Operation) (members say.Hosts, succeeded claim.All) {
	for i := range j.ledger {
		op := &j.ledger[i].Operation
		_, defragments := op.Request.Call.(api.Defragment)
		if defragments && op.Purpose.Task == last.Purpose.Task && op.Outcome == client.Acknowledged {
			members = members.With(op.Endpoint)
			succeeded = append(succeeded, story.Answered(op), claim.RoutedTo{Request: op.Request.ID, Member: op.Endpoint})
		}
	}
	return members, succeeded
}

func (j *judge) afterDisarming(op *client.Operation, call api.Alarm) say.Line {
	f, isUp := j.fileOf(op)
	if call.Action != api.AlarmDeactivate || !isUp {
		return say.Line{}
	}
	has := func(kind api.AlarmType) claim.Measure { return claim.Has(f.host, claim.Alarm).For(int64(kind)) }
	if len(f.Alarms()) == 0 {
		off := claim.Not{Claim: claim.Any{has(api.AlarmNoSpace), has(api.AlarmCorrupt)}}
		return say.That(off, "The alarm is off").Good()
	}

	// etcdctl disarms one member's alarm after another.
	isAtWork := func(c *client.Client) bool {
		return slices.ContainsFunc(c.Tasks(), func(t client.Task) bool { return t.ID == op.Purpose.Task })
	}
	if j.now.Condition != status.NoSpace || slices.ContainsFunc(j.w.Clients(), isAtWork) {
		return say.Line{}
	}
	back := claim.All{story.Answered(op), claim.Has(j.now.Leader, claim.Alarm).For(int64(api.AlarmNoSpace))}
	return say.That(back, "The alarm came back").Bad().
		With(say.That(back, "Disarming it frees no space, so the next write that does not fit raises it again."))
}
