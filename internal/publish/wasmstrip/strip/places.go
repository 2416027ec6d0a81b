package strip

import "slices"

// The places where a function can be resumed have numbers, and there are many more numbers than places: one for each
// check for nil, for each change of the stack pointer, for each inlined call. Those that nothing stores are left out,
// and the others are counted anew. So most calls store one more than the call before, br_table is a list of one place
// after the other, and the pc tables are shorter.
//
// The runtime stores two numbers itself, 0 for the beginning and 1 for what is behind it. From a function's table it
// takes that of the place where deferred calls run.

// changePlaces copies the code of a function, but what stands for a number becomes what change returns for it, and what
// stands for the list of all, what all returns for it. It reports whether numbers are used in no other way.
func changePlaces(code []byte, change func(int) int, all func([]int) []int) (out []byte, ok bool, err error) {
	ok = true
	for r := (&reader{b: code}); len(r.b) > 0; err = r.err {
		start := r.b
		switch {
		case r.skip(opLocalGet, localNumber, opI32Const): // a return address
			out = appendInt(append(out, opLocalGet, localNumber, opI32Const), change(r.int()))
		case r.skip(opLocalGet, 0, opBrTable):
			list := make([]int, r.count()+1)
			for i := range list {
				list[i] = r.uint()
			}
			list = all(list)
			out = appendUints(append(out, opLocalGet, 0, opBrTable), len(list)-1)
			out = appendUints(out, list...)
		case r.skip(opI32Const):
			n := r.int()
			if r.skip(opLocalSet, 0, opBr) { // a jump back
				out = append(appendInt(append(out, opI32Const), change(n)), opLocalSet, 0, opBr)
				out = appendUints(out, r.uint())
			} else {
				out = append(out, start[:len(start)-len(r.b)]...)
			}
		case r.skip(opLocalSet, 0, opI32Const, 0, opLocalGet, 0): // a call through a pointer
			out = append(out, start[:len(start)-len(r.b)]...)
		default:
			i := r.instruction()
			out = append(out, i...)
			ok = ok && !(i[0] >= opLocalGet && i[0] <= opLocalTee && i[1] == 0)
		}
	}
	return out, ok, err
}

// countPlaces renumbers the places where a function can resume, and returns its updated code.
func (t *tables) countPlaces(f *function, code []byte) ([]byte, error) {
	old := []int{0, 1}
	deferred := t.mem.u32(f.at + funcDefer)
	if deferred > 0 {
		old = append(old, deferred)
	}
	_, ok, err := changePlaces(code, func(n int) int {
		old = append(old, n)
		return n
	}, func(list []int) []int { return list })
	if err != nil || !ok {
		return code, err
	}
	slices.Sort(old)
	f.places = slices.Compact(old)
	if deferred > 0 {
		t.mem.put32(f.at+funcDefer, slices.Index(f.places, deferred))
	}
	code, _, err = changePlaces(code, func(n int) int { return slices.Index(f.places, n) }, func(list []int) []int {
		short := make([]int, len(f.places))
		for i, n := range f.places {
			short[i] = list[min(n, len(list)-1)]
		}
		return short
	})
	return code, err
}

// placeWas returns the number that a place had.
func (f function) placeWas(n int) int {
	if n < len(f.places) {
		return f.places[n]
	}
	return n
}

// tableOf makes the k-th pc table of a function anew, for the new numbers.
func (f function) tableOf(k int, table []byte) []byte {
	if len(table) == 0 || len(f.places) == 0 {
		return table
	}
	var list []byte
	value, since := -1, 0
	for i := range f.places {
		next := valueAt(table, f.lookup(k, i))
		if i > 0 && next != value {
			list = appendUints(list, i-since)
		}
		if i == 0 || next != value {
			list = appendUints(list, (next-value)<<1^(next-value)>>63)
			value, since = next, i
		}
	}
	return appendUints(list, 1<<16, 0) // more places than there can be: functions with as large a frame share a table
}

// lookup returns the old number where the k-th pc table has what the runtime will look up at a new one. It looks up the
// size of the frame for a return address, and all else for the number before it.
func (f function) lookup(k, place int) int {
	if k == 0 {
		return f.places[place]
	}
	return f.places[min(place+1, len(f.places)-1)] - 1
}

// valueAt returns what a pc table has at a place; -1: nothing. See pcMax for how it is stored.
func valueAt(table []byte, place int) int {
	value, end := -1, 0
	for r := (&reader{b: table}); len(r.b) > 1; {
		change := r.uint()
		value += change>>1 ^ -(change & 1)
		if end += r.uint(); place < end {
			return value
		}
	}
	return -1
}
