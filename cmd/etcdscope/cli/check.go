package cli

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/headless/tutorial"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial/markdown"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial/plan"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// checkReport is the JSON of etcdscope check, which docs/runnable.md describes.
type checkReport struct {
	OK    bool          `json:"ok"`
	Exit  int           `json:"exit"`
	Files []checkedFile `json:"files"`
}

type checkedFile struct {
	File    string         `json:"file"`
	Error   string         `json:"error,omitempty"`
	Config  string         `json:"config"`
	Setup   []string       `json:"setup"`
	Notes   []string       `json:"notes,omitempty"`
	Blocks  []checkedBlock `json:"blocks"`
	Omitted []omittedBlock `json:"omitted,omitempty"`
	Ending  string         `json:"ending,omitempty"`

	Unchecked []obstacle `json:"unchecked,omitempty"`
}

// omittedBlock is neither run nor compared, although it looks as though it should be.
type omittedBlock struct {
	Line   int    `json:"line"`
	Reason string `json:"reason"`
	Guess  bool   `json:"guess"`
}

type checkedBlock struct {
	Line     int              `json:"line"`
	Status   tutorial.Status  `json:"status"`
	Commands []checkedCommand `json:"commands"`
}

type checkedCommand struct {
	Line     int             `json:"line"`
	Command  string          `json:"command"`
	Ran      string          `json:"ran,omitempty"`
	Host     string          `json:"host,omitempty"`
	Status   tutorial.Status `json:"status"`
	Reason   string          `json:"reason,omitempty"`
	Exit     int             `json:"exit"`
	Output   string          `json:"output"`
	Expected string          `json:"expected,omitempty"`
	Notes    []string        `json:"notes,omitempty"`
	Guesses  []string        `json:"guesses,omitempty"` // those of the notes that -strict counts

	before string // the output of the earlier commands that Expected may include
}

// checkOptions are the flags that apply to each file.
type checkOptions struct {
	config, setup string
}

// bySeverity lists the statuses that a report has. A block has the last one that any of its commands has.
var bySeverity = []tutorial.Status{tutorial.Skipped, tutorial.Ran, tutorial.NotSimulated, tutorial.Differs,
	tutorial.Failed}

// checkTutorials runs the code blocks of Markdown and HTML files.
func checkTutorials(args []string, s Streams) int {
	f := flags("check", s)
	asJSON := f.Bool("json", false, "print the results as JSON")
	verbose := f.Bool("v", false, "also print each command that ran, with its output")
	strict := f.Bool("strict", false, "exit with 1 if anything was guessed, skipped or not simulated")
	planOnly := f.Bool("plan", false, "print what would be done with each command, and run nothing")
	var o checkOptions
	f.StringVar(&o.config, "config", "",
		"`SETTINGS` for files that have no data-etcd-config, as in a script's config line")
	f.StringVar(&o.setup, "setup", "", "`COMMANDS` to run first in files that have no data-etcd-setup")
	files, err := operands(f, args)
	if err != nil {
		return usage
	}
	if len(files) == 0 {
		f.Usage()
		return usage
	}

	if *planOnly && (*asJSON || *strict) {
		_, _ = fmt.Fprintln(s.Err, "etcdscope: -plan checks nothing, so it cannot be combined with -json or -strict")
		return usage
	}
	if *planOnly {
		return printPlans(files, o, s)
	}

	var report checkReport
	for _, name := range files {
		file, exhausted := checkWithinBudget(name, o, s)
		if file.Error != "" {
			_, _ = fmt.Fprintf(s.Err, "etcdscope: %s\n", withoutControls(file.Error))
		} else if !*asJSON {
			file.print(s.Out, *verbose, *strict)
		}
		report.Files = append(report.Files, file)
		if exhausted { // Its run still has the memory.
			break
		}
	}

	// A page of prose among others is no gap, but a check that finds nothing to run at all is.
	if !slices.ContainsFunc(report.Files, func(file checkedFile) bool { return file.hasCode() || file.Error != "" }) {
		for i := range report.Files {
			file := &report.Files[i]
			file.Unchecked = obstacles(tutorial.NothingChecked)
			if !*asJSON {
				_, _ = io.WriteString(s.Out, withoutControls(file.describeObstacles()))
			}
		}
	}

	code, passed := ok, 0
	for _, file := range report.Files {
		own := file.exitCode(*strict)
		if own == ok {
			passed++
		}
		if slices.Index(byPrecedence, own) > slices.Index(byPrecedence, code) {
			code = own
		}
	}

	if !*asJSON && len(files) > 1 {
		_, _ = fmt.Fprintf(s.Out, "files: %d, passed: %d\n", len(files), passed)
	}
	if *asJSON {
		report.OK = code == ok
		report.Exit = code
		encoder := json.NewEncoder(s.Out)
		encoder.SetIndent("", "  ")
		if encoder.Encode(report) != nil {
			return usage
		}
	}
	return code
}

func checkWithinBudget(name string, o checkOptions, s Streams) (file checkedFile, exhausted bool) {
	empty := checkedFile{File: name, Setup: []string{}, Blocks: []checkedBlock{}}
	checked := empty
	err := withinMaxBudget(func() error {
		if err := checked.check(o, s); err != nil {
			checked.Error = err.Error()
		}
		return nil
	})
	if err != nil {
		empty.Error = name + ": " + err.Error()
		return empty, true
	}
	return checked, false
}

func readPlan(name string, o checkOptions, s Streams) (*plan.Plan, error) {
	source, err := read(name, s.In)
	if err != nil {
		return nil, err
	}
	var page plan.Page
	switch strings.ToLower(filepath.Ext(name)) {
	case ".html", ".htm":
		page = markdown.ReadHTML(source)
	case ".rst", ".adoc", ".asciidoc", ".org", ".tex", ".ipynb":
		return nil, fmt.Errorf("%s: check reads only Markdown and HTML. Convert the file first", name)
	default:
		page = markdown.Read(source)
	}
	page.Address = filepath.ToSlash(name)
	page.Config = cmp.Or(page.Config, o.config)
	page.Setup = cmp.Or(page.Setup, o.setup)
	p, err := plan.Read(page)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return p, nil
}

func (file *checkedFile) check(o checkOptions, s Streams) error {
	p, err := readPlan(file.File, o, s)
	if err != nil {
		return err
	}
	session, err := tutorial.Follow(p)
	if err != nil {
		return fmt.Errorf("%s: %w", file.File, err)
	}

	file.Config = p.Start.Settings
	file.Setup = append(file.Setup, p.Start.Setup...)
	for i, b := range p.Blocks {
		if a := session.Attempts[i]; a != nil {
			file.Blocks = append(file.Blocks, blockReport(b.Line, a))
		}
		if why := b.Omitted; !why.Text.IsZero() {
			file.Omitted = append(file.Omitted, omittedBlock{b.Line, why.Text.String(), why.Kind == plan.Guess})
		}
	}
	if len(file.Blocks) > 0 { // Otherwise nothing depends on how the cluster was started.
		file.Notes = msg.Strings(p.Start.Notes)
		file.Ending = session.Ending().String()
	}
	if file.hasCode() {
		file.Unchecked = obstacles(session.Obstacles()...)
	}
	return nil
}

func blockReport(line int, a *tutorial.Attempt) checkedBlock {
	b := checkedBlock{Line: line, Status: tutorial.Skipped, Commands: []checkedCommand{}}
	for _, r := range a.Results {
		b.Commands = append(b.Commands, commandReport(line, r))
	}
	for _, status := range bySeverity {
		for _, c := range b.Commands {
			if c.Status == status {
				b.Status = status
			}
		}
	}
	return b
}

func commandReport(blockLine int, r *tutorial.Result) checkedCommand {
	written, v := r.Step.Command, r.FinalVerdict()
	c := checkedCommand{Line: blockLine + written.Line, Command: written.Text, Host: r.Host, Status: v.Status,
		Exit: r.Exit, Output: r.Printed()}
	if r.Text != written.Text {
		c.Ran = r.Text
	}
	if r.Step.Shown != nil {
		c.Expected = strings.Join(r.Step.Shown, "\n") + "\n"
		c.before = r.PrintedBefore()
	}
	if c.Status != tutorial.Ran && c.Status != tutorial.Differs {
		c.Reason = r.Reason(v).String()
	}
	if corrections := v.Corrections(); corrections != nil {
		if c.Status == tutorial.Failed { // It has failed in spite of them.
			c.Notes = append(c.Notes, c.Reason)
		}
		c.Status, c.Reason = tutorial.Failed, strings.Join(msg.Strings(corrections), ". ")
	}

	for _, remark := range v.Remarks {
		if remark.Kind != plan.Correction {
			c.Notes = append(c.Notes, remark.Text.String())
		}
		if remark.Kind == plan.Guess {
			c.Guesses = append(c.Guesses, remark.Text.String())
		}
	}
	if v.Doubtful {
		c.Notes = append(c.Notes, tutorial.Doubt().String())
	}
	return c
}

func (file *checkedFile) count(status tutorial.Status) (n int) {
	for _, b := range file.Blocks {
		if b.Status == status {
			n++
		}
	}
	return n
}

// gaps says how much of a file has been guessed or left out. It returns "" if nothing has.
func (file *checkedFile) gaps() string {
	guesses, notRun := len(file.Notes), 0
	for _, omitted := range file.Omitted {
		if omitted.Guess {
			guesses++
		}
	}
	for _, b := range file.Blocks {
		if len(b.Commands) == 0 {
			notRun++
		}
		for _, c := range b.Commands {
			guesses += len(c.Guesses)
			if c.Status == tutorial.Skipped || c.Status == tutorial.NotSimulated {
				notRun++
			}
		}
	}

	var counts []string
	if guesses > 0 {
		counts = append(counts, fmt.Sprintf("guesses: %d", guesses))
	}
	if notRun > 0 {
		counts = append(counts, fmt.Sprintf("commands not checked: %d", notRun))
	}
	return strings.Join(counts, ", ")
}
