package status

import (
	"fmt"
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/workload"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/pace"
)

// repair is a list of steps, and the commands that carry them out.
type repair struct {
	steps    say.Sentence
	commands []string
	// isManual is set if some step takes more than these commands, so that they alone prove nothing.
	isManual bool
}

func (r *repair) add(step say.Sentence, commands ...string) {
	r.steps = r.steps.And(step)
	r.commands = append(r.commands, commands...)
}

// Repair says what would repair everything that is wrong now. It says nothing if nothing is.
func (s *Status) Repair() say.Line {
	if s.w.Broken() != nil || s.Condition == Unstarted || s.Condition == Founding {
		return say.Line{}
	}
	if !s.twoClustersLine().IsZero() {
		return s.twoClustersRepair()
	}
	r := &repair{isManual: !IsSound(s.w) || s.w.Config().Hosts != "" || s.w.Observer().Restored()}
	r.isManual = r.isManual || s.isRemovalUndecided() // The member to be restarted may be about to leave.
	s.repairNetwork(r)
	s.repairDisks(r)
	s.repairProcesses(r)
	s.repairDiverged(r)
	s.repairDatabase(r)
	if r.steps.IsZero() {
		return say.Line{}
	}

	const timeouts = 24 // A member that has been away may force one more election.
	var works claim.Claim = claim.After{Do: r.commands, Within: timeouts * pace.ElectionTimeout(s.w),
		Claim: claim.Writable{}}
	if r.isManual {
		works = claim.Always{}
	}
	return say.That(works, "To repair it:").Plain().With(r.steps).With(s.lastResort())
}

// Revivals returns the commands of Repair that fix disks and bring processes back, for a button to give.
func (s *Status) Revivals() []string {
	r := &repair{}
	s.repairDisks(r)
	s.repairProcesses(r)
	return r.commands
}

func commandFor(format string, hosts say.Hosts) (commands []string) {
	for _, h := range hosts.All() {
		commands = append(commands, fmt.Sprintf(format, h))
	}
	return commands
}

func all(hosts say.Hosts, what claim.Quantity, value int) claim.Claim {
	return claim.Each(hosts.All(), func(h sim.Host) claim.Claim { return claim.Is(h, what, value) })
}

func (s *Status) repairNetwork(r *repair) {
	if s.hasCut() && !s.isFenced() {
		r.add(say.That(claim.AtLeast(0, claim.BlockedLinks, 1), "Heal the network."), "heal")
	}

	for _, a := range s.w.Members() {
		isSlowed := func(b *etcd.Member) bool { // No command brings two sites closer than they are.
			usual := s.w.Network().Topology.Apart(s.host(a), s.host(b))
			return s.isFar(a, b) && readings.Distance(s.w, s.host(a), s.host(b)) > usual
		}
		if slices.ContainsFunc(s.w.Members(), isSlowed) {
			r.add(say.That(claim.SlowLink{Of: s.host(a)}, "Bring the network's latency back to normal."),
				"latency all default")
			return
		}
	}
}

func (s *Status) repairDisks(r *repair) {
	faulty := s.among(s.hostsOf(s.w.Members()), func(m *etcd.Member) bool {
		return m.Disk().Stalled || m.Disk().Full || m.Disk().Slow > 1
	})
	if faulty == 0 {
		return
	}
	isFaulty := claim.Each(faulty.All(), func(h sim.Host) claim.Claim {
		return claim.Any{claim.Has(h, claim.DiskStalled), claim.Has(h, claim.DiskFull), claim.AtLeast(h, claim.DiskFactor, 2)}
	})
	// A write that has crashed one member may be about to crash the next, which would then need a restart too.
	full := s.among(faulty, func(m *etcd.Member) bool { return m.Disk().Full })
	running := s.among(full, runs)
	r.isManual = r.isManual || running != 0 && running != full

	r.add(say.Plural(isFaulty, faulty.Len(), "Fix the disk of %v.", "Fix the disks of %v.", faulty), "disk all ok")
}

func (s *Status) repairDatabase(r *repair) {
	source, largest := s.authority, s.largestFile()
	if largest == nil {
		r.isManual = true // The alarms are on the members' disks.
		return
	}
	if !source.Up() {
		source = largest
	}
	alarm := func(kind api.AlarmType) claim.Claim { return claim.Has(s.host(source), claim.Alarm).For(int64(kind)) }
	if hasAlarm(source, api.AlarmCorrupt) {
		r.isManual = true
		r.add(say.That(alarm(api.AlarmCorrupt), "Stop the corrupt member, disarm the alarm, and replace the member."))
	}

	isAlarmed := hasAlarm(source, api.AlarmNoSpace)
	if !isAlarmed && !isOverQuota(largest) {
		return
	}
	// Maintenance needs a quorum and every member, and when those are back is not known here.
	r.isManual = r.isManual || len(r.commands) > 0 || s.Leader == 0 || s.isReconnecting()
	s.awaitStragglers(r)
	s.stopLoads(r)
	s.freeSpace(r, largest)
	if isAlarmed {
		r.add(say.That(alarm(api.AlarmNoSpace), "Disarm the alarm."), "alarm disarm")
	} else {
		r.add(say.That(claim.Not{Claim: alarm(api.AlarmNoSpace)}, "If the alarm has been raised by then, disarm it."),
			"alarm disarm")
	}
}

// awaitStragglers is for members that a long fsync has left behind. One of them can raise the alarm again later.
func (s *Status) awaitStragglers(r *repair) {
	if r.isManual {
		return
	}
	applied := s.member(s.Leader).Applied()
	behind := s.among(s.hostsOf(s.voters()), func(m *etcd.Member) bool {
		until, isSyncing := m.Syncing()
		return runs(m) && m.Applied() < applied && isSyncing && until-s.w.Now() > m.Config().Heartbeat()
	})
	if behind == 0 {
		return
	}

	r.isManual = true
	lag := claim.Each(behind.All(), func(h sim.Host) claim.Claim { return claim.AtMost(h, claim.Applied, applied-1) })
	r.add(say.That(lag, "Wait for %v to catch up.", behind))
}

// stopLoads keeps the database from filling up again. The home page's load is too light to matter.
func (s *Status) stopLoads(r *repair) {
	var loaded claim.All
	var commands []string
	for _, c := range s.w.Clients() {
		load := workload.LoadOf(s.w.Console().Workloads(c.Host))
		if !load.Off() && load.Update == "" {
			loaded = append(loaded, claim.Has(c.Host, claim.Loaded))
			commands = append(commands, fmt.Sprint("load off --client ", c.Host))
		}
	}
	if commands != nil {
		r.add(say.That(loaded, "Stop the load."), commands...)
	}
}

// compactAll is the line from etcd's documentation, which asks for the current revision first.
const compactAll = `shell 'etcdctl compaction --physical ` +
	`$(etcdctl endpoint status -w json | jq .[0].Status.header.revision)'`

// freeSpace adds only the steps that are still needed to get a file below its quota.
func (s *Status) freeSpace(r *repair, m *etcd.Member) {
	h, store, quota := s.host(m), m.Store(), m.Quota()
	if hasRoom(store.Size(), quota) {
		return
	}

	// A file is larger than what is in use, so that has to be well below the quota.
	target := quota / 4 * 3
	if store.SizeInUse() >= target {
		inUse := claim.AtLeast(h, claim.InUse, target)
		if compactedSize(store) >= target {
			r.add(say.That(inUse, "Delete keys that you do not need."), `del "" --prefix`)
		}
		r.add(say.That(inUse, "Compact the history."), compactAll)
	}
	r.add(say.That(claim.AtLeast(h, claim.FileSize, roomy(quota)), "Defragment every member."),
		"defrag --cluster --command-timeout=2m")
}

// compactedSize estimates how much of a file its current keys need. It is called for every frame, so it takes a sample.
func compactedSize(store *mvcc.Store) int64 {
	const sampleSize, emptyFile = 256, 32 << 10
	var keys, bytes int64
	for kv := range store.All("\x00", "\x00", 0) {
		keys++
		bytes += mvcc.PutCost(kv.Key, len(kv.Value))
		if keys == sampleSize {
			break
		}
	}
	return emptyFile + bytes*int64(store.Len())/max(keys, 1)
}

// roomy is the size below which a file is no longer about to reach its quota again.
func roomy(quota int64) int64 { return quota / 10 * 9 }

func hasRoom(size, quota int64) bool { return quota <= 0 || size < roomy(quota) }

// largestFile returns the running member with the largest database, or nil if none is up.
func (s *Status) largestFile() (largest *etcd.Member) {
	for _, id := range s.membership() {
		m := s.member(say.HostOf(id))
		if m.Up() && (largest == nil || m.Store().Size() > largest.Store().Size()) {
			largest = m
		}
	}
	return largest
}
