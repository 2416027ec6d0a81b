package tutorial

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Status is how a command has turned out so far. The values appear in the JSON of `etcdscope check`.
type Status string

// The statuses.
const (
	Working      Status = "working" // the session is waiting for it
	Running      Status = "running" // it goes on in the background, as a watch or a server does
	Ran          Status = "ran"     // it succeeded, or failed as the page says that it does
	Differs      Status = "differs" // it printed something other than the page shows
	Failed       Status = "failed"
	NotSimulated Status = "not-simulated"
	Skipped      Status = "skipped" // it is not needed here, or lacks a value
	Stopped      Status = "stopped"
)

// Piece is some of a command's output.
type Piece struct {
	Text   string
	Stderr bool
}

// Replacement is a value of this run that stands in for something on the page.
type Replacement struct{ Written, Value string }

// Result is a command that has been started, and what has come of it.
type Result struct {
	ID      int
	Command codeblock.Command
	Text    string // what was really run
	Host    string // if the author has chosen one
	Extra   bool   // it is from the block's Before, and not on the page
	// Doubtful is set if an earlier command was not simulated, and might have changed the cluster.
	Doubtful bool

	Output       []Piece
	Clipped      bool // the beginning of the output has been dropped
	Exit         int
	Why          msg.Text // the simulator did not run it, or gave up on it
	Notes        []msg.Text
	Replacements []Replacement
	Mistakes     []msg.Text // in the page's text, which were corrected here but would trip a reader

	state         Status // Ran stands for any command that has ended by itself
	block         *Attempt
	pieces        int // how many it has printed
	bytes         int
	commands      []uint64 // the numbers in the console under which it prints
	isServer      bool
	jobless       bool    // it keeps running until it is stopped, even without a job in the shell
	redirected    bool    // it was sent to another member than the page says
	outlivedBlock bool    // it ended by itself after the reader had moved on
	typedPassword bool    // the reader has replaced the suggestion
	watches       []int64 // that were typed at watch -i
}

// maxOutputBytes is how much of one command's output is kept.
const maxOutputBytes = 256 << 10

func (r *Result) print(text string, stderr bool) {
	if text == "" {
		return
	}
	if len(text) > maxOutputBytes {
		text = strings.ToValidUTF8(text[len(text)-maxOutputBytes:], "")
		r.Clipped = true
	}
	r.Output = append(r.Output, Piece{text, stderr})
	r.pieces++
	for r.bytes += len(text); r.bytes > maxOutputBytes; r.Output = r.Output[1:] {
		r.bytes -= len(r.Output[0].Text)
		r.Clipped = true
	}
}

func (r *Result) note(text msg.Text) {
	if !slices.ContainsFunc(r.Notes, func(old msg.Text) bool { return old.String() == text.String() }) {
		r.Notes = append(r.Notes, text)
	}
}

// end gives a command a status that the simulator has decided on, with the reason.
func (r *Result) end(status Status, why msg.Text) {
	r.state = status
	r.Why = why
}

// Version is equal for two moments only if a result has not changed between them.
type Version struct {
	state         Status
	text          string
	pieces, notes int
}

// Version returns the current version.
func (r *Result) Version() Version {
	return Version{r.state, r.Text, r.pieces, len(r.Notes) + len(r.Replacements)}
}

// Block returns the number of the block that the command belongs to.
func (r *Result) Block() int { return r.block.Block }

// IsServer reports whether the command is etcd itself, whose output is a log.
func (r *Result) IsServer() bool { return r.isServer }

// Streams returns the output, with neighboring pieces of one stream joined.
func (r *Result) Streams() []Piece { return joined(r.Output) }

// Reason returns why a command did not succeed: the simulator's reason, or else the program's error.
func (r *Result) Reason() msg.Text {
	if !r.Why.IsZero() {
		return r.Why
	}
	reason := ""
	for _, p := range joined(r.Output) {
		for line := range strings.Lines(p.Text) {
			isFinal := strings.HasPrefix(reason, "Error") || strings.HasPrefix(reason, "etcdscope: ")
			if p.Stderr && !isFinal && strings.TrimSpace(line) != "" {
				reason = strings.TrimSpace(line)
			}
		}
	}
	if reason != "" {
		return msg.Raw(strings.TrimPrefix(reason, "etcdscope: "))
	}
	return msg.New("exit code %d", r.Exit)
}

// Printed returns all of the output.
func (r *Result) Printed() string {
	var b strings.Builder
	for _, p := range r.Output {
		b.WriteString(p.Text)
	}
	return b.String()
}

var (
	showsError    = lazy.Regexp(`(?im)^\W*error\b|^exit [1-9]|failed|denied|refused|unhealthy|not found`)
	predictsError = lazy.Regexp(`(?i)fail|denied|error|reject|refus|cannot|can't|not allowed|失败|报错|无法|拒绝|没有权限`)
)

// Status returns how the command has turned out.
func (r *Result) Status() Status {
	if r.state != Ran {
		return r.state
	}
	shown := r.Command.Output
	switch {
	case slices.ContainsFunc(r.Output, Piece.IsRefusal):
		return NotSimulated
	case r.foundNothing() && matches(shown, nil, false):
		return Ran
	case r.foundNothing():
		return Differs
	case r.Exit != 0 && shown == nil && slices.ContainsFunc(r.Command.Comments, predictsError().MatchString):
		return Ran
	case r.Exit != 0 && !showsError().MatchString(strings.Join(shown, "\n")):
		return Failed
	case len(r.Output) == 0 && strings.Contains(r.Text, ">"): // What the page shows is from something else.
	case shown != nil && (shown[0] == "PUT" || shown[0] == "DELETE") && !strings.Contains(r.Text, " watch"):
	case shown != nil && !r.Clipped && !matches(shown, r.Output, false):
		return Differs
	}
	return Ran
}

// foundNothing reports whether a command has ended with 1 only because its grep had no match.
func (r *Result) foundNothing() bool {
	if r.Exit != 1 || len(r.Output) > 0 || strings.Contains(r.Text, "2>") || strings.Contains(r.Text, "&&") {
		return false
	}
	commands := codeblock.Split(r.Text)
	return commands != nil && slices.Contains([]string{"grep", "egrep"}, commands[len(commands)-1].Program())
}

// Verdict is Status for a page that has been run to its end, when a watch has printed all that it is going to.
func (r *Result) Verdict() Status {
	status := r.Status()
	// A watch that the reader would have stopped by now is canceled when a later block takes the quorum away.
	if status == Failed && r.outlivedBlock && strings.Contains(r.Printed(), "canceled (etcdserver: no leader)") {
		status = Stopped
	}
	if status != Running && status != Stopped {
		return status
	}
	shown := r.Command.Output
	showsExit := slices.ContainsFunc(shown, func(line string) bool { return strings.HasPrefix(line, "exit ") })
	if r.isServer && showsExit || !r.isServer && !r.Clipped && !matches(shown, r.Output, true) {
		return Differs
	}
	return Ran
}

// IsRefusal reports whether the simulator is speaking, and not the program.
func (p Piece) IsRefusal() bool { return p.Stderr && strings.Contains("\n"+p.Text, "\netcdscope: ") }

// routine are parts of the shell's notes that say nothing about a tutorial, and that most of its commands would repeat.
var routine = []string{"version 3 is the only API", "sudo was ignored", "nohup was ignored", "Commands now run on"}

// Remarks returns what a reader should know about how a command was run.
func (r *Result) Remarks() (list []msg.Text) {
	for _, replaced := range r.Replacements {
		if replaced.Value == "" {
			list = append(list, msg.New("%s was left out", replaced.Written))
		} else {
			list = append(list, msg.New("In place of %s, this run uses: %s", replaced.Written, replaced.Value))
		}
	}
	if r.foundNothing() {
		list = append(list, msg.New("grep found no match"))
	}
	for _, note := range r.Notes {
		if !slices.ContainsFunc(routine, func(part string) bool { return strings.Contains(note.Template, part) }) {
			list = append(list, note)
		}
	}
	return list
}

// Doubt is the warning for a Result that is Doubtful.
func Doubt() msg.Text {
	return msg.New("An earlier command was not simulated, so a real cluster may answer differently")
}
