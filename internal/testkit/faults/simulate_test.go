package faults

import (
	"cmp"
	"fmt"
	"math"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/shell"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// simulation is one round of a fault on the simulator.
type simulation struct {
	t      *testing.T
	world  *world.World
	fault  Fault
	roles  []sim.Host        // by Role
	leases map[string]string // by request
	added  int               // the number of member changes so far
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func simulated(d time.Duration) sim.Time { return sim.Time(d.Microseconds()) }

func simulate(t *testing.T, version string, fault Fault, round Round) Results {
	cfg, err := config.Parse([]config.Pair{
		{Key: "preset", Value: "etcd"},
		{Key: "version", Value: version},
		{Key: "seed", Value: fmt.Sprint(round + 1)},
		{Key: "max-learners", Value: "4"},
		{Key: "strict-reconfig-check", Value: fmt.Sprint(round.Strict())},
	})
	must(t, err)
	w, err := world.New(cfg, nil)
	must(t, err)

	s := &simulation{t: t, world: w, fault: fault, leases: map[string]string{}}
	s.advance(simulated(WarmUp) + sim.Time(round)*137*sim.Millisecond%sim.Second) // The members' timers vary in phase.
	leader := w.Leader().ID().Machine()
	s.roles = []sim.Host{sim.Member(leader), sim.Member(leader%3 + 1), sim.Member((leader+1)%3 + 1)}

	// Real clients that start together race each other.
	requests := round.Requests()
	rand.New(rand.NewPCG(uint64(round), 0)).Shuffle(len(requests), reflect.Swapper(requests))
	slices.SortStableFunc(requests, func(a, b Request) int { return cmp.Compare(a.At, b.At) })
	return s.follow(requests)
}

func (s *simulation) follow(requests []Request) Results {
	s.prepare(requests)
	zero := s.world.Now() - simulated(before)
	injected := false
	sent := map[string]Request{} // by command line
	for _, request := range requests {
		if request.At >= 0 && !injected {
			s.advance(zero)
			s.inject()
			injected = true
			zero = s.world.Now()
		}
		s.advance(zero + simulated(request.At))
		line := s.commandLine(request) + " # " + request.Name
		must(s.t, s.world.Do(script.Shell{Text: line}))
		sent[line] = request
	}
	s.advance(zero + simulated(Repair))
	s.repair()
	s.advance(zero + simulated(End) + 10*sim.Millisecond)

	results, state := Results{}, s.state()
	printed := s.world.Console().Printed()
	for i := printed.First(); i < printed.Len(); i++ {
		p := printed.Ref(i)
		command, _ := p.Command.(script.Shell)
		request, waiting := sent[command.Text]
		stdout, stderr, exit := p.Text()
		if answer := answerOf(request, stdout, stderr, exit); waiting && answer != "" {
			results.Add(request.Name, state.Outcome(request, answer), time.Duration(p.At-zero)*time.Microsecond-request.At)
			delete(sent, command.Text)
		}
	}
	for line, request := range sent {
		if request.At >= 0 {
			s.t.Fatalf("this command never ended: %s", line)
		}
		results.Add(request.Name, state.Outcome(request, GaveUp), End-request.At)
	}
	return results
}

// answerOf returns the answer that some of a command's output amounts to, or "" if the command is still waiting.
func answerOf(r Request, stdout, stderr string, exit int) string {
	firstLine, _, _ := strings.Cut(stderr, "\n")
	switch {
	case exit == shell.ExitKilled || strings.Contains(stderr, "context deadline exceeded"):
		return GaveUp
	case strings.Contains(firstLine, "etcdserver: "):
		return strings.TrimSuffix(firstLine[strings.Index(firstLine, "etcdserver: "):], ")")
	case stderr != "":
		return strings.TrimPrefix(firstLine, "Error: ")
	case strings.Contains(stdout, "expired or revoked"):
		return Expired
	case stdout != "" && r.Kind != Session:
		return OK
	}
	return ""
}

func (s *simulation) advance(to sim.Time) {
	if !s.world.Advance(to, math.MaxInt) {
		s.t.Fatal(s.world.Broken())
	}
}

func (s *simulation) do(format string, args ...any) {
	command, err := script.Parse(fmt.Sprintf(format, args...))
	must(s.t, err)
	must(s.t, s.world.Do(command))
}

// output runs an etcdctl command on the healthy cluster.
func (s *simulation) output(format string, args ...any) string {
	s.do(format, args...)
	for {
		if out, done := s.world.Console().Output(sim.Client(1)); done {
			return out
		}
		s.advance(s.world.Now() + sim.Millisecond)
	}
}

func (s *simulation) prepare(requests []Request) {
	for _, request := range requests {
		s.leases[request.Name] = "0"
		if ttl := request.PreparedTTL(); ttl > 0 {
			s.leases[request.Name] = strings.Fields(s.output("lease grant %d", ttl))[1]
		}
		if request.PreparedKey() {
			s.output("put %s v1 --lease %s", request.Name, s.leases[request.Name])
		}
	}
}

func (s *simulation) commandLine(r Request) string {
	line := fmt.Sprintf("etcdctl --endpoints %v:2379 %s", s.roles[r.To], s.arguments(r))
	if r.HasDeadline() {
		return fmt.Sprint(line, " --command-timeout ", r.Patience)
	}
	if r.At < 0 {
		return line // A clean shutdown delays the schedule, so this waits for its end.
	}
	return fmt.Sprint("timeout -s KILL ", r.Patience.Seconds(), " ", line)
}

func (s *simulation) arguments(r Request) string {
	switch r.Kind {
	case Put:
		return "put " + r.Name + " v1"
	case PutWithLeader:
		return "put " + r.Name + " v1 --require-leader"
	case Delete:
		return "del " + r.Name
	case Txn:
		return fmt.Sprintf(`txn <<< $'version("%s") = "0"\n\nput %[1]s v1\n\n\n'`, r.Name)
	case Get:
		return "get -w json " + r.Name
	case GetWithLeader:
		return "get -w json --require-leader " + r.Name
	case Serializable:
		return "get -w json --consistency s " + r.Name
	case Watch:
		return "watch --rev 1 " + s.fault.WatchedKey()
	case Grant:
		return fmt.Sprint("lease grant ", r.TTL())
	case RenewOnce:
		return "lease keep-alive --once " + s.leases[r.Name]
	case KeepAlive, Session:
		return "lease keep-alive " + s.leases[r.Name]
	case Lock:
		return fmt.Sprint("lock ", r.Name, " --ttl ", LongTTL)
	}
	s.added++
	return fmt.Sprintf("member add n%d --learner --peer-urls %s", 3+s.added, r.PeerURL())
}

func (s *simulation) inject() {
	for _, command := range s.fault.Injection(s.roles) {
		s.do("%s", command)
	}
	for s.fault.Action == Stop && s.world.Members()[s.roles[s.fault.Victims[0]].Number()-1].Up() {
		s.advance(s.world.Now() + sim.Millisecond)
	}
}

func (s *simulation) repair() {
	for _, command := range s.fault.Repair(s.roles) {
		s.do("%s", command)
	}
}

func (s *simulation) state() (state State) {
	leader := s.world.Leader()
	all, err := leader.Store().Range("\x00", "\x00", mvcc.RangeOptions{})
	must(s.t, err)
	for _, kv := range all.KVs {
		state.Keys = append(state.Keys, kv.Key)
	}
	for _, lease := range leader.Lessor().Leases() {
		state.TTLs = append(state.TTLs, lease.TTL)
	}
	for _, member := range leader.Roster() {
		state.PeerURLs = append(state.PeerURLs, member.PeerURL)
	}
	return state
}
