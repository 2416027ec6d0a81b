package editor

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/fact"
	"github.com/etcdscope/etcdscope/web/internal/narrate/cmdtext"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

const (
	keysMost  = 4
	valueMost = 32 // characters
)

// fact returns a fact's value, or "" if it has none.
func (m *Moment) fact(name string) string {
	value, err := fact.Named(name, m.Run.Fact)
	if err != nil || value == "none" {
		return ""
	}
	return value
}

// valueMenu lists what a caption can quote. Each item's text is what to insert.
func (m *Moment) valueMenu() (items []Item) {
	title := tr.T("Cluster")
	add := func(label, name string) {
		if value := m.fact(name); value != "" {
			items = append(items, Item{Group: title, Label: label, Detail: tr.Clip(value, valueMost), Text: "{" + name + "}"})
		}
	}
	for _, l := range m.Document.Sliders() {
		items = append(items, Item{Group: tr.T("Sliders"), Label: "$" + l.Name(), Text: "${" + l.Name() + "}"})
	}

	add(tr.T("Leader"), "leader")
	add(tr.T("Term"), "term")
	add(tr.T("Revision"), "revision")
	add(tr.T("Latest time without a leader (ms)"), "leaderless|n")
	keys := cmdtext.Names(m.Run.World()).Keys
	for _, key := range keys[:min(len(keys), keysMost)] {
		if !strings.ContainsAny(key, " {}|$`") {
			add(tr.T("Value of %s", key), "value "+key)
		}
	}

	for _, c := range m.Frame.Clients {
		title = c.Name
		add(tr.T("Last request's latency (ms)"), c.Name+".took|n")
		add(tr.T("Last request's error"), c.Name+".error")
		if m.fact(c.Name+".events") != "0" {
			add(tr.T("Watch events received"), c.Name+".events|n")
		}
	}

	key, _ := m.example()
	for _, member := range m.Frame.Members {
		title = member.Name
		add(tr.T("Role"), title+".role")
		add(tr.T("Term"), title+".term")
		add(tr.T("Commit index"), title+".commit")
		add(tr.T("Last index"), title+".last")
		add(tr.T("Value of %s", key.Value), title+".value "+key.Value)
		add(tr.T("Database size"), title+".metric etcd_mvcc_db_total_size_in_bytes|size")
		add(tr.T("Database size in use"), title+".metric etcd_mvcc_db_total_size_in_use_in_bytes|size")
	}
	return items
}
