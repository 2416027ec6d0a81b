package diagnose

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/diagnose/input"
	"github.com/etcdscope/etcdscope/internal/ops/runbook"
)

// The sentences that the page and the command line share.

// Headline sums up the report in a few words.
func (r *Report) Headline() msg.Text {
	if r.leadsWithRecovery() {
		return r.Findings[0].RecoveryHeadline()
	}
	switch r.Verdict {
	case NothingWrong:
		return msg.New("Nothing wrong found")
	case Inconclusive:
		return msg.New("Not enough to tell")
	case Unexplained:
		if r.isRefusal() {
			return msg.New("etcd refused a request")
		}
		return msg.New("No known cause fits these errors")
	case Unrecognized:
		return msg.New("Nothing to diagnose")
	case Undecided:
		return msg.New("The evidence cannot decide")
	}
	if f := &r.Findings[0]; f.Likely {
		return msg.New("Most likely: %v", msg.Marked(f.Cause.Title))
	}
	return msg.New("Possibly: %v", msg.Marked(r.Findings[0].Cause.Title))
}

func (r *Report) leadsWithRecovery() bool {
	return len(r.Findings) > 0 && r.Findings[0].Recovery != nil
}

// RecoveryHeadline names a fault that has a Recovery.
func (f *Finding) RecoveryHeadline() msg.Text {
	if f.Recovery.Logged {
		return msg.New("Appears to be over: %v", msg.Marked(f.Cause.Title))
	}
	return msg.New("May be over: %v", msg.Marked(f.Cause.Title))
}

// Status is a finding's confidence, and whether it is over.
func (f *Finding) Status() msg.Text {
	switch {
	case f.Recovery == nil:
		return f.Confidence()
	case f.Recovery.Logged:
		return msg.New("%v, appears to be over", f.Confidence())
	}
	return msg.New("%v, may be over", f.Confidence())
}

// isRefusal reports whether the only trouble in the input is errors of the API that point to no cause.
func (r *Report) isRefusal() bool {
	isWorse := func(x Remark) bool { return x.Fatal || !x.IsHarmless() && (x.Meaning == nil || !x.Meaning.Refusal) }
	return r.Verdict == Unexplained && len(r.Remarks) > 0 && !r.Remarks[0].IsHarmless() &&
		!slices.ContainsFunc(r.Remarks, isWorse)
}

// Sentence says what the input shows.
func (r *Report) Sentence() msg.Text {
	switch r.Verdict {
	case NothingWrong:
		return msg.New("The members that were checked are working.")
	case Inconclusive:
		return msg.New("Diagnose finds no fault in this input, but cannot tell that the cluster is healthy.")
	case Unexplained:
		if len(r.Remarks) > 0 && r.Remarks[0].Fatal {
			return msg.New("The process exited with a fatal error. Find its reason before you start it again.")
		}
		if r.isRefusal() {
			return msg.New("The error is about that request, and does not by itself show a fault in the cluster.")
		}
		return msg.New("Something reported a problem, but these lines do not say what caused it.")
	case Unrecognized:
		return msg.New("None of the input looks like etcd's logs, etcdctl's output, metrics, flags or a known error.")
	}
	if r.Verdict == Undecided && !r.leadsWithRecovery() {
		return msg.New("One possibility: %v", r.Findings[0].Sentence())
	}
	return r.Findings[0].Sentence()
}

// Sentence says what is wrong, or why it seems to be over.
func (f *Finding) Sentence() msg.Text {
	if f.Recovery != nil {
		return msg.Marked(f.Recovery.Why)
	}
	return msg.Marked(f.Cause.Sentence)
}

// Next returns the command that would help most, and how to read its output. The block is empty if none is needed.
func (r *Report) Next() (_ runbook.Block, look msg.Text) {
	switch {
	case len(r.Findings) > 0:
		if advice := r.Findings[0].Advice; advice.Look != "" {
			look = msg.Marked(advice.Look)
		}
		return r.Findings[0].Advice.Checks[0], look
	case r.Verdict == Inconclusive:
		block, _ := r.check("health")
		return block, look
	case r.Verdict == Unexplained && !r.isRefusal():
		block, _ := r.check("log")
		return block, msg.New("The lines just before the first error often have its reason.")
	}
	return runbook.Block{}, look
}

// Advice says how far the verdict goes, and what other input would help. It may be empty.
func (r *Report) Advice() msg.Text {
	var missing []msg.Text
	for i, part := range [...]msg.Text{msg.New("every member's log"),
		msg.New("every member's `etcdctl endpoint status -w table`"), msg.New("every member's `/metrics`")} {
		if [...]int{r.Counts.Log / 3, r.statuses, r.Counts.Metrics}[i] == 0 {
			missing = append(missing, part)
		}
	}
	var list []msg.Text
	switch r.Verdict {
	case Unrecognized:
		return msg.Text{}
	case NothingWrong, Inconclusive:
		if len(r.Notes) > 0 {
			list = append(list, msg.New("The events below also happen in healthy clusters, as long as they are rare."))
		}
	case Found:
		if f := &r.Findings[0]; f.Cause.Index() == QuorumLost && f.Recovery == nil {
			list = append(list, msg.New("First bring the stopped members back with their data directories. If those "+
				"are intact, no data is lost, and the cluster recovers by itself."))
		}
	case Undecided:
		var tied []msg.Text
		for _, f := range r.Findings {
			if f.Tied {
				tied = append(tied, msg.Marked(f.Cause.Title))
			}
		}
		list = append(list, msg.New("These causes fit about equally well: %v.", msg.Join(tied, "; ")))
	}
	switch {
	case len(r.Findings) == 0 || !r.Findings[0].Thin:
	case r.Findings[0].Cause.Index() == Corrupt:
		list = append(list, msg.New("The first is rare, but serious enough to rule out."))
	case len(r.Findings) > 1:
		list = append(list, msg.New("The evidence is thin, so the causes are ranked by how common they are."))
	default:
		list = append(list, msg.New("The evidence is thin. This is the most common cause of such messages."))
	}
	if len(missing) > 0 && !r.isRefusal() && (len(r.Findings) == 0 || !r.Findings[0].Likely) {
		list = append(list, msg.New("For a better answer, add: %v.", msg.Join(missing, ", ")))
	}
	if list == nil {
		return msg.Text{}
	}
	return msg.Join(list, " ")
}

// Coverage says what the input was, and how much of it was not understood.
func (r *Report) Coverage() msg.Text {
	c := r.Counts
	var parts []msg.Text
	for _, part := range [...]struct {
		n    int
		kind string
	}{{c.Log, msg.Mark("etcd's log")}, {c.Etcdctl, msg.Mark("etcdctl's output")}, {c.Metrics, msg.Mark("metrics")},
		{c.Flags, msg.Mark("flags")}, {c.Messages, msg.Mark("errors and alerts")}} {
		if part.n > 0 {
			parts = append(parts, msg.New("%v (%s)", msg.Marked(part.kind), count(part.n)))
		}
	}
	list := []msg.Text{msg.Plural(c.Total(), "Read %s line.", "Read %s lines.", count(c.Total()))}
	if parts != nil {
		list[0] = msg.Plural(c.Total(), "Read %s line: %v.", "Read %s lines: %v.", count(c.Total()), msg.Join(parts, ", "))
	}
	if c.Unknown > 0 {
		list = append(list, msg.Plural(c.Unknown, "%s line (%d%%) was not understood.",
			"%s lines (%d%%) were not understood.",
			count(c.Unknown), max(1, (100*c.Unknown+c.Total()/2)/c.Total())))
	} else if r.unknown > 0 {
		list = append(list, msg.Plural(r.unknown, "%s line has a message that was not understood.",
			"%s lines have messages that were not understood.", count(r.unknown)))
	} else if c.Total() > 0 {
		list = append(list, msg.New("All were understood."))
	}
	return msg.Join(list, " ")
}

// Confidence says how well the evidence supports a finding.
func (f *Finding) Confidence() msg.Text {
	if f.Likely {
		return msg.New("likely")
	}
	return msg.New("possible")
}

// Message returns the observation with its members and numbers.
func (e Evidence) Message() msg.Text {
	var details []msg.Text
	if e.Members != nil {
		details = append(details, msg.Raw(strings.Join(e.Members, ", ")))
	}
	if !e.Detail.IsZero() {
		details = append(details, e.Detail)
	}
	if details == nil {
		return msg.Marked(e.Rule.Says)
	}
	return msg.New("%v (%v)", msg.Marked(e.Rule.Says), msg.Join(details, ": "))
}

// Outlook says what a note would mean if there were more of it.
func (e Evidence) Outlook() msg.Text {
	var titles []msg.Text
	for _, c := range e.Rule.Suggests() {
		titles = append(titles, msg.Marked(c.Title))
	}
	return msg.New("If this keeps happening, consider: %v.", msg.Join(titles, "; "))
}

// Message says what the lines of a remark mean, and how many there are.
func (r *Remark) Message() msg.Text {
	says := msg.New("This message is not one that Diagnose knows.")
	if r.Meaning != nil {
		says = msg.Marked(r.Meaning.Says)
	}
	return msg.New("%v (%v)", says, lineCount(r.Count))
}

// Place returns a line's file and number.
func Place(l input.Line) string { return l.File + ":" + text.Decimal(int64(l.Number)) }
