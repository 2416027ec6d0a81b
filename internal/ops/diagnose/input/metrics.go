package input

import (
	"math"
	"slices"
	"strconv"
	"strings"
)

// The metrics that a Reader keeps. It only counts the lines of others.
const (
	WALFsync      = "etcd_disk_wal_fsync_duration_seconds"
	BackendCommit = "etcd_disk_backend_commit_duration_seconds"
	PeerRoundTrip = "etcd_network_peer_round_trip_time_seconds"

	HasLeader = "etcd_server_has_leader"
	DBSize    = "etcd_mvcc_db_total_size_in_bytes"
	DBInUse   = "etcd_mvcc_db_total_size_in_use_in_bytes"
	Quota     = "etcd_server_quota_backend_bytes"
	Committed = "etcd_server_proposals_committed_total"
	Pending   = "etcd_server_proposals_pending"
	Applied   = "etcd_server_proposals_applied_total"
)

// Gauge is one sample of a metric.
type Gauge struct {
	Line  Line
	Value int64
}

// Histogram is one series of a histogram of durations.
type Histogram struct {
	Name    string
	Peer    string // the To label
	Buckets []Bucket
	Sum     int64 // µs
	Count   int64
	Totals  []Line // the lines of the sum and the count
}

// Bucket counts the samples that took at most Bound µs.
type Bucket struct {
	Line         Line
	Bound, Count int64
}

// Above returns how many samples are known to have taken longer than a duration, and the bucket that says so.
func (h *Histogram) Above(duration int64) (count int64, bucket Bucket) {
	for _, b := range h.Buckets {
		if b.Bound >= duration {
			return h.Count - b.Count, b
		}
	}
	return 0, Bucket{}
}

// metric reads a line of the Prometheus text format.
func (r *Reader) metric(l Line, s string) bool {
	if hasPrefix(s, "# HELP ", "# TYPE ", "# EOF") {
		return true
	}
	end := strings.IndexAny(s, "{ \t")
	if end < 0 || !hasPrefix(s, "etcd_", "grpc_", "go_", "process_", "promhttp_", "os_fd_", "apiserver_") {
		return false
	}
	name, labels, rest := s[:end], "", s[end:]
	if closed := strings.LastIndexByte(rest, '}'); rest[0] == '{' && closed > 0 {
		labels, rest = rest[1:closed], rest[closed+1:]
	}
	number, _, _ := strings.Cut(strings.TrimLeft(rest, " \t|"), " ") // A timestamp may follow.
	value, err := strconv.ParseFloat(number, 64)
	const maxValue = 1e15
	if err != nil || !(value >= 0 && value < maxValue) { // Written this way, it also skips NaN.
		return err == nil
	}
	switch name {
	case HasLeader, DBSize, DBInUse, Quota, Committed, Applied, Pending:
		if r.Gauges == nil {
			r.Gauges = map[string][]Gauge{}
		}
		if len(r.Gauges[name]) < recordMax {
			r.Gauges[name] = append(r.Gauges[name], Gauge{l.Quote(), int64(value)})
		}
		return true
	}
	for _, family := range histograms {
		if part, ok := strings.CutPrefix(name, family); ok && len(r.Histograms) < recordMax {
			r.sample(l.Quote(), family, part, labels, value)
		}
	}
	return true
}

// sample adds a line to its histogram. A line that the histogram already has starts another member's histogram.
func (r *Reader) sample(l Line, family, part, labels string, value float64) {
	const bucketsMax = 64
	const totalLines = 2 // the sum and the count
	key, peer, bound := family, "", int64(math.MaxInt64)
	for label := range strings.SplitSeq(labels, ",") {
		name, quoted, _ := strings.Cut(strings.TrimSpace(label), "=")
		if name == "To" {
			peer = unquote(quoted)
		}
		if name != "le" {
			key += name + quoted
		} else if quoted != `"+Inf"` {
			bound = Duration(unquote(quoted))
		}
	}
	h := r.open[key]
	sameBound := func(b Bucket) bool { return b.Bound == bound }
	if h == nil || len(h.Totals) == totalLines || len(h.Buckets) == bucketsMax ||
		part == "_bucket" && (h.Totals != nil || slices.ContainsFunc(h.Buckets, sameBound)) {
		h = &Histogram{Name: family, Peer: peer}
		if r.open == nil {
			r.open = map[string]*Histogram{}
		}
		r.open[key], r.Histograms = h, append(r.Histograms, h)
	}
	switch part {
	case "_bucket":
		i := 0
		for i < len(h.Buckets) && h.Buckets[i].Bound < bound { // Prometheus sorts the bounds as text.
			i++
		}
		h.Buckets, h.Count = slices.Insert(h.Buckets, i, Bucket{l, bound, int64(value)}), max(h.Count, int64(value))
	case "_sum":
		h.Sum, h.Totals = int64(value*second), append(h.Totals, l)
	case "_count":
		h.Count, h.Totals = int64(value), append(h.Totals, l)
	}
}
