package config

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/compact"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/internal/launch"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// etcd's own flags. A member's value comes from the first of these that has one: its restarts, a setting for that
// member such as n2.election-timeout, a setting for all members, and the run's other settings and preset.

// setFlag takes a setting that is one of etcd's flags.
func (c *Config) setFlag(p Pair) error {
	member, name := script.SplitKey(p.Key)
	s := script.SettingOf(p.Key)
	switch {
	case s == nil && member != 0 && script.SettingOf(name) != nil:
		return msg.Wrap(ErrInvalid, msg.New("%s cannot be set for one member. Use one of etcd's flags", name))
	case s == nil:
		return msg.Wrap(ErrInvalid, msg.New("unknown setting %q. The settings are %s", p.Key, script.SettingKeys()))
	case member == 0 && isSiteFlag(name):
		return msg.Wrap(ErrInvalid, msg.New("%s needs a member, as in n1.%s", name, name))
	}
	if err := checkValue(s, p); err != nil {
		return err
	}
	c.Flags = c.Flags.With(p.Key, p.Value)
	return nil
}

// checkValue checks a flag's value by itself.
func checkValue(s *script.Setting, p Pair) error {
	limit := script.FlagBytesMax
	if s.Key == initialCluster {
		limit = script.ClusterBytesMax
	}
	if p.Value == "" || len(p.Value) > limit || strings.ContainsFunc(p.Value, func(r rune) bool { return r < ' ' }) {
		const maxQuoted = 40 // bytes
		quoted := strconv.Quote(p.Value[:min(len(p.Value), maxQuoted)])
		return invalid(p.Key, msg.New("one line of 1 to %d bytes", limit), quoted)
	}
	if s.Key == initialCluster || isSiteFlag(s.Key) {
		return checkSiteFlag(s.Key, p)
	}
	_, err := flagNumber(s, p)
	return err
}

// flagNumber returns a flag's value as a count, bytes, microseconds, or 1 for true. It is 0 for free text.
func flagNumber(s *script.Setting, p Pair) (int64, error) {
	n, err := strconv.ParseInt(p.Value, 10, 64)
	show := func(n int64) string { return strconv.FormatInt(n, 10) }
	switch {
	case s.Key == "quota-backend-bytes" && err == nil:
		return n, nil
	case s.Key == "quota-backend-bytes":
		return ParseSize(p)
	case s.Kind == script.Words:
		return 0, nil
	case s.Kind == script.Switch:
		if on, err := strconv.ParseBool(p.Value); err != nil {
			return 0, p.wants("true or false")
		} else if !on {
			return 0, nil
		}
		return 1, nil
	case s.Kind == script.Span:
		d, ok := parseDuration(p.Value)
		if !ok {
			return 0, p.wants("a duration such as 5s")
		}
		n, show = int64(d), func(n int64) string { return Duration(sim.Time(n)) }
	case s.Kind == script.Size && err != nil:
		n, err = ParseSize(p)
		if err != nil {
			return 0, err
		}
	case isTimer(s.Key) && (err != nil || n < 0):
		return 0, p.wants("a number of milliseconds, without a unit")
	case isTimer(s.Key):
		return n, nil // The function timers checks the range, with etcd's errors.
	case err != nil:
		return 0, p.wants("a number")
	}
	if !s.Holds(n) {
		return 0, invalid(p.Key, msg.New("a value from %s to %s", show(s.Least), show(s.Most)), p.Value)
	}
	return n, nil
}

// parseDuration reads a duration as Go prints it, such as 10m0s or 0.
func parseDuration(text string) (sum sim.Time, ok bool) {
	for text != "" && text != "0" {
		unit := strings.TrimLeft(text, "0123456789.")
		rest := strings.TrimLeft(unit, "hmsuµ")
		part, err := sim.ParseTime(strings.ReplaceAll(text[:len(text)-len(rest)], "µ", "u"))
		sum += part
		if err != nil || sum < 0 { // A negative sum has overflowed.
			return 0, false
		}
		text = rest
	}
	return sum, true
}

func isTimer(key string) bool { return key == "heartbeat-interval" || key == "election-timeout" }

// checkFlags checks the flags of every member together.
func (c Config) checkFlags() error {
	if c.Flags == "" {
		return nil
	}
	if err := c.checkSites(); err != nil {
		return err
	}
	for n := 1; n <= sim.MaxMembers; n++ {
		if _, err := c.MemberAt(sim.Member(n), ""); err != nil {
			return err
		}
	}
	return nil
}

// FlagsOf returns the flags of a member, with those of its restarts on top.
func (c Config) FlagsOf(h sim.Host, restarts script.EtcdFlags) (flags script.EtcdFlags) {
	const allMembers = 0
	for _, level := range []int{allMembers, h.Number()} {
		for key, value := range c.Flags.All() {
			if member, name := script.SplitKey(key); member == level && name != initialCluster {
				flags = flags.With(name, value)
			}
		}
	}
	for key, value := range restarts.All() {
		flags = flags.With(key, value)
	}
	return flags
}

// MemberAt returns what one member is started with, or the error that etcd would exit with.
func (c Config) MemberAt(h sim.Host, restarts script.EtcdFlags) (*etcd.Config, error) {
	p, err := c.Times()
	if err != nil {
		return nil, err
	}
	m, flags := c.Member(p), c.FlagsOf(h, restarts)
	m.Sites, m.Token = c.Sites(), flags.Get("initial-cluster-token")
	hashCheck, hashCheckTime := c.CompactHashCheck, cmp.Or(c.CompactHashCheckTime, compactHashCheckTime)
	for key, value := range flags.All() {
		s := script.SettingOf(key)
		if s == nil {
			return nil, msg.Wrap(ErrInvalid, msg.New("unknown setting %q. The settings are %s", key, script.SettingKeys()))
		}
		if err := checkValue(s, Pair{key, value}); err != nil {
			return nil, err
		}
		switch n, _ := flagNumber(s, Pair{key, value}); key {
		case "compact-hash-check":
			hashCheck = n != 0
		case "compact-hash-check-time":
			hashCheckTime = sim.Time(n)
		case "feature-gates":
			if err := setGates(m, &hashCheck, value); err != nil {
				return nil, err
			}
		default:
			setNumber(m, key, n)
		}
	}
	m.CompactHashCheckTime = 0
	if hashCheck {
		m.CompactHashCheckTime = hashCheckTime
	}
	m.Tick, m.ElectionTicks, err = timers(p, flags)
	if err != nil {
		return nil, err
	}
	// A preset may have several ticks between heartbeats. Two heartbeats must still fit in the election timeout, and
	// with the flag, the tick itself is the heartbeat interval.
	m.HeartbeatTicks = min(m.HeartbeatTicks, m.ElectionTicks/2)
	if flags.Get("heartbeat-interval") != "" {
		m.HeartbeatTicks = 0
	}
	return m, setCompaction(m, flags)
}

func setNumber(m *etcd.Config, key string, n int64) {
	switch key {
	case "pre-vote":
		m.NoPreVote = n == 0
	case "quota-backend-bytes":
		m.Quota = cmp.Or(n, m.Quota)
	case "max-request-bytes":
		m.MaxRequestBytes = int(n)
	case "max-txn-ops":
		m.MaxTxnOps = int(n)
	case "auth-token-ttl":
		m.AuthTokenTTL = sim.Time(n) * sim.Second
	case "max-learners":
		m.MaxLearners = int(n)
	case "strict-reconfig-check":
		m.NoReconfigCheck = n == 0
	case "snapshot-count":
		m.SnapshotCount = raft.Index(cmp.Or(n, etcd.DefaultSnapshotCount))
	case "snapshot-catchup-entries":
		m.CatchUp = raft.Index(cmp.Or(n, etcd.DefaultCatchUp))
	case "compaction-batch-limit":
		m.CompactionBatch = int(n)
	case "compaction-sleep-interval":
		m.CompactionPause = sim.Time(n)
	case "backend-batch-interval":
		m.BatchInterval = sim.Time(n)
	case "backend-batch-limit":
		m.BatchLimit = int(n)
	case "watch-progress-notify-interval":
		m.ProgressNotify = sim.Time(n)
	case "warning-apply-duration":
		m.WarnApply = sim.Time(n)
	case "warning-unary-request-duration":
		m.WarnUnaryRequest = sim.Time(n)
	case "initial-corrupt-check":
		m.InitialCorruptCheck = n != 0
	case "corrupt-check-time":
		m.CorruptCheckTime = sim.Time(n)
	}
}

// etcdError is an error with which etcd refuses to start. It is never translated.
func etcdError(format string, values ...any) error {
	return msg.Wrap(ErrInvalid, msg.Raw(fmt.Sprintf(format, values...)))
}

// timers returns the heartbeat interval and the election timeout in heartbeats (embed/config.go, Validate).
func timers(p *Preset, flags script.EtcdFlags) (sim.Time, int, error) {
	if flags.Get("heartbeat-interval")+flags.Get("election-timeout") == "" {
		return p.Tick, p.ElectionTicks, nil
	}
	value := func(key string, preset sim.Time) int64 {
		if n, err := strconv.ParseInt(flags.Get(key), 10, 64); err == nil {
			return n
		}
		return int64(preset / sim.Millisecond)
	}
	heartbeat, election := value("heartbeat-interval", p.Tick), value("election-timeout", p.electionTimeout())
	if why := launch.TimerMistake(heartbeat, election); why != "" {
		return 0, 0, etcdError("%s", why)
	}
	return sim.Time(heartbeat) * sim.Millisecond, int(election / heartbeat), nil
}

func (p *Preset) electionTimeout() sim.Time { return p.Tick * sim.Time(p.ElectionTicks) }

func setCompaction(m *etcd.Config, flags script.EtcdFlags) (err error) {
	mode, retention := cmp.Or(flags.Get("auto-compaction-mode"), "periodic"), flags.Get("auto-compaction-retention")
	if mode != "periodic" && mode != "revision" {
		return etcdError("unknown auto-compaction-mode %q", mode)
	}
	if retention == "" {
		return nil
	}
	m.AutoCompaction, err = compact.Parse(mode, retention)
	if err != nil {
		return Pair{"auto-compaction-retention", retention}.wants(
			"hours or a duration such as 5m in periodic mode, or a number of revisions in revision mode")
	}
	return nil
}

func setGates(m *etcd.Config, hashCheck *bool, list string) error {
	for gate := range strings.SplitSeq(list, ",") {
		name, value, _ := strings.Cut(strings.TrimSpace(gate), "=")
		on, err := strconv.ParseBool(value)
		if err != nil {
			return Pair{"feature-gates", list}.wants("a list such as InitialCorruptCheck=true")
		}
		switch has := m.Version.Traits(); name {
		case "FastLeaseKeepAlive", "PriorityRequest":
			if name == "PriorityRequest" && has.PriorityRequest {
				m.PriorityRequest = on
			} else if name == "FastLeaseKeepAlive" && has.FastLeaseKeepAlive {
				m.NoFastKeepAlive = !on
			} else {
				return etcdError("unrecognized feature gate: %s", name)
			}
		case "InitialCorruptCheck":
			m.InitialCorruptCheck = on
		case "CompactHashCheck":
			*hashCheck = on
		case "LeaseCheckpoint":
			m.LeaseCheckpoints = on
		default:
			return msg.Wrap(ErrInvalid, msg.New("the feature gate %s is not simulated", name))
		}
	}
	return nil
}
