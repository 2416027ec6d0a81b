package caption

import (
	"slices"
	"testing"

	"github.com/etcdscope/etcdscope/web/internal/action"
)

func TestANarrowPageShowsThePrimaryControl(t *testing.T) {
	for primary, want := range [][]bool{{true, true, false}, {true, true, false}, {true, false, true}} {
		controls := make([]action.Control, 3)
		controls[primary].Primary = true
		got := []bool{fitsNarrow(controls, 0), fitsNarrow(controls, 1), fitsNarrow(controls, 2)}
		if !slices.Equal(got, want) {
			t.Errorf("with control %d as the primary one, shown: %v, want %v", primary, got, want)
		}
	}
}
