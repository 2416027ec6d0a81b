package verdict

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/observer"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/story"
	"github.com/etcdscope/etcdscope/web/pace"
)

// leaseLine says nothing until the revocation has been applied, because a new leader would give the lease more time.
func (j *judge) leaseLine(x *observer.Incident) say.Line {
	h := j.newest()
	isKubernetes := strings.HasPrefix(x.Key, "/registry/") || x.Keys == 0 && j.w.HasRealAPIServer()
	if h == 0 || isKubernetes {
		return say.Line{}
	}
	if _, exists := j.w.Members()[h.Number()-1].Lessor().Lookup(x.Lease); exists {
		return say.Line{}
	}

	expired := claim.All{claim.Expired{Lease: int64(x.Lease), TTL: x.TTL, Keys: int64(x.Keys), Key: x.Key},
		claim.Lacks(h, claim.HasLease).For(int64(x.Lease))}
	if x.Keys == 0 {
		return say.That(expired, "A lease expired").Warn().
			With(say.That(expired, "It was not renewed for %d s. No key depended on it.", x.TTL))
	}

	reason := say.That(expired, "The lease was not renewed for %d s, so etcd revoked it.", x.TTL).And(j.reprieve(x))
	switch {
	case isLockKey(x.Key, int64(x.Lease)):
		return j.lostLine(x, expired, reason)
	case x.Keys > 1:
		return say.That(expired, "%d keys were deleted, among them %s", x.Keys, story.Key(x.Key)).Bad().With(reason)
	}
	return say.That(expired, "%s was deleted", story.Key(x.Key)).Bad().With(reason)
}

// reprieve explains why a lease has lasted longer than its TTL, if an election may be the reason.
func (j *judge) reprieve(x *observer.Incident) say.Sentence {
	// A new leader adds an election timeout to the TTL, and looks for expired leases only now and then.
	reach := sim.Time(x.TTL)*sim.Second + pace.ElectionTimeout(j.w) + sim.Second
	changes := j.w.Observer().Timeline().Availability()
	for i := changes.Len() - 1; i > 1 && changes.At(i).From >= x.At-reach; i-- {
		if changes.At(i).From < x.At && changes.At(i-1).Obstacle == observer.NoLeader {
			return say.That(claim.AtLeast(0, claim.Elections, 1),
				"A new leader restarts the countdown of every lease, so it can outlive its TTL.")
		}
	}
	return say.Sentence{}
}

// revokedLine is for a lease that the user has revoked.
func (j *judge) revokedLine(op *client.Operation, id int64) say.Line {
	revoked := story.Answered(op)
	deleted := say.That(revoked, "etcd deletes a lease's keys along with it.")
	incidents := j.w.Observer().Incidents()
	i := slices.IndexFunc(incidents, func(x observer.Incident) bool {
		return x.Kind == observer.LockHeld && isLockKey(x.Key, id)
	})
	line := say.That(revoked, "The lease is revoked").Good().With(deleted)
	if i < 0 {
		return line
	}
	x := &incidents[i]
	used := claim.All{revoked, happened(x, client.Held)}
	return line.With(say.That(used, "%v had used it for %s.", x.Host, story.Prize(x.Task, x.Key)))
}

// frozenLeases explains why keys outlive their TTL during an outage.
func (j *judge) frozenLeases() []Finding {
	h := j.newest()
	hasKubernetes := len(j.w.Callers()) > len(j.w.Clients()) || j.w.HasRealAPIServer()
	if h == 0 || hasKubernetes || j.now.Leader != 0 || !j.now.CannotWrite() {
		return nil
	}
	for l := range j.w.Members()[h.Number()-1].Lessor().All(0) {
		frozen := claim.All{claim.Has(h, claim.HasLease).For(int64(l.ID)), claim.Is(0, claim.Leader, 0)}
		return []Finding{{Line: say.That(frozen, "No lease can expire without a leader").Plain().
			With(say.That(frozen, "Keys with a lease stay, even if their clients have given up."))}}
	}
	return nil
}
