package registry_test

import (
	"errors"
	"fmt"
	"math"
	"regexp"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/sequence"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/view"
	"github.com/etcdscope/etcdscope/web/wire"
)

// pathOf returns where an arrow starts, where its last straight part starts, and where it ends.
func pathOf(s *scene.Shape) (from, bend, to scene.Point) {
	for i, point := range strings.Split(s.Body[0].Attrs[0].Value[1:], "L") {
		bend = to
		if _, err := fmt.Sscan(point, &to.X, &to.Y); err != nil {
			panic(err)
		}
		if i == 0 {
			from = to
		}
	}
	return from, bend, to
}

func TestSequenceAgreesWithTheJournal(t *testing.T) {
	overRandomRuns(t, "sequence", "put image v0", requests+"heal", func(m *moment) {
		last := 0.0
		for r := range m.records {
			if r.Kind != journal.Sent || m.shape(scene.MessageID(r.Packet.ID)).ID == "" {
				continue
			}
			p, id := r.Packet, scene.MessageID(r.Packet.ID)
			from, _, to := pathOf(m.shape(id))
			sender, receiver := boxOf(m.shape("lane", p.From), 1).X, boxOf(m.shape("lane", p.To), 1).X
			m.check("arrow", from.Y >= last && to.Y >= from.Y && (to.X-from.X)*(receiver-sender) >= 0, id)
			last = from.Y
			if math.Abs(from.X-sender) < 9 && math.Abs(to.X-receiver) < 9 && p.Raft() != nil &&
				(p.Raft().Type == raft.MsgProp || p.Raft().Type == raft.MsgReadIndex) {
				m.check("label", m.shape("label", id).ID != "", id)
			}
		}
		checkLegible(t, &m.Picture, desktop)
	}, "arrow", "label")
}

func TestSequenceShowsAllOfOneWriteUnderLoad(t *testing.T) {
	overRandomRuns(t, "sequence", "load 60/s", faults, func(m *moment) {
		one := modelOf[sequence.Model](m).One
		if one.Member == "" || one.Failed {
			return
		}
		var request uint64
		var sent, answered sim.Time
		rows, synced := map[sim.Time]float64{}, 0
		for r := range m.records {
			e, p := &r.Member, r.Packet
			switch {
			case r.Kind == journal.AtMember && e.Kind == etcd.Applied && uint64(e.Index) == one.Entry:
				m.check("entry", e.Request == request, e.Request, request)
			case r.Kind == journal.AtMember && e.Kind == etcd.SyncStarted &&
				m.shape(wire.Selection{Of: wire.SelectRecord, Number: int64(r.Seq)}).ID != "":
				synced++
				m.check("fsync", uint64(e.Index) <= one.Entry && one.Entry <= uint64(e.Last), e.Index, e.Last)
			case r.Kind == journal.Received && m.shape(scene.MessageID(p.ID)).ID != "":
				id := scene.MessageID(p.ID)
				_, bend, to := pathOf(m.shape(id))
				for at, y := range rows {
					m.check("row", bend.Y == to.Y && (at == r.At || to.Y >= y+14), id)
				}
				rows[r.At] = to.Y
				m.check("label", m.shape("label", id).ID != "", id)
				if p.Request() != nil && request == 0 {
					request, sent = p.Request().ID, p.Sent
				} else if p.Response() != nil {
					answered = r.At
					m.check("reply", p.Response().ID == request, id)
				}
			}
		}
		m.check("quorum", synced >= 2, synced)
		m.says("latency", m.shape("heading One write of many"), "took "+text.Span(answered-sent))
		checkLegible(t, &m.Picture, desktop)
	}, "entry", "fsync", "row", "reply", "latency")
}

func TestSequenceStepsThroughWritesAndKeepsOneThatIsInspected(t *testing.T) {
	u := openPage(t, "sequence")
	u.run("load 500/s\ndisk n2 slow 100\nrun 3s")
	heading := func() string { return textOf(shapeOf(u.draw(desktop), "heading One write of many")) }
	for range 4 {
		if !strings.Contains(heading(), "sent to n2") {
			u.click("Earlier")
		}
	}
	u.sees("sent to n2", "waits ", "committed", "n2 can apply it")
	before := heading()
	u.click("forward")
	if heading() != before {
		t.Errorf("a click on a message replaced %q with %q", before, heading())
	}
	u.click("Earlier")
	if heading() == before || heading() == "" {
		t.Errorf("Earlier leads from %q to %q", before, heading())
	}
	u.click("Show all messages")
	u.sees("Messages in order", "Show one write")
}

func TestSequencePrefersTheUsersRequestToTheLoad(t *testing.T) {
	u := openPage(t, "sequence")
	u.run("load 500/s --client c2\nrun 1s\nput release v7\nrun 300ms")
	u.sees("The latest write", "put release")
	u.run("get release\nrun 50ms")
	u.sees("Messages in order")
}

func TestSequenceLeavesTheTopOfAnEarlierFsyncOpen(t *testing.T) {
	u := openPage(t, "sequence")
	u.run("load 500/s\nrun 1s\ndisk n2 slow 1000\nrun 200ms")
	u.click("Show all messages")
	p := u.draw(desktop)
	for i := range p.Shapes {
		if s := &p.Shapes[i]; regexp.MustCompile(`fsync \d{3} ms`).MatchString(textOf(s)) &&
			len(shapeOf(p, strings.TrimPrefix(s.ID, "label ")).Body) == 3 { // the box, its opening and an arrowhead
			return
		}
	}
	t.Errorf("n2's fsync is missing or closed: %s", u.shown())
}

func TestSequenceKeepsItsWriteWhenTheRunIsPaused(t *testing.T) {
	p, m := player.New(), &sequence.Model{}
	statements, _ := script.ParseScript("load 500/s")
	if err := errors.Join(p.Begin(config.Config{Members: 3, Clients: 1, Seed: 1, Preset: "etcd"}, nil),
		p.Run.Do(statements[0].(script.Do).Command)); err != nil {
		t.Fatal(err)
	}
	after := func(wait, rate sim.Time) uint64 {
		p.Run.Advance(p.Run.World().Now()+wait, math.MaxInt)
		m.Project(p.Run, view.Lens{Pace: view.Pace{Rate: int64(rate)}})
		return m.One.Entry
	}
	playing, paused, moved := after(4*sim.Second, sim.Second), after(sim.Second/4, 0), after(sim.Second/4, 0)
	if playing == 0 || paused != playing || moved == paused {
		t.Errorf("it shows entry %d while playing, %d when paused and %d after a seek", playing, paused, moved)
	}
}

func TestSequenceOpensOnOneWriteUnlessThereIsAnotherSubject(t *testing.T) {
	u := openPage(t, "sequence")
	for _, step := range [][2]string{
		{"run 1s", "One write of many"},
		{"put release v7\nrun 5s", "put release"},
		{"get release\nrun 10s", "Messages in order"},
		{"load 1/s --client c2\nrun 2s", "One write of many"},
		{"crash leader\nrun 2s", "Messages in order"},
		{"run 10s", "One write of many"},
		{"load off --client c2\nrun 1s\nput release v8\nrun 5s", "The latest write"},
	} {
		u.run(step[0])
		u.sees(step[1])
	}
}
