package order

import (
	"math/rand/v2"
	"slices"
	"testing"
)

// Runs keep their hashes only if even equal elements end up where package slices puts them.
func TestTheOrderIsThatOfPackageSlices(t *testing.T) {
	type item struct{ key, position int }
	byKey := func(a, b item) int { return a.key - b.key }
	random := rand.New(rand.NewPCG(1, 2))
	for length := range 300 {
		list := make([]item, length)
		for i := range list {
			list[i] = item{random.IntN(10), i}
		}
		if got := Sorted(list, byKey); !slices.Equal(got, slices.SortedStableFunc(slices.Values(list), byKey)) {
			t.Fatalf("Sorted gives %v for %v", got, list)
		}
		for name, sorts := range map[string][2]func([]item, func(a, b item) int){
			"Sort": {Sort[item], slices.SortFunc[[]item]}, "Stable": {Stable[item], slices.SortStableFunc[[]item]},
		} {
			got, want := slices.Clone(list), slices.Clone(list)
			sorts[0](got, byKey)
			sorts[1](want, byKey)
			if !slices.Equal(got, want) {
				t.Fatalf("%s gives %v, want %v", name, got, want)
			}
		}
	}
}

func TestAscending(t *testing.T) {
	list := []int64{3, -1, 2, 3}
	Ascending(list)
	if !slices.Equal(list, []int64{-1, 2, 3, 3}) {
		t.Errorf("Ascending gives %v", list)
	}
}
