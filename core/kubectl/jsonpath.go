package kubectl

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/gojson"
	"github.com/etcdscope/etcdscope/core/internal/jsonpath"
	"github.com/etcdscope/etcdscope/core/json"
)

// parseTemplate parses the template of -o jsonpath.
func parseTemplate(source string) (*jsonpath.Template, error) {
	if source == "" {
		return nil, textError("template format specified but no template given")
	}
	t, err := jsonpath.Parse(source)
	if err != nil {
		return nil, textError(fmt.Sprintf("error parsing jsonpath %s, %v", source, err))
	}
	return t, nil
}

// parseField parses a path whose braces and leading dot are optional. It also returns the path as a template.
func parseField(expression string) (t *jsonpath.Template, source string, err error) {
	if source, err = jsonpath.Relax(expression); err != nil {
		return nil, "", err
	}
	t, err = jsonpath.Parse(source)
	return t, source, err
}

// findField returns all values that a field's path selects.
func findField(t *jsonpath.Template, o json.Value) ([]json.Value, error) {
	results, err := t.Find(o, true)
	return slices.Concat(results...), err
}

// jsonPath formats a value for -o jsonpath or, with asJSON, for -o jsonpath-as-json.
func (p *Process) jsonPath(source string, v json.Value, asJSON bool) (string, error) {
	t, err := parseTemplate(source)
	if err != nil {
		return "", err
	}
	v = v.Sorted()
	results, err := t.Find(v, p.line.Bool("allow-missing-template-keys"))
	if err != nil {
		return "", textError(fmt.Sprintf("error executing jsonpath %q: Error executing template: %v. Printing more "+
			"information for debugging the template:\n\ttemplate was:\n\t\t%s\n\tobject given to jsonpath engine was:\n"+
			"\t\t%s\n\n\n", source, err, source, gojson.Dump(v)))
	}
	var b strings.Builder
	for _, values := range results {
		if asJSON {
			b.WriteString(unhtml(json.Array(values...).Indent("    ")) + "\n")
			continue
		}
		for i, x := range values {
			if i > 0 {
				b.WriteByte(' ')
			}
			if x.Kind == json.IsString {
				b.WriteString(x.Text)
			} else {
				b.WriteString(unhtml(x.Compact()))
			}
		}
	}
	return b.String(), nil
}
