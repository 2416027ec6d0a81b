package diagnose

import (
	"slices"

	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/runbook"
)

// Advice is what to do about a cause in one cluster. Its texts are marked for translation, and have code in backticks.
type Advice struct {
	Checks     []runbook.Block // the first is the next command to run
	Look       string          // how to read its output, or ""
	Fix, Risks string
	Recipe     *runbook.Recipe // or nil
	Cautions   []string        // to read before the recipe
	Withheld   bool            // the recipe may do needless harm, so its steps are not shown unasked
	OnlyIf     string          // when to use a withheld recipe, or "" for once the cause is confirmed
}

// situation is what limits the ways to repair a cluster.
type situation uint8

const (
	unknownSize situation = iota
	hasPeers
	alone    // the cluster has one member
	noQuorum // so its membership cannot change
)

// remedy replaces a cause's usual fix.
type remedy struct {
	fix, risks  string
	recipe      *runbook.Recipe
	check, look string // replace the checks that need a working member
}

var (
	fromBackup = remedy{recipe: &runbook.Restore, check: "data-files",
		look: msg.Mark("A missing or empty directory can mean that the volume is not mounted. If the files are there, " +
			"they are damaged."),
		fix: msg.Mark("The input shows only one member, but check that first: kubeadm's first node, and any node " +
			"where kubeadm has upgraded etcd, lists only itself even if there are others. " +
			"If there are other control plane nodes, run `etcdctl member list` on one and " +
			"add the output, because it is better to replace this member. If there are none, restore a snapshot."),
		risks: msg.Mark("First check that the volume is mounted and that `--data-dir` is right. Keep a copy of the " +
			"damaged directory. Every write since the snapshot is lost.")}
	fromSurvivor = remedy{recipe: &runbook.Survivor, check: "own-status",
		fix: msg.Mark("The cluster has no quorum, so its membership cannot change. Start every member that still has " +
			"its data. If those are not a majority, rebuild the cluster from one of them."),
		risks: Causes[QuorumLost].Risks}
)

// remedies lists the fixes that differ from the usual one, which assumes that the other members have a quorum.
var remedies = map[CauseID][noQuorum + 1]remedy{
	DataLost: {alone: fromBackup, noQuorum: fromSurvivor, unknownSize: {
		fix: msg.Mark("If this is the cluster's only member, restore a snapshot. If other members still have a quorum, " +
			"replace this one, and the leader sends it the data."),
		risks: msg.Mark("Find out which it is before you move any data. Add the member list to the input, and Diagnose " +
			"shows the recipe that fits.")}},
	Corrupt: {alone: fromBackup},
	ClusterIDMismatch: {noQuorum: {fix: Causes[ClusterIDMismatch].Fix, risks: Causes[ClusterIDMismatch].Risks,
		recipe: &runbook.Survivor}},
	MemberDown: {unknownSize: {fix: Causes[MemberDown].Fix, risks: Causes[MemberDown].Risks}, alone: {check: "log",
		fix: msg.Mark("Fix what stopped etcd, and start it again with its data directory. The input shows only one " +
			"member, so nothing works until then."),
		risks: msg.Mark("Its data directory is the only copy of the data, so do not delete it.")}},
	MemberNotStarted: {noQuorum: {recipe: &runbook.Survivor,
		fix: msg.Mark("Start it with the flags that `etcdctl member add` printed. Until then there is no quorum, so it " +
			"cannot be removed. If it can never start, rebuild the cluster from a member that has the data."),
		risks: Causes[QuorumLost].Risks}},
	SlowDisk: {alone: {
		fix:   msg.Mark("Give etcd its own SSD or more provisioned IOPS, and move other heavy I/O away from it."),
		risks: msg.Mark("Take a snapshot before you move the data directory. Never turn off fsync.")}},
	AddressChanged: {alone: {
		fix: msg.Mark("The simplest fix is to give the host its old address back. Otherwise, put the new address in " +
			"etcd's flags and certificates, start it, and run `etcdctl member update`."),
		risks: msg.Mark("Copy the data directory first. Use a fixed address or a DNS name afterward.")}},
}

func (r *Report) situation() situation {
	switch {
	case r.Cluster.Size == 1:
		return alone
	case r.quorumLost:
		return noQuorum
	case r.Cluster.Size > 1 || r.hasPeers:
		return hasPeers
	}
	return unknownSize
}

// advise fits a cause's advice to the cluster's size, its quorum and its distribution.
func (r *Report) advise(f *Finding) Advice {
	c := f.Cause
	advice, checks := Advice{Look: c.Look, Fix: c.Fix, Risks: c.Risks, Recipe: c.Recipe}, c.Checks
	if x := remedies[c.Index()][r.situation()]; x.fix != "" {
		advice.Fix = x.fix
		advice.Risks = x.risks
		advice.Recipe = x.recipe
		if x.check != "" {
			checks, advice.Look = []string{x.check}, x.look
		}
	}
	if r.application && advice.Fix == fromBackup.fix {
		advice.Fix = msg.Mark("The input shows only one member. If there are others, add their member list, because " +
			"it is better to replace this member. If there are none, restore a snapshot.")
	}
	d := r.Distribution
	r.chooseChecks(&advice, checks)
	// A distribution's fix is written for the usual form of the cause, and the usual recipe.
	if fix := d.Fix(c.ID); fix != "" && advice.Recipe == c.Recipe && c.Fix == Causes[c.Index()].Fix {
		advice.Fix = fix
	}
	rebuilds := advice.Recipe == &runbook.Survivor
	advice.Recipe = d.Recipe(advice.Recipe)
	if !f.Likely {
		advice.Cautions = append(advice.Cautions, msg.Mark("The cause is not certain, so confirm it first."))
	}
	switch {
	case d != nil:
	case r.Kubernetes:
		advice.Cautions = append(advice.Cautions, msg.Mark("These steps are for kubeadm or a systemd unit, with the data "+
			"in `/var/lib/etcd`. If something else manages your etcd, such as k0s or an operator, use its procedure."))
	default:
		advice.Recipe = advice.Recipe.WithoutKubernetes()
		advice.Cautions = append(advice.Cautions, forSystemd)
		if !r.application {
			advice.Cautions = append(advice.Cautions, ownerUnknown)
		}
	}
	advice.Withheld = !f.Likely && advice.Recipe != nil && advice.Recipe.Destructive
	switch {
	case f.Recovery != nil:
		r.confirmRecovery(&advice, c.Index())
	case rebuilds && f.Likely: // No input can show that the members will never return.
		advice.Withheld = advice.Recipe != nil
		advice.OnlyIf = msg.Mark("Last resort, only if the members are gone for good")
	}
	return advice
}

var (
	forSystemd = msg.Mark("These steps are for a systemd unit, with the data in `/var/lib/etcd`. If a Helm " +
		"chart or an operator manages your etcd, use its procedure.")
	ownerUnknown = msg.Mark("Nothing in the input shows that this is Kubernetes' etcd. If it is, the steps " +
		"differ, so add etcd's manifest to the input or follow the recipe in the guide.")
)

// check returns the block that a check takes in this cluster, like Distribution.Check. Most checks say what to do both
// with and without Kubernetes, so they stay as they are while the owner is unknown.
func (r *Report) check(name string) (_ runbook.Block, same bool) {
	switch {
	case r.Distribution != nil || r.Kubernetes:
	case name == "kubeadm-certificates":
		return runbook.Block{}, false
	case r.application || name == "count-keys" || name == "version":
		name = runbook.PlainBlock(name)
	}
	return r.Distribution.Check(name)
}

// chooseChecks adds the checks that the distribution can run. Those that the input has already answered come last.
func (r *Report) chooseChecks(advice *Advice, names []string) {
	look := advice.Look
	advice.Look = ""
	for _, answered := range [...]bool{false, true} {
		for i, name := range names {
			block, same := r.check(name)
			if r.answered[name] != answered || block.Text == "" ||
				slices.ContainsFunc(advice.Checks, func(b runbook.Block) bool { return b.Text == block.Text }) {
				continue
			}
			if advice.Checks == nil && answered {
				advice.Look = msg.Mark("Your input already shows this, so go on to the fix below. Run it afterward to " +
					"check the result.")
			} else if advice.Checks == nil && i == 0 && same {
				advice.Look = look
			}
			advice.Checks = append(advice.Checks, block)
		}
	}
	if advice.Checks == nil {
		block, _ := r.check("log")
		advice.Checks = append(advice.Checks, block)
	}
}

// answered returns the checks that would only repeat the input. Good metrics answer nothing, because they may be from
// the wrong member.
func (a *Analysis) answered(evidence []Evidence) map[string]bool {
	has := func(rules ...string) bool {
		return slices.ContainsFunc(evidence, func(e Evidence) bool { return slices.Contains(rules, e.Rule.ID) })
	}
	listed := len(a.in.Members) > 0
	sized := slices.ContainsFunc(evidence, func(e Evidence) bool { return e.Space.InUse > 0 })
	return map[string]bool{"members": listed, "own-members": listed, "status": sized, "size-metrics": sized,
		"health": len(a.in.Healths) > 1, "alarms": has("nospace", "hash-mismatch"),
		"disk-metrics":    has("slow-fsync", "marginal-fsync"),
		"network-metrics": has("slow-round-trip", "marginal-round-trip"),
		"out-of-memory":   has("oom-kill", "oom-status", "allocation")}
}

// Index returns a cause's position in Causes.
func (c *Cause) Index() CauseID {
	return CauseID(slices.IndexFunc(Causes[:], func(other Cause) bool { return other.ID == c.ID }))
}

// distribution finds out what has installed etcd.
type distribution struct {
	found *runbook.Distribution
	lines int // that have been searched
}

// searchedLines is how many lines are searched for a product's marks. They show early or not at all, and searching
// every line would be slow.
const searchedLines = 2000

func (d *distribution) observe(line string) {
	d.lines++
	if d.lines > searchedLines {
		return
	}
	for _, candidate := range runbook.Distributions {
		if candidate == d.found { // Only a distribution that is listed earlier can replace the one that was found.
			return
		}
		if candidate.Wrote(line) {
			d.found = candidate
			return
		}
	}
}
