package world

import (
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/observer"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Observer returns what has been seen of the run: history, timeline, figures, and who is judged.
func (w *World) Observer() *observer.Observer { return &w.observer }

// sample lets the observer look at the members if it is time to, before anything happens at an instant.
func (w *cluster) sample(now sim.Time) {
	for at := w.observer.SampleDue(); now >= at; at = w.observer.SampleDue() {
		w.measureRTT(at)
		w.logPeers(at, 0)
		w.dialIdleGateways(at)
		w.observer.Sample(w.members)
		if m := w.observer.Monitor(); w.servers > 0 && m.Looked() == at {
			w.console.SampleServers(m, at)
		}
	}
}

// measureRTT lets the members measure how far it is to each other.
func (w *cluster) measureRTT(now sim.Time) {
	for i, m := range w.members {
		if due, ok := m.RTTDue(); !ok || now < due {
			continue
		}
		from := sim.Member(i + 1)
		var trips etcd.RTTs
		for k, other := range w.members {
			to := sim.Member(k + 1)
			trips[k+1] = -1
			if w.machines[i+1].links[k+1] < 0 || other.Paused() || w.net.Cut(from, to) || w.net.Cut(to, from) {
				continue
			}
			if w.probePeer(now, from, to) {
				there := w.net.Latency(now, from, to)
				trips[k+1] = there + w.net.Latency(now+there, to, from)
			}
		}
		m.MeasureRTT(now, &trips)
	}
}
