package page

import (
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/mark"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// three is a run of three members, split, with one message in flight and one held.
func three() *wire.Frame {
	return &wire.Frame{
		Playback: wire.Playback{Now: 3_216_000, End: 4_000_000, Seq: 7, Speed: 50_000, Playing: true},
		Members: []wire.Member{
			{Name: "n1", Role: wire.RoleLeader, Term: 4, Up: true, Note: wire.Note{Text: "leader"}, Last: 12, Commit: 11},
			{Name: "n2", Role: wire.RoleFollower, Term: 4, Up: true, Paused: true, Note: wire.Note{Text: "paused"}},
			{Name: "n3", Role: wire.RoleDown, Term: 3},
		},
		Clients: []wire.Client{{Name: "c1", Endpoint: "n1", Activity: "put /a", Note: "waiting"}},
		Messages: []wire.Message{{ID: 17, From: "n1", To: "n2", Label: "App 12", Due: 3_217_000},
			{ID: 18, From: "n2", To: "n1", Label: "✓", Due: -1, Fate: wire.Held}},
		Network: wire.Network{Links: []wire.Link{{From: "n1", To: "n2", By: wire.CutAlone}},
			Groups: [][]string{{"n3"}, {"n1", "n2"}}},
		Events: &wire.Events{Filter: "all", Earlier: true, Rows: []wire.Event{
			{Seq: 7, At: 3_216_000, Where: "n1", Verb: "committed", Text: "entry <11>", Select: wire.ParseSelection("e7")},
			{Seq: 99, At: 9_000_000, Where: "you", Own: true, Text: "crash n1"}}},
		Caption: wire.Caption{Text: "n1 leads."},
	}
}

func html(nodes []Node) string {
	var b []byte
	for i := range nodes {
		b = nodes[i].HTML(b, &Options{})
	}
	return string(b)
}

func TestAnIntentBecomesActions(t *testing.T) {
	f := three()
	for _, c := range []struct {
		intent string
		want   wire.Action
	}{
		{"do heal", wire.Action{Kind: wire.Do, Text: "heal"}},
		{"typed put a b", wire.Action{Kind: wire.Do, Text: "put a b", N: 1}},
		{"toggle", wire.Action{Kind: wire.Pause}},
		{"step -1", wire.Action{Kind: wire.Step, N: -1}},
		{"jump 1 election", wire.Action{Kind: wire.Jump, N: 1, Marks: mark.Elections}},
		{"nudge -10000000", wire.Action{Kind: wire.Seek, N: 0}},
		{"tenth 5", wire.Action{Kind: wire.Seek, N: 2_000_000}},
		{"faster", wire.Action{Kind: wire.Speed, N: 100_000}},
		{"slower", wire.Action{Kind: wire.Speed, N: 25_000}},
		{"adaptive", wire.Action{Kind: wire.Speed, N: wire.Adaptive}},
		{"speed 99", wire.Action{Kind: wire.Speed, N: 0}},
		{"select ", wire.Action{Kind: wire.Select}},
		{"look rev 7", wire.Action{Kind: wire.ReadAt, N: 7}},
		{"look from /a b", wire.Action{Kind: wire.KeysFrom, Text: "/a b"}},
		{"member crash n1", wire.Action{Kind: wire.Do, Text: "crash n1"}},
		{"member crash n3", wire.Action{Kind: wire.Do, Text: "restart n3"}},
		{"member pause n2", wire.Action{Kind: wire.Do, Text: "resume n2"}},
		{"member cut n1", wire.Action{Kind: wire.Do, Text: "split n1 | n2,n3"}},
		{"member cut n3", wire.Action{Kind: wire.Do, Text: "heal"}},
		{"link n1 n2", wire.Action{Kind: wire.Do, Text: "mend n1 > n2"}},
		{"link n2 n1", wire.Action{Kind: wire.Do, Text: "cut n2 > n1"}},
		{"message delay m17", wire.Action{Kind: wire.Do, Text: "delay m17 50ms"}},
		{"message hold m18", wire.Action{Kind: wire.Do, Text: "deliver m18"}},
	} {
		got, ok := Actions(c.intent, f)
		if !ok || len(got) != 1 || got[0] != c.want {
			t.Errorf("%q gave %+v, %v; want %+v", c.intent, got, ok, c.want)
		}
	}
	if got, ok := Actions("member crash n9", f); !ok || len(got) != 0 {
		t.Errorf("a member that is not there gave %+v, %v", got, ok)
	}
	if _, ok := Actions("help", f); ok {
		t.Error("help is the page's own affair")
	}
}

func TestEveryButtonMeansSomething(t *testing.T) {
	f := three()
	f.Why = &wire.Why{Subject: wire.ParseSelection("n1"), At: 5,
		Actions: []wire.Button{{Label: "Crash", Command: "crash n1"}}}
	pages := [][]Node{toolbar(f, ""), healthStrip(f.Health), transportLine(f, ""),
		tabs([]Panel{{ID: "log", Title: "Log"}}, f, "log"), whyCard(f.Why, selectedInsider(f)),
		events(f), flightList(f), menuFor(f, "n1"),
		menuFor(f, "n1 more"), menuFor(f, "n3"), adderSheet(f), menuFor(f, "m17"), menuFor(f, "c1"), splitSheet(f, nil),
		loadSheet(f), DiagramPanel(met(), f), overlay(f, scene.ArrangeFrame(f, scene.Size{W: 800, H: 500}), "")}
	own := map[string]bool{"pick": true, "menu": true, "op": true, "target": true, "splitter": true, "loader": true,
		"adder": true, "flight": true, "close": true, "tab": true, "fold": true, "scale": true}
	n := 0
	var walk func([]Node)
	walk = func(nodes []Node) {
		for _, k := range nodes {
			for _, a := range k.Attrs {
				if a.Name != "data-a" {
					continue
				}
				n++
				verb, _, _ := strings.Cut(a.Value, " ")
				if _, ok := Actions(a.Value, f); !ok && !own[verb] {
					t.Errorf("nobody knows what %q means", a.Value)
				}
			}
			walk(k.Kids)
		}
	}
	for _, p := range pages {
		walk(p)
	}
	if n < 60 {
		t.Errorf("only %d buttons were found", n)
	}
}

func TestKeys(t *testing.T) {
	for _, c := range []struct {
		p    Press
		want string
	}{
		{Press{Key: " "}, "toggle"},
		{Press{Key: " ", Control: true}, ""},
		{Press{Key: " ", Typing: true}, ""},
		{Press{Key: " ", LettersOff: true}, ""},
		{Press{Key: "ArrowRight"}, "nudge 10000"},
		{Press{Key: "ArrowRight", Shift: true}, "nudge 100000"},
		{Press{Key: "ArrowRight", Member: "n2", Control: true}, "focus 1"},
		{Press{Key: "x", Member: "n2", Control: true}, "member crash n2"},
		{Press{Key: "x"}, ""},
		{Press{Key: "2", Lesson: true, Question: true}, "lesson choose 2"},
		{Press{Key: "2", Lesson: true}, "tenth 2"},
		{Press{Key: "N", Shift: true, Lesson: true}, "onward"},
		{Press{Key: "n"}, ""},
		{Press{Key: "Enter", Member: "n2", Control: true}, "select n2"},
		{Press{Key: "Enter", Control: true}, ""},
		{Press{Key: "F10", Shift: true, Member: "n2", Control: true}, "menu n2"},
		{Press{Key: "?", Shift: true}, "help"},
		{Press{Key: "7"}, "tenth 7"},
		{Press{Key: "Escape", Typing: true}, "close"},
		{Press{Key: "l", Ctrl: true}, ""},
		{Press{Key: "p", Member: "n2", LettersOff: true, Control: true}, ""},
	} {
		if got := IntentOf(c.p); got != c.want {
			t.Errorf("%+v gave %q, want %q", c.p, got, c.want)
		}
	}
}

func TestOneMemberIsInTheTabOrder(t *testing.T) {
	f := three()
	l := scene.ArrangeFrame(f, scene.Size{W: 800, H: 500})
	for focus, want := range map[string]string{"": "n1", "n9": "n1", "n2": "n2", "c1": "c1"} {
		in := ""
		for _, n := range overlay(f, l, focus) {
			for _, a := range n.Attrs {
				if a.Name == "tabindex" && a.Value == "0" {
					in += n.Key
				}
			}
		}
		if in != want {
			t.Errorf("with the focus on %q, %q is in the tab order, want %q", focus, in, want)
		}
	}
	if got := neighbour(f, "c1", 1); got != "n1" {
		t.Errorf("after the last comes %q", got)
	}
}

func TestEveryKeyMeansSomethingAndIsInTheHelp(t *testing.T) {
	f := three()
	own := map[string]bool{"op": true, "menu": true, "focus": true, "fullscreen": true, "console": true, "help": true,
		"close": true, "tab": true, "zoom": true}
	help := html(helpPage(false))
	for _, b := range Bindings {
		verb, _, _ := strings.Cut(b.Intent, " ")
		if _, ok := Actions(strings.NewReplacer("$", "n1", "#", "3").Replace(b.Intent), f); !ok && !own[verb] {
			t.Errorf("nobody knows what the key %s means: %q", b.Show, b.Intent)
		}
		if !strings.Contains(help, scene.Escape(b.Text)) {
			t.Errorf("the help does not say %q", b.Text)
		}
	}
}

func TestTextFromTheFrameIsNeverMarkup(t *testing.T) {
	if got := html(events(three())); !strings.Contains(got, "entry &lt;11&gt;") {
		t.Errorf("the text was not escaped: %s", got)
	}
}

// TestEventsOnBothSidesOfNow: what lies ahead stays in the list, behind the line that says now.
func TestEventsOnBothSidesOfNow(t *testing.T) {
	f := three()
	f.Playback.Seq = 8
	got := html(events(f))
	at := -1
	for _, want := range []string{`data-a="earlier"`, "committed", `class="now-line"`, `class="ev  own later"`, "crash n1"} {
		next := strings.Index(got, want)
		if next <= at {
			t.Errorf("%s is not behind what comes before it:\n%s", want, got)
		}
		at = next
	}
	if got := html(eventTools(f.Events)); !strings.Contains(got, `aria-pressed="true" tabindex="0">All`) {
		t.Errorf("the filter that is chosen is not marked: %s", got)
	}
}

func TestLogCells(t *testing.T) {
	l := &wire.Log{First: 3, Last: 4, Before: wire.Fold{From: 1, To: 2, Text: "start-up", Same: true,
		Select: wire.ParseSelection("l1.2")}, Rows: []wire.LogRow{{Name: "n1", Role: wire.RoleLeader, Cells: []wire.Cell{
		{Index: 3, Term: 2, Kind: wire.NormalEntry, Text: "a = <1>", State: wire.Applied, Title: "entry 3 puts a"},
		{Index: 4, Term: 3, Kind: wire.EmptyEntry, Text: "a term begins", State: wire.Written}}},
		{Name: "n2", Cells: []wire.Cell{{Index: 3}, {Index: 4, Text: "on its way"}}}}}
	got := html(LogPanel(l, &wire.Frame{Why: &wire.Why{Subject: wire.ParseSelection("l1.4")}}))
	for _, want := range []string{`data-a="select l1.3"`, `class="cell t2 applied"`, "a = &lt;1&gt;",
		`class="cell t3 written on"`, `title="entry 3 puts a"`, `scope="row"`, "entries 1–2", `rowspan="2"`,
		`data-a="select l1.2"`, "the same everywhere", `<span class="cell none">on its way</span>`,
		"term 3 · not yet on disk"} {
		if !strings.Contains(got, want) {
			t.Errorf("the log lacks %s:\n%s", want, got)
		}
	}
}

func TestTick(t *testing.T) {
	for _, c := range [][2]string{{tick(second / 2), "0.500 s"}, {tick(3 * second), "3 s"}, {tick(12_340_900), "12.340 s"},
		{tick(2*minute + 5*second), "2:05"}, {tick(130 * minute), "2:10:00"}} {
		if c[0] != c[1] {
			t.Errorf("got %q, want %q", c[0], c[1])
		}
	}
}

// busyTimeline is a run with an election, writes, ten quiet seconds and a crash.
func busyTimeline() *wire.Timeline {
	return &wire.Timeline{End: 12 * second,
		Spans: []wire.Span{{From: 0, To: second}, {From: second, To: 12 * second, Term: 3, Leader: "n1"}},
		Marks: []wire.Mark{{At: second, Kind: mark.Election, Text: "n1 was elected"},
			{At: second + 1000, Kind: mark.Election, Text: "again"}, {At: 11_900_000, Kind: mark.Crash, Text: "crash n1"}},
		Writes: []int64{second + 100_000, second + 100_001, 2 * second}}
}

func TestTheTimelineFoldsWhatIsIdle(t *testing.T) {
	tl := busyTimeline()
	s := newScale(tl, 1000, extent{})
	if idle := s.x(11*second) - s.x(3*second); idle > 70 {
		t.Errorf("eight quiet seconds take %.0f of 1000 px", idle)
	}
	last := -1.0
	for at := int64(0); at <= tl.End; at += 50_000 {
		x := s.x(at)
		if x < last {
			t.Fatalf("%d µs stand before what came earlier", at)
		}
		if back := s.at(x); abs64(back-at) > 20_000 {
			t.Errorf("%d µs stand at %.1f px, where %d µs are", at, x, back)
		}
		last = x
	}
	if last >= 1000 {
		t.Error("nothing is left for what has not been computed")
	}
	near := newScale(tl, 1000, s.around(second, 2*second))
	if x := near.x(2*second) - near.x(second); x < 500 {
		t.Errorf("zoomed to a second, it takes %.0f of 1000 px", x)
	}
	if z := (extent{}).by(0.5, 0.2).by(2, 0.5); !z.whole() {
		t.Errorf("zoomed in and out, %v is shown", z)
	}
}

func abs64(v int64) int64 { return max(v, -v) }

func TestTimeline(t *testing.T) {
	if len(glyphs) != int(mark.Fault)+1 {
		t.Errorf("%d kinds of marks are drawn, there are %d", len(glyphs), mark.Fault+1)
	}
	for k, g := range glyphs {
		if g.path == "" {
			t.Errorf("marks of kind %d are not drawn", k)
		}
	}
	tl := busyTimeline()
	s := newScale(tl, 1000, extent{})
	for _, want := range []string{"term 3 · n1 leads", "9.9 s", "press Play"} {
		if got := html(timelineSpans(tl, newScale(tl, 1400, extent{}), false)); !strings.Contains(got, want) {
			t.Errorf("no %q in %s", want, got)
		}
	}
	if got := html(timelineMarks(tl, s)); strings.Count(got, "<g") != 2 || !strings.Contains(got, "2 marks") ||
		strings.Count(got, "h0") != 2 {
		t.Errorf("marks and writes that touch were not put together: %s", got)
	}
	if got := seekText(tl, 1_000_100, 10_000); got != "1.000 s, term 3, n1 leads: n1 was elected" {
		t.Errorf("the slider says %q", got)
	}
	f := three()
	f.Branches = []wire.Branch{{Forked: -1, End: second}, {Forked: 500, End: 2 * second, Text: "crash n2"}}
	f.Branch = 1
	if at := parted(f.Branches, 0, 1); at != 500 {
		t.Errorf("the branches part at %d µs, not where the second began", at)
	}
	if got := html(timelineBranches(f, s)); !strings.Contains(got, `data-a="goto 0"`) || strings.Contains(got, "goto 1") {
		t.Errorf("the other branch is not to be had: %s", got)
	}
}

// TestLoadSheet: an API server's compactor can be started, and stopped where it runs. It is no load of writes.
func TestLoadSheet(t *testing.T) {
	f := three()
	if got := html(loadSheet(f)); !strings.Contains(got, `data-a="do compactor start"`) {
		t.Errorf("nobody can start a compactor: %s", got)
	}
	f.Loads = []wire.Load{{Client: "c2", Compacts: true, Text: "every 5 min"}}
	got := html(loadSheet(f))
	for _, want := range []string{`data-a="do compactor stop --client c2"`, `data-a="do load off" aria-pressed="true"`} {
		if !strings.Contains(got, want) || strings.Contains(got, "compactor start") {
			t.Errorf("want %s in\n%s", want, got)
		}
	}
}

// TestMetricsPanel: what is to be seen is also said, and the stages of a wait fill its bar.
func TestMetricsPanel(t *testing.T) {
	f := three()
	m := &wire.Metrics{
		Member: "n2",
		Charts: []wire.Chart{{Name: "puts", About: "keys written", Metric: "etcd_mvcc_put_total", Now: "7/s",
			Line: "M0 9L9 0", Limit: "M0 5H1000"}},
		Alerts: []wire.Alert{{Name: "etcdNoLeader n2", Firing: true}, {Name: "etcdMembersDown"}},
		Waits: []wire.Wait{{Of: "writes", Stages: []wire.Stage{{Name: "fsync", On: "disk", Text: "3 ms", Took: 3000},
			{Name: "answer", On: "network", Text: "1 ms", Took: 1000}}}},
	}
	got := html(MetricsPanel(m, f))
	for _, want := range []string{
		`data-a="select n2" aria-pressed="true"`, `data-a="select n1" aria-pressed="false"`, `data-a="do metrics n2"`,
		`<code>etcd_mvcc_put_total</code>`,
		`<figcaption>puts<b>7/s</b></figcaption><small>keys written</small>`, `<path class="limit" d="M0 5H1000">`,
		`<b class="pill bad">firing</b><div><b>etcdNoLeader n2</b>`, `<b class="pill">pending</b>`,
		`<rect class="on-disk" x="0" width="747" height="100">`, `<rect class="on-network" x="750" width="247" height="100">`,
		`<li><i class="on-disk"></i>fsync<b>3 ms</b></li>`,
	} {
		if !strings.Contains(got, want) {
			t.Errorf("want %s in\n%s", want, got)
		}
	}
	m.Charts = nil
	if got := html(MetricsPanel(m, f)); !strings.Contains(got, emptyMetrics) {
		t.Errorf("before the first look at the members: %s", got)
	}
}

func TestAnnouncer(t *testing.T) {
	var a Announcer
	f := three()
	f.Timeline.Marks = []wire.Mark{{At: 1, Kind: mark.Crash, Text: "n3 crashed", Seq: 5}}
	if got := a.Sentence(5000, f, false); got != "0.000 s: n3 crashed" {
		t.Errorf("said %q", got)
	}
	f.Timeline.Marks = append(f.Timeline.Marks, wire.Mark{At: 2, Kind: mark.Election, Text: "n1 was elected", Seq: 6})
	if got := a.Sentence(6000, f, false); got != "" {
		t.Errorf("spoke too soon: %q", got)
	}
	if got := a.Sentence(7001, f, false); got != "0.000 s: n1 was elected" {
		t.Errorf("said %q", got)
	}
	if got := a.Sentence(7002, f, true); got != "3.216 s: n1 leads." {
		t.Errorf("a step said %q", got)
	}
	f.Playback.Stopped = "two leaders"
	if a.Alert(f) != "two leaders" || a.Alert(f) != "" {
		t.Error("a violation is said once")
	}
}

func TestConsoleHistory(t *testing.T) {
	var c History
	for _, l := range []string{"a", "b", "b"} {
		c.Add(l)
	}
	for _, step := range []struct {
		by   int
		want string
	}{{-1, "b"}, {-1, "a"}, {-1, "a"}, {1, "b"}, {1, "draft"}, {1, "draft"}} {
		if got := c.Move(step.by, "draft"); got != step.want {
			t.Errorf("moved by %d to %q, want %q", step.by, got, step.want)
		}
	}
	for _, e := range []struct {
		lines []string
		want  string
	}{{nil, "cr"}, {[]string{"crash"}, "crash "}, {[]string{"put", "pause"}, "p"}} {
		if got := completed("cr", e.lines); got != e.want {
			t.Errorf("%v completed to %q, want %q", e.lines, got, e.want)
		}
	}
}

func TestOperations(t *testing.T) {
	for _, c := range []struct {
		o    Operation
		want string
	}{
		{Operation{Verb: "put", Key: "a", Value: "two words", Client: "c1", Endpoint: "n2"},
			`put a "two words" --client c1 --endpoint n2`},
		{Operation{Verb: "get", Key: "a", Consistency: "s"}, "get a --consistency s"},
		{Operation{Verb: "del", Key: "/x", Value: "left over"}, "del /x"},
		{Operation{Verb: "put", Key: "a", Value: "b", Lease: "694d", PrevKV: true}, "put a b --lease 694d --prev-kv"},
		{Operation{Verb: "get", Key: "a", Revision: "7", Prefix: true, PrevKV: true}, "get a --rev 7 --prefix"},
		{Operation{Verb: "watch", Key: "/pods/", Prefix: true, PrevKV: true, Revision: "3", Client: "c2"},
			"watch /pods/ --rev 3 --prefix --prev-kv --client c2"},
		{Operation{Verb: "compaction", Revision: "12", Endpoint: "n1"}, "compaction 12 --endpoint n1"},
		{Operation{Verb: "lease", TTL: "30"}, "lease grant 30"},
		{Operation{Verb: "txn", If: `mod("a") = "0"`, Then: "put a 1; put b 2", Else: " ", Client: "c1"},
			`txn if 'mod("a") = "0"' then "put a 1" "put b 2" --client c1`},
	} {
		if got := c.o.Command(); got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		} else if _, err := script.Parse(got); err != nil {
			t.Errorf("%q is no command: %v", got, err)
		}
	}
}

// TestTheStoresPanelsEscapeAndName: keys and values are whatever a client wrote, and every box, bar and slider has a
// name.
func TestTheStoresPanelsEscapeAndName(t *testing.T) {
	k := &wire.Keys{Member: "n1", Revision: 9, Compacted: 5, Read: 6, First: 1, Last: 9, Next: "<z>",
		Heads: []wire.Head{{Name: "n1", Revision: 9}, {Name: "n2"}},
		Rows: []wire.KeyRow{{Key: "<q>", Value: "<i>", Found: true, Since: 2, Versions: []wire.KeyVersion{
			{Revision: 2, Number: 1, Fate: wire.VersionGone, Title: "dropped"},
			{Revision: 4, Number: 3, Fate: wire.VersionKept, Title: "revision 4"}, {Revision: 8, Title: "deleted"}}}}}
	f := three()
	f.Grants = []string{"694d"}
	f.Why = &wire.Why{Subject: wire.ParseSelection("v4 <q>")}
	w := &wire.Watches{Rows: []wire.Watch{{Name: "c1 watch 1", Range: "<w>", Queued: 2, Resumes: 1, Err: "<e>",
		Select: wire.ParseSelection("w1.1")}}, Notifications: []wire.Notification{{Watch: "c1 watch 1", Text: "PUT\n<k>"}}}
	l := &wire.Leases{Member: "n1", Counts: true,
		Rows: []wire.Lease{{ID: "694d", TTL: 30, Left: 9_000_000, Keys: []string{"<l>"}}, {ID: "1", Left: -1}}}
	d := &wire.Databases{Alarms: []string{"NOSPACE of n1"},
		Rows: []wire.Database{{Name: "n1", Up: true, Size: 20480, InUse: 4096, Max: 1 << 31}, {Name: "n2"}}}
	pages := [][]Node{KeysPanel(k, f), WatchesPanel(w, f), LeasesPanel(l, f), DatabasesPanel(d, f)}
	for verb := range opTitles {
		pages = append(pages, opSheet(f, Operation{Verb: verb, Key: "<k>"}))
	}
	all := ""
	for _, p := range pages {
		all += html(p)
	}
	for _, tag := range []string{"<q>", "<i>", "<w>", "<e>", "<k>", "<l>", "<z>"} {
		if strings.Contains(all, tag) {
			t.Errorf("%s is markup", tag)
		}
	}
	for _, want := range []string{`aria-label="revision 4"`, `class="ver kept on"`, "expired, on its way out",
		`aria-label="Time left of lease 694d" max="30000" value="9000"`,
		"alarm NOSPACE of n1", `data-a="do alarm disarm"`, `data-a="do defrag --endpoint n1"`, "20 kB of 2.1 GB",
		`for="key-rev"`, `id="op-lease"`, `data-a="look from &lt;z&gt;"`} {
		if !strings.Contains(all, want) {
			t.Errorf("no %s", want)
		}
	}
}

func TestWhatTheFormForAFreshRunSays(t *testing.T) {
	for want, got := range map[string]string{
		"members=3 clients=2 preset=article seed=7": freshText("3", "2", "article", "7", "", nil),
		"members=5 clients=1 preset=wan off=pre-vote,check-quorum snapshot-count=20 catch-up=5": freshText("5", "1", "wan",
			"", snapshotChoices[1].settings,
			[]string{"pre-vote", "check-quorum"}),
	} {
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestAMachineOutsideOfTheClusterIsStartedNotRestarted(t *testing.T) {
	f := three()
	f.Members = append(f.Members, wire.Member{Name: "n4", Role: wire.RoleDown, Standing: wire.StandsBy,
		Note: wire.Note{Text: "stands by: no member yet"}},
		wire.Member{Name: "n5", Role: wire.RoleDown, Standing: wire.Removed, Note: wire.Note{Text: "removed for good"}})
	if text := html(menuFor(f, "n4")); !strings.Contains(text, "do restart n4") || strings.Contains(text, "crash") {
		t.Errorf("the menu of n4: %s", text)
	}
	if text := html(menuFor(f, "n5")); strings.Contains(text, "restart") {
		t.Errorf("the menu of n5: %s", text)
	}
	f.Members[3].Standing = wire.Awaited
	if text := html(adderSheet(f)); !strings.Contains(text, "do member add n6 --learner") ||
		!strings.Contains(text, "Start n4") {
		t.Errorf("the sheet: %s", text)
	}
	f.Members[3].Standing = wire.StandsBy
	if text := html(adderSheet(f)); !strings.Contains(text, "do member add n4 --learner") ||
		strings.Contains(text, "Start n") {
		t.Errorf("the sheet: %s", text)
	}
}

// TestEverySettingCanBeChosen holds the form for a new run to the table of settings: a new one needs a place there.
func TestEverySettingCanBeChosen(t *testing.T) {
	asked := map[string]bool{"members": true, "clients": true, "preset": true, "seed": true, "off": true,
		"snapshot-count": true, "catch-up": true} // by fields of their own
	for _, a := range advancedSettings {
		asked[a.key] = true
	}
	for _, s := range script.Settings() {
		if !asked[s.Key] {
			t.Errorf("the form does not ask for %s", s.Key)
		}
	}
}

// TestTheBandFollowsTheHand lets a run go on after its timeline was laid out: the band ends where the hand is.
func TestTheBandFollowsTheHand(t *testing.T) {
	tl := &wire.Timeline{End: second, Spans: []wire.Span{{To: second, Term: 2, Leader: "n1"}}}
	s := newScale(tl, 1000, extent{})
	if got := html(timelineHead(tl, tl.End, s)); strings.Contains(got, "<rect") {
		t.Errorf("the band has not grown, but is drawn again: %s", got)
	}
	tl.End += second / 10
	tl.Spans[0].To = tl.End
	band := regexp.MustCompile(`<rect x="([0-9.]+)"[^>]* width="([0-9.]+)"`)
	m := band.FindStringSubmatch(html(timelineHead(tl, tl.End, s)))
	if m == nil {
		t.Fatal("the band does not follow")
	}
	x, _ := strconv.ParseFloat(m[1], 64)
	w, _ := strconv.ParseFloat(m[2], 64)
	if hand := s.x(tl.End); x+w < hand-0.1 || x+w > hand+0.1 || x > s.x(second) {
		t.Errorf("the band goes on from %v to %v, the hand is at %v", x, x+w, hand)
	}
}

// TestTimesDoNotOverlap: the time of the hand takes the room of those under the timeline, on whichever side it stands.
func TestTimesDoNotOverlap(t *testing.T) {
	tl := &wire.Timeline{End: 40 * second}
	for i := int64(0); i <= 40; i++ {
		tl.Writes = append(tl.Writes, i*second)
	}
	s := newScale(tl, 700, extent{})
	place := regexp.MustCompile(`x="([0-9.]+)"[^>]*text-anchor="middle"`)
	for now := int64(0); now <= 40*second; now += second / 2 {
		from, to := s.x(now)+9, s.x(now)+9+60
		if strings.Contains(html(timelineHead(tl, now, s)), `text-anchor="end"`) {
			from, to = s.x(now)-9-60, s.x(now)-9
		}
		for _, m := range place.FindAllStringSubmatch(html(timelineTicks(s, now)), -1) {
			if x, _ := strconv.ParseFloat(m[1], 64); x+20 > from && x-20 < to {
				t.Errorf("at %d ms a time at %v lies under that of the hand, %v to %v", now/1000, x, from, to)
			}
		}
	}
}

func TestAQuestionThatTheRunDoesNotDecide(t *testing.T) {
	card := &wire.LessonCard{Step: wire.Explain, Options: make([]wire.LessonOption, 3)}
	for held := range card.Options {
		if page := html(lessonCard(card, nil, false)); strings.Contains(page, "not decide") == (held == 1) {
			t.Errorf("%d answers came true: %s", held, page)
		}
		card.Options[held].Held = true
	}
	card.Options, card.StopsAll = card.Options[:1], 1
	if page := html(lessonCard(card, nil, false)); strings.Contains(page, "it was so") {
		t.Errorf("a run that has missed a stop decides: %s", page)
	}
}

// TestTheMapOfLessons offers the first lesson that is not done, and a lesson the first such behind itself.
func TestTheMapOfLessons(t *testing.T) {
	list := lessonList{learned: []string{"S1", "D1"}}
	list.read("S1 start 2 core One\nS2 start 2 core Two words\nD1 debug 3 deeper Three\nD2 debug 3 core Four\n")
	page := html(lessonMap(&list))
	for _, want := range []string{"Take: Two words", "Start here</b> 1 of 2 done", "deeper · 3 min"} {
		if !strings.Contains(page, want) {
			t.Errorf("no %q in %s", want, page)
		}
	}
	if next := list.behind("S2"); next.id != "D2" || list.behind("D2") != nil {
		t.Errorf("behind S2 comes %+v", next)
	}
}
