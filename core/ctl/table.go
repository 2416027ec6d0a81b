package ctl

import (
	"strings"
	"unicode/utf8"

	"github.com/etcdscope/etcdscope/core/api"
)

// table prints a list of members as a table; etcdctl has no table for the other calls here (printer_table.go).
func (p *printer) table(call api.Call, reply api.Reply) {
	if _, ok := call.(api.MemberList); !ok {
		p.unsupported()
		return
	}
	p.grid(memberHeader, memberRows(reply.Body.(api.MembersReply)))
}

// cellWidth is how wide a cell gets before its words go to the next line.
const cellWidth = 30

// grid prints a table as the library tablewriter does, which etcdctl uses: the header in capitals and in the middle,
// cells at the right.
//
//	+----------+------+
//	| ENDPOINT | HASH |
//	+----------+------+
//	|       n1 |   17 |
//	+----------+------+
func (p *printer) grid(header []string, rows [][]string) {
	widths := make([]int, len(header))
	cells := make([][][]string, len(rows)) // by row and column, the lines of a cell
	for i, text := range header {
		widths[i] = len(text)
	}
	for y, row := range rows {
		for x, text := range row {
			lines, width := wrap(text)
			if p.Version.Traits().BoxTables {
				text = strings.TrimSpace(text)
				lines, width = []string{text}, utf8.RuneCountInString(text)
			}
			cells[y] = append(cells[y], lines)
			widths[x] = max(widths[x], width)
		}
	}
	p.rule(widths, "┌", "┬", "┐")
	p.out.WriteString(p.bar())
	for i, text := range header {
		gap := widths[i] - len(text)
		text = strings.ToUpper(strings.ReplaceAll(text, "_", " "))
		p.out.WriteString(" " + strings.Repeat(" ", gap/2) + text + strings.Repeat(" ", gap-gap/2) + " " + p.bar())
	}
	p.line()
	if len(rows) > 0 || !p.Version.Traits().BoxTables {
		p.rule(widths, "├", "┼", "┤")
	}
	for _, row := range cells {
		p.row(row, widths)
	}
	p.rule(widths, "└", "┴", "┘")
}

// rule prints a horizontal line, with the given joints if the table is drawn in box characters.
func (p *printer) rule(widths []int, left, joint, right string) {
	dash := "─"
	if !p.Version.Traits().BoxTables {
		dash, left, joint, right = "-", "+", "+", "+"
	}
	parts := make([]string, len(widths))
	for i, w := range widths {
		parts[i] = strings.Repeat(dash, w+2)
	}
	p.line(left, strings.Join(parts, joint), right)
}

func (p *printer) bar() string {
	if p.Version.Traits().BoxTables {
		return "│"
	}
	return "|"
}

// row prints a row, which has as many lines as its highest cell.
func (p *printer) row(row [][]string, widths []int) {
	height := 0
	for _, lines := range row {
		height = max(height, len(lines))
	}
	for y := range height {
		p.out.WriteString(p.bar())
		for x, lines := range row {
			text := ""
			if y < len(lines) {
				text = lines[y]
			}
			p.out.WriteString(" " + strings.Repeat(" ", widths[x]-utf8.RuneCountInString(text)) + text + " " + p.bar())
		}
		p.line()
	}
}

// wrap cuts a text into lines of at most cellWidth, if its words allow that, and returns how wide the longest is. Of
// all ways to cut it takes the least ragged one: the squares of what lines leave free are added up, but not of the last
// line (tablewriter wrap.go, WrapWords).
func wrap(text string) (lines []string, width int) {
	words := strings.Split(text, " ")
	limit := min(utf8.RuneCountInString(text), cellWidth)
	width = limit
	for _, w := range words {
		limit = max(limit, utf8.RuneCountInString(w))
	}
	cost := make([]int, len(words))
	next := make([]int, len(words)) // where the line that begins with a word ends
	for i := len(words) - 1; i >= 0; i-- {
		if utf8.RuneCountInString(strings.Join(words[i:], " ")) <= limit {
			next[i] = len(words)
			continue
		}
		cost[i] = 1 << 31
		for j := i + 1; j < len(words); j++ {
			free := limit - utf8.RuneCountInString(strings.Join(words[i:j], " "))
			if c := free*free + cost[j]; free >= 0 && c < cost[i] {
				cost[i], next[i] = c, j
			}
		}
	}
	for i := 0; i < len(words); i = next[i] {
		line := strings.Join(words[i:next[i]], " ")
		lines = append(lines, line)
		width = max(width, utf8.RuneCountInString(line))
	}
	return lines, width
}
