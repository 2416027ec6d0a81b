package registry_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/ui/header"
	"github.com/etcdscope/etcdscope/web/wire"
)

// chooseRule follows labels through the Rules menu without letting time pass.
func (u *user) chooseRule(labels ...string) {
	u.t.Helper()
	var chosen action.Action = action.Menu{Items: u.draw(desktop).Controls}
	for _, label := range append([]string{"Rules"}, labels...) {
		items := chosen.(action.Menu).Items
		i := slices.IndexFunc(items, func(c action.Control) bool { return strings.HasPrefix(c.Label, label) })
		if i < 0 {
			u.t.Fatalf("there is no %q among %+v", label, items)
		}
		chosen = items[i].Action
	}
	u.run(chosen.(action.Run).Script)
}

func TestRaftBreaksWhenAFollowerForgetsWhatItAcknowledged(t *testing.T) {
	for start, broken := range map[string]string{
		"first-timeout=n1": "Election Safety",     // n2 loses its vote
		"leader=n1":        "Leader Completeness", // n2 loses n1's first entry
	} {
		u := open(t, "raft")
		u.run("config preset=raft members=3 down=n3 " + start)
		u.chooseRule("Lose a member's next", "Stall n2's disk")
		u.run("run 2s\nsplit n1 | n2,n3")
		u.chooseRule("Restart n2")
		u.send(wire.Action{Kind: wire.Do, Text: "restart n3\nrun 2s"})
		u.sees("Broken guarantee: "+broken, "Switched off: persist-before-reply.")
	}
}

func TestARunStaysModifiedAfterARuleIsBackOn(t *testing.T) {
	for _, start := range []string{"config off=election-restriction", "rule off election-restriction"} {
		u := open(t, "raft")
		u.run(start + "\nrun 10ms")
		u.chooseRule("Switch election-restriction back on")
		u.sees("Was off earlier: election-restriction.")
		bar := fmt.Sprint(header.Bar(u.frame, u.frame))
		if !strings.Contains(bar, "Modified etcd, ran without election-restriction") || len(u.frame.Run.Modified) > 0 {
			t.Errorf("after %q, the header is %s", start, bar)
		}

		u.send(wire.Action{Kind: wire.Seek, N: 0})
		if len(u.frame.Run.WereOff) > 0 {
			t.Errorf("after %q, the label also shows in the past", start)
		}
	}
}
