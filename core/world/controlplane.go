package world

import (
	"github.com/etcdscope/etcdscope/core/script"
)

// commandControlPlane starts whatever is missing of an API server, the controller manager, the scheduler and kubelets.
func (w *World) commandControlPlane(c script.ControlPlaneStart) error {
	missing := w.console.MissingControlPlane()
	if len(missing) == 0 {
		return refuse("the control plane is already running")
	}
	if _, _, err := w.asks(script.Flags{}); err != nil { // the controllers run at c1, which may be paused
		return err
	}
	w.given(c)
	for _, part := range missing {
		if err := w.command(part); err != nil {
			return err
		}
	}
	return nil
}
