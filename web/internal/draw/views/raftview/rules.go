package raftview

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// raftRules lists Raft's rules in the order of the paper, each with what members do without it. Joint consensus
// is left out, because etcd changes one member at a time and never uses it.
var raftRules = []struct {
	id      rule.ID
	without string
}{
	{rule.TermStepDown, tr.Mark("Ignore higher terms")},
	{rule.LogMatchingCheck, tr.Mark("Append without checking prevLogTerm")},
	{rule.ElectionRestriction, tr.Mark("Vote without comparing logs")},
	{rule.CurrentTermCommit, tr.Mark("Commit old entries by counting replicas")},
	{rule.PersistBeforeReply, tr.Mark("Reply before writing to disk")},
	{rule.ReadIndexQuorum, tr.Mark("Serve reads without asking a quorum")},
	{rule.PreVote, tr.Mark("Start elections without a pre-vote")},
	{rule.CheckQuorum, tr.Mark("Keep leading without a quorum")},
}

func switchable(w *world.World) []rule.ID {
	return slices.DeleteFunc(slices.Clone(rule.Switchable()), func(id rule.ID) bool { return !w.Uses(id) })
}

func (m *Model) rulesMenu(f *wire.Frame) action.Control {
	menu, off := action.Menu{Title: tr.T("Switch a rule off, and see what breaks")}, 0
	for _, r := range raftRules {
		if !slices.Contains(m.Rules, r.id) {
			continue
		}
		label := tr.Lookup(r.without)
		if m.Off.Has(r.id) {
			label = tr.T("Switch %s back on", r.id.String())
			off++
		}
		command := script.SwitchRule{Rule: r.id, Off: !m.Off.Has(r.id)}
		menu.Items = append(menu.Items, action.Control{Label: label, Action: action.Run{Script: command.String()}})
	}
	menu.Items = append(menu.Items, m.lostWriteControls(f)...)
	if off > 0 {
		return action.Control{Label: tr.T("Rules: %d off", off), Action: menu}
	}
	return action.Control{Label: tr.T("Rules"), Action: menu}
}

// rulesOff names the rules that are switched off or were earlier in the run, or returns "".
func (m *Model) rulesOff() string {
	var names []string
	for _, id := range rule.Switchable() {
		if m.Off.Has(id) {
			names = append(names, id.String())
		}
	}

	var sentences []string
	if len(names) > 0 {
		sentences = append(sentences, tr.T("Switched off: %s.", strings.Join(names, ", ")))
	}
	if len(m.WereOff) > 0 {
		sentences = append(sentences, tr.T("Was off earlier: %s.", strings.Join(m.WereOff, ", ")))
	}
	return strings.Join(sentences, " ")
}

// drawRulesOff keeps the rules that are off in sight. It takes its room from the ring, which can spare it best.
func (m *Model) drawRulesOff(c *picture.Canvas, l *layout) {
	const height, gap = 19, 3
	text, box := m.rulesOff(), &l.ring
	if text == "" {
		return
	}
	if box.H == 0 {
		box = &l.log
	}

	style := picture.Strong.Sized(13).In(picture.Slow).Centered()
	strip := scene.Rect{X: box.X, Y: box.Y - gap, W: box.W, H: height}
	c.Begin("rules off")
	c.Tooltip(text)
	c.Box(strip, 6, picture.Paint{Fill: picture.SlowSoft})
	c.WriteFirst(middle(strip).X, middle(strip).Y, strip.W-2*gap, style, text, tr.T("This run has modified rules."))
	*box = picture.Below(*box, box.Y+height)
}
