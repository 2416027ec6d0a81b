package view

import (
	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/watch"
)

// storeRules are the rules behind a record that it does not name itself.
func storeRules(r *journal.Record) []rule.ID {
	switch {
	case r.Kind == journal.AtClient && r.Client.Kind == client.WatchReceived:
		return []rule.ID{rule.WatchOrdered, rule.WatchAtomic}
	case r.Kind != journal.AtMember:
		return nil
	}
	switch r.Member.Kind {
	case etcd.LeaseExpired:
		return []rule.ID{rule.LeaseExpiresAtLeader}
	case etcd.LeasesPromoted:
		return []rule.ID{rule.LeaseExtendedByNewLeader}
	case etcd.Compacted, etcd.CompactionDone:
		return []rule.ID{rule.CompactionKeepsNewest}
	case etcd.DefragStarted, etcd.DefragDone:
		return []rule.ID{rule.DefragBlocks}
	case etcd.AlarmRaised, etcd.AlarmCleared:
		return []rule.ID{rule.QuotaAlarm}
	case etcd.WatchEvent:
		return watchRules[r.Member.Watch.Kind]
	}
	return nil
}

var watchRules = map[watch.EventKind][]rule.ID{
	watch.WatchCreated: {rule.WatchResumable}, watch.Notified: {rule.WatchOrdered, rule.WatchAtomic},
	watch.WatchCompacted: {rule.WatchCompaction},
	watch.BecameVictim:   {rule.WatchSlowReceiver}, watch.VictimRelieved: {rule.WatchSlowReceiver},
	watch.BatchSent: {rule.WatchReliable},
	watch.CaughtUp:  {rule.WatchReliable}, watch.WatchRequeued: {rule.WatchReliable},
	watch.ProgressSent: {rule.WatchBookmarkable},
}

// streamRules are the rules behind a message of a watch stream.
func streamRules(p *journal.Packet) []rule.ID {
	switch {
	case p.ClientMessage() != nil && p.ClientMessage().Open:
		return []rule.ID{rule.WatchResumable, rule.WatchRequiresLeader}
	case p.ClientMessage() != nil && p.ClientMessage().Request != nil && p.ClientMessage().Request.Kind == watch.Progress:
		return []rule.ID{rule.WatchBookmarkable}
	case p.ServerMessage() == nil || (p.ServerMessage().Message == nil && p.ServerMessage().Err == ""):
		return nil
	case p.ServerMessage().Err == api.ErrNoLeader:
		return []rule.ID{rule.WatchRequiresLeader}
	case p.ServerMessage().Message == nil:
		return []rule.ID{rule.WatchResumable}
	case p.ServerMessage().Message.CompactRevision != 0:
		return []rule.ID{rule.WatchCompaction}
	case p.ServerMessage().Message.Created:
		return []rule.ID{rule.WatchResumable}
	case p.ServerMessage().Message.IsProgress():
		return []rule.ID{rule.WatchBookmarkable}
	}
	return []rule.ID{rule.WatchOrdered, rule.WatchAtomic, rule.WatchReliable}
}
