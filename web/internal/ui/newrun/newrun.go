// Package newrun is the dialog that starts a run with other settings.
package newrun

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/wire"
)

// advanced are the settings that are typed as text.
var advanced = [...]struct{ key, label string }{
	{"heartbeat-interval", tr.Mark("Heartbeat interval (ms)")},
	{"election-timeout", tr.Mark("Election timeout (ms)")},
	{"peer-rtt", tr.Mark("Round trip between members")},
	{"client-rtt", tr.Mark("Round trip to clients")},
	{"fsync", tr.Mark("Median fsync time")},
	{"fsync-p99", tr.Mark("p99 fsync time")},
	{"quota", tr.Mark("Database quota")},
	{"auto-compaction", tr.Mark("Automatic compaction")},
	{"limits", tr.Mark("Size limits for keys and values")},
	{"memory", tr.Mark("Memory for this run")},
	{"progress-notify", tr.Mark("Watch progress interval")},
	{"client-port", tr.Mark("Client port")},
	{"tcp-backoff", tr.Mark("TCP backoff after a partition")},
	{"corrupt-check-time", tr.Mark("Corruption check interval")},
	{"initial-corrupt-check", tr.Mark("Corruption check at startup")},
	{"compact-hash-check", tr.Mark("Compaction hash check")},
	{"compact-hash-check-time", tr.Mark("Compaction hash check interval")},
}

// Form returns the dialog's contents, filled in like the current run. The value of each radio button is a setting.
func Form(c *wire.Catalog, r *wire.Run) []h.Node {
	presets := h.El("div", h.Class("choices"))
	for _, p := range c.Presets {
		presets.Add(choice("radio", "preset", p.Name, p.Name == r.Preset, widget.PresetName(p.Name), p.Text))
	}
	settings := h.El("div", h.Class("settings"))
	for _, a := range advanced {
		s := script.SettingOf(a.key)
		placeholder := cmp.Or(s.Default, tr.T("as in the preset"))
		switch a.key {
		case "memory":
			placeholder = cmp.Or(c.Memory, placeholder)
		case "tcp-backoff":
			placeholder = tr.T("as in the preset")
		}
		settings.Add(h.El("label", h.Title(tr.Lookup(s.Text)), tr.Lookup(a.label),
			widget.Setting(a.key, h.Attr("placeholder", placeholder))))
	}
	rules := h.El("div", h.Class("choices"),
		widget.Note(tr.T("Turn off a rule to see what it protects against. The checks report what breaks.")))
	for _, rule := range c.Switches {
		rules.Add(choice("checkbox", "off", rule.Name, slices.Contains(r.Modified, rule.Name), rule.Name, rule.Sentence))
	}
	forCluster := h.Class("for-cluster")
	return h.List(startingPoints(r),
		h.El("div", forCluster, h.Button(action.StartingLogs, tr.T("Set up Raft logs…")), importField(),
			placements(r),
			h.El("div", h.Class("for-one-site"), fieldset(tr.T("Members"), numbers("members", sim.MaxMembers, r.Members)))),
		h.El("div", h.Class("side-by-side"), fieldset(tr.T("Clients"), numbers("clients", sim.MaxClients, r.Clients)),
			fieldset(tr.T("etcd version"), versions())),
		widget.Note(tr.T("The versions behave almost alike. 3.7 adds streamed reads and drops the experimental flags.")),
		h.El("div", forCluster, fieldset(tr.T("Network, disks and timeouts"), presets)),
		h.El("details", forCluster, h.El("summary", tr.T("Advanced settings")),
			widget.Check("checkbox", tr.T("Take a snapshot every 20 entries instead of every 10,000"), false,
				h.ID("fresh-snapshots")), settings,
			h.El("details", h.Flag("open", len(r.Modified) > 0), h.El("summary", tr.T("Turn off protocol rules")), rules)),
		h.El("div", h.Class("row"), h.El("label", h.Class("field"), tr.T("Seed"), widget.Setting("seed", h.ID("fresh-seed"),
			h.Attr("inputmode", "numeric"), h.Attr("value", strconv.FormatUint(r.Seed, 10)))),
			h.Button(action.NewSeed, tr.T("Randomize"))),
		widget.Note(tr.T("The same seed and settings always produce the same run.")),
		h.El("div", h.ID("fresh-problem"), h.Role("alert")),
		widget.Foot(widget.Submit("ok", h.Class("primary"), tr.T("Start")), widget.Submit("cancel", tr.T("Cancel"))))
}

func fieldset(legend string, content h.Node) h.Node {
	return h.El("fieldset", h.El("legend", legend), content)
}

func choice(kind, name, value string, checked bool, title, about string) h.Node {
	return h.El("label", h.Class("choice"), widget.Input(kind, h.Attr("name", name), h.Attr("value", value),
		h.Flag("checked", checked)), h.El("b", title), h.El("span", keepUnits(about)))
}

// keepUnits prevents a line break within a range of numbers, or before its unit.
func keepUnits(text string) string {
	for digit := '0'; digit <= '9'; digit++ {
		text = strings.ReplaceAll(text, string(digit)+" ", string(digit)+"\u00a0")
	}
	return strings.ReplaceAll(text, "–", "–\u2060")
}

func versions() h.Node {
	row := h.El("div", h.Class("number"))
	for _, v := range version.Etcds() {
		row.Add(widget.Check("radio", v.String(), v == version.LatestEtcd(), h.Attr("name", "version"),
			h.Attr("value", v.String())))
	}
	return row
}

func numbers(name string, most, chosen int) h.Node {
	row := h.El("div", h.Class("number"))
	for i := 1; i <= most; i++ {
		n := strconv.Itoa(i)
		row.Add(widget.Check("radio", n, i == chosen, h.Attr("name", name), h.Attr("value", n),
			h.Flag("autofocus", i == chosen)))
	}
	return row
}

// Config returns the form's answers as the engine takes them. Settings are key=value, and empty ones are left out.
func Config(settings, off []string, frequentSnapshots bool) string {
	settings = slices.DeleteFunc(append(settings, "off="+strings.Join(off, ",")),
		func(setting string) bool { return strings.HasSuffix(setting, "=") })
	if frequentSnapshots {
		settings = append(settings, "snapshot-count=20", "catch-up=5")
	}
	return strings.Join(forSites(forHosts(settings)), " ")
}
