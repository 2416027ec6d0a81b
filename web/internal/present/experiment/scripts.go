package experiment

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/commentary"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// The lessons that explain the verdicts.
const (
	safetyLesson    = "S1"
	majorityLesson  = "F1"
	electionLesson  = "F2"
	partitionLesson = "S4"
)

var teammate = sim.Client(2)

// put has a client raise the key's value. It goes to the leader if it can, which spares the picture a detour.
func (d *director) put(client sim.Host, by int) commentary.Write {
	if d.err != nil {
		return commentary.Write{Client: client}
	}
	w := d.w()
	reached := commentary.Reached(w, client)
	endpoint := append(reached.All(), sim.Member(1))[0]
	if reached.Has(leader(w)) {
		endpoint = leader(w)
	}
	d.do("put %s %d --client %v --endpoint %v", key, lastValue(w)+by, client, endpoint)
	return commentary.Write{Client: client}
}

func (d *director) write() {
	x := d.put(commentary.Visitor, 1)
	if d.err != nil {
		return
	}

	// Without this, the key's name is easily taken for the number of etcd's copies.
	d.deed = tr.T("You wrote a key to scale an app to %d Pods", lastValue(d.w()))
	d.question = tr.T("When is a write safe?")

	d.counted = &x
	d.follow(x.IsOver, x.Sent, x.Copied, x.Safe, x.Answered, x.Stranded)
	d.follow(isSettled)
	d.conclude(commentary.OfWrite(d.w(), d.since), safetyLesson)
}

// crash crashes a member, or with 0, the leader.
func (d *director) crash(h sim.Host) {
	if h == 0 && leader(d.w()) == 0 {
		d.repair()
	}
	former := leader(d.w())
	if h == 0 {
		h = former
	}

	d.deed, d.question = tr.T("You crashed %v", h), tr.T("Can the cluster go on without it?")
	lesson := majorityLesson
	if h == former {
		d.deed, d.question = tr.T("You crashed the leader"), tr.T("How long do writes stop?")
		lesson = electionLesson
	}
	switch down(d.w()).With(h).Len() {
	case members - 1:
		d.question = tr.T("Can one member go on alone?")
	case members:
		d.question = tr.T("Is the data lost?")
	}
	if !down(d.w()).Has(h) { // A press can arrive after the scene that offered it.
		d.do("crash %v", h)
		d.show(commentary.Crashed(d.w(), h, h == former))
	}

	d.followElection()
	if !commentary.HasMajority(d.w()) {
		lesson = majorityLesson
	}
	d.conclude(commentary.OfFault(d.w(), d.since, former), lesson)
}

func (d *director) followElection() {
	d.follow(isSettled, commentary.Campaigning, commentary.Voting, commentary.CampaigningAlone)
}

// restart restarts a member, or with 0, all that are down.
func (d *director) restart(h sim.Host) {
	former, chosen := leader(d.w()), down(d.w())
	d.deed, d.question = tr.T("You restarted the members"), tr.T("Does the cluster recover?")
	if h != 0 {
		chosen &= say.Hosts(h.Bit())
		d.deed = tr.T("You restarted %v", h)
	}

	d.start(chosen)
	d.followElection()
	d.conclude(commentary.OfFault(d.w(), d.since, former), majorityLesson)
}

func (d *director) start(chosen say.Hosts) {
	for _, h := range chosen.All() {
		d.do("restart %v", h)
	}
	if chosen != 0 {
		d.show(commentary.Restarted(chosen))
	}
}

// repair makes the cluster whole before an experiment that needs it so.
func (d *director) repair() {
	d.deed, d.question = tr.T("Before the experiment"), tr.T("The cluster needs repairing first.")
	if isolated(d.w()) != 0 {
		d.do("heal")
		d.show(commentary.Healed())
	}
	d.start(down(d.w()))
	d.follow(isAtRest)
	d.wait(pause)
	d.since = d.w().Now()
}

// split cuts off a member, or with 0, the leader. It sends a write to each side, and stops before the network heals.
func (d *director) split(h sim.Host) {
	if down(d.w()) != 0 || isolated(d.w()) != 0 {
		d.repair()
	}
	if h == 0 {
		h = leader(d.w())
	}
	d.deed, d.question = tr.T("You split the network"), tr.T("Each side gets a write. Which one will survive?")

	wasLeader := h == leader(d.w())
	near, far := sides(h)
	rest := slices.DeleteFunc(hosts(), func(other sim.Host) bool { return other == h })
	d.do("split %v,%v | %v,%v,%v", h, near, rest[0], rest[1], far)
	d.show(commentary.Isolated(d.w(), h))

	// The values are far apart, so that they are not mistaken for each other or for the one before.
	minority := d.put(near, 4)
	if d.err != nil {
		return
	}
	d.follow(func(w *world.World) bool { return !minority.Stranded(w).Text.IsZero() }, minority.Sent, minority.Stranded)
	d.followElection()

	majority := d.put(far, 2)
	d.follow(majority.IsOver, majority.Sent)
	d.follow(isSettled)
	if !wasLeader { // No election has taken any time, and after only milliseconds TCP would deliver the write.
		d.follow(minority.IsOver)
		d.wait(pause)
	}
	d.show(commentary.Remark{Text: commentary.Unresolved(d.w(), minority, majority)})
}

// sides returns the client that the picture has on the side of a member that is cut off, and the other one.
func sides(h sim.Host) (near, far sim.Host) {
	if h == sim.Member(2) {
		return teammate, commentary.Visitor
	}
	return commentary.Visitor, teammate
}

func (d *director) heal() {
	d.deed, d.question = tr.T("You healed the network"), tr.T("Which write survives?")
	before := d.w().Clone()
	if isolated(before) != 0 {
		d.since = splitAt(before)
		d.do("heal")
		d.show(commentary.Healed())
	}

	d.follow(isAtRest, commentary.Write{Client: commentary.Visitor}.Replaced, commentary.Write{Client: teammate}.Replaced)
	d.conclude(commentary.OfPartition(d.w(), d.since, before), partitionLesson)
}
