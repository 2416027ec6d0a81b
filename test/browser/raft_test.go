package browser

import (
	"testing"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// campaigning pauses the Raft view while n3, which lacks a committed entry, is asking for votes.
func campaigning(t *testing.T, setting drive.Setting) scope {
	t.Helper()
	s := open(t, "#v=1&members=3&clients=1&preset=raft&seed=1&n1.log=1,1&n2.log=1,1&n3.log=1&n1.commit=2", setting)
	s.view("raft")
	s.wants("pause")
	s.wants("seek 0")
	s.Click(`#machines [data-m="n3"]`)
	s.ClickText("#menu [role=menuitem]", "Time out")
	s.becomes("n3", "candidate")
	s.wants("pause")
	s.wants("seek 7000")
	s.See("#scene", "will check")
	return s
}

func spotLabeled(label string) string { return `#spots [aria-label^="` + label + `"]` }

func TestRaftMessagesCanBeHeldDeliveredAndDropped(t *testing.T) {
	t.Parallel()
	s := campaigning(t, drive.Setting{})
	s.Click(spotLabeled("n3 asks n1"))
	s.See("#scene", "If it reached n1 now")
	s.Click(spotLabeled("Hold"))
	s.See("#scene", "held")
	s.Click(spotLabeled("Deliver"))
	s.See("#scene", "What n1 checked")
	s.See("#scene", "Refuse the vote.")

	drive.Eval[bool](s.Page, `(document.querySelector('`+spotLabeled("n3 asks n2")+`').focus(), true)`)
	s.Press("\r")
	s.See("#scene", "If it reached n2 now")
	s.Click(spotLabeled("Drop"))
	s.See("#scene", "n2 never sees it")
}

func TestRaftMessageCanBeTapped(t *testing.T) {
	t.Parallel()
	s := campaigning(t, drive.Setting{Phone: true})
	s.Tap(spotLabeled("n3 asks n1"), "")
	s.See("#scene", "If it reached n1 now")
}

func TestRaftBreaksWithoutARule(t *testing.T) {
	t.Parallel()
	s := campaigning(t, drive.Setting{})
	s.ClickText("#tools button", "Rules")
	s.ClickText("#menu [role=menuitem]", "Vote without comparing logs")
	s.See("#tools button", "Rules: 1 off")
	s.wants("seek 100000")
	s.See("#scene", "Broken guarantee: Leader Completeness")
}

func TestRaftHasShortcuts(t *testing.T) {
	t.Parallel()
	s := campaigning(t, drive.Setting{})
	s.Press("s")
	s.said("timers align")
}

func TestRaftFollowerCanLoseItsVote(t *testing.T) {
	t.Parallel()
	s := open(t, "#v=1&members=3&clients=1&preset=raft&seed=1&down=n3&first-timeout=n1", drive.Setting{})
	choose := func(label string) { s.ClickText("#menu [role^=menuitem]", label) }
	s.view("raft")
	s.wants("pause")
	s.wants("seek 0")
	s.ClickText("#tools button", "Rules")
	choose("Lose a member's next vote or entry…")
	choose("Stall n2's disk, but let it reply")
	s.See("#tools button", "Rules: 1 off")
	s.wants("seek 100000")
	s.becomes("n1", "leader")

	s.Click(`#machines [data-m="n1"]`)
	choose("Isolate")
	s.said("split")
	s.wants("pause")
	s.ClickText("#tools button", "Rules: 1 off")
	choose("Restart n2, losing what it hasn't saved")
	s.Click(`#machines [data-m="n3"]`)
	choose("Restart")
	s.said("restart n3")
	s.wants("seek 60000000")
	s.See("#scene", "is the second leader of term 1.")
}

// crashDuringAWrite opens the menu that "Crash leader" has while a write is under way.
func crashDuringAWrite(t *testing.T) scope {
	t.Helper()
	s := open(t, "#v=1&preset=raft&members=3&clients=1&n1.log=1&n2.log=1&n3.log=1&leader=n1&t=200000&panel=raft",
		drive.Setting{})
	s.ClickText("#tools button", "Write")
	s.See("#tools button[aria-haspopup]", "Crash leader")
	s.ClickText("#tools button", "Crash leader")
	s.See("#menu", "A write is under way")
	return s
}

func TestTheLeaderCrashesBeforeItSendsAWrite(t *testing.T) {
	t.Parallel()
	s := crashDuringAWrite(t)
	s.Wait("the run to wait for the choice", "!"+playing)
	s.ClickText("#menu [role=menuitem]", "before it sends the entry")
	s.See("#app", "Only n1 has it, and a later leader has moved on without it.")
}

func TestCrashingBeforeSendingIsNotOfferedAfterward(t *testing.T) {
	t.Parallel()
	s := crashDuringAWrite(t)
	s.Wait("the run to wait for the choice", "!"+playing)

	drive.Eval[bool](s.Page, `!document.getElementById('menu').focus()`)
	s.Press(" ")
	s.Gone("#tools button[aria-haspopup]", "Crash leader")
	s.Gone("#menu", "before it sends the entry")
}
