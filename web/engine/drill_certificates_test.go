package engine

import "testing"

// Renewing on the broken node is the obvious move. It overlooks a second expiry, and cures neither of the other causes.
func TestRenewingOneNodeFailsTheCertificateDrill(t *testing.T) {
	want := map[int]bool{0: true, 1: true, 2: true}
	for seed := uint64(1); len(want) > 0 && seed < 30; seed++ {
		l := onCallIn(t, "O12", seed)
		cause := l.drill().Cause
		if !want[cause] {
			continue
		}
		l.types(l.drill().Fill("ssh $bad kubeadm certs renew all"))
		if got := l.handsBack(cause); got[1] {
			t.Errorf("with cause %d, every peer port accepts connections: %v", cause, got)
		}
		delete(want, cause)

		l.says("show", 0)
		if view := l.engine.play.View.ID; view != "certificates" {
			t.Errorf("the debrief shows the view %s", view)
		}
	}
	if len(want) > 0 {
		t.Errorf("no seed has the causes %v", want)
	}
}
