package tutorial

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Commands that keep running. Each is a job of the shell, so a link to the run needs nothing but ordinary commands.

// longestShutdown is how long a process may take to exit after a signal.
const longestShutdown = 30 * sim.Second

func (s *Session) jobsOf(r *Result) (jobs []console.BackgroundJob) {
	for _, id := range r.commands {
		jobs = append(jobs, s.world().Console().BackgroundJobs(id)...)
	}
	return jobs
}

func (s *Session) isAlive(r *Result) bool {
	return slices.ContainsFunc(s.jobsOf(r), func(j console.BackgroundJob) bool { return !j.Done })
}

// detach is called when a command has given the prompt back.
func (s *Session) detach(r *Result) {
	r.state = Running
	if !slices.Contains(s.background, r) {
		s.background = append(s.background, r)
	}
	s.reap()
}

// reap ends the results whose jobs have all exited.
func (s *Session) reap() {
	s.background = slices.DeleteFunc(s.background, func(r *Result) bool {
		if r.jobless || s.isAlive(r) {
			return false
		}
		r.state = Ran
		r.outlivedBlock = r.block.Done
		for _, job := range s.world().Console().BackgroundJobs(r.commands[len(r.commands)-1]) {
			const signaled = 128
			if job.Exit > signaled {
				r.state = Stopped
			} else {
				r.Exit = max(r.Exit, job.Exit)
			}
		}
		s.Changes++
		return true
	})
}

// signal sends Ctrl-C to the jobs of a result.
func (s *Session) signal(r *Result) {
	for _, job := range s.jobsOf(r) {
		if !job.Done {
			_ = s.run.Do(killCommand(job.PID)) // A shell takes this line at any time.
		}
	}
	if r == s.watchPrompt {
		s.watchPrompt = nil
	}
	s.background = slices.DeleteFunc(slices.Clone(s.background), func(other *Result) bool { return other == r })
	r.state = Stopped
	s.Changes++
}

func killCommand(pid int) script.Shell { return script.Shell{Text: fmt.Sprintf("kill -INT %d", pid)} }

func (s *Session) stopAndWait(r *Result) {
	if r.state == Running {
		s.signal(r)
		s.wait(longestShutdown, func() bool { return !s.isAlive(r) })
	}
}

// startServer runs an etcd line. A ready cluster has no room for another server.
func (s *Session) startServer(r *Result, command string) {
	if !s.hasHosts() {
		if s.allMembersUp() {
			s.skipServer(r)
		} else {
			s.runInShell(r, command)
		}
		return
	}

	r.isServer = true
	s.makeRoom(r, strings.TrimSuffix(command, "&"))
	s.runInShell(r, inBackground(command))
	s.wait(sim.Second, func() bool { return r.state != Running })
}

// skipServer leaves out an etcd that a ready cluster takes the place of. Once that is in use, the page may mean to
// change it with new flags.
func (s *Session) skipServer(r *Result) {
	r.end(Skipped, alreadyRunning())
	s.doubtful = s.doubtful || s.hasUsedCluster
}

func alreadyRunning() msg.Text {
	return msg.New("The simulated cluster is already running in place of this one, with default settings")
}

func (s *Session) allMembersUp() bool {
	for _, m := range s.members() {
		if !m.up {
			return false
		}
	}
	return true
}

// makeRoom stops an earlier server that has this one's port or data directory, as a reader would have to.
func (s *Session) makeRoom(r *Result, command string) {
	collides := func(o outlook) bool {
		return strings.Contains(o.stderr, "address already in use") || strings.Contains(o.stderr, "another etcd holds")
	}
	if !collides(s.try(s.world().Clone(), command, sim.Second)) {
		return
	}
	for _, other := range slices.Backward(slices.Clone(s.background)) {
		isMeantToStay := other.block == r.block && strings.HasSuffix(other.Text, "&")
		if !other.isServer || isMeantToStay {
			continue
		}
		w := s.world().Clone()
		for _, job := range s.jobsOf(other) {
			_ = w.Do(killCommand(job.PID))
		}
		s.advance(w, w.Advance, settling, func() bool { return false })
		if !collides(s.try(w, command, sim.Second)) {
			s.stopAndWait(other)
			r.note(msg.New("An earlier etcd had the same port, so it was stopped first. Its data was kept"))
			return
		}
	}
}

// runWithoutServer runs etcdutl on a data directory that is in use. A page's only etcd is stopped meanwhile.
func (s *Session) runWithoutServer(r *Result) {
	servers := slices.DeleteFunc(slices.Clone(s.background), func(other *Result) bool { return !other.isServer })
	if len(servers) != 1 {
		s.runInShell(r, r.Text)
		return
	}
	s.stopAndWait(servers[0])
	s.runInShell(r, r.Text)
	s.runInShell(servers[0], inBackground(servers[0].Text))
	r.note(msg.New("This needs etcd to be stopped, so it was stopped and then started again"))
}

// HasWatchPrompt reports whether an etcdctl watch -i is running, and takes the lines that are meant for it.
func (s *Session) HasWatchPrompt() bool { return s.watchPrompt != nil }

func (s *Session) openWatchPrompt(r *Result) {
	s.watchPrompt = r
	r.jobless = true
	s.detach(r)
}

// typeAtWatch passes a line to etcdctl watch -i, and reports whether it was one for that. Each watch is a job.
func (s *Session) typeAtWatch(line string) bool {
	r := s.watchPrompt
	arguments, isWatch := strings.CutPrefix(line, "watch ")
	if r == nil || !isWatch && line != "progress" {
		return false
	}
	if !isWatch {
		for _, id := range r.watches {
			_ = s.run.Do(script.Progress{ID: id}) // A watch that has ended reports nothing.
		}
		s.wait(betweenCommands, nil)
		return true
	}

	words := codeblock.Etcdctl(r.Text)
	flag := words[words.Index("-i", "--interactive")]
	known := len(s.world().Clients()[0].Watches())
	s.runInShell(r, inBackground(r.Text[:flag.Start]+r.Text[flag.End:]+" "+arguments))
	s.wait(betweenCommands, nil)
	if watches := s.world().Clients()[0].Watches(); len(watches) > known {
		r.watches = append(r.watches, watches[len(watches)-1].ID)
	}
	return true
}
