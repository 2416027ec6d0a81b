package verdict

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/observer"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/story"
	"github.com/etcdscope/etcdscope/web/internal/narrate/topic"
	"github.com/etcdscope/etcdscope/web/internal/tr"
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
		case x.At < j.experiment.Acted:
		case x.Kind == observer.LockQueued:
			line = j.queuedLine(x)
		default:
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

func watchLine(x *observer.Incident) say.Line {
	canceled := claim.Canceled{Client: x.Host, Key: x.Key, Err: x.Err}
	line := say.That(canceled, "%v's watch on %s was canceled", x.Host, story.Key(x.Key)).Warn()
	switch x.Err {
	case api.ErrCompacted:
		return line.With(say.That(canceled, "It needed history that had been compacted, so it has to read the keys again."))
	case api.ErrNoLeader:
		return line.With(say.That(canceled, "Its member canceled it while it had no leader, which the client may learn "+
			"only later.")).With(topic.NewWatchNeedsRevision(canceled))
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
