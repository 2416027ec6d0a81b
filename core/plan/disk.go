package plan

import "github.com/etcdscope/etcdscope/core/sim"

// The disk's share of write latency and throughput is calculated, and added to a trial whose disk takes no time. Every
// term grows as the disk gets slower, so a slower disk never gives faster writes. Trials with the real disk cannot
// promise that: a p99 rests on a few requests, and on which fsync each of them happens to catch. The constants are
// fitted to such trials, and TestDiskMatchesTrials compares the two.

const perMille = 1000

// withInstantDisk returns the plan with the fastest disk that a plan can have.
func (p Plan) withInstantDisk() Plan {
	p.Fsync50, p.Fsync99, p.IOPS, p.DiskRate = 10, 10, 1_000_000, 10_000
	return p
}

// meanFsync returns the mean of the distribution in times.
func (p *Plan) meanFsync() sim.Time {
	p90 := min(p.Fsync50*3/2, p.Fsync99)
	return (5500*p.Fsync50 + 2450*p90 + 625*p.Fsync99) / 10_000
}

// syncInterval returns the time from one fsync to the next when the disk is never idle, without the time to transfer.
func (p *Plan) syncInterval() sim.Time { return max(p.meanFsync(), sim.Second/sim.Time(p.IOPS)) }

// diskLatency returns how long writes wait for the disk. On an idle disk that is one fsync. On a busy one, a write
// waits for the fsync in progress, then for its own, and is applied during the next.
func (p *Plan) diskLatency() (p50, p99 sim.Time) {
	_, mean := p.Writes()
	transfer := sim.Time(mean / p.DiskRate)
	spare := sim.Time(perMille - p.rate()*mean/(p.DiskRate*perMille)) // of the disk's throughput
	if spare <= 0 {
		return timeout, timeout
	}
	interval := max(p.meanFsync()*perMille/spare+transfer, p.syncInterval())
	busy := min(sim.Time(p.rate())*interval*perMille/sim.Second, perMille)
	idle, queued := p.Fsync50+transfer, interval*5/2
	weight := busy * busy * busy / (perMille * perMille) // the median only rises once the disk is mostly busy
	p50 = (idle*(perMille-weight) + max(queued, idle)*weight) / perMille
	p99 = transfer + (p.Fsync99*(1200+busy/2)+queued*busy)/perMille
	return p50, max(p50, p99)
}

// withDisk adds the disk to the latency of a trial without one.
func (p *Plan) withDisk(r Rate) Rate {
	p50, p99 := p.diskLatency()
	r.P50, r.P99 = min(r.P50+p50, timeout), min(max(r.P99, r.P50+p99), timeout)
	return r
}

// limitedByDisk lowers the throughput of a trial without a disk to what the plan's disk allows. Each of the callers has
// one write in progress, which takes about four fsyncs.
func (p *Plan) limitedByDisk(r Rate, callers int) Rate {
	if r.Binds == "disk" || r.Binds == "apply" {
		r.Binds = "processor" // there was no disk to wait for
	}
	_, mean := p.Writes()
	all := sim.Time(callers) * sim.Second
	round := all / sim.Time(max(r.PerSecond, 1))
	if synced := int64(all / (4*p.syncInterval() + round/2)); synced < r.PerSecond {
		r.PerSecond, r.Binds = synced, "disk"
	}
	if written := p.DiskRate * 900_000 / (mean + rowOverhead); written < r.PerSecond {
		r.PerSecond, r.Binds = written, "disk throughput"
	}
	return r
}
