package view

import (
	"strconv"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/wire"
)

// TestRandomizedTimeout: the card of the first election says that a timer ran out, and why that one did.
func TestRandomizedTimeout(t *testing.T) {
	run, err := run.New(config.Default(), nil)
	if err != nil {
		t.Fatal(err)
	}
	run.Advance(2*sim.Second, 1<<20)
	j := run.World().Journal()
	for seq := j.First(); seq < j.Next(); seq++ {
		r := j.At(seq)
		if r.Kind != journal.AtMember || r.Member.Kind != etcd.RaftEvent || r.Member.Raft.Kind != raft.ElectionTimedOut {
			continue
		}
		cited := map[string]bool{}
		for _, c := range Project(run, Lens{Select: wire.ParseSelection("e" + strconv.FormatUint(seq, 10))}).Why.Rules {
			cited[c.Name] = true
		}
		if !cited[rule.ElectionTimeout.String()] || !cited[rule.RandomizedTimeout.String()] {
			t.Fatalf("the card cites %v", cited)
		}
		return
	}
	t.Fatal("no election in the first two seconds")
}

// TestWhyAddsToTheCaption: the answer to "why?" is a reason, and nothing that stood in the caption.
func TestWhyAddsToTheCaption(t *testing.T) {
	cfg := config.Default()
	cfg.SnapshotCount, cfg.CatchUp = 5, 1
	run, err := run.New(cfg, nil)
	if err != nil {
		t.Fatal(err)
	}
	told := map[string]bool{}
	const more = "\nput a 1\ncrash n1\nput b 2\nput b 3\nput b 4\nput b 5\nput b 6\nput b 7\nput b 8\nrestart n1"
	for line := range strings.Lines("get /\n" + eventful + more) {
		c, err := script.Parse(strings.TrimSpace(line))
		if err == nil {
			err = run.Do(c)
		}
		if err != nil {
			t.Fatalf("%s: %v", line, err)
		}
		for until := run.World().Now() + sim.Second/2; run.World().Now() < until && run.Step(); {
			c := captionOf(run.World())
			if c.Why.Of != wire.SelectRecord || told[c.Text] {
				continue
			}
			told[c.Text] = true
			card := Project(run, Lens{Select: c.Why}).Why
			if len(card.Text) == 0 && len(card.Rules) == 0 {
				t.Errorf("%q: no reason", c.Text)
			}
			for _, text := range append(card.Text, card.Title) {
				if text = strings.TrimSuffix(text, "."); strings.Contains(c.Text+" "+c.Next, text) {
					t.Errorf("%q, %q: the card repeats %q", c.Text, c.Next, text)
				}
			}
		}
	}
	if len(told) < 100 {
		t.Errorf("only %d captions", len(told))
	}
}
