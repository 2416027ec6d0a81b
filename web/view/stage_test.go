package view

import (
	"fmt"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/wire"
)

// stageText writes what the stage and the log show as plain text.
func stageText(f *wire.Frame, l *wire.Log, moving []wire.MovingMessage) string {
	var b strings.Builder
	for _, v := range f.Health {
		fmt.Fprintf(&b, "%s %s; ", v.Label, strings.TrimSpace(v.Value+" "+v.Rest))
	}
	b.WriteByte('\n')
	for _, m := range f.Members {
		fmt.Fprintf(&b, "%s %s in term %d, leader %q, believes %v: %s %s; commit %d, applied %d, last %d; timer %v, "+
			"disk %s\n", m.Name, m.Role, m.Term, m.Leader,
			m.Believes, m.Note.Text, m.Note.Tone, m.Commit, m.Applied, m.Last, m.Timer.Timeout > 0, m.Disk.Text)
	}
	for _, c := range f.Clients {
		fmt.Fprintf(&b, "%s at %s: %s: %s %s\n", c.Name, c.Endpoint, c.Activity, c.Note, c.Tone)
	}
	for _, l := range f.Links {
		fmt.Fprintf(&b, "%s > %s: %s\n", l.From, l.To, l.By)
	}
	for _, l := range f.Slow {
		fmt.Fprintf(&b, "%s > %s takes %s\n", l.From, l.To, l.Takes)
	}
	for i, m := range f.Messages {
		fmt.Fprintf(&b, "m%d %s > %s %s %s (%s): %s %s at %.1f\n", m.ID, m.From, m.To, m.Class, m.Label, m.Short, m.Text,
			m.Fate, moving[i].Progress)
	}
	logText(&b, l)
	return b.String()
}

// sign is what the row of a member that does not simply follow is marked with.
func sign(r *wire.LogRow) string {
	switch {
	case r.Role == wire.RoleDown:
		return "×"
	case r.Role == wire.RolePaused:
		return "‖"
	case r.Stale:
		return "★?"
	case r.Role == wire.RoleLeader:
		return "★"
	}
	return ""
}

// state is the first letter of an entry's state.
func state(c *wire.Cell) string {
	if c.Kind == wire.NoEntry {
		return ""
	}
	return c.State.String()[:1]
}

func logText(b *strings.Builder, l *wire.Log) {
	for _, f := range []wire.Fold{l.Before, l.After} {
		if f.From > 0 {
			fmt.Fprintf(b, "folded: %d to %d %s, the same %v\n", f.From, f.To, f.Text, f.Same)
		}
	}
	for _, r := range l.Rows {
		fmt.Fprintf(b, "%s%s commit %d:", r.Name, sign(&r), r.Commit)
		for _, c := range r.Cells {
			fmt.Fprintf(b, " %s/%s", c.Text, state(&c))
		}
		b.WriteByte('\n')
	}
}

// TestAlertsSayWhere: one member is cut off and knows no leader, the others have one. Both stand side by side.
func TestAlertsSayWhere(t *testing.T) {
	r, _, _ := listed(t, "main", "")
	for _, line := range []string{"restart n3", "split n1 | n2,n3"} {
		c, _ := script.Parse(line)
		if err := r.Do(c); err != nil {
			t.Fatal(err)
		}
	}
	r.Advance(70*sim.Second, 1<<24)
	f := Project(r, Lens{})
	leader, alarms := f.Health[1], f.Health[3]
	if leader.Value == "n1" || leader.Value == "none" {
		t.Fatalf("leader: %+v", leader)
	}
	if alarms.Label != "Alerts" || alarms.Value != "etcdNoLeader" || !strings.HasPrefix(alarms.Rest, "on n1 since 3.") {
		t.Errorf("alarms: %+v", alarms)
	}
}

func TestAClientThatCannotConnectPointsAtTheMemberItWants(t *testing.T) {
	r, _, _ := listed(t, "main", "")
	for _, line := range []string{"pause n2", "put a 1 --endpoint n2"} {
		c, _ := script.Parse(line)
		if err := r.Do(c); err != nil {
			t.Fatal(err)
		}
	}
	for _, wait := range []sim.Time{sim.Second, 20 * sim.Second} {
		r.Advance(r.World().Now()+wait, 1<<24)
		if c := Project(r, Lens{}).Clients[0]; c.Endpoint != "n2" {
			t.Errorf("after %v: %+v", wait, c)
		}
	}
}

// Before the first election each member waits to publish its name. That is no request of a client, so none is shown as
// waiting.
func TestNoRequestWaitsAtTheStart(t *testing.T) {
	r, err := run.New(config.Default(), nil)
	if err != nil {
		t.Fatal(err)
	}
	r.Advance(100*sim.Millisecond, 1<<20)
	for _, m := range Project(r, Lens{}).Members {
		if m.Queue != 0 || m.Note.Tone == wire.Bad {
			t.Errorf("%s: %d requests wait, %s", m.Name, m.Queue, m.Note.Text)
		}
	}
}

// TestAFullDatabaseSaysWhatToDo writes until the quota is reached.
func TestAFullDatabaseSaysWhatToDo(t *testing.T) {
	cfg := config.Default()
	cfg.Quota = 64 << 10
	r, err := run.New(cfg, nil)
	if err != nil {
		t.Fatal(err)
	}
	r.Advance(sim.Second, 1<<20)
	for i := range 40 {
		put, err := script.Parse(fmt.Sprintf("put /%d %s", i, strings.Repeat("x", 3000)))
		if err == nil {
			err = r.Do(put)
		}
		if err != nil {
			t.Fatal(err)
		}
		r.Advance(r.World().Now()+sim.Second, 1<<20)
	}
	f := Project(r, Lens{Story: true})
	if !strings.Contains(f.Caption.Text, "full") || !strings.Contains(f.Story.Verdict.Repair, "Disarm") {
		t.Errorf("the caption says %q, and the verdict %q", f.Caption.Text, f.Story.Verdict.Repair)
	}
}

// TestALogThatFliesPastIsShort: it has the entries that are in sight, unless one of them is explained.
func TestALogThatFliesPastIsShort(t *testing.T) {
	run, _, _ := listed(t, "all", "")
	c, err := script.Parse("load 100/s")
	if err == nil {
		err = run.Do(c)
	}
	if err != nil {
		t.Fatal(err)
	}
	run.Advance(4*sim.Second, 1<<20)
	fast := Lens{Pace: Pace{Rate: Readable}}
	chosen := fast
	chosen.Select = wire.Selection{Of: wire.SelectEntry, Host: sim.Member(1), Number: 1}
	for _, c := range []struct {
		lens Lens
		want uint64
	}{{Lens{}, 9}, {fast, 5}, {chosen, 9}} {
		if l := Log(run, c.lens); l.Last-l.First+1 != c.want {
			t.Errorf("%+v: entries %d to %d, want %d", c.lens, l.First, l.Last, c.want)
		}
	}
}
