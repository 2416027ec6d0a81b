package tables

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/internal/ui/fixture"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/wire"
)

func TestLogCells(t *testing.T) {
	l := &wire.Log{First: 3, Last: 4, Before: wire.Fold{From: 1, To: 2, Text: "start-up", Same: true,
		Select: wire.ParseSelection("l1.2")}, Rows: []wire.LogRow{{Name: "n1", Role: wire.RoleLeader, Cells: []wire.Cell{
		{Index: 3, Term: 2, Kind: wire.NormalEntry, Text: "a = <1>", State: wire.Applied, Title: "entry 3 puts a"},
		{Index: 4, Term: 3, Kind: wire.EmptyEntry, Text: "a term begins", State: wire.Written}}},
		{Name: "n2", Cells: []wire.Cell{{Index: 3}, {Index: 4, Text: "on its way"}}}}}
	got := h.HTML(Log(l, &wire.Frame{Why: &wire.Why{Subject: wire.ParseSelection("l1.4")}}))
	for _, want := range []string{`data-a="select l1.3"`, `class="cell t2 applied"`, "a = &lt;1&gt;",
		`class="cell t3 written on"`, `title="entry 3 puts a"`, `scope="row"`, "entries 1–2", `rowspan="2"`,
		`data-a="select l1.2"`, "identical on all members", `<span class="cell none">on its way</span>`,
		"term 3 · not yet on disk"} {
		if !strings.Contains(got, want) {
			t.Errorf("the log lacks %s:\n%s", want, got)
		}
	}
}

// TestMetricsPanel: what is to be seen is also said, and the stages of a wait fill its bar.
func TestMetricsPanel(t *testing.T) {
	f := fixture.Three()
	m := &wire.Metrics{
		Member: "n2",
		Charts: []wire.Chart{{Name: "puts", About: "keys written", Metric: "etcd_mvcc_put_total", Now: "7/s",
			Line: "M0 9L9 0", Limit: "M0 5H1000"}},
		Alerts: []wire.Alert{{Name: "etcdNoLeader n2", Firing: true}, {Name: "etcdMembersDown"}},
		Waits: []wire.Wait{{Of: "writes", Stages: []wire.Stage{{Name: "fsync", On: "disk", Text: "3 ms", Took: 3000},
			{Name: "answer", On: "network", Text: "1 ms", Took: 1000}}}},
	}
	got := h.HTML(Metrics(m, f))
	for _, want := range []string{
		`data-a="select n2" aria-pressed="true"`, `data-a="select n1" aria-pressed="false"`, `data-a="do metrics n2"`,
		`<code>etcd_mvcc_put_total</code>`,
		`<figcaption>puts<b>7/s</b></figcaption><small>keys written</small>`, `<path class="limit" d="M0 5H1000">`,
		`<span class="pill bad">firing</span><div><b>etcdNoLeader n2</b>`, `>pending</span>`,
		`<rect class="on-disk" x="0" width="747" height="100">`, `<rect class="on-network" x="750" width="247" height="100">`,
		`<li><i class="on-disk"></i>fsync<b>3 ms</b></li>`,
	} {
		if !strings.Contains(got, want) {
			t.Errorf("want %s in\n%s", want, got)
		}
	}
	m.Charts = nil
	if got := h.HTML(Metrics(m, f)); !strings.Contains(got, "no samples yet") {
		t.Errorf("before the first look at the members: %s", got)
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
	f := fixture.Three()
	f.Grants = []string{"694d"}
	f.Why = &wire.Why{Subject: wire.ParseSelection("v4 <q>")}
	w := &wire.Watches{Rows: []wire.Watch{{Name: "c1 watch 1", Range: "<w>", Queued: 2, Resumes: 1, Err: "<e>",
		Select: wire.ParseSelection("w1.1")}}, Notifications: []wire.Notification{{Watch: "c1 watch 1", Text: "PUT\n<k>"}}}
	l := &wire.Leases{Member: "n1", Counts: true,
		Rows: []wire.Lease{{ID: "694d", TTL: 30, Left: 9_000_000, Keys: []string{"<l>"}}, {ID: "1", Left: -1}}}
	d := &wire.Databases{Alarms: []string{"NOSPACE of n1"},
		Rows: []wire.Database{{Name: "n1", Up: true, Size: 20480, InUse: 4096, Max: 1 << 31}, {Name: "n2"}}}
	pages := [][]h.Node{Keys(k, f), Watches(w, f), Leases(l, f), Databases(d, f)}
	all := ""
	for _, p := range pages {
		all += h.HTML(p)
	}
	for _, tag := range []string{"<q>", "<i>", "<w>", "<e>", "<k>", "<l>", "<z>"} {
		if strings.Contains(all, tag) {
			t.Errorf("%s is markup", tag)
		}
	}
	for _, want := range []string{`aria-label="revision 4"`, `class="ver kept on"`, "expired, being revoked",
		`aria-label="Time left on lease 694d" max="30000" value="9000"`,
		"Alarm: NOSPACE of n1", `data-a="do alarm disarm"`, `data-a="do defrag --endpoint n1"`, "20 kB of 2.1 GB",
		`for="key-rev"`, `data-a="look from &lt;z&gt;"`} {
		if !strings.Contains(all, want) {
			t.Errorf("no %s", want)
		}
	}
}

// TestNobodyWatchesButAPIServers: their watches are told of where those of clients are listed.
func TestNobodyWatchesButAPIServers(t *testing.T) {
	f := fixture.Three()
	if text := h.HTML(Watches(&wire.Watches{}, f)); strings.Contains(text, "table kubernetes") {
		t.Errorf("without an API server: %s", text)
	}
	f.Servers = []wire.Server{{Name: "a1", Up: true, Endpoint: "n1"}}
	if text := h.HTML(Watches(&wire.Watches{}, f)); !strings.Contains(text, "table kubernetes") {
		t.Errorf("with an API server: %s", text)
	}
}

// TestTheKubernetesPanelComparesLoads: it begins with an offer, and then has a row for each who is somewhere.
func TestTheKubernetesPanelComparesLoads(t *testing.T) {
	f := fixture.Three()
	if text := h.HTML(Kubernetes(&wire.Kubernetes{}, f)); !strings.Contains(text, "do apiserver add") {
		t.Errorf("without an API server: %s", text)
	}
	f.Servers = []wire.Server{{Name: "a1", Up: true, Endpoint: "n1"}}
	late := wire.VersionRow{Who: "c2", About: "informer of pods", Version: 7, Behind: "over 100", Watch: "410 Gone",
		Tone: wire.Bad, Select: wire.ParseSelection("c2")}
	text := h.HTML(Kubernetes(&wire.Kubernetes{Rows: []wire.VersionRow{late},
		Scale: wire.VersionScale{Newest: 200, Cached: 100, Gone: []wire.VersionRow{late}, Text: "It has gone."},
		Asked: []wire.Asked{{Client: "c1", About: "list pods 20/s at a1", Answered: 17, Newest: "41 ms"}},
		Load: wire.CacheLoad{Resource: "pod", Cached: wire.EtcdLoad{Watches: 7, Messages: 1},
			Direct: wire.EtcdLoad{Watches: 1000, Messages: 1000, Bytes: 250_000}}}, f))
	for _, want := range []string{"✕ 410 Gone", "informer of pods", "It has gone.", "Messages per new pod", "1,000",
		"250", "list pods 20/s at a1", "41 ms"} {
		if !strings.Contains(text, want) {
			t.Errorf("%q is missing: %s", want, text)
		}
	}
}
