package registry_test

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/internal/ui/header"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

func TestASidesLabelIsOnThatSide(t *testing.T) {
	u := open(t, "cluster")
	u.run("run until leader\nsplit n1,n2 | n3\nrun 1s")
	for height := 380.0; height <= 640; height += 10 {
		p := u.draw(scene.Size{W: 390, H: height})
		for name, want := range map[string]string{"n1": "has quorum", "n3": "no quorum"} {
			label := shapeOf(p, "side label "+name)
			distance := func(m scene.Place) float64 { return math.Hypot(m.At.X-label.At.X, m.At.Y-label.At.Y) }
			nearest := slices.MinFunc(p.Network.Members, func(a, b scene.Place) int {
				return cmp.Compare(distance(a), distance(b))
			})
			if !strings.Contains(textOf(label), want) || (nearest.Name == "n3") != (name == "n3") {
				t.Errorf("at a height of %v, %s is not on the side that says %q", height, name, want)
			}
		}
	}
}

func TestACrashDoesNotUndoACommit(t *testing.T) {
	u := open(t, "cluster")
	u.run("timeout n1\nrun 1s\nput image v2\nrun until n1.commit == 9 within 1s\ncrash n1")
	u.sees("committed through 9")
}

func TestTheLogShowsTheEntryThatHoldsUpTheRest(t *testing.T) {
	u := open(t, "cluster")
	u.run("config preset=etcd\ntimeout n1\nrun 1s\ndisk n2 stall\ndisk n3 stall\nload 500/s\nrun 300ms")
	u.sees("Entry 9 must reach")
	for _, s := range u.draw(desktop).Shapes {
		if s.ID == "n1 entry 9" {
			return
		}
	}
	t.Error("entry 9 is not drawn")
}

func TestUnderLoadTheCaptionNamesOnlyEntriesInSight(t *testing.T) {
	u := open(t, "cluster")
	// Without a request of the user's, the caption would give the verdict instead of an event.
	u.run("config preset=etcd\ntimeout n1\nrun 1s\ndisk n2 stall\ndisk n3 stall\nload 500/s\nput a 1\nrun 300ms")
	named := 0
	for range 40 {
		u.run("run 500us")
		if u.frame.Caption.From > 20 {
			named++
			u.sees("The log is committed through entry 8,", "more are waiting")
		}
	}
	if named == 0 {
		t.Error("no event was about an entry that is out of sight")
	}

	u = open(t, "cluster")
	u.run("timeout n1\nrun 1s\nput image v2\nrun until n1.last == 9 within 1s")
	u.sees("n1 appends entry 9")
}

func TestTheLogSaysWhyAnEntryOnEveryDiskIsNotCommitted(t *testing.T) {
	u := open(t, "cluster")
	u.run("config preset=etcd\ntimeout n1\nrun 1s\ncut n2 > n1\ncut n3 > n1\nput image v2\nrun 200ms")
	u.sees("Entry 9 is on a majority of disks, but n1 is still waiting for their confirmations.")
}

func TestACandidateThatVotesForItselfHasOneVote(t *testing.T) {
	u := open(t, "cluster")
	u.run("timeout n1\nrun until n1.role == candidate within 1s")
	u.sees("votes for itself", "1 vote, needs 2", "has 1 of the 2 votes")
}

func TestAClientShowsThatItUsesSeveralMembers(t *testing.T) {
	u := open(t, "cluster")
	u.run("timeout n1\nrun 1s\nload 500/s\nrun 1s")
	u.sees("→ any member")
}

func TestACommitLineThatIsOutOfSightIsPointedTo(t *testing.T) {
	u := open(t, "cluster")
	u.run("config preset=etcd\ntimeout n1\nrun 1s\ndisk n2 stall\ndisk n3 stall\nload 500/s\nrun 300ms\ncrash n1")
	u.sees("← committed through 8")
}

func TestAnEntryStaysCommittedWhenAllWhoKnewItCrash(t *testing.T) {
	u := open(t, "cluster")
	u.run("timeout n1\nrun 1s\ncrash n3\nput image v2\nrun until n1.commit == 9 within 1s\ncrash n1\ncrash n2")
	if shown := u.shown(); strings.Contains(shown, "image=v2 on disk") {
		t.Errorf("the entry looks uncommitted: %s", shown)
	}
	u = open(t, "cluster")
	u.send(wire.Action{Kind: wire.Do, Text: "timeout n1\nrun 1s\nsplit n1 | n2,n3\nput image v2 --endpoint n1\n" +
		"run 100ms\ncrash n1\nrun 5s\ncrash n2\ncrash n3"})
	u.sees("image=v2 term 2") // Another entry was committed at its index.
}

func TestTheHeaderSaysWhetherReadsFailToo(t *testing.T) {
	for fault, want := range map[string]string{"crash n2\ncrash n3": "Unavailable", "crash n1": "Unavailable",
		"disk all stall": "Writes stalled"} {
		u := open(t, "cluster")
		u.run("timeout n1\nrun 1s\n" + fault)
		if header.Verdict(u.frame) != want {
			t.Errorf("after %q, the header says %s", fault, header.Verdict(u.frame))
		}
	}
}

func TestAWipedMemberHasNoEntries(t *testing.T) {
	u := open(t, "cluster")
	u.run("timeout n1\nrun 1s\nput image v2\nrun 1s\ncrash n3\nwipe n3\nrun 1s")
	u.sees("Entry 9 is committed, but n3's log no longer has it.")
	if got := textOf(shapeOf(u.draw(desktop), "row n3")); !strings.Contains(got, "empty log") {
		t.Errorf("its row says %q", got)
	}
}

func TestTheHeaderSaysThatItCountsOnlyVoters(t *testing.T) {
	u := open(t, "cluster")
	u.run("timeout n1\nrun 7s\nmember add n4 --learner\nrun 1s")
	if members := u.frame.Health[0]; members.Value+" "+members.Rest != "3 of 3 voters up" {
		t.Errorf("got %+v", members)
	}
}

func TestAPromotionIsNotShownAsAnAddition(t *testing.T) {
	u := open(t, "cluster")
	u.run("timeout n1\nrun 7s\nput a b\nrun 1s\nmember add n4 --learner\nrun 1s\n" +
		"restart n4 --initial-cluster-state existing\nrun 7s")
	u.run("member promote n4\nrun 1s\nexpect n4.role == follower")
	for _, s := range u.draw(desktop).Shapes {
		if strings.HasPrefix(s.ID, "n1 entry") && strings.Contains(textOf(shapeOf(u.draw(desktop), s.ID)), "promote") {
			return
		}
	}
	t.Errorf("no entry says promote in: %s", u.shown())
}

func TestAMemberOfAnotherClusterIsNotConnected(t *testing.T) {
	u := open(t, "cluster")
	u.run("timeout n1\nrun 1s\nsnapshot save b.db\nrun 1s\ncrash n3\nwipe n3\nsnapshot restore b.db --name n3 " +
		"--initial-cluster n1=http://n1:2380,n2=http://n2:2380,n3=http://n3:2380 --initial-cluster-token other " +
		"--initial-advertise-peer-urls http://n3:2380 --data-dir b\nrun 1s\nrestart n3 --data-dir b\nrun 5s")
	if got := header.Verdict(u.frame); got != "Degraded" || u.frame.Members[2].Note.Brief != "other cluster ID" {
		t.Errorf("the header says %s, and n3 %+v", got, u.frame.Members[2].Note)
	}
}

func TestOnlyTheCorruptValueIsMarked(t *testing.T) {
	u := open(t, "cluster")
	u.run("timeout n1\nrun 1s\nput image v2\nrun 1s\ncorrupt n3 image v7\nrun 1s")
	var marked []string
	for _, s := range u.draw(desktop).Shapes {
		if strings.Contains(textOf(shapeOf(u.draw(desktop), s.ID)), "corrupt") {
			marked = append(marked, s.ID)
		}
	}
	if len(marked) != 1 || !strings.Contains(marked[0], "n3") {
		t.Errorf("these are marked: %v", marked)
	}
}

func TestAClusterThatHasLostAllItsDataIsNotStarting(t *testing.T) {
	u := open(t, "cluster")
	u.run("config members=1\nrun 2s\ncrash n1\nwipe n1\nrun 1s")
	u.sees("With one member", "No member is running")
	if got := header.Verdict(u.frame); got != "Unavailable" || u.frame.Members[0].Note.Brief != "disk wiped" {
		t.Errorf("the header says %s, and n1 %+v", got, u.frame.Members[0].Note)
	}
}

func TestTheLogSaysWhyAnOldEntryWithAQuorumIsNotCommitted(t *testing.T) {
	u := open(t, "cluster")
	u.run("config preset=raft n1.log=1,1 n2.log=1 n3.log=1 n1.commit=1 down=n3\ntimeout n1\n" +
		"run until n2.last == 2 within 1s\nrun 20ms")
	u.sees("Entry 2 has a quorum, but waits for an entry of the current term.")
}

func TestAnOldLeaderIsNamedAtEverySize(t *testing.T) {
	u := open(t, "cluster")
	u.run("config preset=raft members=5\ntimeout n1\nrun 1s\nsplit n1 | n2,n3,n4,n5\nrun 1s")
	for _, size := range slices.Concat(sizes, lectureSizes) {
		if text := textOf(shapeOf(u.draw(size), "n1")); !strings.Contains(text, "old leader") {
			t.Errorf("at %v, n1 says %q", size, text)
		}
	}
}

func TestTheHeaderAndTheVerdictAgreeAboutALeaderThatIsCutOff(t *testing.T) {
	u := open(t, "cluster")
	u.run("config preset=raft\ntimeout n1\nrun 1s\nsplit n1 | n2,n3\nrun 10ms")
	if leader := u.frame.Health[1]; leader.Word != "leader n1 cut off" {
		t.Errorf("the header says %+v", leader)
	}
	u.run("timeout n2\nrun 1ms")
	if verdict := u.frame.Health[2].Detail; !strings.HasPrefix(verdict, "n1 still thinks it is the leader") {
		t.Errorf("once a later term has begun, the page says: %s", verdict)
	}
}
