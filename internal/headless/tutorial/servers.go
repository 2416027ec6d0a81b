package tutorial

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial/compare"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial/plan"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// The etcd processes that a page starts on empty machines or on a kubeadm node.

// server is an etcd that Docker or goreman has a name for.
type server struct {
	command string
	result  *Result
}

func (s *Session) startServer(r *Result, command string) {
	service := r.Step.Service
	if len(service.Names) == 1 {
		s.servers[service.Names[0]] = &server{command, r}
	}
	s.runInShell(r, inBackground(command))
	s.wait(sim.Second, func() bool { return !r.IsRunning() })
	s.quoteLog(r)
	for _, then := range service.Commands {
		if r.IsRunning() {
			s.quietly(then)
		}
	}
}

// quoteLog says why a server has exited, if it has written that to a file.
func (s *Session) quoteLog(r *Result) {
	calls := r.Step.Calls
	if r.Exit == 0 || r.Output != nil || len(calls) == 0 || calls[len(calls)-1].Writes == "" {
		return
	}
	file := calls[len(calls)-1].Writes
	search := `grep -v -e '"level":"info"' -e '"level":"warn"' "` + file + `" | head -n 1`
	if line := strings.TrimSpace(s.try(s.world().Clone(), search, sim.Second).stdout); line != "" {
		r.remark(plan.Note, msg.New("%s has: %s", file, line))
	}
}

func (s *Session) startProcfile(r *Result) {
	r.state = Ran
	for i := range r.Step.Service.Commands {
		process := s.begin(r.block, r.Step.Process(i))
		s.provide(process)
		s.startServer(process, process.Text)
	}
}

// controlServers stops or starts servers by name.
func (s *Session) controlServers(r *Result) {
	verb := r.Step.Service.Verb
	for _, name := range r.Step.Service.Names {
		named := s.servers[name]
		if named == nil { // The reader has not run its block.
			s.runInShell(r, r.Text)
			return
		}
		if verb != "start" && named.result.IsRunning() {
			s.stopAndWait(named.result)
			r.guess(msg.New("%s was stopped", name))
		}
		if (verb == "start" || verb == "restart") && !named.result.IsRunning() {
			named.result = r
			s.startServer(r, named.command)
		}
	}
	if r.state == Working {
		r.state = Ran
	}
}

// makeRoom stops an earlier server that has this one's port or data directory, as a reader would have to.
func (s *Session) makeRoom(r *Result) {
	command := strings.TrimSuffix(r.Text, "&")
	collides := func(o outlook) bool {
		return strings.Contains(o.stderr, "address already in use") || strings.Contains(o.stderr, "another etcd holds")
	}
	if !collides(s.try(s.world().Clone(), command, sim.Second)) {
		return
	}
	for _, other := range slices.Backward(slices.Clone(s.background)) {
		isMeantToStay := other.block == r.block && strings.HasSuffix(other.Text, "&") || r.Step.IsPeerOf(other.Step)
		if !other.IsServer() || isMeantToStay {
			continue
		}
		w := s.world().Clone()
		for _, job := range s.jobsOf(other) {
			_ = w.Do(killCommand(job.PID)) // A shell takes this line at any time.
		}
		s.advance(w, w.Advance, settling, func() bool { return false })
		if !collides(s.try(w, command, sim.Second)) {
			s.stopAndWait(other)
			r.guess(msg.New("An earlier etcd had the same port, so it was stopped first. Its data was kept"))
			return
		}
	}
}

// runWithoutServer runs etcdutl on a data directory. If the page's only etcd is using that, it is stopped meanwhile.
func (s *Session) runWithoutServer(r *Result) {
	const longEnoughToComplain = 30 * sim.Second
	servers := slices.DeleteFunc(slices.Clone(s.background), func(other *Result) bool { return !other.IsServer() })
	stderr := s.try(s.world().Clone(), r.Text, longEnoughToComplain).stderr
	if len(servers) != 1 || !waitsForDatabase(compare.Piece{Text: stderr, Stderr: true}) {
		s.runInShell(r, r.Text)
		return
	}
	r.guess(msg.New("This needs etcd to be stopped, so it was stopped and then started again"))
	s.stopAndWait(servers[0])
	s.runInShell(r, r.Text)
	s.runInShell(servers[0], inBackground(servers[0].Text))
}
