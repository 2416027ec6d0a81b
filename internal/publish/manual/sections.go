package manual

import (
	"fmt"
	"regexp"
	"strings"
)

// tables has the generator of each table that a hand-written page can ask for, by name.
var tables = map[string]func(root string) (string, error){
	"rules":       rulesTable,
	"subcommands": subcommandsTable,
}

// generatedSection matches a table between its two markers. Its groups are the first marker, the table's name and the
// second marker.
var generatedSection = regexp.MustCompile(`(?s)(<!-- begin generated: (\w+) -->\n).*?(<!-- end generated -->)`)

// Refresh returns a hand-written page with its generated tables brought up to date. root is the path of the repository.
// A page asks for a table with these two lines, and whatever is between them is replaced:
//
//	<!-- begin generated: rules -->
//	<!-- end generated -->
func Refresh(root, page string) (string, error) {
	for _, match := range generatedSection.FindAllStringSubmatch(page, -1) {
		old, begin, name, end := match[0], match[1], match[2], match[3]
		generate, ok := tables[name]
		if !ok {
			return "", fmt.Errorf("there is no generated table named %s", name)
		}
		table, err := generate(root)
		if err != nil {
			return "", fmt.Errorf("generating the table %s: %w", name, err)
		}
		// Without the blank lines, Markdown would take a marker for a part of the table.
		page = strings.Replace(page, old, begin+"\n"+table+"\n"+end, 1)
	}
	return page, nil
}

// ruleComment matches the comment that describes one rule, such as "typography: Typographic dashes are corrected."
var ruleComment = regexp.MustCompile(`^([a-z-]+): (.+)$`)

// rulesTable lists the rules that plan a tutorial's commands. Their descriptions are comments, which keeps them out of
// the browser binary.
func rulesTable(root string) (string, error) {
	comments, err := readTableComments(root, "internal/headless/tutorial/plan/rules.go", "rules")
	if err != nil {
		return "", err
	}
	var table strings.Builder
	table.WriteString("| Rule | What it does |\n|---|---|\n")
	for _, comment := range comments {
		if match := ruleComment.FindStringSubmatch(comment); match != nil {
			fmt.Fprintf(&table, "| %s | %s |\n", code(match[1]), cell(match[2]))
		}
	}
	return table.String(), nil
}

// subcommandsTable lists the subcommands of etcdscope as its --help does.
func subcommandsTable(root string) (string, error) {
	rows, err := readTable(root, "cmd/etcdscope/cli/cli.go", "subcommands")
	if err != nil {
		return "", err
	}
	var table strings.Builder
	table.WriteString("| Subcommand | What it does |\n|---|---|\n")
	for _, row := range rows {
		name, operands, description := row[0], row[1], row[2]
		if description != "" { // A subcommand without one shares the row before it.
			fmt.Fprintf(&table, "| %s | %s |\n", code(strings.TrimSpace(name+" "+operands)), cell(description))
		}
	}
	return table.String(), nil
}
