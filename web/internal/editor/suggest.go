package editor

import (
	"regexp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/web/internal/cmdtext"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/internal/views/registry"
	"github.com/etcdscope/etcdscope/web/internal/views/viewdef"
)

// Lengths, in characters.
const (
	labelMost  = 40
	shortValue = 12
)

// Label suggests a label for a step, from its first command. Leader is the member that led before the step.
func Label(statements []walkthrough.Line, leader string) string {
	label := tr.T("New step")
	for _, l := range statements {
		switch word, rest := walkthrough.FirstWord(l.Text); {
		case word == "run" && strings.HasPrefix(rest, "until"):
			label = tr.T("Let time pass")
		case word == "run":
			label = tr.T("Wait %s", rest)
		case l.Kind == walkthrough.Command && word != "clear":
			return tr.Clip(strings.Join(strings.Fields(commandLabel(l.Text, leader)), " "), labelMost)
		}
	}
	return label
}

func commandLabel(line, leader string) string {
	parsed, _ := script.Parse(line) // What it cannot read is for the shell.
	switch c := parsed.(type) {
	case script.Crash:
		if !c.Clean && (string(c.Member) == leader || c.Member == "leader") {
			return tr.T("Crash the leader")
		}
	case script.Split:
		if len(c.Groups) == 2 && len(c.Groups[0]) == 1 {
			return tr.T("Isolate %s", c.Groups[0][0])
		}
		return tr.T("Partition the network")
	case script.Watch:
		return tr.T("Watch %s", c.Key)
	case script.ControlPlaneStart:
		return tr.T("Start a control plane")
	case script.Call:
		switch call := c.Call.(type) {
		case api.Put:
			if call.Value == "" || len(call.Value) > shortValue {
				return tr.T("Write %s", call.Key)
			}
			return tr.T("Write %s", call.Key+"="+call.Value)
		case api.Range:
			return tr.T("Read %s", call.Key)
		case api.DeleteRange:
			return tr.T("Delete %s", call.Key)
		case api.Compaction:
			return tr.T("Compact the history")
		}
	}
	return cmdtext.Action(cmdtext.Describe(line))
}

// BetterView returns a view that shows the effect of some commands, if the current one shows none of them.
func BetterView(current *viewdef.View, given []world.Timed) string {
	given = slices.DeleteFunc(slices.Clone(given), func(t world.Timed) bool { // Most views show a write.
		call, _ := t.Command.(script.Call)
		_, isPut := call.Call.(api.Put)
		return isPut
	})
	shows := func(v *viewdef.View) bool {
		return v.Concerns != nil && slices.ContainsFunc(given, func(t world.Timed) bool { return v.Concerns(t.Command) })
	}
	if current == nil || current.Concerns == nil || shows(current) {
		return ""
	}
	for _, offered := range views {
		id, _ := walkthrough.FirstWord(offered.value)
		if v := registry.Find(id); v != nil && shows(v) {
			return offered.value
		}
	}
	return ""
}

// Parameterize replaces a number in a suggestion with the name of the slider that it comes from. Revisions, terms and
// entries are counted by the run, so one that equals the slider's value does so by chance.
func Parameterize(text, number, name string) string {
	isOwn := regexp.MustCompile(`(=)` + regexp.QuoteMeta(number) + `()$|( )` + regexp.QuoteMeta(number) +
		`(×|m?s\b|m$| ms\b| (?:seconds|members|writes?|clients?|times)\b)`)
	return isOwn.ReplaceAllString(text, "${1}${3}$${"+name+"}${4}")
}
