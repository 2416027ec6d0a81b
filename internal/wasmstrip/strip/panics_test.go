package strip

import (
	"bytes"
	"slices"
	"testing"
)

// TestPanics has a function's code before and after. Its number is 1. Function 9 panics, and function 20 calls it.
func TestPanics(t *testing.T) {
	call := func(place, callee byte) []byte { // 1<<16 + place
		return slices.Concat(pushReturn, []byte{0x80 | place, 0x80, 4}, storeCall, []byte{callee}, reloadSP, returnOne)
	}
	kept := func(place, callee byte) []byte {
		return slices.Concat(pushReturn[:len(pushReturn)-1],
			[]byte{opLocalGet, localNumber, opI32Const, place, opOr, opExtend}, storeCall, []byte{callee}, reloadSP, returnOne)
	}
	short := []byte{opLocalGet, localNumber, opCall, 20, opReturn}
	frame, none := []byte{2, 1, 32, 9, 0}, []byte{2, 10, 0} // 16 bytes from 1 to 9; no frame
	stackMaps := []byte{2, 6, 2, 9, 0}                      // 0 up to 5, then 1
	for _, c := range []struct {
		name          string
		frames        []byte
		before, after []byte
		place         int
	}{
		{"a panic", frame, call(5, 9), short, 5},
		{"another call", frame, call(5, 8), kept(5, 8), 0},
		{"two with the same pointers", frame, append(call(5, 9), call(6, 9)...), append(short, short...), 5},
		{"two with others", frame, append(call(6, 9), call(7, 9)...), append(short, kept(7, 9)...), 6},
		{"with another frame", frame, call(12, 9), kept(12, 9), 0},
		{"without a frame", none, call(5, 9), kept(5, 9), 0},
	} {
		rewriter := &caller{r: &reader{b: c.before}, number: 1 << 16, frames: c.frames, stackMaps: stackMaps,
			panics: []jump{{callee: 9, index: 20, place: 1}}}
		if got, err := rewriter.shorten(); err != nil || !bytes.Equal(got, c.after) || rewriter.panicPlace != c.place {
			t.Errorf("%s: % x, %v, place %d\nwant % x", c.name, got, err, rewriter.panicPlace, c.after)
		}
	}
}

// TestMoveExits has functions of three blocks before and after. Number n belongs to block n.
func TestMoveExits(t *testing.T) {
	function := func(rest ...[]byte) []byte { return inBlocks(3, []byte{0, 1, 2}, rest...) }
	exit := []byte{opIf, blockNoType, opBr, 0, opEnd, opCall, 7, opReturn}
	branch, end, leave := []byte{opBrIf, 0}, []byte{opEnd}, []byte{opReturn}
	for _, c := range []struct {
		name          string
		numbers       []int
		before, after []byte
	}{
		{"on a condition", nil, function(branch, leave, end, exit, end),
			function([]byte{opIf, blockNoType}, exit, end, leave, end, end)},
		{"always", nil, function([]byte{opBr, 0}, end, exit, end), function(exit, end, end)},
		{"two branches", nil, function(branch, branch, leave, end, exit, end), nil},
		{"the code before goes on", nil, function(branch, end, exit, end), nil},
		{"it returns in an if only", nil,
			function(branch, []byte{opIf, blockNoType, opReturn, opEnd}, end, exit, end), nil},
		{"the function is resumed there", []int{1}, function(branch, leave, end, exit, end), nil},
		{"it goes on", nil, function(branch, leave, end, []byte{opCall, 7}, end), nil},
		{"it has a branch", nil, function(branch, leave, end, branch, exit, end), nil},
		{"the function is resumed just before", []int{1},
			inBlocks(4, []byte{0, 1, 2, 3}, []byte{opBrIf, 1}, leave, end, end, exit, end), nil},
	} {
		want := c.after
		if want == nil {
			want = c.before
		}
		if got, err := moveExits(c.before, c.numbers); err != nil || !bytes.Equal(got, want) {
			t.Errorf("%s: % x, %v\nwant % x", c.name, got, err, want)
		}
	}
}
