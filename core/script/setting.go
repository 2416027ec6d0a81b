package script

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/sim"
)

// Setting is a key of a run's config: of a script's config line, and of a link. What it may be stands here, once; the
// world reads and prints the values (core/config, Config).
type Setting struct {
	Key         string
	Kind        SettingKind
	Default     string
	Least, Most int64 // of a Number, in bytes of a Size, in microseconds of a Span
	Text        string
	Local       bool // it belongs to the machine that the run is on: links leave it out
	Flag        bool // it is a flag of etcd, which one member can have, as in n2.KEY, and restart can change
	Start       bool // it describes the state that the run starts from
	PerMember   bool // it is given only for one member, as in n2.KEY
}

// SettingKind is what the value of a setting is.
type SettingKind uint8

// The kinds of settings. A Size is a number of bytes such as 64MiB, a Span a time such as 5s; of Words, which there are
// stands in the text.
const (
	Number SettingKind = iota
	Words
	Size
	Span
	Switch // true or false
)

// settings are in the order in which they are printed.
var settings = [...]Setting{
	{Key: "members", Least: 1, Most: MembersMax, Default: "3", Text: "the initial number of members"},
	{Key: "clients", Least: 1, Most: ClientsMax, Default: "2", Text: "the number of clients"},
	{Key: "preset", Kind: Words, Default: "etcd",
		Text: "network, disk and timeout settings: etcd, article, wan, slow-disk or raft"},
	{Key: "seed", Default: "1", Most: -1, Text: "the seed for all randomness in the run"},
	{Key: "version", Kind: Words, Default: "3.7", Text: "the version of etcd, etcdctl and etcdutl: 3.6 or 3.7"},
	{Key: "hosts", Kind: Words,
		Text: "start from machines instead of a ready cluster: empty (etcd is installed, and nothing runs) or kubeadm"},
	{Key: "sites", Kind: Words,
		Text: "up to five data centers and how many members each has, as in east:3,west:2; c1 is in the first, c2 in the " +
			"second, and so on"},
	{Key: "site-rtt", Kind: Words,
		Text: "the round trip between sites, or else 10ms; a pair can have its own, as in 80ms,east-west:10ms"},
	{Key: "snapshot-count", Flag: true, Default: "10000", Most: entriesMost,
		Text: "applied entries between snapshots (--snapshot-count)"},
	{Key: "catch-up", Default: "5000", Most: entriesMost,
		Text: "entries kept after a snapshot for slow followers (--snapshot-catchup-entries)"},
	{Key: "limits", Kind: Words, Default: "etcd", Text: "size limits for keys and values: etcd or article"},
	// From the size of an empty database up to what etcd's page recommends as the most (op-guide/maintenance.md,
	// storage/quota.go).
	{Key: "quota", Kind: Size, Default: "2GiB", Least: 64 << 10, Most: 8 << 30,
		Text: "database size limit (--quota-backend-bytes)"},
	// From what an hour of a small cluster at rest takes to what WebAssembly can address, less some room for garbage.
	{Key: "memory", Kind: Size, Default: "1GiB", Least: 64 << 20, Most: 3 << 30,
		Text:  "how much memory the run may use",
		Local: true},
	{Key: "auto-compaction", Kind: Words, Default: "off",
		Text: "compaction schedule: off, article, periodic:1h or revision:1000"},
	// From etcd's least (v3rpc/watch.go, minWatchProgressInterval) up to its default.
	{Key: "progress-notify", Kind: Span, Default: "10m", Least: int64(100 * sim.Millisecond),
		Most: int64(10 * sim.Minute), Text: "time between progress notifications (--watch-progress-notify-interval)"},
	{Key: "client-port", Kind: Words, Default: "own",
		Text: "own (gRPC only), or shared with HTTP as in early etcd 3.5, where large responses delay watches"},
	{Key: "tcp-backoff", Kind: Switch, Default: "true",
		Text: "after a partition heals, members wait for TCP's next retransmission; off under the presets article and raft"},
	{Key: "initial-corrupt-check", Flag: true, Kind: Switch, Default: "false",
		Text: "check for corruption at startup (--feature-gates=InitialCorruptCheck=true)"},
	{Key: "corrupt-check-time", Flag: true, Kind: Span, Default: "0", Most: int64(TimeMax),
		Text: "time between corruption checks, or 0 for none (--corrupt-check-time)"},
	{Key: "compact-hash-check", Flag: true, Kind: Switch, Default: "false",
		Text: "compare members' compaction hashes (--feature-gates=CompactHashCheck=true)"},
	{Key: "compact-hash-check-time", Flag: true, Kind: Span, Default: "1m", Least: 1, Most: int64(TimeMax),
		Text: "time between compaction hash checks (--compact-hash-check-time)"},
	{Key: "off", Kind: Words, Text: "a comma-separated list of rules to disable"},

	{Key: "peer-rtt", Kind: Span, Least: 1, Most: int64(LatencyMax),
		Text: "median round trip between members, in place of the preset's"},
	{Key: "client-rtt", Kind: Span, Least: 1, Most: int64(LatencyMax),
		Text: "median round trip between a client and a member, in place of the preset's"},
	{Key: "fsync", Kind: Span, Least: 1, Most: int64(LatencyMax), Text: "median fsync time, in place of the preset's"},
	{Key: "fsync-p99", Kind: Span, Least: 1, Most: int64(LatencyMax), Text: "p99 fsync time, in place of the preset's"},

	{Key: "initial-cluster", Kind: Words,
		Text: "the members as NAME=PEER_URL,…; the first is also n1, the second n2, and so on"},
	{Key: "name", Flag: true, Kind: Words, Text: "one member's name"},
	{Key: "initial-advertise-peer-urls", Flag: true, Kind: Words, Text: "one member's peer URLs"},
	{Key: "advertise-client-urls", Flag: true, Kind: Words,
		Text: "one member's client URLs; by default its peer URL with the port below"},
	{Key: "initial-cluster-token", Flag: true, Kind: Words, Default: "etcd-cluster",
		Text: "what the cluster ID is derived from"},
	{Key: "data-dir", Flag: true, Kind: Words, Default: "/var/lib/etcd", Text: "the data directory"},
	{Key: "heartbeat-interval", Flag: true, Least: 1, Most: electionMost / 5,
		Text: "milliseconds between heartbeats, in place of the preset's"},
	{Key: "election-timeout", Flag: true, Least: 1, Most: electionMost,
		Text: "milliseconds without a heartbeat before an election, in place of the preset's"},
	{Key: "pre-vote", Flag: true, Kind: Switch, Default: "true", Text: "check for a quorum before raising the term"},
	{Key: "quota-backend-bytes", Flag: true, Kind: Words, Default: "0",
		Text: "database size limit: bytes or a size such as 8GiB, 0 for the quota setting, or negative for none"},
	{Key: "max-request-bytes", Flag: true, Kind: Size, Default: "1572864", Least: 1, Most: 64 << 20,
		Text: "the largest request"},
	{Key: "max-txn-ops", Flag: true, Default: "128", Least: 1, Most: entriesMost,
		Text: "the most operations in a transaction"},
	{Key: "max-learners", Flag: true, Default: "1", Least: 1, Most: MembersMax, Text: "the most learners"},
	{Key: "auth-token-ttl", Flag: true, Default: "300", Most: 1<<31 - 1,
		Text: "seconds after its last use at which a token expires"},
	{Key: "strict-reconfig-check", Flag: true, Kind: Switch, Default: "true",
		Text: "reject membership changes that would lose quorum"},
	{Key: "snapshot-catchup-entries", Flag: true, Default: "5000", Most: entriesMost, Text: "the same as catch-up"},
	{Key: "auto-compaction-mode", Flag: true, Kind: Words, Default: "periodic", Text: "periodic or revision"},
	{Key: "auto-compaction-retention", Flag: true, Kind: Words, Default: "0",
		Text: "the history to keep: hours, a duration such as 5m, or a number of revisions"},
	{Key: "compaction-batch-limit", Flag: true, Default: "1000", Least: 1, Most: entriesMost,
		Text: "revisions examined in one batch of a compaction"},
	{Key: "compaction-sleep-interval", Flag: true, Kind: Span, Default: "10ms", Least: 1, Most: int64(sim.Minute),
		Text: "the pause between those batches"},
	{Key: "backend-batch-interval", Flag: true, Kind: Span, Default: "100ms", Least: 1, Most: int64(sim.Minute),
		Text: "time between database commits, rounded up to a heartbeat"},
	{Key: "backend-batch-limit", Flag: true, Default: "10000", Least: 1, Most: entriesMost,
		Text: "changes after which the database is committed at the next heartbeat"},
	{Key: "watch-progress-notify-interval", Flag: true, Kind: Span, Default: "10m", Least: int64(100 * sim.Millisecond),
		Most: int64(TimeMax), Text: "the same as progress-notify"},
	{Key: "warning-apply-duration", Flag: true, Kind: Span, Default: "100ms", Least: 1, Most: int64(TimeMax),
		Text: "log a warning when applying an entry or reading takes longer"},
	{Key: "warning-unary-request-duration", Flag: true, Kind: Span, Default: "300ms", Least: 1, Most: int64(TimeMax),
		Text: "log a warning when a request takes longer"},
	{Key: "feature-gates", Flag: true, Kind: Words,
		Text: "any of InitialCorruptCheck, CompactHashCheck, LeaseCheckpoint and, in 3.7, FastLeaseKeepAlive and " +
			"PriorityRequest, as in CompactHashCheck=true"},

	{Key: "log", Start: true, PerMember: true, Kind: Words, Text: "the term of each entry, as in 1,1,2"},
	{Key: "term", Start: true, PerMember: true, Kind: Words, Text: "the member's current term"},
	{Key: "vote", Start: true, PerMember: true, Kind: Words, Text: "the member that it voted for in that term, or none"},
	{Key: "commit", Start: true, PerMember: true, Kind: Words, Text: "its commit index"},
	{Key: "leader", Start: true, Kind: Words, Text: "the member that has already won its current term"},
	{Key: "down", Start: true, Kind: Words, Text: "the members that are down, as in n4,n5"},
	{Key: "first-timeout", Start: true, Kind: Words, Text: "the member whose election timeout is about to expire"},
}

// entriesMost bounds settings that count entries: a hundred times etcd's.
const entriesMost = 1_000_000

// electionMost is etcd's longest election timeout, in milliseconds.
const electionMost = 50_000

// SplitKey splits a key such as n2.election-timeout. The member is 0 if the key is for all members.
func SplitKey(key string) (member int, flag string) {
	if name, flag, ok := strings.Cut(key, "."); ok {
		if n, is := Name(name).Member(); is {
			return n, flag
		}
	}
	return 0, key
}

// SettingOf returns the setting of a key; nil if there is none.
func SettingOf(key string) *Setting {
	member, key := SplitKey(key)
	for i := range settings {
		if settings[i].Key == key && (member == 0 || settings[i].Flag || settings[i].PerMember) {
			return &settings[i]
		}
	}
	return nil
}

// Settings returns all settings, which nobody writes to.
func Settings() []Setting { return settings[:] }

// SettingKeys returns the keys as a list for a sentence: "members, clients and off".
func SettingKeys() string {
	keys := make([]string, len(settings))
	for i := range settings {
		keys[i] = settings[i].Key
	}
	n := len(keys) - 1
	return strings.Join(keys[:n], ", ") + " and " + keys[n]
}

// Holds reports whether a value lies within the setting's limits; a Most below 0 is no limit.
func (s *Setting) Holds(v int64) bool { return v >= s.Least && (s.Most < 0 || v <= s.Most) }
