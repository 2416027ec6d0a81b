package verdict

import (
	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/observer"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/story"
	"github.com/etcdscope/etcdscope/web/internal/narrate/topic"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

// watches says whether the watch that the user has just asked for is open. One that was canceled is among the losses.
func (j *judge) watches() (findings []Finding) {
	for _, c := range j.w.Clients() {
		watches := c.Watches()
		if len(watches) == 0 {
			continue
		}
		x := &watches[len(watches)-1]
		isNew := x.Since >= max(j.experiment.Acted, j.since) && x.Purpose.Task != 0 && x.ID > 0
		if isNew && x.Created && !x.Ended {
			open := claim.Watching{Client: c.Host, Key: x.Request.Key}
			line := say.That(open, "%v is watching %s", c.Host, story.Watched(x.Request.Key)).Good()
			findings = append(findings, Finding{Line: line, isLatest: true})
		}
	}
	return findings
}

func watchLine(x *observer.Incident) say.Line {
	canceled := claim.Canceled{Client: x.Host, Key: x.Key, Err: x.Err}
	line := say.That(canceled, "%v's watch on %s was canceled", x.Host, story.Watched(x.Key)).Warn()
	switch x.Err {
	case api.ErrCompacted:
		return line.With(say.That(canceled, "It needed history that had been compacted, so it has to read the keys again."))
	case api.ErrNoLeader:
		return line.With(say.That(canceled, "Its member canceled it while it had no leader, which the client may learn "+
			"only later.")).With(topic.NewWatchNeedsRevision(canceled))
	}
	return line.With(say.Quote(canceled, x.Err))
}

// heldUpWatches is for watches that a fault keeps from a change. Without a fault, the change is only on its way.
func (j *judge) heldUpWatches() (findings []Finding) {
	for _, c := range j.w.Clients() {
		watches := c.Watches()
		for i := range watches {
			line := j.heldUpLine(c.Host, &watches[i])
			isUsers := watches[i].Since >= j.since // The home page's own watch must not push the user's writes down.
			if !line.IsZero() {
				findings = append(findings, Finding{Line: line, isLatest: isUsers})
			}
		}
	}
	return findings
}

func (j *judge) heldUpLine(h sim.Host, x *client.Watch) say.Line {
	if x.Ended || x.Next == 0 || j.newest() == 0 {
		return say.Line{}
	}
	lacks := claim.WatchLacks{Client: h, Key: x.Request.Key, Store: j.newest()}
	if x.Stream != 0 {
		lacks.Server = x.Endpoint
	}

	var reason say.Sentence
	switch {
	case j.w.Paused(h):
		reason = say.That(claim.Has(h, claim.Paused), "%v is paused.", h)
	case lacks.Server == 0:
		reason = say.That(lacks, "It has not reconnected yet.")
	default:
		reason = j.obstacle(h, lacks.Server)
		if !reason.IsZero() {
			reason = say.That(lacks, "It is connected to %v.", lacks.Server).And(reason)
		}
	}
	if reason.IsZero() || !readings.LacksChange(x, j.w.Members()[j.newest().Number()-1].Store()) {
		return say.Line{}
	}
	return say.That(lacks, "%v's watch on %s has not received the latest change", h, story.Watched(x.Request.Key)).Warn().
		With(reason)
}
