package tutorial

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/shell"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// Giving text to the simulator's shell: for the reader, out of the reader's sight, or only as a trial.

// reader is the client whose shell runs every command.
func reader() sim.Host { return sim.Client(1) }

// hasReturned reports whether a shell's command has ended or is asking for a password.
func hasReturned(w *world.World, id uint64) bool {
	runs, _ := w.Console().ShellRuns(id)
	return !runs || w.Console().PromptingCommand(reader()) == id
}

// runInShell runs a text to its end. What it leaves in the background keeps the result running.
func (s *Session) runInShell(r *Result, text string) {
	id := s.world().Console().Commands() + 1
	if err := s.run.Do(script.Shell{Text: text}); err != nil {
		r.reject(err)
		return
	}
	s.listeners[id] = r
	r.commands = append(r.commands, id)

	patience := max(r.Step.Patience, sim.Minute)
	for s.wait(patience, func() bool { return hasReturned(s.world(), id) }) {
		if s.world().Console().PromptingCommand(reader()) != id {
			s.detach(r)
			return
		}
		if !s.typePassword(r) {
			break
		}
	}

	_ = s.run.Do(script.Interrupt{}) // It fails only if the command has just ended.
	if !s.aborted {
		r.end(Failed, unfinished(patience))
	}
}

// quietly runs a command that the reader does not see, and reports whether it has succeeded.
func (s *Session) quietly(text string) bool {
	o := s.observe(s.world(), s.run.Advance, sim.Minute, func() error { return s.run.Do(script.Shell{Text: text}) })
	if o.waiting {
		_ = s.run.Do(script.Interrupt{}) // It has not ended, so there is a command to interrupt.
	}
	return o.succeeded()
}

// try runs a command in a copy of the world, so that it leaves no trace in the run.
func (s *Session) try(w *world.World, text string, patience sim.Time) outlook {
	return s.observe(w, w.Advance, patience, func() error { return w.Do(script.Shell{Text: text}) })
}

func (s *Session) succeeds(text string) bool {
	return s.try(s.world().Clone(), text, sim.Minute).succeeded()
}

// outlook is what a command has done that has no Result.
type outlook struct {
	waiting        bool // it has not ended, or wants a password
	exit           int
	edit           *shell.Edit
	stdout, stderr string
}

func (o outlook) succeeded() bool { return !o.waiting && o.exit == 0 }

func (s *Session) observe(w *world.World, step func(sim.Time, int) bool, patience sim.Time,
	start func() error) outlook {
	id, first := w.Console().Commands()+1, w.Console().Printed().Len()
	if start() != nil {
		return outlook{exit: 1}
	}
	s.advance(w, step, patience, func() bool { return hasReturned(w, id) })

	var o outlook
	o.waiting, _ = w.Console().ShellRuns(id)
	all := w.Console().Printed()
	for i := max(first, all.First()); i < all.Len(); i++ {
		p := all.Ref(i)
		if p.ID != id {
			continue
		}
		stdout, stderr, exit := p.Text()
		o.stdout += stdout
		o.stderr += stderr
		if p.Done {
			o.exit = exit
		}
		if p.Edit() != nil {
			o.edit = p.Edit()
		}
	}
	return o
}

func inBackground(command string) string {
	switch {
	case strings.HasSuffix(command, "&"):
		return command
	case strings.Contains(command, "<<"):
		return "{ " + command + "\n} &"
	}
	return command + " &"
}
