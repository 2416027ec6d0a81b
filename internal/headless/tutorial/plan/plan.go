// Package plan decides what to do with each command of somebody else's page, without running anything.
//
// Read chooses a Start from the page's text, and then passes every command through the table in rules.go. The outcome
// is a Step, which says whether the command is run, and what has been assumed or changed to get there. Whatever depends
// on the run, such as a lease's ID or whether a file exists, is left in the step as a Blank or a Need.
//
// Reading order: plan.go, step.go, rules.go, and then any rule. start.go and survey.go choose the start.
package plan

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// The limits of a page. Each block is limited to codeblock.MaxBytes.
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
	Unknown []string // its attributes that start like ours, but are not
}

// Source is a code block of any language.
type Source struct {
	Text     string
	Line     int    // of its first line of code in a file, or 0
	Language string // that its author has named, or ""
	Intro    string // the prose between it and the block before

	Skip   bool   // the author does not want it run
	Force  bool   // the author wants it run, although it does not look as if it used etcd
	Before string // commands that stand in for a step that the reader would do by hand
	On     string // the hosts to run it on, with spaces between them
}

// Block is a Source that has been planned.
type Block struct {
	Source
	Runnable    bool
	Commands    []codeblock.Command
	Preparation []*Step
	Steps       []*Step
	// Omitted says why a block is neither run nor compared, if it looks as though it should be.
	Omitted Remark

	preamble      []string  // its lines before the first command
	prompted      bool      // its commands have prompts
	assumed       []assumed // steps that the page leaves to the reader
	next          string    // the text of the following block, if that cannot be run
	outputFollows bool      // that block is its output
	isOutput      bool      // of the block before it
	progress      progress  // before its first command
}

// Plan is a Page that has been planned. It never changes.
type Plan struct {
	Blocks    []Block
	Start     Start
	Setup     []*Step
	Passwords map[string]string // that the page reveals, by user

	page    *survey
	aliases []string
	watches []*codeblock.Command // of the blocks that have been read
	events  []string             // that were last given to one
	end     progress
}

// Read plans a page.
func Read(p Page) (*Plan, error) {
	texts, size := make([]string, len(p.Sources)), len(p.Config)+len(p.Setup)
	for i, s := range p.Sources {
		if !s.Skip {
			texts[i] = s.Text
			size += len(s.Text) + len(s.Before)
		}
	}
	if len(texts) > MaxBlocks || size > MaxBytes {
		return nil, msg.Errorf("a page can have %d code blocks and %d MiB of code. Split it", MaxBlocks, MaxBytes>>20)
	}

	plan := &Plan{aliases: codeblock.Aliases(texts...)}
	for i, runnable := range codeblock.Choose(texts) {
		plan.addBlock(p.Sources[i], runnable)
	}
	plan.assumeSteps()
	plan.page = newSurvey(plan.Blocks)
	plan.Passwords = plan.page.passwords()

	var err error
	plan.Start, err = chooseStart(p, plan.page)
	if err != nil {
		return nil, err
	}
	plan.planSteps()
	plan.supplyConnections(p)
	return plan, nil
}

func (plan *Plan) addBlock(s Source, chosen bool) {
	b := Block{Source: s, Runnable: chosen || s.Force && !s.Skip && s.Text != ""}
	switch {
	case b.Runnable && len(s.Text) <= codeblock.MaxBytes:
		read := codeblock.Read(s.Text, plan.aliases...)
		if !isDiagram(read) {
			b.Commands, b.preamble, b.prompted = read.Commands, read.Preamble, read.Prompted
		}
		plan.placeEvents(&b)
	case !b.Runnable:
		plan.placeOutput(&b)
	}

	switch {
	case b.Runnable || b.isOutput || !codeblock.HasToolCall(s.Text):
	case s.Skip:
		b.Omitted = Remark{Kind: Note, Text: msg.New("It is marked with data-etcd-skip")}
	default:
		b.Omitted = Remark{Kind: Guess, Text: msg.New("It was not recognized as commands. " +
			"Mark it with data-etcd-run or data-etcd-skip")}
	}
	plan.Blocks = append(plan.Blocks, b)
}

// isDiagram reports whether a block is text in which a word such as etcd happens to have a line to itself.
func isDiagram(b codeblock.Block) bool {
	hasArguments := func(c codeblock.Command) bool { return strings.Contains(c.Text, " ") }
	return b.Preamble != nil && !b.Prompted && !slices.ContainsFunc(b.Commands, hasArguments)
}

func (plan *Plan) planSteps() {
	p := &Planner{plan: plan, block: -1}
	for _, text := range plan.Start.Setup {
		plan.Setup = append(plan.Setup, p.step(codeblock.Command{Syntax: codeblock.Parse(text)}, Setup))
	}

	for i := range plan.Blocks {
		b := &plan.Blocks[i]
		p.enter(i)
		if b.Runnable {
			b.Preparation = p.preparation(b)
			b.progress = p.progress
			b.Steps = p.published(b)
		}
	}
	plan.end = p.progress
}

// Edited plans what a reader has made of a block. It also returns how many of the lines are not commands.
func (plan *Plan) Edited(block int, text string) (steps []*Step, ignored int) {
	p := &Planner{plan: plan, block: block, progress: plan.Blocks[block].progress}
	return p.typed(text, Edited)
}

// Terminal returns a planner for the commands that a reader types.
func (plan *Plan) Terminal() *Planner {
	return &Planner{plan: plan, block: -1, progress: progress{scope: plan.end.scope, gateways: plan.end.gateways,
		containers: plan.end.containers, connection: plan.end.connection}}
}

// Mentions reports whether a text, such as an address, is anywhere in the page's code.
func (plan *Plan) Mentions(text string) bool { return ContainsWord(plan.page.shown, text) }
