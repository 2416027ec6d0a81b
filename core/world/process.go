package world

import (
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// What a person does to a process, its disk and its clock.

func (w *cluster) commandMember(c script.Command) error {
	switch c := c.(type) {
	case script.Crash:
		return w.toMember(c, c.Member, w.isUp, func(h sim.Host, m *etcd.Member) {
			w.machine(h).up = 0
			if c.Drop {
				w.net.dropRaftFrom(&w.state, h, c)
			}
			if m.Up() && c.Clean {
				w.shutDown(h, m)
			} else if m.Up() {
				m.Crash(c.Torn, &w.memberOut)
			}
		})
	case script.Disk:
		return w.commandDisk(c)
	case script.Drift:
		return w.toMember(c, c.Member, anyState, func(h sim.Host, _ *etcd.Member) {
			w.machine(h).setDrift(w.now, c.Percent)
		})
	case script.Pause:
		return w.toMember(c, c.Member, isRunning, func(_ sim.Host, m *etcd.Member) { m.Pause(&w.memberOut) })
	case script.Resume:
		return w.toMember(c, c.Member, isPaused, func(_ sim.Host, m *etcd.Member) { m.Resume(w.now, &w.memberOut) })
	case script.Campaign:
		return w.toMember(c, c.Member, mayCampaign, func(_ sim.Host, m *etcd.Member) { m.Campaign(w.now, &w.memberOut) })
	}
	return nil
}

func (w *cluster) commandDisk(c script.Disk) error {
	set := func(_ sim.Host, m *etcd.Member) {
		m.SetDisk(w.now, func(d *sim.Disk) {
			d.Slow, d.Stalled, d.Full = c.Factor, c.State == script.DiskStall, c.State == script.DiskFull
		}, &w.memberOut)
	}
	if c.Member != script.All {
		return w.toMember(c, c.Member, anyState, set)
	}
	w.given(c)
	for i := range w.members {
		h := sim.Member(i + 1)
		w.memberOut.Reset()
		set(h, w.member(h))
		w.carryOutMember(h)
	}
	return nil
}

func anyState(sim.Host, *etcd.Member) error { return nil }

// isUp lets a process be crashed that is still starting, too.
func (w *cluster) isUp(h sim.Host, m *etcd.Member) error {
	if !m.Up() && w.machine(h).up == 0 {
		return refuse("%v is down", h)
	}
	return nil
}

func isRunning(h sim.Host, m *etcd.Member) error {
	switch {
	case !m.Up():
		return refuse("%v is down", h)
	case m.Paused():
		return refuse("%v is already paused", h)
	}
	return nil
}

func isPaused(h sim.Host, m *etcd.Member) error {
	if !m.Paused() {
		return refuse("%v is not paused", h)
	}
	return nil
}

func mayCampaign(h sim.Host, m *etcd.Member) error {
	switch {
	case !m.Up():
		return refuse("%v is down", h)
	case m.Paused():
		return refuse("%v is paused", h)
	case m.Leads():
		return refuse("%v is the leader, so it has no election timeout", h)
	}
	return nil
}
