package etcd

import (
	"cmp"
	"path"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/compact"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/etcdlog"
)

// Log lines about a member's life: its start and end, its role, and work on its database.

func (t *turn) etcdID(id raft.ID) uint64 { return t.applier.cluster.of(id).id }

func (t *turn) logStart() {
	cfg, site, own := t.self.cfg, t.self.cfg.Sites.Of(t.self.host), t.etcdID(t.self.id)
	restored := t.storage.wal.snapshot.Index > 0
	initialized := t.storage.backend.cluster.version != "" || restored
	cluster, token := t.initialCluster(), cmp.Or(cfg.Token, clusterToken)
	if initialized && t.now > 0 { // A run that begins with a leader has no earlier start to show them.
		cluster, token = "", ""
	}
	mode, retention := compact.Periodic, etcdlog.Duration(cfg.AutoCompaction.Period)
	if cfg.AutoCompaction.Mode == compact.Revision {
		mode, retention = compact.Revision, strconv.FormatInt(cfg.AutoCompaction.Keep, 10)+"ns"
	}
	t.log(etcdlog.Starting).Text("etcd-version", t.self.cfg.traits().Release).Bool("member-initialized", initialized).
		Text("name", site.Name).
		Text("data-dir", t.self.dataDir).Span("heartbeat-interval", cfg.Heartbeat()).
		Span("election-timeout", t.self.electionTimeout()).Number("snapshot-count", int64(cfg.SnapshotCount)).
		Number("snapshot-catchup-entries", int64(cfg.CatchUp)).
		List("initial-advertise-peer-urls", strings.Split(site.PeerURLs, ",")...).
		List("advertise-client-urls", strings.Split(site.ClientURLs, ",")...).
		Text("initial-cluster", cluster).Text("initial-cluster-token", token).
		Number("quota-backend-bytes", cfg.quota()).Number("max-request-bytes", int64(cfg.maxRequestBytes())).
		Bool("pre-vote", !cfg.NoPreVote).Text("auto-compaction-mode", mode.String()).
		Text("auto-compaction-retention", retention)
	if initialized {
		t.log(etcdlog.RestartingMember).ID("cluster-id", t.applier.cluster.id).ID("local-member-id", own).
			Number("commit-index", int64(t.storage.wal.hard.Commit))
	} else {
		t.log(etcdlog.StartingMember).ID("local-member-id", own).ID("cluster-id", t.applier.cluster.id)
	}
}

func (t *turn) initialCluster() string {
	var members []string
	for _, id := range t.storage.backend.conf.Voters {
		members = append(members, t.self.cfg.Sites.Of(sim.Member(id.Machine())).Name+"="+t.applier.cluster.of(id).peerURL)
	}
	return strings.Join(members, ",")
}

// logPublish logs that the member's name went through Raft, or did not in time.
func (t *turn) logPublish(kind etcdlog.Kind) {
	site := t.self.cfg.Sites.Of(t.self.host)
	l := t.log(kind).From(t.self.startedAt).ID("local-member-id", t.etcdID(t.self.id)).Text("local-member-attributes",
		"{Name:"+site.Name+" ClientURLs:["+strings.ReplaceAll(site.ClientURLs, ",", " ")+"]}")
	if kind == etcdlog.Published {
		l.ID("cluster-id", t.applier.cluster.id)
	}
	l.Span("publish-timeout", t.self.cfg.RequestTimeout())
	if kind == etcdlog.PublishFailed {
		l.Text("error", "context deadline exceeded")
	}
}

// logEnd logs why a process exits by itself. One that is killed logs nothing.
func (t *turn) logEnd(why string) {
	if text, panics := strings.CutPrefix(why, "panic: "); panics {
		t.log(etcdlog.CommitOutOfRange).Format(text)
	} else if why == whyRemoved {
		t.log(etcdlog.ServerError).Text("error", why)
		t.log(etcdlog.RemoveDataDir)
	} else if action, full := strings.CutSuffix(why, noSpace); full {
		t.log(etcdlog.WriteFailed).Format(cmp.Or(strings.TrimSuffix(action, ": "),
			"failed to save Raft hard state and entries")).Text("error", noSpace)
	}
}

// LogFailedStart logs the error with which a process ends before it has begun.
func (m *Member) LogFailedStart(now sim.Time, why string, out *Output) {
	m.self.sampler.Add(&out.Logs, now, etcdlog.StartFailed).By(m.self.cfg.Version).Text("error", why)
}

// logRaft logs what the Raft library would.
func (t *turn) logRaft(e *raft.Event) {
	own := func() uint64 { return t.etcdID(t.self.id) }
	campaign := func(role etcdlog.Kind, request string) {
		t.log(role).Format(own(), e.Term)
		for _, id := range t.loop.node.Conf().Voters {
			if id != t.self.id {
				t.log(etcdlog.VoteRequested).Format(own(), e.LogTerm, e.Index, request, t.etcdID(id), e.Term)
			}
		}
	}
	switch e.Kind {
	case raft.ElectionTimedOut:
		t.log(etcdlog.ElectionStarted).From(t.now-sim.Time(e.Index)*t.self.cfg.Tick).Format(own(), e.Term)
	case raft.BecamePreCandidate:
		campaign(etcdlog.BecamePreCandidate, "MsgPreVote")
	case raft.BecameCandidate:
		campaign(etcdlog.BecameCandidate, "MsgVote")
	case raft.BecameLeader:
		t.log(etcdlog.BecameLeader).Format(own(), e.Term)
	case raft.BecameFollower:
		t.log(etcdlog.BecameFollower).Format(own(), e.Term)
	case raft.SteppedDown:
		if e.Why == raft.WhyQuorumSilent {
			t.log(etcdlog.SteppedDown).From(t.now - t.self.electionTimeout()).Format(own())
		}
	case raft.ProposalDropped:
		if e.Why == raft.WhyNoLeader {
			t.log(etcdlog.ProposalDropped).Format(own(), e.Term)
		}
	case raft.ReadDropped:
		if t.loop.node.Role() == raft.Follower { // a candidate drops it silently
			t.log(etcdlog.ReadDropped).Format(own(), e.Term)
		}
	default:
	}
}

func (t *turn) logLeader(old, lead raft.ID) {
	switch own, term := t.etcdID(t.self.id), t.loop.node.Term(); {
	case lead == raft.None:
		t.log(etcdlog.LostLeader).Format(own, t.etcdID(old), term)
	case old == raft.None:
		t.log(etcdlog.ElectedLeader).Format(own, t.etcdID(lead), term)
	default:
		t.log(etcdlog.ChangedLeader).Format(own, t.etcdID(old), t.etcdID(lead), term)
	}
}

func (t *turn) logMembership(kind changeKind, c raft.Change) {
	who, own := t.applier.cluster.of(c.ID), t.etcdID(t.self.id)
	urls := strings.Split(who.peerURL, ",")
	switch kind {
	case changeAdd:
		t.log(etcdlog.MemberAdded).ID("cluster-id", t.applier.cluster.id).ID("local-member-id", own).
			ID("added-peer-id", who.id).List("added-peer-peer-urls", urls...).
			Bool("added-peer-is-learner", c.Type == raft.AddLearner)
	case changeRemove:
		t.log(etcdlog.MemberRemoved).ID("cluster-id", t.applier.cluster.id).ID("local-member-id", own).
			ID("removed-remote-peer-id", who.id).List("removed-remote-peer-urls", urls...)
	default:
	}
}

// withSizes adds the size of the database, and how much of it is in use.
func (t *turn) withSizes(l *etcdlog.Line) *etcdlog.Line {
	return l.Size("current-db-size", t.applier.store.Size()).Size("current-db-size-in-use", t.applier.store.SizeInUse())
}

func (t *turn) databasePath() string { return path.Join(t.self.dataDir, "member", "snap", "db") }
