package strip

import (
	"encoding/binary"
	"slices"
)

// Where something lies on the stack Go's compiler computes in 64 bits, and then it cuts the address down to the 32 that
// there are. Loads and stores can add by themselves:
//
//	local.get 1  i64.extend_i32_u  i64.const 72  i64.add  i32.wrap_i64  i64.const 1  i64.store 0
//	local.get 1  i64.const 1  i64.store 72
//
// Memory has 32 bits and a stack lies within it, so the sum is the same.
//
// Arguments and results lie behind the frame, so their distance from the stack pointer is another in each function.
// From the end of the frame it is the same for all first arguments, and for the variables that lie last in the frame.
// An offset cannot be negative, so both are counted from a little before the end:
//
//	local.get 1  i64.load 216
//	local.get 4  i64.load 104
//
// The frame begins with the arguments of the function's own calls. Those are still counted from the stack pointer.
//
// The check whether the stack has room for a large frame takes its size from a local variable, too.

const (
	opWrap    = 0xa7
	opExtend  = 0xad
	opAdd64   = 0x7c
	opStore64 = 0x37
	opAtMost  = 0x4d // i32.le_u

	callSize   = 8   // a return address
	stackSmall = 128 // abi.StackSmall: so much of a frame may lie below the limit of the stack
	reach      = 96  // how far localTop is before the end of the frame. Measured: 64 and 112 compress a little worse.
)

// access is a load or store that adds to the address it gets.
type access struct {
	rest   int // how many bytes of the code are left where it stands
	offset int
}

// addresser rewrites the addresses in one function's code.
type addresser struct {
	r       *reader
	out     []byte
	size    int      // of the frame; 0: its end is not used
	upper   int      // from this offset on, addresses are counted from localTop
	entered bool     // the frame is there
	moved   bool     // the stack pointer has moved for a call or a return, and localTop has not followed
	open    []access // the innermost last
	other   bool     // the stack pointer is changed in other ways than Go's compiler does
}

// shortenAddresses rewrites the addresses on the stack in a function's code, and reports whether it needs the end of
// the frame, whose size is given. The first args bytes of the frame are for calls.
func shortenAddresses(code []byte, size, args int) (out []byte, framed bool, err error) {
	a := &addresser{r: &reader{b: code}, size: size}
	a.upper = min(size, max(size-reach, args))
	if size <= callSize { // none, or it looks like a call
		a.size = 0
	}
	for len(a.r.b) > 0 && a.r.err == nil {
		if !a.frame() && !a.address() && !a.access() {
			a.keep()
		}
	}
	if a.size > 0 && (a.other || !a.entered) {
		return shortenAddresses(code, 0, 0)
	}
	return a.out, a.size > 0, a.r.err
}

// argsOfCalls returns the most that a direct call in the code needs for arguments and results. Too little does no
// harm: it only decides from where an address is counted.
func (t *tables) argsOfCalls(code []byte, imports int) (most int) {
	for r := (&reader{b: code}); len(r.b) > 0 && r.err == nil; {
		if !r.skip(opCall) {
			r.instruction()
		} else if i := r.uint() - imports; i >= 0 && i < t.count {
			most = max(most, int(int32(t.mem.u32(t.funcs[i].at+funcArgs)))) // negative: not known
		}
	}
	return most
}

// moveSP is how the stack pointer is changed.
func moveSP(op byte, size int) []byte {
	return append(appendInt([]byte{opLocalGet, localSP, opI32Const}, size), op, opLocalTee, localSP, opGlobalSet, 0)
}

// frame rewrites what looks for room for a frame, makes it, leaves it, and reads the stack pointer anew.
func (a *addresser) frame() bool {
	switch {
	case a.size == 0:
		return false
	case !a.entered && a.r.skip(moveSP(opSub, a.size)...):
		a.entered = true
		a.out = appendInt(append(a.out, opLocalGet, localSP, opI32Const), reach)
		a.out = append(a.out, opSub, opLocalTee, localTop, opLocalGet, localSize, opSub)
		a.out = append(a.out, opLocalTee, localSP, opGlobalSet, 0)
	case !a.entered && a.r.skip(append(appendInt([]byte{opI32Const}, a.size-stackSmall), opAdd, opAtMost)...):
		a.out = appendInt(append(a.out, opLocalGet, localSize, opI32Const), stackSmall-reach)
		a.out = append(a.out, opSub, opAdd, opAtMost)
	case a.r.skip(moveSP(opAdd, a.size)...):
		a.moved = true
		up := reach
		if a.r.skip(moveSP(opAdd, callSize)...) {
			up += callSize
		}
		a.out = appendInt(append(a.out, opLocalGet, localTop, opI32Const), up)
		a.out = append(a.out, opAdd, opLocalTee, localSP, opGlobalSet, 0)
	case a.r.skip(reloadSP...):
		a.moved = false
		a.out = append(a.out, opGlobalGet, 0, opLocalTee, localSP)
		a.out = append(a.out, opLocalGet, localSize, opAdd, opLocalSet, localTop)
	default:
		call := moveSP(opSub, callSize)
		if !a.r.skip(call...) {
			return false
		}
		a.moved = true
		a.out = append(a.out, call...)
	}
	return true
}

// address rewrites an address on the stack, if that comes next.
func (a *addresser) address() bool {
	offset, ok := a.r.stackAddress()
	if !ok {
		return false
	}
	rest, field, taken := taker(*a.r)
	base := byte(localSP)
	if a.entered && !a.moved && offset+field >= a.upper {
		base = localTop
		offset -= a.size - reach
	}
	a.out = append(a.out, opLocalGet, base)
	if taken {
		a.open = append(a.open, access{rest, offset})
	} else if offset != 0 {
		a.out = append(appendInt(append(a.out, opI32Const), offset), opAdd)
	}
	return true
}

// access adds to the offset of a load or store, if one that takes an address on the stack comes next.
func (a *addresser) access() bool {
	last := len(a.open) - 1
	if last < 0 || a.open[last].rest != len(a.r.b) {
		return false
	}
	a.out = binary.AppendUvarint(append(a.out, a.r.byte()), uint64(a.r.uint()))
	a.out = binary.AppendUvarint(a.out, uint64(a.r.uint()+a.open[last].offset))
	a.open = a.open[:last]
	return true
}

// keep copies one instruction.
func (a *addresser) keep() {
	i := a.r.instruction()
	a.out = append(a.out, i...)
	a.moved = a.moved && i[0] != opReturn
	a.other = a.other || (i[0] == opLocalSet || i[0] == opLocalTee) && i[1] == localSP
}

// stackAddress takes the instructions that compute an address on the stack, if they come next.
func (r *reader) stackAddress() (offset int, ok bool) {
	if !r.skip(opLocalGet, localSP) {
		return 0, false
	}
	short := *r
	if !r.skip(opExtend) {
		return 0, true
	}
	if r.skip(opI64Const) {
		offset = r.int()
		ok = r.skip(opAdd64)
	} else {
		ok = true
	}
	if !ok || offset < 0 || !r.skip(opWrap) {
		*r = short
		return 0, true
	}
	return offset, true
}

// taker finds the load or store that takes the address before it, and returns how many bytes are left there, and what
// it adds to the address.
func taker(r reader) (rest, field int, ok bool) {
	for above := 0; r.err == nil; {
		at := r
		op := r.instruction()[0]
		takes, gives := effect(op)
		if takes > above {
			if takes != above+1 || op < opLoad32 || op > opStoreLast {
				break
			}
			rest = len(at.b)
			at.byte()
			at.uint()
			return rest, at.uint(), true
		}
		above += gives - takes
	}
	return 0, 0, false
}

// effect is how many values an instruction takes from WebAssembly's stack, and how many it puts there. Instructions
// that do not stand within an expression take all.
func effect(op byte) (takes, gives int) {
	const all = 1 << 20
	switch {
	case op == opLocalGet || op == opGlobalGet || op >= opI32Const && op <= opF64Const:
		return 0, 1
	case op == opLocalTee || op >= opLoad32 && op < opStore32 || isUnary(op):
		return 1, 1
	case op >= opStore32 && op <= opStoreLast:
		return 2, 0
	case op > opF64Const && op < opBulk:
		return 2, 1
	case op == opSelect:
		return 3, 1
	}
	return all, 0
}

// unary are the instructions that compute one value from another, as spans: whether it is zero, bits of integers, signs
// and rounding of floats, conversions.
var unary = [][2]byte{
	{0x45, 0x45}, {0x50, 0x50}, {0x67, 0x69}, {0x79, 0x7b}, {0x8b, 0x91}, {0x99, 0x9f}, {0xa7, 0xc4},
}

func isUnary(op byte) bool {
	return slices.ContainsFunc(unary, func(span [2]byte) bool { return op >= span[0] && op <= span[1] })
}
