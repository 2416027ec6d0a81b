package guide

import (
	_ "embed"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/yuin/goldmark/v2/ast"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/web/figure"
)

// checkFence checks the metric names in a code block, and that commands come from the runbook, which is tested.
func (p *Page) checkFence(f fence) error {
	switch {
	case f.language == figureFence:
		return nil
	case f.block == nil && slices.Contains([]string{"sh", "bash", "shell", "console"}, f.language):
		return p.problem(f.line, "put commands into internal/ops/runbook/blocks, and name them here: sh blocks=NAME")
	}
	return p.checkMetrics(f.body, f.line)
}

// checkBlockNames checks that the blocks that a page takes from the runbook exist.
func (p *Page) checkBlockNames() error {
	for _, f := range p.fences() {
		if strings.HasPrefix(f.options, blocksOption) && f.block == nil {
			return p.problem(f.line, "%s must name blocks of internal/ops/runbook, and have no text of its own", f.options)
		}
	}
	return nil
}

// checkInlineCode checks the commands and metric names in the prose.
func (p *Page) checkInlineCode() error {
	var problems []error
	for _, n := range all[*ast.CodeSpan](p.root) {
		code := p.plainText(n)
		if err := parseCommand(code); err != nil {
			problems = append(problems, p.problem(p.line(n), "`%s`: %v", code, err))
		}
		problems = append(problems, p.checkMetrics(code, p.line(n)))
	}
	return errors.Join(problems...)
}

// misspelled matches the complaints about a wrong name. Prose may leave out a command's arguments.
var misspelled = regexp.MustCompile(`(?i)unknown (command|flag|shorthand flag).*`)

func parseCommand(code string) error {
	var response string
	switch command, _, _ := strings.Cut(code, " | "); {
	case strings.HasPrefix(command, "etcdctl "):
		reading, err := script.ParseLine(command)
		response = fmt.Sprintf("%v\n%+v", err, reading.Refusal)
	case strings.HasPrefix(command, "kubectl "): // It reads its arguments only when it runs.
		cluster, err := figure.New(figure.Spec{View: "console", Script: "start cold"})
		if err != nil {
			return err
		}
		output, err := cluster.Do(command + " --help")
		response = fmt.Sprintf("%v\n%s", err, output)
	}
	if complaint := misspelled.FindString(response); complaint != "" {
		return errors.New(complaint)
	}
	return nil
}

var (
	//go:embed metrics.txt
	metricList string

	metricName = regexp.MustCompile(`\betcd_[a-z0-9_]+`)
)

// checkMetrics checks that each name like etcd_server_has_leader is a metric, or a prefix that ends with _.
func (p *Page) checkMetrics(code string, line int) error {
	var problems []error
	for _, name := range metricName.FindAllString(code, -1) {
		if !slices.ContainsFunc(strings.Split(metricList, "\n"), func(line string) bool {
			metric := strings.TrimSpace(line)
			suffix, extends := strings.CutPrefix(name, metric)
			return extends && slices.Contains([]string{"", "_bucket", "_sum", "_count"}, suffix) ||
				strings.HasSuffix(name, "_") && strings.HasPrefix(metric, name)
		}) {
			problems = append(problems, p.problem(line, "%s is not in internal/publish/guide/metrics.txt", name))
		}
	}
	return errors.Join(problems...)
}
