package diagnose

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/diagnose/input"
)

// These rules tell the causes of slow requests apart by where the time went.

const tookTooLong = "apply request took too long"

// A read is large from this many keys or bytes. Kubernetes lists 500 objects at a time.
const (
	largeCount = 500
	largeBytes = 1 << 20
)

// longStall is how long a single request or sync has to take to count by itself.
const longStall = 2 * second

// A quantile from a PromQL query is slow above these durations.
const (
	slowFsyncQuantile     = 25 * millisecond
	marginalFsyncQuantile = 10 * millisecond
	slowCommitQuantile    = 60 * millisecond
)

// Round trips between peers are slow or marginal above these durations, and fast if none is above the last.
const (
	slowTrip     = 100 * millisecond
	marginalTrip = 50 * millisecond
	maxFastTrip  = 25 * millisecond
)

func isRead(e *input.Entry) bool { return strings.HasPrefix(e.Field("prefix"), "read-only") }

// hasDetail reports whether enough is left of a line about a slow request to tell a read from a write.
func hasDetail(e *input.Entry) bool {
	return e.Field("took") != "" && (!e.Cut || isRead(e) || e.Field("request") != "")
}

// isAnswered reports whether a slow request succeeded. One that timed out says nothing about what is slow.
func isAnswered(e *input.Entry) bool {
	return hasDetail(e) && e.Field("error") == "" && !strings.HasPrefix(e.Field("response"), "error:")
}

func isLargeRead(e *input.Entry) bool {
	response := e.Field("response")
	return isRead(e) && (input.NumberAfter(response, "range_response_count:") >= largeCount ||
		input.NumberAfter(response, "size:") >= largeBytes)
}

// isSlowWrite reports whether applying a committed write was slow. That happens on the member alone, and is slow when
// the backend is locked by a commit that is waiting for the disk.
func isSlowWrite(e *input.Entry) bool { return isAnswered(e) && !isRead(e) }

// isSlowSmallRequest reports whether a request that needs little work spent its time waiting for Raft.
func isSlowSmallRequest(e *input.Entry) bool {
	if e.Message == tookTooLong {
		return isAnswered(e) && isRead(e) && !isLargeRead(e)
	}
	return e.Message == input.Trace && dominates(e, "process raft request")
}

// scanned returns how many keys a traced read returned, or -1 if most of its time went to waiting for Raft.
func scanned(e *input.Entry) int64 {
	if !dominates(e, "range keys from", "count revisions from", "filter and sort", "assemble the response") {
		return -1
	}
	return input.NumberAfter(e.Field("detail"), "response_count:")
}

func isLargeScan(e *input.Entry) bool { return scanned(e) >= largeCount }

// isBlockedRead reports whether a read of a few keys was slow on the member itself. The step that searches the index
// includes the wait for the store's lock.
func isBlockedRead(e *input.Entry) bool {
	n := scanned(e)
	return n >= 0 && n < largeCount
}

func isWaitingForApply(e *input.Entry) bool {
	return e.Field("operation") == "linearizableReadLoop" && dominates(e, "applied index is now lower")
}

func isUnanswered(e *input.Entry) bool { return hasDetail(e) && !isAnswered(e) }

func tookSeconds(e *input.Entry) bool { return e.Duration("took") >= longStall }

func lacksDetail(e *input.Entry) bool { return !hasDetail(e) && e.Message != input.Trace }

// dominates reports whether the steps of a trace that have one of some names took most of its time.
func dominates(e *input.Entry, names ...string) bool {
	var sum int64
	for step := range strings.SplitSeq(e.Field("steps"), "),") {
		if name, duration, _ := strings.Cut(step, "(duration: "); containsAny(name, names...) {
			sum += input.Duration(strings.TrimSuffix(duration, ")"))
		}
	}
	return sum > e.Duration("duration")/2
}

// latency is the durations of the latest small requests that were slow.
type latency struct {
	samples []int64
	lines   []input.Line // the first, and the slowest
	worst   int64
}

func (l *latency) observe(e *input.Entry) {
	const samplesMax = 2000
	if e.Message != tookTooLong && e.Message != input.Trace || !isSlowSmallRequest(e) {
		return
	}
	if len(l.samples) == samplesMax {
		l.samples = append(l.samples[:0], l.samples[samplesMax/2:]...)
	}
	took := e.Duration("took") + e.Duration("duration")
	l.samples = append(l.samples, took)
	if took > l.worst {
		l.worst, l.lines = took, append(l.lines[:min(1, len(l.lines))], e.Line.Quote())
	}
}

// steadyDelay finds that most of the slow requests took nearly the same time. Distance adds a constant to every
// request, whereas the wait for a disk depends on what is queued.
func steadyDelay(a *Analysis, e *Evidence) {
	samples := a.latency.samples
	slices.Sort(samples)
	if !a.hit("slow-small-requests").repeated {
		return
	}

	// Look for three fifths of the samples that are within a tenth of each other, plus some jitter.
	const jitter = 10 * millisecond
	for i, most := 0, len(samples)*3/5; i+most < len(samples); i++ {
		if low, high := samples[i], samples[i+most]; high-low <= low/10+jitter {
			e.quote(a.latency.lines[0])
			e.Detail = msg.New("most took %s to %s", timeSpan(low), timeSpan(high))
			return
		}
	}
}

// onlyRaftIsSlow finds slow requests on members that never complain about their own disk.
func onlyRaftIsSlow(a *Analysis, e *Evidence) {
	const minSlowPerLocal = 10 // slow requests for each sign of a slow member
	slow := a.hit("slow-small-requests")
	local := a.hit("slow-writes").count + a.hit("waiting-for-apply").count + a.hit("blocked-reads").count +
		a.hit("late-heartbeats").count/2
	if slow.repeated && a.hit("slow-fdatasync").count == 0 && minSlowPerLocal*local <= slow.count {
		e.quote(slow.lines[0])
	}
}

// longPause finds a heartbeat that was later than an election timeout, with no fsync that accounts for it.
func longPause(a *Analysis, e *Evidence) {
	const electionTimeout = defaultElectionMs * millisecond
	late := a.hit("late-heartbeats")
	syncExplains := a.hit("slow-fdatasync").worst >= late.worst/3
	if late.worst >= electionTimeout && !syncExplains && !a.hit("slow-writes").repeated {
		e.quote(late.lines[len(late.lines)-1])
		e.Detail = timeSpan(late.worst).Text()
		for _, writer := range late.writers {
			e.blame(a.roster.nameOf(writer))
		}
	}
}

// pauseWithVotes finds a leader that was silent for so long that a follower started an election. A slow fsync that was
// logged would be the reason, and a follower that also asks at other times has a problem of its own.
func pauseWithVotes(a *Analysis, e *Evidence) {
	const sameMoment = 5 * second
	late, votes := a.hit("late-heartbeats"), a.hit("votes-ignored")
	if late.count == 0 || votes.count == 0 || a.hit("slow-fdatasync").count > 0 {
		return
	}
	isAnotherTime := func(at int64) bool { return distance(at, late.times[0]) > sameMoment }
	if !slices.ContainsFunc(votes.times, isAnotherTime) {
		e.quote(late.lines[0], votes.lines[0])
	}
}

// pauseWithFastDisk finds such a heartbeat on a cluster whose histograms rule out the disk.
func pauseWithFastDisk(a *Analysis, e *Evidence) {
	var fast Evidence
	fastFsync(a, &fast)
	if fast.Lines != nil {
		longPause(a, e)
		if e.Lines != nil {
			e.quote(fast.Lines...)
		}
	}
}

// longRequest finds a request that took seconds in a cluster that was otherwise fast and complete.
func longRequest(a *Analysis, e *Evidence) {
	if l := &a.latency; l.worst >= longStall && !a.hit("slow-small-requests").repeated && !a.timeline.lifecycle &&
		a.hit("slow-fdatasync").count+a.hit("peer-connection").count == 0 {
		e.quote(l.lines[len(l.lines)-1])
		e.Detail = timeSpan(l.worst).Text()
	}
}

// threshold is a share of samples above a duration. It also needs a number of samples, so that one hiccup on a member
// that has just started is not a slow disk.
type threshold struct{ duration, perMille, samples int64 }

// exceeds adds a histogram to the evidence if it exceeds one of some thresholds. If only its sum and count were pasted,
// the mean has to exceed the lowest.
func (e *Evidence) exceeds(h *input.Histogram, thresholds ...threshold) bool {
	for _, t := range thresholds {
		if n, bucket := h.Above(t.duration); n >= t.samples && 1000*n >= t.perMille*h.Count {
			e.quote(bucket.Line)
			e.quote(h.Totals...)
			e.Detail = msg.New("%s of %s samples took over %s", count(n), count(h.Count), timeSpan(bucket.Bound))
			return true
		}
	}
	if len(h.Buckets) > 0 || h.Count == 0 || h.Sum/h.Count < thresholds[len(thresholds)-1].duration {
		return false
	}
	e.quote(h.Totals...)
	e.Detail, e.vague = msg.New("%s on average", timeSpan(h.Sum/h.Count)), true // One long pause can raise a mean.
	return true
}

func (e *Evidence) slowFsync(h *input.Histogram) bool {
	return h.Name == input.WALFsync && e.exceeds(h, threshold{512 * millisecond, 5, 3},
		threshold{128 * millisecond, 10, 5}, threshold{32 * millisecond, 150, 8})
}

// quantiles adds the results of a PromQL query that are above a duration, and reports whether there are any.
func (a *Analysis) quantiles(e *Evidence, name string, above int64) bool {
	var worst int64
	for _, q := range a.in.Quantiles {
		if q.Name == name && q.Value > above {
			worst = max(worst, q.Value)
			e.quote(q.Line)
			e.blame(q.Instance)
			e.Detail = msg.New("up to %s", timeSpan(worst))
			e.Worst = worst
		}
	}
	return worst > 0
}

func slowFsync(a *Analysis, e *Evidence) {
	for _, h := range a.in.Histograms {
		e.slowFsync(h)
	}
	a.quantiles(e, input.WALFsync, slowFsyncQuantile)
}

func slowCommit(a *Analysis, e *Evidence) {
	for _, h := range a.in.Histograms {
		if h.Name == input.BackendCommit {
			e.exceeds(h, threshold{256 * millisecond, 10, 4}, threshold{64 * millisecond, 200, 8})
		}
	}
	a.quantiles(e, input.BackendCommit, slowCommitQuantile)
}

// marginalFsync finds a p99 above the 10 ms that etcd recommends, on a disk that is not slow outright.
func marginalFsync(a *Analysis, e *Evidence) {
	const minSamples = 1000
	for _, h := range a.in.Histograms {
		if h.Name == input.WALFsync && h.Count >= minSamples && !new(Evidence).slowFsync(h) {
			e.exceeds(h, threshold{16 * millisecond, 10, 1})
		}
	}
	if !a.quantiles(new(Evidence), input.WALFsync, slowFsyncQuantile) {
		a.quantiles(e, input.WALFsync, marginalFsyncQuantile)
	}
}

// fsyncStalls finds fsyncs that were long enough to threaten the leader. A histogram counts from the member's start, so
// after some weeks even a bad hour does not move its p99.
func fsyncStalls(a *Analysis, e *Evidence) {
	for _, h := range a.in.Histograms {
		if h.Name == input.WALFsync && !new(Evidence).slowFsync(h) {
			e.exceeds(h, threshold{second, 0, 1}, threshold{512 * millisecond, 0, 5})
		}
	}
}

func fastFsync(a *Analysis, e *Evidence) {
	var slow Evidence
	slowFsync(a, &slow)
	marginalFsync(a, &slow)
	fsyncStalls(a, &slow)
	if slow.Lines != nil {
		return
	}
	for _, h := range a.in.Histograms {
		if h.Name == input.WALFsync && h.Count > 0 {
			e.quote(h.Totals...)
			e.Detail = msg.New("%s on average", timeSpan(h.Sum/h.Count))
		}
	}
}

// roundTrips finds round trips above a duration. The histogram gets one smoothed sample every 30 s,
// so a few are enough.
func (a *Analysis) roundTrips(e *Evidence, above int64) {
	peers := map[string]int{}
	for _, h := range a.in.Histograms {
		if h.Name == input.PeerRoundTrip && e.exceeds(h, threshold{above, 50, 1}) {
			peers[h.Peer]++
		}
	}
	a.quantiles(e, input.PeerRoundTrip, above)
	// A distant member sees all of its peers as slow, and they all see only it.
	for _, m := range a.roster.members {
		if peers[m.id] > 0 && (len(peers) == 1 || peers[m.id] > 1) {
			e.blame(m.label())
		}
	}
}

func slowRoundTrip(a *Analysis, e *Evidence) { a.roundTrips(e, slowTrip) }

func marginalRoundTrip(a *Analysis, e *Evidence) {
	var slow Evidence
	slowRoundTrip(a, &slow)
	if slow.Lines == nil {
		a.roundTrips(e, marginalTrip)
	}
}

// fastRoundTrip needs a second round of samples, because the first is taken as the member starts.
func fastRoundTrip(a *Analysis, e *Evidence) {
	const firstRound = 2 // samples
	for _, h := range a.in.Histograms {
		if h.Name != input.PeerRoundTrip {
			continue
		}
		if new(Evidence).exceeds(h, threshold{maxFastTrip, 0, 1}) {
			e.Lines = nil
			return
		}
		if h.Count > firstRound {
			e.quote(h.Totals...)
			e.Detail = msg.New("%s on average", timeSpan(h.Sum/h.Count))
		}
	}
}

// diskStall finds a lone sync that was long enough to matter. A process that is paused during a sync logs the same.
func diskStall(a *Analysis, e *Evidence) {
	if h := a.hit("slow-fdatasync"); !h.repeated && h.worst >= longStall {
		e.quote(h.lines[len(h.lines)-1])
		e.Detail = timeSpan(h.worst).Text()
	}
}

// readsStuck finds reads that waited for seconds although there was a leader and no member came or went.
func readsStuck(a *Analysis, e *Evidence) {
	const minLines = 4
	h := a.hit("read-index")
	if h.count >= minLines && !a.hit("slow-small-requests").repeated && !a.timeline.lifecycle &&
		a.hit("leader-lost").count+a.hit("peer-connection").count+a.hit("no-consensus").count == 0 {
		e.quote(h.lines[0])
	}
}
