package tutorial

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial/plan"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Attempt is one press of Run.
type Attempt struct {
	Block   int
	Text    string // what the reader has made of the block, or "" if it is unchanged
	Results []*Result
	// Overheard is what the watches of other blocks have printed meanwhile.
	Overheard []Overheard
	Ignored   int // how many lines of Text are not commands
	Done      bool

	unattended bool // suggestions are accepted without asking
	errexit    bool // set -e is in effect
	halted     bool // because of that
	lacking    bool // one of its commands was not simulated
}

// Overheard is some output of a command that is running in the background.
type Overheard struct {
	From *Result
	Text string
}

func (s *Session) attempt(a *Attempt) {
	defer func() { a.Done = true }()
	if a.Block == ending {
		s.awaitJobs()
		return
	}
	if last := s.Attempts[a.Block]; last != nil && a.Block != Terminal {
		for _, r := range last.Results {
			s.stopAndWait(r)
		}
	}
	s.Attempts[a.Block] = a
	s.latest = a

	switch a.Block {
	case Setup:
		s.wait(settling, nil)
		s.executeAll(a, s.Plan.Setup, "")
	case Terminal:
		var steps []*plan.Step
		steps, a.Ignored = s.terminal.Typed(a.Text)
		s.executeAll(a, steps, "")
	default:
		s.runBlock(a)
	}
	s.wait(betweenBlocks, nil)
}

// How long a reader is taken to need, in simulated time.
const (
	betweenCommands = 100 * sim.Millisecond
	betweenBlocks   = 500 * sim.Millisecond
	// settling lets a cluster elect a leader, and then stay connected for the 5 s that member add requires.
	settling = 8 * sim.Second
)

func (s *Session) runBlock(a *Attempt) {
	b := &s.Plan.Blocks[a.Block]
	steps := b.Steps
	if a.Text != "" {
		steps, a.Ignored = s.Plan.Edited(a.Block, a.Text)
	}
	s.executeAll(a, b.Preparation, "")

	if strings.TrimSpace(b.On) == "" {
		s.executeAll(a, steps, "")
	}
	for host := range strings.FieldsSeq(b.On) {
		login := codeblock.Parse("ssh " + plan.Quote(host))
		if !s.quietly(login.Text) {
			step := &plan.Step{Command: codeblock.Command{Syntax: login}, Syntax: login, Origin: plan.Published}
			s.begin(a, step).end(Failed, msg.New("This run has no host %s", host))
			continue
		}
		s.executeAll(a, steps, host)
		s.quietly("exit")
	}
}

func (s *Session) executeAll(a *Attempt, steps []*plan.Step, host string) {
	var sharing []*Result
	for _, step := range steps {
		if s.aborted {
			return
		}
		if s.typeAtWatch(step.Command.Text) {
			continue
		}
		r := s.begin(a, step)
		r.Host = host
		if step.Shared != nil {
			sharing = append(sharing, r)
		} else {
			r.earlier, sharing = sharing, nil
		}
		if a.halted {
			r.end(Skipped, msg.New("The block has set -e, and an earlier command failed or was not simulated"))
		} else {
			s.execute(r)
			s.followGap(r)
			a.followErrexit(r)
		}
		s.Changes++
	}
}

// followGap remembers that a command which might have changed something was not simulated.
func (s *Session) followGap(r *Result) {
	v := r.Verdict()
	isGap := v.Status == NotSimulated && !v.Unproven || v.Status == Skipped && r.Step.Method == plan.EditFile
	if isGap && !r.Step.OnlyLooks() {
		s.doubtful = true
		r.block.lacking = r.block.lacking || !r.Step.StartsOwnCluster()
	}
}

// followErrexit does for a block what set -e does for a script, because each command reaches the shell by itself.
func (a *Attempt) followErrexit(r *Result) {
	words := r.Step.Syntax.First().Words
	for i, w := range words {
		isFlags := len(w.Text) > 1 && (w.Text[0] == '-' || w.Text[0] == '+')
		if words.Is("set") && isFlags && (strings.Contains(w.Text, "e") || words.At(i+1) == "errexit") {
			a.errexit = w.Text[0] == '-'
		}
	}

	// A shell goes on after a failure in the middle of a list, but not after one at its end.
	calls := r.Step.Syntax.Main()
	isList := slices.ContainsFunc(calls[:max(len(calls)-1, 0)], func(c codeblock.Call) bool { return !c.Piped })
	isTested := isList || r.Step.Syntax.First().Tested
	a.halted = a.errexit && (r.Exit != 0 && !isTested || r.state == Failed || r.state == NotSimulated)
}

func (s *Session) begin(a *Attempt, step *plan.Step) *Result {
	s.results++
	r := &Result{ID: s.results, Step: step, Text: step.Syntax.Text, Replacements: slices.Clone(step.Replacements),
		state: Working, block: a, doubtful: s.doubtful && a.Block != Terminal, afterGap: a.lacking,
		errexit: a.errexit}
	a.Results = append(a.Results, r)
	if a.Block != Setup {
		s.History = append(s.History[max(len(s.History)-maxHistory+1, 0):], r)
	}
	s.Changes++
	return r
}
