package strip

import (
	"encoding/binary"
	"slices"
	"strings"
)

// An index out of range, and what else ends in a panic, is a branch to the end of the function, where a call stands
// that never returns. Each has its own distance, its own return address and a place to be resumed at. Here the call
// stands where the branch stood, and is made as that behind a check for nil (calls.go), with the return address 1:
//
//	if  … the arguments …  local.get 2  call 9855  return  end
//
// The runtime does not go on at that address, but looks up which words of the frame are pointers, to collect garbage
// and to move the stack while deferred calls run. Behind a check for nil it does not: there it takes the frame for
// dead. So the pc tables are free to have at 1 what they had for the first of these calls (places.go). A call for which
// they had something else stays as it is.

// panicking has the functions that never return, by what their names begin with.
var panicking = [...]string{
	"runtime.goPanic", "runtime.gopanic", "runtime.throw", "runtime.panicrangestate", "runtime.panicdivide",
	"runtime.panicdottype",
}

// isPanicking reports whether a name is of one of them, and not of a function literal within.
func isPanicking(name string) bool {
	return strings.Count(name, ".") == 1 &&
		slices.ContainsFunc(panicking[:], func(p string) bool { return strings.HasPrefix(name, p) })
}

// panic rewrites the call of a function that panics, if that comes next.
func (c *caller) panic() bool {
	before := *c.r
	place, j, ok := c.callOf(c.panics)
	// Without a frame 1 may be the return address of another call.
	if ok && valueAt(c.frames, 1) > 0 && valueAt(c.frames, place) == valueAt(c.frames, 1) {
		if c.panicPlace == 0 {
			c.panicPlace = place
		}
		if valueAt(c.stackMaps, place-1) == valueAt(c.stackMaps, c.panicPlace-1) {
			c.out = append(binary.AppendUvarint(append(c.out, opLocalGet, localNumber, opCall), uint64(j.index)), opReturn)
			c.found = true
			return true
		}
	}
	*c.r = before
	return false
}

// moveExits puts code that returns where the one branch stands that leads to it. numbers are those in use.
func moveExits(code []byte, numbers []int) ([]byte, error) {
	b, err := readBlocks(code)
	if b == nil || err != nil {
		return code, err
	}
	exits := b.exits(numbers)
	out := slices.Clone(b.head)
	for _, s := range b.steps {
		exit, moved := exits[s.target()]
		switch _, gone := exits[s.passed-1]; {
		case moved && s.code[0] == opBrIf:
			out = append(append(append(out, opIf, blockNoType), exit...), opEnd)
		case moved:
			out = append(out, exit...)
		case !gone || s.ends():
			out = append(out, s.code...)
		}
	}
	return out, nil
}

// exits finds the blocks behind which stands code that can be moved: it has no branch and ends with return, and nothing
// but one branch leads to it.
func (b *blocks) exits(numbers []int) map[int][]byte {
	branches, named := b.branches(), b.named(numbers)
	exits := map[int][]byte{}
	var code []byte
	reached, movable := true, false // the instruction; the code since the last block ended
	for _, s := range b.steps {
		op := s.code[0]
		switch {
		case s.passed >= b.count: // all blocks have ended
			return exits
		case s.ends():
			code, movable = nil, !reached && !named[s.passed] && branches[s.passed] == 1
			reached = reached || named[s.passed] || branches[s.passed] > 0
		case s.target() >= 0:
			movable = false
		case movable:
			code = append(code, s.code...)
		}
		if s.nested == 0 && (op == opBr || op == opReturn) {
			if movable {
				exits[s.passed-1] = code
			}
			reached, movable = false, false
		}
	}
	return exits
}
