package plan

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// How a command uses the terminal, and what counts as its success.

func (p *Planner) chooseMethod(s *Step) {
	calls := s.Syntax.Main()
	switch {
	case s.Method != Shell:
	case s.Syntax.IsInteractiveWatch():
		s.Method = OpenWatchPrompt
	case s.Syntax.ReadsTransaction():
		s.Method = TypeTransaction
	case s.Syntax.OpensEditor():
		s.Method, s.Text, s.Shown = EditFile, p.textAfter(s), nil
	case isKubectl(s.words()) && s.words().Operands().At(0) == "edit":
		s.Method = EditFile
	case !p.isReady() && len(calls) > 0 && !calls[len(calls)-1].InLoop && startsServer(calls[len(calls)-1].Words):
		s.Method = StartServer
	}

	if s.Method == StartServer {
		s.need(FreePort, "")
	}
}

// textAfter returns what a page shows after the command that opens a file in an editor.
func (p *Planner) textAfter(s *Step) []string {
	if s.Command.Output != nil || p.block < 0 || p.plan.Blocks[p.block].next == "" {
		return s.Command.Output
	}
	return strings.Split(p.plan.Blocks[p.block].next, "\n")
}

// expectOutput leaves out what a page shows under a command, but is not its output.
func (p *Planner) expectOutput(s *Step) {
	if s.Shown == nil {
		if s.Origin == Published {
			s.Silent = p.showsOutputOfOthers(s)
			s.Shared = p.sharedOutput(s)
		}
		return
	}
	s.OfBlock = s.Origin == Published && p.plan.Blocks[p.block].outputFollows
	calls := s.Syntax.Main()
	isOfWatch := isEvent(s.Shown) && p.plan.page.has(isWatch)
	isRedirected := len(calls) > 0 && calls[len(calls)-1].Writes != "" && !ShowsError(s.Shown)
	isGreeting := s.words().Is("ssh") && len(s.words().Operands()) == 1
	readsKeys := func(words codeblock.Words) bool { return isWatch(words) || words.Is("etcdctl", "get") }
	if isOfWatch && !anyCall(s.Calls, readsKeys) || isRedirected || isGreeting {
		s.Shown = nil
		s.remark(Guess, msg.New("The lines below this command are not its output, so they were not compared"))
	}
}

// showsOutputOfOthers reports whether a read has no output on the page, although earlier commands of its block do.
// That may be a way of saying that a key is gone.
func (p *Planner) showsOutputOfOthers(s *Step) bool {
	hasOutput := func(c codeblock.Command) bool { return c.Output != nil && c.Line < s.Command.Line }
	return s.words().Is("etcdctl", "get") && slices.ContainsFunc(p.plan.Blocks[p.block].Commands, hasOutput)
}

// sharedOutput returns the next output in a block, if that may be for several commands. Among prompts, each command has
// its own.
func (p *Planner) sharedOutput(s *Step) []string {
	b := &p.plan.Blocks[p.block]
	hasOutput := func(c codeblock.Command) bool { return c.Output != nil && c.Line > s.Command.Line }
	at := slices.IndexFunc(b.Commands, hasOutput)
	if at < 0 || s.Command.Output != nil || b.prompted && !b.outputFollows {
		return nil
	}
	return b.Commands[at].Output
}

// How long a command may take, in simulated time.
const (
	requestPatience = 3 * sim.Minute // A request to an API server that has lost etcd takes a minute to fail.
	sleepPatience   = 10 * sim.Minute
)

func (p *Planner) expectDuration(s *Step) {
	s.Patience = requestPatience
	if s.Syntax.Loops != nil || anyCall(s.Calls, takesItsTime) {
		s.Patience = sleepPatience
	}

	loopsForever := slices.ContainsFunc(s.Syntax.Loops, func(l codeblock.Loop) bool { return l.Forever })
	leaves := func(words codeblock.Words) bool { return isAny(words, "break", "exit") }
	switch s.Method {
	case Shell:
		s.Endless = loopsForever && !anyCall(s.Calls, leaves) || slices.ContainsFunc(s.Calls, p.goesOn)
		s.Queued = !loopsForever && s.Endless && !slices.ContainsFunc(s.Calls, keepsRunning)
	case StartServer, StartGateway, OpenWatchPrompt, ControlServers:
		s.Endless = true
	}
}

func (p *Planner) goesOn(c codeblock.Call) bool { return keepsRunning(c) || p.waitsForLock(c.Words) }

func takesItsTime(words codeblock.Words) bool {
	return isAny(words, "sleep", "timeout", "wait") || isKubectl(words) && words.Has("rollout", "wait") ||
		words.Is("etcdctl", "check")
}

func isWatch(words codeblock.Words) bool { return words.Is("etcdctl", "watch") }

// IsSubscription reports whether etcdctl stays connected until it is interrupted.
func IsSubscription(words codeblock.Words) bool {
	return !words.Has("-h", "--help") && (isWatch(words) || words.Is("etcdctl", "elect") ||
		words.Is("etcdctl", "lock") && len(words.Operands()) == 2 ||
		words.Is("etcdctl", "lease", "keep-alive") && !words.Has("--once"))
}

// keepsRunning reports whether a program is meant to run until it is interrupted.
func keepsRunning(c codeblock.Call) bool {
	switch c.Program() {
	case "etcdctl":
		return IsSubscription(c.Words) || c.Is("etcdctl", "lock") && c.Has("sleep")
	case "kubectl", "k":
		return c.Has("-w", "--watch", "--watch-only", "proxy") || c.Mentions("watch=")
	case "curl":
		return c.Mentions("/watch") || c.Mentions("watch=") || c.Mentions("/observe")
	case "watch", "lock", "elect": // The last two are the simulator's shorthand.
		return true
	}
	return c.Background && isAny(c.Words, "sleep") || c.Background && startsServer(c.Words)
}

// waitsForLock reports whether a command asks for a lock that the page already holds, which shows that it has to wait.
func (p *Planner) waitsForLock(words codeblock.Words) bool {
	return words.Is("etcdctl", "lock") && slices.Contains(p.progress.locks, words.Operands().At(1))
}

var (
	showsError    = lazy.Regexp(`(?im)^\W*error\b|^exit [1-9]|failed|denied|refused|unhealthy|not found`)
	promisesError = lazy.Regexp(`(?i)^[#\s]*(?:(?:this|it) +)?(?:fails|(?:should|must|will) +(?:fail|be +denied))[.:!\s]*$`)
	mentionsError = lazy.Regexp(`(?i)fail|denied|error|reject|refus|cannot|can't|not allowed|失败|报错|无法|拒绝|没有权限`)
	// A comment with one of these is advice for a reader whose command has failed, and not a prediction.
	isConditional = lazy.Regexp(`(?i)\b(?:if|unless|in case|otherwise|avoid|prevent|without|no errors?|not fail|` +
		`failover|failure)\b|如果|若|否则|避免|防止`)
)

// ShowsError reports whether some output looks like an error.
func ShowsError(lines []string) bool { return showsError().MatchString(strings.Join(lines, "\n")) }

func predictsError(comment string) bool {
	return mentionsError().MatchString(comment) && !isConditional().MatchString(comment)
}

func (s *Step) expectsError() bool {
	return ShowsError(s.Command.Output) || slices.ContainsFunc(s.Command.Comments, predictsError)
}

func (p *Planner) expectFailure(s *Step) {
	first := s.words()
	isAnswered := isRequest(first) && !isAny(first, "curl") // curl succeeds whatever the answer is.
	switch comments := s.Command.Comments; {
	case isAnswered && slices.ContainsFunc(comments, promisesError().MatchString):
		s.Failure = Required
	case slices.ContainsFunc(comments, predictsError):
		s.Failure = Possible
	}
}
