package runnable

import (
	"maps"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/headless/tutorial"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/options"
	"github.com/etcdscope/etcdscope/web/internal/ui/patch"
)

// Room is what the page says about the panel.
type Room struct {
	Width float64 // in CSS pixels
	Open  bool    // the picture is visible
	Home  string  // the simulator's address
}

// Frame is what has changed on the page since the last one. The panel is the block tutorial.Terminal.
type Frame struct {
	Roots        map[int]int    // for each block that is painted for the first time, its element's number in the Patch
	Patch        string         // for static/paint.js
	Buttons      map[int]Button // nil if none has changed
	Announcement string         // for screen readers
	Busy         bool           // commands are being computed or replayed, so the next Pass is due at once
	Ticking      bool           // time passes by itself
}

// Button is the state of a block's Run button.
type Button struct {
	State string // "ready", "busy" or "done"
	Label string
}

// screen remembers what has been painted.
type screen struct {
	diff  *patch.Diff
	patch strings.Builder
	trees map[int]*patch.Tree

	changes  [2]int // of the session and of the page, when the blocks were painted
	results  map[resultKey]renderedResult
	terminal h.Node
	link     string

	framesComputing int // in a row
}

// patientFrames take about half a second, because each has a player.JobBudget.
const patientFrames = 10

func (s *screen) forgetResults() {
	s.results = map[resultKey]renderedResult{}
	s.changes = [2]int{-1, -1}
}

// addTrees makes sure that each block has a tree. That must precede painting, which frees numbers for reuse.
func (s *screen) addTrees(blocks []int) (roots map[int]int) {
	if s.diff == nil {
		s.diff = patch.NewDiff(&options.Options{}, func(text string) { s.patch.WriteString(text) })
		s.trees = map[int]*patch.Tree{}
	}
	roots = map[int]int{}
	for _, number := range blocks {
		if s.trees[number] == nil {
			s.trees[number], roots[number] = s.diff.NewTree(false)
		}
	}
	return roots
}

// Frame paints the blocks and the panel.
func (p *Page) Frame(room Room) Frame {
	s := &p.screen
	blocks := p.touchedBlocks()
	f := Frame{Roots: s.addTrees(append(blocks, tutorial.Terminal)), Ticking: p.ticking()}
	computing := p.play.Job != nil || p.session.Busy()
	f.Busy = computing || p.play.Replaying()
	s.patch.Reset()

	changes := [2]int{p.session.Changes, p.edits}
	hasChanged := changes != s.changes
	if hasChanged {
		s.changes = changes
		f.Buttons = p.paintBlocks(blocks)
		s.terminal = p.terminal()
		s.link = p.link()
		s.dropUnusedResults()
	}
	// The picture usually waits for its replay. If that is far off, it follows the output instead.
	s.framesComputing++
	if !computing {
		s.framesComputing = 0
	}
	isSlow := hasChanged && s.framesComputing > patientFrames
	if !computing || p.ready() && (p.stage.drawn == nil || isSlow) {
		s.trees[tutorial.Terminal].Paint(p.panel(room))
	}
	if !computing {
		f.Announcement = p.announce()
	}
	f.Patch = s.patch.String()
	return f
}

// touchedBlocks returns the blocks that have, or have had, something under them.
func (p *Page) touchedBlocks() []int {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(p.blocks)), func(number int) bool { return number < 0 })
}

func (p *Page) paintBlocks(blocks []int) map[int]Button {
	buttons := map[int]Button{}
	for _, number := range blocks {
		p.screen.trees[number].Paint(p.blockNodes(number))
		switch {
		case p.isWorking(number):
			buttons[number] = Button{"busy", tr.T("Stop")}
		case p.session.Attempts[number] != nil && !p.asks(number):
			buttons[number] = Button{"done", tr.T("Run again")}
		default:
			buttons[number] = Button{State: "ready"}
		}
	}
	return buttons
}

func (p *Page) isWorking(number int) bool {
	return p.session.Queued(number) && !p.asks(number)
}

func (p *Page) asks(number int) bool {
	return p.session.Question != nil && p.session.Question.Block == number
}

// announce returns the outcome of the reader's last command, once. A question is read when it gets the focus.
func (p *Page) announce() string {
	const most = 600
	a := p.session.Attempts[p.awaited]
	p.awaited = noBlock
	if a == nil || !a.Done {
		return ""
	}
	var parts []string
	for _, r := range a.Results {
		if !r.IsServer() {
			parts = append(parts, tr.Clip(r.Printed(), most))
		}
		parts = append(parts, verdictOf(r, r.Verdict()).text)
	}
	for _, o := range a.Overheard {
		parts = append(parts, overheardLabel(), tr.Clip(o.Text, most))
	}
	if text := strings.TrimSpace(strings.Join(parts, " ")); text != "" {
		return tr.Clip(text, 2*most)
	}
	return silence()
}
