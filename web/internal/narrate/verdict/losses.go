package verdict

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/observer"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/story"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/pace"
)

// losses says which leases, locks, watches and processes have ended against their owners' will, newest first.
func (j *judge) losses() (findings []Finding) {
	incidents := j.w.Observer().Incidents()
	for i := range slices.Backward(incidents) {
		x := &incidents[i]
		var line say.Line
		switch {
		case !j.isInExperiment(x.At), slices.ContainsFunc(incidents[i+1:], x.Repeats):
		case x.Kind == observer.LeaseExpired:
			line = j.leaseLine(x)
		case x.Kind == observer.ProcessEnded:
			line = j.endedLine(x)
		case x.Kind == observer.WatchCanceled:
			line = watchLine(x)
		case x.At >= j.experiment.Acted:
			line = j.heldLine(x)
		}
		if !line.IsZero() {
			findings = append(findings, Finding{Line: line, Record: x.Record, isLatest: x.At >= j.experiment.Acted})
		}
	}
	return findings
}

// newest returns the member whose store is furthest ahead, or 0.
func (j *judge) newest() sim.Host {
	i := slices.Index(j.w.Members(), j.w.Observer().Newest(j.w.Members()))
	if i < 0 {
		return 0
	}
	return sim.Member(i + 1)
}

func (j *judge) heldLine(x *observer.Incident) say.Line {
	h := j.newest()
	if h == 0 {
		return say.Line{}
	}
	if _, found, _ := j.w.Members()[h.Number()-1].Store().Get(x.Key, 0); !found {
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
		With(say.That(has, "It keeps it until it lets go, or its lease expires."))
}

func held(x *observer.Incident) claim.Claim {
	return claim.Recorded{Seq: x.Record, Kind: client.Held, Hosts: []sim.Host{x.Host}, Text: x.Key}
}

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

	line := say.That(expired, "%s was deleted", story.Key(x.Key)).Bad()
	if x.Keys > 1 {
		line = say.That(expired, "%d keys were deleted, among them %s", x.Keys, story.Key(x.Key)).Bad()
	}
	if isLock := strings.HasSuffix(x.Key, fmt.Sprintf("/%x", int64(x.Lease))); isLock {
		line = j.lockLine(x, expired)
	}
	return line.With(say.That(expired, "The lease was not renewed for %d s, so etcd revoked it.", x.TTL)).
		With(j.reprieve(x))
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

func watchLine(x *observer.Incident) say.Line {
	canceled := claim.Canceled{Client: x.Host, Key: x.Key, Err: x.Err}
	line := say.That(canceled, "%v's watch on %s was canceled", x.Host, story.Key(x.Key)).Warn()
	switch x.Err {
	case api.ErrCompacted:
		return line.With(say.That(canceled, "It needed history that had been compacted, so it has to read the keys again."))
	case api.ErrNoLeader:
		return line.With(say.That(canceled, "Its member had no leader. The client has to start a new watch."))
	}
	return line.With(say.Quote(canceled, x.Err))
}

// endedLine is for a member that has exited by itself, for as long as it stays down.
func (j *judge) endedLine(x *observer.Incident) say.Line {
	const maxLength = 160
	if j.w.Members()[x.Host.Number()-1].Up() {
		return say.Line{}
	}
	ended := claim.All{claim.Lacks(x.Host, claim.Up),
		claim.Recorded{Seq: x.Record, Kind: journal.AtMember, Hosts: []sim.Host{x.Host}, Text: x.Err}}
	if etcd.WasRemoved(x.Err) && j.now.WasReplaced(x.Host) {
		return say.That(ended, "%v has shut down, because it started as the member that was removed", x.Host).Warn().
			With(say.That(ended, "etcd takes its ID from its data directory, or without one from its flags."))
	}
	if etcd.WasRemoved(x.Err) {
		return say.That(ended, "%v has shut down, because it is no longer a member", x.Host).Plain()
	}
	if etcd.WasBootstrapped(x.Err) {
		return say.That(ended, "%v cannot start, because its data is gone but the cluster remembers it", x.Host).Bad().
			With(say.Quote(ended, x.Err))
	}
	if etcd.WasDamaged(x.Err) {
		return say.That(ended, "%v has exited, because its data does not agree with the cluster's", x.Host).Bad().
			With(say.Quote(ended, tr.Clip(x.Err, maxLength)))
	}
	return say.That(ended, "%v has exited by itself", x.Host).Bad().With(say.Quote(ended, tr.Clip(x.Err, maxLength)))
}
