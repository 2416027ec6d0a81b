package cli

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode"

	"github.com/etcdscope/etcdscope/internal/headless/tutorial"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial/plan"
)

// statusWords are the statuses as people read them.
var statusWords = map[tutorial.Status]string{tutorial.Ran: "ran", tutorial.Skipped: "skipped",
	tutorial.NotSimulated: "not simulated", tutorial.Differs: "output differs", tutorial.Failed: "failed"}

// print writes a line for each block that ran, and the details of each command about which there is more to say.
func (file *checkedFile) print(w io.Writer, verbose, strict bool) {
	var out strings.Builder
	if len(file.Blocks) > 0 {
		fmt.Fprintf(&out, "%s: starting from %s\n", file.File, file.Config)
	}
	for _, note := range file.Notes {
		fmt.Fprintf(&out, "    guess: %s\n", note)
	}
	for _, b := range file.Blocks {
		b.print(&out, file.File, verbose)
	}
	for _, omitted := range file.Omitted {
		fmt.Fprintf(&out, "%s:%d: left out\n    %s\n", file.File, omitted.Line, omitted.Reason)
	}
	if file.Ending != "" {
		fmt.Fprintf(&out, "%s: note: %s\n", file.File, file.Ending)
	}

	fmt.Fprintf(&out, "%s: %s\n", file.File, file.summary())
	switch gaps := file.gaps(); {
	case gaps != "" && strict:
		fmt.Fprintf(&out, "%s: %s, which -strict does not allow\n", file.File, gaps)
	case gaps != "":
		fmt.Fprintf(&out, "%s: %s\n", file.File, gaps)
	}
	out.WriteString(file.describeObstacles())
	_, _ = io.WriteString(w, withoutControls(out.String())) // There is nowhere to report a failure.
}

func (b *checkedBlock) print(out *strings.Builder, file string, verbose bool) {
	if len(b.Commands) == 0 {
		fmt.Fprintf(out, "%s:%d: skipped: it has no command of its own\n", file, b.Line)
		return
	}

	doubt := tutorial.Doubt().String()
	isDoubtful, isPlain := false, true
	for _, c := range b.Commands {
		isDoubtful = isDoubtful || slices.Contains(c.Notes, doubt)
		c.Notes = slices.DeleteFunc(slices.Clone(c.Notes), func(note string) bool { return note == doubt })
		if verbose || c.Status != tutorial.Ran || len(c.Notes) > 0 || c.Ran != "" {
			c.print(out, file, verbose)
			isPlain = false
		}
	}
	if isPlain {
		fmt.Fprintf(out, "%s:%d: ran\n", file, b.Line)
	}
	if isDoubtful {
		fmt.Fprintf(out, "    note: %s\n", doubt)
	}
}

func (c *checkedCommand) print(out *strings.Builder, file string, verbose bool) {
	command := headline(c.Command)
	if c.Host != "" {
		command += " (on " + c.Host + ")"
	}
	fmt.Fprintf(out, "%s:%d: %s: %s\n", file, c.Line, statusWords[c.Status], command)
	if c.Reason != "" {
		fmt.Fprintf(out, "    %s\n", c.Reason)
	}
	if c.Ran != "" && c.Status != tutorial.Skipped {
		fmt.Fprintf(out, "    run as: %s\n", headline(c.Ran))
	}
	if c.Status == tutorial.Differs {
		printIndented(out, "the page shows:", c.Expected)
		if c.before != "" {
			printIndented(out, "the commands before it printed:", c.before)
		}
	}
	if c.Status == tutorial.Differs || verbose && (c.Status == tutorial.Ran || c.Output != "") {
		printIndented(out, "it printed:", c.Output)
	}

	for _, note := range c.Notes {
		kind := plan.Note
		if slices.Contains(c.Guesses, note) {
			kind = plan.Guess
		}
		fmt.Fprintf(out, "    %s: %s\n", kind, note)
	}
}

// headline returns the beginning of a command.
func headline(command string) string {
	const most = 100
	line := []rune(strings.Join(strings.Fields(strings.ReplaceAll(command, "\\\n", " ")), " "))
	if len(line) > most {
		return string(line[:most]) + "…"
	}
	return string(line)
}

func printIndented(out *strings.Builder, label, text string) {
	const mostLines = 20
	if text == "" {
		fmt.Fprintf(out, "    %s nothing\n", strings.TrimSuffix(label, ":"))
		return
	}
	fmt.Fprintf(out, "    %s\n", label)
	lines := strings.Split(strings.TrimSuffix(text, "\n"), "\n")
	for _, line := range lines[:min(len(lines), mostLines)] {
		fmt.Fprintf(out, "      %s\n", line)
	}
	if len(lines) > mostLines {
		fmt.Fprintf(out, "      and %d more lines\n", len(lines)-mostLines)
	}
}

func (file *checkedFile) summary() string {
	if len(file.Blocks) == 0 && len(file.Omitted) > 0 {
		return "every block was left out, so nothing was checked"
	}
	if len(file.Blocks) == 0 {
		return "no code block calls etcd or its tools, so nothing was checked"
	}
	var counts []string
	for _, status := range []tutorial.Status{tutorial.Ran, tutorial.Failed, tutorial.Differs, tutorial.NotSimulated,
		tutorial.Skipped} {
		if n := file.count(status); n > 0 {
			counts = append(counts, fmt.Sprintf("%s: %d", statusWords[status], n))
		}
	}
	compared := 0
	for _, b := range file.Blocks {
		for _, c := range b.Commands {
			if c.Expected != "" && (c.Status == tutorial.Ran || c.Status == tutorial.Differs) {
				compared++
			}
		}
	}
	return fmt.Sprintf("blocks: %d, %s; outputs compared: %d", len(file.Blocks), strings.Join(counts, ", "), compared)
}

// withoutControls keeps a file's text from sending escape sequences to the terminal.
func withoutControls(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) && r != '\n' && r != '\t' {
			return unicode.ReplacementChar
		}
		return r
	}, text)
}
