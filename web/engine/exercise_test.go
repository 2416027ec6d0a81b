package engine

import (
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/wire"
)

func newExercise(t *testing.T, settings string) *lecturer {
	return newLecturer(t, wire.Action{Kind: wire.Fresh, Text: "preset=raft " + settings})
}

// pagesTo presses Next until a current beat has some words, and returns that beat.
func (l *lecturer) pagesTo(words string) wire.Beat {
	l.t.Helper()
	matches := func(b wire.Beat) bool { return b.State == wire.Current && strings.Contains(b.Text, words) }
	f := l.does()
	for presses := 0; !slices.ContainsFunc(f.Story.Beats, matches); presses++ {
		if presses == 20 {
			l.t.Fatalf("no beat says %q: %+v", words, f.Story.Beats)
		}
		f = l.does(pageDown)
	}
	return f.Story.Beats[slices.IndexFunc(f.Story.Beats, matches)]
}

func TestACrashLosesAnEntryOnlyIfTheStorySaysSo(t *testing.T) {
	for fault, lost := range map[string]bool{"split n1,c1 | n2,n3": false, "disk n1 stall": true} {
		l := newExercise(t, "members=3")
		l.tells("timeout n1")
		l.does(gives(fault), gives("put image v2 --endpoint n1"))
		l.pagesTo("n1 appends entry 2")
		l.does(gives("crash n1"))
		if beat := l.pagesTo("n1 crashes"); strings.Contains(beat.Detail, "loses 1 entry") != lost {
			t.Errorf("after %s, the crash is told as %+v", fault, beat)
		}
	}
}

func TestStoryOfAForgottenVote(t *testing.T) {
	l := newExercise(t, "members=3 off=persist-before-reply")
	l.does(gives("cut n1 - n3\ndisk n2 stall\ntimeout n1"))
	l.pagesTo("n1 wins")
	l.does(gives("cut n1 - n2\ncrash n2\ndisk n2 ok\nrestart n2"))
	l.pagesTo("n2 starts")
	l.does(gives("timeout n3"))
	if beat := l.pagesTo("n2 votes again in term 1, for n3"); beat.Detail != "It has forgotten its vote for n1." {
		t.Errorf("the vote is told as %+v", beat)
	}
}

func TestStoryOfALostReply(t *testing.T) {
	l := newExercise(t, "members=3")
	l.tells("timeout n1")
	l.does(gives("cut n2 > n1\nput image v2 --endpoint n1"))
	l.pagesTo("n2's reply does not reach n1")
}

func TestStoryBlamesTheLogInAContestedElection(t *testing.T) {
	l := newExercise(t, "n1.log=3,4 n2.log=3,3 n3.log=3,5 n4.log=3,5,5 n5.log=3")
	l.does(gives("timeout n5\nrun 5ms\ntimeout n4"))
	if beat := l.pagesTo("vote for n4"); !strings.Contains(beat.Detail, "more up-to-date logs") {
		t.Errorf("the votes are told as %+v", beat)
	}
}

func TestAButtonLeavesAnExercisePaused(t *testing.T) {
	for _, pause := range []wire.Action{pageDown, {Kind: wire.Pause}} {
		l := newExercise(t, "members=3")
		l.does(wire.Action{Kind: wire.Present}, pause)
		if l.does(gives("put image v2")).Playback.Playing {
			t.Errorf("after %v, a write starts the clock", pause.Kind)
		}
	}
}

func TestAWhatIfDoesNotReplaceTheSavedDemo(t *testing.T) {
	l := newLecturer(t, wire.Action{Kind: wire.Do, Text: "config preset=raft\nrun 1s\ncrash n1\nrun 1s"})
	l.does(wire.Action{Kind: wire.Seek}, pageDown)
	demo := l.engine.kept.link

	l.does(gives("crash n2"), pageDown)
	if saved := l.engine.kept.link; saved != demo || !strings.Contains(saved, "crash+n1") {
		t.Errorf("a reload would open %s, want %s", saved, demo)
	}
	l.does(wire.Action{Kind: wire.Present})
	if saved := l.engine.kept.link; !strings.Contains(saved, "crash+n2") {
		t.Errorf("after the talk, a reload would open %s", saved)
	}
}

func TestRewindSkipsTheExamplesSetup(t *testing.T) {
	l := newLecturer(t)
	l.tells("crash n3")
	l.does(wire.Action{Kind: wire.Seek})
	for range 10 {
		if currentBeat(l.does(pageDown)) == "n3 crashes" {
			return
		}
	}
	t.Error("ten presses do not reach the lecturer's first command")
}

func TestAMemberHasCaughtUpOnlyWithTheLastEntry(t *testing.T) {
	const setup = "config preset=raft first-timeout=n1\nrun 1s\ncrash n1\nrun 1s\nput a b --endpoint n2\nrun 1s"
	told := newLecturer(t, wire.Action{Kind: wire.Do, Text: setup}).tells("restart n1")
	if !strings.HasSuffix(told[len(told)-1], "n1 has caught up") {
		t.Errorf("the story is %q", told)
	}
}

func TestStoryExplainsWhatDidNotHappen(t *testing.T) {
	for _, c := range []struct{ commands, text, detail string }{
		{"put a b --endpoint n1\ncrash n1", "n1 crashes", "had not reached the log"},
		{"crash n2\nrestart n2\ntimeout n3", "n2 misses n3's request for votes", ""},
		{"crash n2\ncrash n3", "n1 sends heartbeats", "only 1 of its 3 members is running"},
		{"crash n1\ncrash n2", "n3 times out and asks for votes", "only 1 of its 3 members is running"},
	} {
		t.Run(c.text, func(t *testing.T) {
			l := newExercise(t, "members=3")
			l.tells("timeout n1")
			l.does(gives(c.commands))
			if beat := l.pagesTo(c.text); !strings.Contains(beat.Detail, c.detail) {
				t.Errorf("the beat is %+v, want it to say %q", beat, c.detail)
			}
		})
	}
}
