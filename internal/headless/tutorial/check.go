package tutorial

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial/plan"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Follow runs all blocks of a tutorial from top to bottom, and accepts every suggestion. It returns the closed session.
func Follow(p *plan.Plan) (*Session, error) {
	r, err := run.New(p.Start.Config, nil)
	if err != nil {
		return nil, err
	}
	s := NewSession(p, r)
	defer s.Close()
	for i, b := range p.Blocks {
		if b.Runnable {
			s.RunUnattended(i, "")
		}
	}
	s.enqueue(&Attempt{Block: ending})
	for s.Busy() {
		s.Work()
	}
	return s, s.SetupError()
}

// ending is the block number of Follow's last attempt, which only waits.
const ending = -3

// awaitJobs gives the commands that the page has put in the background the time to finish, if they are meant to.
func (s *Session) awaitJobs() {
	for _, r := range slices.Clone(s.background) {
		if !r.Step.Endless {
			s.wait(r.Step.Patience, func() bool { return !r.IsRunning() })
		}
	}
}

// SetupError returns why a command of the Start has failed, if one has.
func (s *Session) SetupError() error {
	setup := s.Attempts[Setup]
	if setup == nil {
		return nil
	}
	for _, r := range setup.Results {
		v := r.Verdict()
		if v.Status == Failed || v.Status == NotSimulated {
			return msg.Errorf("the page's setup failed at %q: %v", r.Text, r.Reason(v))
		}
	}
	return nil
}
