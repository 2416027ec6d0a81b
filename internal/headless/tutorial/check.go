package tutorial

import (
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Follow runs all blocks of a tutorial from top to bottom, and accepts every suggestion. It returns the closed session.
func Follow(t *Tutorial) (*Session, error) {
	r, err := run.New(t.Start.Config, nil)
	if err != nil {
		return nil, err
	}
	s := NewSession(t, r)
	defer s.Close()
	for i, b := range t.Blocks {
		if b.Runnable {
			s.RunUnattended(i, "")
		}
	}
	for s.Busy() {
		s.Work()
	}
	return s, s.SetupError()
}

// SetupError returns why a command of the Start has failed, if one has.
func (s *Session) SetupError() error {
	setup := s.Attempts[Setup]
	if setup == nil {
		return nil
	}
	for _, r := range setup.Results {
		if status := r.Status(); status == Failed || status == NotSimulated {
			return msg.Errorf("the page's setup failed at %q: %v", r.Text, r.Reason())
		}
	}
	return nil
}
