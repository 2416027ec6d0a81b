package strip

import (
	"bytes"
	"fmt"
)

// The instructions that have operands, besides those of start.go and function.go. All loads and stores are in one
// range.
const (
	opBlock        = 0x02
	opBr           = 0x0c
	opBrTable      = 0x0e
	opReturn       = 0x0f
	opCallIndirect = 0x11
	opDrop         = 0x1a
	opSelect       = 0x1b
	opGlobalGet    = 0x23
	opGlobalSet    = 0x24
	opStoreLast    = 0x3e
	opMemorySize   = 0x3f
	opMemoryGrow   = 0x40
	opI64Const     = 0x42
	opF32Const     = 0x43
	opF64Const     = 0x44
	opBulk         = 0xfc
	truncateLast   = 7 // behind opBulk
	memoryCopy     = 10
	memoryFill     = 11
)

// instruction takes one instruction with its operands.
func (r *reader) instruction() []byte {
	start := r.b
	r.operands(r.byte())
	if r.err != nil {
		return []byte{opEnd, 0}
	}
	return start[:len(start)-len(r.b)]
}

// skip takes these bytes if they come next.
func (r *reader) skip(want ...byte) bool {
	rest, ok := bytes.CutPrefix(r.b, want)
	if ok {
		r.b = rest
	}
	return ok
}

// locals skips groups of local variables, with which a function's body begins.
func (r *reader) locals(groups int) {
	for range groups {
		r.uint()
		r.byte()
	}
}

// operands skips what belongs to an instruction.
func (r *reader) operands(op byte) {
	switch {
	case op == opBlock || op == opLoop || op == opIf:
		r.byte()
	case op == opBr || op == opBrIf || op == opCall || op >= opLocalGet && op <= opGlobalSet || op == opMemorySize ||
		op == opMemoryGrow:
		r.uint()
	case op == opI32Const || op == opI64Const:
		for r.byte()&0x80 != 0 {
		}
	case op == opCallIndirect || op >= opLoad32 && op <= opStoreLast:
		r.uint()
		r.uint()
	case op == opBrTable:
		for range r.count() + 1 {
			r.uint()
		}
	case op == opF32Const:
		r.bytes(4)
	case op == opF64Const:
		r.bytes(8)
	case op == opBulk:
		r.bulk(r.uint())
	case op > opStoreLast || op <= opElse || op == opEnd || op == opReturn || op == opDrop || op == opSelect:
	default:
		r.fail(fmt.Sprintf("instruction %#x", op))
	}
}

// bulk skips what belongs to an instruction of two numbers, of which this is the second.
func (r *reader) bulk(op int) {
	switch {
	case op <= truncateLast:
	case op == memoryFill:
		r.byte()
	case op == memoryCopy:
		r.bytes(2)
	default:
		r.fail(fmt.Sprintf("instruction 0xfc %d", op))
	}
}
