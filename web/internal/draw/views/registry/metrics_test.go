package registry_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/internal/draw/views/metrics"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/scene"
)

// fsyncLabels returns the texts of the Metrics view, with only its fsync chart.
func (u *user) fsyncLabels() (shown string) {
	decoded, err := registry.Decode(u.frame)
	if err != nil {
		u.t.Fatal(err)
	}
	m := decoded.(*metrics.Model)
	m.Charts = slices.DeleteFunc(m.Charts, func(c readings.Chart) bool { return !strings.Contains(c.Metric, "fsync") })
	for _, l := range labelsOf(registry.Draw(m, u.frame, scene.Size{W: 390, H: 300}, nil)) {
		shown += "|" + l.text
	}
	return shown + "|"
}

// TestASlowDiskStaysTheWorst has a disk so slow that some scrapes find no finished fsync.
func TestASlowDiskStaysTheWorst(t *testing.T) {
	u := open(t, "metrics")
	u.run("config preset=etcd\ntimeout n3\nrun 1s\nload 5/s\nrun 5s\ndisk n2 slow 600\nrun 20s")
	u.click("All metrics")
	for range 120 {
		u.run("run 250ms")
		if shown := u.fsyncLabels(); !strings.Contains(shown, "|n2: ") || !strings.Contains(shown, "|n2|n1 n3|") {
			t.Errorf("the chart shows %s", shown)
		}
	}
	u.run("crash n2\nrun 2s")
	if strings.Contains(u.fsyncLabels(), "|n2: ") {
		t.Error("a member that is down has a value")
	}
}

func TestMetricsOpensOnOneChart(t *testing.T) {
	u := openPage(t, "metrics")
	charts := func() (n int) {
		for _, s := range u.draw(desktop).Shapes {
			if strings.HasPrefix(s.ID, "chart ") {
				n++
			}
		}
		return n
	}
	first := charts()
	u.click("All metrics")
	all := charts()
	u.click("Storage")
	u.click("Writes")
	if first != 1 || all != 6 || charts() != 1 {
		t.Errorf("it has %d charts at first, %d on the overview and %d on return", first, all, charts())
	}

	u.run("load 100/s\nrun 3s\ncrash leader\nrun 5s")
	u.sees("100/s", "the cluster could not write")
}

func TestTheFirstChartsCaptionIsAboutWrites(t *testing.T) {
	u := open(t, "metrics")
	u.run("config preset=etcd\nrun until leader\nrun 10s")
	u.sees("is averaging less than one write per second")
	u.run("load 20/s\nrun 10s")
	u.sees("is averaging about 20 writes per second")

	for _, c := range []struct{ script, headline string }{
		{"crash leader\nrun 15s", "Writes stopped for"},
		{"crash leader\nrun 15s", "The cluster cannot write"},
	} {
		u.run(c.script)
		own, headline := u.draw(desktop).Caption.Text, u.frame.Story.Verdict.Headline.Text
		if own != "" || !strings.Contains(headline, c.headline) {
			t.Errorf("the caption is %q and the headline %q, want only %q", own, headline, c.headline)
		}
	}
}
