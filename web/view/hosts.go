package view

import (
	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/mark"
	"github.com/etcdscope/etcdscope/core/observer"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/status"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// States that only a run with hosts= has, because its user starts the members one by one.

// unstarted reports whether there is no member to show yet.
func unstarted(w *world.World) bool {
	for i := range w.Members() {
		if w.Appeared(sim.Member(i + 1)) {
			return false
		}
	}
	return true
}

// unstartedNote says what a member that has not appeared is to the cluster.
func unstartedNote(m *etcd.Member, standing wire.Standing) string {
	switch {
	case standing == wire.Awaited:
		return tr.T("not started yet")
	case m.Incarnation() > 0:
		return tr.T("earlier cluster")
	}
	return tr.T("not a member")
}

// isKubeadmSetup reports whether a mark is for a component that the kubelet started before the user's first command.
func isKubeadmSetup(w *world.World, m *observer.Mark) bool {
	if w.Config().Hosts != config.HostsKubeadm || m.Kind != mark.Command && m.Kind != mark.Restart {
		return false
	}
	done := w.Commanded()
	return len(done) == 0 || m.At < done[0].At
}

// healthOfHosts returns a fact that takes precedence over the usual ones, if there is one.
func healthOfHosts(now *status.Status) []wire.Health {
	v := wire.Health{ID: "hosts", Panel: "logs"}
	switch others := now.Strangers(); {
	case now.Condition == status.Unstarted:
		v.Word = tr.T("Not started")
		v.Value = tr.T("no members yet")
	case others != 0:
		v.Word = tr.T("Separate clusters")
		v.Value = tr.T("not in this cluster: %s", others.String())
		v.Tone = wire.Warn
	case now.Condition == status.Founding:
		v.Word = tr.T("Starting")
		v.Value = tr.T("waiting for more members")
	default:
		return nil
	}
	v.Brief = v.Value
	v.Detail = now.Line().Detail.String()
	return []wire.Health{v}
}
