package console

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/shell"
)

// directoriesMost is how many of the directories made with mkdir are remembered.
const directoriesMost = 1000

// inspect answers what a shell asks about its machine. That takes no time and sends nothing.
func (t turn) inspect(want *shell.Wanted) shell.Answer {
	if t.Cluster == nil {
		return shell.Answer{Ended: true}
	}
	if want.Metric != "" {
		if text := t.Cluster.Metrics(want.Metric); text != "" {
			return shell.Answer{Out: text, Ended: true}
		}
		if !slices.Contains(t.Cluster.Running(), true) {
			return shell.Answer{Err: "No member is running.\n", Exit: 1, Ended: true}
		}
		return refusal("the metric "+want.Metric, "To list the metrics that are, type: etcd_")
	}
	for _, dir := range want.Directories {
		if len(t.shells.directories) == directoriesMost {
			return refusal("making this many directories", "Leave out mkdir: a backup can be saved anywhere.")
		}
		if !slices.Contains(t.shells.directories, dir) {
			t.shells.directories = append(slices.Clip(t.shells.directories), dir)
		}
	}
	return shell.Answer{Ended: true, Host: &shell.Host{
		Running: t.Cluster.Running(), Member: t.Client.Nearby().Host.Number(), Files: t.Cluster.Backups(),
		Directories: slices.Concat(t.shells.directories, t.Cluster.DataDirs()),
	}}
}

func refusal(what, instead string) shell.Answer {
	return shell.Answer{Err: unsupported.Text(what, instead), Exit: unsupported.Exit, Ended: true}
}
