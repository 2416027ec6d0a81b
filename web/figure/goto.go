package figure

import "github.com/etcdscope/etcdscope/web/wire"

// goTo begins to bring the figure to where it is after its first n buttons and steps, without replaying them.
func (f *Figure) goTo(n int) error {
	n = min(max(n, 0), len(f.program.buttons))
	f.play.Skip()
	for (f.pressed > n || f.pressed < 0) && f.play.CanGoBack() {
		_ = f.play.Act(wire.Action{Kind: wire.Back}) // Only Choose can fail.
	}
	if f.pressed > n || f.pressed < 0 {
		if err := f.start(); err != nil {
			return err
		}
	}
	return f.pressUpTo(n)
}

// pressUpTo presses one button after another, each as soon as the job before it is done.
func (f *Figure) pressUpTo(n int) error {
	if f.play.Job == nil && f.pressed < n {
		if err := f.pressSection(f.pressed); err != nil {
			return err
		}
	}
	if f.play.Job == nil {
		return nil
	}

	f.play.Job.Then = func() {
		if f.failure == nil {
			f.failure = f.pressUpTo(n)
		}
	}
	return nil
}
