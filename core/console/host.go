package console

import (
	"path"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/shell"
)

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
	q := probe.Question{Topic: probe.Files, Path: "/"}
	if want.Question != nil {
		q = *want.Question
	}
	for _, dir := range want.Directories {
		if h := t.machine(&probe.Question{Topic: probe.Make, Member: q.Member, Path: dir}); h.Answer.Refusal != nil {
			return shell.Answer{Ended: true, Host: h}
		}
	}
	return shell.Answer{Ended: true, Host: t.machine(&q)}
}

// machine returns the state of the client's machine, with the answer to a question.
func (t turn) machine(q *probe.Question) *shell.Host {
	a := t.Cluster.Probe(t.host(), q)
	h := &shell.Host{Running: t.Cluster.Running(), Member: t.Client.Nearby().Host.Number(), Directories: a.Dirs,
		Names: t.Cluster.Aliases(), HostNames: t.Cluster.HostNames(), Answer: a}
	for _, f := range a.Files {
		h.Files = append(h.Files, f.Path)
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
	name := script.AbsolutePath("", save.File)
	switch h := t.machine(&probe.Question{Topic: probe.Files, Path: name}); {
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
