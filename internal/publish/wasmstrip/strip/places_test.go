package strip

import (
	"bytes"
	"slices"
	"testing"
)

// TestPlaces: of the eight numbers of a function, 0, 1, 4 and 6 are in use. Deferred calls run at 6.
func TestPlaces(t *testing.T) {
	head := []byte{opLocalGet, 0, opBrTable}
	back := func(n byte) []byte { return []byte{opI32Const, n, opLocalSet, 0, opBr, 2} }
	call := func(n byte) []byte { return []byte{opLocalGet, localNumber, opI32Const, n, opOr} }
	before := slices.Concat(head, []byte{7, 0, 0, 0, 1, 1, 2, 2, 3}, back(4), call(6), []byte{opI32Const, 6, opDrop})
	after := slices.Concat(head, []byte{3, 0, 0, 1, 2}, back(2), call(3), []byte{opI32Const, 6, opDrop})
	tab := &tables{mem: make(image, funcSize)}
	tab.mem.put32(funcDefer, 6)
	f := &function{}
	if got, err := tab.countPlaces(f, before); err != nil || !bytes.Equal(got, after) {
		t.Errorf("% x, %v\nwant % x", got, err, after)
	}
	if !slices.Equal(f.places, []int{0, 1, 4, 6}) || tab.mem.u32(funcDefer) != 3 {
		t.Errorf("places %v, deferred calls at %d", f.places, tab.mem.u32(funcDefer))
	}

	// Old numbers 0 to 2 have the value 0, 3 and 4 have 1, the rest 2.
	table := []byte{2, 3, 2, 2, 2, 9, 0}
	for k, want := range [][]int{{0, 0, 1, 2}, {0, 1, 2, 2}} { // for return addresses, and for the numbers before them
		got := f.tableOf(k, table)
		for place, value := range want {
			if valueAt(got, place) != value {
				t.Errorf("table %d: % x has %d at %d, want %d", k, got, valueAt(got, place), place, value)
			}
		}
		if !f.samePCs(k, table, got) || f.samePCs(k, []byte{2, 2, 2, 9, 0}, got) {
			t.Errorf("table %d: % x is not compared", k, got)
		}
	}

	other := append(before, opLocalGet, 0, opDrop)
	f = &function{}
	if got, err := tab.countPlaces(f, other); err != nil || !bytes.Equal(got, other) || f.places != nil {
		t.Errorf("numbers that are used otherwise: % x, %v, %v", got, f.places, err)
	}
}
