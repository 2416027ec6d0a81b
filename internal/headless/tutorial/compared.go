package tutorial

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/headless/tutorial/compare"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial/plan"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// compared judges a command by its output.
func (r *Result) compared(running bool) Verdict {
	shown := r.Step.Shown
	switch {
	case shown == nil && r.Step.Silent && r.linesOf(false) != nil:
		return ranWithGuess(msg.New("The page shows no output for this, but it printed some. Show that, or write ... for it"))
	case shown == nil:
		return Verdict{Status: Ran}
	case r.Clipped || max(r.lines, len(shown)) > compare.MaxLines:
		return Verdict{Status: NotSimulated, Unproven: true, Why: msg.New("The output was not compared, because it has "+
			"more than %d lines or %d KiB", compare.MaxLines, MaxOutputBytes>>10)}
	}

	own := compare.Output{Pieces: r.Output, Context: r.context}
	own.Context.Running = running
	earlier := r.earlierOutput()
	switch {
	case earlier != nil && compare.MatchesTogether(shown, append(earlier, own)):
		return Verdict{Status: Ran}
	case !compare.Matches(shown, own.Pieces, own.Context), slices.ContainsFunc(r.earlier, (*Result).sharesError):
		return Verdict{Status: Differs}
	case earlier != nil && r.Step.OfBlock:
		return ranWithGuess(msg.New("The page shows only the last command's output. Show the rest, or write ... for it"))
	}
	return Verdict{Status: Ran}
}

func ranWithGuess(text msg.Text) Verdict {
	return Verdict{Status: Ran, Remarks: []plan.Remark{{Kind: plan.Guess, Rule: "output", Text: text}}}
}

// sharesError reports whether a command's failure has been accepted because of a later command's output.
func (r *Result) sharesError() bool {
	return r.state == Ran && (r.Exit != 0 || !r.problem().IsZero()) && r.isShownToFail()
}

// earlierOutput returns the output that the page may show before a command's own. It is nil if there is none that
// matters, or too much to compare.
func (r *Result) earlierOutput() (outputs []compare.Output) {
	lines, matters := r.lines, false
	for _, e := range r.earlier {
		if e.state == Ran && !e.IsServer() {
			outputs = append(outputs, compare.Output{Pieces: e.Output, Context: e.context})
			lines += e.lines
			matters = matters || e.linesOf(false) != nil || e.linesOf(true) != nil
		}
	}
	if !matters || lines > compare.MaxLines {
		return nil
	}
	return outputs
}

// PrintedBefore returns the output of the earlier commands that the page may show together with this one's.
func (r *Result) PrintedBefore() string {
	var text strings.Builder
	for _, o := range r.earlierOutput() {
		for _, p := range o.Pieces {
			text.WriteString(p.Text)
		}
	}
	return text.String()
}
