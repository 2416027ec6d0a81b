// Package raftview is the Raft view: the protocol in the vocabulary of the Raft paper, with etcd's names beside it.
//
//	     (n1)          index  1  2  3  4    commit vote
//	    /    \          (n1) [1][1][2]        3     n1
//	 (n3)    (n2)       (n2) [1][1]           2     n1
//	legend                         ● ▲
//	┌ a message's fields ─┐ ┌ what its receiver checks ┐
//
// Without a message to show, the two cards hold a member's state. A narrow picture stacks all four parts.
package raftview

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/viewdef"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// View is the Raft view.
var View = viewdef.View{ID: "raft", Title: tr.Mark("Raft"), Occasional: true, Pace: 100, Network: true,
	New: func() viewdef.Model { return &Model{} }}

// Configure implements viewdef.Configurable. A figure can show only the members or only the logs above its cards, and
// a brief one has no cards.
func (m *Model) Configure(option string) bool {
	m.analyzes = m.analyzes || option == "analysis"
	return slices.Contains([]string{"network", "log", "brief", "analysis"}, option)
}

// Draw implements viewdef.Model.
func (m *Model) Draw(c *picture.Canvas) {
	l := arrange(c, len(m.Rows))
	c.Reach(l.bottom - reachMargin)
	m.drawRulesOff(c, &l)
	if l.ring.H > 0 {
		m.drawRing(c, l.ring)
		m.drawMessages(c)
	}
	if l.log.H > 0 {
		m.drawLogsOnce(c, &l)
	}
	m.drawLegend(c, &l)
	m.drawCards(c, &l)

	c.FreePlay = m.Free
	c.Text = m.summary(c.Frame)
	c.Controls, c.More = m.controls(c.Frame), m.moreControls(c.Frame)
}

// summary says what the picture shows, for screen readers.
func (m *Model) summary(f *wire.Frame) string {
	parts := []string{f.Summary, m.rulesOff()}
	for i := range m.Rows {
		row := &m.Rows[i]
		parts = append(parts, tr.T("%s: term %d, last index %d, commit index %d.", row.Name, row.Term, row.Last,
			row.Commit))
		if row.Vote != "" {
			parts = append(parts, tr.T("It voted for %s.", row.Vote))
		}
		if row.Next > 0 {
			parts = append(parts, fmt.Sprintf("matchIndex %d, nextIndex %d.", row.Match, row.Next))
		}
	}
	if x := m.Message; x != nil {
		parts = append(parts, tr.T("%s from %s to %s.", x.Name, x.From, x.To))
		for _, field := range x.Fields {
			parts = append(parts, field.Name+" "+field.Value+".")
		}
		for _, line := range x.Lines() {
			parts = append(parts, line.Text)
		}
		parts = append(parts, x.Note)
	}
	if m.showsAnalysis() {
		parts = append(parts, m.Analysis.winnersLine().Text)
		for _, line := range m.Analysis.Safety {
			parts = append(parts, line.Text)
		}
	}
	if m.Broken != nil {
		parts = append(parts, m.Broken.Title+".", m.Broken.Evidence)
	}
	return strings.Join(parts, " ")
}
