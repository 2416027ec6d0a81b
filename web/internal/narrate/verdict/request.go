package verdict

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/story"
)

// notableSize is the size from which somebody who deletes keys is probably trying to free space.
const notableSize = 100 << 10

// lastRequest answers the latest action, if that was a request. What became of a write is said elsewhere.
func (j *judge) lastRequest() []Finding {
	requests := j.w.Observer().Requests()
	if len(requests) == 0 {
		return nil
	}
	r := &requests[len(requests)-1]
	op := &r.Operation
	if op.Purpose.External || op.Call < max(j.experiment.Acted, j.since) || op.Outcome == client.Waiting {
		return nil
	}

	line := j.resultLine(op)
	if line.IsZero() {
		return nil
	}
	return []Finding{{Line: line, Record: r.Record}}
}

func (j *judge) resultLine(op *client.Operation) say.Line {
	if op.Outcome != client.Acknowledged {
		if isKeyWrite(op) {
			return say.Line{}
		}
		return say.That(story.Answered(op), "%v's request failed", op.Request.Client).Bad().With(story.Failure(op))
	}

	switch call := op.Request.Call.(type) {
	case api.DeleteRange:
		return j.afterDelete(op)
	case api.Compaction:
		return j.afterCompaction(op, call.Revision)
	case api.Defragment:
		return j.afterDefragmentation(op)
	case api.Range:
		if op.Purpose.Part != 0 { // A lock and a health check read keys of their own.
			return say.Line{}
		}
		line := story.Result(op).Plain()
		if call.Serializable {
			return line.With(say.That(story.Answered(op), "It was serializable: the member answered from its own data, "+
				"which may be out of date."))
		}
		return line
	}
	return say.Line{}
}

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
	kept := claim.All{story.Answered(op, revision), claim.AtMost(f.host, claim.Compacted, revision-1)}
	return say.That(f.measured(), "The database file is still %v", f.size()).Warn().
		With(say.That(kept, "etcd keeps deleted values as history. Compact to drop them, then defragment to shrink "+
			"the file."))
}

func (j *judge) afterCompaction(op *client.Operation, revision int64) say.Line {
	f, isUp := j.fileOf(op)
	if !isUp || f.Store().CompactRevision() < revision {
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
	line := say.That(claim.All{story.Answered(op), f.measured()}, "The file of %v is now %v", f.host, f.size()).Good()
	i := slices.IndexFunc(j.w.Members(), func(m *etcd.Member) bool {
		return m.Up() && m.Store().Size() > 2*int64(f.size())
	})
	if i < 0 {
		return line
	}
	larger := file{j.w.Members()[i], sim.Member(i + 1)}
	return line.With(say.That(larger.measured(), "Each member has its own, and that of %v is still %v.", larger.host,
		larger.size()))
}
