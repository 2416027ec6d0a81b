package world

import (
	"encoding/binary"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/pb"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/testkit/tier"
)

// program stands in for real programs: it gives RPC commands to a served world, and keeps what comes back.
type program struct {
	t    testing.TB
	w    *World
	tape []Timed
	got  map[uint64][]client.Delivery
	ids  uint64
}

func newProgram(t testing.TB, seed uint64) *program {
	cfg := config.Default()
	cfg.Preset, cfg.Seed = "etcd", seed
	w, err := New(cfg, nil)
	if err != nil {
		t.Fatal(err)
	}
	p := &program{t: t, w: w, got: map[uint64][]client.Delivery{}}
	w.Serve(func(d client.Delivery) { p.got[d.Ref] = append(p.got[d.Ref], d) })
	p.line("timeout n1")
	p.wait(100 * sim.Millisecond)
	return p
}

func (p *program) try(c script.Command) error {
	err := p.w.Do(c)
	if err == nil {
		p.tape = append(p.tape, Timed{p.w.Now(), c})
	}
	return err
}

func (p *program) line(text string) {
	p.t.Helper()
	c, err := script.Parse(text)
	if err == nil {
		err = p.try(c)
	}
	if err != nil {
		p.t.Fatalf("%s: %v", text, err)
	}
}

func (p *program) wait(span sim.Time) {
	p.t.Helper()
	p.w.Advance(p.w.Now()+span, 1<<30)
	if broken := p.w.Broken(); broken != nil {
		p.t.Fatal(broken)
	}
}

func (p *program) begin(member, method string, message []byte) script.RPC {
	p.t.Helper()
	p.ids++
	rpc := script.RPC{Client: "c1", Member: script.Name(member), ID: p.ids, Method: method, Message: string(message)}
	p.line(rpc.String())
	return rpc
}

func (p *program) on(begun script.RPC, method string, message []byte) error {
	begun.Method, begun.Message = method, string(message)
	return p.try(begun)
}

// checkReplay fails unless the commands alone lead to the same run.
func (p *program) checkReplay() {
	p.t.Helper()
	p.wait(0)
	again, err := New(p.w.Config(), p.tape)
	if err != nil {
		p.t.Fatal(err)
	}
	again.Advance(p.w.Now()/2, 1<<30)
	clone := again.Clone()
	for _, w := range []*World{again, clone} {
		w.Advance(p.w.Now(), 1<<30)
		if w.Hash() != p.w.Hash() {
			p.t.Errorf("the replay has hash %x, and the run %x", w.Hash(), p.w.Hash())
		}
	}
}

func putRequest(key, value string) []byte {
	return pb.AppendBytes(pb.AppendBytes(nil, 1, key), 2, value)
}

func createRequest(key string, id uint64) []byte {
	return pb.AppendBytes(nil, 1, pb.AppendNumber(pb.AppendBytes(nil, 1, key), 7, id))
}

func TestAProgramsRequestIsInTheHistoryButNotOnTheTape(t *testing.T) {
	p := newProgram(t, 1)
	put := p.begin("n2", "Put", putRequest("image", "v2"))
	p.wait(sim.Second)

	if got := p.got[put.ID]; len(got) != 1 || got[0].Err != "" || got[0].Reply.Header.Revision != 2 {
		t.Errorf("the program got %+v", got)
	}
	if h := p.w.Observer().History(); h.Len() != 1 || h.Ref(0).Outcome != client.Acknowledged {
		t.Errorf("the history has %d operations", h.Len())
	}
	if len(p.w.Tape()) != 1 || p.w.Observer().Timeline().Marks().Len() != 2 {
		t.Errorf("the request was kept: the tape is %v", p.w.Tape())
	}
	p.checkReplay()
}

func TestAProgramsAnswerOutlastsAFault(t *testing.T) {
	for _, fault := range []string{"cut n1 > c1", "cut c1 > n1", "drop request c1 > n1"} {
		p := newProgram(t, 1)
		put := p.begin("n1", "Put", putRequest("image", "v2"))
		p.line(fault)
		p.wait(20 * sim.Second)
		_ = p.try(script.Heal{}) // There is nothing to heal after a drop.
		p.wait(5 * sim.Second)
		if got := p.got[put.ID]; len(got) != 1 || got[0].Err != "" {
			t.Errorf("%s: the program got %+v", fault, got)
		}
	}
}

func TestACanceledWriteIsNotProposedLater(t *testing.T) {
	p := newProgram(t, 1)
	p.line("crash n2")
	p.line("crash n3")
	p.wait(5 * sim.Second)
	put := p.begin("n1", "Put", putRequest("ghost", "1"))
	p.wait(sim.Second)
	if err := p.on(put, script.RPCCancel, nil); err != nil {
		t.Fatal(err)
	}
	p.line("restart n2")
	p.wait(10 * sim.Second)
	if revision := p.w.Leader().Store().Revision(); revision != 1 {
		t.Errorf("the store is at revision %d", revision)
	}
}

func TestACrashEndsAProgramsCallsAndStreams(t *testing.T) {
	p := newProgram(t, 1)
	stream := p.begin("n2", "Watch", nil)
	_ = p.on(stream, script.RPCSend, createRequest("image", 0))
	p.wait(sim.Second)
	put := p.begin("n2", "Put", putRequest("image", "v2"))
	p.line("crash n2")
	p.wait(sim.Second)

	for _, id := range []uint64{stream.ID, put.ID} {
		if got := p.got[id]; len(got) == 0 || got[len(got)-1].Err != api.ErrConnection {
			t.Errorf("request %d got %+v", id, got)
		}
	}
	if c := p.w.Clients()[0]; len(c.Open()) > 0 || c.HasStream(stream.ID) || !c.Watches()[0].Ended {
		t.Error("something is still open")
	}
}

// A client library matches confirmations to its requests by their order alone.
func TestAStreamKeepsItsOrderWhenPacketsDoNot(t *testing.T) {
	p := newProgram(t, 1)
	p.line("cut c1 > n1")
	stream := p.begin("n1", "Watch", nil)
	_ = p.on(stream, script.RPCSend, createRequest("a", 11))
	p.line("heal")
	_ = p.on(stream, script.RPCSend, createRequest("b", 12))
	p.wait(sim.Second)

	p.line("cut n1 > c1")
	p.begin("n2", "Put", putRequest("a", "1"))
	p.wait(50 * sim.Millisecond)
	p.line("heal")
	p.begin("n2", "Put", putRequest("b", "1"))
	p.wait(sim.Second)

	var got []string
	for _, d := range p.got[stream.ID] {
		got = append(got, fmt.Sprint(d.Message.Message.WatchID, ":", len(d.Message.Message.Events)))
	}
	if want := []string{"11:0", "12:0", "11:1", "12:1"}; !slices.Equal(got, want) {
		t.Errorf("the program got %v, want %v", got, want)
	}
}

func TestAStalledStreamMakesItsWatcherSlowAndLosesNothing(t *testing.T) {
	const writes = 300
	p := newProgram(t, 1)
	stream := p.begin("n1", "Watch", nil)
	_ = p.on(stream, script.RPCSend, createRequest("image", 0))
	p.wait(sim.Second)
	_ = p.on(stream, script.RPCStall, nil)
	for range writes {
		p.begin("n1", "Put", putRequest("image", "v"))
		p.wait(10 * sim.Millisecond)
	}
	if sent, slow := len(p.got[stream.ID]), p.w.Members()[0].Hub().Counts().Victims; sent > 20 || slow != 1 {
		t.Errorf("%d messages were sent, and %d watchers are slow", sent, slow)
	}

	_ = p.on(stream, script.RPCRead, nil)
	p.wait(sim.Second)
	if seen := p.w.Clients()[0].Seen(); seen != writes {
		t.Errorf("the watch has seen %d events", seen)
	}
	p.checkReplay()
}

func TestEndedWatchesOfProgramsAreForgotten(t *testing.T) {
	p := newProgram(t, 1)
	for range 200 {
		stream := p.begin("n1", "Watch", nil)
		_ = p.on(stream, script.RPCSend, createRequest("image", 0))
		_ = p.on(stream, script.RPCCancel, nil)
		p.wait(10 * sim.Millisecond)
	}
	if kept, open := len(p.w.Clients()[0].Watches()), len(p.w.Members()[0].Hub().Streams()); kept > 20 || open != 0 {
		t.Errorf("the client keeps %d watches, and the member %d streams", kept, open)
	}
}

// randomMessage returns a protobuf message that is often close to a request.
func randomMessage(r *rand.Rand, depth int) (m []byte) {
	numbers := []uint64{0, 1, 1, 2, 2, 3, 4, 5, 7, 40, 300, 1 << 40, 1<<63 - 1, 1<<64 - 1}
	texts := []string{"a", "a", "b", "c", "\x00", "root", "http://n4:2380", "\xff\xfe"}
	for field := 1; field <= 8; field++ {
		switch n := r.IntN(4 + 2*field); {
		case n == 0 || n == 1 && field > 2:
			m = pb.AppendNumber(m, field, numbers[r.IntN(len(numbers))])
		case n == 2 && depth > 0:
			m = pb.AppendBytes(m, field, randomMessage(r, depth-1))
		case n <= 3 && field <= 2:
			m = pb.AppendBytes(m, field, texts[r.IntN(len(texts))])
		}
	}
	return m
}

// Whatever programs send, no checker may raise a false alarm, which would stop the user's cluster.
func TestRandomProgramsBreakNoRuleAndReplay(t *testing.T) {
	methods := []string{"Range", "RangeStream", "DeleteRange", "Txn", "Txn", "Compact", "LeaseGrant", "LeaseGrant",
		"LeaseRevoke", "LeaseKeepAlive", "LeaseTimeToLive", "LeaseLeases", "MemberList", "MemberAdd", "MemberUpdate",
		"MemberRemove", "MoveLeader", "Alarm", "Status", "HashKV", "Defragment", "UserAdd", "RoleGrantPermission",
		"Authenticate", "Put", "Put", "Snapshot", "Publish"}
	faults := []string{"crash leader", "restart n1", "restart n2", "restart n3", "pause n2", "resume n2",
		"split n1 | n2,n3", "cut n3 > c1", "cut c1 > n1", "heal", "heal", "unwatch", "progress", "interrupt"}

	for seed := range uint64(tier.Choose(8, 200)) {
		p, r := newProgram(t, seed), rand.New(rand.NewPCG(seed, 74))
		streams := []script.RPC{p.begin("n1", "Watch", nil)}
		for range 2000 {
			member, stream := fmt.Sprint("n", 1+r.IntN(3)), streams[max(0, len(streams)-1-r.IntN(3))]
			switch n := r.IntN(100); {
			case n < 2:
				fault, _ := script.Parse(faults[r.IntN(len(faults))])
				_ = p.try(script.Led(fault, "n1"))
			case n < 4:
				streams = append(streams, p.begin(member, "Watch", nil))
			case n < 7:
				_ = p.on(stream, []string{script.RPCStall, script.RPCRead, script.RPCRead, script.RPCCancel}[r.IntN(4)], nil)
			case n < 25:
				_ = p.on(stream, script.RPCSend, pb.AppendBytes(nil, []int{1, 1, 1, 2, 3}[r.IntN(5)], randomMessage(r, 0)))
			case n < 50:
				p.begin(member, "Put", putRequest(string(rune('a'+r.IntN(3))), "v"))
			default:
				p.ids++
				rpc := script.RPC{Client: "c2", Member: script.Name(member), ID: p.ids}
				_ = p.on(rpc, methods[r.IntN(len(methods))], randomMessage(r, 3))
			}
			p.wait(sim.Time(r.IntN(20_000)))
		}
		for j, seq := p.w.Journal(), p.w.Journal().First(); seq < j.Next(); seq++ {
			_ = j.At(seq).Detail() // It must not panic.
		}
		if p.w.Clients()[0].Seen() == 0 {
			t.Errorf("seed %d: no watch has received anything", seed)
		}
		p.checkReplay()
	}
}

func TestCommandsDoNotReachTheTapeOfAClone(t *testing.T) {
	w, err := New(config.Default(), nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, member := range []script.Name{"n1", "n2", "n3"} { // This leaves spare capacity.
		_ = w.Do(script.Pause{Member: member})
	}
	clone, replay := w.Clone(), w.Keyframe().Replay(w, nil)
	_ = w.Do(script.Resume{Member: "n1"})
	_ = clone.Do(script.Resume{Member: "n2"})
	_ = replay.Do(script.Resume{Member: "n3"})
	if got := fmt.Sprint(w.Tape()[3].Command, ", ", clone.Tape()[3].Command); got != "resume n1, resume n2" {
		t.Errorf("the tapes end with %s", got)
	}
}

func TestMembersThatAreAddedTogetherGetTheirOwnMachines(t *testing.T) {
	p := newProgram(t, 1)
	p.line("split n2 | n1,n3")
	for _, url := range []string{"http://a:2380", "http://b:2380", "http://a:2380"} {
		p.begin("n2", "MemberAdd", pb.AppendBytes(nil, 1, url))
	}
	if got := len(p.w.Members()); got != 5 {
		t.Errorf("two new URLs make %d machines, want 5", got)
	}
	p.checkReplay()
}

// etcd sends the events that were queued when a watch was canceled, but without their previous values.
func TestCancelingAStalledWatchBreaksNoRule(t *testing.T) {
	const prevKV = 6
	p := newProgram(t, 1)
	stream := p.begin("n1", "Watch", nil)
	create := pb.AppendBytes(nil, 1, pb.AppendNumber(pb.AppendBytes(nil, 1, "a"), prevKV, 1))
	err := errors.Join(p.on(stream, script.RPCSend, create), p.on(stream, script.RPCStall, nil))
	for range 40 {
		p.begin("n1", "Put", putRequest("a", "v"))
		p.wait(10 * sim.Millisecond)
	}
	err = errors.Join(err, p.on(stream, script.RPCSend, pb.AppendBytes(nil, 2, "\x08\x00"))) // It cancels watch 0.
	p.wait(10 * sim.Millisecond)
	err = errors.Join(err, p.on(stream, script.RPCRead, nil))
	p.wait(sim.Second)

	isStripped := func(d client.Delivery) bool { return d.Message.Message.Stripped }
	if err != nil || !slices.ContainsFunc(p.got[stream.ID], isStripped) {
		t.Errorf("no event was queued at the cancellation (%v)", err)
	}
}

func TestAMemberAnswersTheRequestThatRemovesIt(t *testing.T) {
	for seed := range uint64(30) {
		p := newProgram(t, seed+1)
		p.wait(6 * sim.Second) // etcd refuses a removal until its peers have been connected for 5 s.
		m := p.w.Members()[seed%3]
		isSelf := func(info api.MemberInfo) bool { return info.Member == api.Member(m.ID()) }
		id := m.Roster()[slices.IndexFunc(m.Roster(), isSelf)].ID
		request := binary.AppendUvarint([]byte{1 << 3}, id)

		removal := p.begin(sim.Member(int(seed%3)+1).String(), "MemberRemove", request)
		p.wait(2 * sim.Second)
		if got := p.got[removal.ID]; len(got) != 1 || got[0].Err != "" || m.Up() {
			t.Errorf("seed %d: the answer is %+v, and the member is up: %v", seed+1, got, m.Up())
		}
	}
}
