// Package helptext prints the --help of this project's programs, so that all of them have one style.
package helptext

import (
	"cmp"
	"flag"
	"fmt"
	"io"
	"slices"
	"strings"
)

// columns is the width that the text is wrapped to.
const columns = 80

// placeholders stand for the values of flags whose usage names none.
var placeholders = map[string]string{"string": "VALUE", "value": "VALUE", "int": "N", "uint": "N", "duration": "TIME"}

// Command describes a command.
type Command struct {
	Name     string // as it is typed, such as "etcdscope run"
	Operands string // what follows the flags
	About    string // what it does, in complete sentences
	Note     string // follows the flags
	Examples []string
}

// Print writes the help of a command that has the flags in f.
func (c Command) Print(w io.Writer, f *flag.FlagSet) {
	sections := []string{"Usage: " + c.Name, wrap(c.About, 0)}
	if list := listFlags(f); list != "" {
		sections[0] += " [flags]"
		sections = append(sections, "Flags:"+list)
	}
	sections[0] = strings.TrimSpace(sections[0] + " " + c.Operands)
	if c.Note != "" {
		sections = append(sections, wrap(c.Note, 0))
	}
	sections = append(sections, "Examples:\n  "+strings.Join(c.Examples, "\n  "))
	_, _ = fmt.Fprintln(w, strings.Join(sections, "\n\n")) // There is nowhere to report a failure.
}

// listFlags returns the flags in two columns, with a line break before each.
func listFlags(f *flag.FlagSet) string {
	var names, texts []string
	width := 0
	f.VisitAll(func(fl *flag.Flag) {
		value, text := flag.UnquoteUsage(fl)
		value = cmp.Or(placeholders[value], value)
		dashes := "--"
		if len(fl.Name) == 1 {
			dashes = "-"
		}
		if !slices.Contains([]string{"", "0", "false"}, fl.DefValue) {
			text += " (default " + fl.DefValue + ")"
		}
		name := strings.TrimSpace(dashes + fl.Name + " " + value)
		names, texts, width = append(names, name), append(texts, text), max(width, len(name))
	})
	var b strings.Builder
	for i, name := range names {
		fmt.Fprintf(&b, "\n  %-*s  %s", width, name, wrap(texts[i], width+4))
	}
	return b.String()
}

// wrap breaks a text that starts at a column into lines, and indents all but the first to that column.
func wrap(text string, indent int) string {
	var lines []string
	for paragraph := range strings.SplitSeq(text, "\n") {
		line := ""
		for word := range strings.FieldsSeq(paragraph) {
			if line != "" && indent+len(line)+1+len(word) > columns {
				lines, line = append(lines, line), ""
			}
			line = strings.TrimPrefix(line+" "+word, " ")
		}
		lines = append(lines, line)
	}
	return strings.Join(lines, "\n"+strings.Repeat(" ", indent))
}
