package engine

import (
	"errors"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/shell"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/cmdtext"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/view"
	"github.com/etcdscope/etcdscope/web/wire"
)

// input carries out a line of the console, or the text of a gesture. Both read the same language.
func (e *Engine) input(text string, typed bool) {
	if typed && text == cmdtext.CtrlC {
		e.interrupt()
		return
	}
	text = strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(text)
	if typed && e.wantsPassword() {
		e.typePassword(text)
		return
	}
	if typed && e.more != "" && strings.TrimSpace(text) != "" {
		e.printf(wire.LineTyped, "%s", text)
		e.shell(e.more+"\n"+text, true)
		return
	}
	e.more = ""
	text = strings.TrimSpace(text)
	if typed && e.prompt != nil {
		e.answer(text)
		return
	}
	if text == "" {
		return
	}
	if word := strings.Fields(text)[0]; scriptWord(word) != nil {
		e.printf(wire.LineTyped, "%s", text)
		e.explainScriptWord(word, wire.LineErr)
		return
	}
	if isScript(text) {
		e.printf(wire.LineTyped, "%s", text)
		e.startScript(text)
		return
	}
	if typed && e.paste(text) {
		return
	}
	isButton := !typed && e.playout.then == wire.KeepPlaying
	if forSimulator(text) && (typed || isButton) || isButton && wouldBlockShell(text) {
		e.inputLines(text, typed)
		return
	}
	e.printf(wire.LineTyped, "%s", text)
	if word, rest, _ := strings.Cut(strings.ReplaceAll(text, "\t", " "), " "); slices.Contains(metaWords[:], word) {
		e.meta(word, strings.TrimSpace(rest))
		return
	}
	e.shell(text, typed)
}

// interrupt drops a command that is half typed, or else ends those that are running.
func (e *Engine) interrupt() {
	e.printf(wire.LineTyped, "^C")
	halfTyped := e.more != "" || e.prompt != nil && e.prompt.wants != script.WatchInput
	e.more = ""
	e.prompt = nil
	if halfTyped {
		return
	}
	if e.run.World().Clone().Do(script.Interrupt{}) != nil {
		return // Nothing is running, which is no mistake in a terminal.
	}
	e.do(script.Interrupt{})
}

// inputLines carries out each line by itself, except that a here-document or a loop stays together.
func (e *Engine) inputLines(text string, typed bool) {
	edits := e.editing.count
	lines := strings.Split(text, "\n")
	for len(lines) > 0 {
		if e.editing.count > edits {
			e.printf(wire.LineNote, "%s.", tr.T("The commands after the editor were skipped. Enter them again after you save"))
			return
		}
		n := 1
		for n < len(lines) && e.prompt == nil && isUnfinished(strings.Join(lines[:n], "\n")) {
			n++
		}
		if command := strings.Join(lines[:n], "\n"); n == 1 {
			e.input(command, typed)
		} else {
			e.printf(wire.LineTyped, "%s", command)
			e.shell(command, typed)
		}
		lines = lines[n:]
	}
}

func isUnfinished(text string) bool {
	_, err := shell.Line(text, nil)
	mistake, ok := errors.AsType[*shell.Error](err)
	return ok && mistake.More
}

// forSimulator reports whether one of several lines is a command that no shell has, such as crash n1. Then each line is
// carried out for itself; else they are one script, whose commands wait for each other.
func forSimulator(text string) bool {
	if !strings.Contains(text, "\n") {
		return false
	}
	for line := range strings.Lines(text) {
		word, _, _ := strings.Cut(strings.ReplaceAll(strings.TrimSpace(line), "\t", " "), " ")
		if word == "name" || word == "register" {
			return true
		}
		for _, v := range script.Verbs() {
			switch v.Category {
			case script.Processes, script.Network, script.Messages, script.Workload, script.Kubernetes:
				if word != "" && (v.Name == word || strings.HasPrefix(v.Name, word+" ")) {
					return true
				}
			}
		}
	}
	return false
}

// wouldBlockShell reports whether a line before the last is a command that never ends, so a shell would stop there.
func wouldBlockShell(text string) bool {
	lines := strings.Split(text, "\n")
	return slices.ContainsFunc(lines[:len(lines)-1], func(line string) bool {
		switch c, _ := script.Parse(line); c.(type) {
		case script.Watch, script.Lock, script.Elect, script.KeepAlive:
			return true
		}
		return false
	})
}

// shell carries out a line, or several. What is not complete yet waits for the next line.
func (e *Engine) shell(text string, typed bool) {
	r, err := shell.Line(e.run.World().Aliases().Resolve(text),
		e.run.World().Console().Vars(sim.Client(1)))
	var es *shell.Error
	continued := e.more != ""
	e.more = ""
	switch {
	case errors.As(err, &es) && es.More && typed:
		e.more = text
		e.askForMore(es.Mistake.Problem(), continued)
	case err != nil:
		e.printf(wire.LineErr, "%s", parseError(err, typed))
		if typed && strings.Contains(text, "\n") {
			e.say(wire.LineNote, "None of these lines ran.")
		}
	default:
		e.read(e.withCertificates(r.For(e.run.World().Config().Version), text), typed)
	}
}

// withCertificates hands a line of etcdctl to the shell under hosts=, because only there does it get its files.
func (e *Engine) withCertificates(r script.Reading, text string) script.Reading {
	switch {
	case e.run.World().Config().Hosts == "" || !r.IsEtcdctl(text):
		return r
	case r.Wants != script.NoInput: // The prompt hands it over once it is complete.
		r.Remarks = nil
		return r
	}
	return script.Reading{Command: script.Shell{Text: text}}
}

// read carries out what a line means, and prints remarks on how it was read. What it wants from standard input is asked
// for, if there is a person to ask.
func (e *Engine) read(r script.Reading, typed bool) {
	for _, note := range r.Remarks {
		e.printNote(wire.LineNote, note)
	}
	if refused, is := r.Command.(script.Refused); is && typed && r.Wants == script.PasswordInput {
		r = script.Reading{Command: refused.InShell()} // Only a shell can wait at a prompt.
	}
	if typed && r.Wants != script.NoInput {
		e.ask(r)
		return
	}
	if typed {
		r.Command = e.withEditor(r.Command)
	}
	if r.Command == nil {
		return
	}
	e.do(r.Command)
	if typed {
		e.notePassword(r.Command)
	}
}

// parseError writes an error of the language. In a line of its own only the column matters.
func parseError(err error, typed bool) string {
	var es *script.Error
	if !typed || !errors.As(err, &es) || es.Line > 1 {
		return sentence(err)
	}
	return tr.Of(es.Problem())
}

// do carries out a command at the instant shown.
func (e *Engine) do(c script.Command) {
	e.finishTyped(c)
	e.noteOverlap(c)
	if err := e.give(c); err != nil {
		e.printf(wire.LineErr, "%v: %s", c, sentence(err))
		return
	}
	e.reportStoppedScript()
	e.play.Job = nil
	e.hurryTyped(c)
}

// give carries out a command, and arranges for its output to be printed.
func (e *Engine) give(c script.Command) error {
	if e.isLive() {
		e.sendCommand(c)
		return nil
	}
	e.playout.faulted = e.playout.faulted || e.isFaultOrRepair(c) // A fault that is refused must not play either.
	branches, _ := e.run.Forks()
	done := e.yieldTo(c)
	e.revealPasswords(c)
	last := e.run.World().Console().Commands()
	working := e.workingMembers()
	if err := e.run.Do(c); err != nil && !done {
		return err
	}
	e.playout.faulted = e.playout.faulted || e.workingMembers() < working // A shell line can stop etcd too.
	e.play.Changed()
	e.signal(c)
	if t := e.learns.Taken; t != nil && !t.Done() && t.File().Awaits(c) {
		e.play.Playing = true
	}
	if now, _ := e.run.Forks(); len(now) > len(branches) {
		if of := e.lens.Select.Of; of == wire.SelectMessage || of == wire.SelectRecord {
			e.lens.Select = wire.Selection{} // the new branch will have others with these numbers
		}
		e.say(wire.LineNote, "That command ran in the past, so it started branch %d. The original run is still there.",
			len(now))
		e.resetPrinted()
	}
	id := uint64(0)
	if e.run.World().Console().Commands() > last {
		id = last + 1 // a shell's own commands have numbers behind it
		e.awaited = append(e.awaited, id)
	} else {
		e.confirmOnCall()
	}
	e.expect(c, id)
	return nil
}

// confirmOnCall follows a command that prints nothing, because a drill hides the views that would show its effect.
func (e *Engine) confirmOnCall() {
	if e.learns.Taken.OnCall() {
		e.say(wire.LineNote, "Done. Check the cluster to see the effect.")
	}
}

// printOutcomes prints in the console what etcdctl prints for the commands that came from it.
func (e *Engine) printOutcomes() {
	all := e.run.World().Console().Printed()
	if len(e.awaited) == 0 && e.learns.Taken == nil {
		e.printed = all.Len()
		return
	}
	for e.printed = max(e.printed, all.First()); e.printed < all.Len(); e.printed++ {
		p := all.Ref(e.printed)
		i := slices.Index(e.awaited, p.ID)
		if i < 0 && (e.play.Opening() || !e.learns.shows(p.ID, p.At)) {
			continue
		}
		if _, more := e.run.World().Console().ShellRuns(p.ID); i >= 0 && p.Done && !more {
			e.awaited = slices.Delete(e.awaited, i, i+1)
		}
		if p.Done && e.hasHosts() { // What it has left in the background, such as etcd, is not expected to end.
			e.playout.expected = slices.DeleteFunc(e.playout.expected, func(id uint64) bool { return id == p.ID })
		}
		e.printOne(p)
		if p.Done {
			e.printHeldNote()
		}
	}
}

// printOne prints what a command printed. Before it stands whose it is, and what is known beside: etcdctl itself says
// no more than "OK".
func (e *Engine) printOne(p *console.Printed) {
	stdout, stderr, exit := p.Text()
	if line, is := p.Command.(script.Shell); is && p.Done && exit == 0 {
		inner, _ := script.Parse(line.Text) // After an export, the shell runs these too.
		if _, silent := inner.(script.ToProgram); silent {
			e.confirmOnCall()
		}
	}
	defer e.explainDenial(stderr)
	if hint := whyNoPods(e.run.World(), stdout); hint != "" {
		defer e.printf(wire.LineNote, "%s", hint)
	}
	kind := wire.LineNote
	if p.Cautions() {
		kind = wire.LineCaution
	}
	for _, n := range p.Remarks() {
		if note := (noted{p.ID, n.String()}); !slices.Contains(e.noted, note) {
			e.noted = append(slices.DeleteFunc(e.noted, func(old noted) bool { return old.command != p.ID }), note)
			e.printNote(kind, n)
		}
	}
	if _, ok := p.Command.(script.Shell); ok {
		if e.print(*p, stdout, stderr); p.Done && exit != 0 {
			e.say(wire.LineNote, "%v · exit code %d", p.Client, exit)
		}
		return
	}
	hint := p.Client.String() + " · "
	if op := p.Operation; op != nil {
		hint += readings.Names(e.run.World()).Show(readings.Call(op.Request.Call) + " · " + view.Outcome(op))
	} else {
		command, _, _ := strings.Cut(p.Command.String(), " <<< $'") // without a manifest
		hint += command
	}
	if p.Done && exit != 0 {
		hint += " · " + tr.T("exit code %d", exit)
	}
	heading := noted{p.ID, hint}
	if _, kubectl := p.Command.(script.Kubectl); !kubectl || heading != e.heading { // kubectl prints line by line.
		e.printf(wire.LineNote, "%s", hint)
	}
	e.print(*p, stdout, stderr)
	e.heading = heading
}

// print shows what a command printed, standard error apart.
func (e *Engine) print(p console.Printed, stdout, stderr string) {
	forHost := e.playout.then == wire.UntilSettled && slices.Contains(e.playout.expected, p.ID)
	add := func(kind wire.LineKind, text string, again func() string) {
		if text = strings.TrimSuffix(text, "\n"); e.addLine(kind, text, again).Excerpt != 0 && forHost {
			e.lines[len(e.lines)-1].Whole = text
		}
	}
	if stdout != "" {
		add(wire.LineOut, stdout, func() string {
			again, _, _ := p.Text()
			return strings.TrimSuffix(again, "\n")
		})
	}
	if stderr != "" {
		kind := wire.LineErr
		if cmdtext.IsInformational(stderr) {
			kind = wire.LineOut
		}
		add(kind, stderr, func() string { return stderr })
	}
}

// resetPrinted forgets what is awaited: the line of history has changed.
func (e *Engine) resetPrinted() {
	e.awaited, e.noted = nil, nil
	e.printed = e.run.World().Console().Printed().Len()
}

// complete offers ends for a line.
func (e *Engine) complete(line string) []string {
	options := script.Complete(clip(line), cmdtext.Names(e.run.World()))
	for _, word := range metaWords {
		if line != "" && strings.HasPrefix(word, line) && word != line {
			options = append(options, word)
		}
	}
	return options
}
