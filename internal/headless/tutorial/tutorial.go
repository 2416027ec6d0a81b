// Package tutorial runs the code blocks of somebody else's page in one simulated cluster. Runnable pages and
// `etcdscope check` both use it, so they agree.
//
// Read finds the commands and chooses a Start. A Session then gives them to the simulator's shell one at a time, as a
// reader would type them. Where a reader would have to do something else, such as open another terminal or put in an ID
// from their own run, the session does that too, and says so in the command's Result.
//
// Reading order: tutorial.go, start.go, session.go, attempt.go, execute.go, result.go and compare.go. The other files
// each do one kind of thing for the reader.
package tutorial

import (
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// The limits of a page.
const (
	MaxBlocks = 1000
	MaxBytes  = 2 << 20 // of all its blocks
)

// Page is a document's code blocks, and what its author has chosen.
type Page struct {
	Address string // its path, which may name a version of etcd
	Config  string // settings, as in a script's config line
	Setup   string // commands that run before the first block
	Sources []Source
}

// Source is a code block of any language.
type Source struct {
	Text  string
	Line  int    // of its first line of code in a file, or 0
	Intro string // the prose between it and the block before

	Skip   bool   // the author does not want it run
	Force  bool   // the author wants it run, although it does not look as if it used etcd
	Before string // commands that stand in for a step that the reader would do by hand
	On     string // the hosts to run it on, with spaces between them
}

// Block is a Source that has been read.
type Block struct {
	Source
	Runnable bool
	Commands []codeblock.Command

	next     string // the text of the following block, if that cannot be run
	isOutput bool   // of the block before it
}

// Tutorial is a Page that has been read. It never changes.
type Tutorial struct {
	Blocks []Block
	Start  Start

	passwords map[string]string // that the page reveals, by user
	loopbacks []hostsEntry
	aliases   []string
}

// Read reads a page.
func Read(p Page) (*Tutorial, error) {
	texts, size := make([]string, len(p.Sources)), len(p.Config)+len(p.Setup)
	for i, s := range p.Sources {
		size += len(s.Text) + len(s.Before)
		if !s.Skip && len(s.Text) <= codeblock.MaxBytes {
			texts[i] = s.Text
		}
	}
	if len(texts) > MaxBlocks || size > MaxBytes {
		return nil, msg.Errorf("a page can have %d code blocks and %d MiB of code. Split it", MaxBlocks, MaxBytes>>20)
	}

	t := &Tutorial{aliases: codeblock.Aliases(texts...)}
	for i, runnable := range codeblock.Choose(texts) {
		b := Block{Source: p.Sources[i]}
		b.Runnable = runnable || b.Force && texts[i] != ""
		if b.Runnable {
			b.Commands = codeblock.Read(b.Text, t.aliases...).Commands
		} else if i > 0 {
			b.isOutput = t.Blocks[i-1].precedes(b.Source)
		}
		t.Blocks = append(t.Blocks, b)
	}

	t.addAssumedSteps()
	found := t.survey()
	t.passwords = found.passwords()
	t.loopbacks = found.loopbacks()
	var err error
	t.Start, err = chooseStart(p, found)
	return t, err
}

var introducesOutput = lazy.Regexp(`(?i)output|result|respon|returns|prints|should see|will see|输出|结果|返回`)

// precedes takes the next block as the output of the last command, if the prose says that it is, and reports that.
func (b *Block) precedes(next Source) (isOutput bool) {
	b.next = next.Text
	if len(b.Commands) == 0 || next.Skip {
		return false
	}
	const longestIntro = 160
	intro := strings.TrimSpace(next.Intro)
	if len(intro) > longestIntro || intro != "" && !introducesOutput().MatchString(intro) {
		return false
	}
	for _, c := range b.Commands {
		if c.Output != nil || codeblock.OpensEditor(c.Text) {
			return false
		}
	}
	last := &b.Commands[len(b.Commands)-1]
	isSilent := firstWords(last.Text).Program() == "" || strings.Contains(last.Text, "<<")
	if isSilent || intro == "" && (len(codeblock.Read(next.Text).Commands) > 0 || assumedKeys(next.Text) != "") {
		return false
	}
	last.Output = strings.Split(strings.TrimRight(next.Text, "\n"), "\n")
	return true
}

// firstWords returns the first simple command in a text, or nil.
func firstWords(command string) codeblock.Words {
	if commands := codeblock.Split(command); len(commands) > 0 {
		return commands[0]
	}
	return nil
}
