package plan

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// rule is one thing that a reader would do, or know, without being told.
type rule struct {
	name    string
	origins Origin
	apply   func(*Planner, *Step)
}

const (
	inBlock  = Published | Edited | Prepared
	anywhere = inBlock | Typed | Setup

	ownClusterRule = "own-cluster"
)

// rules are applied in order, until one decides that the command is not run. The comments that start with a rule's
// name become the table in docs/runnable.md: after a change, run go test ./internal/publish/manual -rewrite.
var rules = []rule{
	// The text, as its author meant it.

	// typography: Typographic dashes and quotes are a mistake, and are replaced.
	{"typography", inBlock | Setup, (*Planner).correctTypography},
	// etcdutl: A command that 3.6 moved, such as `etcdctl snapshot restore`, is a mistake, and runs with etcdutl.
	{"etcdutl", inBlock | Setup, (*Planner).moveToEtcdutl},
	// sudo: A `sudo` that would drop `ETCDCTL_` variables is a mistake.
	{"sudo", anywhere, (*Planner).checkSudo},
	// scheme: An endpoint such as `tcp://HOST` is a mistake, and runs with `http://`.
	{"scheme", inBlock, (*Planner).checkScheme},
	// simulator-flag: A flag that only the simulator has, such as `--endpoint`, is a mistake.
	{"simulator-flag", Published, (*Planner).checkSimulatorFlags},
	// unit-type: A unit with `Type=forking` is a mistake.
	{"unit-type", inBlock, (*Planner).checkUnitType},
	// synonym: A command such as `service etcd stop` runs as its simulated equivalent.
	{"synonym", inBlock | Setup, (*Planner).useSynonyms},
	// ellipsis: The dots in `etcdctl ... get` stand for the last endpoints, certificates and user.
	{"ellipsis", inBlock | Typed, (*Planner).repeatConnection},

	// Whether it is run.

	// installation: Commands that install etcd or prepare a machine are skipped.
	{"installation", inBlock, (*Planner).skipInstallation},
	// missing-file: A unit or a script that the page does not show is not simulated.
	{"missing-file", inBlock, (*Planner).declineMissingFile},
	// new-member: If only the prose says to start a new member, it is started.
	{"new-member", Published | Edited, (*Planner).startNewMember},
	// own-cluster: If the page's own cluster cannot be started, its commands say so.
	{ownClusterRule, anywhere, (*Planner).declineOwnCluster},

	// Where it runs.

	// host: The page's machines are paired with members in order of appearance.
	{"host", Published, (*Planner).pairHosts},
	// container: `docker run` of an etcd image runs etcd directly, with the same flags.
	{"container", anywhere, (*Planner).replaceContainers},
	// procfile: goreman starts the three members of etcd's Procfile.
	{"procfile", anywhere, (*Planner).replaceGoreman},
	// gateway: Commands for an `etcd gateway` go straight to one of its endpoints.
	{"gateway", anywhere, (*Planner).replaceGateway},
	// systemd: On a cluster that is already running, `systemctl` works without a unit file.
	{"systemd", anywhere, (*Planner).replaceUnit},
	// terminal: A typed transaction becomes input, `vi` opens a field, and a new etcd stops one on its port.
	{"terminal", anywhere, (*Planner).chooseMethod},

	// What the run has to supply.

	// blank: A placeholder such as `<member-id>` gets this run's value, or the reader is asked.
	{"blank", inBlock | Typed, (*Planner).findBlanks},
	// assumed-file: A directory, backup or certificate that the page never makes is provided.
	{"assumed-file", inBlock, (*Planner).assumeFiles},
	// other-member: If the prose says "on a healthy member", the request goes to one that is running.
	{"other-member", Published | Edited, (*Planner).allowOtherMember},

	// What counts as success.

	// stand-in: A request to the default cluster, in place of the page's own, counts as not simulated.
	{"stand-in", inBlock, (*Planner).doubtStandIn},
	// output: What the page shows below a command is compared with its output.
	{"output", anywhere, (*Planner).expectOutput},
	// duration: A watch, a lock, a keep-alive or `etcd` keeps running until the reader presses Stop.
	{"duration", anywhere, (*Planner).expectDuration},
	// foreground: Commands after one that keeps running go on as if in another terminal.
	{"foreground", Published, (*Planner).leaveTerminal},
	// failure: A command with a comment such as `# fails` has to fail.
	{"failure", anywhere, (*Planner).expectFailure},
}

// Planner passes commands through the rules, one after another.
type Planner struct {
	plan     *Plan
	block    int // or -1
	progress progress
}

// hosts returns the kind of machines that the run has, or "" for a ready cluster.
func (p *Planner) hosts() string { return string(p.plan.Start.Config.Hosts) }

func (p *Planner) isReady() bool { return p.hosts() == "" }

func (p *Planner) isKubeadm() bool { return p.plan.Start.Config.Hosts == config.HostsKubeadm }

// intro returns the prose before the current block.
func (p *Planner) intro() string {
	if p.block < 0 {
		return ""
	}
	return p.plan.Blocks[p.block].Intro
}

func (p *Planner) step(c codeblock.Command, origin Origin) *Step {
	s := &Step{Command: c, Origin: origin, Action: Run, Shown: c.Output}
	p.parsed(s, c.Syntax)
	for _, r := range rules {
		if r.origins&origin != 0 && s.Runs() {
			p.apply(r, s)
		}
	}

	asks := s.Method == TypeTransaction || s.Method == EditFile || slices.ContainsFunc(s.Blanks, Blank.IsOpen)
	switch {
	case !s.Runs():
	case asks:
		s.Action = Ask
	case s.Syntax.Text != c.Text:
		s.Action = RunCorrected
	}
	p.advance(s)
	return s
}

// apply runs a rule, and signs what it has decided with its name.
func (p *Planner) apply(r rule, s *Step) {
	remarks, text, method, proven := len(s.Remarks), s.Syntax.Text, s.Method, s.Unproven.IsZero()
	r.apply(p, s)
	for i := remarks; i < len(s.Remarks); i++ {
		s.Remarks[i].Rule = r.name
	}
	if !s.Runs() || s.Syntax.Text != text || s.Method != method || s.Unproven.IsZero() != proven {
		s.Rule = r.name
	}
}

// rewrite changes what a step runs.
func (p *Planner) rewrite(s *Step, text string) {
	if text != s.Syntax.Text {
		p.parsed(s, codeblock.Parse(text))
	}
}

func (p *Planner) parsed(s *Step, syntax *codeblock.Syntax) {
	scope := p.progress.scope // Its definitions count once the step has been decided.
	s.Syntax, s.Calls = syntax, scope.Follow(syntax)
	s.environment = ""
	for _, c := range s.Calls {
		if c.Is("export") {
			s.environment += c.Join() + "\n"
		}
	}
	if strings.Contains(syntax.Text, "ETCDCTL_") {
		s.environment = expanded(syntax, scope) + s.environment
	}
}

// replace puts a value of this run in place of the page's.
func (p *Planner) replace(s *Step, written, value string) {
	if written != value && ContainsWord(s.Syntax.Text, written) {
		p.rewrite(s, ReplaceWord(s.Syntax.Text, written, value))
		s.Replacements = append(s.Replacements, Replacement{written, value, Guess})
	}
}

// preparation plans what runs before a block's own commands.
func (p *Planner) preparation(b *Block) (steps []*Step) {
	for _, c := range codeblock.Commands(b.Before) {
		c.Line = 0
		steps = append(steps, p.step(c, Prepared))
	}
	for _, a := range b.assumed {
		s := p.step(codeblock.Command{Syntax: codeblock.Parse(a.command)}, Prepared)
		s.Remarks = append(s.Remarks, Remark{Guess, "assumed-step", a.reason})
		steps = append(steps, s)
	}
	return steps
}

// published plans a block as the page has it.
func (p *Planner) published(b *Block) (steps []*Step) {
	if len(b.Text) > codeblock.MaxBytes {
		first, _, _ := strings.Cut(b.Text[:codeblock.MaxBytes], "\n")
		s := declined(first, Reject, "size-limit", msg.New("This block is longer than %d KiB, which is the limit. "+
			"Split it, or mark it with data-etcd-skip", codeblock.MaxBytes>>10))
		return []*Step{s}
	}
	if b.preamble != nil && b.Commands != nil {
		text := strings.Join(b.preamble, "\n")
		steps = append(steps, declined(text, Skip, "not-a-command", msg.New("This does not look like a command")))
	}
	for _, c := range b.Commands {
		steps = append(steps, p.step(c, Published))
	}
	return steps
}

// declined returns a step for text that no rule is given.
func declined(text string, action Action, rule string, reason msg.Text) *Step {
	syntax := &codeblock.Syntax{Text: strings.ToValidUTF8(text, "")}
	return &Step{Command: codeblock.Command{Syntax: syntax}, Syntax: syntax, Origin: Published, Action: action,
		Rule: rule, Reason: reason}
}

// Typed plans what a reader has typed in the terminal. It also returns how many of the lines are not commands.
func (p *Planner) Typed(text string) (steps []*Step, ignored int) { return p.typed(text, Typed) }

// typed reads text that a person has written as commands, so text without any is a mistake to report.
func (p *Planner) typed(text string, origin Origin) (steps []*Step, ignored int) {
	block := codeblock.Read(text, p.plan.aliases...)
	if block.Commands == nil {
		return []*Step{p.step(codeblock.Command{Syntax: codeblock.Parse(strings.TrimSpace(text))}, origin)}, 0
	}
	for _, c := range block.Commands {
		steps = append(steps, p.step(c, origin))
	}
	return steps, block.Ignored
}
