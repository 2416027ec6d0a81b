package tutorial

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial/plan"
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

// subscribe starts a command that is meant to keep running. If that is etcdctl, it notes whether etcd answers, because
// a client that cannot connect prints nothing either.
func (s *Session) subscribe(r *Result) {
	known, leases := s.confirmedWatches(), s.countLeases()
	s.runInShell(r, inBackground(r.Text))
	subscribes := func(c codeblock.Call) bool { return plan.IsSubscription(c.Words) && !c.Piped && c.Writes == "" }
	if slices.ContainsFunc(r.Step.Calls, subscribes) {
		r.unanswered = !s.wait(sim.Second, func() bool {
			isNew := func(id int64) bool { return !slices.Contains(known, id) }
			hasSession := s.countLeases() > leases // Whoever waits for a lock has been granted a lease.
			return !r.IsRunning() || r.Output != nil || hasSession || slices.ContainsFunc(s.confirmedWatches(), isNew)
		})
	}
}

// confirmedWatches returns the reader's watches that a member has confirmed.
func (s *Session) confirmedWatches() (ids []int64) {
	for _, w := range s.world().Clients()[0].Watches() {
		if w.Created {
			ids = append(ids, w.ID)
		}
	}
	return ids
}

func (s *Session) countLeases() int {
	if authority := s.authority(); authority != nil {
		return authority.Lessor().Len()
	}
	return 0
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

	words := codeblock.Parse(r.Text).Etcdctl()
	flag := words[words.Index("-i", "--interactive")]
	known := len(s.world().Clients()[0].Watches())
	s.runInShell(r, inBackground(r.Text[:flag.Start]+r.Text[flag.End:]+" "+arguments))
	s.wait(betweenCommands, nil)
	if watches := s.world().Clients()[0].Watches(); len(watches) > known {
		r.watches = append(r.watches, watches[len(watches)-1].ID)
	}
	return true
}
