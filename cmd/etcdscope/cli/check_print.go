package cli

import (
	"fmt"
	"io"
	"strings"
	"unicode"

	"github.com/etcdscope/etcdscope/internal/headless/tutorial"
)

// statusWords are the statuses as people read them.
var statusWords = map[tutorial.Status]string{tutorial.Ran: "ran", tutorial.Skipped: "skipped",
	tutorial.NotSimulated: "not simulated", tutorial.Differs: "output differs", tutorial.Failed: "failed"}

// print writes a line for each block that ran, and the details of each command that did not.
func (file *checkedFile) print(w io.Writer, verbose bool) {
	var out strings.Builder
	if len(file.Blocks) > 0 {
		fmt.Fprintf(&out, "%s: starting from %s\n", file.File, file.Config)
	}
	for _, note := range file.Notes {
		fmt.Fprintf(&out, "    %s\n", note)
	}
	for _, b := range file.Blocks {
		if b.Status == tutorial.Ran && !verbose {
			fmt.Fprintf(&out, "%s:%d: ran\n", file.File, b.Line)
			continue
		}
		if len(b.Commands) == 0 {
			fmt.Fprintf(&out, "%s:%d: skipped: it has no command of its own\n", file.File, b.Line)
		}
		for _, c := range b.Commands {
			if c.Status != tutorial.Ran || verbose {
				c.print(&out, file.File)
			}
		}
	}
	fmt.Fprintf(&out, "%s: %s\n", file.File, file.summary())
	_, _ = io.WriteString(w, withoutControls(out.String())) // There is nowhere to report a failure.
}

func (c *checkedCommand) print(out *strings.Builder, file string) {
	fmt.Fprintf(out, "%s:%d: %s: %s\n", file, c.Line, statusWords[c.Status], headline(c.Command))
	switch c.Status {
	case tutorial.Differs:
		printIndented(out, "the page shows:", c.Expected)
		printIndented(out, "it printed:", c.Output)
	case tutorial.Ran:
		printIndented(out, "it printed:", c.Output)
	default:
		fmt.Fprintf(out, "    %s\n", c.Reason)
	}
	for _, note := range c.Notes {
		fmt.Fprintf(out, "    note: %s\n", note)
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
	if len(file.Blocks) == 0 {
		return "no code block uses etcd"
	}
	var counts []string
	for _, status := range []tutorial.Status{tutorial.Ran, tutorial.Failed, tutorial.Differs, tutorial.NotSimulated,
		tutorial.Skipped} {
		if n := file.count(status); n > 0 {
			counts = append(counts, fmt.Sprintf("%s: %d", statusWords[status], n))
		}
	}
	return fmt.Sprintf("blocks: %d, %s", len(file.Blocks), strings.Join(counts, ", "))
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
