package tutorial

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/lease"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/shell"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Running one command.

// longestCommand is how long a command may take in the foreground.
const longestCommand = 11 * sim.Minute

// reader is the client whose shell runs every command.
func reader() sim.Host { return sim.Client(1) }

func (s *Session) hasHosts() bool { return s.world().Config().Hosts != "" }

// logIn puts the shell of a ready cluster on its first member. Anywhere else, etcdctl would use all members by default,
// whereas a real one uses only 127.0.0.1:2379.
func (s *Session) logIn() {
	if !s.hasHosts() && s.world().Console().Vars(reader()).Login() == 0 {
		s.quietly("ssh n1")
	}
}

func (s *Session) execute(r *Result) {
	s.logIn()
	if r.block.Block != Terminal {
		var outdated []msg.Text
		r.Text, r.Mistakes = repair(r.Text)
		r.Text, outdated = modernize(r.Text)
		r.Mistakes = append(r.Mistakes, outdated...)
		r.Text = simplify(r.Text)
	}
	starts := s.starts()
	if !s.skipInstallation(r) && s.fillBlanks(r) && s.passThroughGateway(r) && !s.followProse(r) && !s.standIn(r) {
		s.noteDroppedVariables(r)
		s.dispatch(r)
	}
	if r.state == Working && r.commands == nil {
		r.end(Skipped, msg.New("This was not run"))
	} else if r.state == Working {
		r.state = Stopped
	}
	if s.world().Broken() != nil {
		r.end(NotSimulated, msg.New("The run has stopped, because the cluster broke one of etcd's guarantees"))
	}
	s.doubtMergedHosts(r)
	r.requireFailure()
	s.skipProvisioning(r)
	s.excuseMissingUnit(r)
	s.values.learn(r, s.members())
	s.explainExpiry(r)
	s.dropRepeatedNotes(r)
	s.followGap(r)

	editsPod := s.isKubeadm() && strings.Contains(r.Text, "manifests")
	if s.starts() != starts || editsPod && !onlyLooks(r.Text) {
		s.wait(settling, nil)
	} else {
		s.wait(betweenCommands, nil)
	}
}

// misuse matches the errors that nothing but a command's own text can cause.
var misuse = lazy.Regexp(`flag provided but not defined|unknown (?:flag|command|shorthand)`)

// followGap remembers that a command was not simulated. If another of its block then fails, that is the likely reason.
func (s *Session) followGap(r *Result) {
	switch status := r.Status(); {
	case status == NotSimulated && !onlyLooks(r.Text):
		s.doubtful = true
		r.block.lacking = true
	case status == Failed && r.block.lacking && !misuse().MatchString(r.Printed()):
		r.end(NotSimulated, msg.New("It probably depends on an earlier command that was not simulated"))
	}
}

// dropRepeatedNotes leaves a note only with the first command of the page that it applies to, unless one fails.
func (s *Session) dropRepeatedNotes(r *Result) {
	place := [2]int{r.block.Block, r.Command.Line}
	r.Notes = slices.DeleteFunc(r.Notes, func(note msg.Text) bool {
		first, seen := s.noted[note.String()]
		if !seen {
			s.noted[note.String()] = place
		}
		return seen && first != place && r.Exit == 0 && !r.isServer && !r.redirected
	})
}

// explainExpiry helps a reader who has taken longer over a page than its lease lasts.
func (s *Session) explainExpiry(r *Result) {
	status, authority := r.Status(), s.authority()
	if status != Failed && status != Differs || authority == nil || !strings.Contains(r.Text, "etcdctl") {
		return
	}
	for _, id := range s.values.leases {
		number, _ := strconv.ParseUint(id, 16, 64) // etcdctl has printed it.
		_, isAlive := authority.Lessor().Lookup(lease.ID(number))
		isConcerned := strings.Contains(r.Text, id) || r.Output == nil
		if !isAlive && isConcerned && !slices.Contains(s.values.revoked, id) {
			r.note(msg.New("Lease %s has expired, along with its keys, because time passes here as on a real cluster. "+
				"Run its block again", id))
			return
		}
	}
}

// starts counts how often members have been started.
func (s *Session) starts() (count uint32) {
	for _, m := range s.world().Members() {
		count += m.Incarnation()
	}
	return count
}

var changesSomething = lazy.Regexp(`>[^&]|\b(?:put|del|txn|add|remove|apply|create|tee|xargs|restore|enable)\b`)

// onlyLooks reports whether a command certainly leaves the cluster and its machines as they are.
func onlyLooks(command string) bool {
	lookers := strings.Fields("cat df diff dig etcdctl file grep head ip journalctl less ls lsof man nc netstat " +
		"nslookup ping ps ss stat tail top tree uname which")
	words := firstWords(command)
	looks := slices.Contains(lookers, words.Program()) || words.Has("get", "describe", "status", "logs", "ps", "version")
	return looks && !changesSomething().MatchString(command)
}

// dispatch gives a command to the shell, in the way that suits it.
func (s *Session) dispatch(r *Result) {
	if codeblock.IsInteractiveWatch(r.Text) {
		s.openWatchPrompt(r)
		return
	}
	if codeblock.ReadsTransaction(r.Text) && !s.askForTransaction(r) {
		return
	}
	if _, err := s.world().Console().Vars(reader()).Read(r.Text); err != nil {
		r.reject(err)
		return
	}

	commands := codeblock.Split(r.Text)
	if len(commands) > 0 && startsServer(commands[len(commands)-1]) && firstWords(r.Text).At(0) != "for" {
		s.startServer(r, r.Text)
		return
	}
	s.provideFiles(r)
	switch outlook := s.foresee(r.Text); {
	case s.aborted:
	case strings.Contains(outlook.stderr, "waiting for the database lock"):
		s.runWithoutServer(r)
	case strings.Contains(outlook.stderr, "no leader endpoint given"):
		s.runInShell(r, s.addressToLeader(r))
	case outlook.edit != nil:
		s.editFile(r, outlook.edit)
	case outlook.endless:
		s.runInShell(r, inBackground(r.Text))
	default:
		s.runInShell(r, r.Text)
	}
}

// reject ends a command that the shell cannot read.
func (r *Result) reject(err error) {
	mistake, fromShell := errors.AsType[*shell.Error](err)
	switch {
	case !fromShell:
		r.end(Failed, msg.Of(err))
	case mistake.NotSimulated && !codeblock.IsMisspelled(firstWords(r.Text).Program()):
		r.end(NotSimulated, mistake.Mistake.Problem())
	default:
		r.end(Failed, mistake.Mistake.Problem())
	}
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

// outlook is what a command has done in a copy of the world.
type outlook struct {
	endless bool
	exit    int
	edit    *shell.Edit
	stderr  string
}

var (
	loopsForever = lazy.Regexp(`^while +(?:true|:|\[ 1 \])`)
	takesItsTime = lazy.Regexp(`\b(?:sleep|timeout|wait|rollout|check +perf|check +datascale)\b`)
	mayGoOn      = lazy.Regexp(`\b(?:watch|keep-alive|elect|proxy|for|while|xargs)\b|kubectl .* -w\b`)
	holdsLock    = lazy.Regexp(`etcdctl .*\block\b`)
)

// foresee finds out whether a command would end by itself. Trying it is more reliable than reading it, because it may
// hide behind an alias, a variable or a container.
func (s *Session) foresee(command string) outlook {
	patience := 150 * sim.Second // A request to an API server that has lost etcd takes a minute to fail.
	switch {
	case loopsForever().MatchString(command):
		return outlook{endless: !strings.Contains(command, "break")}
	case holdsLock().MatchString(command) && !strings.Contains(command, "\n"):
		patience = 3 * sim.Second
	case takesItsTime().MatchString(command):
		return outlook{}
	case mayGoOn().MatchString(command):
		patience = 20 * sim.Second
	}
	return s.try(s.world().Clone(), command, patience)
}

func (s *Session) try(w *world.World, command string, patience sim.Time) (o outlook) {
	id, first := w.Console().Commands()+1, w.Console().Printed().Len()
	if w.Do(script.Shell{Text: command}) != nil {
		return outlook{exit: 1} // The run itself will report the error.
	}
	o.endless = !s.advance(w, w.Advance, patience, func() bool { return hasReturned(w, id) })

	all := w.Console().Printed()
	for i := max(first, all.First()); i < all.Len(); i++ {
		if p := all.Ref(i); p.ID == id {
			_, stderr, exit := p.Text()
			o.stderr += stderr
			if p.Done {
				o.exit = exit
			}
			if p.Edit() != nil {
				o.edit = p.Edit()
			}
		}
	}
	return o
}

// hasReturned reports whether a shell's command has ended or is asking for a password.
func hasReturned(w *world.World, id uint64) bool {
	runs, _ := w.Console().ShellRuns(id)
	return !runs || w.Console().PromptingCommand(reader()) == id
}

// give passes a command to the run, and sends what it prints to a result.
func (s *Session) give(r *Result, c script.Command) (id uint64, err error) {
	id = s.world().Console().Commands() + 1
	if err := s.run.Do(c); err != nil {
		return 0, err
	}
	s.listeners[id] = r
	r.commands = append(r.commands, id)
	return id, nil
}

// runInShell runs a text to its end. What it leaves in the background keeps the result running.
func (s *Session) runInShell(r *Result, text string) {
	id, err := s.give(r, script.Shell{Text: text})
	if err != nil {
		r.reject(err)
		return
	}
	for s.wait(longestCommand, func() bool { return hasReturned(s.world(), id) }) {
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
		r.end(Failed, msg.New("This had not finished after ten simulated minutes, so it was interrupted"))
	}
}

// succeeds tries a command in a copy of the world, so that it leaves no trace in the run.
func (s *Session) succeeds(command string) bool {
	o := s.try(s.world().Clone(), command, sim.Minute)
	return !o.endless && o.exit == 0
}

// quietly runs a command that the reader does not see, and returns its exit code.
func (s *Session) quietly(text string) int {
	r := &Result{state: Working}
	if _, err := s.give(r, script.Shell{Text: text}); err != nil {
		return 1
	}
	s.Collect()
	s.wait(sim.Minute, func() bool { return hasReturned(s.world(), r.commands[0]) })
	delete(s.listeners, r.commands[0])
	if s.world().Console().PromptingCommand(reader()) == r.commands[0] {
		_ = s.run.Do(script.Interrupt{}) // It is waiting for a password, so there is a command to interrupt.
		return 1
	}
	return r.Exit
}
