package strip

import (
	"encoding/binary"
	"slices"
)

// Go's compiler writes a call like this:
//
//	local.get 1  i32.const 8  i32.sub  local.tee 1  global.set 0    ;; room on the stack
//	local.get 1  i64.const 0x29080005  i64.store 0                  ;; for the return address
//	i32.const 0  call 3317
//	global.get 0  local.set 1                                       ;; the stack may have moved
//	if  i32.const 1  return  end                                    ;; it is another goroutine's turn
//
// A return address is the number of the function, and in the lower 16 bits that of a place in it. So no two calls are
// alike, and a compressor has to begin anew at each. Here the function's number is in a local variable:
//
//	local.get 1  local.get 2  i32.const 5  i32.or  i64.extend_i32_u  i64.store 0
//
// Two calls never return: of runtime.morestack, which begins the function again, and of runtime.sigpanic behind a check
// for nil. With the return address as its argument a function of our own does both in few bytes:
//
//	if  local.get 2  call 9852  return  end

const opOr = 0x72

var (
	pushReturn = []byte{opLocalGet, 1, opI32Const, 8, opSub, opLocalTee, 1, opGlobalSet, 0, opLocalGet, 1, opI64Const}
	storeCall  = []byte{opStore64, 3, 0, opI32Const, 0, opCall}
)

// noReturn lists the functions that do not return, with the place that their callers are given.
var noReturn = map[string]int{"runtime.morestack": 0, "runtime.morestack_noctxt": 0, "runtime.sigpanic": 1}

// jump is a function of our own that calls one which does not return.
type jump struct{ callee, index, place int }

// caller rewrites the calls in one function's code.
type caller struct {
	r      *reader
	out    []byte
	number int    // of the function, in the upper half
	frames []byte // pc table: the size of the frame
	jumps  []jump
	found  bool // there are calls
}

// addJumps adds the functions that call those of noReturn.
func (m module) addJumps(t *tables) (jumps []jump, err error) {
	for i, f := range t.funcs {
		if place, ok := noReturn[t.nameAt(f.name)]; ok {
			j, err := m.addJump(i, place)
			if err != nil {
				return nil, err
			}
			jumps = append(jumps, j)
		}
	}
	return jumps, nil
}

// addJump adds a function that calls the i-th. Its parameter and the place make the return address.
func (m module) addJump(i, place int) (jump, error) {
	imports, _, err := m.list(sectionImport)
	if err != nil {
		return jump{}, err
	}
	kind, err := m.typeOf(typeInt32, typeInt32)
	if err != nil {
		return jump{}, err
	}
	c := code{0} // no local variables but the parameter
	c.op(opGlobalGet, 0, opI32Const, 8, opSub, opGlobalSet, 0)
	c.op(opGlobalGet, 0, opLocalGet, 0, opI32Const, byte(place), opOr, opExtend)
	c.op(storeCall...)
	c = binary.AppendUvarint(c, uint64(imports+i))
	c.op(opEnd)
	index, err := m.addFunction(kind, c)
	return jump{imports + i, index, place}, err
}

// shorten returns the code with other calls.
func (c *caller) shorten() ([]byte, error) {
	for len(c.r.b) > 0 && c.r.err == nil {
		if !c.jump() && !c.address() {
			c.out = append(c.out, c.r.instruction()...)
		}
	}
	return c.out, c.r.err
}

// jump rewrites the call of a function that does not return, if that comes next.
func (c *caller) jump() bool {
	before := *c.r
	if c.r.skip(opIf, blockNoType) {
		place, j, ok := c.callOfJump()
		if ok && c.r.skip(opEnd) && valueAt(c.frames, place) == valueAt(c.frames, j.place) {
			c.out = append(c.out, opIf, blockNoType, opLocalGet, localNumber, opCall)
			c.out = append(binary.AppendUvarint(c.out, uint64(j.index)), opReturn, opEnd)
			c.found = true
			return true
		}
	}
	*c.r = before
	return false
}

// callOfJump reads a call, and reports whether the callee is in c.jumps. place is that of its return address.
func (c *caller) callOfJump() (place int, j jump, ok bool) {
	if !c.r.skip(pushReturn...) {
		return 0, j, false
	}
	place = c.r.int() - c.number
	if !c.r.skip(storeCall...) {
		return 0, j, false
	}
	callee := c.r.uint()
	i := slices.IndexFunc(c.jumps, func(j jump) bool { return j.callee == callee })
	if i < 0 {
		return 0, j, false
	}
	return place, c.jumps[i], c.r.skip(reloadSP...) && c.r.skip(returnOne...)
}

// address rewrites a return address, if that comes next. It matches the whole push, because a program can store a
// number that merely looks like a return address, and places.go would then change it.
func (c *caller) address() bool {
	before := *c.r
	if c.r.skip(pushReturn...) {
		if place := c.r.int() - c.number; place >= 0 && place < 1<<16 && c.r.skip(opStore64, 3, 0) {
			c.out = append(c.out, pushReturn[:len(pushReturn)-1]...)
			c.out = appendInt(append(c.out, opLocalGet, localNumber, opI32Const), place)
			c.out = append(c.out, opOr, opExtend, opStore64, 3, 0)
			c.found = true
			return true
		}
	}
	*c.r = before
	return false
}
