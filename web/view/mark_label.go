package view

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/etcdscope/etcdscope/core/mark"
	"github.com/etcdscope/etcdscope/core/observer"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/web/internal/narrate/cmdtext"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// markLabels put commands into words. In a pattern, * is a word that the label repeats and _ is any other. The first
// pattern that matches the beginning of a command applies.
var markLabels = [...][2]string{
	{"stop *", tr.Mark("%s stopped")}, {"crash *", tr.Mark("%s crashed")},
	{"restart * --initial-cluster-state", tr.Mark("%s started")},
	{"restart *", tr.Mark("%s restarted")}, {"pause *", tr.Mark("%s paused")}, {"resume *", tr.Mark("%s resumed")},
	{"timeout *", tr.Mark("%s timed out")}, {"wipe *", tr.Mark("%s wiped")}, {"drift *", tr.Mark("clock drift on %s")},
	{"expire-cert *", tr.Mark("certificate expired on %s")}, {"password", tr.Mark("password typed")},
	{"register", tr.Mark("service started")}, {"interrupt --kill", tr.Mark("program killed")},
	{"name", tr.Mark("client named")}, {"expire-tokens", tr.Mark("tokens expired")},
	{"reset", tr.Mark("connections reset")}, {"drop-next-answer", tr.Mark("answer dropped")},
	{"auto-compact", tr.Mark("compaction")},
	{"split", tr.Mark("partition")}, {"heal", tr.Mark("network healed")},
	{"cut", tr.Mark("link cut")}, {"mend", tr.Mark("link restored")},
	{"latency all default", tr.Mark("delay removed")}, {"latency _ _ _ default", tr.Mark("delay removed")},
	{"latency", tr.Mark("network delay")},
	{"disk _ ok", tr.Mark("disk restored")}, {"disk all slow", tr.Mark("slow disks")},
	{"disk * slow", tr.Mark("slow disk on %s")},
	{"disk _ stall", tr.Mark("stalled disk")}, {"disk _ full", tr.Mark("full disk")},
	{"load off", tr.Mark("load stopped")}, {"load --clients", tr.Mark("load started")}, {"load *", tr.Mark("load of %s")},
	{"put *", tr.Mark("write to %s")}, {"get *", tr.Mark("read of %s")}, {"del *", tr.Mark("delete of %s")},
	{"controller remove", tr.Mark("component crashed")}, {"controller pause", tr.Mark("component paused")},
	{"controller cut", tr.Mark("link cut")}, {"controller slow", tr.Mark("network delay")},
	{"controller mend", tr.Mark("link restored")},
	{"controller", tr.Mark("component started")}, {"informer add", tr.Mark("informers started")},
	{"requests add", tr.Mark("load started")}, {"requests remove", tr.Mark("load stopped")},
	{`watch ""`, tr.Mark("watch on all keys")}, {`get ""`, tr.Mark("read of all keys")},
	{"watch *", tr.Mark("watch on %s")}, {"txn", tr.Mark("transaction")}, {"compaction", tr.Mark("compaction")},
	{"defrag", tr.Mark("defragmentation")}, {"drop", tr.Mark("message dropped")}, {"hold", tr.Mark("message held")},
	{"delay", tr.Mark("message delayed")}, {"deliver", tr.Mark("message delivered")},
	{"duplicate", tr.Mark("message duplicated")}, {"controlplane", tr.Mark("Kubernetes started")},
	{"apiserver add", tr.Mark("API server added")}, {"snapshot restore", tr.Mark("snapshot restore")},
}

// assignments are the variables in front of a command.
var assignments = regexp.MustCompile(`^(\w+=\S* )+`)

// markLabel names an event on the timeline. A command without a pattern goes by its first words, as in "kubectl scale".
// A line that only sets variables has no label.
func markLabel(m *observer.Mark) string {
	if strings.HasPrefix(m.Text, "shell ") {
		command, _ := script.Parse(m.Text)
		if shell, is := command.(script.Shell); is {
			return cmdtext.ShellLabel(shell)
		}
	}
	text := m.Text
	if strings.Contains(text, "=") { // Every mark is labeled in every frame, and the regular expression is slow.
		text = assignments.ReplaceAllString(text, "")
	}
	words := strings.Fields(cmdtext.GuardData(text[:min(len(text), 200)]))
	switch m.Kind {
	case mark.Violation:
		return tr.T("Safety violation")
	case mark.Election:
		return tr.T("%s elected", words[0])
	}
	for _, row := range markLabels {
		if subjects, ok := matchWords(row[0], words); ok {
			return fmt.Sprintf(tr.Lookup(row[1]), subjects...)
		}
	}
	if m.Kind != mark.Command {
		return markText(m)
	}
	name, _, _ := strings.Cut(strings.Join(words[:min(len(words), 2)], " "), " -")
	return name
}

func matchWords(pattern string, words []string) (subjects []any, ok bool) {
	for want := range strings.SplitSeq(pattern, " ") {
		switch {
		case len(words) == 0:
			return nil, false
		case want == "*":
			subjects = append(subjects, tr.Clip(words[0], 20))
		case want != "_" && want != words[0]:
			return nil, false
		}
		words = words[1:]
	}
	return subjects, true
}
