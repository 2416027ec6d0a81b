package console

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// storedBytes limits what one run's output takes of the browser's 5 MB, which all drills and their progress share.
const storedBytes = 48_000

// encodeOutput returns the end of a run's output in its stored form. The first line names the run. Each further one
// has the kind, the login and the quoted text of a line, separated by tabs.
func encodeOutput(run string, lines []wire.Line) string {
	const longest = storedBytes / 8 // Quoting can make a text four times as long.
	var rows []string
	size := 0
	for _, l := range slices.Backward(lines) {
		if len(l.Text) > longest || l.Excerpt != 0 {
			l.Text = strings.ToValidUTF8(l.Text[:min(len(l.Text), longest)], "") + "\n" + tr.T("This output is cut short.")
		}
		row := strconv.Itoa(int(l.Kind)) + "\t" + l.Login + "\t" + strconv.Quote(l.Text)
		size += len(row) + 1
		if size > storedBytes {
			break
		}
		rows = append(rows, row)
	}
	rows = append(rows, run)
	slices.Reverse(rows)
	return strings.Join(rows, "\n")
}

// decodeOutput reverses encodeOutput. It returns nothing for another run's output, and skips damaged lines.
func decodeOutput(stored, run string) (lines []wire.Line) {
	rows, ok := strings.CutPrefix(stored, run+"\n")
	if !ok {
		return nil
	}
	for row := range strings.SplitSeq(rows, "\n") {
		fields := strings.Split(row, "\t")
		if len(fields) != 3 {
			continue
		}
		kind, kindErr := strconv.ParseUint(fields[0], 10, 8)
		text, textErr := strconv.Unquote(fields[2])
		if kindErr == nil && textErr == nil {
			lines = append(lines, wire.Line{Kind: wire.LineKind(kind), Login: fields[1], Text: text})
		}
	}
	return lines
}
