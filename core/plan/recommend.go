package plan

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Recommendation is the etcd cluster that a workload needs. Of the plan's machines, it depends only on the latency
// between them.
type Recommendation struct {
	Plan      Plan  // the workload, with the recommended machines and maintenance
	DiskBytes int64 // of each member
	Choices   []Choice
	Commands  []Command
	Warnings  []msg.Text // what no machine solves
}

// Choice is one recommended value, with its reason.
type Choice struct {
	What       string // a marked message
	Value, Why msg.Text
}

// Command is a line to copy.
type Command struct {
	For  string // a marked message that says where it goes
	Text string
}

// tier is one of the example configurations in etcd's hardware guide (op-guide/hardware.md), with its GCE disk.
type tier struct {
	nodes, requests, bytes int64 // that it serves at most
	cpus, iops, diskRate   int64
}

var tiers = [...]tier{
	{50, 200, gigabyte / 10, 2, 1500, 25},
	{250, 1000, gigabyte / 2, 4, 4500, 75},
	{1000, 10_000, gigabyte, 8, 7500, 125},
	{cpus: 16, iops: 15_000, diskRate: 250},
}

const (
	gibibyte      = 1 << 30
	quotaAdvised  = 8 * gibibyte // etcd warns about a larger one
	week          = 7 * sim.Time(day)
	listsAtOnce   = 3    // for example, one for each API server after a restart
	fiveFromNodes = 1000 // the guide's large cluster

	mebibyte     = 1 << 20
	megabyte     = 1_000_000
	minQuota     = 2 * gibibyte // etcd's default
	quotaPerFile = 2            // how many times the largest file the quota should hold
	diskSizeStep = 10 * gigabyte
	memoryPerCPU = 4 * gibibyte // at least
	usualMembers = 3
	largeMembers = 5
)

// Recommend returns the cluster for a plan's workload. It needs no simulation.
func Recommend(workload Plan) Recommendation {
	p := workload
	p.Compaction = p.Retention
	if p.Nodes == 0 {
		p.Compaction = min(p.Retention, sim.Hour) // etcd's periodic compactor runs at least hourly
	}
	top, file := p.peak()
	p.Quota = doubledTo(minQuota, quotaPerFile*file)
	if p.Quota > quotaAdvised { // give up some headroom rather than exceed what etcd advises
		p.Quota = min(doubledTo(quotaAdvised, withHeadroom(file)), Fields[fieldIndex("quota")].Most)
	}
	p.chooseMachines(top, file)
	r := Recommendation{Plan: p}
	// The file, its copy during a defragmentation, a snapshot from the leader, and the WAL.
	const fileCopies = 3
	r.DiskBytes = roundedUp(fileCopies*p.Quota+p.walBytes(), diskSizeStep)
	r.Choices, r.Commands, r.Warnings = r.choices(top, file), p.commands(top), p.warnings(file)
	return r
}

// withHeadroom returns the least limit of which a value is less than Tight percent.
func withHeadroom(value int64) int64 { return value * 100 / (Tight - 1) }

func doubledTo(n, least int64) int64 {
	for n < least {
		n *= 2
	}
	return n
}

func roundedUp(n, step int64) int64 { return (n + step - 1) / step * step }

// chooseMachines starts from the hardware guide, and adds to it where the workload needs more.
func (p *Plan) chooseMachines(top contents, file int64) {
	t := tiers[len(tiers)-1]
	for i := len(tiers) - 2; i >= 0; i-- {
		if p.Nodes <= tiers[i].nodes && p.rate()+p.Reads < tiers[i].requests && file <= tiers[i].bytes {
			t = tiers[i]
		}
	}
	ssd := Default()
	p.Machines = Machines{Members: usualMembers, Processors: t.cpus, Fsync50: ssd.Fsync50, Fsync99: ssd.Fsync99,
		IOPS: t.iops, Network: p.Network}
	if p.Nodes >= fiveFromNodes {
		p.Members = largeMembers
	}
	for p.leaderCPU() >= Tight && p.Processors < Fields[fieldIndex("cpu")].Most {
		p.Processors *= 2
	}
	_, mean := p.Writes()
	const copies, step = 4, 25 // each write goes to the WAL and the database, and the disk should be half idle
	p.DiskRate = min(max(t.diskRate, roundedUp(copies*p.rate()*mean/megabyte, step)),
		Fields[fieldIndex("disk-rate")].Most)
	p.scheduleDefrag(top, step)
	needed := p.memory(top, file, true) + listsAtOnce*p.listMemory()
	p.Memory = min(doubledTo(t.cpus*memoryPerCPU, withHeadroom(needed)), Fields[fieldIndex("memory")].Most)
}

// scheduleDefrag makes defragmentation weekly if no request would time out during it. It chooses a faster disk if one
// in the hardware guide's range achieves that.
func (p *Plan) scheduleDefrag(top contents, diskRateStep int64) {
	faster := *p
	for faster.longestDefragPause(top) > int64(timeout) && faster.DiskRate < tiers[len(tiers)-1].diskRate {
		faster.DiskRate += diskRateStep
	}

	p.Defrag = 0
	if faster.longestDefragPause(top) <= int64(timeout) {
		p.Defrag, p.DiskRate = week, faster.DiskRate
	}
}

// binarySize writes a quota or an amount of memory in the unit in which it is usually set, if it is a whole number.
func binarySize(n int64) msg.Number {
	switch {
	case n%gibibyte == 0:
		return msg.Number(text.Decimal(n/gibibyte) + " GiB")
	case n%mebibyte == 0:
		return msg.Number(text.Decimal(n>>20) + " MiB")
	}
	return byteSize(n)
}

func (r *Recommendation) choices(top contents, file int64) []Choice {
	p := &r.Plan
	members := msg.New("Keeps working when one member fails.")
	if p.Members > usualMembers {
		members = msg.New("Keeps working when one member fails while another is down for maintenance.")
	}
	pause := timeSpan(sim.Time(p.defragPause(top)))
	defrag := Choice{msg.Mark("Defragmentation"), msg.New("Weekly"),
		msg.New("One member at a time. Each pauses for about %s.", pause)}
	if p.Defrag == 0 {
		defrag.Value = msg.New("When needed")
		defrag.Why = msg.New("Only when half of the file is free: a member pauses for about %s, so move its clients first.",
			pause)
	}
	return []Choice{
		{msg.Mark("Members"), msg.Raw(text.Decimal(p.Members)), members},
		{msg.Mark("CPUs per member"), msg.Raw(text.Decimal(p.Processors)),
			msg.New("At least what etcd's hardware guide suggests for this size and %s requests/s.",
				grouped(p.rate()+p.Reads))},
		{msg.Mark("Memory per member"), binarySize(p.Memory).Text(),
			msg.New("At least what the guide suggests. etcd uses %s, plus %s per unpaginated list.",
				byteSize(p.memory(top, file, false)), byteSize(p.listMemory()))},
		{msg.Mark("Disk"), (grouped(r.DiskBytes/gigabyte) + " GB SSD").Text(),
			msg.New("With %s IOPS, %s MB/s and an fsync p99 below 10 ms.", grouped(p.IOPS), grouped(p.DiskRate))},
		{msg.Mark("Quota"), binarySize(p.Quota).Text(), msg.New("The database levels off at about %s.", byteSize(file))},
		{msg.Mark("Compaction"), msg.New("Every %s", timeSpan(p.Compaction)),
			msg.New("Keeps at least %s of history for watchers.", timeSpan(p.Retention))},
		defrag,
	}
}

func (p *Plan) commands(top contents) []Command {
	etcd := []string{"--quota-backend-bytes=" + text.Decimal(p.Quota)}
	if p.Nodes == 0 { // Without Kubernetes, there is no API server to compact.
		etcd = append(etcd, "--auto-compaction-mode=periodic", "--auto-compaction-retention="+config.Duration(p.Retention))
	}
	const defaultTick, electionTicks = 100, 10 // The tick is the heartbeat interval, in ms.
	if tick := int64((p.times().Tick + sim.Millisecond - 1) / sim.Millisecond); tick > defaultTick {
		etcd = append(etcd, "--heartbeat-interval="+text.Decimal(tick),
			"--election-timeout="+text.Decimal(electionTicks*tick))
	}
	list := []Command{{msg.Mark("etcd flags"), strings.Join(etcd, " ")}}
	if p.Nodes > 0 {
		list = append(list, Command{msg.Mark("kube-apiserver flags"),
			"--etcd-compaction-interval=" + config.Duration(p.Compaction) + " --event-ttl=" + config.Duration(p.Events)})
	}
	// By default, etcdctl defragments whichever member is on localhost, and gives up after 5 s.
	patience := config.Duration(sim.Time(roundedUp(p.longestDefragPause(top), int64(sim.Minute))))
	defrag := `etcdctl defrag --endpoints="${MEMBER_URL:?}" --command-timeout=` + patience
	return append(list, Command{msg.Mark("For each member's URL in turn, with the leader last"), defrag})
}

func (p *Plan) warnings(file int64) (list []msg.Text) {
	if withHeadroom(file) > quotaAdvised {
		list = append(list, msg.New("The database is near or above etcd's recommended maximum quota of 8 GiB. Store "+
			"less, keep less history, or move Events or other large resources to a second etcd cluster."))
	}
	if p.leaderCPU() >= Tight {
		list = append(list, msg.New("One leader cannot comfortably serve this many requests, even with more CPUs. Split the "+
			"workload across several etcd clusters."))
	}
	if withHeadroom(p.fanOut()) > lineBytes {
		list = append(list, msg.New("The watchers receive %s, which is near or above the limit of a 10 Gbit/s network. Use "+
			"fewer watchers, or have each watch fewer objects.", msg.Number(BytesPerSecond.Text(p.fanOut()))))
	}
	return list
}

// csv returns the recommended values as rows. Counts have no unit.
func (r *Recommendation) csv() []Row {
	p := &r.Plan
	return []Row{
		{ID: "recommended_members", What: "Recommended members", Value: p.Members},
		{ID: "recommended_cpus", What: "Recommended CPUs per member", Value: p.Processors},
		{ID: "recommended_memory", What: "Recommended memory per member", Value: p.Memory, Unit: Bytes},
		{ID: "recommended_disk_size", What: "Recommended disk size", Value: r.DiskBytes, Unit: Bytes},
		{ID: "recommended_disk_iops", What: "Recommended disk IOPS", Value: p.IOPS, Unit: PerSecond},
		{ID: "recommended_disk_throughput", What: "Recommended disk throughput", Value: p.DiskRate * megabyte,
			Unit: BytesPerSecond},
		{ID: "recommended_quota", What: "Recommended quota", Value: p.Quota, Unit: Bytes},
		{ID: "recommended_compaction_interval", What: "Recommended compaction interval", Value: int64(p.Compaction),
			Unit: Micros},
		{ID: "recommended_defrag_interval", What: "Recommended defragmentation interval", Value: int64(p.Defrag),
			Unit: Micros},
	}
}

// Workload describes what a recommendation is for.
func (p *Plan) Workload() msg.Text {
	if p.Nodes == 0 {
		return msg.New("For %s objects, %s writes/s and %s reads/s.", grouped(p.Objects+p.Pods), grouped(p.rate()),
			grouped(p.Reads))
	}
	return msg.New("For %s nodes, %s pods and %s pod updates/s.", grouped(p.Nodes), grouped(p.Pods),
		grouped(p.Changes))
}
