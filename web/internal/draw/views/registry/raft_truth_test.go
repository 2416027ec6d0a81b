package registry_test

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"os"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/testkit/tier"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/raftview"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/view"
	"github.com/etcdscope/etcdscope/web/wire"
)

// raftRun is a random run that the Raft view follows step by step.
type raftRun struct {
	moment
	player *player.Player
	random *rand.Rand
}

const raftCommands = "put a 1 --endpoint n#;put a 2 --endpoint leader;put a 3 --endpoint leader;timeout n#;crash n#;" +
	"crash leader;restart n#;restart n#;restart n#;restart n#;split n1 | n2,n3;cut n# > n#;heal;heal;pause n#;" +
	"resume n#;resume n#;resume n#;timers align;get a --endpoint n#;duplicate append n# > n#;" +
	"delay append n# > n# 200ms"

func beginRaft(tb testing.TB, cfg config.Config) *player.Player {
	tb.Helper()
	p := player.New()
	if err := p.Begin(cfg, nil); err != nil {
		tb.Fatal(err)
	}
	p.View = registry.Find("raft")
	return p
}

func (r *raftRun) disturb() {
	choices := strings.Split(raftCommands, ";")
	line := choices[r.random.IntN(len(choices))]
	for strings.Contains(line, "#") {
		line = strings.Replace(line, "#", fmt.Sprint(1+r.random.IntN(len(r.w.Members()))), 1)
	}
	statements, _ := script.ParseScript(line) // A link from a member to itself is no command.
	for _, s := range statements {
		if c, is := s.(script.Do); is {
			_ = r.player.Run.Do(c.Command) // A command that does not apply changes nothing.
		}
	}
}

// explained returns what a new view says about a message, or about the story if the ID is 0.
func explained(r *run.Run, id uint64) *raftview.Message {
	var m raftview.Model
	m.Project(r, view.Lens{Select: wire.Selection{Of: wire.SelectMessage, Number: int64(id)}})
	return m.Message
}

func TestRaftAgreesWithTheRun(t *testing.T) {
	t.Parallel()
	first, _ := strconv.ParseUint(cmp.Or(os.Getenv("SEED"), "1"), 10, 64)
	met, allSizes := map[string]int{}, slices.Concat(sizes, lectureSizes)
	required := slices.AppendSeq([]string{"cell", "nextIndex", "matchIndex", "ballot", "prediction", "seek"},
		maps.Values(verdicts))
	unmet := func(name string) bool { return met[name] == 0 }
	for seed := first; seed < first+21; seed++ {
		if !tier.Full() && seed >= first+2 && !slices.ContainsFunc(required, unmet) {
			break
		}
		p := beginRaft(t, config.Config{Members: []int{3, 5, 3, 7, 9, 2, 4}[seed%7], Clients: 1, Seed: seed,
			Preset: []string{"etcd", "raft", "raft"}[seed%3], SnapshotCount: 3, CatchUp: 1})
		r := raftRun{moment{t: t, met: met, w: p.Run.World()}, p, rand.New(rand.NewPCG(seed, 0))}
		for step := 0; step < 2000 && !t.Failed(); step++ {
			r.where = fmt.Sprintf("SEED=%d, step %d", seed, step)
			if r.random.IntN(15) == 0 {
				r.disturb()
			}
			r.turn()
			if step%29 == 0 {
				r.checkPicture(allSizes[r.random.IntN(len(allSizes))])
			}
		}
	}
	for _, name := range required {
		if unmet(name) {
			t.Errorf("no run had %q to check", name)
		}
	}
}

// verdicts are the words that the outcome has exactly if the journal has the event.
var verdicts = map[raft.EventKind]string{raft.VoteGranted: "ote for n", raft.AppendRefused: "Reject it",
	raft.Truncated: "Delete my", raft.BecameLeader: "Become the leader", raft.BackedUp: "Move nextIndex",
	raft.EntriesCommitted: "Commit through", raft.StaleIgnored: "Disregard", raft.SnapshotRestored: "Replace my log"}

// turn takes a turn. If that delivers a message, it compares what was predicted with what happens.
func (r *raftRun) turn() {
	due, _ := r.w.NextTurn()
	predictions, j := map[uint64]*raftview.Message{}, r.w.Journal()
	for _, flight := range r.w.InFlight() {
		if flight.Due == due && flight.Raft() != nil {
			predictions[flight.ID] = explained(r.player.Run, flight.ID)
		}
	}
	from := j.Next()
	r.player.Run.Advance(due, 1)
	if arrival := j.At(from); arrival != nil && arrival.Kind == journal.Received && arrival.Packet.Raft() != nil {
		r.checkPrediction(predictions[arrival.Packet.ID], arrival)
	}
}

func (r *raftRun) checkPrediction(predicted *raftview.Message, arrival *journal.Record) {
	j, flight := r.w.Journal(), arrival.Packet
	happened := map[raft.EventKind]bool{}
	for seq := arrival.Seq; seq < j.Next(); seq++ {
		if record := j.At(seq); record.Kind == journal.AtMember && record.Member.Kind == etcd.RaftEvent {
			happened[record.Member.Raft.Kind] = true
		}
	}
	if happened[raft.SnapshotSent] { // Then nextIndex skips ahead instead.
		delete(happened, raft.BackedUp)
	}
	actual := explained(r.player.Run, flight.ID)
	if actual.Checks == nil && len(happened) == 0 { // It waits at its receiver.
		return
	}
	r.check("prediction", actual.Stage == raftview.Delivered && slices.Equal(predicted.Lines(), actual.Lines()),
		*predicted, *actual)
	for kind, words := range verdicts {
		if said := strings.Contains(predicted.Outcome, words); said || happened[kind] {
			r.check(words, said == happened[kind], *predicted)
		}
	}
	failed := slices.ContainsFunc(predicted.Checks, func(c raftview.Check) bool { return c.Mark == raftview.Failed })
	if slices.Contains([]raft.MessageType{raft.MsgApp, raft.MsgVote, raft.MsgPreVote}, flight.Raft().Type) {
		r.check("failed check", failed == (happened[raft.AppendRefused] || happened[raft.VoteRefused] ||
			happened[raft.VoteIgnored] || happened[raft.StaleIgnored]), *predicted)
	}
}

func (r *raftRun) checkPicture(size scene.Size) {
	r.Canvas = r.player.Draw(picture.Room{Size: size, Scrolls: true}, nil)
	checkLegible(r.t, &r.Picture, size)
	checkCandidatesAreNamed(r.t, &r.Picture, r.Frame, size)
	for _, id := range []string{"message", "checks", "variables", "peers"} {
		card := r.shape(id)
		for _, l := range labelsOf(&picture.Picture{Shapes: []scene.Shape{*card}}) {
			frame := boxOf(card, 0)
			r.check("fit", l.box.Y+l.box.H <= frame.Y+frame.H, size, textOf(card))
		}
	}
	m, _ := r.player.Model().(*raftview.Model)
	if x := m.Message; x != nil {
		r.check("story", !strings.Contains(x.Outcome, "not handled"), *x)
	}
	for i, member := range r.w.Members() {
		if member.Up() {
			r.checkMember(m, &m.Rows[i], member.Node())
		}
	}

	back := r.player.Run.Clone()
	back.Step()
	back.SeekTurn(r.w.Turn(), math.MaxInt)
	again := explained(back, 0)
	r.check("seek", reflect.DeepEqual(again, m.Message), fmt.Sprint(again, m.Message))
}

func (r *raftRun) checkMember(m *raftview.Model, row *raftview.Row, node *raft.Node) {
	words := strings.Split(strings.ReplaceAll(textOf(r.shape(row.Name)), "term ", "t"), "|")
	r.check("term", slices.Contains(words, fmt.Sprint("t", node.Term())), words, node.Term())
	if state := r.shape("state", row.Name); state.ID != "" && node.Vote() != raft.None {
		r.says("commit and vote", state, fmt.Sprint("|", node.Commit(), "|", node.Vote()))
	}
	if node.Role() == raft.Candidate {
		granted, _, _ := node.VoteCount()
		if _, counted := node.VoteFrom(node.ID()); !counted && node.Vote() == node.ID() {
			granted++
		}
		r.check("ballot", strings.Count(fmt.Sprint(r.shape(row.Name).Body), string(picture.Good)) == granted)
	}

	for index := raft.Index(1); uint64(index) <= m.End; index++ {
		entry, has := node.EntryAt(index)
		cell := r.shape("entry", row.Name, index)
		r.check("presence", (cell.ID != "") == (has && r.shape("index", index).ID != ""), row.Name, index)
		if cell.ID != "" {
			dashed := strings.Contains(fmt.Sprint(cell.Body), "dasharray")
			r.check("cell", textOf(cell) == fmt.Sprint("|", entry.Term, "|") && dashed == (index > node.Commit()), cell)
		}
	}

	if m.Leader == "" || m.Leader == row.Name {
		return
	}
	progress, _ := r.w.Members()[inspect.MemberNumber(m.Leader)-1].Node().ProgressOf(node.ID())
	r.check("nextIndex", r.shape("next", row.Name).At.X == r.shape("index", progress.Next).At.X, row.Name)
	left, right := r.shape("index", progress.Match), r.shape("index", progress.Match+1)
	if x := r.shape("match", row.Name).At.X; left.ID != "" && right.ID != "" {
		r.check("matchIndex", left.At.X < x && x < right.At.X, row.Name)
	}
}

// BenchmarkNetworkFrame measures a frame of the two views that draw messages, while a cluster takes writes.
func BenchmarkNetworkFrame(b *testing.B) {
	for _, id := range []string{"cluster", "raft"} {
		b.Run(id, func(b *testing.B) {
			p := beginRaft(b, config.Config{Members: 5, Clients: 1, Seed: 1, Preset: "etcd"})
			p.View = registry.Find(id)
			if err := p.Run.Do(script.Load{PerSecond: 5}); err != nil {
				b.Fatal(err)
			}
			p.Run.Advance(8*sim.Second, math.MaxInt)
			var previous *picture.Picture
			for b.Loop() {
				p.Run.Step()
				previous = &p.Draw(picture.Room{Size: lectureSizes[0], Scrolls: true}, previous).Picture
			}
		})
	}
}
