package raftview

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// lostWriteControls let a member forget a vote or an entry that it has acknowledged. Without persist-before-reply, a
// crash does that only during the fsync, which is too short to hit by hand. A stalled disk keeps that window open.
func (m *Model) lostWriteControls(f *wire.Frame) []action.Control {
	control := func(label string, lines ...string) action.Control {
		return action.Control{Label: label, Action: action.Run{Script: strings.Join(lines, "\n")}}
	}
	repliesEarly := m.Off.Has(rule.PersistBeforeReply)
	ruleOff := script.SwitchRule{Rule: rule.PersistBeforeReply, Off: true}.String()

	var stalls, restarts []action.Control
	for i := range f.Members {
		member := &f.Members[i]
		name, disk := member.Name, "disk "+member.Name
		stall := tr.T("Stall %s's disk, but let it reply", name)
		switch {
		case !member.Up:
		case !repliesEarly:
			stalls = append(stalls, control(stall, ruleOff, disk+" stall"))
		case !m.Rows[i].Stalled:
			stalls = append(stalls, control(stall, disk+" stall"))
		default:
			label := tr.T("Restart %s, losing what it hasn't saved", name)
			restarts = append(restarts, control(label, "crash "+name, disk+" ok", "restart "+name))
		}
	}

	menu := action.Menu{Title: tr.T("Let it vote or append once, then restart it from Rules"), Items: stalls}
	lose := action.Control{Label: tr.T("Lose a member's next vote or entry…"), Action: menu, Disabled: stalls == nil}
	return append([]action.Control{lose}, restarts...)
}
