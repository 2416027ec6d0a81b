package console

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/shell"
	"github.com/etcdscope/etcdscope/core/sim"
)

// shells are the clients' shells.
type shells struct {
	jobs []job // those that are not over, by number; replaced, never written in place
	vars [sim.MaxClients + 1]shell.Vars
	mode [sim.MaxClients + 1]shell.Mode

	options [sim.MaxClients + 1]shell.Options

	table   []jobEntry // of background jobs, oldest first; replaced, never written in place
	randoms uint64     // how often /dev/urandom has been read
}

// job is a program that is being carried out.
type job struct {
	id      uint64 // of the command, as Printed has it
	number  uint64 // of the job: id, or of one in the background its own
	host    sim.Host
	command script.Shell
	session shell.Session

	out, err, notes int      // how much of what its current item prints has been printed
	held            string   // what it has printed of a line that has not ended
	waits           uint64   // the command of etcdctl that it waits for; 0: none
	until           sim.Time // it sleeps, or lets its command run so long; 0: neither
	kills           bool     // what until ends is killed
	joins           bool     // it waits for what runs in its background
	begins          bool     // it is just beginning a command
	exec            bool     // it is the command of a lock or a watch, whose number id is
	failure         string   // of exec: why it cannot be carried out
	line            int      // the last that was carried out
	cause           uint64   // what it does next comes from this record
	kubectl         *Printed // the end of its latest command, if that was kubectl

	follows  *probe.Question // about the etcd that it has started and waits for
	awaits   int             // with joins: the PID of the only job that it waits for
	signal   probe.Signal    // the last that was sent to it
	signaled bool            // that has not been delivered yet
	lastExit int             // of the command that caught it
	prompt   *prompt         // at which it waits for a password

	failures []shell.Failure // in the items that have ended
}

func (s *shells) find(number uint64) (job, bool) {
	for _, j := range s.jobs {
		if j.number == number {
			return j, true
		}
	}
	return job{}, false
}

// jobOf returns the job under which a note about a process is printed: the one that waits for it, or else its own.
func (t turn) jobOf(process uint64) *job {
	for _, j := range t.shells.jobs {
		if j.waits == process {
			return &j
		}
	}
	return &job{id: process, host: t.host()}
}

// put keeps a job.
func (s *shells) put(j job) {
	list := make([]job, 0, len(s.jobs)+1)
	found := false
	for _, k := range s.jobs {
		if k.number == j.number {
			k, found = j, true
		}
		list = append(list, k)
	}
	if !found {
		list = append(list, j)
	}
	s.jobs = list
}

func (s *shells) remove(number uint64) {
	var list []job
	for _, k := range s.jobs {
		if k.number != number {
			list = append(list, k)
		}
	}
	s.jobs = list
}

// any reports whether some job is such a one.
func (s *shells) any(is func(*job) bool) bool {
	for i := range s.jobs {
		if is(&s.jobs[i]) {
			return true
		}
	}
	return false
}

// background reports whether something runs in the background of a command.
func (s *shells) background(id uint64) bool {
	return s.any(func(j *job) bool { return j.id == id && j.number != id })
}

// waitFor reports whether a shell waits for a command.
func (s *shells) waitFor(id uint64) bool { return s.any(func(j *job) bool { return j.waits == id }) }

// fold mixes in what the shells are at.
func (s *shells) fold(h uint64) uint64 {
	for i := range s.jobs {
		j := &s.jobs[i]
		h = rng.Fold(h, j.id, j.number, uint64(j.host), rng.Name(j.command.String()+j.failure+j.held), j.waits,
			uint64(j.until),
			rng.Bit(j.joins), rng.Bit(j.begins)|rng.Bit(j.exec)<<1|rng.Bit(j.kills)<<2, uint64(j.line),
			uint64(j.session.Left()), uint64(j.session.Status), uint64(j.session.Mode))
		h = foldVars(h, j.session.Vars)
		if j.prompt != nil {
			h = rng.Fold(h, rng.Name(strings.Join(j.prompt.want.Typed, "\n")))
		}
		h = rng.Optional(h, rng.Name("awaits"), uint64(j.awaits))
		h = rng.Optional(h, rng.Name("signal"), uint64(j.signal.Number)<<1|rng.Bit(j.signaled))
		h = rng.Optional(h, rng.Name("last exit"), uint64(j.lastExit))
	}
	for i, vars := range s.vars {
		h = rng.Fold(foldVars(h, vars), uint64(s.mode[i]))
	}
	return rng.Optional(h, rng.Name("urandom"), s.randoms)
}

func foldVars(h uint64, vars shell.Vars) uint64 {
	h = rng.Fold(h, uint64(len(vars)))
	for _, v := range vars {
		h = rng.Fold(h, rng.Name(v.Name), rng.Name(v.Value), rng.Bit(v.Exported))
	}
	return h
}
