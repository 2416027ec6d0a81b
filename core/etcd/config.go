package etcd

import (
	"cmp"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/compact"
	"github.com/etcdscope/etcdscope/core/internal/hosts"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/version"
)

// Config is what a member is started with. It is never written in place.
type Config struct {
	Members       int        // of the cluster at its start, 1 to 9
	Tick          sim.Time   // heartbeat interval and unit of the election timeout (--heartbeat-interval)
	ElectionTicks int        // election timeout in ticks (--election-timeout / --heartbeat-interval)
	ApplyCost     sim.Time   // service time of applying one entry
	WriteCost     sim.Time   // of the log's device for one entry
	DiskRate      int        // bytes per microsecond that it takes; 0: any number
	IOPS          int        // fsyncs a second that it allows; 0: any number
	SnapshotCount raft.Index // entries between two snapshots on disk (--snapshot-count)
	CatchUp       raft.Index // entries kept in memory behind a snapshot, for slow followers (--snapshot-catchup-entries)
	Seed          uint64
	Off           rule.Set
	Version       version.Etcd

	MaxKeyBytes      int             // 0: as many as a request takes, as in etcd
	MaxValueBytes    int             // likewise
	Quota            int64           // bytes of the database file; 0: DefaultQuota, below: none (--quota-backend-bytes)
	LeaseCheckpoints bool            // etcd's feature gate LeaseCheckpoint
	AutoCompaction   compact.Setting // --auto-compaction-mode, --auto-compaction-retention
	ProgressNotify   sim.Time        // 0: every ten minutes (--watch-progress-notify-interval)

	InitialCorruptCheck  bool     // etcd's feature gate InitialCorruptCheck
	CorruptCheckTime     sim.Time // --corrupt-check-time; 0: never
	CompactHashCheckTime sim.Time // --compact-hash-check-time; 0: the feature gate CompactHashCheck is off

	Sites *Sites       // the names and URLs of all machines
	Hosts *hosts.Table // where members listen, under hosts=; otherwise nil
	Token string       // --initial-cluster-token

	// Each of these flags has etcd's default if it is zero.
	MaxRequestBytes  int      // --max-request-bytes
	MaxTxnOps        int      // --max-txn-ops
	MaxLearners      int      // --max-learners
	NoPreVote        bool     // --pre-vote=false
	NoReconfigCheck  bool     // --strict-reconfig-check=false
	BatchInterval    sim.Time // --backend-batch-interval
	BatchLimit       int      // --backend-batch-limit
	CompactionBatch  int      // --compaction-batch-limit
	CompactionPause  sim.Time // --compaction-sleep-interval
	WarnApply        sim.Time // --warning-apply-duration
	WarnUnaryRequest sim.Time // --warning-unary-request-duration
	AuthTokenTTL     sim.Time // --auth-token-ttl

	NoFastKeepAlive bool // the feature gate FastLeaseKeepAlive is turned off
	PriorityRequest bool // the feature gate PriorityRequest

	// Textbook runs Raft as the paper describes it, which no flag of etcd does: without startup entries or CheckQuorum,
	// and with one entry per append.
	Textbook       bool
	HeartbeatTicks int // ticks between heartbeats; 0 means one, as in etcd
}

// Heartbeat returns the time between a leader's heartbeats.
func (c *Config) Heartbeat() sim.Time { return c.Tick * sim.Time(max(c.HeartbeatTicks, 1)) }

// grpcOverhead is how much more than --max-request-bytes a member's gRPC server accepts.
const grpcOverhead = 512 << 10

func (c *Config) traits() *version.Traits { return c.Version.Traits() }

func (c *Config) maxRequestBytes() int { return cmp.Or(c.MaxRequestBytes, maxRequestBytes) }
func (c *Config) slowApply() sim.Time  { return cmp.Or(c.WarnApply, slowApply) }

// applyGap returns how many entries may wait to be applied before a call is rejected (etcdserver/util.go).
func (c *Config) applyGap(call api.Call) raft.Index {
	if _, revokes := call.(api.LeaseRevoke); revokes && c.PriorityRequest {
		return 2 * maxApplyGap
	}
	return maxApplyGap
}

// The limits of etcd that a member uses (etcdserver/raft.go, v3_server.go, storage/backend/backend.go).
const (
	maxSizePerMsg   = 1 << 20
	maxInflightMsgs = 512
	readRetry       = 500 * sim.Millisecond
	backendInterval = 100 * sim.Millisecond
	backendLimit    = 10_000
	requestBase     = 5 * sim.Second

	DefaultSnapshotCount = 10_000
	DefaultCatchUp       = 5_000
)

// RequestTimeout is how long a member works on a request: 5 s and two election timeouts (config/config.go, ReqTimeout).
func (c *Config) RequestTimeout() sim.Time {
	return requestBase + 2*c.Tick*sim.Time(c.ElectionTicks)
}
