package story

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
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

func TestANarrowMenuListsEachActionOnce(t *testing.T) {
	items := fmt.Sprint(Menu([]action.Control{{}, {},
		{Label: "Partition", Action: action.Open{Form: action.Partition}},
		{Label: "Heal", Action: action.Run{Script: "heal", Play: true}},
		{Label: "Restart n1", Action: action.Run{Script: "restart n1"}}}, nil, true, false))
	for _, label := range []string{"Partition", "Heal", "Restart n1"} {
		if n := strings.Count(items, label); n != 1 {
			t.Errorf("%q is listed %d times", label, n)
		}
	}
}

func TestANarrowPageShowsPartition(t *testing.T) {
	controls := []action.Control{{Primary: true}, {}, {Action: action.Open{Form: action.Partition}}}
	if !fitsNarrow(controls, 2) {
		t.Error("Partition is only in the menu")
	}
}
