package cli

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/headless/tutorial/plan"
)

// printPlans is etcdscope check -plan.
func printPlans(files []string, o checkOptions, s Streams) int {
	code := ok
	for _, name := range files {
		p, err := readPlan(name, o, s)
		if err != nil {
			_, _ = fmt.Fprintf(s.Err, "etcdscope: %s\n", withoutControls(err.Error()))
			code = usage
			continue
		}
		_, _ = io.WriteString(s.Out, withoutControls(describePlan(name, p))) // There is nowhere to report a failure.
	}
	return code
}

func describePlan(file string, p *plan.Plan) string {
	var out strings.Builder
	fmt.Fprintf(&out, "%s: starting from %s\n", file, p.Start.Settings)
	for _, note := range p.Start.Notes {
		fmt.Fprintf(&out, "    guess: %s\n", note)
	}
	for _, command := range p.Start.Setup {
		fmt.Fprintf(&out, "    setup: %s\n", headline(command))
	}

	for _, b := range p.Blocks {
		if !b.Omitted.Text.IsZero() {
			fmt.Fprintf(&out, "%s:%d: left out\n    %s\n", file, b.Line, b.Omitted.Text)
		}
		for _, step := range slices.Concat(b.Preparation, b.Steps) {
			rule := ""
			if step.Rule != "" {
				rule = " [" + step.Rule + "]"
			}
			fmt.Fprintf(&out, "%s:%d: %s%s: %s\n", file, b.Line+step.Command.Line, step.Action, rule,
				headline(step.Command.Text))
			for _, detail := range stepDetails(step) {
				fmt.Fprintf(&out, "    %s\n", detail)
			}
		}
	}
	return out.String()
}

func stepDetails(step *plan.Step) (lines []string) {
	if !step.Runs() {
		return []string{step.Reason.String()}
	}
	if step.Syntax.Text != step.Command.Text {
		lines = append(lines, "run as: "+headline(step.Syntax.Text))
	}
	for _, replaced := range step.Replacements {
		lines = append(lines, fmt.Sprintf("%s: %s", replaced.Kind, replaced.Remark().Text))
	}
	for _, remark := range step.Remarks {
		lines = append(lines, fmt.Sprintf("%s [%s]: %s", remark.Kind, remark.Rule, remark.Text))
	}
	for _, b := range step.Blanks {
		if b.IsOpen() {
			lines = append(lines, "needs a value: "+b.Written)
		}
	}
	for _, need := range step.Needs {
		lines = append(lines, strings.TrimSpace(fmt.Sprintf("assumes: %s %s", need.Kind, need.Path)))
	}

	if step.Shown != nil {
		lines = append(lines, "its output is compared")
	}
	if step.Endless && !step.Interrupted {
		lines = append(lines, "keeps running")
	}
	if !step.Unproven.IsZero() {
		lines = append(lines, "counts only if it fails: "+step.Unproven.String())
	}
	return lines
}
