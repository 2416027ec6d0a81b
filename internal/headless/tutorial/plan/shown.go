package plan

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Which command a page's output belongs to, when it is not right below that. Where we cannot tell, the report says that
// the output was not compared.

var introducesOutput = lazy.Regexp(`(?i)output|result|expected|respon|returns|prints|should see|will see|输出|结果|返回`)

// outputLanguages are those that authors give a block of output. Any other block is a program or a file.
var outputLanguages = strings.Fields("bash console json jsonc log none out output plain plaintext sh shell " +
	"shell-session shellsession terminal text txt zsh")

func isOutputLanguage(name string) bool {
	return name == "" || slices.Contains(outputLanguages, strings.ToLower(name))
}

// mayBeOutput reports whether a block that is not run could be what the commands before it print.
func (b *Block) mayBeOutput(next Source) bool {
	if len(b.Commands) == 0 || next.Skip || assumedKeys(next.Text) != nil && !introducesOutput().MatchString(next.Intro) {
		return false
	}
	last := b.Commands[len(b.Commands)-1]
	language := strings.ToLower(next.Language)
	call := last.First()
	mayPrintYAML := call.Mentions("yaml") || call.Mentions("yml") || last.Etcdctl().Is("etcdctl", "get")
	fits := isOutputLanguage(language) || mayPrintYAML && strings.HasPrefix(language, "y")
	isSilent := call.Program() == "" || last.HasDocument()
	return fits && !isSilent && !slices.ContainsFunc(b.Commands, codeblock.Command.OpensEditor)
}

// isIntroduced reports whether the prose before a block says that it is output, or nothing comes between.
func isIntroduced(next Source) bool {
	const longestIntro = 160
	intro := strings.TrimSpace(next.Intro)
	if intro == "" {
		return strings.TrimSpace(next.Text) != "" && !hasCommands(next.Text)
	}
	return len(intro) <= longestIntro && introducesOutput().MatchString(intro)
}

func hasCommands(text string) bool {
	return len(text) <= codeblock.MaxBytes && len(codeblock.Read(text).Commands) > 0
}

// placeOutput gives a block that is not run to the command whose output it is.
func (plan *Plan) placeOutput(b *Block) {
	if len(plan.Blocks) == 0 {
		return
	}
	previous := &plan.Blocks[len(plan.Blocks)-1]
	previous.next = b.Text
	lines := strings.Split(strings.TrimRight(b.Text, "\n"), "\n")
	hasOwn := func(c codeblock.Command) bool { return c.Output != nil }
	switch {
	case !b.Skip && plan.giveToWatch(lines):
		b.isOutput = true
	case plan.isFurtherOutput(b.Source, lines):
		b.Omitted = notCompared()
	case !previous.mayBeOutput(b.Source):
	case isIntroduced(b.Source) && !slices.ContainsFunc(previous.Commands, hasOwn):
		previous.Commands[len(previous.Commands)-1].Output = lines
		previous.outputFollows = true
		b.isOutput = true
	case !hasCommands(b.Text) && !isConfiguration().MatchString(b.Text) && strings.TrimSpace(b.Text) != "":
		b.Omitted = notCompared()
	}
}

func notCompared() Remark {
	return Remark{Kind: Guess, Text: msg.New("This may be output, but it was not compared. Put it below its " +
		"command, call it the output in a short sentence, or mark it with data-etcd-skip")}
}

// isFurtherOutput reports whether a block looks like output, although the one before it has no commands.
func (plan *Plan) isFurtherOutput(b Source, lines []string) bool {
	previous := &plan.Blocks[len(plan.Blocks)-1]
	if b.Skip || previous.Commands != nil {
		return false
	}
	followsOutput := previous.isOutput && isOutputLanguage(b.Language) && isIntroduced(b)
	return followsOutput || isEvent(lines) && plan.watches != nil
}

func isEvent(lines []string) bool {
	return len(lines) > 1 && (lines[0] == "PUT" || lines[0] == "DELETE")
}

// placeEvents moves a watch's events from below the write that causes them, where pages often show them.
func (plan *Plan) placeEvents(b *Block) {
	for i := range b.Commands {
		c := &b.Commands[i]
		if c.Etcdctl().Is("etcdctl", "put") || c.Etcdctl().Is("etcdctl", "del") {
			if plan.giveToWatch(c.Output) {
				c.Output = nil
			}
		} else if isWatch(c.Etcdctl()) {
			plan.watches = append(plan.watches, c)
		}
	}
}

// giveToWatch adds events to the output of the page's watch, and reports whether it has. That takes a single watch.
func (plan *Plan) giveToWatch(lines []string) bool {
	if !isEvent(lines) || len(plan.watches) != 1 {
		return false
	}
	watch := plan.watches[0]
	if len(lines) >= len(plan.events) && slices.Equal(lines[:len(plan.events)], plan.events) {
		// The page shows the whole terminal again, or this is the first that it shows of it.
		watch.Output = watch.Output[:len(watch.Output)-len(plan.events)]
	}
	isRepeated := len(watch.Output) > 0 && slices.Equal(watch.Output, lines[:min(len(lines), len(watch.Output))])
	if isRepeated {
		watch.Output = nil
	}
	watch.Output = slices.Concat(watch.Output, []string{"..."}, lines)
	plan.events = lines
	return true
}
