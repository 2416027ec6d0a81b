package newrun

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/etcdconf"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
)

// importField is where an operator pastes a configuration.
func importField() h.Node {
	return h.El("details", h.ID("fresh-own"), h.Class("own"),
		h.El("summary", tr.T("Use your own cluster's configuration")),
		h.El("label", tr.T("Paste or drop a static pod manifest, an etcd config file, a systemd unit, ETCD_* variables "+
			"or a command line."), h.El("textarea", h.ID("fresh-import"), h.Attr("rows", "5"), h.Attr("spellcheck", "false"),
			h.Attr("autocapitalize", "off"), h.Attr("placeholder", "etcd --name cp-1 --election-timeout 2500 …"))),
		h.El("div", h.ID("fresh-imported"), h.Role("status")))
}

// Imported is a pasted configuration.
type Imported struct {
	etcdconf.Import
	Problem error
}

// Import reads a configuration. An empty text is no problem and has no settings.
func Import(text string) Imported {
	if strings.TrimSpace(text) == "" {
		return Imported{}
	}
	imp, err := etcdconf.Read(text)
	return Imported{imp, err}
}

// Members returns the size of the cluster, or 0 if there is no usable configuration.
func (i Imported) Members() int {
	cfg, err := config.Parse(i.Pairs)
	if err != nil || len(i.Pairs) == 0 {
		return 0
	}
	return cfg.Members
}

// Settings returns the settings as key=value, apart from the three that the form has buttons for.
func (i Imported) Settings() (list []string) {
	for _, p := range i.Pairs {
		if p.Key != "members" && p.Key != "preset" && p.Key != "version" {
			list = append(list, p.Key+"="+p.Value)
		}
	}
	return list
}

// Report says which flags are used and which are ignored, or what is wrong.
func (i Imported) Report() (report []h.Node) {
	if len(i.Refusals) > 0 {
		reasons := h.El("ul")
		for _, reason := range i.Refusals {
			reasons.Add(h.El("li", tr.Of(reason)))
		}
		report = h.List(h.El("p", h.Class("wrong"), tr.T("etcd would not start with this configuration:")), reasons)
	} else if i.Problem != nil {
		report = h.List(h.El("p", h.Class("wrong"), tr.Error(i.Problem)))
	}
	if i.Problem != nil || len(i.Pairs) == 0 {
		return report
	}

	used, ignored := h.El("ul"), h.El("ul")
	for _, p := range i.Used {
		used.Add(h.El("li", h.El("code", "--"+p.Key+"="+p.Value)))
	}
	var reasons []string
	flags := map[string][]string{}
	for _, x := range i.Ignored {
		reason := tr.Of(x.Reason)
		flags[reason] = append(flags[reason], "--"+x.Flag)
		if !slices.Contains(reasons, reason) {
			reasons = append(reasons, reason)
		}
	}
	for _, reason := range reasons {
		ignored.Add(h.El("li", h.El("code", strings.Join(flags[reason], " ")), h.El("span", reason)))
	}

	start := widget.Submit("ok", h.Class("primary"), tr.T("Start this cluster"))
	if len(i.Refusals) > 0 {
		start = widget.Submit("ok", tr.T("Simulate it anyway"))
	}
	report = append(report, start)
	for _, note := range i.Notes {
		report = append(report, h.El("p", tr.Of(note)))
	}
	report = append(report, h.El("h3", tr.T("Used (%d)", len(i.Used))), used,
		widget.Note(tr.T("These values become part of the run, and of any link that you share."), " ",
			tr.T("You can change the etcd version below.")))
	if len(reasons) > 0 {
		report = append(report, h.El("h3", tr.T("Ignored (%d)", len(i.Ignored))), ignored)
	}
	return report
}

// Check returns what is wrong with the settings that Config has put together.
func (i Imported) Check(settings string) error {
	if len(settings) > script.LineBytesMax {
		return msg.Errorf("The settings are %d bytes long. The limit is %d.", len(settings), script.LineBytesMax)
	}
	var pairs []config.Pair
	for setting := range strings.FieldsSeq(settings) {
		key, value, _ := strings.Cut(setting, "=")
		pairs = append(pairs, config.Pair{Key: key, Value: value})
	}
	cfg, err := config.Parse(pairs)
	if err != nil {
		return err
	}
	return i.CheckVersion(cfg.Version)
}
