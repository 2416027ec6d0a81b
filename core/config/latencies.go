package config

import (
	"cmp"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Latencies are network and disk times that replace the preset's. A field is 0 if the preset's time applies.
type Latencies struct {
	PeerRTT, ClientRTT sim.Time // median round trips
	Fsync, FsyncP99    sim.Time
}

func (l *Latencies) fields() []struct {
	key  string
	time *sim.Time
} {
	return []struct {
		key  string
		time *sim.Time
	}{{"peer-rtt", &l.PeerRTT}, {"client-rtt", &l.ClientRTT}, {"fsync", &l.Fsync}, {"fsync-p99", &l.FsyncP99}}
}

func (l *Latencies) set(p Pair) error {
	n, err := flagNumber(script.SettingOf(p.Key), p)
	for _, f := range l.fields() {
		if f.key == p.Key {
			*f.time = sim.Time(n)
		}
	}
	return err
}

func (l *Latencies) pairs() (list []Pair) {
	for _, f := range l.fields() {
		if *f.time != 0 {
			list = append(list, Pair{f.key, f.time.String()})
		}
	}
	return list
}

// adjusted returns a preset with the run's own latencies, and with the timers that all members have by default.
func (c Config) adjusted(preset *Preset) (*Preset, error) {
	if c.Flags == "" && c.Latencies == (Latencies{}) {
		return preset, nil
	}
	p := *preset
	if tick, ticks, err := timers(preset, c.Flags); err == nil { // MemberAt reports the error
		p.Tick, p.ElectionTicks = tick, ticks
	}
	if c.PeerRTT != 0 {
		p.Peer = oneWay(c.PeerRTT)
	}
	if c.ClientRTT != 0 {
		p.Client = oneWay(c.ClientRTT)
	}
	if c.Fsync != 0 || c.FsyncP99 != 0 {
		_, _, fsync, err := preset.Tables()
		if err != nil {
			return nil, err
		}
		median := cmp.Or(c.Fsync, min(fsync.Median(), c.FsyncP99))
		p99 := cmp.Or(c.FsyncP99, 2*median)
		if p99 < median {
			return nil, invalid("fsync-p99", msg.New("at least the median, %v", median), p99.String())
		}
		p.Fsync = []sim.Quantile{{At: median / 2}, {PPM: 500_000, At: median}, {PPM: 900_000, At: median + (p99-median)/6},
			{PPM: 990_000, At: p99}, {PPM: 1_000_000, At: p99 + (p99-median)/2}}
	}
	return &p, nil
}

// oneWay returns the latency of a link with a median round trip: within 10% of half of it, apart from a short tail.
func oneWay(rtt sim.Time) []sim.Quantile {
	half := max(rtt/2, 1)
	return []sim.Quantile{{At: half - half/10}, {PPM: 500_000, At: half}, {PPM: 900_000, At: half + half/10},
		{PPM: 990_000, At: half + half/2}, {PPM: 1_000_000, At: 2 * half}}
}
