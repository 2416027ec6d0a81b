package plan

import (
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Step is what is to be done with one command.
type Step struct {
	Command codeblock.Command // as the page has it
	Origin  Origin

	Action       Action
	Rule         string   // that has chosen the Action or the Method
	Reason       msg.Text // why it is not run
	Remarks      []Remark
	Replacements []Replacement

	// What is run, and how.
	Syntax  *codeblock.Syntax
	Calls   []codeblock.Call // the programs behind its variables, aliases and containers
	Method  Method
	Blanks  []Blank
	Needs   []Need
	Service Service  // for the Methods that start or stop something by name
	Flags   []Flag   // of a configuration that is not run, but that etcd would have to accept
	Text    []string // for EditFile: what the page shows for the file

	// What counts as success.
	Shown       []string // the output to compare, or nil
	OfBlock     bool     // the page gives that as the output of the whole block
	Shared      []string // what is shown for a later command, and may include this one's output
	Silent      bool     // there is none, and the page may mean that it prints nothing
	Endless     bool     // it is meant to keep running, as a watch is
	Interrupted bool     // until the Ctrl-C that the page shows before its next command
	Queued      bool     // only until it has had its turn with a lock
	Patience    sim.Time // otherwise, how long it may take
	Failure     Failure
	// Unproven says why success would prove nothing about the page. The step is still run, so that the reader can go
	// on and mistakes show.
	Unproven msg.Text

	OnStandIn   bool // it is meant for a cluster or a container that the run does not have
	GuessesHost bool // it names a host of the author's, which has to be paired with a member

	environment string // its words with the page's variables expanded, as far as they may set etcdctl's
}

// Origin says where a command comes from.
type Origin uint8

// The origins. They can be combined.
const (
	Published Origin = 1 << iota
	Edited           // by the reader, in a block
	Typed            // by the reader, in the terminal
	Prepared         // it runs before a block's own commands
	Setup            // it runs before the first block
)

// Action is the decision about a command. The values are printed in a plan.
type Action string

// The actions.
const (
	Run          Action = "run"
	RunCorrected Action = "run as corrected"
	Ask          Action = "ask"
	Skip         Action = "skip"
	NotSimulated Action = "not simulated"
	Reject       Action = "reject" // it exceeds a limit
)

// Method is how a step is carried out.
type Method int

// The methods.
const (
	Shell           Method = iota
	StartServer            // in the background, on empty machines or a kubeadm node
	StartProcfile          // each of Service.Commands is a server
	ControlServers         // that Docker or goreman has names for
	StartGateway           // which has no process
	JoinMember             // that has been added to a ready cluster
	OpenWatchPrompt        // etcdctl watch -i
	TypeTransaction        // etcdctl txn without its input
	EditFile
)

// Service is the argument of a Method.
type Service struct {
	Names    []string
	Verb     string   // for ControlServers: start, stop, restart, kill or rm
	Commands []string // for StartProcfile, one for each name; for StartServer, what to run once it is up
	Gateway  *Gateway
}

// Gateway is an etcd gateway that the page starts.
type Gateway struct {
	Port      string
	Endpoints []string
}

// Flag is one of etcd's flags, as a word that the shell can run.
type Flag struct {
	Word     string
	HasValue bool // the page's own; otherwise only its name can be checked
}

// Failure is what a page's comments say about a command's failing.
type Failure int

// The expectations.
const (
	Unexpected Failure = iota
	Possible           // a comment nearby speaks of an error
	Required           // its comment says that it fails
)

// Need is something that a command takes for granted. If it is missing, the run provides it, and reports a guess.
type Need struct {
	Kind NeedKind
	Path string
	Text string // of a File; the path that takes the place of a Certificate; the Directory that was probably meant
}

// NeedKind tells what is needed. The values are printed in a plan.
type NeedKind string

// The kinds.
const (
	Directory      NeedKind = "directory"
	File           NeedKind = "file"
	Backup         NeedKind = "backup"
	SavedBackup    NeedKind = "saved backup" // the page has saved one, perhaps under another name
	Authority      NeedKind = "CA"
	Certificate    NeedKind = "certificate"
	FreePort       NeedKind = "free port"
	StoppedServer  NeedKind = "stopped etcd"
	JoinedMember   NeedKind = "started member"
	RunningMember  NeedKind = "running member"
	LeaderEndpoint NeedKind = "the leader"
)

// Remark is something that a reader should know about a command.
type Remark struct {
	Kind RemarkKind
	Rule string
	Text msg.Text
}

// RemarkKind tells how much a remark matters. The values are printed in reports.
type RemarkKind string

// The kinds.
const (
	Note       RemarkKind = "note"       // it cannot hide a mistake
	Guess      RemarkKind = "guess"      // it assumes something that the page's code does not say
	Correction RemarkKind = "correction" // the page's text would trip a reader
)

// Replacement is a value of this run that stands in for something on the page.
type Replacement struct {
	Written, Value string
	Kind           RemarkKind
}

// Remark puts a replacement into words.
func (r Replacement) Remark() Remark {
	if r.Value == "" {
		return Remark{Kind: r.Kind, Text: msg.New("%s was left out", r.Written)}
	}
	return Remark{Kind: r.Kind, Text: msg.New("In place of %s, this run uses: %s", r.Written, r.Value)}
}

// Runs reports whether a step is carried out.
func (s *Step) Runs() bool { return s.Action != Skip && s.Action != NotSimulated && s.Action != Reject }

// words returns the first simple command as it is written, from its program's name on.
func (s *Step) words() codeblock.Words { return s.Syntax.First().Bare() }

func (s *Step) remark(kind RemarkKind, text msg.Text) {
	s.Remarks = append(s.Remarks, Remark{Kind: kind, Text: text})
}

func (s *Step) decline(action Action, reason msg.Text) { s.Action, s.Reason = action, reason }

func (s *Step) need(kind NeedKind, path string) {
	s.Needs = append(s.Needs, Need{Kind: kind, Path: path})
}
