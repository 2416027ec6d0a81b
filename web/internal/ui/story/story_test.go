package story

import (
	"testing"

	"github.com/etcdscope/etcdscope/core/sim"
)

func TestAnElectionsBeatsShowTheirMilliseconds(t *testing.T) {
	for at, want := range map[sim.Time]string{
		0:                       "0 s",
		sim.Millisecond - 1:     "<1 ms",
		sim.Millisecond:         "1.0 ms",
		sim.Second:              "1.000 s",
		9_999 * sim.Millisecond: "9.999 s",
		10 * sim.Second:         "10 s",
	} {
		if got := elapsed(at); got != want {
			t.Errorf("%v is written %q, want %q", at, got, want)
		}
	}
}
