// Package manual generates docs/commands.md from the tables that the simulator itself uses, so that the reference
// cannot drift from the code. The prose is in commands.tmpl. It also fills in the generated tables of hand-written
// pages (sections.go). To update them all, run:
//
//	go test ./internal/publish/manual -rewrite
package manual

import (
	_ "embed" // for commands.tmpl
	"fmt"
	"strings"
	"text/template"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
)

//go:embed commands.tmpl
var commandsTemplate string

// commonFlags appears in the usage of every etcdctl command. The page documents these flags once.
const commonFlags = " [-w simple|fields|json|table] [--hex] [--client c1] [--endpoint n2]"

// section is the commands of one category.
type section struct {
	Title string
	Verbs []script.Verb
}

// reference is the data of commands.tmpl.
type reference struct {
	Sections     []section
	Statements   []script.Verb
	Settings     []script.Setting
	Presets      []config.Preset
	Rules        []rule.Text
	Facts        [][2]string
	Limits       [][2]string
	MessageKinds []string
	MarkKinds    []string
	Resources    []string

	// Rows of unexported tables; see readTable.
	Builtins, Filters, Kubectl, KubectlCreate [][]string
}

// Commands returns the contents of docs/commands.md. root is the path of the repository.
func Commands(root string) (string, error) {
	ref := reference{
		Settings:     script.Settings(),
		Presets:      config.Presets,
		Facts:        script.Facts(),
		Limits:       limits(),
		MessageKinds: script.MessageKinds[:],
		MarkKinds:    script.MarkClasses[:],
	}
	ref.Sections, ref.Statements = groupVerbs(script.Verbs())
	for _, id := range rule.Switchable() {
		ref.Rules = append(ref.Rules, id.Text())
	}
	for _, resource := range kubeapi.AllResources() {
		ref.Resources = append(ref.Resources, resource.Names().Plural)
	}
	for _, table := range []struct {
		rows       *[][]string
		file, name string
	}{
		{&ref.Builtins, "core/shell/builtin.go", "builtins"},
		{&ref.Filters, "core/shell/flags.go", "filters"},
		{&ref.Kubectl, "core/cobra/kubectl.go", "kubectl"},
		{&ref.KubectlCreate, "core/cobra/kubectl.go", "creations"},
	} {
		rows, err := readTable(root, table.file, table.name)
		if err != nil {
			return "", err
		}
		*table.rows = rows
	}

	funcs := template.FuncMap{"cell": cell, "code": code, "usage": usage, "values": values}
	page, err := template.New("commands").Funcs(funcs).Parse(commandsTemplate)
	if err != nil {
		return "", fmt.Errorf("parsing commands.tmpl: %w", err)
	}
	var out strings.Builder
	if err := page.Execute(&out, ref); err != nil {
		return "", fmt.Errorf("executing commands.tmpl: %w", err)
	}
	return out.String(), nil
}

// groupVerbs splits the verb table, which is sorted by category, into command sections and script statements.
func groupVerbs(verbs []script.Verb) (sections []section, statements []script.Verb) {
	var current script.Category
	for _, verb := range verbs {
		if verb.Category == script.Scripting {
			statements = append(statements, verb)
			continue
		}
		if verb.Category != current {
			current = verb.Category
			name := string(current)
			sections = append(sections, section{Title: strings.ToUpper(name[:1]) + name[1:]})
		}
		last := &sections[len(sections)-1]
		last.Verbs = append(last.Verbs, verb)
	}
	return sections, statements
}

// limits returns the limits of the language, each with its description.
func limits() [][2]string {
	return [][2]string{
		{"Line length", config.Size(script.LineBytesMax)},
		{"Script size", config.Size(script.ScriptBytesMax) + " and " + text.Grouped(script.LinesMax) + " lines"},
		{"Simulated time", config.Duration(script.TimeMax)},
		{"`run until` without `within`", config.Duration(script.WithinDefault) + ", plus the time after `for`"},
		{"`load` rate", text.Grouped(script.LoadPerSecondMax) + "/s"},
		{"`load --clients`", text.Grouped(script.LoadClientsMax)},
		{"`watch --watchers`", text.Grouped(script.WatchersMax)},
		{"`informer add --count`", text.Grouped(script.InformersMax)},
		{"`requests add` rate", text.Grouped(script.RequestsMax) + "/s"},
		{"`disk slow` factor", text.Grouped(script.SlowMax)},
		{"`drift`", text.Grouped(script.DriftMax) + "%"},
		{"`latency`", config.Duration(script.LatencyMax)},
	}
}

// cell escapes text for a Markdown table, where a pipe ends the cell even inside a code span.
func cell(s string) string { return strings.ReplaceAll(s, "|", `\|`) }

// code formats text as a code span in a table cell. Empty text stays empty.
func code(s string) string {
	if s == "" {
		return ""
	}
	return "`" + cell(s) + "`"
}

// usage formats the syntax of a command, without the flags that all etcdctl commands share.
func usage(verb script.Verb) string { return code(strings.Replace(verb.Usage, commonFlags, "", 1)) }

// values describes what a setting accepts. Settings that take words list them in their own description.
func values(s script.Setting) string {
	switch {
	case s.Kind == script.Words:
		return ""
	case s.Kind == script.Switch:
		return "true or false"
	case s.Kind == script.Size:
		return config.Size(s.Least) + " to " + config.Size(s.Most)
	case s.Kind == script.Span:
		return sim.Time(s.Least).String() + " to " + config.Duration(sim.Time(s.Most))
	case s.Most < 0:
		return text.Grouped(s.Least) + " or more"
	}
	return text.Grouped(s.Least) + " to " + text.Grouped(s.Most)
}
