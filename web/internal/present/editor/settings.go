package editor

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// named is a value of a line, and what a menu calls it.
type named struct{ value, label, detail string }

var views = []named{
	{"cluster", msg.Mark("Cluster"), msg.Mark("members and their logs")},
	{"cluster network brief", msg.Mark("Network"), msg.Mark("members and messages")},
	{"cluster log", msg.Mark("Log"), msg.Mark("each member's entries")},
	{"raft", "Raft", msg.Mark("terms, votes and checks")},
	{"quorum", msg.Mark("Quorum"), msg.Mark("which members are up")},
	{"programs", msg.Mark("Leases"), msg.Mark("services, locks and elections")},
	{"keys", msg.Mark("Keys"), msg.Mark("values by revision")},
	{"watches events", msg.Mark("Watches"), msg.Mark("what watchers receive")},
	{"disk", msg.Mark("Disk"), msg.Mark("the database file")},
	{"latency", msg.Mark("Latency"), msg.Mark("where a write spends its time")},
	{"kubernetes brief", "Kubernetes", msg.Mark("from kubectl to the pods")},
	{"sequence", msg.Mark("Sequence"), msg.Mark("messages in order")},
	{"metrics", msg.Mark("Metrics"), msg.Mark("charts")},
	{"logs", msg.Mark("Logs"), msg.Mark("etcd's log lines")},
	{"certificates", msg.Mark("Certificates"), msg.Mark("what each connection checks")},
	{"access", msg.Mark("Access"), msg.Mark("which keys each user may use")},
	{"console", msg.Mark("Console"), msg.Mark("commands and their output")},
}

// ViewName returns what the menu calls a view, or else the first word of its line.
func ViewName(view string) string {
	id, _ := walkthrough.FirstWord(view)
	for _, wanted := range []string{view, id, id + " brief", id + " events"} {
		if i := slices.IndexFunc(views, func(v named) bool { return v.value == wanted }); i >= 0 {
			return tr.Lookup(views[i].label)
		}
	}
	return id
}

func (m *Moment) viewMenu() (items []Item) {
	verb := string(walkthrough.View)
	for _, v := range append(slices.Clone(views), m.timeline()) {
		items = append(items, Item{Label: tr.Lookup(v.label), Detail: tr.Lookup(v.detail), Verb: verb, Text: v.value,
			Checked: v.value == m.View})
	}
	return append(items, Item{Label: tr.T("Another view, or options…"), Verb: verb, Text: "%s",
		Fields: []Field{{tr.T("View"), m.View}}})
}

// timeline returns a timeline that is long enough for the run so far.
func (m *Moment) timeline() named {
	lanes := "members"
	if strings.Contains(m.Document.String(), "lease grant") {
		lanes = "lease"
	}
	key, _ := m.example()
	if !strings.ContainsAny(key.Value, " \t$") {
		lanes += " c1 key:" + key.Value
	}
	seconds := int(m.Run.World().Now()/sim.Second) + 1
	return named{"timeline " + strconv.Itoa(seconds) + "s " + lanes, msg.Mark("Timeline"), msg.Mark("what happened when")}
}

var presets = []named{
	{"etcd", msg.Mark("etcd's defaults"), msg.Mark("elections take 1–2 s")},
	{"article", msg.Mark("Fast elections"), "150–300 ms"},
	{"raft", msg.Mark("The Raft paper"), msg.Mark("no pre-vote, and short logs")},
}

func (m *Moment) clusterMenu() (items []Item) {
	given := strings.Fields(m.Document.Start().Value(walkthrough.Config))
	add := func(title, key string, choice named) {
		pair := key + "=" + choice.value
		isGiven := slices.ContainsFunc(given, func(other string) bool { return strings.HasPrefix(other, key+"=") })
		isDefault := key == "preset" && choice.value == script.SettingOf(key).Default
		items = append(items, Item{Group: title, Label: tr.Lookup(choice.label), Detail: tr.Lookup(choice.detail),
			Text: "config " + pair, Checked: slices.Contains(given, pair) || isDefault && !isGiven})
	}
	for n := range strings.FieldsSeq("1 2 3 4 5 7") {
		add(tr.T("Members"), "members", named{value: n, label: n})
	}
	items = append(items, m.placementItems()...)
	for n := range strings.FieldsSeq("1 2 3 4") {
		add(tr.T("Clients"), "clients", named{value: n, label: n})
	}
	for _, preset := range presets {
		add(tr.T("Settings"), "preset", preset)
	}
	return append(items, group(tr.T("Settings"),
		command(tr.T("Database quota…"), "config quota=%s", Field{tr.T("Size"), "1MiB"}),
		command(tr.T("Seed…"), "config seed=%s", Field{tr.T("Seed"), "2"}))...)
}

var readerControls = []named{
	{value: "commands", label: msg.Mark("See every command")},
	{value: "put", label: msg.Mark("Write keys")},
	{value: "get", label: msg.Mark("Read keys")},
	{value: "crash", label: msg.Mark("Crash members")},
	{value: "partition", label: msg.Mark("Isolate the leader")},
	{value: "compact", label: msg.Mark("Compact the history")},
	{value: "console", label: msg.Mark("Type any command")},
	{value: "scrub", label: msg.Mark("Rewind a step")},
	{value: "repeat", label: msg.Mark("Play all steps in a loop")},
}

func (m *Moment) controlsMenu() (items []Item) {
	given := strings.Fields(strings.ReplaceAll(m.Document.Start().Value(walkthrough.Controls), ",", " "))
	for _, c := range readerControls {
		toggled := slices.DeleteFunc(slices.Clone(given), func(name string) bool { return name == c.value })
		isOn := len(toggled) < len(given)
		if !isOn {
			toggled = append(toggled, c.value)
		}
		items = append(items, Item{Label: tr.Lookup(c.label), Verb: string(walkthrough.Controls),
			Text: strings.Join(toggled, " "), Checked: isOn})
	}
	return group(tr.T("Readers can also"), items...)
}

func (m *Moment) sliderMenu() (items []Item) {
	const lineMost = 60
	for i, n := range m.Step.Numbers() {
		items = append(items, Item{Label: n.Digits, Detail: tr.Clip(n.Before+"…"+n.After, lineMost),
			Verb: walkthrough.MakeSlider, Index: i})
	}
	return group(tr.T("Which number should readers change?"), items...)
}
