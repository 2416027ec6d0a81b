package shell

import (
	"cmp"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/kubeadm"
	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Var is a variable of a shell.
type Var struct {
	Name, Value string
	Exported    bool // commands see it
}

// Vars are sorted by name. They are never changed: With returns others.
type Vars []Var

func (vs Vars) find(name string) (int, bool) {
	i := 0
	for i < len(vs) && vs[i].Name < name {
		i++
	}
	return i, i < len(vs) && vs[i].Name == name
}

// Get returns the value of a variable.
func (vs Vars) Get(name string) (string, bool) {
	if i, ok := vs.find(name); ok {
		return vs[i].Value, true
	}
	return "", false
}

// With returns the variables with one set. What was exported stays so.
func (vs Vars) With(v Var) Vars {
	i, ok := vs.find(v.Name)
	rest := vs[i:]
	if ok {
		v.Exported = v.Exported || rest[0].Exported
		rest = rest[1:]
	}
	return append(append(vs[:i:i], v), rest...)
}

// Without returns the variables without one.
func (vs Vars) Without(name string) Vars {
	i, ok := vs.find(name)
	if !ok {
		return vs
	}
	return append(vs[:i:i], vs[i+1:]...)
}

// Answer is what a command has printed, and how it ended.
type Answer struct {
	Out, Err string
	Exit     int
	Ended    bool
	Host     *Host // if it was wanted
}

// Wanted is a command that a session wants carried out. One of these is set.
type Wanted struct {
	Argv  []string // of etcdctl or etcdutl: the first is its name
	Env   []string // that it sees: NAME=VALUE
	Line  string   // a command of the language
	Sleep sim.Time
	Date  string // a format: the answer is what Date makes of it
	Wait  bool   // until what runs in the background has ended

	Follows bool // until the etcd that Question is about has exited

	Metric      string          // the name of a metric to print
	Host        bool            // the answer is to have a Host
	Directories []string        // with Host: create these first
	Question    *probe.Question // with Host: what its Answer is to answer

	RPC *probe.RPC // a request of curl, with Member and Within

	Dir    string      // the working directory of Argv; "" is the root
	Member script.Name // the member in whose container Argv runs; "" if none

	Within sim.Time // Argv is ended after so long, with ExitLate; 0: it is not
	Killed bool     // by SIGKILL, with ExitKilled
	Stdin  *string  // of Argv and Line: what it reads; nil: nobody gives it anything
	Typed  []string // the answers to the password prompts of Argv so far

	home        string
	pod         *kubeadm.Pod
	shorthand   bool // the line left out the word etcdctl
	healthCheck bool // it stands in for a member's own read
}

// Step is how far the item that is being carried out is.
type Step struct {
	Out, Err string     // all that it has printed
	Notes    []string   // what was understood or ignored, likewise
	Remarks  []msg.Text // Notes for translation
	Want     *Wanted    // the command to carry out next; nil: it waits for the last one, or it has ended
	Ended    bool
	Exit     int
	Beside   *Session // the job that Want is to begin in the background
	Edit     *Edit    // the file that it would open in an editor

	Failures []Failure // so far
}

// Mode says what a failure means to a session.
type Mode uint8

// The modes. A person who pastes lines wants to be asked before the next is carried out behind one that failed; who
// writes a; b in one line does not.
const (
	StopsAtLine Mode = iota // it ends the session where its line ends
	Stops                   // it ends the session: set -e
	GoesOn                  // nothing: set +e
)

// Session is a program that is being carried out. It is a value: methods return the session as it is then.
type Session struct {
	Vars   Vars
	Mode   Mode // what a failure means to it
	Status int  // the exit code of the last item, $?

	Options Options
	Version version.Etcd // of the etcd program
	Context probe.Context

	prog    *Program
	at      int
	answers []Answer // to the commands of the current item, oldest first; never written in place
	next    outcome  // of the current item
	over    bool
	member  int // on whose machine a background job runs

	outputStates map[outputID]outputState // of the current item; never written in place
	pending      *outputFile              // that the next answer is about
}

// outcome is what an item leaves behind.
type outcome struct {
	vars    Vars
	mode    Mode
	options Options
	exit    int
	quits   bool // exit
	spared  bool // it failed where a failure ends nothing
	edits   bool // it has opened an editor
}

// NewSession begins a program.
func NewSession(p *Program, vars Vars) Session { return Session{prog: p, Vars: vars} }

// Over reports whether nothing is left to carry out.
func (s *Session) Over() bool { return s.over || s.at >= len(s.prog.items) }

// Line returns the line of the current item, and its text.
func (s *Session) Line() (int, string) {
	if s.Over() {
		return 0, ""
	}
	return s.prog.items[s.at].line, s.prog.items[s.at].text
}

// Left returns how many items have not been carried out: the current one, and those behind it.
func (s *Session) Left() int { return len(s.prog.items) - s.at }

// Waits reports whether a command has been begun and has not ended.
func (s *Session) Waits() bool { return len(s.answers) > 0 && !s.answers[len(s.answers)-1].Ended }

// Next carries out the current item as far as it goes. Invariant: the session is not over.
func (s *Session) Next() Step {
	it := s.prog.items[s.at]
	var out, err strings.Builder
	c := &carrier{vars: s.Vars, mode: s.Mode, status: s.Status, answers: s.answers, err: &err, terminal: &err,
		options: s.Options, version: s.Version, member: cmp.Or(s.member, s.Vars.Login(), s.Context.Machine),
		context: s.Context, screen: &out, typed: s.prog.text, outputStates: s.outputStates}

	var ended bool
	switch {
	case !it.background:
		ended = c.item(&it, input{}, &out)
	case s.Left() == 1: // Whoever gives the next command decides when, as a figure does with a run line.
		ended = c.startJob(&it, 0)
	case s.prog.items[s.at+1].line == it.line:
		ended = c.startJob(&it, headStart)
	default:
		ended = c.startJob(&it, lineHeadStart)
	}
	if c.isEditing() && s.Left() > 1 {
		c.noteSkippedByEditor()
	}

	s.next = outcome{vars: c.vars, mode: c.mode, exit: c.status, quits: c.quits && !c.fails, spared: c.spared,
		options: c.options, edits: c.isEditing()}
	step := Step{Out: out.String(), Err: err.String(), Notes: msg.Strings(c.notes), Remarks: c.notes, Want: c.want,
		Ended: ended, Exit: c.status, Beside: c.starting, Edit: c.edit, Failures: c.failures}
	if file, q := c.pendingOutput(); file != nil && !ended {
		s.pending = file
		step.Want = &Wanted{Host: true, Question: q}
		step.Beside = nil
	}
	return step
}

// Begun reports to the session that the command it wanted has begun: it has printed nothing yet.
func (s *Session) Begun() {
	if s.pending == nil {
		s.answers = append(s.answers[:len(s.answers):len(s.answers)], Answer{})
	}
}

// Answered adds to what the newest command has printed.
func (s *Session) Answered(a Answer) {
	if s.pending != nil {
		s.outputAnswered(a.Host)
		return
	}
	n := len(s.answers) - 1
	list := append([]Answer(nil), s.answers...)
	list[n].Out += a.Out
	list[n].Err += a.Err
	list[n].Exit, list[n].Ended, list[n].Host = a.Exit, a.Ended, a.Host
	s.answers = list
}

// Advance goes on behind an item that has ended. It reports whether the session stops there because it failed.
func (s *Session) Advance() (failed bool) {
	s.Vars, s.Mode, s.Status = s.next.vars, s.next.mode, s.next.exit
	s.answers, s.Options = nil, s.next.options
	s.outputStates = nil
	items, at := s.prog.items, s.at
	s.at++
	switch {
	case s.Status == 0, s.next.quits, s.next.spared, s.Mode == GoesOn:
	case s.Mode == StopsAtLine && s.at < len(items) && items[s.at].line == items[at].line:
	default:
		failed = true
	}
	if s.next.quits && s.Vars.inRootLogin() {
		s.Vars = s.Vars.leaveRootLogin()
		s.next.quits = false
	}
	if s.next.quits && s.Vars.Login() != 0 {
		s.Vars, s.next.quits = s.Vars.loggedOut(), false
	}
	s.over = failed || s.next.quits || s.next.edits
	return failed
}
