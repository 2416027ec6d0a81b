//go:build runbook && linux

package runbook

import (
	"flag"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/ops/runbook/output"
)

var recordOutput = flag.Bool("record-output", false, "save what blocks print on etcd 3.7, if they have no sample yet")

// chatter matches the programs' log lines, and those of openssl, which differ between its versions.
var chatter = regexp.MustCompile(`(?m)^(\{"level":|\S+\t(info|warn)\t|Certificate request self-signature|subject=).*\n`)

// noTerminal matches what a password prompt adds when its input is not a terminal.
var noTerminal = regexp.MustCompile(`stty: .*\n`)

// retries matches everything up to a block's last failed attempt.
var retries = regexp.MustCompile(`(?s)^.*(Error: |Connection refused)[^\n]*\n`)

// varying matches what differs between runs or versions of etcd: table borders, numbers with their units, and IDs.
var varying = regexp.MustCompile(`[-+|─-╿]|\b(true|false|[kM]?B|[a-f]{6,})\b|[\w.]*\d[\w.µ]*`)

// shapes returns the distinct lines of some output, without the parts that vary.
func shapes(text string) (lines []string) {
	for line := range strings.Lines(text) {
		lines = append(lines, strings.Join(strings.Fields(varying.ReplaceAllString(line, " ")), " "))
	}
	slices.Sort(lines)
	return slices.Compact(lines)
}

// expectSample checks that a block has printed the same kinds of line as the guide shows.
func (o *operator) expectSample(block, out string) {
	o.Helper()
	out = noTerminal.ReplaceAllString(out, "")
	out = retries.ReplaceAllString(chatter.ReplaceAllString(out, ""), "")
	sample := output.Of(block)
	if *recordOutput && sample == "" {
		if out != "" && o.real().version == "3.7" {
			file := inRepository("internal/ops/runbook/output/samples", block+".txt")
			must(o.T, os.WriteFile(file, []byte(strings.TrimSuffix(out, "\n")+"\n"), 0o644))
		}
		return
	}
	if !slices.Equal(shapes(out), shapes(sample)) {
		o.Errorf("%s printed:\n%s\nbut the guide shows:\n%s", block, out, sample)
	}
}
