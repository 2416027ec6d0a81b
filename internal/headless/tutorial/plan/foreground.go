package plan

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// A command that keeps running is put in the background. A reader's would hold the terminal until Ctrl-C.

// ctrlC is how a terminal echoes that key.
const ctrlC = "^C"

var mentionsElsewhere = lazy.Regexp(`(?i)terminal|shell|window|session|machine|\b(?:tab|node|host)\b|终端|窗口`)

// leaveTerminal decides how a reader gets from such a command to the next one.
func (p *Planner) leaveTerminal(s *Step) {
	if !p.holdsTerminal(s) {
		return
	}
	showsCtrlC := slices.ContainsFunc(s.Shown, func(line string) bool { return strings.HasPrefix(line, ctrlC) })
	next := p.nextCommand(s)
	switch {
	case showsCtrlC && anyCall(s.Calls, isWatch):
		// Its events may come from a later block, and leaving it running affects nothing else.
	case showsCtrlC && next != nil:
		s.Interrupted = true
		s.remark(Note, msg.New("The page shows Ctrl-C here, so this was stopped"))
	case showsCtrlC:
		s.remark(Guess, msg.New("The page shows Ctrl-C, but no command after it, so this was left running"))
	case next != nil && !next.Aside && !slices.ContainsFunc(next.Comments, mentionsElsewhere().MatchString):
		s.remark(Guess, msg.New("This holds its terminal, so the rest of the block was run as if in another one"))
	}
}

func (p *Planner) holdsTerminal(s *Step) bool {
	first := s.Command.First()
	if !s.Endless || s.Command.Aside || first.Background {
		return false
	}
	switch s.Method {
	case Shell:
		inForeground := func(c codeblock.Call) bool { return !c.Background && (c.InLoop || p.goesOn(c)) }
		return slices.ContainsFunc(s.Calls, inForeground) && !first.Bare().Is("timeout")
	case StartServer, StartGateway:
		return first.Bare().Is("etcd")
	}
	return false
}

// nextCommand returns the command that follows a published one in its block, or nil.
func (p *Planner) nextCommand(s *Step) *codeblock.Command {
	commands := p.plan.Blocks[p.block].Commands
	at := slices.IndexFunc(commands, func(c codeblock.Command) bool { return c.Line > s.Command.Line })
	if at < 0 {
		return nil
	}
	return &commands[at]
}
