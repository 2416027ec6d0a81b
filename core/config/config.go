package config

import (
	"cmp"
	"errors"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/compact"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Config is everything about a run but its tape. Its text form (Pairs, Parse) stands in links and scripts.
type Config struct {
	Members int    // 1 to 9; default 3
	Clients int    // 1 to 4; default 2
	Preset  string // of times: see Presets; default "etcd"
	Seed    uint64 // all chance; default 1
	Off     rule.Set
	Version version.Etcd // default 3.7
	Hosts   Hosts        // what is on the machines at the start

	Placement Placement // of the machines in data centers

	SnapshotCount uint64 // --snapshot-count; 0 is etcd's default, 10,000
	CatchUp       uint64 // --snapshot-catchup-entries; 0 is etcd's default, 5,000

	Limits         string          // on keys and values: "" as etcd has them, or "article"
	Quota          int64           // --quota-backend-bytes; 0 is etcd's default, 2 GiB
	Checks                         // for corruption
	AutoCompaction compact.Setting // --auto-compaction-mode and -retention; the zero one is etcd's default, off
	ProgressNotify sim.Time        // --watch-progress-notify-interval; 0 is etcd's default, ten minutes
	SharedPort     bool            // answers go ahead of watches, as where gRPC shared its port with HTTP; see core/world
	TCPBackoff     bool            // a healed link between members stays silent until TCP tries again; see WithPreset

	// Flags are etcd's own flags, for all members or for one. They take precedence over the fields above.
	Flags script.EtcdFlags
	Latencies

	start script.EtcdFlags // the settings for the starting state, which only Parse sets; see Start

	// Own are times instead of the preset's; nil: the preset's. They have no text form, so that a run with them cannot be
	// shared: they are for who simulates a cluster of his own and shows figures only (core/plan).
	Own *Preset

	// Memory is how many bytes the page may take for the run; 0: DefaultMemory. It belongs to the machine, not to the run:
	// nothing that happens depends on it, and links leave it out. See run.Run.Thin.
	Memory int64
}

// ErrInvalid is what Validate and Parse wrap.
var ErrInvalid = errors.New("invalid configuration")

// Error is a setting with a value that it cannot have. It wraps ErrInvalid.
type Error struct {
	Key, Want, Got string

	want msg.Frozen // Want for translation
}

func invalid(key string, want msg.Text, got string) *Error {
	return &Error{key, want.String(), got, want.Freeze()}
}

func (e *Error) Error() string { return ErrInvalid.Error() + ": " + e.Message().String() }

// Message says what is wrong, for translation.
func (e *Error) Message() msg.Text { return msg.New("%s must be %v, not %s", e.Key, e.Wanted(), e.Got) }

// Wanted is Want for translation.
func (e *Error) Wanted() msg.Text { return e.want.Or(e.Want) }

// Unwrap returns ErrInvalid.
func (e *Error) Unwrap() error { return ErrInvalid }

// Default is the configuration of a script that has no settings: the latest etcd with its own defaults, on a real
// network.
func Default() Config {
	return Config{Members: 3, Clients: 2, Seed: 1, Version: version.LatestEtcd()}.WithPreset(Presets[0].Name)
}

// WithPreset returns the configuration with another preset, and with the TCP backoff that goes with it.
func (c Config) WithPreset(name string) Config {
	c.Preset = name
	c.TCPBackoff = !script.HealsAtOnce(name)
	return c
}

// Validate returns an error that names what is wrong, and what was wanted.
func (c Config) Validate() error {
	for _, n := range [...]struct {
		key   string
		value uint64
	}{{"members", uint64(c.Members)}, {"clients", uint64(c.Clients)}, {"snapshot-count", c.SnapshotCount},
		{"catch-up", c.CatchUp}} {
		if err := within(n.key, int64(min(n.value, math.MaxInt64)), text.Decimal); err != nil {
			return err
		}
	}
	if c.Version > version.LatestEtcd() {
		return c.setVersion(Pair{"version", strconv.Itoa(int(c.Version))})
	}
	if _, err := c.Start(); err != nil { // It checks the preset too.
		return err
	}
	if err := c.checkHosts(); err != nil {
		return err
	}
	if _, err := c.Topology(); err != nil {
		return err
	}
	if err := c.checkLimits(); err != nil {
		return err
	}
	return c.checkFlags()
}

// within returns an error if a value lies outside its setting's limits.
func within(key string, v int64, print func(int64) string) error {
	if s := script.SettingOf(key); !s.Holds(v) {
		return invalid(key, msg.New("a value from %s to %s", print(s.Least), print(s.Most)), print(v))
	}
	return nil
}

func (c Config) Times() (*Preset, error) {
	if c.Own != nil {
		return c.Own, nil
	}
	names := make([]string, len(Presets))
	for i := range Presets {
		if names[i] = Presets[i].Name; names[i] == c.Preset {
			return c.adjusted(&Presets[i])
		}
	}
	return nil, invalid("preset", msg.New("one of %s", strings.Join(names, ", ")), strconv.Quote(c.Preset))
}

// Member returns what the members are started with, apart from Flags. See MemberAt.
func (c Config) Member(p *Preset) *etcd.Config {
	key, value := c.MostBytes()
	return &etcd.Config{
		Members: c.Members, Tick: p.Tick, ElectionTicks: p.ElectionTicks, ApplyCost: p.ApplyCost, WriteCost: p.WriteCost,
		DiskRate: p.DiskRate, IOPS: p.IOPS, Seed: c.Seed, Off: c.Off, Version: c.Version,
		SnapshotCount: raft.Index(cmp.Or(c.SnapshotCount, etcd.DefaultSnapshotCount)),
		CatchUp:       raft.Index(cmp.Or(c.CatchUp, etcd.DefaultCatchUp)),
		Quota:         c.Quota, AutoCompaction: c.AutoCompaction, ProgressNotify: c.ProgressNotify, MaxKeyBytes: key,
		MaxValueBytes:       value,
		InitialCorruptCheck: c.InitialCorruptCheck, CorruptCheckTime: c.CorruptCheckTime,
		CompactHashCheckTime: c.Checks.every(),

		Textbook: p.Textbook, NoPreVote: p.Textbook, NoReconfigCheck: p.Textbook, HeartbeatTicks: p.HeartbeatTicks,
	}
}

// Pair is one setting in text form.
type Pair struct{ Key, Value string }

// wants refuses the value.
func (p Pair) wants(template string, args ...any) error {
	return invalid(p.Key, msg.New(template, args...), strconv.Quote(p.Value))
}

// Pairs returns the settings in text form, in their order. Parse reads them back. The preset, the version and
// tcp-backoff are always among them, so that a stored run does not depend on their defaults.
func (c Config) Pairs() []Pair {
	pairs := []Pair{
		{"members", strconv.Itoa(c.Members)}, {"clients", strconv.Itoa(c.Clients)},
		{"preset", c.Preset}, {"seed", strconv.FormatUint(c.Seed, 10)},
		{"version", c.Version.String()},
	}
	if c.Hosts != "" {
		pairs = append(pairs, Pair{"hosts", string(c.Hosts)})
	}
	pairs = append(pairs, c.Placement.pairs()...)
	if c.SnapshotCount != 0 {
		pairs = append(pairs, Pair{"snapshot-count", strconv.FormatUint(c.SnapshotCount, 10)})
	}
	if c.CatchUp != 0 {
		pairs = append(pairs, Pair{"catch-up", strconv.FormatUint(c.CatchUp, 10)})
	}
	pairs = append(append(pairs, c.limits()...), c.Checks.pairs()...)
	if off := c.Switched(); len(off) > 0 {
		pairs = append(pairs, Pair{"off", strings.Join(off, ",")})
	}
	pairs = append(pairs, c.Latencies.pairs()...)
	for key, value := range (c.Flags + c.start).All() {
		pairs = append(pairs, Pair{key, value})
	}
	return pairs
}

// Switched returns the names of the rules that are switched off.
func (c Config) Switched() []string {
	var names []string
	for _, id := range rule.All() {
		if c.Off.Has(id) {
			names = append(names, id.String())
		}
	}
	return names
}

// Parse reads settings over the defaults and validates the result.
func Parse(pairs []Pair) (Config, error) {
	c := Default()
	for _, p := range pairs {
		if err := c.set(p); err != nil {
			return Config{}, err
		}
	}
	for _, p := range pairs {
		_, flag := script.SplitKey(p.Key)
		if undefined := c.Version.UndefinedFlag(flag); undefined != "" {
			return Config{}, etcdError("%s", undefined)
		}
	}
	named, _ := etcd.ParseInitialCluster(c.Flags.Get(initialCluster))
	if !slices.ContainsFunc(pairs, func(p Pair) bool { return p.Key == "members" }) {
		c.Members = cmp.Or(c.Placement.Members(), len(named), max(c.Members, c.lastGivenMember()))
	}
	if !slices.ContainsFunc(pairs, func(p Pair) bool { return p.Key == "tcp-backoff" }) {
		c = c.WithPreset(c.Preset)
	}
	return c, c.Validate()
}

// Check returns what is wrong with one setting, whatever the others are.
func Check(p Pair) error {
	c := Default()
	if err := c.set(p); err != nil {
		return err
	}
	dependsOnOthers := c.Flags != "" || c.HasStart() || c.Latencies != (Latencies{}) || c.Placement != (Placement{})
	if dependsOnOthers {
		return nil
	}
	return c.Validate()
}

func (c *Config) set(p Pair) (err error) {
	if s := script.EtcdFlag(p.Key); s != nil {
		p.Key = s.Key // it may be the flag's name in etcd 3.5
	}
	if s := script.SettingOf(p.Key); s != nil && s.Start {
		return c.setStart(p)
	}
	switch p.Key {
	case "members":
		c.Members, err = strconv.Atoi(p.Value)
	case "clients":
		c.Clients, err = strconv.Atoi(p.Value)
	case "preset":
		c.Preset = p.Value
	case "version":
		return c.setVersion(p)
	case "hosts":
		c.Hosts = Hosts(p.Value)
	case "sites", "site-rtt":
		return c.Placement.set(p)
	case "seed":
		c.Seed, err = strconv.ParseUint(p.Value, 10, 64)
	case "snapshot-count":
		c.SnapshotCount, err = strconv.ParseUint(p.Value, 10, 32)
	case "catch-up":
		c.CatchUp, err = strconv.ParseUint(p.Value, 10, 32)
	case "limits", "quota", "memory", "auto-compaction", "progress-notify", "client-port", "tcp-backoff":
		return c.setLimit(p)
	case "initial-corrupt-check", "corrupt-check-time", "compact-hash-check", "compact-hash-check-time":
		return c.Checks.set(p)
	case "off":
		c.Off, err = parseOff(p.Value)
	case "peer-rtt", "client-rtt", "fsync", "fsync-p99":
		return c.Latencies.set(p)
	default:
		return c.setFlag(p)
	}
	if err != nil && !errors.Is(err, ErrInvalid) {
		return p.wants("a number")
	}
	return err
}

func (c *Config) setVersion(p Pair) error {
	var names []string
	for _, e := range version.Etcds() {
		if names = append(names, e.String()); e.String() == p.Value {
			c.Version = e
			return nil
		}
	}
	return p.wants("one of %s", strings.Join(names, ", "))
}

func parseOff(list string) (rule.Set, error) {
	var off rule.Set
	for name := range strings.SplitSeq(list, ",") {
		id, ok := rule.ByName(name)
		if !ok || !slices.Contains(rule.Switchable(), id) {
			return 0, msg.Wrap(ErrInvalid, msg.New("off: %q is not a rule that can be turned off", name))
		}
		off = off.With(id)
	}
	return off, nil
}

// Hash is a digest of what a run depends on.
func (c *Config) Hash() uint64 {
	a, k := &c.AutoCompaction, &c.Checks
	h := rng.Fold(rng.Name(c.Preset), uint64(c.Members), uint64(c.Clients), c.Seed, uint64(c.Off), c.SnapshotCount,
		c.CatchUp, rng.Name(c.Limits),
		uint64(c.Quota), uint64(a.Mode), uint64(a.Period), uint64(a.Keep), uint64(a.Every),
		rng.Bit(k.InitialCorruptCheck), uint64(k.CorruptCheckTime), rng.Bit(k.CompactHashCheck),
		uint64(k.CompactHashCheckTime),
		uint64(c.ProgressNotify))
	// Later settings are folded in like this one, so that runs without them keep their digests.
	h = rng.Optional(h, 0, rng.Bit(c.SharedPort))
	h = rng.Optional(h, 1, uint64(c.Version))
	h = rng.Optional(h, rng.Name("tcp-backoff"), rng.Bit(c.TCPBackoff))
	for _, p := range append(c.Latencies.pairs(), c.Placement.pairs()...) {
		h = rng.Fold(h, rng.Name(p.Key+"="+p.Value))
	}
	if c.Flags != "" {
		h = rng.Fold(h, rng.Name(string(c.Flags)))
	}
	if c.Hosts != "" {
		h = rng.Fold(h, rng.Name(string(c.Hosts)))
	}
	if c.HasStart() {
		h = rng.Fold(h, rng.Name(string(c.start)))
	}
	return h
}
