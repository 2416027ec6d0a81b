package figurescript

import "github.com/etcdscope/etcdscope/web/wire"

// GoTo begins to bring the figure to where it is after its first n buttons and steps, without replaying them.
func (sc *Script) GoTo(n int) error {
	n = min(max(n, 0), len(sc.Program.Buttons))
	sc.Player.Skip()
	for (sc.Pressed > n || sc.Pressed < 0) && sc.Player.CanGoBack() {
		_ = sc.Player.Act(wire.Action{Kind: wire.Back}) // Only Choose can fail.
	}
	if sc.Pressed > n || sc.Pressed < 0 {
		if err := sc.Start(); err != nil {
			return err
		}
	}
	return sc.pressUpTo(n)
}

// pressUpTo presses one button after another, each as soon as the job before it is done.
func (sc *Script) pressUpTo(n int) error {
	if sc.Player.Job == nil && sc.Pressed < n {
		if err := sc.PressSection(sc.Pressed); err != nil {
			return err
		}
	}
	if sc.Player.Job == nil {
		return nil
	}

	sc.Player.Job.Then = func() {
		if sc.Failure == nil {
			sc.Failure = sc.pressUpTo(n)
		}
	}
	return nil
}
