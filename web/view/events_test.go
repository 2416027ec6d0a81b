package view

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/wire"
)

// listed is a run with a write and a crash, and its events.
func listed(t *testing.T, filter, find string) (*run.Run, *EventList, *wire.Events) {
	t.Helper()
	r, err := run.New(config.Default(), nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, line := range []string{`put /pods/a "1. 2"`, "crash n3"} {
		r.Advance(r.World().Now()+sim.Second, 1<<20)
		c, err := script.Parse(line)
		if err == nil {
			err = r.Do(c)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	r.Advance(3*sim.Second, 1<<20)
	l := &EventList{}
	l.Choose(filter, find)
	return r, l, l.Read(r, nil, false)
}

func lines(e *wire.Events) string {
	var b strings.Builder
	for _, x := range e.Rows {
		b.WriteString(strings.Join(strings.Fields(x.Where+" "+x.Verb+" "+x.Text), " ") + "\n")
	}
	return b.String()
}

func has(e *wire.Events, text string) bool { return strings.Contains(lines(e), text) }

func TestEventsByFilter(t *testing.T) {
	for _, c := range []struct{ filter, find, want, not string }{
		{"main", "", `you put /pods/a "1. 2"`, "received"},
		{"main", "", "n3 crashes", "is up"},
		{"yours", "", "c1 receives the response: OK", "votes"},
		{"faults", "", "n3 crashed", "put /pods"},
		{"disk", "", "n1 synced entry 9", "put /pods"},
		{"messages", "", "n3 sent to n1: append 9\n", "voted"},
		{"messages", "", "n3 received from n1: ack 9\n", "✓"},
		{"all", "", "n3 received from n1: ack 9 (m", "✓"},
		{"disk", "", "n3 is writing entry 9 to disk until 1.0", "fsync until"},
		{"all", "CRASH", "crashed", "put /pods"},
	} {
		_, _, e := listed(t, c.filter, c.find)
		if got := lines(e); !strings.Contains(got, c.want) || strings.Contains(got, c.not) {
			t.Errorf("%s %q: want %q and no %q in\n%s", c.filter, c.find, c.want, c.not, got)
		}
	}
}

// TestEventsStayWhenTimeGoesBack: the list is that of the branch, not of the moment; a new branch has its own.
func TestEventsStayWhenTimeGoesBack(t *testing.T) {
	r, l, _ := listed(t, "main", "")
	r.Seek(sim.Second/2, 1<<20)
	if e := l.Read(r, nil, false); e != nil {
		t.Errorf("going back changed the list:\n%s", lines(e))
	}
	c, _ := script.Parse("crash n1")
	if err := r.Do(c); err != nil {
		t.Fatal(err)
	}
	if e := l.Read(r, nil, false); e == nil || has(e, "put /pods/a") || !has(e, "crash n1") {
		t.Errorf("the new branch has the events %+v", e)
	}
}

// TestEventsThatFlyPast: the end of the list is sent, and the whole as soon as it can be read.
func TestEventsThatFlyPast(t *testing.T) {
	r, l, _ := listed(t, "all", "")
	whole := len(l.rows)
	r.Advance(4*sim.Second, 1<<20)
	if err := r.Do(script.Crash{Member: "n1"}); err != nil {
		t.Fatal(err)
	}
	if e := l.Read(r, nil, true); e == nil || len(e.Rows) != eventsFast || !e.Earlier || !has(e, "crash n1") {
		t.Errorf("the end is %+v", e)
	}
	if e := l.Read(r, nil, true); e != nil {
		t.Error("the end is sent again")
	}
	if e := l.Read(r, nil, false); e == nil || len(e.Rows) <= whole {
		t.Errorf("the whole is %+v", e)
	}
	if e := l.Read(r, nil, false); e != nil {
		t.Error("the whole is sent again")
	}
}

// TestUndoKeepsEarlierEvents: what was before the command that is taken back stays, also where the journal of the new
// branch no longer holds it.
func TestUndoKeepsEarlierEvents(t *testing.T) {
	r, l, _ := listed(t, "yours", "")
	for r.Head().Journal().First() <= 1 {
		r.Advance(r.World().Now()+10*sim.Second, 1<<20)
		l.Read(r, nil, false)
	}
	c, _ := script.Parse("restart n3")
	if err := r.Do(c); err != nil {
		t.Fatal(err)
	}
	if e := l.Read(r, nil, false); !has(e, "restart n3") {
		t.Fatalf("no restart in\n%s", lines(e))
	}
	r.Undo(1 << 20)
	if e := l.Read(r, nil, false); e == nil || !has(e, "crash n3") || has(e, "restart n3") {
		t.Errorf("after the undo the events are %+v", e)
	}
}

// TestEventsReachTheBeginning: what the journal has dropped is computed anew.
func TestEventsReachTheBeginning(t *testing.T) {
	r, l, _ := listed(t, "faults", "")
	for r.Head().Journal().First() <= 1 {
		r.Advance(r.World().Now()+10*sim.Second, 1<<20)
	}
	l.Choose("faults", "")
	e := l.Read(r, nil, false)
	if !e.Earlier {
		t.Fatalf("the list pretends to be whole: %d rows", len(e.Rows))
	}
	l.Earlier()
	for range 1 << 20 {
		if next := l.Read(r, nil, false); next != nil {
			e = next
		}
		if !l.Reading() {
			break
		}
	}
	if got := lines(e); e.Earlier || !strings.Contains(got, "n3 crashed") {
		t.Errorf("the beginning was not reached:\n%s", got)
	}
}
