package view

import (
	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/watch"
	"github.com/etcdscope/etcdscope/web/internal/tr"
)

// meaning says what the events of the store mean, where their own words do not.
var meaning = map[etcd.EventKind]string{
	etcd.Started: tr.Mark("Its term, vote and log were on disk, so it continues where it stopped. The leader " +
		"sends whatever it missed."),
	etcd.Paused: tr.Mark("The process is frozen, as it would be during a VM migration or after SIGSTOP. " +
		"Messages to it queue up."),
	etcd.Resumed: tr.Mark("It handles the messages that queued up. Until it has, a former leader still thinks " +
		"it is the leader."),
	etcd.ReadStarted: tr.Mark("Its own data may be stale. Only the leader knows what is committed, and only while " +
		"a quorum still follows it."),
	etcd.SnapshotInstalled: tr.Mark("From here on, it receives log entries as usual."),
	etcd.LeaseExpired: tr.Mark("Only the leader tracks when a lease expires. It proposes revoking the lease, and " +
		"each member deletes the lease and its keys when it applies that entry."),
	etcd.LeasesPromoted: tr.Mark("Only the old leader knew how much time was left, so every lease gets its full TTL " +
		"again, plus one election timeout."),
	etcd.Compacted: tr.Mark("From this entry on, reads before that revision fail. The unreachable versions are " +
		"removed in the background, 1,000 rows at a time."),
	etcd.CompactionDone: tr.Mark("The freed pages stay in the database file, where later writes reuse them. Only " +
		"defragmenting shrinks the file."),
	etcd.AutoCompaction: tr.Mark("Auto-compaction is due, so the leader proposes a compaction, just as a client " +
		"could."),
	etcd.DefragStarted: tr.Mark("This member cannot read or write its database until the new file is in place, so " +
		"its clients have to wait."),
	etcd.AlarmRaised: tr.Mark("An alarm stays active until someone disarms it. For NOSPACE, compact and " +
		"defragment first."),
	etcd.AlarmCleared: tr.Mark("The cluster accepts writes again."),
}

// watchMeaning does the same for the events of watchers.
var watchMeaning = map[watch.EventKind]string{
	watch.Notified: tr.Mark("Watchers that are caught up are notified as part of applying the write."),
	watch.BecameVictim: tr.Mark("The stream's buffer is full because the client reads slowly. etcd marks the watcher " +
		"as a victim and retries every 10 ms. No events are dropped."),
	watch.BatchSent: tr.Mark("The watcher is too far behind to catch up in one pass. The rest follows in later " +
		"passes."),
	watch.CaughtUp:      tr.Mark("From now on, the watcher is notified as each write is applied."),
	watch.WatchRequeued: tr.Mark("A snapshot replaced the store, so the watcher catches up from the new one."),
}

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
