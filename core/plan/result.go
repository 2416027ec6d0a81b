package plan

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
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
	What         string
	Unit         Unit
	Value, Limit int64  // a limit of 0: there is none
	Beyond       string // what happens then
	Known        string

	known msg.Frozen // Known for translation
}

// row makes a Row. what and beyond are marked messages.
func row(what string, unit Unit, value, limit int64, beyond string, known msg.Text) Row {
	return Row{what, unit, value, limit, beyond, known.String(), known.Freeze()}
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
	kilobyte    = 1000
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
		most.Binds = "disk throughput" // whichever stage waits for it
	}
	for _, c := range [...]struct {
		what, p50, p99 string
		perSecond      int64
		got, most      Rate
	}{
		{msg.Mark("Writes"), msg.Mark("Write latency, p50"), msg.Mark("Write latency, p99"), p.rate(),
			s.trials[timeWrites].Writes, most},
		{msg.Mark("Reads"), msg.Mark("Read latency, p50"), msg.Mark("Read latency, p99"), p.Reads, s.trials[timeReads].Reads,
			s.trials[mostReads].Reads},
	} {
		known := msg.New("simulated with %s concurrent clients; limited by %v", text.Grouped(int64(s.callers)),
			binds(c.most.Binds))
		if c.most.Count == 0 {
			known = msg.New(unanswered)
		}
		rows = append(rows,
			row(c.what, PerSecond, c.perSecond, about(c.most.PerSecond), msg.Mark("requests queue up, then time out"), known))
		if c.perSecond > 0 && c.got.Count > 0 {
			known = msg.New("simulated over %s requests", text.Grouped(c.got.Count))
			rows = append(rows, row(c.p50, Micros, int64(c.got.P50), 0, "", known),
				row(c.p99, Micros, int64(c.got.P99), int64(slowRequest), msg.Mark("etcd logs slow-request warnings"), known))
		}
	}
	costs := p.times().Costs
	busy := sim.Time(p.rate())*costs.Write + sim.Time(p.Reads)*costs.Read
	watched := p.Changes*(p.PodBytes+eventBytes) + p.Puts*(p.ObjectBytes+eventBytes)
	return append(rows,
		row(msg.Mark("WAL IOPS"), PerSecond, min(p.rate(), int64(sim.Second/p.Fsync50)), 0,
			msg.Mark("with fewer, writes are batched into one fsync"), msg.New("calculated as one fsync per write")),
		row(msg.Mark("Leader CPU"), Percent, int64((100*busy+sim.Second-1)/sim.Second), 100,
			msg.Mark("requests queue up, then time out"), msg.New("calculated for writes and reads together")),
		row(msg.Mark("Watch fan-out"), BytesPerSecond, watched*p.Watchers, sim.LineRate*int64(sim.Second),
			msg.Mark("watchers fall behind, then get 410 Gone"),
			msg.New("calculated as every event to every watcher, over 10 Gbit/s")))
}

// database is how large that gets, and what follows from its size.
func (s *Simulation) database() []Row {
	p, most, known := &s.Plan, s.Most, msg.New("simulated")
	if n := text.Grouped(s.filling.Share); s.filling.Share > 1 {
		known = msg.New("simulated at a scale of 1:%s", n)
	}
	reached, revisions := s.Reached(), s.revisions
	if reached > s.Full {
		revisions = revisions * (p.Quota / kilobyte) / (most.InUse / kilobyte)
		most.File, most.InUse, known = p.Quota, p.Quota, msg.New("extrapolated linearly")
	}
	rows := []Row{row(msg.Mark("Database size"), Bytes, most.File, p.Quota, msg.Mark("the NOSPACE alarm blocks writes"),
		known),
		row(msg.Mark("Database in use"), Bytes, most.InUse, 0, "", known)}
	if reached > 0 {
		rows = append(rows, row(msg.Mark("Time until the quota is reached"), Micros, int64(reached), 0, "", known))
	}
	// How long it takes to go through so many bytes, and through all revisions.
	pass := func(bytes, rate int64) int64 { return bytes/rate + bytes/copyRate + revisions*revisionTime }
	_, mean := p.Writes()
	mapped, heap := most.File, s.keys*keyBytes+revisions*revisionBytes+logEntries*mean
	if p.Defrag > 0 && (reached == 0 || reached > p.Defrag) { // else the quota comes first
		rows = append(rows, row(msg.Mark("Defragmentation pause"), Micros, pass(most.InUse, p.DiskRate), int64(timeout),
			msg.Mark("requests to that member time out"), msg.New("calculated from rewriting the data in use")))
		mapped += most.InUse // the new file beside the old one
		heap += most.InUse / max(revisions, defragRows) * defragRows
	}
	return append(rows,
		row(msg.Mark("Memory per member"), Bytes, process+mapped+collector*heap, p.Memory,
			msg.Mark("reads go to disk, then the process is OOM-killed"),
			msg.New("calculated from the database, index and log")),
		row(msg.Mark("Restart time"), Micros, pass(most.File+max(logFiles, snapshotCount*mean), p.DiskRate), 0, "",
			msg.New("calculated from reading the database and WAL, and building the index")),
		row(msg.Mark("Snapshot transfer time"), Micros, pass(most.File, min(p.DiskRate, sim.LineRate)), 0, "",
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
	slices.Sort(times)
	median, known := times[crashes/2], msg.New("simulated: the median of %d crashes", crashes)
	if median == spanMost {
		known = msg.New(unanswered)
	}
	return []Row{row(msg.Mark("Write outage after a leader crash"), Micros, int64(median), 0, "", known)}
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
	return []msg.Text{
		quota, disk, msg.New("etcd needs at least 50 sequential IOPS, and 500 under heavy load."),
		machines(s.Plan.rate()+s.Plan.Reads, s.Most.InUse), band(s.Most.File),
	}
}

// machines is what etcd's hardware page recommends (op-guide/hardware.md, example configurations).
func machines(perSecond, bytes int64) msg.Text {
	cpus := 16
	switch {
	case perSecond < 200 && bytes <= gigabyte/10:
		cpus = 2
	case perSecond < 1000 && bytes <= gigabyte/2:
		cpus = 4
	case perSecond < 10_000 && bytes <= gigabyte:
		cpus = 8
	}
	return msg.New("For this load, etcd's hardware guide suggests machines with %d CPUs and %d GB of memory.", cpus,
		4*cpus)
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
