package plan

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/internal/base/order"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Unit is what a row's figures are counted in.
type Unit string

// The units.
const (
	Bytes          Unit = "bytes"
	Percent        Unit = "%"
	Micros         Unit = "µs"
	PerSecond      Unit = "a second"
	BytesPerSecond Unit = "bytes a second"
)

// Row is one result: what the plan comes to, its limit, and how both are known.
type Row struct {
	ID           string // names the row for programs, and never changes
	What         string
	Unit         Unit
	Value, Limit int64  // a limit of 0: there is none
	Beyond       string // what happens then
	Known        string

	known msg.Frozen // Known for translation
}

// row makes a Row. what and beyond are marked messages.
func row(id, what string, unit Unit, value, limit int64, beyond string, known msg.Text) Row {
	return Row{id, what, unit, value, limit, beyond, known.String(), known.Freeze()}
}

// Method is Known for translation.
func (r *Row) Method() msg.Text { return r.known.Or(r.Known) }

// Used returns which share of the limit the plan takes, in percent; -1 if there is no limit.
func (r *Row) Used() int {
	if r.Limit == 0 {
		return -1
	}
	return int((100*r.Value + r.Limit - 1) / r.Limit)
}

// Text writes a figure for people.
func (u Unit) Text(n int64) string {
	switch u {
	case Bytes:
		return text.Size(n)
	case BytesPerSecond:
		return text.Size(n) + "/s"
	case Percent:
		return text.Grouped(n) + "%"
	case Micros:
		return text.Span(sim.Time(n))
	}
	return text.Grouped(n) + "/s"
}

// What results go by beside the simulation.
const (
	slowRequest = 100 * sim.Millisecond // etcd logs a warning (--warning-apply-duration)
	timeout     = 7 * sim.Second        // of a request: 5 s and two election timeouts (config.go, ReqTimeout)
	process     = 48_000_000            // what a member takes that holds nearly nothing (op-guide/performance.md)
	gigabyte    = 1_000_000_000
	unanswered  = "simulated: every request timed out"
)

// What a member keeps, by etcd's source.
const (
	logEntries    = 5000           // in memory (--snapshot-catchup-entries)
	snapshotCount = 10_000         // entries from one snapshot to the next, whose files stay (--snapshot-count)
	logFiles      = 5 * 64_000_000 // bytes of the log that stay anyhow; a start reads them all (--max-wals, wal.go)
	defragRows    = 10_000         // revisions that a defragmentation has in memory (backend.go, defragLimit)
	revisionBytes = 16             // of each in the index (mvcc/revision.go)
	collector     = 2              // Go lets the heap grow to twice what is live (GOGC)

	// Of a watch event beside its value: a key of 40 bytes, revisions and header (TestEventBytes), and the frames of gRPC
	// and HTTP/2. The headers of packets are left out.
	eventBytes = 91 + 5 + 9
)

// Fitted to a real member on four plans, which `cd test/oracle && go run ./planner PLAN` measures:
//
//	size=small&events=10m
//	size=etcd&objects=300000&object-size=100&writes=5
//	size=etcd&objects=2000&object-size=50kB&writes=3
//	size=etcd&objects=60000&object-size=500&writes=3&defrag=30m
const (
	keyBytes     = 240 // of a key in the index
	revisionTime = 3   // µs that a processor takes to put a revision into the index, or into another file
	copyRate     = 500 // MB a second that it maps, checks and copies
)

// Rows returns the results of a simulation that is done.
func (s *Simulation) Rows() []Row {
	p := &s.Plan
	lists := row("list_memory", msg.Mark("Memory during a large list"), Bytes,
		p.memory(s.top, s.Most.File, false)+p.listMemory(), p.Memory, msg.Mark("the list can get the process OOM-killed"),
		msg.New("calculated for one unpaginated list of the largest resource"))
	return slices.Concat(s.requests(), s.database(), s.stall(), []Row{lists}) // CSV rows keep their places
}

// requests is how many writes and reads there may be, and how long they take.
func (s *Simulation) requests() (rows []Row) {
	p := &s.Plan
	for _, c := range [...]struct {
		id, what, p50, p99 string
		perSecond          int64
		got, most          Rate
		timed              msg.Text
	}{
		{"write", msg.Mark("Writes"), msg.Mark("Write latency, p50"), msg.Mark("Write latency, p99"), p.rate(),
			p.withDisk(s.trials[timeWrites].Writes), p.limitedByDisk(s.trials[mostWrites].Writes, s.callers),
			msg.New("simulated, plus the calculated wait for the disk")},
		{"read", msg.Mark("Reads"), msg.Mark("Read latency, p50"), msg.Mark("Read latency, p99"), p.Reads,
			s.trials[timeReads].Reads, s.trials[mostReads].Reads,
			msg.New("simulated over %s requests", grouped(s.trials[timeReads].Reads.Count))},
	} {
		known := msg.New("peak with %s concurrent clients; limited by %v",
			grouped(int64(s.callers)), binds(c.most.Binds))
		if c.most.Count == 0 {
			known = msg.New(unanswered)
		}
		rows = append(rows, row(c.id+"_rate", c.what, PerSecond, c.perSecond, about(c.most.PerSecond),
			msg.Mark("requests queue up, then time out"), known))
		slow := int64(slowRequest)
		if c.perSecond > about(c.most.PerSecond) {
			slow = 0 // the overload is the limit to name, not the latency that follows from it
		}
		if c.perSecond > 0 && c.got.Count > 0 {
			rows = append(rows, row(c.id+"_latency_p50", c.p50, Micros, int64(c.got.P50), 0, "", c.timed),
				row(c.id+"_latency_p99", c.p99, Micros, int64(c.got.P99), slow,
					msg.Mark("etcd logs slow-request warnings"), c.timed))
		}
	}
	return append(rows,
		row("wal_iops", msg.Mark("WAL IOPS"), PerSecond, min(p.rate(), int64(sim.Second/p.Fsync50)), 0,
			msg.Mark("with fewer, writes are batched into one fsync"), msg.New("calculated as one fsync per write")),
		row("leader_cpu", msg.Mark("Leader CPU"), Percent, p.leaderCPU(), 100,
			msg.Mark("requests queue up, then time out"), msg.New("calculated for writes and reads together")),
		row("watch_fan_out", msg.Mark("Watch fan-out"), BytesPerSecond, p.fanOut(), lineBytes,
			msg.Mark("watchers fall behind, then get 410 Gone"),
			msg.New("calculated as every event to every watcher, over 10 Gbit/s")))
}

// database is how large that gets, and what follows from its size.
func (s *Simulation) database() []Row {
	p, most, known := &s.Plan, s.Most, msg.New("calculated from the objects and their history")
	rows := []Row{row("database_size", msg.Mark("Database size"), Bytes, most.File, p.Quota,
		msg.Mark("the NOSPACE alarm blocks writes"), known),
		row("database_in_use", msg.Mark("Database in use"), Bytes, most.InUse, 0, "", known)}
	if s.Full > 0 {
		rows = append(rows,
			row("time_to_quota", msg.Mark("Time until the quota is reached"), Micros, int64(s.Full), 0, "", known))
	}
	defragments := p.Defrag > 0 && (s.Full == 0 || s.Full > p.Defrag) // else the quota comes first
	if defragments {
		rows = append(rows, row("defrag_pause", msg.Mark("Defragmentation pause"), Micros, p.defragPause(s.top),
			int64(timeout), msg.Mark("requests to that member time out"),
			msg.New("calculated from rewriting the data in use")))
	}
	return append(rows,
		row("member_memory", msg.Mark("Memory per member"), Bytes, p.memory(s.top, most.File, defragments), p.Memory,
			msg.Mark("reads go to disk, then the process is OOM-killed"),
			msg.New("calculated from the database, index and log, without lists")),
		row("restart_time", msg.Mark("Restart time"), Micros, s.top.pass(most.File+p.walBytes(), p.DiskRate), 0, "",
			msg.New("calculated from reading the database and WAL, and building the index")),
		row("snapshot_transfer_time", msg.Mark("Snapshot transfer time"), Micros,
			s.top.pass(most.File, min(p.DiskRate, sim.LineRate)), 0, "",
			msg.New("calculated from copying the database and building the index")))
}

// stall is how long no write is answered when the leader crashes.
func (s *Simulation) stall() []Row {
	var times []sim.Time
	for _, t := range s.trials[firstCrash:] {
		times = append(times, t.stall)
	}
	if times == nil {
		return nil
	}
	order.Ascending(times)
	median, known := times[crashes/2], msg.New("simulated: the median of %d crashes", crashes)
	if median == spanMost {
		known = msg.New(unanswered)
	}
	return []Row{
		row("leader_crash_outage", msg.Mark("Write outage after a leader crash"), Micros, int64(median), 0, "", known)}
}

// CSV returns the results as comma-separated values, in plain numbers, then the sizes over time, and then the
// recommendation.
func (s *Simulation) CSV() string {
	var b strings.Builder
	line := func(id, what string, value, limit int64, unit Unit, known string) {
		b.WriteString(`"` + what + `",` + text.Decimal(value) + "," + text.Decimal(limit) + "," + string(unit) +
			`,"` + known + `",` + id + "\n")
	}
	b.WriteString("what,value,limit,unit,known by,id\n")
	for _, r := range s.Rows() {
		line(r.ID, r.What, r.Value, r.Limit, r.Unit, r.Known)
	}
	for _, x := range s.Samples {
		at := x.At.String()
		line("database_size_after_"+at, "Database file after "+at, x.File, s.Plan.Quota, Bytes, "")
		line("database_in_use_after_"+at, "Database in use after "+at, x.InUse, 0, Bytes, "")
	}
	recommended := Recommend(s.Plan)
	for _, r := range recommended.csv() {
		line(r.ID, r.What, r.Value, 0, r.Unit, "")
	}
	return b.String()
}

// about keeps two digits of a highest rate: a trial is too short for more. It is never 0, which means no limit.
func about(n int64) int64 {
	if n < 100 {
		return max(n, 1)
	}
	return 10 * about((n+5)/10)
}

// binds says what holds requests up. Entries wait to be applied while the next ones are synced.
func binds(stage string) msg.Text {
	switch stage {
	case "disk", "apply":
		return msg.Raw("fsync")
	case "processor":
		return msg.New("CPU")
	case "network":
		return msg.New("the network")
	case "quorum":
		return msg.New("waiting for a quorum")
	}
	return msg.New("disk throughput")
}

// Reached returns when the database reaches its quota, 0 for never.
func (s *Simulation) Reached() sim.Time { return s.Full }

// GrowthText sums up the sizes over time.
func (s *Simulation) GrowthText() msg.Text {
	quota := binarySize(s.Plan.Quota)
	switch {
	case s.Plan.growsForever():
		return msg.New("Without compaction, the database reaches your %s quota after %s, and writes stop.", quota,
			timeSpan(s.Full))
	case s.Full > 0:
		return msg.New("The database needs %s, so it reaches your %s quota after %s, and writes stop.",
			byteSize(s.Most.File), quota, timeSpan(s.Full))
	}
	return msg.New("The file levels off at %s, which is %d%% of the quota in your input (%s).",
		byteSize(s.Most.File),
		(100*s.Most.File+s.Plan.Quota-1)/s.Plan.Quota, quota)
}

// First returns the row whose limit is the nearest.
func First(rows []Row) *Row {
	first := &rows[0]
	for i := range rows {
		if rows[i].Used() > first.Used() {
			first = &rows[i]
		}
	}
	return first
}

// Tight is from which percentage on a limit is near.
const Tight = 70

// Verdict says whether a plan fits whose first limit is that of a row.
func (r *Row) Verdict() string { return r.VerdictText().String() }

// VerdictText is Verdict for translation.
func (r *Row) VerdictText() msg.Text {
	what := msg.Marked(r.What)
	switch used := r.Used(); {
	case used >= 100:
		return msg.New("This cluster does not fit. %v: %d%% of the limit.", what, used)
	case used >= Tight:
		return msg.New("This cluster fits, but only just. %v: %d%% of the limit.", what, used)
	}
	return msg.New("This cluster fits comfortably. Nothing is above %d%% of its limit.", r.Used())
}

// SurvivesAFailure reports whether the cluster keeps its quorum when one member is down.
func (p *Plan) SurvivesAFailure() bool { return p.Members >= usualMembers }

// VerdictText says whether the cluster fits its workload, and warns if it is too small to survive a failure.
func (s *Simulation) VerdictText() msg.Text {
	first := First(s.Rows())
	if s.Plan.SurvivesAFailure() {
		return first.VerdictText()
	}

	capacity := first.VerdictText()
	if first.Used() < Tight {
		capacity = msg.New("This cluster has enough capacity.")
	}
	return msg.New("%v With fewer than three members, it survives no failure: writes stop whenever a member is down.",
		capacity)
}

// Advice compares the plan with what etcd's documentation recommends.
func (s *Simulation) Advice() []string { return msg.Strings(s.AdviceTexts()) }

// AdviceTexts is Advice for translation.
func (s *Simulation) AdviceTexts() []msg.Text {
	const fsync = 10 * sim.Millisecond
	quota := msg.New("The quota is within etcd's recommended maximum of 8 GiB. The default is 2 GiB.")
	if s.Plan.Quota > 8<<30 {
		quota = msg.New("The quota is above etcd's recommended maximum of 8 GiB.")
	}
	disk := msg.New("The disk meets etcd's recommendation of an fsync p99 below 10 ms.")
	if s.Plan.Fsync99 >= fsync {
		disk = msg.New("The disk is slower than etcd's recommendation of an fsync p99 below 10 ms.")
	}
	return []msg.Text{quota, disk, band(s.Most.File)}
}

// band says how unusual a database size is.
func band(bytes int64) msg.Text {
	switch {
	case bytes < gigabyte/10:
		return msg.New("The database is under 100 MB, which is very small.")
	case bytes < gigabyte:
		return msg.New("The database is between 100 MB and 1 GB, which is typical for a small cluster.")
	case bytes < 10*gigabyte:
		return msg.New("The database is between 1 and 10 GB, which is typical for a large cluster.")
	}
	return msg.New("The database is over 10 GB, which is more than etcd is designed for.")
}
