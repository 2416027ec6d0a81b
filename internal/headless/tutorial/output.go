package tutorial

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/lease"
	"github.com/etcdscope/etcdscope/core/shell"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial/plan"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Collect passes on what the run has printed since the last call.
func (s *Session) Collect() {
	all := s.world().Console().Printed()
	for s.printed = max(s.printed, all.First()); s.printed < all.Len(); s.printed++ {
		p := all.Ref(s.printed)
		r := s.listeners[p.ID]
		if r == nil {
			continue
		}
		stdout, stderr, exit := p.Text()
		r.print(stdout, false)
		r.print(stderr, true)
		r.failures = shell.AddFailures(r.failures, p.Failures()...)
		s.findOwnIDs(r, stdout)
		s.overhear(r, stdout+stderr)
		for _, note := range p.Remarks() {
			s.addShellNote(r, note)
		}
		if p.Done && r.state == Working {
			r.Exit = exit
		}
		s.Changes++
	}
	s.reap()
}

// overhear copies a watch's output to the block that the reader has moved on to.
func (s *Session) overhear(r *Result, text string) {
	const maxBytes = 4 << 10
	a := s.latest
	if text == "" || a == r.block || r.IsServer() || r.state != Running || r.Step.Repeats() {
		return
	}
	at := slices.IndexFunc(a.Overheard, func(o Overheard) bool { return o.From == r })
	if at < 0 {
		at = len(a.Overheard)
		a.Overheard = append(a.Overheard, Overheard{From: r})
	}
	all := a.Overheard[at].Text + text
	a.Overheard[at].Text = strings.ToValidUTF8(all[max(len(all)-maxBytes, 0):], "")
}

// findOwnIDs notes the leases and members in some output, while they still exist.
func (s *Session) findOwnIDs(r *Result, text string) {
	const maxIDs = 100
	if r.Step.Shown == nil && r.Step.Shared == nil {
		return
	}
	for _, id := range plan.LongID().FindAllString(text, maxIDs) {
		if len(r.context.IDs) < maxIDs && !slices.Contains(r.context.IDs, id) && s.isOwnID(id) {
			r.context.IDs = append(r.context.IDs, id)
		}
	}
}

// isOwnID reports whether a number, in hexadecimal or decimal, stands for a lease or a member of this run.
func (s *Session) isOwnID(id string) bool {
	base := 16
	if len(id) > len("ffffffffffffffff") {
		base = 10
	}
	number, err := strconv.ParseUint(id, base, 64)
	if err != nil {
		return false
	}
	hex := strconv.FormatUint(number, 16)
	return s.hasLease(number) || slices.Contains(s.values.leases, hex) || slices.Contains(s.values.members, hex) ||
		slices.ContainsFunc(s.members(), func(m liveMember) bool { return m.id == hex })
}

func (s *Session) hasLease(id uint64) bool {
	authority := s.authority()
	if authority == nil {
		return false
	}
	_, isAlive := authority.Lessor().Lookup(lease.ID(id))
	return isAlive
}

// The templates of the shell's notes that matter here. The pages in testdata show if one is reworded.
const (
	pairedHost  = "Using %s for %s"
	unitExited  = "etcd has already exited. To see why, run: journalctl -u etcd"
	uncertified = "Certificates are not checked"
)

var (
	shellGuesses = []string{pairedHost, "Using the container of %s for %s", uncertified}
	// routine are parts of the notes that say nothing about a tutorial, and that most of its commands would repeat.
	routine = []string{"version 3 is the only API", "sudo was ignored", "nohup was ignored", "Commands now run on",
		"is not set, so it expands"}
)

// addShellNote passes a note on, and records whether an earlier command has had it too.
func (s *Session) addShellNote(r *Result, note msg.Text) {
	if note.Template == unitExited {
		r.serverDied = true
		return
	}
	if slices.ContainsFunc(routine, func(part string) bool { return strings.Contains(note.Template, part) }) {
		return
	}

	kind := plan.Note
	if slices.Contains(shellGuesses, note.Template) {
		kind = plan.Guess
	}
	r.remark(kind, note)
	if _, seen := s.noted[note.String()]; !seen && r.block.Block != Setup {
		s.noted[note.String()] = r.Step
	}
	if s.noted[note.String()] != r.Step {
		r.repeated = append(r.repeated, note.String())
	}
}
