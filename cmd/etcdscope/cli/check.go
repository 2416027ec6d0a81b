package cli

import (
	"cmp"
	"encoding/json"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/etcdscope/etcdscope/internal/headless/tutorial"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial/markdown"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// checkReport is the JSON of etcdscope check, which docs/runnable.md describes.
type checkReport struct {
	OK    bool          `json:"ok"`
	Files []checkedFile `json:"files"`
}

type checkedFile struct {
	File   string         `json:"file"`
	Error  string         `json:"error,omitempty"`
	Config string         `json:"config"`
	Setup  []string       `json:"setup"`
	Notes  []string       `json:"notes,omitempty"`
	Blocks []checkedBlock `json:"blocks"`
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
}

// bySeverity lists the statuses that a report has. A block has the last one that any of its commands has.
var bySeverity = []tutorial.Status{tutorial.Skipped, tutorial.Ran, tutorial.NotSimulated, tutorial.Differs,
	tutorial.Failed}

// checkTutorials runs the code blocks of Markdown and HTML files.
func checkTutorials(args []string, s Streams) int {
	f := flags("check", s)
	asJSON := f.Bool("json", false, "print the results as JSON")
	verbose := f.Bool("v", false, "also print each command that ran, with its output")
	config := f.String("config", "", "`SETTINGS` for files that have no data-etcd-config, as in a script's config line")
	setup := f.String("setup", "", "`COMMANDS` to run first in files that have no data-etcd-setup")
	files, err := operands(f, args)
	if err != nil {
		return usage
	}
	if len(files) == 0 {
		f.Usage()
		return usage
	}

	report, code := checkReport{}, ok
	for _, name := range files {
		file, exhausted := checkWithinBudget(name, *config, *setup, s)
		if file.Error != "" {
			_, _ = fmt.Fprintf(s.Err, "etcdscope: %s\n", withoutControls(file.Error))
			code = usage
		}
		if file.count(tutorial.Failed)+file.count(tutorial.Differs) > 0 {
			code = max(code, bad)
		}
		if !*asJSON && file.Error == "" {
			file.print(s.Out, *verbose)
		}
		report.Files = append(report.Files, file)
		if exhausted { // Its run still has the memory.
			break
		}
	}

	if *asJSON {
		report.OK = code == ok
		encoder := json.NewEncoder(s.Out)
		encoder.SetIndent("", "  ")
		if encoder.Encode(report) != nil {
			return usage
		}
	}
	return code
}

func checkWithinBudget(name, config, setup string, s Streams) (file checkedFile, exhausted bool) {
	empty := checkedFile{File: name, Setup: []string{}, Blocks: []checkedBlock{}}
	checked := empty
	err := withinMaxBudget(func() error {
		if err := checked.check(config, setup, s); err != nil {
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

func (file *checkedFile) check(config, setup string, s Streams) error {
	source, err := read(file.File, s.In)
	if err != nil {
		return err
	}
	var page tutorial.Page
	switch strings.ToLower(filepath.Ext(file.File)) {
	case ".html", ".htm":
		page = markdown.ReadHTML(source)
	case ".rst", ".adoc", ".asciidoc", ".org", ".tex", ".ipynb":
		return fmt.Errorf("%s: check reads only Markdown and HTML. Convert the file first", file.File)
	default:
		page = markdown.Read(source)
	}
	page.Address = filepath.ToSlash(file.File)
	page.Config = cmp.Or(page.Config, config)
	page.Setup = cmp.Or(page.Setup, setup)
	t, err := tutorial.Read(page)
	if err != nil {
		return fmt.Errorf("%s: %w", file.File, err)
	}
	session, err := tutorial.Follow(t)
	if err != nil {
		return fmt.Errorf("%s: %w", file.File, err)
	}

	file.Config = t.Start.Settings
	file.Setup = append(file.Setup, t.Start.Setup...)
	file.Notes = msg.Strings(t.Start.Notes)
	for i, b := range t.Blocks {
		if a := session.Attempts[i]; a != nil {
			file.Blocks = append(file.Blocks, blockReport(b.Line, a))
		}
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
	c := checkedCommand{Line: blockLine + r.Command.Line, Command: r.Command.Text, Host: r.Host, Status: r.Verdict(),
		Exit: r.Exit, Output: r.Printed(), Notes: msg.Strings(r.Remarks())}
	if r.Text != r.Command.Text {
		c.Ran = r.Text
	}
	if r.Command.Output != nil {
		c.Expected = strings.Join(r.Command.Output, "\n") + "\n"
	}
	if c.Status != tutorial.Ran && c.Status != tutorial.Differs {
		c.Reason = r.Reason().String()
	}
	if r.Mistakes != nil {
		c.Status, c.Reason = tutorial.Failed, strings.Join(msg.Strings(r.Mistakes), ". ")
	}
	if r.Doubtful && c.Status != tutorial.Skipped && c.Status != tutorial.NotSimulated {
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
