package figurescript

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/sim"
)

// Findings is what CheckAll has seen.
type Findings struct {
	Records    map[string]string // the values of the record lines, by name
	Transcript string            // all commands and their output
	Logs       string            // the members' log lines
}

// CheckAll runs the setup and every button and step in order, and then each check section after a setup of its own.
// An expect line that does not hold is a mistake.
func (sc *Script) CheckAll() (Findings, error) {
	r := Findings{Records: map[string]string{}}
	if err := sc.check(&r, sc.Program.Buttons, true); err != nil {
		return r, err
	}
	for _, s := range sc.Program.checks {
		if err := sc.Program.assign(s); err != nil {
			return r, err
		}
		if err := sc.check(&r, []Section{s}, false); err != nil {
			return r, err
		}
	}
	return r, nil
}

func (sc *Script) check(r *Findings, sections []Section, recordsSetup bool) error {
	finish := func(records bool) error {
		t := sc.Task
		if records {
			t.records = r.Records
		}
		err := sc.Finish()
		for _, e := range sc.TaskEntries() {
			r.Transcript += "$ " + e.Text + "\n"
			for _, p := range sc.PrintedBy(e) {
				r.Transcript += p.Text
			}
		}
		return err
	}
	if err := sc.Start(); err != nil {
		return err
	}
	if err := finish(recordsSetup); err != nil {
		return err
	}
	for _, s := range sections {
		if err := sc.performLines(s.Lines); err != nil {
			return err
		}
		sc.Task.Expects = true
		if err := finish(true); err != nil {
			return err
		}
	}
	var logs strings.Builder
	for i := range sc.Player.Run.World().Members() {
		log := sc.Player.Run.World().LogOf(sim.Member(i + 1))
		for k := log.First(); k < log.Len(); k++ {
			logs.WriteString(log.Ref(k).String() + "\n")
		}
	}
	r.Logs += logs.String()
	return nil
}

// assign gives the variables the values that a check section names, and the others their initial ones.
func (p *Program) assign(s Section) error {
	p.Variables.Reset()
	for _, pair := range strings.Split(s.Label, "$")[1:] {
		pair = strings.TrimSpace(pair)
		name, value, _ := strings.Cut(pair, "=")
		v := p.Variables.Find(name)
		if v == nil || !slices.Contains(v.Values, value) {
			return s.mistake("No slider or choice offers $" + pair + ".")
		}
		v.Chosen = slices.Index(v.Values, value)
	}
	return nil
}
