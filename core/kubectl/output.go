package kubectl

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/yaml"
)

// output returns the format that -o and --template select, and its argument.
func (p *Process) output() (format, argument string) {
	format, argument, _ = strings.Cut(p.line.Text("output"), "=")
	template := p.line.Text("template")
	if format == "" && template != "" {
		format = "go-template"
	}
	if argument == "" {
		format = strings.ToLower(format)
	}
	return format, cmp.Or(template, argument)
}

// printsTable reports whether kubectl get prints its default table.
func (p *Process) printsTable() bool {
	format, _ := p.output()
	return format == "" || format == "wide"
}

// checkOutput returns an error if the output format is invalid or not simulated, so that nothing is written first.
func (p *Process) checkOutput() (err error) {
	allowed := "go-template,go-template-file,json,jsonpath,jsonpath-as-json,jsonpath-file,kyaml,name,template," +
		"templatefile,yaml"
	switch p.line.Name {
	case "delete", "version": // they check it themselves
		return nil
	case "api-resources":
		allowed = "json,kyaml,name,wide,yaml"
	case "get":
		allowed = "custom-columns,custom-columns-file," + strings.Replace(allowed, ",yaml", ",wide,yaml", 1)
	}
	switch format, argument := p.output(); {
	case format == "":
	case !slices.Contains(strings.Split(allowed, ","), format):
		err = textError("unable to match a printer suitable for the output format " +
			strconv.Quote(p.line.Text("output")) + ", allowed formats are: " + allowed)
	case p.line.Name == "api-resources" && format != "name" && format != "wide":
		err = notSimulated("kubectl api-resources -o "+format, "Use -o wide or -o name.")
	case format == "custom-columns":
		_, err = parseCustomColumns(argument)
	case format == "jsonpath" || format == "jsonpath-as-json":
		_, err = parseTemplate(argument)
	case format == "kyaml":
		err = notSimulated("the output format kyaml", "Use -o yaml.")
	case format == "custom-columns-file" || format == "jsonpath-file":
		err = notSimulated("the output format "+format, "Use -o "+strings.TrimSuffix(format, "-file")+".")
	case strings.Contains(format, "template"):
		err = notSimulated("the output format "+format, "Use -o jsonpath, or pipe -o json into jq.")
	}
	return err
}

// format returns an object or a list in the format of -o. ok is false if it has ended the process.
func (p *Process) format(v json.Value) (text string, ok bool) {
	format, argument := p.output()
	if (format == "json" || format == "yaml") && !p.line.Bool("show-managed-fields") {
		v = unmanaged(v)
	}
	var err error
	switch format {
	case "yaml":
		text = yaml.Format(v)
	case "json":
		if v.Get("kind").Text != "List" { // a list has its fields in the order in which kubectl prints them
			v = v.Sorted()
		}
		text = unhtml(v.Indent("    ")) + "\n"
	case "name":
		text = names(v)
	case "custom-columns":
		text, err = p.customRows(argument, v)
	default:
		text, err = p.jsonPath(argument, v, format == "jsonpath-as-json")
	}
	if err != nil {
		p.print(text)
		p.finish(err)
		return "", false
	}
	return text, true
}

// names formats an object, or the items of a list, for -o name.
func names(v json.Value) string {
	if v.Get("kind").Text == "List" {
		var b strings.Builder
		for _, o := range v.Get("items").List {
			b.WriteString(names(o))
		}
		return b.String()
	}
	kind := strings.ToLower(v.Get("kind").Text)
	if group, _, ok := strings.Cut(v.Get("apiVersion").Text, "/"); ok {
		kind += "." + group
	}
	return kind + "/" + v.Get("metadata", "name").Text + "\n"
}

// unmanaged returns an object, or a list, without what kubectl shows only when asked to.
func unmanaged(v json.Value) json.Value {
	if items := v.Get("items"); items.Kind == json.IsArray {
		list := make([]json.Value, len(items.List))
		for i := range list {
			list[i] = unmanaged(items.List[i])
		}
		return v.With(json.Array(list...), "items")
	}
	return v.Without("metadata", "managedFields")
}

// unhtml escapes what encoding/json does not let into web pages.
func unhtml(s string) string {
	return strings.NewReplacer("&", `\u0026`, "<", `\u003c`, ">", `\u003e`, `\u007f`, "\x7f").Replace(s)
}

// report prints what has been done to an object, or the object if the line says so. ok is false if it has ended the
// process.
func (p *Process) report(t target, o json.Value, done string) (ok bool) {
	if p.line.Name != "patch" { // the real one does not mention a dry run either
		done += p.dryRunNote()
	}
	switch format, _ := p.output(); format {
	case "":
		p.print(t.label() + " " + done + "\n")
	case "name":
		p.print(t.label() + "\n")
	default:
		if p.reported = append(slices.Clip(p.reported), o); p.line.Name == "apply" {
			return true // see printApplied
		}
		if format == "yaml" && len(p.reported) > 1 {
			p.print("---\n")
		}
		text, ok := p.format(o)
		p.print(text)
		return ok
	}
	return true
}
