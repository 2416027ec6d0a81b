package strip

import (
	"bytes"
	"testing"
)

// TestCalls has a function's code before and after. Its number is 1, its frame has no size at place 0 and the same at
// all others. Function 9 does not return, and function 20 calls it.
func TestCalls(t *testing.T) {
	call := func(place, callee byte) []byte { // 1<<16 + place
		return bytes.Join([][]byte{pushReturn, {0x80 | place, 0x80, 4}, storeCall, {callee}, reloadSP}, nil)
	}
	short := func(place, callee byte) []byte {
		return bytes.Join([][]byte{pushReturn[:len(pushReturn)-1],
			{opLocalGet, localNumber, opI32Const, place, opOr, opExtend}, storeCall, {callee}, reloadSP}, nil)
	}
	when := func(code []byte) []byte { // before the function returns 1 when the call does
		return bytes.Join([][]byte{{opIf, blockNoType}, code, returnOne, {opEnd}}, nil)
	}
	for _, c := range []struct {
		name          string
		before, after []byte
	}{
		{"a call", call(5, 8), short(5, 8)},
		{"one that does not return", when(call(5, 9)),
			[]byte{opIf, blockNoType, opLocalGet, localNumber, opCall, 20, opReturn, opEnd}},
		{"with another frame", when(call(0, 9)), when(short(0, 9))},
		{"another function's number", append(pushReturn, 0x85, 0x80, 8, opStore64, 3, 0), nil},
		{"a number that looks like a return address",
			[]byte{opLocalGet, 7, opI64Const, 0x85, 0x80, 4, opStore64, 3, 0}, nil},
		{"no call", []byte{opI64Const, 0x85, 0x80, 4, opDrop}, nil},
	} {
		want := c.after
		if want == nil {
			want = c.before
		}
		rewriter := &caller{r: &reader{b: c.before}, number: 1 << 16, frames: []byte{2, 1, 32, 9, 0},
			jumps: []jump{{callee: 9, index: 20, place: 1}}}
		if got, err := rewriter.shorten(); err != nil || !bytes.Equal(got, want) || rewriter.found != (c.after != nil) {
			t.Errorf("%s: % x, %v\nwant % x", c.name, got, err, want)
		}
	}
}

// TestLocals: Go's local variables but the first two have higher numbers, so that ours are the same everywhere.
func TestLocals(t *testing.T) {
	head, code, err := addLocals(append(append([]byte{2, 1, typeInt32, 3, 0x7e}, reloadSP...),
		opLocalGet, 0, opLocalGet, 1, opLocalSet, 2, opGlobalSet, 2, opEnd))
	want := append([]byte{2, 1 + localsAdded, typeInt32, 3, 0x7e}, reloadSP...)
	if err != nil || !bytes.Equal(head, want) {
		t.Errorf("head % x, %v, want % x", head, err, want)
	}
	want = []byte{opLocalGet, 0, opLocalGet, 1, opLocalSet, 2 + localsAdded, opGlobalSet, 2, opEnd}
	if !bytes.Equal(code, want) {
		t.Errorf("code % x, want % x", code, want)
	}
	other := []byte{1, 1, typeInt32, opGlobalGet, 0, opDrop, opEnd}
	if head, code, err = addLocals(other); err != nil || !bytes.Equal(head, other) || code != nil {
		t.Errorf("another function: % x, % x, %v", head, code, err)
	}
}
