package engine

import (
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/link"
	"github.com/etcdscope/etcdscope/web/wire"
)

func errorsOf(r wire.Reply) (text string) {
	for _, line := range r.Lines {
		if line.Kind == wire.LineErr {
			text += line.Text + "\n"
		}
	}
	return text
}

func TestTheEngineSaysWhatItCannotDo(t *testing.T) {
	for _, c := range []struct {
		action wire.Action
		want   string
	}{
		{wire.Action{Kind: wire.Goto, N: 5}, "There is no branch 6"},
		{wire.Action{Kind: wire.Undo}, "no command to undo"},
		{wire.Action{Kind: wire.Do, Text: "help nonsense", N: 1}, "Unknown command"},
		{wire.Action{Kind: wire.Do, Text: "branch 0", N: 1}, "Choose a number from 1"},
		{wire.Action{Kind: wire.Do, Text: "branch 2", N: 1}, "Choose a number from 1"},
	} {
		if got := errorsOf(newPerson(t).does(c.action)); !strings.Contains(got, c.want) {
			t.Errorf("%+v: got %q, want %q", c.action, got, c.want)
		}
	}
}

func TestTextFromOutsideIsCutShort(t *testing.T) {
	const most = 5000
	long := strings.Repeat("k", 4*most)
	follow := func(m wire.Moment) wire.Action {
		m.Run = "#v=1&m=" + player.LinkOf(newPerson(t).engine.run.Config(), nil).Model
		return wire.Action{Kind: wire.Follow, Moment: &m}
	}
	strange, unknownPanel := lessonOf(t, "S4"), lessonOf(t, "S4")
	strange.ID, strange.Logic = long, ""
	unknownPanel.Logic += "\n-- panel --\n" + long[:2*most] + "\n"
	for name, a := range map[string]wire.Action{
		"selection":           {Kind: wire.Select, Text: "k" + long},
		"panel":               {Kind: wire.Panel, Text: long},
		"first key":           {Kind: wire.KeysFrom, Text: long},
		"event filter":        {Kind: wire.Listed, Text: long},
		"event search":        {Kind: wire.Listed, Text: long, N: 1},
		"settings":            {Kind: wire.Fresh, Text: long},
		"comparison":          {Kind: wire.Compare, Text: long + "=1"},
		"learned lessons":     {Kind: wire.Learned, Text: long},
		"lesson name":         {Kind: wire.Learn, Lesson: strange},
		"lesson panel":        {Kind: wire.Learn, Lesson: unknownPanel},
		"teacher's selection": follow(wire.Moment{Select: "k" + long}),
		"teacher's panel":     follow(wire.Moment{Panel: long}),
	} {
		p := newPerson(t)
		r, e := p.does(a), p.engine
		kept := []string{e.lens.Select.String(), e.lens.Panel, e.lens.From, e.events.Filter, e.events.Find, errorsOf(r),
			r.Frame.Lesson.Learned}
		if r.Compared != nil {
			kept = append(kept, r.Compared.Refused)
		}
		if i := slices.IndexFunc(kept, func(s string) bool { return len(s) > most }); i >= 0 {
			t.Errorf("%s: text %d has %d bytes", name, i, len(kept[i]))
		}
	}
	if n := len(numbers(strings.Repeat("1 ", 4*most))); n > most {
		t.Errorf("%d steps are read", n)
	}
}

func TestATeacherCannotSendMoreCommandsThanALinkHolds(t *testing.T) {
	var f following
	m := wire.Moment{Run: "#v=1"}
	m.New = slices.Grow(m.New, link.CommandsMax+1)[:link.CommandsMax+1]
	for i := range m.New {
		m.New[i].Text = "heal"
	}
	if f.take(&m) == nil {
		t.Error("the commands were taken")
	}
}

func TestARunThatCannotBeSavedIsReportedOnce(t *testing.T) {
	p, said := newPerson(t), ""
	p.does(wire.Action{Kind: wire.Do, Text: "put color red"})
	for range 3 { // A link holds a selection of at most 256 bytes.
		said += errorsOf(p.does(wire.Action{Kind: wire.Select, Text: "k" + strings.Repeat("k", 300)}))
	}
	if n := strings.Count(said, "no longer being saved"); n != 1 {
		t.Errorf("it was reported %d times: %s", n, said)
	}
}

func TestALongHistoryIsNotCheckedInThePage(t *testing.T) {
	p := newPerson(t)
	p.does(wire.Action{Kind: wire.Fresh, Text: "members=1"}, wire.Action{Kind: wire.Pause})
	e := p.engine
	e.run.Advance(2*sim.Second, 1<<30)
	p.does(wire.Action{Kind: wire.Do, Text: "load 20000/s --reads 100% --consistency s"})
	e.run.Advance(3200*sim.Millisecond, 1<<30)
	e.lin = linear{}
	e.judge()
	if e.lin.verdict.State != wire.NotChecked || !strings.Contains(e.lin.verdict.Detail, "checks at most") {
		t.Errorf("%d operations: %+v", e.run.Head().Observer().History().Len(), e.lin.verdict)
	}
}
