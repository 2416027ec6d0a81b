package figure

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// Result is what Check has seen.
type Result struct {
	Records    map[string]string // the values of the record lines, by name
	Transcript string            // all commands and their output
	Logs       string            // the members' log lines
}

// Check runs everything that a script says: the setup, then every button and step in order, and then each check
// section after a setup of its own. Its error is a *Mistake, also for an expect line that does not hold.
func Check(spec Spec) (Result, error) {
	r := Result{Records: map[string]string{}}
	f, err := prepare(spec)
	if err != nil {
		return r, err
	}
	defer tr.Hold(f.catalog)()
	if err := f.check(&r, f.program.buttons, true); err != nil {
		return r, err
	}
	for _, s := range f.program.checks {
		if err := f.program.assign(s); err != nil {
			return r, err
		}
		if err := f.check(&r, []section{s}, false); err != nil {
			return r, err
		}
	}
	return r, nil
}

func (f *Figure) check(r *Result, sections []section, recordsSetup bool) error {
	finish := func(records bool) error {
		t := f.task
		if records {
			t.records = r.Records
		}
		err := f.finish()
		for _, e := range f.entries[t.first:] {
			r.Transcript += "$ " + e.command + "\n"
			for _, p := range f.printedBy(e) {
				r.Transcript += p.text
			}
		}
		return err
	}
	if err := f.start(); err != nil {
		return err
	}
	if err := finish(recordsSetup); err != nil {
		return err
	}
	for _, s := range sections {
		if err := f.performLines(s.lines); err != nil {
			return err
		}
		f.task.expects = true
		if err := finish(true); err != nil {
			return err
		}
	}
	var logs strings.Builder
	for i := range f.play.Run.World().Members() {
		log := f.play.Run.World().LogOf(sim.Member(i + 1))
		for k := log.First(); k < log.Len(); k++ {
			logs.WriteString(log.Ref(k).String() + "\n")
		}
	}
	r.Logs += logs.String()
	return nil
}

// assign gives the variables the values that a check section names, and the others their initial ones.
func (p *program) assign(s section) error {
	p.variables.Reset()
	for _, pair := range strings.Split(s.label, "$")[1:] {
		pair = strings.TrimSpace(pair)
		name, value, _ := strings.Cut(pair, "=")
		v := p.variables.Find(name)
		if v == nil || !slices.Contains(v.Values, value) {
			return s.mistake("No slider or choice offers $" + pair + ".")
		}
		v.Chosen = slices.Index(v.Values, value)
	}
	return nil
}

// Buttons returns how many buttons and steps the script has.
func (f *Figure) Buttons() int { return len(f.program.buttons) }

// Press runs what the nth button or step of the script does, counting from 0.
func (f *Figure) Press(n int) error {
	defer tr.Hold(f.catalog)()
	if n < 0 || n >= len(f.program.buttons) {
		return &Mistake{Text: "The script does not have that many buttons."}
	}
	if err := f.pressSection(n); err != nil {
		return err
	}
	return f.finish()
}
