package plan

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/base/order"
)

// The size of the database is calculated: the rows that it holds at some time, multiplied by the space that a row takes
// in bbolt's pages. Every term grows with the workload, so a larger cluster never gets a smaller database. Filling a
// scaled-down store cannot promise that, because its result depends on how the writes happen to share pages. The
// constants are fitted to such stores, and TestSizeMatchesFilledStore compares the two.

const (
	pageBytes   = 4096
	pageHeader  = 16
	pageFill    = pageBytes * 9 / 10 // where bbolt splits a page of etcd's keys
	minPageRows = 2
	rowOverhead = 90 // the key, its revisions, and bbolt's header
	emptyFile   = 5 * pageBytes

	survivorBytes = 2300 // the most that a small row takes in a page that compaction has thinned out
	eventRowBytes = 1300 // an Event outlives the pod revisions beside it
	freePercent   = 5    // of a compacted file that is free even at its fullest
	gapBytes      = 2500 // for each of these in a value, its history leaves one more percent in gaps
	gapsMost      = 20   // percent
	thinnedWithin = sim.Hour
)

// packed returns the space that a value takes among others of its size. A page holds at least two rows, and grows by
// whole pages if it has to.
func packed(value int64) int64 {
	row := value + rowOverhead
	rows := max(pageFill/row, minPageRows)
	return (rows*row + pageHeader + pageBytes - 1) / pageBytes * pageBytes / rows
}

// amongSmall returns the space that a pod's revision takes between Events and Leases, which leave its pages part empty.
func amongSmall(value int64) int64 {
	const largeRowWaste = 6000 // bytes, to which an eighth of the row is added
	row := value + rowOverhead
	return row + min(row*2/5, largeRowWaste+row/8)
}

// contents is what the database holds at some time.
type contents struct {
	bytes, keys, revisions int64
	gaps                   int64 // free space in runs of pages that are too short for the next large value
}

func (c *contents) add(rows, bytesEach int64) {
	c.revisions += rows
	c.bytes += rows * bytesEach
}

// compactedAt returns up to when history has been compacted. Both the API server and etcd's periodic compactor compact
// to a revision that they noted one or more intervals earlier.
func (p *Plan) compactedAt(now sim.Time) sim.Time {
	if p.Compaction == 0 {
		return 0
	}
	kept := (p.Retention + p.Compaction - 1) / p.Compaction
	return max(now/p.Compaction-kept, 0) * p.Compaction
}

// contentsAt returns what the database holds some time after the objects were created.
func (p *Plan) contentsAt(now sim.Time) contents {
	writes := func(k kind, span sim.Time) int64 {
		return k.perHour * int64(max(span, 0)/sim.Millisecond) / int64(sim.Hour/sim.Millisecond)
	}
	c, compacted := contents{bytes: emptyFile}, p.compactedAt(now)
	for i, k := range p.kinds() {
		each := packed(k.bytes)
		c.keys += k.objects
		c.add(k.objects, each)
		switch i {
		case podKind:
			c.add(writes(k, now-compacted), amongSmall(k.bytes))
		case eventKind:
			if p.Compaction > 0 {
				each = eventRowBytes
			}
			c.keys += writes(k, min(now, p.Events))
			c.add(writes(k, now-max(compacted-p.Events, 0)), each)
			c.add(writes(k, now-max(compacted, p.Events)), packed(0)) // tombstones
		default:
			c.add(writes(k, now-compacted), each)
		}
		c.gaps += writes(k, now-compacted) * k.bytes / 100 * min(k.bytes/gapBytes, gapsMost)
		if i == objectKind { // each update leaves a hole beside other live rows
			survivor := max(each, min(2*each, survivorBytes))
			c.bytes += min(k.objects, writes(k, min(compacted, thinnedWithin))) * (survivor - each)
		}
	}
	return c
}

// fileFor returns the size of a file that has grown to hold some contents.
func (p *Plan) fileFor(c contents) int64 {
	if p.Compaction == 0 {
		return c.bytes
	}
	return c.bytes + c.bytes*freePercent/100 + c.gaps
}

// growsForever reports whether history piles up until the quota stops it.
func (p *Plan) growsForever() bool {
	perHour, _ := p.Writes()
	return p.Compaction == 0 && perHour > 0
}

// horizon returns when the database has stopped growing, or, if it never does, when it reaches the quota.
func (p *Plan) horizon() sim.Time {
	if !p.growsForever() {
		const settlingCompactions = 3
		span := p.Retention + settlingCompactions*p.Compaction + thinnedWithin
		if p.Changes > 0 {
			span += p.Events
		}
		return span
	}
	below, above := sim.Time(0), sim.Second
	for p.contentsAt(above).bytes < p.Quota {
		below, above = above, 2*above
	}
	for above-below > sim.Second {
		if middle := (below + above) / 2; p.contentsAt(middle).bytes < p.Quota {
			below = middle
		} else {
			above = middle
		}
	}
	return above
}

// peakAt returns when the database is largest: just before the last compaction, if there are any.
func (p *Plan) peakAt() sim.Time {
	if p.Compaction == 0 {
		return p.horizon()
	}
	return p.horizon()/p.Compaction*p.Compaction - sim.Millisecond
}

// peak returns the largest contents and file. A database that grows forever ends at its quota, unless it begins above.
func (p *Plan) peak() (c contents, file int64) {
	c = p.contentsAt(p.peakAt())
	if p.growsForever() {
		c.bytes = max(p.Quota, p.contentsAt(0).bytes)
	}
	return c, p.fileFor(c)
}

// samples returns the sizes up to the horizon, at regular times and around each compaction and defragmentation.
func (p *Plan) samples() (list []Sample) {
	const eventsMost = 300 // more would be too close together to see
	span := p.horizon()
	var times []sim.Time
	for i := range sim.Time(samplesMost + 1) {
		times = append(times, span*i/samplesMost)
	}
	for _, period := range [...]sim.Time{p.Compaction, p.Defrag} {
		for at := period; period > 0 && at <= span && span/period <= eventsMost; at += period {
			times = append(times, at-sim.Millisecond, at)
		}
	}
	times = append(times, p.peakAt())
	order.Ascending(times)
	top, most := p.peak()
	file := int64(0)
	for _, at := range slices.Compact(times) {
		c := p.contentsAt(at)
		inUse := min(c.bytes, top.bytes)
		file = min(max(file, p.fileFor(c)), most)
		if p.Defrag > 0 && at%p.Defrag == 0 {
			file = inUse
		}
		list = append(list, Sample{at, file, inUse})
	}
	return list
}
