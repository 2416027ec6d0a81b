package mvcc

import (
	"slices"
	"testing"
)

func TestFreeMap(t *testing.T) {
	s := New()
	s.file.high, s.file.free = 10, []span{{2, 4}, {9, 1}}
	for _, want := range [][]uint8{{}, {50}, {20, 100, 40, 40}, {0, 0, 100, 100, 100, 100, 0, 0, 0, 100}} {
		if got := s.FreeMap(len(want)); !slices.Equal(got, want) {
			t.Errorf("FreeMap(%d) = %v, want %v", len(want), got, want)
		}
	}
}
