package console

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/ui/h"
)

// fitted returns output for a console that is so many characters wide. Each of etcdctl's tables that is wider is turned
// on its side, because it has many columns and few rows.
func fitted(output string, width int) (nodes []h.Node) {
	var plain strings.Builder
	flush := func() {
		if plain.Len() > 0 {
			nodes = append(nodes, h.Text(plain.String()))
			plain.Reset()
		}
	}
	for lines := slices.Collect(strings.Lines(output)); len(lines) > 0; {
		rows, length := readTable(lines)
		if rows != nil && len([]rune(strings.TrimSpace(lines[0]))) > width {
			flush()
			nodes = append(nodes, turned(rows[0], rows[1:], width)...)
		} else {
			plain.WriteString(strings.Join(lines[:length], ""))
		}
		lines = lines[length:]
	}
	flush()
	return nodes
}

// asciiBorders redraws a table of etcdctl 3.7 as 3.6 draws it.
var asciiBorders = strings.NewReplacer("─", "-", "│", "|", "┌", "+", "┬", "+", "┐", "+",
	"├", "+", "┼", "+", "┤", "+", "└", "+", "┴", "+", "┘", "+")

// readTable returns the heading and the rows of the table that the lines begin with, and how many lines it has read.
// There are no rows unless the table is complete and regular, which it may not be after a filter such as head.
func readTable(lines []string) (rows [][]string, length int) {
	line := func(i int) string { return asciiBorders.Replace(strings.TrimSpace(lines[i])) }
	isRule := func(i int) bool { return strings.HasPrefix(line(i), "+-") && strings.Trim(line(i), "+-") == "" }
	if len(lines) < 5 || !isRule(0) || !isRule(2) {
		return nil, 1
	}
	for i := 1; i < len(lines); i++ {
		if i == 2 {
			continue
		}
		if len(rows) > 1 && isRule(i) {
			return rows, i + 1
		}
		cells := strings.Split(line(i), "|")
		if len(cells) < 3 || len(cells) != strings.Count(line(0), "+")+1 || cells[0]+cells[len(cells)-1] != "" {
			break
		}
		cells = cells[1 : len(cells)-1]
		for k := range cells {
			cells[k] = strings.TrimSpace(cells[k])
		}
		if last := len(rows) - 1; last > 0 && cells[0] == "" { // A long cell continues.
			for k := range cells {
				rows[last][k] = strings.TrimSpace(rows[last][k] + " " + cells[k])
			}
		} else {
			rows = append(rows, cells)
		}
	}
	return nil, 1
}

// turned returns tables with a column for each row, and no more columns than there is room for.
func turned(heading []string, rows [][]string, width int) (tables []h.Node) {
	const columnWidth, fewest = 18, 3 // an ID and a gap; the members of a usual cluster
	for group := range slices.Chunk(rows, max(width/columnWidth-1, fewest)) {
		body := h.El("tbody")
		for k, name := range heading {
			line := h.El("tr", h.El("th", h.Attr("scope", "row"), name))
			first := group[0][k]
			if len(first) > 2*columnWidth && !slices.ContainsFunc(group, func(row []string) bool { return row[k] != first }) {
				line.Add(h.El("td", h.Attr("colspan", strconv.Itoa(len(group))), first)) // Every member lists every alarm.
			} else {
				for _, row := range group {
					line.Add(h.El("td", row[k]))
				}
			}
			body.Add(line)
		}
		tables = append(tables, h.El("table", h.Class("turned"), body))
	}
	return tables
}
