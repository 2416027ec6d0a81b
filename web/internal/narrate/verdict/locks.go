package verdict

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/observer"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/story"
)

func (j *judge) heldLine(x *observer.Incident) say.Line {
	h := j.newest()
	if h == 0 || !j.hasKey(h, x.Key) {
		return say.Line{}
	}

	exists, holds := claim.HasKey{Member: h, Key: x.Key}, claim.Holds{Client: x.Host, Key: x.Key}
	prize := story.Prize(x.Task, x.Key)
	tasks := j.w.Clients()[x.Host.Number()-1].Tasks()
	if !slices.ContainsFunc(tasks, func(t client.Task) bool { return t.Key == x.Key }) {
		left := claim.All{held(x), exists, claim.Not{Claim: holds}}
		return say.That(left, "%v no longer holds %s", x.Host, prize).Warn().
			With(say.That(left, "Its key is still there, so others have to wait until that is deleted."))
	}
	has := claim.All{held(x), exists}
	return say.That(has, "%v holds %s", x.Host, prize).Good().
		With(say.That(has, "That lasts as long as its key, which is deleted when it lets go or its lease ends."))
}

func held(x *observer.Incident) claim.Claim {
	return claim.Recorded{Seq: x.Record, Kind: client.Held, Hosts: []sim.Host{x.Host}, Text: x.Key}
}

func (j *judge) lockLine(x *observer.Incident, expired claim.Claim) say.Line {
	incidents := j.w.Observer().Incidents()
	i := slices.IndexFunc(incidents, func(y observer.Incident) bool {
		return y.Kind == observer.LockHeld && y.Key == x.Key
	})
	if i < 0 {
		return say.That(expired, "A client lost its place in the queue for “%s”", story.LockName(x.Key)).Bad()
	}
	return say.That(claim.All{expired, held(&incidents[i])}, "%v has lost %s", incidents[i].Host,
		story.Prize(incidents[i].Task, x.Key)).Bad()
}

// queuedLine is for a client that still waits behind the key in the incident.
func (j *judge) queuedLine(x *observer.Incident) say.Line {
	h := j.newest()
	waits := func(t client.Task) bool {
		return !t.Held && t.Key != "" && story.LockName(t.Key) == story.LockName(x.Key)
	}
	if h == 0 || !j.hasKey(h, x.Key) || !slices.ContainsFunc(j.w.Clients()[x.Host.Number()-1].Tasks(), waits) {
		return say.Line{}
	}
	queued := claim.All{claim.Recorded{Seq: x.Record, Kind: client.Queued, Hosts: []sim.Host{x.Host}, Text: x.Key},
		claim.HasKey{Member: h, Key: x.Key}}
	return say.That(queued, "%v is waiting for %s", x.Host, story.Prize(x.Task, x.Key)).Plain().
		With(say.That(queued, "An earlier contender's key still exists, and the oldest key wins."))
}

// unnoticedLosses is for clients that carry on as holders although their keys are gone.
func (j *judge) unnoticedLosses() (findings []Finding) {
	hasJustDeleted := func(r observer.Request) bool {
		switch r.Operation.Request.Call.(type) {
		case api.DeleteRange, api.LeaseRevoke:
			return r.Operation.Call >= j.experiment.Acted
		}
		return false
	}
	for _, c := range j.w.Clients() {
		for _, t := range c.Tasks() {
			if !t.Held || !j.hasLostKey(c, &t) {
				continue
			}
			gone := claim.All{claim.Holds{Client: c.Host, Key: t.Key},
				claim.Not{Claim: claim.HasKey{Member: j.newest(), Key: t.Key}}}
			line := say.That(gone, "%v has lost %s, but has not noticed", c.Host, story.Prize(t.Kind, t.Key)).Bad().
				With(say.That(gone, "Its key has been deleted, so another client can take over. A holder checks only its "+
					"lease, not its key."))
			findings = append(findings, Finding{Line: line, isLatest: slices.ContainsFunc(j.ledger, hasJustDeleted)})
		}
	}
	return findings
}

// hasLostKey reports whether a holder's key has been deleted against its will. An expiry has a finding of its own.
func (j *judge) hasLostKey(c *client.Client, t *client.Task) bool {
	h := j.newest()
	if h == 0 || !t.IsRenewing() || j.hasKey(h, t.Key) || j.w.Members()[h.Number()-1].Store().Revision() < t.Rev {
		return false
	}
	releases := func(op client.Operation) bool { return op.Purpose.Task == t.ID && op.Request.Changes() }
	expired := func(x observer.Incident) bool { return x.Kind == observer.LeaseExpired && int64(x.Lease) == t.Lease }
	return !slices.ContainsFunc(c.Open(), releases) && !slices.ContainsFunc(j.w.Observer().Incidents(), expired)
}

func (j *judge) hasKey(h sim.Host, key string) bool {
	_, found, _ := j.w.Members()[h.Number()-1].Store().Get(key, 0)
	return found
}

// isLockKey reports whether a key is the one that a lock or an election makes for a lease.
func isLockKey(key string, lease int64) bool {
	return strings.HasSuffix(key, fmt.Sprintf("/%x", lease))
}
