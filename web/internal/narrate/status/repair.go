package status

import (
	"fmt"
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/workload"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/readings"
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
	r := &repair{isManual: !IsSound(s.w) || s.w.Config().Hosts != "" || s.w.Observer().Restored()}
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
	return say.That(works, "To repair it:").Plain().With(r.steps)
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
	if s.hasCut() {
		r.add(say.That(claim.AtLeast(0, claim.BlockedLinks, 1), "Heal the network."), "heal")
	}

	for _, a := range s.w.Members() {
		isFar := func(b *etcd.Member) bool { return s.isFar(a, b) }
		if slices.ContainsFunc(s.w.Members(), isFar) {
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
	r.add(say.Plural(isFaulty, faulty.Len(), "Fix the disk of %v.", "Fix the disks of %v.", faulty), "disk all ok")
}

func (s *Status) repairProcesses(r *repair) {
	var awaited, wiped, readded say.Hosts
	down, paused := s.servers()
	if s.w.Config().Hosts != "" { // The kubelet starts API servers.
		down = 0
	}
	for _, c := range s.w.Clients() {
		if s.w.Paused(c.Host) {
			paused = paused.With(c.Host)
		}
	}

	for _, id := range s.membership() {
		h := say.HostOf(id)
		switch m := s.member(h); {
		case m.Up() && m.Paused():
			paused = paused.With(h)
		case m.Stopping(), m.Up() && (m.ID() != id || readings.InOtherCluster(s.authority, m)):
			r.isManual = true
		case m.Up(), s.isStarting(m):
		case m.ID() == id:
			down = down.With(h)
		case isWiped(m) && !s.hasJoined(id) && s.w.Config().Hosts == "":
			readded = readded.With(h)
		case isWiped(m) && s.hasJoined(id):
			wiped = wiped.With(h)
		case !s.w.Appeared(h), isWiped(m): // It needs a command line of its own.
			r.isManual = true
		default:
			awaited = awaited.With(h)
		}
	}

	if paused != 0 {
		r.add(say.That(all(paused, claim.Paused, 1), "Resume %v.", paused), commandFor("resume %v", paused)...)
	}
	if down != 0 {
		areDown := claim.Each(down.All(), func(h sim.Host) claim.Claim {
			if h.IsServer() {
				return claim.Lacks(h, claim.Serves)
			}
			return claim.Lacks(h, claim.Up)
		})
		r.add(say.That(areDown, "Restart %v.", down), commandFor("restart %v", down)...)
	}
	if awaited != 0 {
		r.add(say.Plural(all(awaited, claim.Up, 0), awaited.Len(), "Start %v, which has been added but is not running.",
			"Start %v, which have been added but are not running.", awaited), commandFor("restart %v", awaited)...)
	}
	if readded != 0 { // With its old flags, it would start as the member that was removed.
		added := claim.All{all(readded, claim.Up, 0), s.joined(readded, 0)}
		r.add(say.That(added, "Start %v with --initial-cluster-state existing.", readded),
			commandFor("restart %v --initial-cluster-state existing", readded)...)
	}
	if wiped != 0 {
		r.isManual = true
		r.add(s.replace(wiped))
	}
}

// hasJoined reports whether a member has ever run. One that has been removed and added again has not.
func (s *Status) hasJoined(id raft.ID) bool {
	isFounder := id <= raft.ID(s.w.Config().Members) // Its ID is the number of its machine.
	return isFounder || slices.ContainsFunc(s.authority.Roster(), func(x api.MemberInfo) bool {
		return x.Member == api.Member(id) && x.Name != ""
	})
}

func (s *Status) joined(hosts say.Hosts, value int) claim.Claim {
	return all(hosts, claim.Joined, value)
}

// replace says what to do about members that have lost their data.
func (s *Status) replace(wiped say.Hosts) say.Sentence {
	empty := all(wiped, claim.Synced, 0)
	if len(s.voters()) < s.Quorum {
		return say.That(empty, "Without the data of %v, there can be no quorum. Restore a backup, or start a member that "+
			"has its data with --force-new-cluster.", wiped)
	}
	return say.Plural(claim.All{empty, s.joined(wiped, 1)}, wiped.Len(),
		"Remove %v, which has lost its data, and add it again.",
		"Remove %v, which have lost their data, and add them again one at a time.", wiped)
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
	r.isManual = r.isManual || len(r.commands) > 0 || s.Leader == 0
	s.stopLoads(r)
	s.freeSpace(r, largest)
	if isAlarmed {
		r.add(say.That(alarm(api.AlarmNoSpace), "Disarm the alarm."), "alarm disarm")
	} else {
		r.add(say.That(claim.Not{Claim: alarm(api.AlarmNoSpace)}, "If the alarm has been raised by then, disarm it."),
			"alarm disarm")
	}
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
