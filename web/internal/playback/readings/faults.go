package readings

import (
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/workload"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// Median returns the median of a distribution.
func Median(quantiles []sim.Quantile) sim.Time {
	const half = 500_000
	for i := 1; i < len(quantiles); i++ {
		if a, b := quantiles[i-1], quantiles[i]; b.PPM >= half {
			return a.At + (b.At-a.At)*sim.Time(half-a.PPM)/sim.Time(b.PPM-a.PPM)
		}
	}
	return 0
}

// DiskTrouble says what is wrong with a member's disk, or returns "". A disk is slow if a command has slowed it, or if
// even its median fsync exceeds the 10 ms that etcd recommends for the p99.
func DiskTrouble(w *world.World, m *etcd.Member) string {
	switch d := m.Disk(); {
	case d.Full:
		return tr.T("full disk")
	case d.Stalled:
		return tr.T("stalled disk")
	case d.Slow > 1 || Median(w.Preset().Fsync) > 10*sim.Millisecond:
		return tr.T("slow disk")
	}
	return ""
}

// Background returns the first load that updates one key, and its client. That is 0 if there is none.
func Background(w *world.World) (script.Load, sim.Host) {
	for _, c := range w.Clients() {
		if l := workload.LoadOf(w.Console().Workloads(c.Host)); l.Update != "" {
			return l, c.Host
		}
	}
	return script.Load{}, 0
}
