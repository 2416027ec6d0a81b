package plan

import "github.com/etcdscope/etcdscope/core/sim"

// What a workload costs a member, as both the results and the recommendation calculate it.

const lineBytes = sim.LineRate * int64(sim.Second) // per second

// leaderCPU returns the percentage of the leader's CPUs that writes and reads take.
func (p *Plan) leaderCPU() int64 {
	costs := p.times().Costs
	busy := sim.Time(p.rate())*costs.Write + sim.Time(p.Reads)*costs.Read
	return int64((100*busy + sim.Second - 1) / sim.Second)
}

// fanOut returns the bytes per second that go to watchers.
func (p *Plan) fanOut() int64 {
	return (p.Changes*(p.PodBytes+eventBytes) + p.Puts*(p.ObjectBytes+eventBytes)) * p.Watchers
}

func (p *Plan) walBytes() int64 {
	_, mean := p.Writes()
	return max(logFiles, snapshotCount*mean)
}

// pass returns the microseconds that it takes to go through some bytes at a rate in MB/s, and through all revisions.
func (c contents) pass(bytes, rate int64) int64 {
	return bytes/rate + bytes/copyRate + c.revisions*revisionTime
}

// defragPause returns the usual time for which a member pauses. Real ones took 2.0 to 3.1 times as long as a pass over
// the data in use (docs/performance.md).
func (p *Plan) defragPause(c contents) int64 { return c.pass(c.bytes, p.DiskRate) * 5 / 2 }

// longestDefragPause is what all advice allows for: four passes, because real times vary between runs.
func (p *Plan) longestDefragPause(c contents) int64 { return c.pass(c.bytes, p.DiskRate) * 4 }

// memory returns what a member needs while it serves no large list.
func (p *Plan) memory(c contents, file int64, defragments bool) int64 {
	_, mean := p.Writes()
	mapped, heap := file, c.keys*keyBytes+c.revisions*revisionBytes+logEntries*mean
	if defragments {
		mapped += c.bytes // the new file beside the old one
		heap += c.bytes / max(c.revisions, defragRows) * defragRows
	}
	return process + mapped + collector*heap
}

// listMemory returns what one unpaginated list of the largest resource adds. etcd holds the result twice: decoded from
// the database, and encoded as the response.
func (p *Plan) listMemory() int64 {
	const copies = 2
	largest := int64(0)
	for i, k := range p.kinds() {
		if i == eventKind {
			k.objects = p.Changes * int64(p.Events/sim.Second)
		}
		largest = max(largest, k.objects*(k.bytes+rowOverhead))
	}
	return collector * copies * largest
}
