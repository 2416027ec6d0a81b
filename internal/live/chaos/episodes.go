package chaos

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/headless/swarm"
	"github.com/etcdscope/etcdscope/internal/live/evidence"
)

// Episode is a few lines of script that cause a fault and repair it. They name members by their roles, so that they
// mean the same in another run, in which the program has picked another member.
type Episode struct {
	Lines []string
	At    sim.Time // when it began

	lasts    sim.Time
	recovery sim.Time // the quiet that has to follow at some point, if that is more than evidence.Recovery
}

func (e *Episode) do(format string, args ...any) {
	e.Lines = append(e.Lines, fmt.Sprintf(format, args...))
}

func (e *Episode) wait(span sim.Time) {
	e.do("run %v", span)
	e.lasts += span
}

// repairAfter ends an episode in the usual way.
func (e *Episode) repairAfter(span sim.Time) *Episode {
	e.wait(span)
	e.do("repair")
	return e
}

// scene is what an episode is made from.
type scene struct {
	world  *world.World
	random *rng.Stream
	swarm  *swarm.Faults
	all    []evidence.Usage
	target evidence.Usage // the client that it is aimed at
	room   sim.Time       // for the episode and the recovery from it
}

// recipe makes an episode. It returns nil if the target does not use what the episode would break.
type recipe func(*scene) *Episode

// aimed are the faults behind most reports of bugs in clients.
var aimed = []recipe{
	outlastLease, compactWhileAway, strandWatch, loseAnswers, resetWhileAway, expireTokens, timeOutWrites,
}

// SeedsToCover returns how many seeds in a row begin with each of those faults that suits a program.
func SeedsToCover() int { return len(aimed) }

// general are the faults that any client has to survive.
var general = []recipe{
	onMember("crash"), onMember("stop"), onMember("pause"), onLeader("crash leader"), onLeader("disk leader stall"),
	reset, loseQuorum, fromSwarm, fromSwarm,
}

// between draws a time in tenths of a second, which keeps scripts readable.
func (s *scene) between(least, most sim.Time) sim.Time {
	const step = 100 * sim.Millisecond
	return least + sim.Time(s.random.Intn(int((most-least)/step)+1))*step
}

func (s *scene) members() []string {
	var names []string
	for i := range s.world.Members() {
		names = append(names, string(script.MemberName(i+1)))
	}
	return names
}

func (s *scene) memberInUse() script.Name {
	return script.MemberOf(script.Name(s.target.Client.String()))
}

func (s *scene) isolateClient(e *Episode) {
	e.do("split %v | %s", s.target.Client, strings.Join(s.members(), ","))
}

// leaseMargin lets the leader notice an expiry and commit it.
const leaseMargin = 2 * sim.Second

// maxTTL keeps a lease of an hour from becoming an outage of an hour.
const maxTTL = 2 * sim.Minute

// roomForLease is how long it takes to let a lease expire, and to see whether its program notices.
func roomForLease(ttl sim.Time) sim.Time {
	return ttl + leaseMargin + max(ttl, evidence.Recovery) + settling
}

// ttl returns the longest of the target's leases that there is room to outlast, or 0.
func (s *scene) ttl() (longest sim.Time) {
	for _, ttl := range s.target.TTLs {
		if ttl <= maxTTL && roomForLease(ttl) <= s.room {
			longest = ttl
		}
	}
	return longest
}

func outlastLease(s *scene) *Episode {
	isWaiter := !s.target.HoldsLock && slices.ContainsFunc(s.all, func(u evidence.Usage) bool { return u.HoldsLock })
	if s.ttl() == 0 || isWaiter && s.random.Intn(4) > 0 { // Whoever holds a lock has more to lose.
		return nil
	}
	e := &Episode{recovery: s.ttl()}
	s.isolateClient(e)
	return e.repairAfter(s.ttl() + leaseMargin)
}

// loseQuorum lets no lease expire, because a new leader starts them all afresh. But a client that has had no answer for
// a whole time to live stops renewing its lease, and loses it that much later.
func loseQuorum(s *scene) *Episode {
	e := &Episode{recovery: s.ttl() + max(s.ttl(), evidence.Recovery)}
	if len(s.members()) == 1 {
		e.do("crash n1")
	} else {
		e.do("split %s", strings.Join(s.members(), " | "))
	}
	return e.repairAfter(max(s.ttl()+leaseMargin, s.between(3*sim.Second, 6*sim.Second)))
}

// takeWatchAway keeps the target's watch from its member, while whatever changes its keys can go on.
func (s *scene) takeWatchAway(e *Episode) {
	isOtherWriter := func(u evidence.Usage) bool { return u.Writes > 0 && u.Client != s.target.Client }
	if slices.ContainsFunc(s.all, isOtherWriter) {
		s.isolateClient(e)
	} else {
		e.do("cut %v - %s", s.target.Client, s.memberInUse())
	}
	e.wait(s.between(2*sim.Second, 4*sim.Second))
}

// compactWhileAway ends with a reset, because on its old connection the watch would still get what it has missed.
func compactWhileAway(s *scene) *Episode {
	if !s.target.Watches {
		return nil
	}
	e := &Episode{}
	s.takeWatchAway(e)
	e.do("auto-compact")
	e.repairAfter(100 * sim.Millisecond)
	e.do("reset %v", s.target.Client)
	return e
}

func resetWhileAway(s *scene) *Episode {
	if !s.target.Watches {
		return nil
	}
	e := &Episode{}
	s.takeWatchAway(e)
	e.do("repair")
	e.do("reset %v", s.target.Client)
	return e
}

func reset(s *scene) *Episode {
	e := &Episode{}
	e.do("reset %v", s.target.Client)
	return e
}

// strandWatch lasts through an election, a request that hangs on the wrong member, and some time of stale data.
func strandWatch(s *scene) *Episode {
	const fewestMembers = 3
	if !s.target.Watches || len(s.members()) < fewestMembers {
		return nil
	}
	e := &Episode{}
	e.do("split %s | %s", s.memberInUse(), strings.Join(s.members(), ","))
	return e.repairAfter(s.between(10*sim.Second, 13*sim.Second))
}

func loseAnswers(s *scene) *Episode {
	if !s.target.KeepsWriting() {
		return nil
	}
	const times = 4 // Not every write is one that must not be repeated.
	e := &Episode{}
	for range times {
		e.do("drop-next-answer %v --write", s.target.Client)
		e.wait(s.between(500*sim.Millisecond, sim.Second))
	}
	e.do("repair")
	return e
}

// timeOutWrites lets requests through, but no answers. It lasts longer than the usual deadline of 5 s.
func timeOutWrites(s *scene) *Episode {
	if !s.target.KeepsWriting() {
		return nil
	}
	e := &Episode{}
	e.do("cut %s > %v", s.memberInUse(), s.target.Client)
	return e.repairAfter(6 * sim.Second)
}

// expireTokens also resets the connections, because a stream shows its token only when it begins something new.
func expireTokens(s *scene) *Episode {
	if !s.target.HasToken {
		return nil
	}
	e := &Episode{}
	e.do("expire-tokens")
	if s.random.Intn(2) == 0 {
		e.wait(s.between(100*sim.Millisecond, sim.Second))
		e.do("reset %v", s.target.Client)
	}
	return e
}

func onMember(verb string) recipe {
	return func(s *scene) *Episode {
		e := &Episode{}
		e.do("%s %s", verb, s.memberInUse())
		if verb == "stop" { // It takes that long to exit if it has a stream.
			return e.repairAfter(8 * sim.Second)
		}
		return e.repairAfter(s.between(2*sim.Second, 5*sim.Second))
	}
}

func onLeader(line string) recipe {
	return func(s *scene) *Episode {
		e := &Episode{Lines: []string{line}}
		return e.repairAfter(s.between(2*sim.Second, 5*sim.Second))
	}
}

// fromSwarm piles up a few faults that nobody has thought of combining. It tries them on a clone, because one may rule
// out the next.
func fromSwarm(s *scene) *Episode {
	e := &Episode{}
	trial := s.world.Clone()
	for range 1 + s.random.Intn(3) {
		if c := s.swarm.Next(trial); c != nil && trial.Do(c) == nil {
			e.do("%v", c)
			e.wait(s.between(100*sim.Millisecond, sim.Second))
		}
	}
	if e.Lines == nil {
		return nil
	}
	return e.repairAfter(s.between(sim.Second, 3*sim.Second))
}
