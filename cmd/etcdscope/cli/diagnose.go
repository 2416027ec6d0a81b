package cli

import (
	"bytes"
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/ops/diagnose"
	"github.com/etcdscope/etcdscope/internal/ops/diagnose/input"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot/filetype"
)

// diagnoseCluster prints the likely causes of what some files show, or the script that reproduces one.
func diagnoseCluster(args []string, s Streams) int {
	f := flags("diagnose", s)
	asJSON := f.Bool("json", false, "print the report as JSON")
	cause := f.String("script", "", "print a script that shows the `CAUSE` and its fix in the simulator: an id, or top")
	confirmed := f.String("cause", "", "print the whole fix for the cause with this `ID`, once you have confirmed it")
	anonymous := f.Bool("anonymous", true,
		"leave member names and addresses out of the script; --anonymous=false uses them")
	files, err := parseAround(f, args)
	if errors.Is(err, flag.ErrHelp) {
		return ok
	} else if err != nil {
		return usage
	}
	if len(files) == 1 && f.NFlag() == 0 && isDataFile(files[0]) {
		_, _ = fmt.Fprintln(s.Err, "This is a data file and not a log, so here is what `etcdscope inspect` finds.")
		return inspectSnapshot([]string{"--", files[0]}, s)
	}
	if files == nil && isTerminal(s.In) {
		_, _ = fmt.Fprintln(s.Err, "Paste logs, etcdctl's output, metrics or an error message, then press Ctrl+D.")
	}
	if files == nil {
		files = []string{"-"}
	}
	report, err := analyze(files, s.In)
	switch {
	case err != nil:
	case *confirmed != "" && (*asJSON || *cause != ""):
		err = errors.New("--cause cannot be combined with --json or --script")
	case *confirmed != "":
		err = printCause(s.Out, report, *confirmed)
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

// parseAround parses flags before, between and after file names, and returns the names.
func parseAround(f *flag.FlagSet, args []string) (files []string, err error) {
	for ; len(args) > 0 && err == nil; args = f.Args()[min(1, f.NArg()):] {
		err = f.Parse(args)
		files = append(files, f.Args()[:min(1, f.NArg())]...)
	}
	return files, err
}

// isDataFile reports whether a file is one for `etcdscope inspect`. It leaves pipes alone, which can be read only once.
func isDataFile(name string) bool {
	info, err := os.Stat(name)
	if err == nil && info.IsDir() {
		_, err := snapshot.FindDatabase(os.DirFS(name))
		return err == nil
	}
	if err != nil || !info.Mode().IsRegular() {
		return false
	}
	file, err := os.Open(name)
	if err != nil {
		return false
	}
	defer func() { _ = file.Close() }() // It was only read.
	return filetype.IsData(filetype.Head(file))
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
		case info.IsDir() && !isDataFile(name):
			return nil, fmt.Errorf("%s is a directory. To read its files, give %s/*", name, strings.TrimRight(name, `/\`))
		case isDataFile(name): // This comes before the limit, which most snapshots exceed.
			return nil, fmt.Errorf("%s: %w", name, errDataFile)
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
		return analyzeText(analysis, "stdin", stdin)
	}
	file, err := os.Open(name)
	if err != nil {
		return err
	}
	defer func() { _ = file.Close() }() // It was only read.
	return analyzeText(analysis, name, file)
}

var errDataFile = errors.New("this is a data file and not a log. Open it with `etcdscope inspect FILE`")

// analyzeText refuses a snapshot, because the report would quote its values.
func analyzeText(analysis *diagnose.Analysis, name string, file io.Reader) error {
	head, err := io.ReadAll(io.LimitReader(file, filetype.HeadBytes))
	switch {
	case err != nil:
		return err
	case filetype.IsData(head):
		return errDataFile
	case len(head) < filetype.HeadBytes: // A terminal would wait for a second Ctrl+D.
		return analysis.Read(name, bytes.NewReader(head))
	}
	return analysis.Read(name, io.MultiReader(bytes.NewReader(head), file))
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
