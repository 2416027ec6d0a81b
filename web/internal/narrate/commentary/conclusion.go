package commentary

import (
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/status"
	"github.com/etcdscope/etcdscope/web/internal/narrate/story"
	"github.com/etcdscope/etcdscope/web/internal/narrate/verdict"
)

// maxFindings is how many fit on a phone, beside the picture.
const maxFindings = 2

// Conclusion is the verdict on an experiment, for a newcomer.
type Conclusion struct {
	Heading  say.Sentence
	Findings []say.Line
}

var noMajority = claim.All{claim.Stuck{}, claim.AtMost(0, claim.BestConnected, 1)}

// conclude starts from the simulator's own verdict on what has been done since an instant.
func conclude(w *world.World, since sim.Time) (c Conclusion) {
	v := verdict.Of(w, status.Of(w), since)
	c.Heading = v.Headline.Text
	if !HasMajority(w) {
		c.Heading = say.That(noMajority, "Without a majority, etcd cannot write.")
	}
	for _, f := range v.Findings {
		c.add(f.Line)
	}
	return c
}

func (c *Conclusion) add(line say.Line) {
	if len(c.Findings) < maxFindings {
		c.Findings = append(c.Findings, line)
	}
}

// OfWrite concludes the visitor's write, which was sent at an instant.
func OfWrite(w *world.World, since sim.Time) Conclusion {
	c := conclude(w, since)
	if r := (Write{Visitor}).Request(w); !r.Applied {
		if op := &r.Operation; op.Endpoint != 0 && story.HasTimedOut(op) { // The verdict says where it is held up.
			name, asked := story.Subject(op)
			timedOut := claim.All{asked, story.Answered(op)}
			c.Findings = []say.Line{say.That(timedOut, "%s got no OK", name).Warn().
				With(say.That(timedOut, "The request timed out, so you cannot know whether it will be saved."))}
		}
		return c
	}

	rule := claim.All{claim.Always(status.CommitRules), status.Of(w).Sized()}
	c.Heading = say.That(rule, "A write is safe once a majority has it on disk.")
	c.add(say.That(rule, "A majority is two of the three").Plain().
		With(say.That(rule, "If any one member is lost, another still has the write.")))
	return c
}

// OfFault concludes a crash or a restart at an instant, before which some member was the leader, or 0.
func OfFault(w *world.World, since sim.Time, formerLeader sim.Host) Conclusion {
	c := conclude(w, since)
	switch now := status.Of(w); {
	case !HasMajority(w):
		c.add(say.That(noMajority, "No leader can be elected").Bad().
			With(say.That(claim.All{noMajority, now.Sized()}, "That takes the votes of two members.")))
	case now.Leader == 0:
	case now.Leader == formerLeader:
		stays := claim.All{claim.Is(0, claim.Leader, now.Leader),
			claim.PastAt{At: since, Claim: claim.Is(0, claim.Leader, now.Leader)}}
		c.add(say.That(stays, "%v is still the leader", now.Leader).Good())
	default:
		c.add(say.That(claim.Is(0, claim.Leader, now.Leader), "%v is the new leader", now.Leader).Good().
			With(say.That(claim.AtLeast(0, claim.Elections, 2), "The members elected it by themselves.")))
	}

	c.add(say.That(claim.NothingLost{}, "No data was lost").Good().
		With(say.That(claim.NothingLost{}, "Every write that got an OK is still on disk.")))
	return c
}

// OfPartition concludes a partition that began at an instant, and has been healed. Before is the world just before it
// was healed.
func OfPartition(w *world.World, since sim.Time, before *world.World) Conclusion {
	c := conclude(w, since)
	if len(c.Findings) == maxFindings { // The verdict has the bad news first, but the heading is about the good.
		c.Findings[0], c.Findings[1] = c.Findings[1], c.Findings[0]
	}

	lost := membersThat(before, func(h sim.Host, _ *etcd.Member) bool { return isAlone(before, h) })
	if status.Of(before).HasMinority() {
		oneSide := claim.All{claim.Writable{}, claim.Stuck{Via: sim.Set(lost)}}
		c.Heading = say.That(claim.Past{Turn: before.Turn(), Claim: oneSide}, "Only the side with a majority could write.")
	}
	return c
}

// Unresolved says how the writes on the two sides of a partition stand, while it waits to be healed.
func Unresolved(w *world.World, minority, majority Write) say.Sentence {
	return majority.acknowledged(w).And(minority.stranded(w)).Or(Standing(w))
}

// Standing says how things stand once the cluster has settled.
func Standing(w *world.World) say.Sentence {
	now := status.Of(w)
	switch {
	case now.Running == 0:
		return say.That(claim.Is(0, claim.Running, 0), "All three members are down.")
	case !HasMajority(w):
		return say.That(noMajority, "No member can reach another, so writes fail until two of them can.")
	case !now.CanWrite():
		return now.WritesLine().Text
	case now.Connected < now.Voters:
		counted := claim.All{claim.Writable{}, claim.Is(now.Leader, claim.Connected, Majority)}
		return say.That(counted, "%v and one follower are a majority, so writes work. One more failure would stop them.",
			now.Leader)
	}

	leads := claim.Is(0, claim.Leader, now.Leader)
	revision := w.Leader().Store().Revision()
	agreeing := membersThat(w, func(_ sim.Host, m *etcd.Member) bool { return m.Store().Revision() == revision })
	if agreeing.Len() < now.Voters {
		return now.WritesLine().Text
	}
	agree := claim.Each(agreeing.All(), func(h sim.Host) claim.Claim { return claim.Is(h, claim.Revision, revision) })
	return say.That(claim.All{leads, agree}, "All three members have the same data, and %v is their leader.", now.Leader)
}
