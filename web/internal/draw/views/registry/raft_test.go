package registry_test

import (
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/raftview"
	"github.com/etcdscope/etcdscope/web/internal/ui/intent"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// diverged has a leader whose first appends are in flight. n3 will reject its own.
const diverged = "config preset=raft leader=n1 n1.term=4 n1.log=1,3 n2.log=1,3 n3.log=1,2,2\nrun 5ms"

// press presses a spot without letting time pass.
func (u *user) press(label string) {
	u.t.Helper()
	for _, spot := range u.draw(desktop).Spots {
		if strings.HasPrefix(spot.Label, label) {
			requests, _ := intent.Requests(spot.Action, u.frame)
			u.send(requests...)
			u.noErrors()
			return
		}
	}
	u.t.Fatalf("there is no spot %q", label)
}

func openDiverged(t *testing.T) *user {
	u := open(t, "raft")
	u.run(diverged)
	u.send(wire.Action{Kind: wire.Pause})
	return u
}

func TestRaftAnswersOnlyForASelectedMessage(t *testing.T) {
	u := openDiverged(t)
	u.sees("will check", "Is my entry 2 from term 3?")
	if strings.Contains(u.shown(), "It is from term") {
		t.Error("the answer is given away")
	}
	u.press("n1 asks n3")
	u.sees("If it reached n3 now", "It is from term 2.", "Reject it, and hint: my entry 2 is from term 2.",
		"up to index 2")
	u.press("Close")
	u.sees("will check")
}

func TestRaftHoldsDeliversAndDrops(t *testing.T) {
	u := openDiverged(t)
	u.press("n1 asks n3")
	u.press("Hold")
	u.sees("held")
	u.press("Deliver")
	u.sees("What n3 checked", "It is from term 2.")

	u = openDiverged(t)
	u.press("n1 asks n3")
	u.press("Drop")
	u.sees("n3 never sees it", "The message was dropped on its way.")
	u.run("run 12ms")
	u.sees("What n2 checked")
}

func TestRaftShowsEitherLeadersMarkers(t *testing.T) {
	u := openDiverged(t)
	u.run("split n1 | n2,n3\ntimeout n2\nrun 5s")
	u.sees("nextIndex (n2)")
	u.press("Show the Raft state of n1")
	u.sees("nextIndex (n1)", "What n1 knows")
}

func TestRaftNamesTheBrokenGuarantee(t *testing.T) {
	u := open(t, "raft")
	u.run("config preset=raft n1.log=1,1 n2.log=1,1 n3.log=1 n1.commit=2\nrule off election-restriction\ntimeout n3")
	u.send(wire.Action{Kind: wire.Do, Text: "run 100ms"})
	u.sees("Broken guarantee: Leader Completeness",
		"n3 leads term 2 without the entry that was committed at index 2.", "Switched off: election-restriction.")
	for _, size := range slices.Concat(sizes, lectureSizes) {
		checkLegible(t, u.draw(size), size)
	}
}

func TestRaftPagesThroughALongLog(t *testing.T) {
	u := open(t, "raft")
	u.run("config preset=raft members=3 n1.log=1" + strings.Repeat(",2", 24) + "\nrun 1ms")
	shows := func(index string) bool { return shapeOf(u.draw(desktop), "entry n1 "+index).ID != "" }
	u.click("Show earlier entries")
	if !shows("1") || shows("25") {
		t.Error("the window did not move to the start")
	}
	u.click("Show the latest entries")
	if shows("1") || !shows("25") {
		t.Error("the window did not return to the end")
	}
}

func TestRaftStartsAsInThePaperAndReelectsItsLeader(t *testing.T) {
	u := openPage(t, "raft")
	u.click("Start as in the paper")
	if u.frame.Run.Preset != "raft" || u.frame.View != "raft" {
		t.Fatalf("the run is %+v, in the view %s", u.frame.Run, u.frame.View)
	}

	leader := *inspect.Leader(u.frame)
	u.perform(raftview.Recampaign(leader.Name))
	u.noErrors()
	if now := inspect.Leader(u.frame); now == nil || now.Name != leader.Name || now.Term != leader.Term+1 {
		t.Errorf("the leader is %+v", now)
	}
}

func TestRaftExplainsTheNoOpOnlyWhenItIsCreated(t *testing.T) {
	u := openDiverged(t)
	if strings.Contains(u.shown(), "§8") {
		t.Error("an append explains the no-op")
	}
	u.run("config preset=raft\ntimeout n1\nrun until leader == n1 within 1s")
	u.sees("A new leader starts its term")
}

func TestRaftCandidateHasVotedForItself(t *testing.T) {
	u := open(t, "raft")
	u.run("config preset=raft members=3\nrun 1ms\ntimeout n2")
	u.press("Show the Raft state of n2")
	u.sees("Granted: n2", "No answer yet: n1, n3")
}

func TestRaftKeepsItsLegendAndRulesInSight(t *testing.T) {
	u := openDiverged(t)
	u.run("rule off election-restriction")
	for _, size := range lectureSizes {
		drawn := u.draw(size)
		text := textOf(shapeOf(drawn, "legend")) + textOf(shapeOf(drawn, "rules off"))
		for _, want := range []string{"heartbeat", "Cells show terms.", "election-restriction"} {
			if !strings.Contains(text, want) {
				t.Errorf("at %v, %q lacks %q", size, text, want)
			}
		}
	}
}

func TestRaftDrawsNoOldCrossOnAVote(t *testing.T) {
	u := openDiverged(t)
	u.run("drop append n1 > n2\nrule off election-restriction\ntimeout n2\nrun 22ms")
	lost := slices.IndexFunc(u.frame.Messages, func(m wire.Message) bool { return m.Fate == wire.Lost })
	if lost < 0 {
		t.Fatal("the frame has no lost message")
	}
	if shapeOf(u.draw(desktop), scene.MessageID(u.frame.Messages[lost].ID)).ID != "" {
		t.Error("the cross is still there")
	}
}

func TestRaftKeepsAHeldMessageInSight(t *testing.T) {
	u := openDiverged(t)
	u.press("n1 asks n3")
	u.press("Hold")

	passing := 0
	for range 150 {
		u.run("run 1ms")
		p := u.draw(desktop)
		held := u.frame.Messages[slices.IndexFunc(u.frame.Messages, func(m wire.Message) bool { return m.Fate == wire.Held })]
		top := slices.IndexFunc(p.Spots, func(s picture.Spot) bool { return s.ID == scene.MessageID(held.ID) })
		box := p.Spots[top].Box
		for _, later := range p.Spots[top+1:] {
			if later.Box.Overlaps(box) {
				t.Fatalf("%q covers the held message", later.Label)
			}
		}
		for _, m := range u.frame.Messages {
			if m.Fate != wire.Underway || m.To != held.To {
				continue
			}
			passing++
			a, b := shapeOf(p, scene.MessageID(m.ID)).At, shapeOf(p, scene.MessageID(held.ID)).At
			if math.Hypot(a.X-b.X, a.Y-b.Y) < box.W/2 {
				t.Fatalf("the held message covers %q", m.Text)
			}
		}
	}
	if passing == 0 {
		t.Error("no message passed the held one")
	}
}

func TestRaftSaysWhyASnapshotIsSent(t *testing.T) {
	u := open(t, "raft")
	u.run("config preset=raft snapshot-count=6 catch-up=1 leader=n1 down=n3 n1.log=1,1,1,2,2,2 n2.log=1,1,1,2,2,2\n" +
		"put a 1\nrun 200ms\nput a 2\nrun 200ms\nrestart n3\nrun until n1.sending snapshot == 1 within 1s")
	u.sees("Entry 4 is gone, so send a snapshot and skip nextIndex ahead.")
}

func TestRaftCrossesOutAMessageOnABlockedLink(t *testing.T) {
	u := openDiverged(t)
	u.run("cut n1 > n3")
	for _, m := range u.frame.Messages {
		shape := shapeOf(u.draw(desktop), scene.MessageID(m.ID))
		if strings.Contains(shape.Title, "are blocked") != (m.To == "n3") {
			t.Errorf("the message to %s is drawn as %q", m.To, shape.Title)
		}
	}
}

func TestRaftDrawsNoCrossOnAHealedLink(t *testing.T) {
	u := open(t, "raft")
	u.run("config preset=raft\nsplit n1 | n2,n3\ntimeout n1\nrun 1ms\nheal")
	if len(u.frame.Messages) == 0 {
		t.Fatal("no message was lost")
	}
	for _, m := range u.frame.Messages {
		if shapeOf(u.draw(desktop), scene.MessageID(m.ID)).ID != "" {
			t.Errorf("the lost message to %s is still drawn", m.To)
		}
	}
}
