package tutorial

import (
	"regexp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
)

// Comparing a command's output with what a page shows for it.

// varying are the things that differ between two correct runs, each with the text that replaces it.
var varying = []struct {
	find        func() *regexp.Regexp
	replacement string
}{
	{lazy.Regexp(`\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:\d\d:\d\d[\d.]*(?:Z| ?[+-]\d\d:?\d\d)?`), "TIME"},
	{lazy.Regexp(`(?:https?://)?(?:[\w.-]*[a-z][\w.-]*|\d+(?:\.\d+){3}):\d?23\d\d\b`), "ADDRESS"},
	{lazy.Regexp(`\bv?3\.\d+(?:\.\d+[\w.+-]*)?$|\bv?3\.\d+\.\d+[\w.+-]*`), "VERSION"},
	{lazy.Regexp(`\b(?:[0-9]{9,20}|[0-9a-f]{12,}|[A-Za-z]{16}\.[0-9]+)\b`), "ID"},
	{lazy.Regexp(`\b\d[\d.]* ?(?:[kMG]i?B|B)\b`), "SIZE"},
	{lazy.Regexp(`(?i)(took ?=? ?|remaining\()[\d.]+\pL*`), "${1}TIME"},
	{lazy.Regexp(`\. took TIME$`), ""},
	{lazy.Regexp(`(?i)("revision" ?: ?"?)\d+|(progress notify: )\d+`), "${1}${2}N"},
	{lazy.Regexp(`^((?:etcd|grpc|go|process|os)_\w+(?:\{.*\})?) [\d.e+-]+$`), "$1 N"},
	{lazy.Regexp(`(?i)("raft_?(?:term|index|applied_?index)" ?: ?"?)\d+`), "${1}N"},
	{lazy.Regexp(`(?i)^(Git SHA|Go Version|Go OS/Arch): .*`), "$1"},
}

var (
	// Lines that say nothing about the result: borders, logs, password prompts and the shell's exit code.
	noise = lazy.Regexp(`^(?:[+┌├└][-+|─┬┼┴┐┤┘]*|\{"level":.*|\S+\t(?:info|warn)\t.*|` +
		`(?:Type )?[Pp]assword\b.*:.*|exit \d+|\^C)$`)
	// The author's remark at the end of a line, or on a line of its own.
	remark   = lazy.Regexp(`(?:^|\s+)(?:(?:#|<--?|←|//) |(?:#|//)\p{Han}|//[A-Z]).*$`)
	ellipsis = lazy.Regexp(`^[\[(<]?(?:\.{3,}|…+|⋮)[\])>]?$`)

	// A row about a member or a file, whose numbers and leader are a matter of chance.
	statusRow  = lazy.Regexp(`^\| |^(?:ADDRESS|ID|[0-9a-f]{6,8}), `)
	statusCell = lazy.Regexp(`\b(?:true|false|ID|[0-9a-f]*\d[0-9a-f]*(?:\.\d+)?\pL*)\b`)
	// A row of kubectl get, with its age and the random part of a pod's name.
	age       = lazy.Regexp(` (?:\d+[smhdy]){1,2}( |$)`)
	podSuffix = lazy.Regexp(`-(?:[0-9a-z]{8,10}-)[0-9a-z]{5} `)
)

func normalize(line string) string {
	line = strings.TrimSpace(remark().ReplaceAllString(strings.TrimSpace(line), ""))
	if noise().MatchString(line) || codeblock.TransactionHeading(line) >= 0 {
		return ""
	}
	hasColumns := strings.Contains(line, "   ")
	line = strings.Join(strings.Fields(strings.ReplaceAll(line, "│", "|")), " ")
	for _, v := range varying {
		line = v.find().ReplaceAllString(line, v.replacement)
	}
	switch {
	case statusRow().MatchString(line):
		return statusCell().ReplaceAllString(line, "N")
	case hasColumns:
		return podSuffix().ReplaceAllString(age().ReplaceAllString(line, " TIME$1"), " ")
	}
	return line
}

type printedLine struct {
	text     string
	optional bool // pages often leave out standard error
}

// maxComparedLines bounds the work of one comparison.
const maxComparedLines = 4000

// matches reports whether output is what a page shows. An ellipsis stands for any lines, and so does the end of what is
// shown if the command is still running.
func matches(shown []string, output []Piece, running bool) bool {
	var want []string
	for _, line := range shown {
		if line = normalize(line); line != "" {
			want = append(want, line)
		}
	}
	if want == nil {
		return true
	}
	if running {
		// It may not have run for as long as the author's did.
		want = append(slices.Compact(want), "...")
	}

	var got []printedLine
	for _, p := range joined(output) {
		for line := range strings.Lines(p.Text) {
			if line = normalize(line); line != "" && len(got) < maxComparedLines {
				got = append(got, printedLine{line, p.Stderr})
			}
		}
	}
	if running {
		got = slices.Compact(got)
	}
	return aligns(want, got) || sameRows(want, got) || sameButForSpace(shown, output)
}

// joined merges neighboring pieces of one stream, because a piece may end in the middle of a line.
func joined(output []Piece) (pieces []Piece) {
	for _, p := range output {
		if last := len(pieces) - 1; last >= 0 && pieces[last].Stderr == p.Stderr {
			pieces[last].Text += p.Text
		} else {
			pieces = append(pieces, p)
		}
	}
	return pieces
}

// aligns matches the lines in order. After each wanted line, reached[i] says whether got[:i] can account for it.
func aligns(want []string, got []printedLine) bool {
	reached := make([]bool, len(got)+1)
	reached[0] = true
	skip := func(anything bool) {
		for i, line := range got {
			reached[i+1] = reached[i+1] || reached[i] && (anything || line.optional)
		}
	}

	skip(false)
	for _, line := range want {
		if ellipsis().MatchString(line) {
			skip(true)
			continue
		}
		beginning, isCut := strings.CutSuffix(line, "...")
		for i, printed := range slices.Backward(got) {
			reached[i+1] = reached[i] && (printed.text == line || isCut && strings.HasPrefix(printed.text, beginning))
		}
		reached[0] = false
		skip(false)
	}
	return reached[len(got)]
}

// sameRows reports whether both are the same list of members, whose order depends on their IDs.
func sameRows(want []string, got []printedLine) bool {
	var rows []string
	for _, line := range got {
		rows = append(rows, line.text)
	}
	return slices.ContainsFunc(rows, statusRow().MatchString) &&
		slices.Equal(slices.Sorted(slices.Values(want)), slices.Sorted(slices.Values(rows)))
}

// sameButForSpace allows for JSON that the author has wrapped or indented.
func sameButForSpace(shown []string, output []Piece) bool {
	var stdout strings.Builder
	for _, p := range output {
		if !p.Stderr {
			stdout.WriteString(p.Text)
		}
	}
	squeeze := func(text string) string { return normalize(strings.Join(strings.Fields(text), "")) }
	printed := squeeze(stdout.String())
	return strings.ContainsAny(printed[:min(1, len(printed))], "{[") && printed == squeeze(strings.Join(shown, ""))
}
