package script

import (
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/cobra"
	"github.com/etcdscope/etcdscope/core/internal/handshake"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Refusal is what etcdctl or etcdutl prints when it asks no member anything: because it refuses a line, or because it
// knows the answer (help, version).
type Refusal = cobra.Refusal

// Line is what a shell hands to etcdctl or etcdutl.
type Line struct {
	Argv  []string // from the program's name on
	Env   []string // NAME=VALUE, in the order in which the program sees them
	Stdin string
	Piped bool // there is something to read from standard input, if only Stdin's ""; else a person could be asked for it

	Typed []string // the answers to its password prompts so far

	Dir   string // the working directory, against which file names are resolved; "" is the root
	Home  string // the initial working directory, if it is not the root; then a Dir of "" means this one
	Local Name   // the member that localhost means, inside its container; "" is the client's own

	Version version.Etcd // of the program
}

// Input is what a line wants to read from its standard input and was not given.
type Input uint8

// The inputs.
const (
	NoInput       Input = iota
	ValueInput          // put KEY: the value, all there is
	TxnInput            // txn: the transaction (ParseTxn)
	WatchInput          // watch -i: lines such as "watch a", without end (Line.WatchLine)
	PasswordInput       // one more line of Line.Typed
)

// Reading is what came of a line.
type Reading struct {
	Command Command  // Refused if Refusal is set
	Refusal *Refusal // what would be printed at once
	Wants   Input    // if this is set, Refusal is what comes of an empty input
	Prompts bool     // the program was asked to prompt for it (-i)
	// what was understood in a way that the line does not say, or ignored: a sentence each, without a full stop
	Notes []string

	Remarks []msg.Text // Notes for translation

	Asked []string        // what the program has printed before each password that it has read or wants
	TLS   handshake.Flags // of etcdctl, even if the line is refused
}

// Args reads a line that has nothing on standard input and nothing of its own in the environment: argv[0] is etcdctl or
// etcdutl. If the line is refused, the command is one that prints the refusal (Refused).
func Args(argv []string) (Command, *Refusal) {
	r := Line{Argv: argv}.Read()
	return r.Command, r.Refusal
}

// Read reads a line as the program does.
func (l Line) Read() Reading {
	if l.tool() == kubectl {
		return l.kubectl()
	}
	parsed, no := cobra.ToolOf(l.tool(), l.Version).Parse(l.Argv[1:])
	if no != nil {
		return Reading{Command: Refused{Line: l, Refusal: *no}, Refusal: no}.WithRemarks(l.movedNotes())
	}
	v := &invocation{Parsed: parsed, line: l}
	c := v.command()
	r := Reading{Command: c, Refusal: v.refusal, Wants: v.wants, Asked: v.asked, TLS: v.tls}.WithRemarks(v.notes)
	if v.wants == TxnInput || v.wants == WatchInput {
		r.Prompts = v.Bool("interactive")
	}
	if v.refusal != nil {
		r.Command = Refused{Line: l, Refusal: *v.refusal, Login: v.loginBeforeRefusal(), OpensStream: v.opensStream}
	}
	return r
}

// For returns a command as the tools of one version of etcd read it. Scripts and links are parsed before their version
// is known, as the oldest version would. A later one accepts more flags and has other help, so it rereads a refusal.
func For(c Command, v version.Etcd) Command { return Reading{Command: c}.For(v).Command }

// For is the function For for a whole reading.
func (r Reading) For(v version.Etcd) Reading {
	refused, is := r.Command.(Refused)
	if !is || refused.Version == v || len(refused.Argv) == 0 {
		return r
	}
	before := refused.Read()
	refused.Version = v
	return refused.Read().WithRemarks(r.Remarks[:max(len(r.Remarks)-len(before.Remarks), 0)])
}

// IsEtcdctl reports whether the text that was read runs etcdctl by name, or with its TLS flags.
func (r Reading) IsEtcdctl(text string) bool {
	if _, isShell := r.Command.(Shell); isShell || r.Command == nil {
		return false
	}
	names := func(word string) bool { return path.Base(word) == "etcdctl" }
	return r.TLS != handshake.Flags{} || slices.ContainsFunc(strings.Fields(text), names)
}

// InShell returns the line as a command that a shell carries out.
func (l Line) InShell() Shell {
	if !l.Piped {
		return Shell{Text: l.text()}
	}
	l.Piped = false
	return Shell{Text: "printf %s " + quote(l.Stdin) + " | " + l.text()}
}

// WithRemarks returns the reading with more notes before those that it has.
func (r Reading) WithRemarks(remarks []msg.Text) Reading {
	r.Remarks = slices.Concat(remarks, r.Remarks)
	r.Notes = msg.Strings(r.Remarks)
	return r
}

// movedNotes explains why etcdctl answers snapshot restore and snapshot status with nothing but its help.
func (l Line) movedNotes() []msg.Text {
	i := slices.Index(l.Argv, "snapshot")
	if l.tool() != "etcdctl" || i < 0 || i+1 == len(l.Argv) || l.Argv[i+1] != "restore" && l.Argv[i+1] != "status" {
		return nil
	}
	return []msg.Text{msg.New("etcdctl no longer has this command. Run: etcdutl snapshot %s", l.Argv[i+1])}
}

// tool returns the name of the program, without where it lies.
func (l Line) tool() string { return path.Base(l.Argv[0]) }

// Refused prints what a program prints that asks no member anything, and exits as it does.
type Refused struct {
	Line
	Refusal

	Login       Flags // if it names a user, etcdctl logs in before it finds the mistake
	OpensStream bool  // watch -i has begun a watch by then, for which it logs in again
}

func (Refused) command() {}

func (c Refused) String() string { return c.text() }

// Client returns the client that the line names; "" if it names none.
func (c Refused) Client() Name {
	for i, a := range c.Argv {
		if value, ok := strings.CutPrefix(a, "--client="); ok {
			return clientOf(value)
		}
		if a == "--client" && i+1 < len(c.Argv) {
			return clientOf(c.Argv[i+1])
		}
	}
	return ""
}

func clientOf(text string) Name {
	if _, is := Name(text).Client(); is {
		return Name(text)
	}
	return ""
}

// invocation is a line whose flags are understood. The first thing that is wrong is kept; what is built after that is
// of no use.
type invocation struct {
	*cobra.Parsed
	line    Line
	notes   []msg.Text
	wants   Input
	asked   []string
	tls     handshake.Flags
	refusal *Refusal
	timeout int64 // --command-timeout in nanoseconds, as the command has read it
	timed   bool  // it is given

	connected   Flags // with which etcdctl has created its client, if nothing was wrong until then
	opensStream bool
}

func (v *invocation) refuse(exit int, text string) {
	if v.refusal == nil {
		v.refusal = &Refusal{Stderr: "Error: " + text + "\n", Exit: exit}
	}
}

func (v *invocation) usage(err *UsageError) {
	if err != nil {
		v.refuse(err.Exit, err.Text)
	}
}

func (v *invocation) addNote(template string, args ...any) {
	v.notes = append(v.notes, msg.New(template, args...))
}

// arg returns an argument; "" if there are not so many.
func (v *invocation) arg(i int) string {
	if i < len(v.Args) {
		return v.Args[i]
	}
	return ""
}

// count refuses a line that has not exactly so many arguments.
func (v *invocation) count(n int, text string) {
	if len(v.Args) != n {
		v.refuse(exitBadArgs, text)
	}
}

// signed reads an argument that is a number.
func (v *invocation) signed(i, base, exit int, before, after string) int64 {
	n, err := strconv.ParseInt(v.arg(i), base, 64)
	if err != nil {
		v.refuse(exit, before+err.Error()+after)
	}
	return n
}

// command carries the line on to what it means.
func (v *invocation) command() Command {
	if v.line.tool() == "etcdutl" {
		return v.etcdutl()
	}
	switch v.Name {
	case "put", "get", "del", "txn", "compaction":
		return v.keys()
	case "watch":
		return v.watch()
	case "lease grant", "lease revoke", "lease timetolive", "lease keep-alive", "lease list":
		return v.lease()
	case "lock", "elect":
		return v.recipe()
	case "member list", "member add", "member remove", "member update", "member promote", "move-leader":
		return v.member()
	case "version":
		return v.version()
	case "endpoint status", "endpoint health", "endpoint hashkv", "alarm list", "alarm disarm", "defrag", "snapshot save",
		"check perf":
		return v.maintenance()
	}
	return v.auth()
}

func (v *invocation) traits() *version.Traits { return v.line.Version.Traits() }

func (v *invocation) version() Command {
	t := v.traits()
	v.refusal = &Refusal{Stdout: v.line.tool() + " version: " + t.Release + "\nAPI version: " + t.Name + "\n"}
	return nil
}

// absent refuses a command that the simulator does not have.
func (v *invocation) absent() Command {
	instead := "To see the commands, run: " + v.line.tool() + " --help"
	switch group, _, _ := strings.Cut(v.Name, " "); group {
	case "check":
		instead = "To load the cluster, run: etcdctl check perf"
	case "downgrade":
		instead = "Every member runs etcd " + v.traits().Release + ". To see that, run: etcdctl endpoint status -w table"
	case "make-mirror":
		instead = "There is only one cluster. To follow its changes, run: etcdctl watch '' --prefix"
	}
	v.notSimulated(v.line.tool()+" "+v.Name, instead)
	return nil
}

// notSimulated refuses the line in the simulator's own words, unless the real program has already rejected it.
func (v *invocation) notSimulated(what, instead string) {
	if v.refusal == nil {
		v.refusal = &Refusal{Stderr: unsupported.Text(what, instead), Exit: unsupported.Exit}
	}
}

// file resolves the name of a file against the working directory. In the initial one it stays as it was typed.
func (v *invocation) file(name string) string {
	if name == "" || path.IsAbs(name) || v.line.Dir == "" || SamePath(v.line.Dir, v.line.Home) {
		return name
	}
	return AbsolutePath(v.line.Dir, name)
}
