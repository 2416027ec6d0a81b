package figure

import (
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/figurescript"
)

// Result is what Check has seen.
type Result struct {
	Records    map[string]string // the values of the record lines, by name
	Transcript string            // all commands and their output
	Logs       string            // the members' log lines
}

// Check runs everything that a script says: the setup, then every button and step in order, and then each check
// section after a setup of its own. Its error is a *Mistake, also for an expect line that does not hold.
func Check(spec Spec) (_ Result, err error) {
	defer exportMistake(&err)
	f, err := prepare(spec)
	if err != nil {
		return Result{Records: map[string]string{}}, err
	}
	defer tr.Hold(f.catalog)()
	r, err := f.script.CheckAll()
	return Result(r), err
}

// Buttons returns how many buttons and steps the script has.
func (f *Figure) Buttons() int { return len(f.script.Program.Buttons) }

// Press runs what the nth button or step of the script does, counting from 0.
func (f *Figure) Press(n int) (err error) {
	defer exportMistake(&err)
	defer tr.Hold(f.catalog)()
	if n < 0 || n >= len(f.script.Program.Buttons) {
		return &figurescript.Mistake{Text: "The script does not have that many buttons."}
	}
	if err := f.script.PressSection(n); err != nil {
		return err
	}
	return f.script.Finish()
}
