package world

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// clusterView implements console.Cluster.
type clusterView struct{ w *World }

func (v clusterView) Running() []bool {
	running := make([]bool, len(v.w.members))
	for i, h := range v.w.hosts() {
		running[i] = v.w.hasProcess(h)
	}
	return running
}

func (v clusterView) Aliases() script.Aliases { return v.w.Aliases() }

func (v clusterView) HostNames() []string {
	names := make([]string, len(v.w.members))
	for i := range names {
		if addresses := v.w.addresses(sim.Member(i + 1)); len(addresses) > 0 {
			names[i] = addresses[0].host
		}
	}
	return names
}

func (v clusterView) Backups() (paths []string) {
	for _, b := range v.w.files.Backups() {
		paths = append(paths, script.AbsolutePath("", b.File))
	}
	return paths
}

func (v clusterView) DataDirs() []string {
	paths := v.w.files.Directories()
	for i, m := range v.w.members {
		if !m.Directory().Empty() {
			paths = append(paths, script.AbsolutePath("", v.w.Directory(sim.Member(i+1))))
		}
	}
	return paths
}

func (v clusterView) Metrics(prefix string) string {
	var b strings.Builder
	add := func(h sim.Host, text string) {
		if text != "" {
			b.WriteString("# " + h.String() + "\n" + text)
		}
	}
	for i, m := range v.w.members {
		if responds(m) {
			add(sim.Member(i+1), m.Exposition(prefix))
		}
	}
	for n := 1; n <= v.w.servers; n++ {
		if s, paused := v.w.console.Server(sim.Server(n)); s.Running() && !paused {
			add(sim.Server(n), s.Exposition(prefix))
		}
	}
	return b.String()
}
