package kubectl

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/gojson"
	"github.com/etcdscope/etcdscope/core/internal/jsonpath"
	"github.com/etcdscope/etcdscope/core/json"
)

// customColumns is the argument of -o custom-columns.
type customColumns struct {
	headers []string
	fields  []*jsonpath.Template
}

func parseCustomColumns(spec string) (c customColumns, err error) {
	if spec == "" {
		return c, textError("custom-columns format specified but no custom columns given")
	}
	for column := range strings.SplitSeq(spec, ",") {
		header, expression, ok := strings.Cut(column, ":")
		if !ok {
			return c, textError("unexpected custom-columns spec: " + column + ", expected <header>:<json-path-expr>")
		}
		field, _, err := parseField(expression)
		if err != nil {
			return c, err
		}
		c.headers, c.fields = append(c.headers, header), append(c.fields, field)
	}
	return c, nil
}

// customRows formats an object, or the items of a list, for -o custom-columns. After an error it returns the rows
// before the one that failed. The header is printed once per process, so that a watch continues the same table.
func (p *Process) customRows(spec string, v json.Value) (string, error) {
	c, err := parseCustomColumns(spec)
	if err != nil {
		return "", err
	}
	var rows [][]string
	if !p.table.headed && !p.line.Bool("no-headers") {
		rows = append(rows, c.headers)
	}
	p.table.headed = true
	objects := []json.Value{v}
	if v.Get("kind").Text == "List" {
		objects = v.Get("items").List
	}
	for _, o := range objects {
		row, err := c.row(o.Sorted())
		if err != nil {
			return p.table.write(rows), err
		}
		rows = append(rows, row)
	}
	return p.table.write(rows), nil
}

func (c *customColumns) row(o json.Value) ([]string, error) {
	row := make([]string, len(c.fields))
	for i, field := range c.fields {
		values, err := findField(field, o)
		if err != nil {
			return nil, err
		}
		texts := make([]string, len(values))
		for j, v := range values {
			texts[j] = gojson.Print(v)
		}
		row[i] = strings.Join(texts, ",")
		if len(values) == 0 {
			row[i] = none
		}
	}
	return row, nil
}
