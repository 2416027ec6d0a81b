package console

import (
	"path"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/script"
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
		if text := t.metric(want.Metric); text != "" {
			return shell.Answer{Out: text, Ended: true}
		}
		if !slices.Contains(t.Cluster.Running(), true) {
			return shell.Answer{Err: "No member is running.\n", Exit: 1, Ended: true}
		}
		family, _, _ := strings.Cut(want.Metric, "_")
		if t.Cluster.Metrics(family+"_") == "" {
			family = "etcd"
		}
		return refusal("the metric "+want.Metric, "To list the metrics that are, type: "+family+"_")
	}
	for _, dir := range want.Directories {
		if len(t.shells.directories) == directoriesMost {
			return refusal("making this many directories", "Leave out mkdir: a backup can be saved anywhere.")
		}
		if !slices.Contains(t.shells.directories, dir) {
			t.shells.directories = append(slices.Clip(t.shells.directories), dir)
		}
	}
	h := t.machine()
	if want.Question != nil {
		h.Answer = t.Cluster.Probe(t.host(), want.Question)
	}
	return shell.Answer{Ended: true, Host: h}
}

func (t turn) machine() *shell.Host {
	h := &shell.Host{Running: t.Cluster.Running(), Member: t.Client.Nearby().Host.Number(), Files: t.Cluster.Backups(),
		Directories: slices.Clone(t.shells.directories), Names: t.Cluster.Aliases(), HostNames: t.Cluster.HostNames()}
	for _, dir := range t.Cluster.DataDirs() {
		h.Files, h.Directories = append(h.Files, dir+"/member/snap/db"), append(h.Directories, dir+"/member/wal")
	}
	return h
}

// metric returns the samples of a metric, or of one series of a histogram.
func (t turn) metric(name string) string {
	text := t.Cluster.Metrics(name)
	for _, series := range []string{"_bucket", "_sum", "_count"} {
		if family, is := strings.CutSuffix(name, series); is && text == "" {
			lines := slices.DeleteFunc(strings.SplitAfter(t.Cluster.Metrics(family), "\n"), func(line string) bool {
				return !strings.HasPrefix(line, "#") && !strings.HasPrefix(line, name)
			})
			text = strings.Join(lines, "")
		}
	}
	return text
}

// cannotSave returns etcdctl's error if a command would save a snapshot where no file can be.
func (t turn) cannotSave(call script.Call) string {
	save, saves := call.Call.(api.Snapshot)
	if !saves || t.Cluster == nil {
		return ""
	}
	switch name, h := script.AbsolutePath("", save.File), t.machine(); {
	case h.Blocked(path.Dir(name) + "/"):
		return "could not open " + save.File + ".part (open " + save.File + ".part: not a directory)"
	case h.Blocked(name), strings.HasSuffix(save.File, "/"):
		return "could not rename " + save.File + ".part to " + save.File + " (rename " + save.File + ".part " + save.File +
			": file exists)"
	}
	return ""
}

func refusal(what, instead string) shell.Answer {
	return shell.Answer{Err: unsupported.Text(what, instead), Exit: unsupported.Exit, Ended: true}
}
