package view

import (
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// causesMost is how far back a card walks. The rest is one click away: every cause can be selected.
const causesMost = 24

// causes walks back from a record to what began it.
func causes(run *run.Run, seq uint64) []wire.Event {
	var list []wire.Event
	for seq != 0 && len(list) < causesMost {
		r := run.Record(seq)
		if r == nil {
			break
		}
		list = append(list, event(r))
		seq = r.Cause
	}
	return list
}

// cite adds a rule to the card, once.
func cite(c *wire.Why, ids ...rule.ID) {
	for _, id := range ids {
		t := id.Text()
		known := id == rule.None
		for _, r := range c.Rules {
			known = known || r.Name == t.Name
		}
		if !known {
			c.Rules = append(c.Rules, wire.Rule{Name: t.Name, Sentence: tr.Lookup(t.Sentence), Ref: t.Ref})
		}
	}
}

// addText adds a paragraph to the card, unless it says nothing.
func addText(c *wire.Why, s say.Sentence) {
	if !s.IsZero() {
		c.Text = append(c.Text, s.String())
	}
}

func addFact(c *wire.Why, label, value string) {
	c.Facts = append(c.Facts, wire.Fact{Label: label, Value: value})
}
