package browser

import (
	"fmt"
	"testing"
)

func TestCrashAndRestart(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	old := s.leader()
	s.command("put a before")
	s.happened("succeeded")

	// By the tool, with a click on the member.
	s.more("Crash or restart a member")
	s.Click("[data-m=" + old + "]")
	s.becomes(old, "down")
	s.said("crash " + old)
	s.until("another leader", leaders+`.length === 1`)
	if s.leader() == old {
		t.Errorf("%s still leads", old)
	}

	// Back by its menu; it catches up.
	s.Click("[data-m=" + old + "]")
	s.ClickText("#menu [role=menuitem]", "Restart")
	s.said("restart " + old)
	s.untilSeen(".hit-m", old+", follower")
	const committed = `%s.split(', commit index ')[1]` // it may grow meanwhile: a member that is back says so in the log
	s.until(old+" to catch up", fmt.Sprintf(committed+" === "+committed, memberLabel(old), memberLabel(s.leader())))
}

func TestTwoOfThreeDownIsNoQuorum(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	leader := s.leader()
	for _, name := range []string{"n1", "n2", "n3"} {
		if name != leader {
			s.command("crash " + name)
			s.becomes(name, "down")
		}
	}
	s.See("#health", "Unavailable")
	s.See("#health", "1 of 3")
	s.command("put a 1")
	s.untilSeen("#health", "no leader")
	s.panel("clients")
	s.untilSeen("#panel", "unknown")
	s.See("#panel", "put a 1")
	s.Gone("#panel", "succeeded")
}

func TestPauseAndResumeAMember(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	name := s.follower()
	s.Click("[data-m=" + name + "]")
	s.ClickText("#menu [role=menuitem]", "Pause process")
	s.becomes(name, "paused")
	s.said("pause " + name)
	s.Click("[data-m=" + name + "]")
	s.ClickText("#menu [role=menuitem]", "Resume")
	s.isNot(name, "paused")
	s.said("resume " + name)
}
