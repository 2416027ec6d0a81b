package verdict

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/observer"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// losses says which leases, locks, watches and processes have ended against their owners' will, newest first.
func (j *judge) losses() (findings []Finding) {
	incidents := j.w.Observer().Incidents()
	for i := range slices.Backward(incidents) {
		x := &incidents[i]
		var line say.Line
		switch {
		case x.Kind == observer.LockHeld: // An abandoned key stays in the way, however old it is.
			line = j.abandonedLine(x)
		case !j.isInExperiment(x.At), slices.ContainsFunc(incidents[i+1:], x.Repeats):
		case x.Kind == observer.LeaseExpired:
			line = j.leaseLine(x)
		case x.Kind == observer.ProcessEnded:
			line = j.endedLine(x)
		case x.Kind == observer.WatchCanceled:
			line = watchLine(x)
		case x.At < j.experiment.Acted:
		case x.Kind == observer.LockQueued:
			line = j.queuedLine(x)
		case x.Kind == observer.LockReleased:
			line = j.releasedLine(x)
		}
		if line.IsZero() {
			continue
		}
		findings = append(findings, Finding{Line: line, Record: x.Record, isLatest: x.At >= j.experiment.Acted,
			isDeletion: x.Kind == observer.LeaseExpired, isCancellation: x.Kind == observer.WatchCanceled})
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
