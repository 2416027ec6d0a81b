package world

import (
	"github.com/etcdscope/etcdscope/core/script"
)

// commandControlPlane starts whatever is missing of an API server, the controller manager, the scheduler and kubelets.
func (w *World) commandControlPlane(c script.ControlPlaneStart) error {
	missing := w.console.MissingParts(c)
	if c.EventTTL != 0 && w.servers > 0 {
		return refuse("--event-ttl only applies to a new API server, and this run already has one")
	}
	h, _, err := w.asks(script.Flags{}) // the controllers run at c1, which may be paused
	if err != nil {
		return err
	}
	w.given(c)
	out := w.console.EnableReports(w.now, c.Reports)
	w.carryOutConsole(h, &out)
	for _, part := range missing {
		if err := w.command(part); err != nil {
			return err
		}
	}
	return nil
}
