package tutorial

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/shell"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial/compare"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial/plan"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Result records what has happened to a step. It is only ever added to; Verdict says what it amounts to.
type Result struct {
	ID   int
	Step *plan.Step
	Host string // if the author has chosen one

	// What was decided before it ran.
	Text         string // with this run's values
	Replacements []plan.Replacement
	remarks      []plan.Remark // of the run and the shell; the step has its own
	repeated     []string      // those of the shell's that an earlier command has had too
	doubtful     bool          // an earlier command was not simulated, and might have changed the cluster
	afterGap     bool          // that command is in the same block
	errexit      bool          // set -e is in effect
	expiredLease string        // that the page has granted, and this command may need
	context      compare.Context
	earlier      []*Result // the commands before it whose output the page may show together with its own

	// What it did.
	Output     []compare.Piece
	Clipped    bool // the beginning of the output has been dropped
	Exit       int
	failures   []shell.Failure
	state      Status   // Ran stands for any command that has ended by itself
	why        msg.Text // the session did not run it, or gave up on it
	unanswered bool     // it has subscribed to something, and nothing has confirmed that
	serverDied bool     // it has started etcd through systemd, and that has exited

	block         *Attempt
	pieces        int // how many it has printed
	bytes, lines  int
	commands      []uint64 // the numbers in the console under which it prints
	jobless       bool     // it keeps running until it is stopped, even without a job in the shell
	outlivedBlock bool     // it ended by itself after the reader had moved on
	typedPassword bool     // the reader has replaced the suggestion
	watches       []int64  // that were typed at watch -i
}

// MaxOutputBytes is how much of one command's output is kept.
const MaxOutputBytes = 256 << 10

func (r *Result) print(text string, stderr bool) {
	if text == "" {
		return
	}
	r.lines += strings.Count(text, "\n")
	if len(text) > MaxOutputBytes {
		text = strings.ToValidUTF8(text[len(text)-MaxOutputBytes:], "")
		r.Clipped = true
	}
	r.Output = append(r.Output, compare.Piece{Text: text, Stderr: stderr})
	r.pieces++
	for r.bytes += len(text); r.bytes > MaxOutputBytes; r.Output = r.Output[1:] {
		r.bytes -= len(r.Output[0].Text)
		r.Clipped = true
	}
}

func (r *Result) remark(kind plan.RemarkKind, text msg.Text) {
	if !slices.ContainsFunc(r.remarks, func(old plan.Remark) bool { return old.Text.String() == text.String() }) {
		r.remarks = append(r.remarks, plan.Remark{Kind: kind, Text: text})
	}
}

func (r *Result) guess(text msg.Text) { r.remark(plan.Guess, text) }

// replace puts a value of this run in place of the page's.
func (r *Result) replace(written, value string, kind plan.RemarkKind) {
	r.Text = plan.ReplaceWord(r.Text, written, value)
	r.Replacements = append(r.Replacements, plan.Replacement{Written: written, Value: value, Kind: kind})
}

// end records that the session has not run a command, or has given up on it.
func (r *Result) end(status Status, why msg.Text) {
	r.state = status
	r.why = why
}

// Version is equal for two moments only if a result has not changed between them.
type Version struct {
	state           Status
	text            string
	pieces, remarks int
	serverDied      bool
}

// Version returns the current version.
func (r *Result) Version() Version {
	return Version{r.state, r.Text, r.pieces, len(r.remarks) + len(r.Replacements), r.serverDied}
}

// Block returns the number of the block that the command belongs to.
func (r *Result) Block() int { return r.block.Block }

// IsPreparation reports whether the command ran before its block's own, and is not on the page.
func (r *Result) IsPreparation() bool { return r.Step.Origin == plan.Prepared }

// IsServer reports whether the command is etcd itself, whose output is a log.
func (r *Result) IsServer() bool {
	return r.Step.Method == plan.StartServer || r.Step.Method == plan.ControlServers && r.commands != nil
}

// IsRunning reports whether the command goes on in the background.
func (r *Result) IsRunning() bool { return r.state == Running }

// WaitsForLock reports whether the command is etcdctl lock, and is still in line. A holder prints its key.
func (r *Result) WaitsForLock() bool {
	calls := r.Step.Calls
	printsKey := len(calls) == 1 && calls[0].Is("etcdctl", "lock") && plan.IsSubscription(calls[0].Words) &&
		calls[0].Writes == ""
	return r.IsRunning() && !r.unanswered && r.Output == nil && (printsKey || r.Step.Queued)
}

// Streams returns the output, with neighboring pieces of one stream joined.
func (r *Result) Streams() []compare.Piece { return compare.Join(r.Output) }

// Printed returns all of the output.
func (r *Result) Printed() string {
	var b strings.Builder
	for _, p := range r.Output {
		b.WriteString(p.Text)
	}
	return b.String()
}

// linesOf returns the lines of one stream that are neither empty nor part of a log.
func (r *Result) linesOf(stderr bool) (lines []string) {
	for _, p := range r.Streams() {
		for line := range strings.Lines(p.Text) {
			line = strings.TrimSpace(line)
			if p.Stderr == stderr && line != "" && !compare.IsLog(line) {
				lines = append(lines, line)
			}
		}
	}
	return lines
}
