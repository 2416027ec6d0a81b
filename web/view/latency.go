package view

import (
	"fmt"
	"strconv"

	"github.com/etcdscope/etcdscope/core/monitor"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/workload"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// lately is how far back latencies are looked at.
const lately = 10 * sim.Second

// spentOn is what the time of each stage is spent on, in the words of monitor.Window's Bottleneck.
var spentOn = [monitor.Stages]string{"network", "network", "processor", "network", "disk", "disk", "quorum", "apply",
	"network"}

// stageWords say what happens in each stage.
var stageWords = [monitor.Stages]string{tr.Mark("connect"), tr.Mark("client to member"), tr.Mark("wait for CPU"),
	tr.Mark("forward to leader"), tr.Mark("wait for leader's disk"), tr.Mark("leader's fsync"), tr.Mark("wait for quorum"),
	tr.Mark("apply"), tr.Mark("member to client")}

// bottleneckWords name what monitor.Window's Bottleneck returns.
var bottleneckWords = map[string]string{"network": tr.Mark("network"), "processor": tr.Mark("CPU"),
	"disk": tr.Mark("disk"), "quorum": tr.Mark("quorum"), "apply": tr.Mark("apply")}

// stages lists what took time.
func stages(took func(monitor.Stage) sim.Time) (list []wire.Stage) {
	for s := range monitor.Stage(monitor.Stages) {
		if d := took(s); d > 0 {
			list = append(list, wire.Stage{Name: tr.Lookup(stageWords[s]), On: spentOn[s], Text: tr.Span(d), Took: int64(d)})
		}
	}
	return list
}

// wait says how long the writes took that ended lately, or the reads; nil if there were none.
func wait(w *world.World, reads bool) *wire.Wait {
	now := w.Now()
	x := w.Observer().Monitor().Latency().Window(max(now-lately, 0), now, reads)
	if x.Count == 0 {
		return nil
	}
	v := &wire.Wait{Of: tr.T("Writes in the last %s", tr.Span(x.To-x.From)), Stages: stages(x.Mean)}
	if reads {
		v.Of = tr.T("Reads in the last %s", tr.Span(x.To-x.From))
	}
	v.Facts = []wire.Fact{
		{Label: "p50", Value: tr.Span(x.Percentile(50))},
		{Label: "p99", Value: tr.Span(x.Percentile(99))},
		{Label: tr.T("max"), Value: tr.Span(x.Most)},
		{Label: tr.T("rate"), Value: fmt.Sprintf("%d/s", x.PerSecond())},
		{Label: tr.T("bottleneck"), Value: tr.Lookup(bottleneckWords[x.Bottleneck()])},
	}
	bars(v, &x.Histogram)
	return v
}

// bars draws the histogram. A bar is a quarter of the power of two that it lies in.
func bars(v *wire.Wait, h *monitor.Histogram) {
	var counts []int
	most, first, last := 0, sim.Time(0), sim.Time(0)
	for i := 4 * 4; last <= h.Most; i++ {
		end := sim.Time(4+i%4) << (i / 4)
		if n := h.Between(last-1, end-1); n > 0 || len(counts) > 0 {
			if len(counts) == 0 {
				first = last
			}
			counts, most = append(counts, n), max(most, n)
		}
		last = end
	}
	v.Scale = tr.T("Latency from %s to %s on a log scale. It doubles every four bars.",
		tr.Span(first),
		tr.Span(last))
	var b []byte
	for i, n := range counts {
		if n > 0 {
			from, to := boxWidth*i/len(counts), boxWidth*(i+1)/len(counts)
			b = fmt.Appendf(b, "M%d 100V%dH%dV100z", from, boxHeight-max(boxHeight*n/most, 2), to-2)
		}
	}
	v.Bars = string(b)
}

// load says what a client's load is: "1000/s", "100 clients"; "" if it has none.
func load(w *world.World, h sim.Host) string {
	l := workload.LoadOf(w.Console().Workloads(h))
	switch {
	case l.Off():
		return ""
	case l.Clients == 0:
		return strconv.Itoa(l.PerSecond) + "/s"
	case l.PerSecond == 0:
		return tr.N(l.Clients, "%d client at full speed", "%d clients at full speed", l.Clients)
	}
	return tr.N(l.Clients, "%d client, %d/s", "%d clients, %d/s", l.Clients, l.PerSecond)
}
