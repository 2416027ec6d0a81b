package verdict

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/observer"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/story"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

// requests answers each command that is still waiting, or has ended since the latest action. What became of a write is
// said elsewhere.
func (j *judge) requests() (findings []Finding) {
	var answered []uint64 // commands, of which some make several requests
	for i := range slices.Backward(j.ledger) {
		r := &j.ledger[i]
		op := &r.Operation
		// While the run is paused, the next command is given at the instant of the last answer.
		isOld := op.Outcome != client.Waiting && op.Return <= j.experiment.Acted && op.Call < j.experiment.Acted
		if op.Purpose.External || op.Purpose.Kubectl || op.Call < j.since || isOld || j.isOnItsWay(r) {
			continue
		}
		// A command's last request has its result, except that a command for several members goes on after a failure.
		isFailedStep := op.Outcome != client.Acknowledged && story.NameAtMember(op) != ""
		if slices.Contains(answered, op.Purpose.Task) && !isFailedStep {
			continue
		}

		answered = append(answered, op.Purpose.Task)
		if line := j.resultLine(r); !line.IsZero() {
			findings = append(findings, j.finding(line, r))
		}
	}
	return findings
}

func (j *judge) finding(line say.Line, r *observer.Request) Finding {
	return Finding{Line: line, Record: r.Record, isRequest: true, isLatest: r.Operation.Call >= j.experiment.Acted}
}

func (j *judge) resultLine(r *observer.Request) say.Line {
	op := &r.Operation
	name, asked := story.Subject(op)
	ended := claim.All{asked, story.Answered(op)}
	switch {
	case op.Outcome == client.Acknowledged:
		return j.successLine(op)
	case isKeyWrite(op):
		return say.Line{}
	case op.Outcome == client.Waiting:
		return say.That(ended, "%s is still waiting for an answer", name).Warn().With(j.holdUp(op))
	case op.Reported() == client.Indeterminate && !op.Request.Reads():
		return say.That(ended, "%s got no answer", name).Warn().With(unanswered(r))
	}
	return say.That(ended, "%s failed", name).Bad().With(story.Failure(op)).With(story.Meaning(op))
}

// unanswered says what is known about a request that changes no key. Only some of those go through the log.
func unanswered(r *observer.Request) say.Sentence {
	op := &r.Operation
	if r.Applied && r.Refusal == "" {
		return say.That(claim.Not{Claim: claim.Unapplied{Request: op.Request.ID}}, "etcd has applied it all the same.")
	}
	return say.That(story.Answered(op), "%v cannot tell whether it took effect.", op.Request.Client)
}

func (j *judge) successLine(op *client.Operation) say.Line {
	switch call := op.Request.Call.(type) {
	case api.DeleteRange:
		return j.afterDelete(op)
	case api.Compaction:
		return j.afterCompaction(op, call.Revision)
	case api.Defragment:
		return j.afterDefragmentation(op)
	case api.Alarm:
		return j.afterDisarming(op, call)
	case api.Snapshot:
		revision := op.Response.Header.Revision
		return say.That(story.Answered(op, revision), "The backup is saved, with the data of revision %d", revision).Good()
	case api.MemberAdd, api.MemberRemove, api.MemberPromote, api.MoveLeader:
		name, asked := story.Subject(op)
		line := say.That(claim.All{asked, story.Answered(op)}, "%s succeeded", name).Good()
		if _, keepsMembers := call.(api.MoveLeader); keepsMembers {
			return line
		}
		return line.With(j.now.QuorumRule())
	case api.LeaseRevoke:
		if op.Purpose.Part == 0 { // A session revokes its own lease when it ends.
			return j.revokedLine(op, call.ID)
		}
	case api.Range, api.LeaseGrant:
		if op.Purpose.Part != 0 { // A lock and a health check make these for themselves.
			return say.Line{}
		}
		line := story.Result(op).Plain()
		if api.Serializable(call) {
			return line.With(say.That(story.Answered(op), "It was serializable: the member answered from its own data, "+
				"which may be out of date."))
		}
		return line
	}
	return say.Line{}
}

// holdUp says why a request gets no answer, if the member that it went to is the reason. The headline covers the rest.
func (j *judge) holdUp(op *client.Operation) say.Sentence {
	by, to := op.Request.Client, op.Endpoint
	sent := claim.RoutedTo{Request: op.Request.ID, Member: to}
	if to == 0 {
		return say.That(claim.All{sent, story.Answered(op)}, "%v has no connection to a member yet.", by)
	}
	obstacle := j.obstacle(by, to)
	if obstacle.IsZero() {
		return obstacle
	}
	return say.That(sent, "It was sent to %v.", to).And(obstacle)
}

// obstacle says what keeps a running member from serving a client, if anything does.
func (j *judge) obstacle(by, to sim.Host) say.Sentence {
	isUnlinked := func(a, b sim.Host) bool { return readings.Blocked(j.w, a, b) || readings.Blocked(j.w, b, a) }

	switch m, leader := j.w.Members()[to.Number()-1], j.now.Leader; {
	case !m.Up():
	case isUnlinked(by, to):
		return say.That(claim.Severed(by, to), "The link between %v and %v is cut.", by, to)
	case m.Paused():
		return say.That(claim.Has(to, claim.Paused), "That member is paused.")
	case m.Disk().Stalled:
		return say.That(claim.Has(to, claim.DiskStalled), "That member's disk has stalled.")
	case leader != 0 && leader != to && isUnlinked(to, leader):
		return say.That(claim.All{claim.Is(0, claim.Leader, leader), claim.Severed(to, leader)},
			"That member is cut off from the leader.")
	}
	return say.Sentence{}
}
