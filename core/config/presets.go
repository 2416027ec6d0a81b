package config

import (
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Preset is a set of times: how fast network and disks are, and how the members' timers are set.
type Preset struct {
	Name, Text    string
	Tick          sim.Time // --heartbeat-interval
	ElectionTicks int      // --election-timeout in ticks
	ApplyCost     sim.Time
	WriteCost     sim.Time // of the disk, for each entry of a batch
	DiskRate      int      // bytes per microsecond that it writes
	IOPS          int      // fsyncs a second that it allows; 0: any number
	Costs         Costs
	Peer, Client  []sim.Quantile // one-way latency
	Fsync         []sim.Quantile

	Textbook       bool // see etcd.Config
	HeartbeatTicks int  // ticks between heartbeats; 0 means one, as in etcd
}

// Presets are the choices, the default first. Each says where its figures come from.
var Presets = []Preset{
	{
		// etcd's defaults (embed/config.go), an SSD and a data centre's network (op-guide/performance.md): a lone client gets
		// about 600 writes a second of 1.6 ms, a thousand of them 45,000 of 22 ms, because a member's processor takes 20 µs
		// for each.
		Name: "etcd", Text: msg.Mark("etcd's defaults in one data center: heartbeats every 100 ms, elections after 1–2 s"),
		Tick: 100 * sim.Millisecond, ElectionTicks: 10, ApplyCost: 15, WriteCost: 2, DiskRate: 125,
		Costs: Costs{Write: 20, Read: 16, Forward: 13, Flush: 500, Message: 550, Byte: 700},
		Peer: []sim.Quantile{{PPM: 0, At: 80}, {PPM: 500_000, At: 120}, {PPM: 990_000, At: 400},
			{PPM: 1_000_000, At: 3_000}},
		Client: []sim.Quantile{{PPM: 0, At: 80}, {PPM: 500_000, At: 130}, {PPM: 990_000, At: 380},
			{PPM: 1_000_000, At: 4_000}},
		Fsync: []sim.Quantile{{PPM: 0, At: 250}, {PPM: 500_000, At: 650}, {PPM: 900_000, At: 1_000},
			{PPM: 990_000, At: 4_000}, {PPM: 1_000_000, At: 10_000}},
	},
	{
		// These are the source article's numbers, which `etcdscope article` measures. Elections take 150–300 ms.
		// A write takes 5 + 10 + 5 + 5 ms, and the disk accounts for its p99 of 100 ms.
		// Each entry costs one disk operation, which limits throughput to about 5,000 writes a second.
		// The heartbeat is 30 ms, because etcd requires an election timeout of at least five heartbeats.
		Name: "article",
		Text: msg.Mark("short timeouts, so things happen quickly: elections in 150–300 ms, writes in about 25 ms"),
		Tick: 30 * sim.Millisecond, ElectionTicks: 5, ApplyCost: 20, WriteCost: 170, DiskRate: 100,
		Costs: Costs{Write: 30, Read: 25, Forward: 20, Flush: 500, Message: 550, Byte: 700},
		Peer: []sim.Quantile{{PPM: 0, At: 1_500}, {PPM: 100_000, At: 2_300}, {PPM: 900_000, At: 2_700},
			{PPM: 990_000, At: 4_500}, {PPM: 1_000_000, At: 8_000}},
		Client: []sim.Quantile{{PPM: 0, At: 4_500}, {PPM: 100_000, At: 4_800}, {PPM: 900_000, At: 5_200},
			{PPM: 990_000, At: 8_000}, {PPM: 1_000_000, At: 12_000}},
		Fsync: []sim.Quantile{{PPM: 0, At: 7_000}, {PPM: 100_000, At: 8_500}, {PPM: 500_000, At: 9_500},
			{PPM: 960_000, At: 11_000}, {PPM: 982_000, At: 60_000}, {PPM: 990_000, At: 88_000}, {PPM: 1_000_000, At: 110_000}},
	},
	{
		// No two members are close, unlike in a run with sites. The timers follow etcd's tuning page (tuning.md).
		Name: "wan",
		Text: msg.Mark("every member 140 ms (round trip) from every other: heartbeats every 300 ms, elections after 3–6 s"),
		Tick: 300 * sim.Millisecond, ElectionTicks: 10, ApplyCost: 15, WriteCost: 2, DiskRate: 125,
		Costs: Costs{Write: 20, Read: 16, Forward: 13, Flush: 500, Message: 550, Byte: 700},
		Peer: []sim.Quantile{{PPM: 0, At: 60_000}, {PPM: 500_000, At: 70_000}, {PPM: 990_000, At: 95_000},
			{PPM: 1_000_000, At: 150_000}},
		Client: []sim.Quantile{{PPM: 0, At: 2_000}, {PPM: 500_000, At: 5_000}, {PPM: 990_000, At: 20_000},
			{PPM: 1_000_000, At: 40_000}},
		Fsync: []sim.Quantile{{PPM: 0, At: 400}, {PPM: 500_000, At: 900}, {PPM: 990_000, At: 4_000},
			{PPM: 1_000_000, At: 12_000}},
	},
	{
		// This disk is shared with other programs. etcd's Raft loop stalls during each fsync; see core/etcd.
		Name: "slow-disk", Text: msg.Mark("etcd's defaults on an overloaded disk: fsync takes 60 ms, occasionally a second"),
		Tick: 100 * sim.Millisecond, ElectionTicks: 10, ApplyCost: 15, WriteCost: 2, DiskRate: 125,
		Costs: Costs{Write: 20, Read: 16, Forward: 13, Flush: 500, Message: 550, Byte: 700},
		Peer: []sim.Quantile{{PPM: 0, At: 120}, {PPM: 500_000, At: 250}, {PPM: 990_000, At: 800},
			{PPM: 1_000_000, At: 3_000}},
		Client: []sim.Quantile{{PPM: 0, At: 150}, {PPM: 500_000, At: 300}, {PPM: 990_000, At: 1_000},
			{PPM: 1_000_000, At: 4_000}},
		Fsync: []sim.Quantile{{PPM: 0, At: 15_000}, {PPM: 500_000, At: 60_000}, {PPM: 950_000, At: 300_000},
			{PPM: 1_000_000, At: 1_400_000}},
	},
	{
		// The Raft paper's election timeouts (§5.2). A message takes a tenth of the shortest, so that both can be followed
		// at one playback speed, and heartbeats are far enough apart for two round trips to fit between them.
		Name:     "raft",
		Text:     msg.Mark("Raft as in the paper, for teaching: logs start empty, no pre-vote, one entry per append"),
		Textbook: true, Tick: 15 * sim.Millisecond, HeartbeatTicks: 5, ElectionTicks: 10, ApplyCost: 1,
		Peer:   []sim.Quantile{{PPM: 0, At: 14_000}, {PPM: 1_000_000, At: 16_000}},
		Client: []sim.Quantile{{PPM: 0, At: 9_500}, {PPM: 1_000_000, At: 10_500}},
		Fsync:  []sim.Quantile{{PPM: 0, At: 10}, {PPM: 1_000_000, At: 20}},
	},
}

// Tables returns how long ways between members and to clients take, and an fsync.
func (p *Preset) Tables() (peer, client, fsync *sim.Quantiles, err error) {
	var tables [3]*sim.Quantiles
	for i, points := range [...][]sim.Quantile{p.Peer, p.Client, p.Fsync} {
		tables[i], err = sim.NewQuantiles(points...)
		if err != nil {
			return nil, nil, nil, err
		}
	}
	return tables[0], tables[1], tables[2], nil
}
