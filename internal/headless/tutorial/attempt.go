package tutorial

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Attempt is one press of Run.
type Attempt struct {
	Block   int
	Text    string // what the reader has made of the block, or "" if it is unchanged
	Results []*Result
	Ignored int // how many lines of Text are not commands
	Done    bool

	unattended bool // suggestions are accepted without asking
	preparing  bool // it is running its block's Before
	errexit    bool // set -e is in effect
	halted     bool // because of that
	lacking    bool // one of its commands was not simulated
	installing bool // it has downloaded something
}

func (s *Session) attempt(a *Attempt) {
	defer func() { a.Done = true }()
	if last := s.Attempts[a.Block]; last != nil && a.Block != Terminal {
		for _, r := range last.Results {
			s.stopAndWait(r)
		}
	}
	s.Attempts[a.Block] = a

	switch a.Block {
	case Setup:
		s.setUp(a)
	case Terminal:
		s.executeAll(a, a.typedCommands(s.Tutorial.aliases), "")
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

func (s *Session) setUp(a *Attempt) {
	s.wait(settling, nil)
	var commands []codeblock.Command
	for _, text := range s.Tutorial.Start.Setup {
		commands = append(commands, codeblock.Command{Text: text})
	}
	s.executeAll(a, commands, "")
	s.values.founders = s.members()
}

// typedCommands reads text that a person has written as commands, so a line that is not one is a mistake to report.
func (a *Attempt) typedCommands(aliases []string) []codeblock.Command {
	block := codeblock.Read(a.Text, aliases...)
	if block.Commands == nil {
		return []codeblock.Command{{Text: strings.TrimSpace(a.Text)}}
	}
	a.Ignored = block.Ignored
	return block.Commands
}

func (s *Session) runBlock(a *Attempt) {
	b := &s.Tutorial.Blocks[a.Block]
	commands := b.Commands
	if a.Text != "" {
		commands = a.typedCommands(s.Tutorial.aliases)
	}
	a.preparing = true
	s.executeAll(a, codeblock.Commands(b.Before), "")
	a.preparing = false

	if strings.TrimSpace(b.On) == "" {
		s.executeAll(a, commands, "")
	}
	for host := range strings.FieldsSeq(b.On) {
		if s.quietly("ssh "+quote(host)) != 0 {
			s.begin(a, codeblock.Command{Text: "ssh " + host}).end(Failed, msg.New("This run has no host %s", host))
			continue
		}
		s.executeAll(a, commands, host)
		s.quietly("exit")
	}
}

func (s *Session) executeAll(a *Attempt, commands []codeblock.Command, host string) {
	for _, c := range commands {
		if s.aborted {
			return
		}
		if s.typeAtWatch(c.Text) {
			continue
		}
		r := s.begin(a, c)
		r.Host = host
		if a.halted {
			r.end(Skipped, msg.New("An earlier command has failed, and the block has set -e"))
		} else {
			s.execute(r)
			a.followErrexit(r)
		}
		s.Changes++
	}
}

var setsErrexit = lazy.Regexp(`^set +(?:[-+]\w+ +)*([-+])(?:[a-z]*e[a-z]*\b|o +errexit)`)

// followErrexit does for a block what set -e does for a script, because each command reaches the shell by itself.
func (a *Attempt) followErrexit(r *Result) {
	if m := setsErrexit().FindStringSubmatch(r.Text); m != nil {
		a.errexit = m[1] == "-"
	}
	isTested := strings.Contains(r.Text, "&&") || strings.HasPrefix(r.Text, "!")
	hasFailed := r.Exit != 0 && !isTested || r.state == Failed || r.state == NotSimulated
	a.halted = a.errexit && hasFailed
}

func (s *Session) begin(a *Attempt, c codeblock.Command) *Result {
	s.results++
	r := &Result{ID: s.results, Command: c, Text: c.Text, state: Working, block: a, Extra: a.preparing,
		Doubtful: s.doubtful && a.Block != Terminal}
	if r.Extra {
		r.Command.Line = 0
	}
	a.Results = append(a.Results, r)
	if a.Block != Setup {
		s.History = append(s.History[max(len(s.History)-maxHistory+1, 0):], r)
	}
	s.Changes++
	return r
}
