package cli

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"
	"strings"

	"golang.org/x/term"

	"github.com/etcdscope/etcdscope/internal/ops/diagnose"
	"github.com/etcdscope/etcdscope/internal/ops/diagnose/input"
)

// diagnoseCluster prints the likely causes of what some files show, or the script that reproduces one.
func diagnoseCluster(args []string, s Streams) int {
	f := flags("diagnose", s)
	asJSON := f.Bool("json", false, "print the report as JSON")
	cause := f.String("script", "", "print a script that shows the `CAUSE` and its fix in the simulator: an id, or top")
	anonymous := f.Bool("anonymous", false, "leave member names and addresses out of the script")
	var files []string
	for ; len(args) > 0; args = f.Args()[min(1, f.NArg()):] {
		if err := f.Parse(args); errors.Is(err, flag.ErrHelp) {
			return ok
		} else if err != nil {
			return usage
		}
		files = append(files, f.Args()[:min(1, f.NArg())]...)
	}
	if in, isFile := s.In.(*os.File); files == nil && isFile && term.IsTerminal(int(in.Fd())) {
		_, _ = fmt.Fprintln(s.Err, "Paste logs, etcdctl's output, metrics or an error message, then press Ctrl+D.")
	}
	if files == nil {
		files = []string{"-"}
	}
	report, err := analyze(files, s.In)
	switch {
	case err != nil:
	case *cause != "":
		err = printScript(s.Out, report, *cause, !*anonymous)
	case *asJSON:
		err = printReportJSON(s.Out, report)
	default:
		printReport(s.Out, report)
	}
	if err != nil {
		_, _ = fmt.Fprintf(s.Err, "etcdscope diagnose: %s\n", input.Printable(err.Error()))
		return usage
	}
	return ok
}

// analyze reads files. If their sizes are known and over the limit, it reads none of them.
func analyze(files []string, stdin io.Reader) (*diagnose.Report, error) {
	var total int64
	for _, name := range files {
		var info fs.FileInfo
		var err error
		if name != "-" {
			info, err = os.Stat(name)
		} else if in, isFile := stdin.(*os.File); isFile {
			info, err = in.Stat()
		}
		switch {
		case err != nil:
			return nil, err
		case info == nil:
		case info.IsDir():
			return nil, fmt.Errorf("%s is a directory. To read its files, give %s/*", name, strings.TrimRight(name, `/\`))
		default:
			total += info.Size()
		}
	}
	if total > input.BytesMax {
		return nil, input.ErrTooLarge
	}
	analysis := diagnose.New()
	for _, name := range files {
		if err := analyzeFile(analysis, name, stdin); err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
	}
	return analysis.Report(), nil
}

func analyzeFile(analysis *diagnose.Analysis, name string, stdin io.Reader) error {
	if name == "-" {
		return analysis.Read("stdin", stdin)
	}
	file, err := os.Open(name)
	if err != nil {
		return err
	}
	defer func() { _ = file.Close() }() // It was only read.
	return analysis.Read(name, file)
}

// printScript prints the reproduction of any cause, whether or not it was found, followed by its fix.
func printScript(out io.Writer, r *diagnose.Report, id string, named bool) error {
	var ids []string
	findings := slices.Clone(r.Findings)
	for i := range diagnose.Causes {
		ids, findings = append(ids, diagnose.Causes[i].ID), append(findings, diagnose.Finding{Cause: &diagnose.Causes[i]})
	}
	i := slices.IndexFunc(findings, func(f diagnose.Finding) bool { return f.Cause.ID == id || id == "top" })
	switch {
	case id == "top" && len(r.Findings) == 0:
		return errors.New("no cause was found, so there is nothing to reproduce")
	case i < 0:
		return fmt.Errorf("unknown cause %q. Use top, or one of: %s", id, strings.Join(ids, ", "))
	}
	reproduction := r.Cluster.Reproduce(&findings[i], named)
	if reproduction == nil {
		return fmt.Errorf("there is no script for %s. %s", findings[i].Cause.ID, findings[i].Cause.NotSimulated)
	}
	_, err := fmt.Fprintf(out, "%s\n# The fix.\n%s", reproduction.Script, reproduction.Fix)
	return err
}
