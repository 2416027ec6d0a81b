package plan

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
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
	What         string
	Unit         Unit
	Value, Limit int64  // a limit of 0: there is none
	Beyond       string // what happens then
	Known        string
}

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
		return text.Grouped(n) + " %"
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
	kilobyte    = 1000
	gigabyte    = 1_000_000_000
	unanswered  = "simulated: none was answered in time"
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

// Fitted to a real member, on the plans that docs/performance.md names.
const (
	keyBytes     = 240 // of a key in the index
	revisionTime = 3   // µs that a processor takes to put a revision into the index, or into another file
	copyRate     = 500 // MB a second that it maps, checks and copies
)

// Rows returns the results of a simulation that is done.
func (s *Simulation) Rows() []Row { return append(append(s.requests(), s.database()...), s.stall()...) }

// requests is how many writes and reads there may be, and how long they take.
func (s *Simulation) requests() (rows []Row) {
	p, most := &s.Plan, s.trials[mostWrites].Writes
	if _, mean := p.Writes(); most.PerSecond*mean > p.DiskRate*int64(sim.Second)*2/3 {
		most.Binds = "disk's rate" // whichever stage waits for it
	}
	for _, c := range [...]struct {
		what, p50, p99 string
		perSecond      int64
		got, most      Rate
	}{
		{"Writes", "Write latency, p50", "Write latency, p99", p.rate(), s.trials[timeWrites].Writes, most},
		{"Reads", "Read latency, p50", "Read latency, p99", p.Reads, s.trials[timeReads].Reads,
			s.trials[mostReads].Reads},
	} {
		known := "simulated: " + text.Grouped(int64(s.callers)) + " callers, bound by " + binds(c.most.Binds)
		if c.most.Count == 0 {
			known = unanswered
		}
		rows = append(rows, Row{c.what, PerSecond, c.perSecond, about(c.most.PerSecond), "they queue, then time out", known})
		if c.perSecond > 0 && c.got.Count > 0 {
			known = "simulated: " + text.Grouped(c.got.Count) + " of them"
			rows = append(rows, Row{c.p50, Micros, int64(c.got.P50), 0, "", known},
				Row{c.p99, Micros, int64(c.got.P99), int64(slowRequest), "etcd logs slow requests", known})
		}
	}
	costs := p.times().Costs
	busy := sim.Time(p.rate())*costs.Write + sim.Time(p.Reads)*costs.Read
	watched := p.Changes*(p.PodBytes+eventBytes) + p.Puts*(p.ObjectBytes+eventBytes)
	return append(rows,
		Row{"IOPS that the log can use", PerSecond, min(p.rate(), int64(sim.Second/p.Fsync50)), 0,
			"with fewer, writes wait for a common fsync", "calculated: one for each write"},
		Row{"Processors of the leader", Percent, int64((100*busy + sim.Second - 1) / sim.Second), 100,
			"requests queue, then time out", "calculated: writes and reads together"},
		Row{"Fan-out to watching clients", BytesPerSecond, watched * p.Watchers, sim.LineRate * int64(sim.Second),
			"clients fall behind, then 410 Gone", "calculated: each change to each client, 10 Gbit/s"})
}

// database is how large that gets, and what follows from its size.
func (s *Simulation) database() []Row {
	p, most, known := &s.Plan, s.Most, "simulated"
	if n := text.Grouped(s.filling.Share); s.filling.Share > 1 {
		known = "simulated at a scale of 1 to " + n
	}
	reached, revisions := s.Reached(), s.revisions
	if reached > s.Full {
		revisions = revisions * (p.Quota / kilobyte) / (most.InUse / kilobyte)
		most.File, most.InUse, known = p.Quota, p.Quota, "continued in a straight line"
	}
	rows := []Row{{"Database file", Bytes, most.File, p.Quota, "NOSPACE alarm: no more writes", known},
		{"Database in use", Bytes, most.InUse, 0, "", known}}
	if reached > 0 {
		rows = append(rows, Row{"Quota reached after", Micros, int64(reached), 0, "", known})
	}
	// How long it takes to go through so many bytes, and through all revisions.
	pass := func(bytes, rate int64) int64 { return bytes/rate + bytes/copyRate + revisions*revisionTime }
	_, mean := p.Writes()
	mapped, heap := most.File, s.keys*keyBytes+revisions*revisionBytes+logEntries*mean
	if p.Defrag > 0 && (reached == 0 || reached > p.Defrag) { // else the quota comes first
		rows = append(rows, Row{"Pause for a defragmentation", Micros, pass(most.InUse, p.DiskRate), int64(timeout),
			"requests at that member time out", "calculated: what is in use is written anew"})
		mapped += most.InUse // the new file beside the old one
		heap += most.InUse / max(revisions, defragRows) * defragRows
	}
	return append(rows,
		Row{"Memory of a member", Bytes, process + mapped + collector*heap, p.Memory,
			"the file is read from disk, then the system ends the process", "calculated: database file, index, log"},
		Row{"Start after a crash", Micros, pass(most.File+max(logFiles, snapshotCount*mean), p.DiskRate), 0, "",
			"calculated: file and log are read, the index is built"},
		Row{"Snapshot to another member", Micros, pass(most.File, min(p.DiskRate, sim.LineRate)), 0, "",
			"calculated: the file is copied, the index is built"})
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
	slices.Sort(times)
	median, known := times[crashes/2], "simulated: the median of "+text.Decimal(crashes)+" crashes"
	if median == spanMost {
		known = unanswered
	}
	return []Row{{"No writes after the leader's crash", Micros, int64(median), 0, "", known}}
}

// CSV returns the results as comma-separated values, in plain numbers, and behind them the sizes over time.
func (s *Simulation) CSV() string {
	var b strings.Builder
	line := func(what string, value, limit int64, unit Unit, known string) {
		b.WriteString(`"` + what + `",` + text.Decimal(value) + "," + text.Decimal(limit) + "," + string(unit) +
			`,"` + known + "\"\n")
	}
	b.WriteString("what,value,limit,unit,known by\n")
	for _, r := range s.Rows() {
		line(r.What, r.Value, r.Limit, r.Unit, r.Known)
	}
	for _, x := range s.Samples {
		line("Database file after "+x.At.String(), x.File, s.Plan.Quota, Bytes, "")
		line("Database in use after "+x.At.String(), x.InUse, 0, Bytes, "")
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
func binds(stage string) string {
	if stage == "disk" || stage == "apply" {
		return "fsync"
	}
	return "the " + stage
}

// Reached returns when the database reaches its quota, 0 for never. Without compaction more and more of it is in use:
// that is taken to go on.
func (s *Simulation) Reached() sim.Time {
	perHour, mean := s.Plan.Writes()
	if s.Full > 0 || s.Plan.Compaction > 0 || perHour == 0 {
		return s.Full
	}
	n := len(s.Samples)
	before, last := s.Samples[n*3/4], s.Samples[n-1]
	grown, span := last.InUse-before.InUse, last.At-before.At
	const fewPages, row = 10 * 4096, 90   // bytes; of a row beside its value: key, revisions, bbolt's header
	if grown < fewPages*s.filling.Share { // too little to be told from whole pages
		grown, span = perHour*(mean+row), sim.Hour
	}
	return last.At + sim.Time((s.Plan.Quota-last.File)/max(grown/int64(span/sim.Second), 1))*sim.Second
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
func (r *Row) Verdict() string {
	says := "It fits."
	switch used := r.Used(); {
	case used >= 100:
		says = "It does not fit."
	case used >= Tight:
		says = "It is tight."
	}
	return says + " The first limit: " + r.What + "."
}

// Advice is what etcd's documents and the article say of such a plan.
func (s *Simulation) Advice() []string {
	const fsync = 10 * sim.Millisecond
	quota := "within etcd's advice: 2 GiB by default, 8 GiB at the most"
	if s.Plan.Quota > 8<<30 {
		quota = "above etcd's advice of at most 8 GiB"
	}
	disk := "as etcd advises: below 10 ms"
	if s.Plan.Fsync99 >= fsync {
		disk = "slower than etcd advises: below 10 ms"
	}
	return []string{
		"Quota: " + quota + ".", "Disk fsync p99: " + disk + ".",
		"IOPS: etcd asks for 50 at least, and for 500 under heavy load.",
		"Machines: " + machines(s.Plan.rate()+s.Plan.Reads, s.Most.InUse) + ".", "Database: " + band(s.Most.File) + ".",
	}
}

// machines is what etcd's hardware page recommends (op-guide/hardware.md, example configurations).
func machines(perSecond, bytes int64) string {
	for _, c := range [...]struct {
		perSecond int64
		bytes     int64
		text      string
	}{
		{200, gigabyte / 10, "small (2 processors, 8 GB)"}, {1000, gigabyte / 2, "medium (4 processors, 16 GB)"},
		{10_000, gigabyte, "large (8 processors, 32 GB)"},
	} {
		if perSecond < c.perSecond && bytes <= c.bytes {
			return c.text + " by etcd's hardware page"
		}
	}
	return "very large (16 processors, 64 GB) by etcd's hardware page"
}

// band is the article's.
func band(bytes int64) string {
	switch {
	case bytes < gigabyte/10:
		return "below the article's smallest band, 100 MB–1 GB"
	case bytes < gigabyte:
		return "in the article's band 100 MB–1 GB"
	case bytes < 10*gigabyte:
		return "in the article's band 1–10 GB"
	}
	return "in the article's band 10–100 GB, beyond what etcd is made for"
}
