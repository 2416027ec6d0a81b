package strip

import (
	"bytes"
	"slices"
	"testing"
)

// TestAddresses has a function's code before and after. Its frame has 32 bytes, of which 24 are for calls.
func TestAddresses(t *testing.T) {
	address := func(offset byte) []byte { return []byte{opLocalGet, 1, opExtend, opI64Const, offset, opAdd64, opWrap} }
	room := func(size int) []byte { return append(appendInt([]byte{opI32Const}, size-stackSmall), opAdd, opAtMost) }
	enter, leave, call := moveSP(opSub, 32), moveSP(opAdd, 32), moveSP(opSub, 8)
	number := func(n int) []byte { return appendInt([]byte{opI32Const}, n) }
	entered := slices.Concat([]byte{opLocalGet, 1}, number(reach),
		[]byte{opSub, opLocalTee, 4, opLocalGet, 3, opSub, opLocalTee, 1, opGlobalSet, 0})
	for _, c := range []struct {
		name          string
		before, after [][]byte
	}{
		{"a load", [][]byte{address(40), {opLoad32, 2, 16}}, [][]byte{{opLocalGet, 1, opLoad32, 2, 56}}},
		{"a store", [][]byte{address(40), {opI64Const, 1, opStore64, 3, 0}},
			[][]byte{{opLocalGet, 1, opI64Const, 1, opStore64, 3, 40}}},
		{"one within another",
			[][]byte{address(40), address(20), {opLoad32, 2, 0, opI32Const, 1, opAdd, opStore32, 2, 8}},
			[][]byte{{opLocalGet, 1, opLocalGet, 1, opLoad32, 2, 20, opI32Const, 1, opAdd, opStore32, 2, 48}}},
		{"without a distance", [][]byte{{opLocalGet, 1, opExtend, opWrap, opLoad32, 2, 0}},
			[][]byte{{opLocalGet, 1, opLoad32, 2, 0}}},
		{"the value of a store", [][]byte{{opLocalGet, 1}, address(40), {opStore32, 2, 0}},
			[][]byte{{opLocalGet, 1, opLocalGet, 1, opI32Const, 40, opAdd, opStore32, 2, 0}}},
		{"something else", [][]byte{address(40), {opIf, blockNoType, opEnd}},
			[][]byte{{opLocalGet, 1, opI32Const, 40, opAdd, opIf, blockNoType, opEnd}}},
		{"64 bits", [][]byte{address(40)[:6], {opDrop}}, [][]byte{address(40)[:6], {opDrop}}},
		{"another variable", [][]byte{{opLocalGet, 5, opWrap, opLoad32, 2, 0}},
			[][]byte{{opLocalGet, 5, opWrap, opLoad32, 2, 0}}},

		{"an argument", [][]byte{enter, {opLocalGet, 1, opLoad32, 2, 40}},
			[][]byte{entered, {opLocalGet, 4, opLoad32, 2, reach + 8}}},
		{"before the frame is there", [][]byte{{opLocalGet, 1, opLoad32, 2, 40}, enter},
			[][]byte{{opLocalGet, 1, opLoad32, 2, 40}, entered}},
		{"within the frame", [][]byte{enter, address(20), {opLoad32, 2, 8}},
			[][]byte{entered, {opLocalGet, 4, opLoad32, 2, reach - 4}}},
		{"for a call", [][]byte{enter, address(8), {opLoad32, 2, 8}},
			[][]byte{entered, {opLocalGet, 1, opLoad32, 2, 16}}},
		{"across its end", [][]byte{enter, address(20), {opLoad32, 2, 20}},
			[][]byte{entered, {opLocalGet, 4, opLoad32, 2, reach + 8}}},
		{"an argument's address", [][]byte{enter, address(40), {opDrop}},
			[][]byte{entered, {opLocalGet, 4}, number(reach + 8), {opAdd, opDrop}}},
		{"a call", [][]byte{enter, call, reloadSP},
			[][]byte{entered, call, {opGlobalGet, 0, opLocalTee, 1, opLocalGet, 3, opAdd, opLocalSet, 4}}},
		{"while the stack pointer has moved for a call", [][]byte{enter, call, {opLocalGet, 1, opLoad32, 2, 40}},
			[][]byte{entered, call, {opLocalGet, 1, opLoad32, 2, 40}}},
		{"returning", [][]byte{enter, leave, moveSP(opAdd, 8)},
			[][]byte{entered, {opLocalGet, 4}, number(reach + 8), {opAdd, opLocalTee, 1, opGlobalSet, 0}}},
		{"calling last", [][]byte{enter, leave, {opCall, 7}},
			[][]byte{entered, {opLocalGet, 4}, number(reach), {opAdd, opLocalTee, 1, opGlobalSet, 0, opCall, 7}}},
		{"room for it", [][]byte{room(32), enter},
			[][]byte{{opLocalGet, 3, opI32Const, stackSmall - reach, opSub, opAdd, opAtMost}, entered}},
		{"room for something else", [][]byte{room(40), enter}, [][]byte{room(40), entered}},
		{"the stack pointer changes otherwise", [][]byte{enter, moveSP(opSub, 16)},
			[][]byte{enter, moveSP(opSub, 16)}},
	} {
		want := bytes.Join(c.after, nil)
		got, framed, err := shortenAddresses(bytes.Join(c.before, nil), 32, 24)
		if err != nil || !bytes.Equal(got, want) || framed != bytes.Contains(want, entered) {
			t.Errorf("%s: % x, %v, %v\nwant % x", c.name, got, framed, err, want)
		}
	}
}

// TestReturnAddress: a call without arguments stores its return address where the stack pointer has moved to.
func TestReturnAddress(t *testing.T) {
	call := append(moveSP(opSub, callSize), opLocalGet, localSP, opI64Const, 1, opStore64, 3, 0)
	got, framed, err := shortenAddresses(append(moveSP(opSub, 32), call...), 32, 0)
	if err != nil || !framed || !bytes.HasSuffix(got, call) {
		t.Errorf("% x, %v, %v\nwant it to end with % x", got, framed, err, call)
	}
}
